package roomview

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"pgregory.net/rapid"

	_ "thuky/meeting/seeded"
	"thuky/tui/internal/roomview/letters"
	"thuky/tui/internal/theme"
	"thuky/tui/internal/widget"
)

func testFrame(w, h int, coarse bool) widget.Frame {
	return widget.Frame{W: w, H: h, Theme: theme.New(theme.Dark, true, theme.TrueColour), NoQuadrants: coarse}
}

// typesetText returns the text that the layout of p contains, over all its
// pages: first the part in large letters, then all of it.
func typesetText(f widget.Frame, p Picture) (large, all string) {
	for page := 0; ; page++ {
		l := newLayout(f.WithSize(f.W, f.H-1), p, time.Duration(page)*pageTime)
		l.sizes = letters.Sizes()
		for _, b := range l.arrangeBlocks() {
			for _, ln := range b.lines {
				for _, r := range ln.runs {
					all += r.text + " "
					if r.large {
						large += r.text + " "
					}
				}
			}
		}
		if l.pageLabel == "" || strings.HasSuffix(l.pageLabel, fmt.Sprintf("/%d", page+1)) {
			return withPlainSpaces(large), withPlainSpaces(all)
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
		p := Picture{Heading: phrase(8).Draw(t, "about"), Details: rapid.SliceOfN(phrase(12), 0, 3).Draw(t, "then")}
		p.Footer = Footer{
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
				p.Rows = append(p.Rows, Row{
					Mark: fmt.Sprint(i), Name: name, Value: fmt.Sprint(i),
					Bar: widget.Bar{Votes: i, Need: 7, Total: 15},
				})
			}
		}
		lines := Draw(f, p, 0)
		shown := ansi.Strip(strings.Join(lines, "\n"))
		tooWide := slices.ContainsFunc(lines, func(l string) bool { return ansi.StringWidth(l) > f.W })
		forbiddenQuadrants := f.NoQuadrants && strings.ContainsAny(shown, "▘▝▌▞▛▗▚▐▜▙▟")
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

func TestLayout_OnlyLineWithUnknownLetterIsPlain(t *testing.T) {
	names := []string{"Zoë François", "Ông 中村", "Jürgen Müller"}
	drawn, all := typesetText(testFrame(120, 33, false), Picture{Names: names})
	if drawn != "Zoë François Jürgen Müller " || !strings.Contains(all, "Ông 中村") {
		t.Errorf("large text is %q; all text is %q", drawn, all)
	}
}

func TestLayout_LongCountShowsLeadersInStablePositions(t *testing.T) {
	count := func(votes int) Picture {
		p := Picture{State: "counting", Heading: "Cờ thi đua", Details: []string{"Đã kiểm 12 trên 13 phiếu"}}
		for i := range 9 {
			p.Rows = append(p.Rows, Row{
				Name: fmt.Sprintf("Phòng %c", 'A'+i), Value: fmt.Sprint(i),
				Bar: widget.Bar{Votes: i, Need: 7, Total: 13},
			})
		}
		p.Rows[8].Value, p.Rows[8].Bar.Votes = fmt.Sprint(votes), votes
		return p
	}
	f := testFrame(120, 33, false)
	drawn, all := typesetText(f, count(9))
	if !strings.HasPrefix(drawn, "Phòng I 9 Phòng H 7") || !strings.Contains(all, "tên khác") {
		t.Errorf("large text is %q; all text is %q", drawn, all)
	}
	nine, ten := Draw(f, count(9), 0), Draw(f, count(10), 0)
	if !slices.Equal(nine[f.H/2:], ten[f.H/2:]) {
		t.Errorf("the other rows have moved:\n%s\n%s", strings.Join(nine, "\n"), strings.Join(ten, "\n"))
	}
}
