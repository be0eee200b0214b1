package history

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// describer puts events into words: in short what each did and to what, which anybody may read, and all that it says.
type describer struct {
	widget.Frame
	m       *meeting.Meeting        // in which things are found by their identity
	before  func() *meeting.Meeting // as it stood before the event
	done    bool                    // m is what came of the event, or of later ones
	now     *meeting.Meeting        // as it stands
	private bool                    // only the secretary reads it
	brief   bool                    // of a list the first names are enough
}

// described is an event in words.
type described struct {
	meeting.Step
	short string // "ghi phiếu 12: Cờ thi đua Ngành"
	whole string // the same with all that it says: old and new, reasons, marks
}

// tell puts the whole record into words, oldest first: each event as the meeting stood when it happened, so that what is
// gone since still has its name.
func tell(c *ui.Context) []described {
	rows := make([]described, 0, len(c.Meeting.Trail()))
	c.Meeting.Replay(func(before *meeting.Meeting, s meeting.Step) {
		d := describer{
			Frame:   c.Frame,
			m:       before,
			before:  func() *meeting.Meeting { return before },
			now:     c.Meeting,
			private: !c.VisibleToRoom,
			brief:   true,
		}
		row := described{Step: s, short: d.short(s)}
		d.brief = false
		a := d.account(s)
		row.whole = d.named(s.Body, a)
		if a.of > 0 && a.of <= uint64(len(rows)) { // the first event is number 1
			row.short = d.T(text.About, row.short, rows[a.of-1].short)
			row.whole = d.T(text.About, row.whole, rows[a.of-1].whole)
		}
		if a.says != nil {
			row.whole = ui.JoinParts(row.whole, a.says())
		}
		rows = append(rows, row)
	})
	return rows
}

// DescribeEvent returns a short description of the event with the given
// sequence number, followed by its time.
func DescribeEvent(f widget.Frame, m *meeting.Meeting, event int) (said string) {
	f.Locale = m.Info.Locale // its clock may be another than that of the list of meetings
	m.Replay(func(before *meeting.Meeting, s meeting.Step) {
		if s.Event.Seq == uint64(event) {
			d := describer{Frame: f, m: before, before: func() *meeting.Meeting { return before }, now: m}
			said = ui.JoinParts(text.Capitalise(d.short(s)), f.FormatTime(s.Event.Occurred))
		}
	})
	return said
}

// undoing says in short what taking an action back takes back. before gives the meeting as it would stand then.
func undoing(c *ui.Context, s *meeting.Step, before func() *meeting.Meeting) string {
	d := describer{Frame: c.Frame, m: c.Meeting, before: before, done: true, now: c.Meeting, brief: true}
	a := d.account(*s)
	words := d.named(s.Body, a)
	if trail := c.Meeting.Trail(); a.of > 0 && a.of <= uint64(len(trail)) { // a time set right
		return d.T(text.About, words, d.short(trail[a.of-1]))
	}
	for _, with := range c.Meeting.Together(s)[1:] { // taken back with it
		words += ", " + text.EventName(c, with.Body)
	}
	return words
}

// redoing says in short what doing it again does.
func redoing(c *ui.Context, s *meeting.Step) string {
	d := describer{
		Frame: c.Frame, m: c.Meeting, before: func() *meeting.Meeting { return c.Meeting }, now: c.Meeting, brief: true,
	}
	return d.short(*s)
}

// short names what a step recorded, and what it was about: "điểm danh, có mặt: Văn phòng Bộ".
func (d describer) short(s meeting.Step) string { return d.named(s.Body, d.account(s)) }

// named is short of an event whose account has been given.
func (d describer) named(b meeting.Body, a account) string {
	words := text.EventName(d, b)
	if a.how != "" {
		words += ", " + a.how
	}
	if a.paper > 0 {
		if words = d.T(text.DetailPaper, words, a.paper); d.brief {
			return words // a paper's number is enough while its vote is on
		}
	}
	if a.about != "" {
		return d.T(text.About, words, a.about)
	}
	return words
}

// secret reports whether what was entered in a round is not to be read here: while its totals are hidden, and by the hall.
func (d describer) secret(id meeting.ID) bool {
	r := d.now.Round(id)
	return !d.private || r != nil && roomview.TotalsHidden(r)
}

// labelled is a value with what it is; nothing where there is none.
func (d describer) labelled(label lang.Text, value string) string {
	if value == "" {
		return ""
	}
	return d.T(text.About, d.T(label), strings.ReplaceAll(value, "\n", " "))
}

// changed is the old value and the new one; nothing where they are the same.
func (d describer) changed(label lang.Text, was, is string) string {
	if was == is {
		return ""
	}
	return d.labelled(label, d.turned(was, is))
}

// turned is what became of what.
func (d describer) turned(was, is string) string {
	for _, s := range []*string{&was, &is} {
		if *s == "" {
			*s = "–"
		}
	}
	return was + " → " + is
}

// DescribeLatest returns a short description of the latest change and of who
// made it, for users on other devices.
func DescribeLatest(c *ui.Context) string {
	trail := c.Meeting.Trail()
	at := len(trail) - 1
	for at > 0 && !moves(trail[at].Body) && len(c.Meeting.Together(&trail[at])) == 0 { // it goes with the one before it
		at--
	}
	return text.Capitalise(text.EnteredBy(c.Frame, trail[at].Event)) + ": " +
		undoing(c, &trail[at], c.Meeting.WithoutLast)
}
