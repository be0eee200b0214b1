package screen

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Page says how many are there, and who is missing: all others are pale.
func (a *Attendance) Page(c *Context) widget.Page {
	p := a.part.page(c, attendanceSections, len(c.M.Units), len(c.M.Guests), len(c.M.With(c.M.Roles()...)))
	switch a.part.at {
	case 1:
		return a.guestPage(c, p)
	case 2:
		return a.officerPage(c, p)
	}
	if len(c.M.Units) == 0 {
		return c.empty(p, text.UnitsNone)
	}
	columns := []widget.Column{ordinal(len(c.M.Units)), {}, {Width: 1}, {Width: 16}}
	over := c.M.RollCalled()
	if slices.ContainsFunc(c.M.Units, func(u *meeting.Unit) bool {
		return u.Status == meeting.Left || !over.IsZero() && u.Arrived().After(over)
	}) {
		columns[2], p.Least = widget.Column{Width: 5 + text.HourWidth(c.Locale), Spare: true}, min(76, c.W-40)
	}
	row := func(i int) widget.Row { return c.unitRow(i, c.M.Units[i]) }
	u := c.M.Units[a.units.at]
	p.Answer, p.List = c.quorum(), widget.Table{Columns: columns, Len: len(c.M.Units), Row: row, At: a.units.at}
	who := widget.Told(widget.Plain.Say(parts(c.sitting(u), c.phone(u))))
	p.Name, p.Detail, p.Below = u.Label(), []widget.Passage{who, c.missing(), c.quorate()}, 1
	return p
}

// quorum is how many are there, and whether they are enough.
func (c *Context) quorum() widget.Answer {
	q := c.M.Quorum()
	said := widget.Answer{Says: c.T(text.QuorumLine, q.Present, q.Members)}
	if c.Form.Concludes() { // a staff has none
		return said
	}
	said.Bar = widget.Bar{Votes: q.Present, Need: q.Needed, Of: q.Members, Good: q.Met}
	said.More, said.Outcome = c.T(text.QuorumNeeds, q.Needed, c.M.Info.QuorumRule().Words()), widget.Good.Say(c.T(text.QuorumMet))
	if !q.Met {
		said.Outcome = widget.Lacks.Say(c.T(text.QuorumMissing, q.Needed-q.Present))
	}
	return said
}

// statusSigns tell a status without its colour.
var statusSigns = map[meeting.Status]widget.Words{
	meeting.Unmarked: widget.Lacks.Say("?"),
	meeting.Present:  widget.Faint.Say("✓"),
	meeting.Excused:  widget.Plain.Say("○"),
	meeting.Absent:   widget.Bad.Say("✗"),
	meeting.Left:     widget.Lacks.Say("→"),
}

func (c *Context) unitRow(i int, u *meeting.Unit) widget.Row {
	times, status := "", statusSigns[u.Status]
	switch {
	case u.Status == meeting.Left:
		times = c.T(text.LeftAt, c.Hour(u.Moves[len(u.Moves)-1].At))
	case c.M.Late(u):
		times = c.T(text.ArrivedAt, c.Hour(u.Arrived()))
	case c.M.Phase() == meeting.Planned && u.Status == meeting.Unmarked: // nobody is missing yet
		status = widget.Faint.Say("·")
	}
	is, counts := text.Statuses[u.Status], u.Status == meeting.Present
	switch {
	case u.Resigned != nil:
		is, status = text.Passages[meeting.Resigned], widget.Faint.Say("–")
	case counts && slices.Contains(c.M.Interested(), u.ID):
		is, status, counts = text.InterestStatus, widget.Plain.Say("–"), false
	}
	cells := []string{strconv.Itoa(i + 1), u.Label(), times, c.Cell(status.Tone, status.Text+" "+c.T(is))}
	return widget.Row{Cells: cells, Under: c.sitting(u), Dim: counts}
}

// sitting is who sits for a unit; a person is named in her row.
func (c *Context) sitting(u *meeting.Unit) string {
	switch {
	case !u.Substitute.IsZero():
		return c.T(text.ByAuthority) + " " + u.Attendee().String()
	case c.Form.Persons:
		return ""
	}
	return u.Attendee().String()
}

// phone is for the secretary: whom she calls is nobody else's business.
func (c *Context) phone(u *meeting.Unit) string {
	if u.Phone == "" || c.Public {
		return ""
	}
	return c.T(text.PhoneOf, u.Phone)
}

// missing are the last few of whom nobody has said whether they are here.
func (c *Context) missing() widget.Passage {
	const few = 6
	p := widget.Passage{Title: c.T(text.StillMissing), Aside: true}
	if n := c.M.Counted(meeting.Unmarked); n <= few && n < len(c.M.Units) {
		for _, u := range c.unmarked() {
			p.Lines = append(p.Lines, widget.Lacks.Say("? "+u.Name))
		}
	}
	return p
}

// quorate is what the chair says of it during the roll call.
func (c *Context) quorate() widget.Passage {
	q, it := c.M.Quorum(), c.M.RunningItem()
	if it == nil || it.Part != meeting.RollCall || !q.Met || c.Form.Concludes() {
		return widget.Passage{}
	}
	said := c.cue(c.Own(text.CueQuorum, q.Present, q.Members))
	said.Aside = c.H < len(c.M.Units)+6 // the names come first
	return said
}

func (a *Attendance) guestPage(c *Context, p widget.Page) widget.Page {
	if len(c.M.Guests) == 0 {
		return c.empty(p, text.GuestsNone)
	}
	var rows []widget.Row
	for i, g := range c.M.Guests {
		rows = append(rows, widget.Row{Cells: []string{strconv.Itoa(i + 1), g.Person.String()}})
	}
	p.List, p.Name = widget.Listed([]widget.Column{ordinal(len(rows)), {}}, rows, a.guests.at), rows[a.guests.at].Cells[1]
	return p
}

func (a *Attendance) officerPage(c *Context, p widget.Page) widget.Page {
	for _, h := range c.M.Headships() {
		if h.Year == c.M.Info.Year {
			p.Head = append(p.Head,
				widget.Told(widget.Plain.Say(c.T(text.HeadOf, h.Post, strconv.Itoa(h.Year), h.Person))))
		}
	}
	var rows []widget.Row
	for _, o := range c.M.With(c.M.Roles()...) {
		rows = append(rows, widget.Row{Cells: []string{c.T(text.Roles[o.Role]), o.Person.String()}})
	}
	if len(rows) == 0 {
		return c.empty(p, text.OfficersNone)
	}
	p.List, p.Name = widget.Listed([]widget.Column{{Width: 22}, {}}, rows, a.officers.at), rows[a.officers.at].Cells[1]
	return p
}
