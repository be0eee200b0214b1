package console_test

import (
	"image"
	"slices"
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// grids holds the top left corners of the panes in a window of each of the three widths.
// The last is that of the minutes.
var grids = []struct {
	width, left, right int // of the window, and the edges of the main column
	corners            []image.Point
}{
	{100, 0, 100, []image.Point{{0, 2}, {0, 22}}},
	{120, 40, 120, []image.Point{{0, 2}, {40, 2}, {40, 22}}},
	{170, 40, 120, []image.Point{{0, 2}, {40, 2}, {120, 2}}},
}

// paneCorners returns the top left corner of each pane and dialog on the screen.
func paneCorners(s *story.Story) (corners []image.Point) {
	for y, line := range strings.Split(s.Framed(), "\n") {
		for x, r := range []rune(line) {
			if r == '╭' {
				corners = append(corners, image.Pt(x, y))
			}
		}
	}
	return corners
}

func TestGrid_NoTabOrDialogMovesDivider(t *testing.T) {
	t.Parallel()
	for _, grid := range grids {
		s := story.Open(t, story.Nominated(13, 13, 5))
		s.Resize(grid.width, 30)
		for tab := range ui.ChecklistScreen {
			want, right := grid.corners, grid.right
			if tab == ui.MinutesScreen { // the minutes take both panes
				want, right = want[:len(want)-1], grid.width
			}
			s.Show(tab)
			s.Assert(slices.Equal(paneCorners(s), want), "the panes start at %v", paneCorners(s))
			for _, key := range seeded.Sample([]string{"f1", "f2", "f3", "f5", "ctrl+c"}) {
				got, box := paneCorners(s.Press(key)), s.App.DialogBounds()
				s.Assert(box.Min.X == grid.left && box.Max == image.Pt(right, 28), "the dialog is at %v", box)
				// A dialog of any height replaces the minutes below the main pane.
				isCovered := func(p image.Point) bool { return p.In(box) || (p.X == box.Min.X && p.Y > 2) }
				rest := slices.DeleteFunc(slices.Clone(want), isCovered)
				s.Assert(slices.Equal(slices.DeleteFunc(got, isCovered), rest), "a pane has moved")
				s.Press("esc")
			}
		}
	}
}

func TestDialog_LeavesListInViewAndTakesFocus(t *testing.T) {
	t.Parallel()
	events := story.Nominated(13, 13, 5)
	s := story.Open(t, events[:len(events)-1]) // the list is still open
	s.Resize(120, 30)
	above, picker, _ := strings.Cut(s.Show(ui.NominationsScreen).Sign("+").Screen(), "╭")
	for _, x := range s.M().Candidates(s.M().Elections[0]) {
		s.Assert(strings.Contains(above, x.Name), "the dialog hides %s", x.Name)
		s.Assert(strings.Contains(picker, "✓ "+x.Name), "%s has no tick", x.Name)
	}
	focused := strings.Count(s.View().Content, s.App.Theme.Focus.Render("╭─"))
	s.Assert(focused == 1, "%d borders have the colour of the focus", focused)
}

func TestShortPicker_ShowsFilterOnceTyped(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5)).Press("f7")
	s.WantNot("│ ›", text.PickType[lang.Vietnamese])
	s.Press("bien").Want("│ › bien")
}

func TestSidebar_ListsRunningBusinessAndTakesKeysOnAgenda(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Counting(5, 5, 3, "a--"))
	s.Resize(120, 30)
	m := s.M()
	s.Press("esc").Show(ui.AttendanceScreen)
	s.Assert(strings.Contains(s.Sidebar(), "▶ Count: "+m.Elections[0].Name), "the vote is missing")
	s.Show(ui.AgendaScreen).Want("1/5 counted", "3 candidates, 2 seats", "Later")
	storytest.ClickText(s, m.Items[1].Name)
	s.WantRow("▸", m.Items[1].Name)
	s.Assert(strings.Contains(s.MainPane(), m.Items[2].Name), "the next item is not timed")
}

func TestGrid_SurvivesDialogsInLowWindows(t *testing.T) {
	t.Parallel()
	for _, scenario := range seeded.Sample(story.ScreenScenarios()) {
		s := scenario.Open(t, lang.English).Press("f2")
		for height := 18; height <= 24; height += 2 {
			s.Resize(120, height)
			s.Assert(len(paneCorners(s)) >= 2, "%s lacks its panes", scenario.Name)
		}
	}
}
