package voting_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestChoice_BallotAsksForTellerAndNotForMethodAgain(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "year-end", "1. Bỏ phiếu kín chọn địa điểm").Begin(1)
	s := withOptions(openSitting(t, h).Choose(text.ChoiceAdd).Press("enter"), "Bãi Dài", "Đồi Thông").Press("f4")
	s.Want("▸ Tổ trưởng kiểm phiếu")

	wantOpenVote(s.Press("Hồ Thị Én", "f4"), meeting.SecretPapers)
	s.Assert(len(s.M().With(meeting.HeadTeller)) == 1, "there is no head teller")
}

func TestChoice_PickedRunOffIsNextStep(t *testing.T) {
	t.Parallel()
	s := withOptions(meetingOfFive(t, lang.English, "board", "Picnic").Choose(text.ChoiceAdd).Press("enter"),
		"Orchard", "Pond", "Hill")
	s.Answer(text.ThresholdLabel, "2/3").Press("f4", "3", "enter", "1", "enter", "1", "f4", "enter")
	s.Press("f4", "pick", "enter", "end", "space", "f4")

	s.Press("f4").Want("round 2")
	wantOpenVote(s.Press("f4"), meeting.ShowOfHands)
	s.Assert(len(lastRound(s).Candidates) == 2, "the options are %v", lastRound(s).Candidates)
}
