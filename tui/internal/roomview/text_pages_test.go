package roomview

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting/paper/document"
	"thuky/meeting/seeded"
)

// randomOutline returns headings and points of random lengths, in which no word repeats.
func randomOutline(random *rand.Rand) (lines []OutlineLine) {
	count := 0
	for range 1 + random.IntN(12) {
		line, length := OutlineLine{Level: random.IntN(3), Mark: Bullet}, 1+random.IntN(150)
		if random.IntN(3) == 0 {
			line, length = OutlineLine{HeadingLevel: 1 + random.IntN(4)}, 1+random.IntN(10)
		}
		var words []string
		for range length {
			count++
			words = append(words, "ệ"+strconv.Itoa(count)+[]string{"", "", "", ".", ","}[random.IntN(5)])
		}
		line.Text = strings.Join(words, " ")
		lines = append(lines, line)
	}
	return lines
}

func TestPaginateText_KeepsEveryWordInOrderOnShortPages(t *testing.T) {
	for seed := range seeded.SampleSize(uint64(300)) {
		lines := randomOutline(rand.New(rand.NewPCG(seed, 0)))
		var want, got []string
		for _, line := range lines {
			want = append(want, line.Text)
		}
		seen := map[string]bool{"": true}
		for _, page := range PaginateText("", lines) {
			for _, heading := range []string{page.overline, page.heading} {
				if !seen[heading] {
					got, seen[heading] = append(got, heading), true
				}
			}
			for _, point := range page.points {
				got = append(got, point.Text)
			}
			if used := totalLines(page.points); used > PageLines {
				t.Fatalf("seed %d: a page has %d lines", seed, used)
			}
		}
		if strings.Join(got, " ") != strings.Join(want, " ") {
			t.Fatalf("seed %d: the pages have\n%q\nwant\n%q", seed, got, want)
		}
	}
}

func TestPaginateText_DividesTextWithoutSpaces(t *testing.T) {
	long, got := strings.Repeat("会议", 400), ""
	pages := PaginateText("", []OutlineLine{{Text: long}})
	for _, page := range pages {
		got += page.points[0].Text
	}
	if len(pages) < 2 || got != long {
		t.Errorf("%d pages have %q", len(pages), got)
	}
}

func TestPaginateText_KeepsEveryLetterAmongUnusualSpaces(t *testing.T) {
	parts := []string{
		"ệ", " ", "\n", "\t", "\u00a0", "\u200b", "\u3000", "e\u0301", "会", "👨\u200d👩", ". ",
		strings.Repeat("m", 60), strings.Repeat("\u00a0", 50),
	}
	letters := func(s string) string { return strings.Join(strings.Fields(s), "") }
	for seed := range seeded.SampleSize(uint64(500)) {
		random, long, got := rand.New(rand.NewPCG(seed, 0)), "a", ""
		for range random.IntN(80) {
			long += parts[random.IntN(len(parts))]
		}
		for _, page := range PaginateText("", []OutlineLine{{Text: long}}) {
			got += page.points[0].Text
		}
		if letters(got) != letters(long) {
			t.Fatalf("seed %d: the pages have %q, want %q", seed, got, long)
		}
	}
}

// sampleTable returns the outline of a table with the given number of rows, and a blank one.
func sampleTable(rows int) []OutlineLine {
	return outlineOf([]document.Block{document.Table{
		Columns: []document.Column{{Title: "Unit"}, {Title: "Votes"}},
		Rows:    append(slices.Repeat([][]string{{"North", "9"}}, rows), []string{"", ""}),
	}})
}

func TestPaginateText_RepeatsTitlesOfTable(t *testing.T) {
	pages := PaginateText("", sampleTable(PageLines))
	last := pages[len(pages)-1].Picture(TextState)
	if last.String() != "Unit Votes\nNorth 9" || !last.Points[0].IsHeading || !last.Points[1].Cells[1].IsNumber {
		t.Errorf("the last page is %+v", last)
	}
}

func TestPaginateText_KeepsIntroductionWithNextPoint(t *testing.T) {
	for before := range 2 * PageLines {
		for _, words := range []int{1, 40, 110, 400} {
			lines := slices.Repeat([]OutlineLine{{Text: "Một dòng."}}, before)
			for _, s := range []string{"3. Thành phần:", "Khách mời:", strings.Repeat("tên ", words)} {
				lines = append(lines, OutlineLine{Text: s})
			}
			count := 0
			for _, page := range PaginateText("Biên bản", lines) {
				last := page.points[len(page.points)-1]
				if strings.HasSuffix(last.Text, ":") || totalLines(page.points) > PageLines {
					t.Fatalf("%d lines before %d words: a page has %v", before, words, page.points)
				}
				count += strings.Count(Picture{Points: page.points}.String(), ":")
			}
			if count != 2 {
				t.Fatalf("%d lines before %d words: the pages have %d introductions", before, words, count)
			}
		}
	}
}

func TestPaginateText_FourSentencesFitOnePage(t *testing.T) {
	term := Point{Mark: "1.", Text: "Đẩy mạnh cải cách hành chính, chuyển đổi số; mỗi đơn vị có ít nhất hai sáng kiến."}
	if pages := PaginateText("Ký giao ước", slices.Repeat([]OutlineLine{{Point: term}}, 4)); len(pages) != 1 {
		t.Errorf("the pledge has %d pages", len(pages))
	}
}

func TestBalancePages_KeepsEachPointBelowItsHeading(t *testing.T) {
	one, full := []Point{{Text: "x"}}, slices.Repeat([]Point{{Text: "y"}}, PageLines)
	got := balancePages([]TextPage{{"II", "A", one}, {"II", "B", one}, {"II", "C", full}, {"III", "D", one}})
	joined := []Point{{Text: "A", IsHeading: true}, one[0], {Text: "B", IsHeading: true}, one[0]}
	if want := []TextPage{{"", "II", joined}, {"II", "C", full}, {"III", "D", one}}; !reflect.DeepEqual(got, want) {
		t.Errorf("the pages are %v, want %v", got, want)
	}
}

func TestBalancePages_LeavesNoPageHalfEmpty(t *testing.T) {
	points := func(n int) []OutlineLine { return slices.Repeat([]OutlineLine{{Text: "Đã xong."}}, n) }
	section := func(title string, n int) []OutlineLine {
		return append([]OutlineLine{headingLine(title, 2)}, points(n)...)
	}
	lines := slices.Concat(section("I", 9), section("II", 1), section("III", 7), section("IV", 2), section("V", 2))
	kept := 0
	for _, page := range balancePages(PaginateText("Báo cáo", lines)) {
		if used := totalLines(page.points); used < PageLines/2 || used > PageLines {
			t.Errorf("a page has %d lines: %v", used, page)
		}
		kept += len(slices.DeleteFunc(page.points, func(p Point) bool { return p.IsHeading }))
	}
	if kept != 21 {
		t.Errorf("the pages have %d points", kept)
	}
}

func TestPaginateText_KeepsShortTableWholeWithItsIntroduction(t *testing.T) {
	typed := []string{
		"# Results", "One.", "Two.", "Three.", "Four.", "The figures are:",
		"| Award | 2025 |", "|---|---|", "| Flag | 1 |", "| Medal | 2 |", "| Letter | 3 |",
	}
	pages := PaginateText("", outlineOfTypedText(typed))
	if last := lastOf(pages).points; len(pages) != 2 || len(last) != 5 || last[0].Text != "The figures are:" {
		t.Errorf("the pages are %+v", pages)
	}
}

func TestBalancePages_LeavesNoHeadingAtFoot(t *testing.T) {
	typed := []string{
		"The year went as follows:", "# I. Results", "## 1. Kites", strings.Repeat("They flew high. ", 22),
	}
	for _, page := range balancePages(PaginateText("Report", outlineOfTypedText(typed))) {
		if len(page.points) > 0 && lastOf(page.points).IsHeading {
			t.Errorf("a page ends with a heading: %+v", page)
		}
	}
}

func TestTable_FiveShortRowsFitOneSlide(t *testing.T) {
	rows := slices.Repeat([][]string{{"5", "Văn bản được thẩm định đúng hạn", "1.200", "1.290", "7,5"}}, 5)
	pages := PaginateText("Chỉ tiêu", TableLines([]string{"TT", "Chỉ tiêu", "Năm 2025", "Năm 2026", "Tăng (%)"}, rows))
	if len(pages) != 1 || totalLines(pages[0].points) != 6 {
		t.Errorf("the pages are %+v", pages)
	}
}

func TestTable_EveryPartHasNames(t *testing.T) {
	titles := append([]string{"No.", "Branch"}, slices.Repeat([]string{"Month"}, 12)...)
	amounts := slices.Repeat([]string{"106,000"}, 12)
	lines := TableLines(titles,
		[][]string{append([]string{"1", "Northgate"}, amounts...), append([]string{"Total", ""}, amounts...)})
	for part := range slices.Chunk(lines, 3) {
		isNamed := strings.HasPrefix(part[0].Text, "No. Branch") && strings.Contains(part[1].Text, "Northgate")
		if len(lines) == 3 || !isNamed {
			t.Errorf("a part of %d lines is %+v", len(lines), part)
		}
	}
}
