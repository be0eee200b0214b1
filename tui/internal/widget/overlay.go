package widget

import (
	"strings"

	"github.com/charmbracelet/x/ansi"

	"thuky/tui/internal/widget/theme"
)

// Overlay draws one string over another, starting at cell x, and returns the
// combined line. The uncovered parts of the lower line stay in their columns,
// but are restyled with the backdrop style. If half of a wide character is
// covered, the other half becomes a space.
func Overlay(backdrop theme.Style, background, foreground string, x int) string {
	plain, end := strings.TrimRight(Strip(background), " "), x+Width(foreground)
	left, _ := cutAtCell(plain, x)
	right := ""
	if rest := Width(plain) - end; rest > 0 {
		_, right = cutAtCell(plain, end)
		if Width(right) > rest {
			right = " " + ansi.TruncateLeft(plain, end+1, "")
		}
		right = backdrop.Render(right)
	}
	return backdrop.Render(left+strings.Repeat(" ", x-Width(left))) + foreground + right
}
