package attendance

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// Page returns the content of the selected tab.
func (a *Screen) Page(c *ui.Context) widget.Page {
	p := a.part.Page(c, attendanceSections, len(c.Meeting.Units), len(c.Meeting.Guests),
		len(c.Meeting.With(c.Meeting.Roles()...)))
	switch a.part.Index {
	case 1:
		return a.guestPage(c, p)
	case 2:
		return a.officerPage(c, p)
	}
	if len(c.Meeting.Units) == 0 {
		return c.EmptyPage(p, text.UnitsNone)
	}
	columns := []widget.Column{ui.NumberColumn(len(c.Meeting.Units)), {}, {Width: 1}, {Width: 16}}
	over := c.Meeting.RollCalled()
	if slices.ContainsFunc(c.Meeting.Units, func(u *meeting.Unit) bool {
		return u.Status == meeting.Left || !over.IsZero() && u.Arrived().After(over)
	}) {
		columns[2], p.MinListWidth = widget.Column{Width: 5 + text.TimeWidth(c.Locale), Optional: true}, min(76, c.W-40)
	}
	row := func(i int) widget.Row { return unitRow(c, i, c.Meeting.Units[i]) }
	u := c.Meeting.Units[a.units.Index]
	p.Summary, p.List = quorum(c), widget.Table{
		Columns: columns, Len: len(c.Meeting.Units), Row: row, Cursor: a.units.Index,
	}
	who := widget.NewPassage(widget.Plain.Span(ui.JoinParts(sitting(c, u), people.PhoneLabel(c, u))))
	p.RowName, p.Detail, p.DetailHeight = u.Label(), []widget.Passage{who, missing(c), quorate(c)}, 1
	return p
}

// quorum is how many are there, and whether they are enough.
func quorum(c *ui.Context) widget.Summary {
	q := c.Meeting.Quorum()
	said := widget.Summary{Text: c.T(text.QuorumLine, q.Present, q.Members)}
	if c.Form.Concludes() { // a staff has none
		return said
	}
	said.Bar = widget.Bar{Votes: q.Present, Need: q.Needed, Total: q.Members, Good: q.Met}
	said.Extra, said.Outcome = c.T(text.QuorumNeeds, q.Needed, c.Meeting.Info.QuorumRule().Words()), widget.Good.Span(c.T(text.QuorumMet))
	if !q.Met {
		said.Outcome = widget.Warning.Span(c.T(text.QuorumMissing, q.Needed-q.Present))
	}
	return said
}

// statusSigns tell a status without its colour.
var statusSigns = map[meeting.Status]widget.Span{
	meeting.Unmarked: widget.Warning.Span("?"),
	meeting.Present:  widget.Faint.Span("✓"),
	meeting.Excused:  widget.Plain.Span("○"),
	meeting.Absent:   widget.Bad.Span("✗"),
	meeting.Left:     widget.Warning.Span("→"),
}

func unitRow(c *ui.Context, i int, u *meeting.Unit) widget.Row {
	times, status := "", statusSigns[u.Status]
	switch {
	case u.Status == meeting.Left:
		times = c.T(text.LeftAt, c.FormatTime(u.Moves[len(u.Moves)-1].At))
	case c.Meeting.Late(u):
		times = c.T(text.ArrivedAt, c.FormatTime(u.Arrived()))
	case c.Meeting.Phase() == meeting.Planned && u.Status == meeting.Unmarked: // nobody is missing yet
		status = widget.Faint.Span("·")
	}
	is, counts := text.Statuses[u.Status], u.Status == meeting.Present
	switch {
	case u.Resigned != nil:
		is, status = text.Passages[meeting.Resigned], widget.Faint.Span("–")
	case counts && slices.Contains(c.Meeting.Interested(), u.ID):
		is, status, counts = text.InterestStatus, widget.Plain.Span("–"), false
	}
	cells := []string{strconv.Itoa(i + 1), u.Label(), times, c.RenderTone(status.Tone, status.Text+" "+c.T(is))}
	return widget.Row{Cells: cells, SecondLine: sitting(c, u), Dim: counts}
}

// sitting is who sits for a unit; a person is named in her row.
func sitting(c *ui.Context, u *meeting.Unit) string {
	switch {
	case !u.Substitute.IsZero():
		return c.T(text.ByAuthority) + " " + u.Attendee().String()
	case c.Form.Persons:
		return ""
	}
	return u.Attendee().String()
}

// missing are the last few of whom nobody has said whether they are here.
func missing(c *ui.Context) widget.Passage {
	const few = 6
	p := widget.Passage{Title: c.T(text.StillMissing), WideOnly: true}
	if n := c.Meeting.Counted(meeting.Unmarked); n <= few && n < len(c.Meeting.Units) {
		for _, u := range people.UnmarkedMembers(c) {
			p.Lines = append(p.Lines, widget.Warning.Span("? "+u.Name))
		}
	}
	return p
}

// quorate is what the chair says of it during the roll call.
func quorate(c *ui.Context) widget.Passage {
	q, it := c.Meeting.Quorum(), c.Meeting.RunningItem()
	if it == nil || it.Part != meeting.RollCall || !q.Met || c.Form.Concludes() {
		return widget.Passage{}
	}
	said := c.ChairScript(c.InMeetingLanguage(text.CueQuorum, q.Present, q.Members))
	said.WideOnly = c.H < len(c.Meeting.Units)+6 // the names come first
	return said
}

func (a *Screen) guestPage(c *ui.Context, p widget.Page) widget.Page {
	if len(c.Meeting.Guests) == 0 {
		return c.EmptyPage(p, text.GuestsNone)
	}
	var rows []widget.Row
	for i, g := range c.Meeting.Guests {
		rows = append(rows, widget.Row{Cells: []string{strconv.Itoa(i + 1), g.Person.String()}})
	}
	p.List, p.RowName = widget.NewTable([]widget.Column{ui.NumberColumn(len(rows)), {}}, rows, a.guests.Index), rows[a.guests.Index].Cells[1]
	return p
}

func (a *Screen) officerPage(c *ui.Context, p widget.Page) widget.Page {
	for _, h := range c.Meeting.Headships() {
		if h.Year == c.Meeting.Info.Year {
			p.Intro = append(p.Intro,
				widget.NewPassage(widget.Plain.Span(c.T(text.HeadOf, h.Post, strconv.Itoa(h.Year), h.Person))))
		}
	}
	var rows []widget.Row
	for _, o := range c.Meeting.With(c.Meeting.Roles()...) {
		rows = append(rows, widget.Row{Cells: []string{c.T(text.Roles[o.Role]), o.Person.String()}})
	}
	if len(rows) == 0 {
		return c.EmptyPage(p, text.OfficersNone)
	}
	p.List, p.RowName = widget.NewTable([]widget.Column{{Width: 22}, {}}, rows, a.officers.Index), rows[a.officers.Index].Cells[1]
	return p
}
