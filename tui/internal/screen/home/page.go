package home

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Page returns the start screen: the banner, the meetings and the menu.
func (l *List) Page(c *ui.Context) widget.Page {
	p := widget.Page{Intro: []widget.Passage{l.banner(c)}, List: l.meetingTable(c.Frame)}
	if l.InDemo {
		p.Intro = append(p.Intro, widget.NewPassage(widget.Warning.Span(c.T(text.HomeInDemo))))
	} else if len(l.sorted) == 0 {
		p.Intro = append(p.Intro, widget.NewPassage(widget.Plain.Span(c.T(text.HomeWelcome))))
	}
	p.Intro = append(p.Intro, l.takeMinutesLine(c))
	var rows []widget.Row
	for _, item := range l.menuItems(c) {
		rows = append(rows, widget.Row{Cells: []string{item.icon + " " + text.Capitalise(c.T(item.name))}})
	}
	p.Pinned = widget.NewTable([]widget.Column{{}}, rows, 0)
	if len(l.sorted) == 0 {
		p.Pinned.Title = c.T(text.HomeEmpty)
		return p
	}
	p.Pinned.Title = strings.ToUpper(c.T(text.HomeOr))
	if !l.InDemo {
		p.List.Title = strings.ToUpper(c.T(text.HomeYours))
	}
	return p
}

// banner returns the program's name in the largest letters that leave space for
// the list, with the tagline beside it if that fits.
func (l *List) banner(c *ui.Context) widget.Passage {
	const (
		reservedLines = 14 // for the list and the menu
		textWidth     = 36 // cells for the tagline
		maxWidth      = 76 // cells for the whole banner
	)
	logo := func(w int) []string {
		return widget.StyleLines(c.Theme.Title,
			roomview.LargeText(c.WithSize(w, min(7, c.H-reservedLines)), c.T(text.Program)))
	}
	passage := widget.NewPassage(widget.Strong.Span(c.T(text.HomeTitle)), widget.Plain.Span(c.T(text.HomeMotto)))
	passage.Figure = logo(min(c.W, maxWidth) - textWidth)
	if len(passage.Figure) > 0 {
		return passage
	}
	// On the Windows console, the dots of the large letters are twice as wide.
	if logoOnly := logo(min(c.W, maxWidth) - textWidth/2); len(logoOnly) > 0 {
		return widget.Passage{Figure: logoOnly}
	}
	return widget.NewPassage(widget.Strong.Span(c.T(text.Program) + " · " + c.T(text.HomeTitle)))
}

// frameForSummary returns a copy of f that formats text with the vocabulary,
// locale and time zone of the meeting s.
func frameForSummary(f widget.Frame, s meeting.Summary) widget.Frame {
	f.Locale, f.Form = s.Locale, s.Form
	return f
}

// meetingTable returns the table of meetings, with the date and state of each.
func (l *List) meetingTable(f widget.Frame) widget.Table {
	var rows []widget.Row
	for _, s := range l.sorted {
		f := frameForSummary(f, s)
		when, state := text.YearOrDate(s), f.T(text.States[string(s.State)])
		if l.isRunningOrToday(s) && s.State == meeting.Planned {
			when = f.T(text.HomeToday, f.FormatTime(s.Start))
			if s.Start.After(l.now()) {
				state = f.T(text.HomeIn, ui.FormatDuration(f, s.Start.Sub(l.now()).Round(time.Minute)))
			}
		}
		rows = append(rows, widget.Row{Cells: []string{s.Title, when, state}, Dim: s.State == meeting.Ended})
	}
	t := widget.NewTable([]widget.Column{{}, widget.FitColumn(rows, 1), widget.FitColumn(rows, 2)}, rows, l.cursor)
	t.ExpandCursorRow = true
	shown := l.sorted
	t.Row = func(i int) widget.Row {
		s, row := shown[i], rows[i]
		if d := l.detailsOf(s.ID); d.forked { // Put the event first, because a long title is truncated.
			row.Cells[0] = d.lastEvent[f.Lang] + " · " + s.Title
		}
		row.SecondLine = l.detailLine(frameForSummary(f, s), s)
		return row
	}
	return t
}

// detailLine returns the second line of a meeting's row. It lists any
// preparations that are still needed, then the organisation and the number of
// members. If two computers continued the meeting separately, each version has
// a row, which shows its last event in place of the organisation and members.
func (l *List) detailLine(f widget.Frame, s meeting.Summary) string {
	facts := []string{name.Normalize(meeting.Info{Cluster: s.Cluster}.Organisation()), f.T(text.HomeUnits, s.Units)}
	d := l.detailsOf(s.ID)
	if d.forked {
		facts = []string{f.T(text.RecordedLast, d.lastEvent[f.Lang])}
	}
	if len(d.pending) > 0 {
		facts = slices.Insert(facts, 0, "! "+setup.FormatPending(f, d.pending))
	}
	return strings.Join(slices.DeleteFunc(facts, func(s string) bool { return s == "" }), " · ")
}
