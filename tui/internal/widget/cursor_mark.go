package widget

import (
	"strings"

	tea "charm.land/bubbletea/v2"
)

// CursorMark marks the place of the terminal's cursor in a line that is still
// being laid out. It takes no space. [ExtractCursorMark] must remove it before the line
// is sent to a terminal.
const CursorMark = "\x1b]cursor\a"

// ExtractCursorMark removes the CursorMark from lines, and returns a cursor at its
// place. It returns nil if there is no mark.
func ExtractCursorMark(lines []string) *tea.Cursor {
	for y, line := range lines {
		if before, after, found := strings.Cut(line, CursorMark); found {
			lines[y] = before + after
			return tea.NewCursor(Width(before), y)
		}
	}
	return nil
}
