package voting_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// openWithTwoMotions returns a committee that has carried a motion on a shed, and then one on a gate.
// The result of the second is the vote that the Vote screen last showed.
func openWithTwoMotions(t *testing.T) *story.Story {
	carry := func(id meeting.ID, question string) meeting.Body {
		return meeting.ResultStated{ID: id, Question: question, Word: meeting.WordCarried}
	}
	s := storytest.InCommittee(t, carry("shed", "That a shed be bought"), carry("gate", "That the gate be painted"),
		meeting.DecisionMade{ID: "tea", Text: "To serve tea"})
	s.Resize(120, 40)
	return s.Show(ui.VoteScreen).Press("end", "enter", "tab")
}

func wantOnlyVoid(s *story.Story, id meeting.ID) {
	s.T.Helper()
	for _, r := range s.M().Rounds {
		s.Assert((r.State == meeting.Void) == (r.ID == id), "the vote on the %s is %v", r.ID, r.State)
	}
}

// voidAs is the name of the command that voids a motion's result.
var voidAs = text.RoundVoid.ForMethod(meeting.Consensus)

func TestVoid_ActsOnSelectedDecision(t *testing.T) {
	s := openWithTwoMotions(t).Press("home").Choose(voidAs)
	s.Want("That a shed be bought")
	s.Press("Miscounted", "enter")
	wantOnlyVoid(s, "shed")
}

func TestVoid_TakesNoVoteForDecisionWithoutOne(t *testing.T) {
	s := openWithTwoMotions(t).Press("end")
	s.WantNoEvents(func() { s.Press("f2", voidAs.Label[lang.English], "enter") })
	s.WantNot(text.Reason[lang.English])
}

func TestVoid_ActsOnPassageAtCursor(t *testing.T) {
	s := openWithTwoMotions(t).Show(ui.AgendaScreen).Press("ctrl+f", "shed", "esc").Choose(voidAs)
	s.Press("Miscounted", "enter")
	wantOnlyVoid(s, "shed")
}

func TestMenu_LeavesVoteScreenAloneIfCancelled(t *testing.T) {
	s := openWithTwoMotions(t).Press("home", "f2", "esc", "shift+tab")
	s.Assert(s.App.Controls().Selection() == "gate", "the Vote screen shows %q", s.App.Controls().Selection())
}

func TestNameWinners_WorksFromEditorWhileBallotIsOpen(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3)).Choose(text.ItemNote).Press("Hai ứng viên phát biểu.")
	s.Choose(text.StateWinners).Press("space", "f4", "down", "enter").Declare()
	s.Assert(s.M().Rounds[0].State == meeting.Declared, "the open vote has not ended")
}

func TestNextStep_ExplainsRefusedDeclaration(t *testing.T) {
	bodies := story.Counting(5, 5, 3, "aa-", "aa-", "aa-", "aa-", "a-a")
	s := story.Open(t, bodies).Show(ui.VoteScreen).Press("enter", "12", "enter", "ctrl+y")
	s.Assert(len(s.M().Rounds[0].Papers) == 6, "the extra ballot paper is not recorded")
	s.WantNoEvents(func() { s.Press("f4") })
	s.Assert(s.App.Controls().Refusal() != "", "F4 gives no reason")
}

func TestWeightedVote_WaitsUntilSomebodyHoldsVotes(t *testing.T) {
	s := storytest.InCommittee(t).Choose(text.WeightingName).Press("right", "f4")
	s.Assert(s.M().IsWeighted(), "votes are not weighted")
	s.Skip() // declines to give each member one vote
	s.Press("f5", "That the hall be hired", "f4", "f4", "f4")
	s.WantWrapped("Nobody who is present holds any votes.")
	s.Assert(len(s.M().Rounds) == 1 && s.M().Rounds[0].IsInDebate(), "the poll has begun")
}

func TestWeightedVote_BecomesShowOfHandsOnceWeightingIsOff(t *testing.T) {
	for name, keys := range map[string][]string{
		"the motion":     nil,
		"in the list":    {"esc"},
		"an amendment":   {"ctrl+e", "To add “for May”", "f4"},
		"another motion": {"f5", "That the roof be repaired", "f4"},
	} {
		t.Run(name, func(t *testing.T) {
			s := storytest.InCommittee(t).Choose(text.WeightingName).Press("right", "f4")
			s.Press("f5", "That the hall be hired", "f4")
			s.Choose(text.WeightingName).Press("left", "f4").Press(keys...)
			s.Want("Show of hands.")
			s.Press("f4", "3 1", "f4", "enter")
			r := s.M().Rounds[len(s.M().Rounds)-1]
			isByHands := r.Method == meeting.ShowOfHands && !r.Rule.Weighted
			s.Assert(isByHands && r.Carried(), "the vote by %s is %s", r.Method, r.State)
		})
	}
}

func TestMotionForm_KeepsRefusedMoverWhenSeconderIsTyped(t *testing.T) {
	s := storytest.InCommittee(t)
	s.WantNoEvents(func() {
		s.Press("f5", "That the roof be repaired", "enter", "Helen Cartor", "enter", "Joan Whitby", "enter", "f4")
		s.Press("Peter Ashdown", "f4")
	})
	s.Want("Helen Cartor Peter Ashdown")
	s.Press("ctrl+u", "Helen Carter", "f4")
	r := s.M().Rounds[0]
	s.Assert(r.Mover == "Helen Carter" && r.Seconder == "Joan Whitby", "moved by %q and %q", r.Mover, r.Seconder)
}

func TestReconsider_StartsAtSelectedDecision(t *testing.T) {
	s := openWithTwoMotions(t).Press("home").Choose(text.ReverseName)
	s.WantRow("▸ ", "shed")
}
