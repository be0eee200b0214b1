package roomview

import (
	"slices"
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
		first := strings.Index(shown, unitNames[0])
		rows, row := strings.Count(strings.TrimSpace(shown), "\n")+1, strings.Split(shown[first:], "\n")[0]
		if rows < f.H*9/10 || widget.Width(strings.TrimSpace(row)) < f.W*9/10 {
			t.Errorf("the list leaves much of the slide empty:\n%s", shown)
		}
	}
}

const longName = "Trường Cán bộ Quản lý Nông nghiệp và Phát triển Nông thôn miền Trung"

func TestLayout_PlainBodyHasLargeHeadingAndFillsSlide(t *testing.T) {
	for _, p := range []Picture{
		{State: "nominees", Rows: slices.Repeat([]Row{{Mark: "1", Name: longName}}, 6), Details: []string{"Chọn 3"}},
		{State: "winners", Names: slices.Repeat([]string{longName}, 3)},
		{State: textState, Points: slices.Repeat([]Point{{Mark: "1.", Text: longName}}, 4)},
	} {
		p.Heading = "Đề nghị tặng Cờ thi đua"
		f := testFrame(120, 28, false)
		large, _ := typesetText(f, p)
		shown := strings.TrimSpace(ansi.Strip(strings.Join(Draw(f, p, 0), "\n")))
		fills := strings.Count(shown, "\n") >= f.H*2/3 && strings.Contains(shown, strings.Repeat("═", f.W-2))
		if large != p.Heading+" " || !fills || strings.Count(shown, longName) < 3 {
			t.Errorf("%s has %q in large letters:\n%s", p.State, large, shown)
		}
	}
}
