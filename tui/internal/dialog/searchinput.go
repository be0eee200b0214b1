package dialog

import (
	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/widget"
)

// SearchInput is a one-line text input for dialogs defined in other packages.
type Line struct{ in *lineInput }

// NewSearchInput returns an empty input that has the focus.
func NewLine() *Line {
	l := &Line{newLineInput("")}
	l.in.setFocus(true)
	return l
}

// Update handles a key or a paste.
func (l *Line) Update(msg tea.Msg) { l.in.update(msg) }

// Value returns the text of the input in NFC.
func (l *Line) Value() string { return l.in.value() }

// View draws the input. The cursor is relative to its first cell.
func (l *Line) View(f widget.Frame) (string, *tea.Cursor) {
	lines, cursor := l.in.view(f)
	return lines[0], cursor
}
