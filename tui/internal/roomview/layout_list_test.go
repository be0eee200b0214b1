package roomview

import (
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/tui/internal/widget"
)

func TestLayout_LongListTakesTwoColumnsOfLargeLetters(t *testing.T) {
	large, _ := typesetText(testFrame(120, 48, false), countOf(14, 3))
	if strings.Count(large, "Phòng") != 14 {
		t.Errorf("only this is in large letters: %q", large)
	}
}

func TestLayout_PlainListFillsSlide(t *testing.T) {
	for _, f := range []widget.Frame{testFrame(120, 27, false), testFrame(120, 24, false), testFrame(80, 21, true)} {
		lines := Draw(f.WithSize(f.W, f.H+1), unitCount(9), 0)
		shown := ansi.Strip(strings.Join(lines, "\n"))
		first := strings.Index(shown, unitNames[0])
		rows, row := strings.Count(strings.TrimSpace(shown), "\n")+1, strings.Split(shown[first:], "\n")[0]
		if rows < f.H*9/10 || widget.Width(strings.TrimSpace(row)) < f.W*9/10 {
			t.Errorf("the list leaves much of the slide empty:\n%s", shown)
		}
	}
}

const longName = "Trường Cán bộ Quản lý Nông nghiệp và Phát triển Nông thôn miền Trung"

func TestLayout_HeadingIsNoLargerThanPlainBody(t *testing.T) {
	for _, p := range []Picture{
		{State: "nominees", Rows: slices.Repeat([]Row{{Mark: "1", Name: longName}}, 6), Details: []string{"Chọn 3"}},
		{State: "winners", Names: slices.Repeat([]string{longName}, 3)},
		{State: textState, Points: slices.Repeat([]Point{{Mark: "1.", Text: longName}}, 4)},
	} {
		p.Heading = "Đề nghị tặng Cờ thi đua"
		f := testFrame(120, 28, false)
		large, _ := typesetText(f, p)
		shown := strings.TrimSpace(ansi.Strip(strings.Join(Draw(f, p, 0), "\n")))
		fills := strings.Count(shown, "\n") >= f.H*2/5 && strings.Contains(shown, strings.Repeat("═", f.W-2))
		if large != "" || !fills || strings.Count(shown, longName) < 3 {
			t.Errorf("%s has %q in large letters:\n%s", p.State, large, shown)
		}
	}
}

func TestLayout_SizeGoesToNamesAndNumbers(t *testing.T) {
	f, nominees, count := testFrame(120, 27, false), samplePictures()["many"], unitCount(9)
	nominees.Latest, count.Rows = "Thanh tra Bộ", count.Rows[:7]
	if large, _ := typesetText(f, nominees); large != "Thanh tra Bộ " {
		t.Errorf("the nominations have %q in large letters", large)
	}
	if large, _ := typesetText(f, samplePictures()["heads"]); large != "Bà Lê Thị Thử Ông Trần Văn Mẫu " {
		t.Errorf("the heads have %q in large letters", large)
	}
	if large, all := typesetText(f, count); large != "" || !strings.Contains(all, widget.BigDigits("9", 1)[1]) {
		t.Errorf("the count has a large heading or small totals: %q", all)
	}
}

func TestLayout_ShortPageHasSizeOfFullOne(t *testing.T) {
	pages := paginateText("", sampleTable(pageLines))
	f, last := testFrame(120, 27, false), pages[1].picture(textState)
	alone, _ := typesetText(f, last)
	last.allPages = pages
	if large, _ := typesetText(f, last); alone == "" || large != "" {
		t.Errorf("the page has %q in large letters alone, and %q after a full page", alone, large)
	}
}
