package console_test

import (
	"testing"
	"time"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestDoublePress_DoesNotAnswerDialogItOpened(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("2", "enter")
	s.WantNoEvents(func() {
		s.Advance(200 * time.Millisecond)
		s.Program.Press("enter")
		for range 40 { // then hold it down
			s.Advance(33 * time.Millisecond)
			s.Program.Press("enter")
		}
	})
	s.WantText(text.PickType)
	s.Press("enter")
	s.WantNot(text.PickType[lang.Vietnamese])
}
