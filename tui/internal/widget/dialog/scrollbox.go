package dialog

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/widget"
)

// A scrollBox is a titled box whose lines scroll between a fixed header and
// footer so that a focused range stays visible.
type scrollBox struct {
	title      string
	header     []string
	lines      []string
	fieldEnds  []int // the index in lines that follows each field
	footer     []string
	cursor     *tea.Cursor // relative to lines
	focusStart int         // the first line that must be visible
	focusEnd   int         // the line after the last one that must be visible

	hidesOptions bool // some options of the focused choice are left out
}

// draw renders the box f.W cells wide and as tall as needed, up to f.H lines.
// The returned cursor is relative to the box.
func (b scrollBox) draw(f widget.Frame) (string, *tea.Cursor) {
	height := max(1, f.H-2-len(b.header)-len(b.footer))
	lines, from := b.lines, 0
	if len(lines) > height {
		around := max(0, height-(b.focusEnd-b.focusStart)) // split evenly above and below the focus
		from = min(max(0, b.focusStart-around/2), len(lines)-height)
		if b.cursor != nil { // The focused text may be taller than the box.
			from = max(from, b.cursor.Y-height+1)
		}
		lines = lines[from : from+height]
	}
	cursor := b.cursor
	if cursor != nil {
		c := *cursor
		c.X, c.Y = c.X+2, c.Y+1+len(b.header)-from
		cursor = &c
	}
	all := append(append([]string(nil), b.header...), lines...)
	all = append(all, b.footer...)
	return widget.Box(f.WithSize(f.W, len(all)+2), b.title, all), cursor
}

// spaced returns b with a blank line between the fields.
func (b scrollBox) spaced() scrollBox {
	for _, y := range slices.Backward(b.fieldEnds) {
		if y == len(b.lines) {
			continue
		}
		b.lines = slices.Insert(b.lines, y, "")
		if b.cursor != nil && y <= b.focusStart {
			b.cursor.Y++
		}
	}
	return b
}
