package dialog

import (
	"strings"

	"github.com/charmbracelet/x/ansi"

	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/widget"
)

// writingForRoom returns the function that draws a field for an audience that may read
// the secretary's writing. It draws the label and the given hint, and below them the
// lines around the cursor. It leaves out the label if there is only one row.
func writingForRoom(in widget.StripInput, hint string) func(widget.Frame) []string {
	return func(f widget.Frame) (rows []string) {
		if f.H > 1 {
			rows = []string{widget.Truncate(widget.JoinCells(f.RenderTone(widget.Plain, in.Label), hint), f.W)}
		}
		lines, cursorLine := wrapPublicLines(in, f.W-1)
		height := f.H - len(rows)
		end := min(len(lines), max(cursorLine+1, height))
		return append(rows, lines[max(0, end-height):end]...)
	}
}

// wrapPublicLines returns the text of in, wrapped to width, and the index of the line
// that has [widget.CursorMark]. Lines that are typed as private notes are blank.
func wrapPublicLines(in widget.StripInput, width int) (lines []string, cursorLine int) {
	for row, line := range strings.Split(in.Text, "\n") {
		if label.IsPrivate(line) {
			line = ""
		}
		if row == in.Row {
			runes := []rune(line)
			at := min(in.Col, len(runes))
			line = string(runes[:at]) + widget.CursorMark + string(runes[at:])
		}
		for part := range strings.SplitSeq(ansi.Wrap(line, width, ""), "\n") {
			if strings.Contains(part, widget.CursorMark) {
				cursorLine = len(lines)
			}
			lines = append(lines, part)
		}
	}
	return lines, cursorLine
}
