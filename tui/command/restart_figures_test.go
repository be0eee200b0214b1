package command

import (
	"strings"
	"testing"

	"thuky/tui/internal/story/storytest"
)

func TestRestart_FiguresOfAVoteDoNotReturnAsText(t *testing.T) {
	t.Parallel()
	s := newSecretary(t, 14, 0)
	s.press("f4", "ctrl+a")
	s.beginItem(s.savedMeeting().Items[0].Name)
	s.press("f5")
	s.fillForm("Cắt hàng rào")
	s.press("enter")
	s.typeText("3 1")
	storytest.WantText(t, s.term.Screen(), "3 1")

	s = s.crashAndRestart()
	s.press("f4")
	if minutes := string(readFile(t, s.exportMinutesAs("md"))); strings.Contains(minutes, "\n3 1") {
		t.Errorf("the figures print as text:\n%s", minutes)
	}
}
