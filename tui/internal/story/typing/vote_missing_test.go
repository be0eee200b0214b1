package typing_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// askToDeclare presses F4 until it asks whether to declare a vote that lacks answers.
func askToDeclare(s *story.Story) *story.Story {
	s.T.Helper()
	s.WantNoEvents(func() { s.Press("f4", "f4") })
	s.Want("Declare the result?")
	return s
}

func TestVotesMissing_IgnoredEnterStopsLaterAnswers(t *testing.T) {
	t.Parallel()
	for isWeighted, want := range map[bool]int{false: 2, true: 610} {
		for _, blind := range [][]string{{"-", "enter", "enter"}, {"space", "enter"}, {"+", "enter"}} {
			s := askToDeclare(atVote(t, motionOfFive(meeting.RollCallVote, isWeighted)).Press("+", "enter"))
			s.WantNoEvents(func() { s.Press("enter").Press(blind...) })
			s.Want("Answers are stopped (Priya Nair is next)")

			s.Press("esc", "enter", "-", "enter")
			wantVotesFor(s, want)
		}
	}
}

func TestVotesMissing_SentenceAfterIgnoredEnterIsWritten(t *testing.T) {
	t.Parallel()
	s := askToDeclare(atVote(t, motionOfFive(meeting.RollCallVote, false)).Press("+", "enter"))
	s.Press("enter", "We lit.", "enter").Want("Answers are stopped")
	s.Assert(strings.HasSuffix(s.ItemText(3), "We lit."), "the item has %q", s.ItemText(3))
	s.Assert(!isStopped(s.Press("esc")), "one Esc does not end the stop")
}

func TestVotesMissing_IgnoredEnterDoesNotStopCountOfPapers(t *testing.T) {
	t.Parallel()
	s := askToDeclare(atCount(t).Press("1", "enter")).Press("enter", "2", "enter")
	wantPapers(s, 2)
}

func TestVotesMissing_SignInTiedRollCallIsMembersAnswer(t *testing.T) {
	t.Parallel()
	s := atVote(t, motionOfFive(meeting.RollCallVote, false)).Sign("+").Sign("+").Sign("-").Sign("-")
	askToDeclare(s).WantNot("casting vote")

	r := s.Sign("-").M().Round("r1")
	s.Assert(r.Cast == nil && r.Unanswered() == 0, "the last member's answer became a casting vote")
}

func TestVotesMissing_CastingVoteInTiedBallotWaitsForEnter(t *testing.T) {
	t.Parallel()
	s := atVote(t, motionOfFive(meeting.SecretPapers, false, fivePapers(false)))
	s.EnterPapers("+", "+", "-", "-")
	askToDeclare(s).WantNoEvents(func() { s.Press("-") })

	r := s.Press("enter").M().Round("r1")
	s.Assert(r.Cast != nil && len(r.Papers) == 4, "no casting vote is recorded")
}

func TestRollCall_RestPassesOverMemberWhoCameLateOrLeft(t *testing.T) {
	t.Parallel()
	last := []meeting.ID{story.MemberID(5)}
	for isWeighted, want := range map[bool]int{false: 4, true: 900} {
		events := motionOfFive(meeting.RollCallVote, isWeighted)
		left := meeting.UnitsMarked{Units: last, Status: meeting.Left}

		late := slices.Insert(slices.Clone(events), len(events)-1, meeting.Body(left))
		wantVotesFor(atVote(t, append(late, storytest.Present(5, 5))).Sign("*"), want)

		firstAnswer := enterAnswers(atVote(t, events), []string{"+ enter"})
		wantVotesFor(atVote(t, slices.Concat(events, firstAnswer, []meeting.Body{left})).Sign("*"), want)
	}
}
