package projector_test

import (
	"reflect"
	"slices"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/story/teadriver"
	"thuky/tui/internal/widget/terminal"
)

// xterm would otherwise bring the slide's images back over the console.
func TestConsole_RepaintsOnlyWhenItReplacesImages(t *testing.T) {
	for _, hasImages := range []bool{false, true} {
		s := story.Open(t, story.Begun(5, 5))
		if hasImages {
			s.Send(storytest.SixelImages)
		}
		s.Press("f9").View()

		_, cmd := s.App.Update(teadriver.Key("f9"))
		s.Assert(repaints(cmd) == hasImages, "with images: %t, but not repainted accordingly", hasImages)
	}
}

// repaints reports whether cmd is [terminal.Repaint], or a batch that has it.
func repaints(cmd tea.Cmd) bool {
	if cmd == nil {
		return false
	}
	if reflect.ValueOf(cmd).Pointer() == reflect.ValueOf(terminal.Repaint).Pointer() {
		return true
	}
	batch, _ := cmd().(tea.BatchMsg)
	return slices.ContainsFunc(batch, repaints)
}
