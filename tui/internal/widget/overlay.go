package widget

import (
	"strings"

	"github.com/charmbracelet/x/ansi"

	"thuky/tui/internal/theme"
)

// Overlay returns line with front drawn over it, starting at cell x. The rest of
// line keeps its columns, but takes the style backdrop instead of its own. If
// front covers half of a wide character, the other half becomes a space.
func Overlay(backdrop theme.Style, line, front string, x int) string {
	plain, end := strings.TrimRight(ansi.Strip(line), " "), x+Width(front)
	left, right := ansi.Truncate(plain, x, ""), ""
	if rest := Width(plain) - end; rest > 0 {
		right = ansi.TruncateLeft(plain, end, "")
		if Width(right) > rest {
			right = " " + ansi.TruncateLeft(plain, end+1, "")
		}
		right = backdrop.Render(right)
	}
	return backdrop.Render(left+strings.Repeat(" ", x-Width(left))) + front + right
}
