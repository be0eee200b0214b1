package voting_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestNextStep_SettlesTieOutsideAgendaOrder(t *testing.T) {
	t.Parallel()
	bodies := story.Tied(t)
	for i, b := range bodies {
		if b, ok := b.(meeting.ItemBegun); ok && b.Item == story.ItemID(4) {
			bodies[i] = meeting.ItemBegun{Item: story.ItemID(2)} // the report, not the item for voting
		}
	}
	s := story.Open(t, bodies).Show(ui.VoteScreen).Press("enter")
	s.Declare()
	s.Assert(strings.Contains(s.NextStepLine(), "Xử lý kết quả bằng nhau"), "the next step is %q", s.NextStepLine())
}

func TestNextStep_AsksHowToSettleTieFromAnotherScreen(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Tied(t)).Show(ui.VoteScreen).Press("enter")
	s.Declare()
	s.Press("tab").Show(ui.AgendaScreen).Press("Chủ trì hội ý").Want("Xử lý kết quả bằng nhau")
	s.Press("f4", "boc tham", "enter").WantText(text.SettleWitness)
}

func TestLot_LeavesOutTiedCandidateWhoWithdrew(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Tied(t)).Show(ui.VoteScreen).Press("enter")
	s.Declare()
	candidates := s.M().Rounds[0].Candidates
	s.Backend.Record(t, story.MeetingID, s.Clock, meeting.CandidateWithdrew{Round: "r1", Candidate: candidates[0].ID})
	s.Restart()
	s.Press("f4", "boc tham", "enter").WantText(text.SettleWitness)
	s.Press("right").Fill(story.Keep, "Đại diện Thanh tra Bộ")
	s.Press("enter")
	winners := s.M().Winners(s.M().Title(story.MinistryAward))
	s.Assert(len(winners) == 1 && winners[0] == candidates[1], "the winners are %+v", winners)
}

func TestTie_IsCalledTieInNextStepAndPicker(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Tied(t)).Show(ui.VoteScreen).Press("enter")
	s.Declare()
	s.Show(ui.AgendaScreen).Want("F4  Settle the tie for")
	s.Press("f4").Want("Settle the tie: ")
}
