package home

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// Page says with which meeting one goes on, and what that still lacks.
func (l *List) Page(c *ui.Context) widget.Page {
	p := widget.Page{Intro: []widget.Passage{l.banner(c)}, List: l.table(c.Frame)}
	if l.Demo {
		p.Intro = append(p.Intro, widget.NewPassage(widget.Warning.Span(c.T(text.HomeInDemo))))
	} else if len(l.shown) == 0 {
		p.Intro = append(p.Intro, widget.NewPassage(widget.Plain.Span(c.T(text.HomeWelcome))))
	}
	var offers []widget.Row
	for _, o := range l.offers(c) {
		offers = append(offers, widget.Row{Cells: []string{o.sign + " " + text.Capitalise(c.T(o.name))}})
	}
	p.Pinned = widget.NewTable([]widget.Column{{}}, offers, 0)
	if len(l.shown) == 0 {
		p.Pinned.Title = c.T(text.HomeEmpty)
		return p
	}
	if p.Pinned.Title = strings.ToUpper(c.T(text.HomeOr)); !l.Demo {
		p.List.Title = strings.ToUpper(c.T(text.HomeYours))
	}
	return p
}

// banner is the program's name, as large as the meetings leave room for, and what it is for where there is room beside that.
func (l *List) banner(c *ui.Context) widget.Passage {
	const others, beside, measure = 14, 36, 76 // lines, and cells
	large := func(w int) []string {
		return widget.StyleLines(c.Theme.Title,
			roomview.LargeText(c.WithSize(w, min(7, c.H-others)), c.T(text.Program)))
	}
	said := widget.NewPassage(widget.Strong.Span(c.T(text.HomeTitle)), widget.Plain.Span(c.T(text.HomeMotto)))
	if said.Figure = large(min(c.W, measure) - beside); len(said.Figure) > 0 {
		return said
	}
	if alone := large(min(c.W, measure) - beside/2); len(alone) > 0 { // the dots of a console are twice as wide
		return widget.Passage{Figure: alone}
	}
	return widget.NewPassage(widget.Strong.Span(c.T(text.Program) + " · " + c.T(text.HomeTitle)))
}

// own is a frame in a meeting's words, and by its clock.
func own(f widget.Frame, s meeting.Summary) widget.Frame {
	f.Locale, f.Form = s.Locale, s.Form
	return f
}

// table has the meetings: when each is, and how far.
func (l *List) table(f widget.Frame) widget.Table {
	var rows []widget.Row
	for _, s := range l.shown {
		f := own(f, s)
		when, state := text.YearOrDate(s), f.T(text.States[string(s.State)])
		if l.today(s) && s.State == meeting.Planned {
			if when = f.T(text.HomeToday, f.FormatTime(s.Start)); s.Start.After(l.now()) {
				state = f.T(text.HomeIn, ui.FormatDuration(f, s.Start.Sub(l.now()).Round(time.Minute)))
			}
		}
		rows = append(rows, widget.Row{Cells: []string{s.Title, when, state}, Dim: s.State == meeting.Ended})
	}
	t := widget.NewTable([]widget.Column{{}, widget.FitColumn(rows, 1), widget.FitColumn(rows, 2)}, rows, l.at)
	t.ExpandCursorRow = true
	shown := l.shown
	t.Row = func(i int) widget.Row {
		s, row := shown[i], rows[i]
		if d := l.detailsOf(s.ID); d.forked { // first, since a title is cut short
			row.Cells[0] = d.lastEvent[f.Lang] + " · " + s.Title
		}
		row.SecondLine = l.about(own(f, s), s)
		return row
	}
	return t
}

// about says what a meeting of today lacks, and whose it is.
func (l *List) about(f widget.Frame, s meeting.Summary) string {
	facts := []string{name.Normalize(s.Cluster), f.T(text.HomeUnits, s.Units)}
	d := l.detailsOf(s.ID)
	if d.forked {
		facts = []string{f.T(text.RecordedLast, d.lastEvent[f.Lang])}
	}
	if len(d.lacks) > 0 {
		facts = slices.Insert(facts, 0, "! "+setup.FormatPending(f, d.lacks))
	}
	return strings.Join(slices.DeleteFunc(facts, func(s string) bool { return s == "" }), " · ")
}
