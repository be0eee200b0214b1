package projector_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestNomineeBox_ReplacesLastResult(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Begun(5, 5))
	s.Press("f5", "Mua bàn", "ctrl+s").CountHands("5")

	s.Show(ui.NominationsScreen).Sign("+").WantRoomOnTop("nominees", text.RoomNominate[lang.Vietnamese])
}

func TestNomineeBox_LeavesSlideThatOutranksIt(t *testing.T) {
	t.Parallel()
	closed := meeting.ConfidentialitySet{Item: story.ItemID(2), Confidential: true}
	paused := story.OpenMirrored(t, story.Begun(5, 5)).Choose(text.SceneBreak).Press("ctrl+s")
	for state, s := range map[string]*story.Story{
		"member": story.OpenMirrored(t, append(story.SpeakersQueued(), meeting.SpeechBegun{Speech: "s1"})),
		"item":   story.OpenMirrored(t, append(storytest.AtReport(), closed)),
		"break":  paused,
	} {
		s.Show(ui.NominationsScreen).Sign("+").WantRoomOnTop(state)
		s.Assert(s.App.Controls().Dialog() != nil, "the box is not open below the slide %q", state)
	}
}

func TestBallotBox_ShowsItsCandidatesAfterWinnersAreRead(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, storytest.ThreeWinners()).Press("f4", "enter", "f4", "f4", "f4", "f4")
	s.WantRoomOnTop("winners")

	storytest.PressNextUntil(s, text.DueVote.In(lang.Vietnamese, "Cờ thi đua Chính phủ"))
	s.WantNoEvents(func() { s.Press("f4") })
	s.WantRoomOnTop("nominees", "Danh sách đề cử: Cờ thi đua Chính phủ")
}

func TestBallotBox_ReplacesRulesOfBallots(t *testing.T) {
	t.Parallel()
	bodies := append(story.Nominated(5, 5, 3), meeting.ItemBegun{Item: story.ItemID(3)},
		meeting.ItemBegun{Item: story.ItemID(4)})
	s := story.OpenMirrored(t, bodies)
	s.WantRoomOnTop("rules")

	s.Show(ui.VoteScreen).Press("enter").WantRoomOnTop("nominees", "1 "+story.MemberNames[0])
}

func TestBallotBox_OfRunOffShowsOnlyTiedCandidates(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, storytest.Declared(t, story.Tied(t))).Press("f4", "enter")

	s.WantRoomOnTop("nominees", "1 "+story.MemberNames[0], "2 "+story.MemberNames[1])
	s.WantNot(story.MemberNames[2])
}

func TestAgendaSlide_NumbersItemsAsMinutesDo(t *testing.T) {
	t.Parallel()
	pause := meeting.ItemSlot{Item: story.ItemID(2), ProgrammeOnly: true}
	bodies := append(story.Begun(5, 5), meeting.ProgrammeSet{Items: []meeting.ItemSlot{pause}},
		meeting.ItemBegun{Item: story.ItemID(3)})
	s := story.OpenMirrored(t, bodies)

	s.Choose(text.RoomShow).ChooseRow(name.Capitalise(text.SceneProgramme[lang.Vietnamese]))
	s.WantRoomOnTop("agenda", "Báo cáo tổng kết", "2 Thảo luận")
	storytest.WantText(t, storytest.PrintedMinutes(s), "2. Thảo luận")
}
