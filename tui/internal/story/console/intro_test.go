package console_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

// An introduction lasts until the next key, and never appears on a single
// screen.
func TestIntro_AppearsOncePerScreen(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	delete(s.Backend.Drafts, story.MeetingID+"/introduced")
	s.Restart()
	s.Want("▶ là mục đang diễn ra")
	s.Show(ui.SpeakersScreen)
	s.Want("Gõ tên để đăng ký")
	s.Press("down")
	s.WantNot("Gõ tên để đăng ký")
	s.Restart()
	s.WantNot("Gõ tên để đăng ký")
	s.Show(ui.AgendaScreen)
	s.WantNot("Chương trình: ▶")
	s.UseOneScreen()
	s.Show(ui.NominationsScreen)
	s.WantNot("Gõ tên để đề cử. Ai xin rút")
}

func TestIntro_NamesNoKeysOfClosedMeeting(t *testing.T) {
	for _, draft := range []bool{true, false} {
		s := story.Open(t, append(story.Begun(5, 5), meeting.Closed{Draft: draft}))
		delete(s.Backend.Drafts, story.MeetingID+"/introduced")
		s.Restart()
		s.Resize(160, 45)
		for _, screen := range []int{ui.AttendanceScreen, ui.SpeakersScreen, ui.VoteScreen, ui.MinutesScreen} {
			s.Show(screen)
			intro := ui.ScreenIntros[screen][lang.Vietnamese]
			if draft && screen == ui.MinutesScreen {
				s.Want(intro)
			} else {
				s.WantNot(intro)
			}
		}
	}
}
