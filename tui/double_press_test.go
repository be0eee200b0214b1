package tui_test

import (
	"testing"
	"time"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestDoublePress_DoesNotAnswerDialogItOpened(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("2", "enter")
	s.Unchanged(func() {
		s.Moment(200 * time.Millisecond)
		s.Program.Press("enter")
		for range 40 { // then hold it down
			s.Moment(33 * time.Millisecond)
			s.Program.Press("enter")
		}
	})
	s.Says(text.PickType)
	s.Press("enter")
	s.WantNot(text.PickType[lang.Vietnamese])
}
