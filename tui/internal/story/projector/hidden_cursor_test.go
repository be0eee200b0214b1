package projector_test

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestArrows_TurnPagesWhileLineIsEmpty(t *testing.T) {
	for name, before := range map[string][]string{"in the editor": {"Nêu ba việc.", "enter"}, "outside it": {"esc"}} {
		t.Run(name, func(t *testing.T) {
			s := showLongReport(t).Press(before...)
			for _, step := range []struct {
				key  string
				page int
			}{{"right", 2}, {"left", 1}} {
				slide, _ := s.Press(step.key).App.RoomPicture()
				s.Assert(slide.Page.Number == step.page, "after %s, the slide is\n%s", step.key, slide)
			}
		})
	}
}

func TestHiddenCursor_StaysBelowReport(t *testing.T) {
	for _, key := range []string{"left", "right", "up", "down", "ctrl+home", "ctrl+end", "ctrl+left", "shift+up"} {
		t.Run(key, func(t *testing.T) {
			s := showLongReport(t).Press("Nêu ba việc.", "enter", key, "Nêu thêm", key, " một việc.", "esc")
			typed := s.ItemText(1)
			s.Assert(strings.HasSuffix(typed, "Nêu ba việc.\nNêu thêm một việc."), "the item has %q", typed)
		})
	}
}

func TestHiddenCursor_MovesOnlyOnceRevealed(t *testing.T) {
	s := story.OpenMirrored(t, storytest.AtReport()).Press("Họp ba", "left")
	s.WantStrip(text.CursorKeyIgnored[lang.Vietnamese])
	s.Press(" lần.", "enter", "backspace", "ctrl+r", "left", " nữa", "esc")
	s.Assert(s.ItemText(1) == "Họp ba lần nữa.", "the item has %q", s.ItemText(1))
}
