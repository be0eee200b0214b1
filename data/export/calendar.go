package export

import (
	"cmp"
	"io"
	"strings"

	ics "github.com/arran4/golang-ical"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
)

// calendarFileName is the name of the calendar file that is exported with the
// invitation.
var calendarFileName = lang.Text{"lich-hop.ics", "meeting.ics"}

// Calendar writes m and its agenda to w as an iCalendar entry (RFC 5545). The
// entry's UID is the hash of the meeting's first event, so importing a later
// export updates the entry instead of duplicating it.
func Calendar(w io.Writer, m *meeting.Meeting) error {
	return writeCalendar(w, m, m.BeforeTicks().Head())
}

// writeCalendar is like Calendar, but takes the date and number of the entry's version from last.
func writeCalendar(w io.Writer, m *meeting.Meeting, last meeting.Event) (err error) {
	defer prefixError("calendar", &err)
	m = m.Public().BeforeTicks()
	info := m.Info
	c := ics.NewCalendar()
	c.SetProductId("-//thuky//thuky//EN")
	e := c.AddEvent(m.Trail()[0].Event.Hash.String())
	e.SetDtStampTime(last.At)
	e.SetSequence(int(last.Seq))
	if start := m.DayAndTimeToDisplay(info.Start); start.TimeKnown {
		e.SetStartAt(info.Start)
		wasPlanned := !m.HasOpenAgenda() || !m.IsEnteredAfterMeeting()
		if _, end := m.Timetable(); wasPlanned && end.After(info.Start) {
			e.SetEndAt(end)
		}
	} else {
		e.SetAllDayStartAt(start.Time)
	}
	e.SetSummary(info.Title)
	e.SetLocation(cmp.Or(info.Place, info.City))
	agenda := slice.Map(m.Items, func(it *meeting.Item) string { return it.Heading() })
	e.SetDescription(strings.Join(agenda, "\n"))
	return c.SerializeTo(w, ics.WithNewLineWindows)
}
