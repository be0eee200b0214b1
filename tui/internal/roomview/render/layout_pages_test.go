package render

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/tui/internal/roomview"
)

// randomText returns headings and points of random lengths, in which no word repeats.
func randomText(random *rand.Rand) (lines []roomview.OutlineLine) {
	count := 0
	for range 1 + random.IntN(12) {
		line := roomview.OutlineLine{Level: random.IntN(3), Mark: roomview.Bullet}
		length := 1 + random.IntN(150)
		if random.IntN(3) == 0 {
			line, length = roomview.OutlineLine{HeadingLevel: 1 + random.IntN(4)}, 1+random.IntN(10)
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

// tableText returns the outline of a table with the given number of rows, and a blank one.
func tableText(rows int) []roomview.OutlineLine {
	cells := append(slices.Repeat([][]string{{"North", "9"}}, rows), []string{"", ""})
	return roomview.TableLines([]string{"Unit", "Votes"}, cells)
}

func TestDrawPreview_KeepsEveryWordOfWideAndTallTables(t *testing.T) {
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
		for _, page := range roomview.PaginateText("", roomview.TableLines(rows[0], rows[1:])) {
			drawn := DrawPreview(testFrame(80, 17, false), page.Picture(roomview.TextState), 0)
			for word := range strings.FieldsSeq(ansi.Strip(strings.Join(drawn, " "))) {
				delete(missing, word)
			}
			used := 0
			for _, point := range page.Picture(roomview.TextState).Points {
				used += roomview.LineCount(point)
			}
			if used == 0 || used > roomview.PageLines {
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
		for _, page := range roomview.PaginateText("", randomText(rand.New(rand.NewPCG(seed, 0)))) {
			p := page.Picture("")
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
