package render

import (
	"fmt"
	"image"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/tui/internal/roomview"
	"thuky/tui/internal/widget"
)

var (
	fourPeople      = []string{"Cy Marsh", "Di Frost", "Gus Pike", "Zoe Jackson-Wright"}
	fiveDepartments = []string{
		"Department of Civil and Economic Law", "Department of Planning and Finance", "Department of International Law",
		"Department of General Affairs on Legislative Development", "Department of Emulation and Commendation",
	}
	fiveVietnameseDepartments = append([]string{"Vụ Các vấn đề chung về xây dựng pháp luật"}, fourWinners...)
)

// numberedList returns a slide in the given state that lists names.
func numberedList(state string, names []string) roomview.Picture {
	p := roomview.Picture{State: state, Label: "Round 1", Heading: "Directors"}
	for i, name := range names {
		p.Rows = append(p.Rows, roomview.Row{Mark: fmt.Sprint(i + 1), Name: name})
	}
	return p
}

// countAfter returns the count of names after some of the ballot papers. The nth name is on every nth paper.
func countAfter(names []string, counted, papers int) roomview.Picture {
	p := numberedList("counting", names)
	p.Details = []string{fmt.Sprintf("%d of %d ballot papers counted", counted, papers)}
	for i := range p.Rows {
		row := &p.Rows[i]
		row.Bar = widget.Bar{Votes: counted / (i + 1), Need: papers/2 + 1, Total: papers}
		row.Value, row.Widest = fmt.Sprint(row.Bar.Votes), fmt.Sprint(papers)
	}
	return p
}

// slideFrame returns the area of the slide in a window that also has the control strip.
func slideFrame(w, h int) widget.Frame { return testFrame(w, h-widget.StripHeight, false) }

// hasLargeNames reports whether the names of the list p are in block letters of any size.
func hasLargeNames(f widget.Frame, p roomview.Picture) bool {
	large, _ := typesetText(f, p)
	names := strings.Replace(large, p.Heading, "", 1) // "Directors" starts like "Di Frost"
	return strings.Contains(names, strings.Fields(p.Rows[0].Name)[0])
}

func drawCandidates(t *rapid.T) []string {
	names := slices.Concat(fourPeople, fiveDepartments, fiveVietnameseDepartments, []string{"Zoë Müller", "Søren Ø"})
	return rapid.SliceOfN(rapid.SampledFrom(names), 1, 7).Draw(t, "names")
}

func TestLayout_FiveDepartmentsAreLargeOnlyIfAllFits(t *testing.T) {
	for _, names := range [][]string{fiveDepartments, fiveVietnameseDepartments} {
		for size, want := range map[image.Point]bool{{100, 30}: false, {120, 32}: false, {140, 40}: true} {
			f, p := slideFrame(size.X, size.Y), countAfter(names, 2, 12)
			large, all := typesetText(f, p)
			if hasLargeNames(f, p) != want || !strings.Contains(large, p.Heading) {
				t.Errorf("at %v, %q is in block letters", size, large)
			}

			readable, isPaged := ReadSlide(f, p)
			isMissing := func(name string) bool { return !strings.Contains(readable, name) }
			if isPaged || slices.ContainsFunc(names, isMissing) || strings.Count(all, "│") != len(names) {
				t.Errorf("at %v, the first page lacks a name or a pass mark: %q", size, readable)
			}
		}
	}
}

func TestLayout_CompactNamesStayClearOfStatus(t *testing.T) {
	for height, want := range map[int]bool{24: false, 25: true} {
		if got := hasLargeNames(slideFrame(100, height), numberedList("nominees", fourPeople)); got != want {
			t.Errorf("at 100×%d, four nominees are large: %t", height, got)
		}
	}
}

func TestLayout_OnlySomeListsGetCompactLetters(t *testing.T) {
	for state, want := range map[string]bool{
		"agenda": true, "nominees": true, "winners": true, "scores": false, "attendance": false,
	} {
		if got := hasLargeNames(slideFrame(140, 32), numberedList(state, fiveDepartments)); got != want {
			t.Errorf("the slide %q has large names: %t", state, got)
		}
	}
}

func TestLayout_CompactLettersNeedHeadingAndEveryName(t *testing.T) {
	for name, change := range map[string]func(*roomview.Picture){
		"long heading":   func(p *roomview.Picture) { p.Heading = longName + " " + longName },
		"long name":      func(p *roomview.Picture) { p.Rows[1].Name = fiveDepartments[3] + " and Planning" },
		"missing letter": func(p *roomview.Picture) { p.Rows[1].Name = "Søren Ø" },
	} {
		p := countAfter(fiveDepartments, 2, 12)
		change(&p)
		if hasLargeNames(slideFrame(140, 40), p) {
			t.Errorf("with a %s, the names are large", name)
		}
	}
}

func TestLayout_VotesAgainstLeaveNameItsSize(t *testing.T) {
	f, p := slideFrame(80, 24), countAfter(fourPeople[3:], 3, 5)
	nameWidth := func() int {
		pieces := newLayout(f, p, 0).arrange().pieces
		return pieces[slices.IndexFunc(pieces, func(p piece) bool { return strings.HasPrefix(p.text, "Zoe") })].width
	}
	want := nameWidth()

	p.Rows[0].Value, p.Rows[0].Widest = "3 for, 2 against", "5 for, 5 against"
	if readable, _ := ReadSlide(f, p); nameWidth() != want || !strings.Contains(readable, p.Rows[0].Value) {
		t.Errorf("the name takes %d columns, want %d; the slide reads %q", nameWidth(), want, readable)
	}
}

func TestLayout_LargerWindowKeepsNamesLarge(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		p, coarse := countAfter(drawCandidates(t), 9, 12), rapid.Bool().Draw(t, "coarse")
		wasLarge := false
		for w, h := 70, 18; w < 200 && h < 60; {
			isLarge := hasLargeNames(testFrame(w, h, coarse), p)
			if wasLarge && !isLarge {
				t.Fatalf("the names become ordinary text at %d×%d", w, h)
			}
			wasLarge = isLarge
			w, h = w+rapid.IntRange(1, 9).Draw(t, "columns"), h+rapid.IntRange(0, 3).Draw(t, "rows")
		}
	})
}

func TestLayout_WiderMarginsKeepNamesLarge(t *testing.T) {
	for _, width := range []int{80, 120} {
		for length := width - 30; length < width; length++ {
			p := countAfter([]string{"Cy " + strings.Repeat("l", length)}, 9, 12) // an l is one column wide
			if hasLargeNames(slideFrame(width-1, 24), p) && !hasLargeNames(slideFrame(width, 24), p) {
				t.Errorf("%d letters become ordinary text at %d columns", length, width)
			}
		}
	}
}

func TestLayout_NoPaperMovesName(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		names, papers := drawCandidates(t), rapid.SampledFrom([]int{5, 12, 120}).Draw(t, "papers")
		f := slideFrame(rapid.IntRange(80, 180).Draw(t, "w"), rapid.IntRange(24, 50).Draw(t, "h"))
		places := func(f widget.Frame, counted int) (found []image.Rectangle) {
			for _, p := range newLayout(f, countAfter(names, counted, papers), 0).arrange().pieces {
				if len(p.text) > 1 && strings.Contains(strings.Join(names, " "), p.text) {
					found = append(found, image.Rect(p.x, p.y, p.x+p.width, p.y+p.height))
				}
			}
			return found
		}

		for _, f := range []widget.Frame{f, slideFrame(140, 40)} {
			first := places(f, 0)
			for _, counted := range []int{1, papers / 2, papers} {
				if now := places(f, counted); len(now) < len(names) || !slices.Equal(now, first) {
					t.Fatalf("the names are at %v, and after %d papers at %v", first, counted, now)
				}
			}
		}
	})
}
