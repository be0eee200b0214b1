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

func frame(w, h int, coarse bool) widget.Frame {
	return widget.Frame{W: w, H: h, Theme: theme.New(theme.Dark, true, theme.Full), Coarse: coarse}
}

// read is what is set of a picture, page after page, in drawn and in plain letters.
func read(f widget.Frame, p Picture) (drawn, all string) {
	for page := 0; ; page++ {
		l := newLayout(f.Inner(f.W, f.H-1), p, time.Duration(page)*pageTime)
		l.sizes = letters.Sizes()
		for _, b := range l.arrange() {
			for _, one := range b.lines {
				for _, r := range one.runs {
					if all += r.text + " "; r.drawn {
						drawn += r.text + " "
					}
				}
			}
		}
		if l.page == "" || strings.HasSuffix(l.page, fmt.Sprintf("/%d", page+1)) {
			return untied(drawn), untied(all)
		}
	}
}

// Whatever is told fits any window, and of what is largest no letter is lost; the notice is there too.
func TestWhatIsLargestIsWholeInEveryWindow(t *testing.T) {
	words := []string{
		"Vụ", "Pháp", "luật", "dân", "sự", "-", "Nguyễn", "Müller", "2020", "International", "năm\u00a02021", "中村",
	}
	phrase := func(most int) *rapid.Generator[string] {
		return rapid.Map(rapid.SliceOfN(rapid.SampledFrom(words), 1, most), func(w []string) string {
			return strings.Join(w, " ")
		})
	}
	rapid.Check(t, func(t *rapid.T) {
		f := frame(rapid.IntRange(20, 220).Draw(t, "w"), rapid.IntRange(8, 60).Draw(t, "h"),
			rapid.Bool().Draw(t, "coarse"))
		p := Picture{About: phrase(8).Draw(t, "about"), Then: rapid.SliceOfN(phrase(12), 0, 3).Draw(t, "then")}
		p.Foot = Foot{
			Meeting: phrase(20).Draw(t, "meeting"), Notice: "SỐ LIỆU MINH HỌA", Brief: "MINH HỌA", Hour: "14:00",
		}
		largest := rapid.SliceOfN(phrase(14), 1, 15).Draw(t, "largest")
		switch rapid.IntRange(0, 2).Draw(t, "kind") {
		case 0:
			p.Names = largest
		case 1:
			p.Words = strings.Join(largest, " ")
		default:
			for i, name := range largest {
				p.Rows = append(p.Rows, Row{
					Mark: fmt.Sprint(i), Name: name, Value: fmt.Sprint(i), Bar: widget.Bar{Votes: i, Need: 7, Of: 15},
				})
			}
		}
		lines := Draw(f, p, 0)
		shown := ansi.Strip(strings.Join(lines, "\n"))
		if len(lines) != f.H || slices.ContainsFunc(lines, func(l string) bool { return ansi.StringWidth(l) > f.W }) ||
			!strings.Contains(shown, "MINH HỌA") || f.Coarse && strings.ContainsAny(shown, "▘▝▌▞▛▗▚▐▜▙▟") {
			t.Fatalf("it is drawn so:\n%s", shown)
		}
		_, all := read(f, p)
		for _, r := range strings.Join(strings.Fields(strings.Join(largest, "")), "") {
			var found bool
			if _, all, found = strings.Cut(all, string(r)); !found {
				t.Fatalf("%c is lost:\n%s", r, shown)
			}
		}
	})
}

func TestOnlyTheLineWithAnUnknownLetterIsPlain(t *testing.T) {
	drawn, all := read(frame(120, 33, false), Picture{Names: []string{"Zoë François", "Ông 中村", "Jürgen Müller"}})
	if drawn != "Zoë François Jürgen Müller " || !strings.Contains(all, "Ông 中村") {
		t.Errorf("%q is drawn of %q", drawn, all)
	}
}

func TestALongCountShowsWhoLeadsAndNothingMovesWithAFigureMore(t *testing.T) {
	count := func(votes int) Picture {
		p := Picture{State: "counting", About: "Cờ thi đua", Then: []string{"Đã kiểm 12 trên 13 phiếu"}}
		for i := range 9 {
			p.Rows = append(p.Rows, Row{
				Name: fmt.Sprintf("Phòng %c", 'A'+i), Value: fmt.Sprint(i), Bar: widget.Bar{Votes: i, Need: 7, Of: 13},
			})
		}
		p.Rows[8].Value, p.Rows[8].Bar.Votes = fmt.Sprint(votes), votes
		return p
	}
	f := frame(120, 33, false)
	if drawn, all := read(f, count(9)); !strings.HasPrefix(drawn, "Phòng I 9 Phòng H 7") || !strings.Contains(all, "tên khác") {
		t.Errorf("%q is drawn of %q", drawn, all)
	}
	nine, ten := Draw(f, count(9), 0), Draw(f, count(10), 0)
	if !slices.Equal(nine[f.H/2:], ten[f.H/2:]) {
		t.Errorf("the others have moved:\n%s\n%s", strings.Join(nine, "\n"), strings.Join(ten, "\n"))
	}
}
