package console_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/teatest"
)

// The page stays in place on all four sides of a dialog, even if the dialog's
// edges fall in the middle of wide characters.
func TestDialog_CoversOnlyItsRectangle(t *testing.T) {
	s := story.Open(t, story.WithSetup(story.Begun(13, 13), func(setup *meeting.Setup) {
		for i := range setup.Units {
			setup.Units[i].Name = strings.Repeat("a", i) + strings.Repeat("会議", 18)
		}
	})).Press("2")
	for _, width := range []int{100, 101, 102, 103, 120} {
		page := plainLines(s.LinesAtSize(width, 24))
		covered := s.Press("ctrl+c").LinesAtSize(width, 24)
		s.Assert(teatest.CheckFrame(covered, width, 24) == nil, "%v", teatest.CheckFrame(covered, width, 24))
		plain, unframed := plainLines(covered), strings.Split(s.Screen(), "\n")
		top := slices.IndexFunc(unframed, func(l string) bool { return strings.Contains(l, "╭") })
		bottom := slices.IndexFunc(unframed, func(l string) bool { return strings.Contains(l, "╰") })
		before, rest, _ := strings.Cut(unframed[top], "╭")
		inside, _, _ := strings.Cut(rest, "╮")
		left := ansi.StringWidth(before)
		right := left + ansi.StringWidth(inside) + 2
		for y := 2; y < 22; y++ {
			kept := plain[y] == page[y]
			if y >= top && y <= bottom { // each edge may blank one cell
				kept = strings.HasPrefix(plain[y], ansi.Truncate(page[y], left, "")) &&
					strings.HasSuffix(plain[y], ansi.TruncateLeft(page[y], right+1, ""))
			}
			s.Assert(kept, "line %d at %d columns was %q", y, width, page[y])
		}
		s.Press("esc")
	}
}

// plainLines returns lines without colours.
func plainLines(lines []string) []string {
	return strings.Split(ansi.Strip(strings.Join(lines, "\n")), "\n")
}

func TestDialog_DimsPageAroundIt(t *testing.T) {
	s := story.Open(t, story.Begun(13, 13)).Press("ctrl+c")
	dim, _, _ := strings.Cut(s.App.Theme.Backdrop.Render("x"), "x")
	beside := 0
	for i, line := range s.LinesAtSize(120, 36)[2:34] {
		if before, rest, _ := strings.Cut(line, ansi.ResetStyle); strings.ContainsAny(rest, "╭│╰") {
			line, beside = before, beside+1
		}
		styles := strings.Count(strings.ReplaceAll(line, ansi.ResetStyle, ""), "\x1b[")
		s.Assert(strings.HasPrefix(line, dim) && styles == 1, "line %d is not dimmed: %q", i+2, line)
	}
	s.Assert(beside > 3, "the dialog has %d lines", beside)
}
