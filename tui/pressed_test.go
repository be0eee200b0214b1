package tui_test

import (
	"testing"
	"time"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// The key that has opened a box does nothing in it before anybody can have read that.
func TestAKeyPressedTwiceDoesNotAnswerWhatItOpens(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("2", "enter")
	s.Unchanged(func() {
		s.Moment(200 * time.Millisecond)
		s.Program.Press("enter")
		for range 40 { // and is held down
			s.Moment(33 * time.Millisecond)
			s.Program.Press("enter")
		}
	})
	s.Says(text.PickType)
	s.Press("enter")
	s.WantNot(text.PickType[lang.Vietnamese])
}
