package projector_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/roomview/render"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

// At a typical projector size and a larger one, every state but a long list uses
// large letters. A few states are also compared with golden files.
func TestDraw_EveryState(t *testing.T) {
	goldenSizes := map[string][2]int{
		"guest": {80, 24}, "counting-many": {80, 24}, "time-up": {100, 30}, "result": {120, 33},
		"counting-columns": {80, 24},
	}
	for _, v := range story.RoomScenarios(t) {
		s := v.Open(t, lang.Vietnamese)
		for _, size := range [][2]int{{120, 33}, {200, 50}} {
			s.Resize(size[0], size[1])
			p, _ := s.App.RoomPicture()
			s.Assert(len(p.Rows) > 4 || strings.ContainsAny(s.Screen(), "█▌▐"), "%s has no large letters", v.Name)
			s.Assert(strings.Contains(s.Screen(), strings.Repeat("▀", size[0])), "%s has no band", v.Name)
		}
		if size, ok := goldenSizes[v.Name]; ok {
			s.Resize(size[0], size[1])
			s.Golden(v.Name)
		}
	}
}

// A list starts at its first page, and the pages of a count keep turning while
// ballot papers are entered.
func TestDraw_TurnsPages(t *testing.T) {
	s := story.Open(t, story.Nominated(13, 13, 13))
	s.Press("f9").Resize(60, 10)
	s.Want("Trang 1/")
	s.Wait(8)
	s.Press("up").Want("Trang 2/")

	s = story.Open(t, story.Counting(13, 13, 13))
	s.Resize(60, 18)
	s.Show(ui.VoteScreen).Press("enter", "f9")
	s.Resize(40, 10)
	var seen []string
	for range 6 {
		seen = append(seen, s.Press("1", "enter").Screen())
	}
	s.Assert(slices.ContainsFunc(seen, func(shown string) bool { return strings.Contains(shown, "Trang 2/") }),
		"the second page is never seen")
}

// BenchmarkRoomView draws the pictures of all states in turn.
func BenchmarkRoomView(b *testing.B) {
	var pictures []roomview.Picture
	for _, v := range story.RoomScenarios(b) {
		p, _ := v.Open(b, lang.Vietnamese).App.RoomPicture()
		pictures = append(pictures, p)
	}
	for _, size := range [][2]int{{80, 24}, {120, 33}, {200, 50}} {
		b.Run(fmt.Sprintf("%d×%d", size[0], size[1]), func(b *testing.B) {
			f := widget.Frame{W: size[0], H: size[1], Theme: theme.New(theme.Dark, true, theme.TrueColour)}
			n, bytes := 0, 0
			for ; b.Loop(); n++ {
				bytes += len(strings.Join(render.Draw(f, pictures[n%len(pictures)], 0), "\n"))
			}
			b.ReportMetric(float64(bytes)/float64(n), "bytes/op")
		})
	}
}
