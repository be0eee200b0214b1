package console_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

func TestIntro_AppearsOnlyInHelp(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.SpeakersScreen)
	s.WantNot("Gõ tên để đăng ký")
	s.Press("f1").Want("Gõ tên để đăng ký")
}

func TestIntro_NamesNoKeysOfClosedMeeting(t *testing.T) {
	for _, draft := range []bool{true, false} {
		s := story.Open(t, append(story.Begun(5, 5), meeting.Closed{Draft: draft}))
		s.Resize(160, 45)
		for _, screen := range []int{ui.AttendanceScreen, ui.SpeakersScreen, ui.VoteScreen, ui.MinutesScreen} {
			s.Show(screen).Press("f1")
			intro := ui.ScreenIntros[screen][lang.Vietnamese]
			if draft && screen == ui.MinutesScreen {
				s.Want(intro)
			} else {
				s.WantNot(intro)
			}
			s.Press("esc")
		}
	}
}
