package ui

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/parse/line"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// NameLines is like [meeting.Meeting.NameLines], but leaves out any line that the secretary has finished as a
// sentence. It returns nil outside a meeting, in a correction and on an assistant's device.
func (c *Context) NameLines() []meeting.NameLine {
	if c.Meeting == nil || c.IsPast || c.Device != "" {
		return nil
	}
	return slices.DeleteFunc(c.Meeting.NameLines(), func(l meeting.NameLine) bool {
		return line.IsSentence(l.Text) && !line.IsNameWithFullStop(l.Text)
	})
}

// WithNameLines returns p with a row for each name line of list, in its place. The entries of list are the
// last rows of p, whose first two columns are for a number and a name.
func (c *Context) WithNameLines(p widget.Page, list meeting.NameList) widget.Page {
	lines := slices.DeleteFunc(c.NameLines(), func(l meeting.NameLine) bool { return l.List != list })
	if len(lines) == 0 {
		return p
	}
	if p.List.Len == 0 {
		p.Intro, p.List = nil, widget.NewTable([]widget.Column{NumberColumn(1), {}}, nil, -1)
	}

	first := p.List.Len - len(c.Meeting.NamesIn(list))
	for _, l := range slices.Backward(lines) {
		words := "“" + l.Text + "”"
		if c.VisibleToRoom || c.HidesNotes {
			words = c.T(text.NameHidden)
		}
		cells := make([]string, len(p.List.Columns))
		cells[0], cells[1] = c.RenderTone(widget.Warning, "?"), c.RenderTone(widget.Warning, words)
		p.List = p.List.WithAside(first+l.At, widget.Row{Cells: cells})
	}
	p.Detail = slices.Insert(p.Detail, 0, widget.NewPassage(widget.Warning.Span(c.T(text.NameRowsHint))))
	return p
}
