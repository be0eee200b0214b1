package console_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// Every other key of a dialog is in its menu, which presses exactly that key.
func TestFooter_ShowsOnlyTaughtKeysOfDialog(t *testing.T) {
	t.Parallel()
	commands := 0
	for _, sc := range story.ScreenScenarios() {
		s := sc.Open(t, lang.English)
		controls := s.App.Controls()
		if controls.Dialog() == nil {
			continue
		}
		s.Resize(200, 40)
		for _, key := range controls.Keys() {
			nominatesAll := sc.Name == "nominations-pick" && key == "ctrl+a" // the footer teaches it there
			leadsToChoice := sc.Name == "motion-form" && key == "ctrl+t"
			if !controls.IsTaught(key) && !nominatesAll && !leadsToChoice {
				commands++
				s.Assert(!strings.Contains(s.KeyHints(), " "+controls.KeyName(key)+" "), "%s shows %s", sc.Name, key)
				s.Assert(dialog.Key{Name: key}.Press().String() == key, "%s: the menu cannot press %s", sc.Name, key)
				s.Want("F2 menu")
			}
		}
	}
	if commands == 0 {
		t.Error("no dialog has a command")
	}
}

func TestDialogMenu_KeepsTypedText(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5))
	s.OnKey = story.AllowOnlyTaughtKeys(t, s.App)
	s.Choose(text.MotionOpen).Press("Mua máy", "f2", "esc", " tính", "f2", "enter", "tab", "thong nhat", "enter")
	s.Press("enter").WantMinutes("Hội nghị thống nhất: Mua máy tính.")
}

func TestDialogMenu_OffersPollBeforeAndAfterHandsAreTyped(t *testing.T) {
	t.Parallel()
	motion := meeting.RoundOpened{ID: "m", Question: "Abc", Rule: story.HandsRule()}
	for _, keys := range [][]string{{"f4"}, {"f4", "30 9"}} {
		s := story.Open(t, append(storytest.MeetingOfFlatOwners(meeting.RoundDown), motion)).Press(keys...)
		s.Press("f2", "enter").WantText(text.PollDemandedBy)
	}
}
