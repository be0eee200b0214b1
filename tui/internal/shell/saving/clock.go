package saving

import (
	"time"

	"thuky/meeting"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// A Clock tells the time without ever falling behind the meeting record.
// If the system clock is set back, or was fast earlier, it continues from the
// last event, so that speeches and agenda items are still timed correctly. The
// secretary sees a warning until the system clock is corrected.
type Clock struct {
	System   func() time.Time // the system clock
	Override func() time.Time // replaces System for this meeting; may be nil
	lag      time.Duration    // how far the raw time is behind the record

	// Finding the earliest time of the next event reads the whole record, so it is kept with the last event's hash.
	earliest time.Time
	head     meeting.Hash
}

// rawNow returns the clock's own reading. Unlike [Clock.Now], it may be
// earlier than the meeting's last event.
func (c *Clock) rawNow() time.Time {
	if c.Override != nil {
		return c.Override()
	}
	return c.System()
}

// Now returns the current time, which is never before the last event.
func (c *Clock) Now() time.Time { return c.rawNow().Add(c.lag) }

// UpdateLag measures and stores how far the uncorrected clock is behind the
// last event of the meeting m. m may be nil.
func (c *Clock) UpdateLag(m *meeting.Meeting) {
	if m == nil {
		c.lag = 0
		return
	}
	if m.Head().Hash != c.head {
		c.head, c.earliest = m.Head().Hash, m.EarliestNextTime()
	}
	last := c.earliest
	switch now := c.rawNow(); {
	case !now.Before(last):
		c.lag = 0
	case now.Add(c.lag).Before(last):
		c.lag = last.Sub(now)
	}
}

// ClockTolerance is the smallest clock error that causes a warning. Smaller
// differences between computers are normal.
const ClockTolerance = 10 * time.Second

// LagWarning returns a warning that the clock is behind the meeting record, or
// "" if it is not.
func (c *Clock) LagWarning(f widget.Frame) string {
	if c.lag < ClockTolerance {
		return ""
	}
	raw, now := c.rawNow(), c.Now()
	format := f.FormatTime
	if f.FormatDate(raw) != f.FormatDate(now) {
		format = f.FormatDateTime
	}
	return f.T(text.ClockBehind, format(raw), format(now))
}
