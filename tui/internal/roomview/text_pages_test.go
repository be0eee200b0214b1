package roomview

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/paper"
	"thuky/meeting/seeded"
)

// randomOutline returns headings and points of random lengths, in which no word repeats.
func randomOutline(random *rand.Rand) (lines []outlineLine) {
	count := 0
	for range 1 + random.IntN(12) {
		line, length := outlineLine{Point: Point{Level: random.IntN(3), Mark: bullet}}, 1+random.IntN(150)
		if random.IntN(3) == 0 {
			line, length = outlineLine{headingLevel: 1 + random.IntN(4)}, 1+random.IntN(10)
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
		for _, page := range paginateText("", lines) {
			for _, heading := range []string{page.overline, page.heading} {
				if !seen[heading] {
					got, seen[heading] = append(got, heading), true
				}
			}
			for _, point := range page.points {
				got = append(got, point.Text)
			}
			if used := totalLines(page.points); used > pageLines {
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
	pages := paginateText("", []outlineLine{{Point: Point{Text: long}}})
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
		for _, page := range paginateText("", []outlineLine{{Point: Point{Text: long}}}) {
			got += page.points[0].Text
		}
		if letters(got) != letters(long) {
			t.Fatalf("seed %d: the pages have %q, want %q", seed, got, long)
		}
	}
}

// sampleTable returns the outline of a table with the given number of rows, and a blank one.
func sampleTable(rows int) []outlineLine {
	return outlineOf([]paper.Block{paper.Table{
		Columns: []paper.Column{{Title: "Unit"}, {Title: "Votes"}},
		Rows:    append(slices.Repeat([][]string{{"North", "9"}}, rows), []string{"", ""}),
	}})
}

func TestPaginateText_RepeatsTitlesOfTable(t *testing.T) {
	pages := paginateText("", sampleTable(pageLines))
	last := pages[len(pages)-1].picture(textState)
	if last.String() != "Unit Votes\nNorth 9" || !last.Points[0].IsHeading || !last.Points[1].Cells[1].IsNumber {
		t.Errorf("the last page is %+v", last)
	}
}

func TestPaginateText_KeepsEveryWordOfWideAndTallTables(t *testing.T) {
	for seed := range uint64(40) {
		random, missing := rand.New(rand.NewPCG(seed, 0)), map[string]bool{}
		rows := make([][]string, 1+random.IntN(6))
		for i := range rows {
			rows[i] = make([]string, random.IntN(12))
			for j := range rows[i] {
				for range random.IntN(1 + int(seed)) {
					word := "ệ" + strconv.Itoa(len(missing))
					rows[i][j], missing[word] = rows[i][j]+word+" ", true
				}
			}
		}
		for _, page := range paginateText("", tableLines(rows[0], rows[1:])) {
			drawn := DrawPreview(testFrame(80, 17, false), page.picture(textState), 0)
			for word := range strings.FieldsSeq(ansi.Strip(strings.Join(drawn, " "))) {
				delete(missing, word)
			}
			if used := totalLines(page.points); used == 0 || used > pageLines {
				t.Fatalf("seed %d: a page has %d lines", seed, used)
			}
		}
		if len(missing) > 0 {
			t.Fatalf("seed %d: the pages lack %v", seed, missing)
		}
	}
}

func TestDraw_ShowsWholePageOfTextInSmallestWindow(t *testing.T) {
	f := testFrame(80, 17, false)
	for seed := range uint64(20) {
		for _, page := range paginateText("", randomOutline(rand.New(rand.NewPCG(seed, 0)))) {
			p := Picture{Overline: page.overline, Heading: page.heading, Points: page.points}
			if len(p.Points) == 0 {
				continue
			}
			drawn := strings.Fields(ansi.Strip(strings.Join(DrawPreview(f, p, 0), " ")))
			if want := strings.Fields(p.String()); strings.Join(drawn, " ") != strings.Join(want, " ") {
				t.Fatalf("seed %d: drew %q, want %q", seed, drawn, want)
			}
		}
	}
}

func TestPaginateText_KeepsIntroductionWithNextPoint(t *testing.T) {
	for before := range 2 * pageLines {
		for _, words := range []int{1, 40, 110, 400} {
			lines := slices.Repeat([]outlineLine{{Point: Point{Text: "Một dòng."}}}, before)
			for _, s := range []string{"3. Thành phần:", "Khách mời:", strings.Repeat("tên ", words)} {
				lines = append(lines, outlineLine{Point: Point{Text: s}})
			}
			count := 0
			for _, page := range paginateText("Biên bản", lines) {
				last := page.points[len(page.points)-1]
				if strings.HasSuffix(last.Text, ":") || totalLines(page.points) > pageLines {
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
	if pages := paginateText("Ký giao ước", slices.Repeat([]outlineLine{{Point: term}}, 4)); len(pages) != 1 {
		t.Errorf("the pledge has %d pages", len(pages))
	}
}

func TestBalancePages_KeepsEachPointBelowItsHeading(t *testing.T) {
	one, full := []Point{{Text: "x"}}, slices.Repeat([]Point{{Text: "y"}}, pageLines)
	got := balancePages([]textPage{{"II", "A", one}, {"II", "B", one}, {"II", "C", full}, {"III", "D", one}})
	joined := []Point{{Text: "A", IsHeading: true}, one[0], {Text: "B", IsHeading: true}, one[0]}
	if want := []textPage{{"", "II", joined}, {"II", "C", full}, {"III", "D", one}}; !reflect.DeepEqual(got, want) {
		t.Errorf("the pages are %v, want %v", got, want)
	}
}

func TestBalancePages_LeavesNoPageHalfEmpty(t *testing.T) {
	points := func(n int) []outlineLine { return slices.Repeat([]outlineLine{{Point: Point{Text: "Đã xong."}}}, n) }
	section := func(title string, n int) []outlineLine {
		return append([]outlineLine{headingLine(title, 2)}, points(n)...)
	}
	lines := slices.Concat(section("I", 9), section("II", 1), section("III", 7), section("IV", 2), section("V", 2))
	kept := 0
	for _, page := range balancePages(paginateText("Báo cáo", lines)) {
		if used := totalLines(page.points); used < pageLines/2 || used > pageLines {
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
	pages := paginateText("", outlineOfTypedText(typed))
	if last := lastOf(pages).points; len(pages) != 2 || len(last) != 5 || last[0].Text != "The figures are:" {
		t.Errorf("the pages are %+v", pages)
	}
}

func TestBalancePages_LeavesNoHeadingAtFoot(t *testing.T) {
	typed := []string{
		"The year went as follows:", "# I. Results", "## 1. Kites", strings.Repeat("They flew high. ", 22),
	}
	for _, page := range balancePages(paginateText("Report", outlineOfTypedText(typed))) {
		if len(page.points) > 0 && lastOf(page.points).IsHeading {
			t.Errorf("a page ends with a heading: %+v", page)
		}
	}
}
