package frame

import (
	"image"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/terminal"
)

// minPaneHeight is the height of a border around one line.
const minPaneHeight = 3

// A DrawnDialog has the lines of a dialog, and its cursor within them.
type DrawnDialog struct {
	Lines  []string
	Cursor *tea.Cursor // may be nil
}

// DialogArea returns the area available to a dialog over the main pane. In a very small window, the
// dialog also covers the tabs.
func DialogArea(main widget.Frame) widget.Frame {
	const minHeight = terminal.MinHeight - 1 - FooterHeight
	return main.WithSize(main.W, max(main.H, minHeight))
}

// DrawDialog draws top over the main pane. If top is the menu of the dialog owner, that dialog
// comes first. Otherwise owner is nil.
func DrawDialog(main widget.Frame, top, owner dialog.Dialog, buttons []dialog.Key) DrawnDialog {
	lines, cursor := dialog.Draw(DialogArea(main), top, buttons)

	if free := main.H - len(lines); owner != nil && free >= minPaneHeight {
		box, _ := owner.View(unfocused(main.WithSize(main.W, free)))
		first := strings.Split(box, "\n")
		first = first[:min(len(first), free)]
		lines, cursor = append(first, lines...), movedCursor(cursor, image.Pt(0, len(first)))
	}

	if main.H-len(lines) < minPaneHeight { // leave no sliver of a pane
		lines = widget.Heighten(main, lines)
	}
	return DrawnDialog{lines, cursor}
}

// DrawButtons draws the buttons of a form that is edited within the main pane.
func DrawButtons(main widget.Frame, buttons []dialog.Key) (lines []string) {
	for _, row := range dialog.DrawButtons(main.WithSize(main.W-4, 1), buttons) {
		lines = append(lines, widget.Fit("  "+row, main.W))
	}
	return lines
}

// unfocused returns f for a pane behind a dialog.
func unfocused(f widget.Frame) widget.Frame {
	f.Theme, f.MarkClicks = f.Theme.Unfocused(), false
	return f
}

// movedCursor returns a copy of cursor that is moved by offset, or nil if cursor is nil.
func movedCursor(cursor *tea.Cursor, offset image.Point) *tea.Cursor {
	if cursor == nil {
		return nil
	}
	moved := *cursor
	moved.X, moved.Y = moved.X+offset.X, moved.Y+offset.Y
	return &moved
}
