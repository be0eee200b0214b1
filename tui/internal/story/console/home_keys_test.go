package console_test

import (
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestStartScreen_QAsksBeforeQuitting(t *testing.T) {
	for _, word := range []string{"q", "quorum", "query", "quy che"} {
		s := story.OpenIn(t, lang.English, nil)
		s.Want("Ctrl+Q")
		s.Press(word).Want(text.QuitQuestion[lang.English])
		s.Assert(!s.Ended(), "%q quit at once", word)
	}

	s := story.OpenIn(t, lang.English, nil).Press("q", "enter")
	s.Assert(s.Ended(), "Enter did not quit")
}

func TestStartScreen_JAndKMoveWithoutMeetings(t *testing.T) {
	letters, arrows := story.Open(t, nil), story.Open(t, nil)
	for _, keys := range [][2]string{{"k", "up"}, {"j", "down"}} {
		before, want := arrows.Screen(), arrows.Press(keys[1]).Screen()
		letters.Assert(want != before && letters.Press(keys[0]).Screen() == want, "%s does not move", keys[0])
	}
}

func TestStartScreen_QSearchesMeetingsAndNamesCtrlQ(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.ThreeYears(), story.StartAtHome).Press("q")
	s.Resize(120, 32)
	s.WantNot(text.QuitQuestion[lang.English])
	s.Want("Ctrl+Q")
}
