package widget

import (
	"strings"

	tea "charm.land/bubbletea/v2"
)

// CursorMark marks the place of the terminal's cursor in a line that is still
// being laid out. It takes no space. [ExtractCursorMark] must remove it before the line
// is sent to a terminal.
const CursorMark = "\x1b]cursor\a"

// ExtractCursorMark finds [CursorMark], the marker that shows where the cursor
// belongs in drawn text, and removes it from lines. It returns a terminal
// cursor at that position, or nil if there is no marker.
func ExtractCursorMark(lines []string) *tea.Cursor {
	for y, line := range lines {
		if before, after, found := strings.Cut(line, CursorMark); found {
			lines[y] = before + after
			return tea.NewCursor(Width(before), y)
		}
	}
	return nil
}
