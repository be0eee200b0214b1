package tui

import (
	"time"

	"thuky/meeting"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// clock is that of a meeting. It never falls behind the record: where the machine's was set back, or had been fast before, it goes on
// from the last event, so that speeches and items are timed as they should be, and the secretary is told until she has put it right.
type clock struct {
	day    func() time.Time // the time of day
	own    func() time.Time // a meeting's own; nil: that
	behind time.Duration    // the record
}

// says is what it says, right or wrong.
func (c *clock) says() time.Time {
	if c.own != nil {
		return c.own()
	}
	return c.day()
}

// now is the time by the meeting's clock.
func (c *clock) now() time.Time { return c.says().Add(c.behind) }

// follow finds out how far it is behind a record; nil: there is none.
func (c *clock) follow(m *meeting.Meeting) {
	if m == nil {
		c.behind = 0
		return
	}
	last := m.Head().At
	switch now := c.says(); {
	case !now.Before(last):
		c.behind = 0
	case now.Add(c.behind).Before(last):
		c.behind = last.Sub(now)
	}
}

// tolerable is how far behind a clock is told of: less is a matter of seconds that computers keep among themselves.
const tolerable = 10 * time.Second

// warning says that it is behind the record; empty where it is not.
func (c *clock) warning(f widget.Frame) string {
	if c.behind < tolerable {
		return ""
	}
	says, now := c.says(), c.now()
	show := f.FormatTime
	if f.FormatDate(says) != f.FormatDate(now) {
		show = f.FormatDateTime
	}
	return f.T(text.ClockBehind, show(says), show(now))
}
