package widget

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"pgregory.net/rapid"
)

// someTable has up to so many rows, each with its number in its name.
func someTable(t *rapid.T, most int) Table {
	columns := []Column{{Width: 2, Right: true}, {}, {Width: rapid.IntRange(0, 6).Draw(t, "width")}}
	if rapid.Bool().Draw(t, "head") {
		columns[1].Head = "Nội dung"
	}
	rows, under := make([]Row, rapid.IntRange(1, most).Draw(t, "rows")), rapid.SampledFrom([]string{"", "ai đó"}).
		Draw(t, "under")
	for i := range rows {
		rows[i] = Row{Cells: []string{"", "mục " + strconv.Itoa(i+1) + ";", "đủ"}, Under: under}
	}
	return Listed(columns, rows, rapid.IntRange(0, len(rows)-1).Draw(t, "cursor"))
}

// cursors are the lines that have one.
func cursors(lines []string) []string {
	return slices.DeleteFunc(slices.Clone(lines), func(l string) bool { return !strings.HasPrefix(ansi.Strip(l), "▸") })
}

func TestTheCursorOfATableIsInSight(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		table, f := someTable(t, 40), plain.Inner(rapid.IntRange(30, 100).Draw(t, "w"),
			rapid.IntRange(2, 30).Draw(t, "h"))
		lines := table.Draw(f)
		if len(lines) > f.H || slices.ContainsFunc(lines, func(l string) bool { return ansi.StringWidth(l) > f.W }) {
			t.Fatalf("more than %d×%d:\n%s", f.W, f.H, strings.Join(lines, "\n"))
		}
		if at := cursors(lines); len(at) != 1 || !strings.Contains(at[0], table.Row(table.At).Cells[1]) {
			t.Fatalf("the cursor of row %d is on %q", table.At+1, at)
		}
	})
}

func TestATableWithoutACursorMarksNothing(t *testing.T) {
	if lines := Listed([]Column{{}}, []Row{{Cells: []string{"một"}}}, -1).Draw(plain); len(lines) != 1 || len(cursors(lines)) > 0 {
		t.Errorf("the table is %q", lines)
	}
}

// Whatever a page has and however large the window: it keeps to that, three rows and the cursor are in sight, and turning its leaves
// gives every word that is read aloud, once and in order.
func TestWhatIsReadAloudIsWhole(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		f := plain.Inner(rapid.IntRange(58, 198).Draw(t, "w"), rapid.IntRange(11, 43).Draw(t, "h"))
		words := make([]string, rapid.IntRange(1, 300).Draw(t, "words"))
		for i := range words {
			words[i] = "W" + strconv.Itoa(i) + rapid.SampledFrom([]string{"", "", "", "", "ngắn.", "?"}).Draw(t, "end")
		}
		p := Page{List: someTable(t, 30), Answer: Answer{Says: "12 / 13"}, Below: rapid.IntRange(0, 4).Draw(t, "below")}
		said := []Passage{{Title: "lời", Aloud: strings.Join(words, " ")}}
		if p.Detail = said; rapid.Bool().Draw(t, "above") {
			p.Head, p.Detail = said, nil
		}
		if rapid.Bool().Draw(t, "tabs") {
			p.Tabs = []string{"một", "hai"}
		}
		var read []string
		for leaves := 1; p.Leaf < leaves; p.Leaf++ {
			var lines []string
			lines, leaves = p.Draw(f)
			all := ansi.Strip(strings.Join(lines, "\n"))
			switch {
			case len(lines) > f.H, slices.ContainsFunc(lines, func(l string) bool { return ansi.StringWidth(l) > f.W }):
				t.Fatalf("more than %d×%d:\n%s", f.W, f.H, all)
			case strings.Count(all, ";") < min(leastRows, p.List.Len), len(cursors(lines)) != 1:
				t.Fatalf("the list has given way:\n%s", all)
			case leaves > 1 && !strings.Contains(all, "PgDn "+strconv.Itoa(p.Leaf+1)+"/"+strconv.Itoa(leaves)):
				t.Fatalf("leaf %d of %d does not say so:\n%s", p.Leaf+1, leaves, all)
			}
			read = append(read, slices.DeleteFunc(strings.Fields(all), func(w string) bool { return w[0] != 'W' })...)
		}
		if !slices.Equal(read, words) {
			t.Fatalf("of %d words %d are read", len(words), len(read))
		}
	})
}

func TestASentenceHasItsLine(t *testing.T) {
	for text, want := range map[string]string{
		"Đề nghị thông qua. Ai nhất trí xin giơ tay.":      "Đề nghị thông qua.|Ai nhất trí xin giơ tay.",
		"Mời PGS.TS. Lê An. Rồi đ/c. Hoa.":                 "Mời PGS.TS. Lê An.|Rồi đ/c. Hoa.",
		"Kính mời TS. Nguyễn Văn Mẫu phát biểu.":           "Kính mời TS. Nguyễn Văn Mẫu phát biểu.",
		"That Mr. Sample be paid £4.50 at 9 a.m. sharp.":   "That Mr. Sample be paid £4.50 at 9 a.m. sharp.",
		"1. Báo cáo năm 2021. Kính mời.":                   "1. Báo cáo năm 2021.|Kính mời.",
		"Any objection? None is heard.\nIt is so decided.": "Any objection?|None is heard.|It is so decided.",
	} {
		if got := strings.Join(Sentences(text), "|"); got != want {
			t.Errorf("%q is read as %q", text, got)
		}
	}
}
