package console_test

import (
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestEntryMenu_ReplacesLastMatchInClosedMinutes(t *testing.T) {
	sentence := storytest.TypedText(story.ItemID(1), "Joan Whitby described the year.")
	s := storytest.InCommittee(t, sentence, meeting.Closed{Draft: true}).Show(ui.MinutesScreen)
	s.Press("ctrl+e", "ctrl+f", "described the", "esc", "home", "ctrl+f", "Whitby", "ctrl+e").Want("▸ Find and replace")
	s.Press("enter", "Moss", "ctrl+a", "f4")

	s.WantMinutes("Joan Moss described the year.")
	storytest.WantNotInMinutes(s, "Whitby")
}
