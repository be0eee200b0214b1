package widget

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"pgregory.net/rapid"
)

// randomTable generates a table of up to maxRows rows. Each row's name contains
// its number.
func randomTable(t *rapid.T, maxRows int) Table {
	columns := []Column{{Width: 2, AlignRight: true}, {}, {Width: rapid.IntRange(0, 6).Draw(t, "width")}}
	if rapid.Bool().Draw(t, "head") {
		columns[1].Header = "Nội dung"
	}
	rows := make([]Row, rapid.IntRange(1, maxRows).Draw(t, "rows"))
	secondLine := rapid.SampledFrom([]string{"", "ai đó"}).Draw(t, "under")
	for i := range rows {
		rows[i] = Row{Cells: []string{"", "mục " + strconv.Itoa(i+1) + ";", "đủ"}, SecondLine: secondLine}
	}
	return NewTable(columns, rows, rapid.IntRange(0, len(rows)-1).Draw(t, "cursor"))
}

// cursorLines returns the lines that start with the cursor symbol.
func cursorLines(lines []string) []string {
	return slices.DeleteFunc(slices.Clone(lines), func(l string) bool { return !strings.HasPrefix(ansi.Strip(l), "▸") })
}

func TestTable_KeepsCursorVisible(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		table := randomTable(t, 40)
		f := testFrame.WithSize(rapid.IntRange(30, 100).Draw(t, "w"), rapid.IntRange(2, 30).Draw(t, "h"))
		lines := table.Draw(f)
		if len(lines) > f.H || slices.ContainsFunc(lines, func(l string) bool { return ansi.StringWidth(l) > f.W }) {
			t.Fatalf("more than %d×%d:\n%s", f.W, f.H, strings.Join(lines, "\n"))
		}
		if at := cursorLines(lines); len(at) != 1 || !strings.Contains(at[0], table.Row(table.Cursor).Cells[1]) {
			t.Fatalf("the cursor of row %d is on %q", table.Cursor+1, at)
		}
	})
}

func TestTable_WithoutCursor(t *testing.T) {
	lines := NewTable([]Column{{}}, []Row{{Cells: []string{"một"}}}, -1).Draw(testFrame)
	if len(lines) != 1 || len(cursorLines(lines)) > 0 {
		t.Errorf("the table is %q", lines)
	}
}

// For any content and window size, a page fits the window and shows the cursor
// and three rows. Paging through its text shows every word to be read aloud,
// once and in order.
func TestPage_ShowsAllReadAloudText(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		f := testFrame.WithSize(rapid.IntRange(58, 198).Draw(t, "w"), rapid.IntRange(11, 43).Draw(t, "h"))
		words := make([]string, rapid.IntRange(1, 300).Draw(t, "words"))
		for i := range words {
			words[i] = "W" + strconv.Itoa(i) + rapid.SampledFrom([]string{"", "", "", "", "ngắn.", "?"}).Draw(t, "end")
		}
		p := Page{
			List:    randomTable(t, 30),
			Summary: Summary{Text: "12 / 13"},
		}
		passages := []Passage{{Title: "lời", ReadAloud: strings.Join(words, " ")}}
		p.Detail = passages
		if rapid.Bool().Draw(t, "above") {
			p.Intro, p.Detail = passages, nil
		}
		if rapid.Bool().Draw(t, "tabs") {
			p.Tabs = []string{"một", "hai"}
		}
		var seen []string
		for pageCount := 1; p.TextPage < pageCount; p.TextPage++ {
			var lines []string
			lines, pageCount = p.Draw(f)
			screen := ansi.Strip(strings.Join(lines, "\n"))
			isRagged := func(l string) bool { return ansi.StringWidth(l) != f.W }
			switch {
			case len(lines) != f.H, slices.ContainsFunc(lines, isRagged):
				t.Fatalf("does not fill %d×%d:\n%s", f.W, f.H, screen)
			case strings.Count(screen, ";") < min(minListRows, p.List.Len), strings.Count(screen, "│▸") != 1:
				t.Fatalf("list rows or the cursor are missing:\n%s", screen)
			case pageCount > 1 && !strings.Contains(screen, fmt.Sprintf("PgDn %d/%d", p.TextPage+1, pageCount)):
				t.Fatalf("page %d of %d has no page number:\n%s", p.TextPage+1, pageCount, screen)
			}
			isOther := func(w string) bool { return w[0] != 'W' }
			seen = append(seen, slices.DeleteFunc(strings.Fields(strings.ReplaceAll(screen, "│", " ")), isOther)...)
		}
		if !slices.Equal(seen, words) {
			t.Fatalf("the pages show %d of %d words, or in the wrong order", len(seen), len(words))
		}
	})
}

func TestSplitSentences_AbbreviationsAndNumbers(t *testing.T) {
	for text, want := range map[string]string{
		"Đề nghị thông qua. Ai nhất trí xin giơ tay.":      "Đề nghị thông qua.|Ai nhất trí xin giơ tay.",
		"Mời PGS.TS. Lê An. Rồi đ/c. Hoa.":                 "Mời PGS.TS. Lê An.|Rồi đ/c. Hoa.",
		"Kính mời TS. Nguyễn Văn Mẫu phát biểu.":           "Kính mời TS. Nguyễn Văn Mẫu phát biểu.",
		"That Mr. Sample be paid £4.50 at 9 a.m. sharp.":   "That Mr. Sample be paid £4.50 at 9 a.m. sharp.",
		"1. Báo cáo năm 2021. Kính mời.":                   "1. Báo cáo năm 2021.|Kính mời.",
		"Any objection? None is heard.\nIt is so decided.": "Any objection?|None is heard.|It is so decided.",
	} {
		if got := strings.Join(SplitSentences(text), "|"); got != want {
			t.Errorf("%q is split as %q", text, got)
		}
	}
}
