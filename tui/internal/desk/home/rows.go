package home

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/screen/preview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// A painter words the rows of the panes for one frame.
type painter struct {
	widget.Frame
	list      *List
	now       time.Time
	isWide    bool
	withYears bool                  // dates need their years
	recent    []*minutebook.Meeting // those whose attendance has a column
}

func (l *List) newPainter(f widget.Frame, now time.Time) painter {
	const wide, narrow = 56, 34 // cells
	p := painter{Frame: f, list: l, now: now, isWide: f.W >= wide, withYears: f.W >= wide}
	for _, b := range l.books {
		first, last := b.Meetings[0], b.Meetings[len(b.Meetings)-1]
		p.withYears = p.withYears || !preview.IsNear(first.Start, now) || !preview.IsNear(last.Start, now)
	}
	if len(l.books) == 1 && f.Settings.Persons && f.W >= narrow {
		held := l.books[0].Held()
		p.recent = held[max(0, len(held)-max(4, f.W/12)):]
	}
	return p
}

// note returns the count at the top of a pane.
func (p painter) note(index int) string {
	rows, damaged := p.list.panes[index].rows, len(p.list.library.Damaged)
	switch {
	case index == meetingsPane && damaged > 0:
		return p.Theme.Warn.Render(p.T(text.BookUnread, damaged))
	case len(rows) == 0:
		return ""
	case index != actionsPane:
		return p.Theme.Dim.Render(strconv.Itoa(len(rows)))
	}
	open, late := 0, 0
	for _, r := range rows {
		if !r.action.Done {
			open++
		}
		if preview.IsLate(r.action, p.now) {
			late++
		}
	}
	note := p.Theme.Dim.Render(p.T(text.BookOpen, open))
	both := note + p.Theme.Dim.Render(" · ") + p.Theme.Warn.Render(p.T(text.BookLate, late))
	if late > 0 && widget.Width(both) <= p.W/2 {
		return both
	}
	return note
}

// line returns the row r of the pane with the given index.
func (p painter) line(r row, index int) widget.Line {
	switch {
	case r.action != nil:
		return preview.ActionLine(p.Frame, r.action, p.now)
	case r.person != nil:
		return p.personLine(r.person)
	case r.passage == nil:
		return p.meetingLine(r.meeting)
	}
	line := widget.Line{Label: p.dateLabel(cmp.Or(r.passage.Corrects, r.meeting))}
	line.Text.Text, line.Tag = r.passage.Text, p.RenderTone(widget.Faint, preview.Outcome(p.Frame, r.passage))
	if index == decisionsPane {
		line.Text.Text = markup.CapitaliseFirstWord(line.Text.Text)
	}
	line.Text.Text = excerpt(line.Text.Text, p.list.query, 2*(p.W-widget.Width(line.Label)))
	if r.passage.Corrects != nil {
		_, correction, _ := strings.Cut(line.Text.Text, ": ")
		line.Text = widget.Warning.Span("! " + cmp.Or(correction, line.Text.Text))
	}
	return line
}

func (p painter) dateLabel(m *minutebook.Meeting) string {
	return p.Theme.Dim.Render(preview.When(p.Frame, m, p.withYears)) + "  "
}

func (p painter) meetingLine(m *minutebook.Meeting) widget.Line {
	f := p.ForMeeting(m.View)
	line := widget.Line{Label: p.dateLabel(m), Text: widget.Plain.Span(name.Normalize(m.Title))}
	style, state := p.Theme.Title.Bold(false), f.T(text.States[string(m.State)])
	switch {
	case m.Book == nil:
		style, line.Label = p.Theme.Warn, ""
	case m.State == meeting.Planned && p.list.isRunningOrToday(m.Summary) && f.FormatTime(m.Start) != "":
		line.Label, state = "", f.T(text.HomeToday, f.WithRealTimes().FormatTime(m.Start))
	case m.State == meeting.Planned:
		state = f.T(text.BookPlanned)
	case m.State == meeting.Running:
	case !p.list.isRead:
		state = ""
	case m.IsSigned():
		style, state = p.Theme.Good, f.T(text.BookSigned)
	default:
		style, state = p.Theme.Dim, f.T(text.BookDraft)
	}
	if m.Forked && m.Book != nil && p.list.isRead { // the event comes first, because a long title is cut
		line.Text.Text = ui.JoinParts(lastEvent(f, m), line.Text.Text)
	}
	line.Tag = style.Render(state)
	return line
}

// The widths of the columns of a wide list of people.
const markWidth, countWidth = 4, 8

func (p painter) personLine(person *minutebook.Person) widget.Line {
	line := widget.Line{Text: widget.Plain.Span(person.Name)}
	if person.Latest().Resigned != nil {
		line.Text = widget.Faint.Span(ui.JoinParts(person.Name, p.T(text.BookResigned)))
	}

	came, owes := "", ""
	if attended, marked := person.Attendance(); marked > 0 {
		came = p.Theme.Text.Render(fmt.Sprintf("%d/%d", attended, marked))
	}
	if n := len(person.Owes()); n > 0 {
		owes = p.Theme.Dim.Render(p.T(text.BookOwes, n)) + "  "
	}
	if person.Proposals > 0 {
		owes = p.Theme.Good.Render(p.T(text.BookProposals, person.Proposals)) + "  "
	}

	line.Tag = owes
	for _, m := range p.recent {
		mark := " "
		if u := person.In(m); u != nil {
			mark = preview.AttendanceMark(p.Frame, u.Status)
		}
		if p.isWide {
			mark = " " + mark + " "
		}
		line.Tag += mark + " "
	}

	if p.isWide {
		came = widget.FitRight(came, countWidth)
	}
	line.Tag += cmp.Or(came, "   ")
	return line
}

// attendanceKey returns the lines that explain the columns of the people. Both are empty in
// a narrow pane.
func (p painter) attendanceKey() (header, legend string) {
	if !p.isWide {
		return "", ""
	}
	for _, m := range p.recent {
		header += widget.Fit(m.Start.In(m.Locale.Zone()).Format(lang.Text{"T1", "Jan"}[p.Lang]), markWidth)
	}
	header = p.Theme.Dim.Render(widget.FitRight(header+widget.FitRight(p.T(text.BookCame), countWidth), p.W))
	if len(p.recent) == 0 {
		return header, ""
	}
	for _, status := range []meeting.Status{meeting.Present, meeting.Excused, meeting.Absent, meeting.Unmarked} {
		legend += preview.AttendanceMark(p.Frame, status) + " " + p.Theme.Dim.Render(p.T(text.Statuses[status])) + "  "
	}
	return header, legend
}
