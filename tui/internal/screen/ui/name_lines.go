package ui

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/parse/line"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// TakesNameLines reports whether a name can be marked as doubtful. It cannot after the close, in a correction or
// on an assistant's device.
func (c *Context) TakesNameLines() bool {
	return c.Meeting != nil && c.Meeting.ClosedAt.IsZero() && !c.IsPast && c.Device == ""
}

// NameLines is like [meeting.Meeting.NameLines], but leaves out any line that the secretary has finished as a
// sentence. It returns nil unless c [Context.TakesNameLines].
func (c *Context) NameLines() []meeting.NameLine {
	if !c.TakesNameLines() {
		return nil
	}
	return slices.DeleteFunc(c.Meeting.NameLines(), func(l meeting.NameLine) bool {
		isName := l.Entry != "" || line.IsNameWithFullStop(l.Text) || line.EndsInInitial(l.Text)
		return line.IsSentence(l.Text) && !isName
	})
}

// WithNameLines returns p with a row for each name line of list, in its place. A line that is an entry
// marks that entry's row instead. The entries of list are the last rows of p, whose first two columns are for a
// number and a name.
func (c *Context) WithNameLines(p widget.Page, list meeting.NameList) widget.Page {
	lines := slices.DeleteFunc(c.NameLines(), func(l meeting.NameLine) bool { return l.List != list })
	if len(lines) == 0 {
		return p
	}
	if p.List.Len == 0 {
		p.Intro, p.List = nil, widget.NewTable([]widget.Column{NumberColumn(1), {}}, nil, -1)
	}

	first, hint := p.List.Len-len(c.Meeting.NamesIn(list)), text.NameEntriesHint
	for _, l := range lines {
		if l.Entry != "" {
			p.List = c.withMarkedRow(p.List, first+l.At)
		}
	}

	for _, l := range slices.Backward(lines) {
		if l.Entry != "" {
			continue
		}
		hint = text.NameRowsHint
		words := "“" + l.Text + "”"
		if c.VisibleToRoom || c.HidesNotes {
			words = c.T(text.NameHidden)
		}
		cells := make([]string, len(p.List.Columns))
		cells[0], cells[1] = c.RenderTone(widget.Warning, "?"), c.RenderTone(widget.Warning, words)
		p.List = p.List.WithAside(first+l.At, widget.Row{Cells: cells})
	}
	p.Detail = slices.Insert(p.Detail, 0, widget.NewPassage(widget.Warning.Span(c.T(hint))))
	return p
}

// withMarkedRow returns t with a question mark before the name in the row that has the index at.
func (c *Context) withMarkedRow(t widget.Table, at int) widget.Table {
	rowOf := t.Row
	t.Row = func(i int) widget.Row {
		row := rowOf(i)
		if i == at {
			row.Cells = slices.Clone(row.Cells)
			row.Cells[1] = c.RenderTone(widget.Warning, "?") + " " + row.Cells[1]
		}
		return row
	}
	return t
}
