package story

import (
	"strings"

	"github.com/charmbracelet/x/ansi"

	"thuky/tui/internal/widget"
)

// MainPane returns the text within the border of the main pane of an open meeting.
func (s *Story) MainPane() string {
	return s.paneAt(widget.NewGrid(widget.Frame{W: s.App.W - 2}).SidebarWidth)
}

// Sidebar returns the text within the border of the pane at the top left.
func (s *Story) Sidebar() string { return s.paneAt(0) }

// paneAt returns the text of the first pane that starts in column x, or "" if none does.
func (s *Story) paneAt(x int) string {
	var lines []string
	width := 0
	for line := range strings.SplitSeq(s.Framed(), "\n") {
		line = ansi.TruncateLeft(line, x, "")
		switch {
		case strings.HasPrefix(line, "╭"):
			top, _, _ := strings.Cut(line, "╮")
			width = widget.Width(top)
		case strings.HasPrefix(line, "╰"):
			return strings.Join(lines, "\n")
		case width > 0:
			lines = append(lines, strings.TrimRight(ansi.Cut(line, 1, width), " "))
		}
	}
	return ""
}
