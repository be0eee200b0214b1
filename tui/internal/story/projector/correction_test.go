package projector_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// afterElection returns a mirrored conference that has declared its first award, and begun its last item.
// The winners have four votes each, and the third candidate has two.
func afterElection(t *testing.T) *story.Story {
	bodies := story.Counting(5, 5, 3, "aa-", "aa-", "aa-", "a-a", "-aa")
	return story.OpenMirrored(t, append(storytest.Declared(t, bodies), meeting.ItemBegun{Item: story.ItemID(5)}))
}

func TestCorrection_LeavesSlideUp(t *testing.T) {
	t.Parallel()
	s := afterElection(t)
	slide := func() []string { return s.App.Controls().Slide()[:12] }
	before := slide()

	storytest.OpenPaperToCorrect(s, "5").Press("12")
	s.WantStrip(text.Correcting[lang.Vietnamese], "› 1 2", "Esc", "F9")
	s.Assert(slices.Equal(slide(), before), "the ballot paper has changed the slide")

	s.Press("enter").WantStrip(text.ReviewTitle[lang.Vietnamese])
	s.Want(story.MemberNames[0] + " 5, " + story.MemberNames[1] + " 4")
	s.Assert(slices.Equal(slide(), before), "the preview has changed the slide")

	s.Press("enter").WantRoomOnTop("item")
	marks := s.M().Round("r1").Papers[4].Marks
	s.Assert(slices.Equal(marks, story.Marks("aad")), "the ballot paper has %v", marks)
}

func TestCorrection_IsHiddenOnlyUntilMeetingPassesUnreadWinners(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, storytest.ThreeWinners()).Press("f4", "enter")
	storytest.OpenPaperToCorrect(s, "5").WantStrip(text.WinnersUnreadTitle[lang.Vietnamese], "Esc")

	s = story.OpenMirrored(t, storytest.ThreeWinners()).Press("f4", "enter")
	s.Show(ui.AgendaScreen).Press("end", "enter")
	s.Assert(s.M().RunningItem().ID != story.ItemID(4), "the meeting is still at the election")
	s.Press("f5", "Sửa mái kho", "tab", "5", "f4", "enter").WantRoomOnTop("decided")

	s.Choose(text.CorrectThis).Press("enter").WantStrip(text.Correcting[lang.Vietnamese])
	s.WantNot(text.WinnersUnreadTitle[lang.Vietnamese])
}

func TestWinners_StayUnreadIfLaterMotionIsUndone(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, storytest.ThreeWinners()).Press("f4", "enter")
	s.Show(ui.AgendaScreen).Press("end", "enter")
	s.Press("f5", "Sửa mái kho", "tab", "5", "f4", "enter").WantRoomOnTop("decided")

	for range 4 {
		if s.M().RunningItem().ID != story.ItemID(4) {
			s.Press("ctrl+z")
		}
	}
	s.Assert(s.M().RunningItem().ID == story.ItemID(4), "the meeting is not back at the election")
	picture, _ := s.App.RoomPicture()
	s.Assert(!strings.Contains(picture.String(), story.MemberNames[0]), "the slide names a winner:\n%s", picture)
}

func TestCorrection_KeepsListOfMembersOnSlide(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, append(story.Begun(5, 4), meeting.ItemBegun{Item: story.ItemID(2)}))
	before, _ := s.Show(ui.AttendanceScreen).App.RoomPicture()

	s.Choose(text.CorrectThis).Press("enter").WantStrip(text.Correcting[lang.Vietnamese])
	s.WantRoomOnTop(before.State, strings.Split(before.String(), "\n")...)
}

func TestMirroring_EndsAfterCloseOnceSecretarySaysSo(t *testing.T) {
	t.Parallel()
	for how, leave := range map[string]func(*story.Story){
		"F9":      func(s *story.Story) { s.Press("f9") },
		"F12":     func(s *story.Story) { s.Press("f12", "f9") },
		"menu":    func(s *story.Story) { s.Choose(text.RoomCover) },
		"restart": func(s *story.Story) { s.Restart() },
	} {
		s := afterElection(t).Press("// quokka", "enter", "f8", "enter")
		leave(s)
		s.Press("enter").WantStrip(text.ProjectorOffAsk[lang.Vietnamese])
		s.Press("ctrl+y").Restart()
		s.Assert(!s.App.Controls().HasProjector(), "after %s, the projector is still in use", how)

		s.Press("f8").WantWrapped(text.PrivateNotesLeft.In(lang.Vietnamese, 1))
		storytest.OpenPaperToCorrect(s.Press("esc"), "5").Press("12", "enter").WantText(text.ReviewMinutes)
	}
}

func TestMirroring_GoesOnIfProjectorIsStillOn(t *testing.T) {
	t.Parallel()
	for _, answer := range []string{"esc", "f9"} {
		s := afterElection(t).Press("f8", "enter", "f9", answer)
		s.Want("F1", "phòng xem màn hình này")
		s.Press("f9").WantRoomOnTop("closed")
		s.WantNot(text.ProjectorOffAsk[lang.Vietnamese])
	}
}

func TestMirroring_NextMeetingAsksAgain(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, append(story.Begun(5, 5), meeting.Closed{})).Press("f9", "ctrl+y")
	storytest.CreateNext(s, lang.Vietnamese, "14:00 17/12/2021")
	s.Advance(364 * 24 * time.Hour)
	s.Show(ui.AgendaScreen).Press("home", "enter").WantText(text.ProjectorAsk)
}

func TestMirroring_PreparedMeetingAsksAgainIfAnotherEndedIt(t *testing.T) {
	t.Parallel()
	s := storytest.OpenUnasked(t, "")
	s.UseOneScreen()
	s.Backend.Settings["one-screen"] = []byte("off") // as answered in last year's meeting
	s.Restart(func(o *tui.Options) { o.MeetingID = story.MeetingID })

	s.Show(ui.AgendaScreen).Press("enter").WantText(text.ProjectorAsk)
}
