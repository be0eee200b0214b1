package render

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"pgregory.net/rapid"

	_ "thuky/meeting/seeded"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

func testFrame(w, h int, coarse bool) widget.Frame {
	return widget.Frame{W: w, H: h, Theme: theme.New(theme.Dark, true, theme.TrueColour), NoQuadrants: coarse}
}

// typesetText returns the text that the layout of p contains, over all its
// pages: first the part in large letters, then all of it.
func typesetText(f widget.Frame, p roomview.Picture) (large, all string) {
	for page := 0; ; page++ {
		slide := newLayout(f, p, time.Duration(page)*roomview.PageTime).arrange()
		for _, piece := range slide.pieces {
			all += piece.text + " "
			if piece.letters != nil {
				large += piece.text + " "
			}
		}
		if slide.pageLabel == "" || strings.HasSuffix(slide.pageLabel, fmt.Sprintf("/%d", page+1)) {
			return roomview.WithPlainSpaces(large), roomview.WithPlainSpaces(all)
		}
	}
}

// Every picture fits every window, loses no letter of its main content, and
// shows the footer's notice.
func TestDraw_KeepsMainContentAtEverySize(t *testing.T) {
	words := []string{
		"Vụ", "Pháp", "luật", "dân", "sự", "-", "Nguyễn", "Müller", "2020", "International", "năm\u00a02021", "中村",
	}
	phrase := func(maxWords int) *rapid.Generator[string] {
		return rapid.Map(rapid.SliceOfN(rapid.SampledFrom(words), 1, maxWords), func(w []string) string {
			return strings.Join(w, " ")
		})
	}
	rapid.Check(t, func(t *rapid.T) {
		f := testFrame(rapid.IntRange(20, 220).Draw(t, "w"), rapid.IntRange(8, 60).Draw(t, "h"),
			rapid.Bool().Draw(t, "coarse"))
		p := roomview.Picture{
			Heading: phrase(8).Draw(t, "about"), Details: rapid.SliceOfN(phrase(12), 0, 3).Draw(t, "then"),
		}
		p.Footer = roomview.Footer{
			Meeting: phrase(20).Draw(t, "meeting"), Notice: "SỐ LIỆU MINH HỌA", ShortNotice: "MINH HỌA", Time: "14:00",
		}
		content := rapid.SliceOfN(phrase(14), 1, 15).Draw(t, "largest")
		switch rapid.IntRange(0, 2).Draw(t, "kind") {
		case 0:
			p.Names = content
		case 1:
			p.Sentence = strings.Join(content, " ")
		default:
			for i, name := range content {
				p.Rows = append(p.Rows, roomview.Row{
					Mark: fmt.Sprint(i), Name: name, Value: fmt.Sprint(i),
					Bar: widget.Bar{Votes: i, Need: 7, Total: 15},
				})
			}
		}
		lines := Draw(f, p, 0)
		shown := ansi.Strip(strings.Join(lines, "\n"))
		tooWide := slices.ContainsFunc(lines, func(l string) bool { return ansi.StringWidth(l) > f.W })
		forbiddenQuadrants := f.NoQuadrants && strings.ContainsAny(shown, "▘▝▌▞▛▗▚▐▜▙▟▆")
		if len(lines) != f.H || tooWide || !strings.Contains(shown, "MINH HỌA") || forbiddenQuadrants {
			t.Fatalf("wrong size, missing notice or unsupported characters:\n%s", shown)
		}
		_, all := typesetText(f, p)
		for _, r := range strings.Join(strings.Fields(strings.Join(content, "")), "") {
			_, rest, found := strings.Cut(all, string(r))
			all = rest
			if !found {
				t.Fatalf("%c is lost:\n%s", r, shown)
			}
		}
	})
}

func TestLayout_UnknownLetterMakesAllNamesPlain(t *testing.T) {
	names := []string{"Zoë François", "Ông 中村", "Jürgen Müller"}
	drawn, all := typesetText(testFrame(120, 33, false), roomview.Picture{Names: names})
	if drawn != "" || !strings.Contains(all, "Ông 中村") {
		t.Errorf("large text is %q; all text is %q", drawn, all)
	}
}

// countOf returns a count of n candidates, of whom the last has the given votes.
func countOf(n, votes int) roomview.Picture {
	p := roomview.Picture{State: "counting", Heading: "Cờ thi đua", Details: []string{"Đã kiểm 12/13 phiếu"}}
	for i := range n {
		bar := widget.Bar{Votes: i % 9, Need: 7, Total: 13}
		if i == n-1 {
			bar.Votes = votes
		}
		p.Rows = append(p.Rows, roomview.Row{
			Mark: fmt.Sprint(i + 1), Name: fmt.Sprintf("Phòng %02d", i+1), Value: fmt.Sprint(bar.Votes), Bar: bar,
			Widest: "13",
		})
	}
	return p
}

func TestLayout_ListShrinksBeforeTurningPages(t *testing.T) {
	for _, c := range []struct {
		names, rowsApart int // rowsApart is between the first two names
		columns          int
		paged            bool
	}{{6, 3, 1, false}, {8, 2, 1, false}, {13, 1, 1, false}, {30, 1, 2, false}, {60, 1, 2, true}} {
		for _, f := range []widget.Frame{testFrame(80, 24, false), testFrame(80, 21, true)} {
			shown := ansi.Strip(strings.Join(Draw(f, countOf(c.names, 9), 0), "\n"))
			_, rest, _ := strings.Cut(shown, "Phòng 01")
			firstRow, _, _ := strings.Cut(rest, "\n")
			between, _, _ := strings.Cut(rest, "Phòng 02")
			arranged := strings.Count(between, "\n") == c.rowsApart && 1+strings.Count(firstRow, "Phòng") == c.columns
			if !arranged || strings.Contains(shown, "Trang 1/") != c.paged || !strings.Contains(shown, "│") {
				t.Errorf("want %+v, with bars:\n%s", c, shown)
			}
		}
	}
}

func TestLayout_CountKeepsNamesInPlace(t *testing.T) {
	f := testFrame(120, 33, false)
	for _, names := range []int{4, 9, 40} {
		nine, ten := Draw(f, countOf(names, 9), 0), Draw(f, countOf(names, 10), 0)
		if !slices.Equal(nine[:f.H/2], ten[:f.H/2]) {
			t.Errorf("the other rows have moved:\n%s\n%s", strings.Join(nine, "\n"), strings.Join(ten, "\n"))
		}
	}
}

func TestDraw_ShowsBarOfMotionWithList(t *testing.T) {
	p := roomview.Picture{
		State: "motion", Heading: "Tellers", Rows: []roomview.Row{{Name: "Ada Acorn"}, {Name: "Gus Gorse"}},
		Support: widget.Bar{Votes: 3, Need: 3, Total: 5},
	}
	lines := Draw(testFrame(80, 24, false), p, 0)
	if bar := ansi.Strip(lines[len(lines)-2]); strings.Count(bar, "█") < 30 {
		t.Errorf("the line above the status is %q", bar)
	}
}
