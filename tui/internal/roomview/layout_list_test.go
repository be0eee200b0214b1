package roomview

import (
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/tui/internal/widget"
)

func TestLayout_ListTakesTwoColumnsOfLargeLetters(t *testing.T) {
	large, _ := typesetText(testFrame(120, 28, false), countOf(8, 3))
	if strings.Count(large, "Phòng") != 8 {
		t.Errorf("only this is in large letters: %q", large)
	}
}

func TestLayout_PlainListFillsSlide(t *testing.T) {
	for _, f := range []widget.Frame{testFrame(120, 27, false), testFrame(120, 24, false), testFrame(80, 21, true)} {
		lines, _ := drawWithoutFooter(f, unitCount(9), 0, 0)
		shown := ansi.Strip(strings.Join(lines, "\n"))
		first, last := strings.Index(shown, unitNames[0]), strings.Index(shown, unitNames[12])
		rows, row := strings.Count(shown[first:last], "\n")+1, strings.Split(shown[first:], "\n")[0]
		if rows < f.H*3/4 || widget.Width(strings.TrimSpace(row)) < f.W*9/10 {
			t.Errorf("the list leaves much of the slide empty:\n%s", shown)
		}
	}
}
