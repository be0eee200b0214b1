package typing_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// wantVotesFor fails the test unless the candidates in the last vote have the given votes in favour.
func wantVotesFor(s *story.Story, want ...int) {
	s.T.Helper()
	rounds := s.M().Rounds
	verdict, err := rounds[len(rounds)-1].Count()
	isSame := slices.EqualFunc(verdict.Names, want, func(n tally.NameResult, v int) bool { return n.Agree == v })
	s.Assert(err == nil && isSame, "the count is %+v, %v; want %v", verdict.Names, err, want)
}

// beforePlannedMotion returns a committee of five whose next step is a planned motion.
func beforePlannedMotion(t *testing.T) *story.Story {
	t.Helper()
	s := storytest.PlannedCommittee(t, "1. Welcome\n2. Motion: That fees rise\n3. Close")
	for presses := 0; ; presses++ {
		step := s.App.Controls().NextStep()
		if running := s.M().RunningItem(); running != nil && strings.Contains(running.Name, "fees") {
			return s
		}
		s.Assert(presses < 25, "F4 never reaches the motion, but offers %q", step)
		s.Press("f4")
	}
}

func TestRollCall_TakesSixKeysOrNineWithDissenter(t *testing.T) {
	t.Parallel()
	for keys, inFavour := range map[string]int{
		"f4 right enter * enter enter":           5,
		"f4 right enter 5 - enter * enter enter": 4,
	} {
		s := beforePlannedMotion(t).Press(strings.Fields(keys)...)
		r := s.M().Rounds[0]
		s.Assert(r.State == meeting.Declared && r.Method == meeting.RollCallVote, "%s: nothing is declared", keys)
		s.Assert(len(r.Votes) == 5, "%s: %d members are named", keys, len(r.Votes))
		wantVotesFor(s, inFavour)
	}
}

func TestRollCall_F4NeverCastsVote(t *testing.T) {
	t.Parallel()
	s := beforePlannedMotion(t).Press("f4", "right", "f4", "f4", "f4", "f4")
	s.Want("0 of 5")
	s.Assert(!s.M().Rounds[0].Counted(), "F4 cast a vote")

	s = atVote(t, electionOfFive(meeting.ShowOfHands, true, 2, "")).Press("*", "enter")
	s.WantNoEvents(func() { s.Press("2", "f4") })
}

func TestRollCall_RefusesNumberAlone(t *testing.T) {
	t.Parallel()
	s := atVote(t, motionOfFive(meeting.RollCallVote, false))
	s.WantNoEvents(func() { s.Press("4", "enter", "esc", "6-", "enter", "esc", "0-", "enter", "esc") })
	s.Press("4-").Want("Enter Helen Carter: against")
}

func TestRollCall_OneUndoReversesTheRest(t *testing.T) {
	t.Parallel()
	for _, isWeighted := range []bool{false, true} {
		s := atVote(t, motionOfFive(meeting.RollCallVote, isWeighted)).Press("2-", "enter", "*", "enter")
		s.Want("Declare the result?")
		s.Press("esc", "ctrl+z").WantMessage("Undid 4 answers")
		wantVotesFor(s, 0)
		s.Press("ctrl+y").WantMessage("Redid 4 answers")
		wantVotesFor(s, map[bool]int{false: 4, true: 730}[isWeighted])
	}
}

func TestRollCall_RestPassesOverProxiesAndLatecomers(t *testing.T) {
	t.Parallel()
	for isWeighted, want := range map[bool]int{false: 3, true: 40} {
		events := storytest.OwnersWithWholeProxy(storytest.RoofMotion(meeting.RollCallVote, isWeighted))
		s := atVote(t, events)
		if !isWeighted {
			s = atVote(t, append(events, storytest.Present(5, 5)))
		}
		s.Press("*", "enter").WantNot("Declare the result?")
		wantVotesFor(s, want)
		s.WantNot("the rest in favour")
	}
}

func TestRollCall_ElectionHasNoRest(t *testing.T) {
	t.Parallel()
	for _, isWeighted := range []bool{false, true} {
		s := atVote(t, electionOfFive(meeting.RollCallVote, isWeighted, 2, ""))
		s.WantNoEvents(func() { s.Press("*", "enter") })
	}
}

func TestRollCall_RivalNeedsWholeWordsWithTypedAccents(t *testing.T) {
	t.Parallel()
	for _, isWeighted := range []bool{false, true} {
		events := story.WithSetup(electionOfFive(meeting.RollCallVote, isWeighted, 1, ""), func(s *meeting.Setup) {
			s.Units[0].Name, s.Units[1].Name = "Nora Wren", "Hà Thị Trang"
		})
		s := atVote(t, events)
		s.WantNoEvents(func() { s.Press("no", "enter", "esc", "trắng", "enter", "esc") })
		s.Press("nora", "enter", "trang", "enter")
		wantVotesFor(s, map[bool][]int{false: {1, 1, 0}, true: {340, 270, 0}}[isWeighted]...)
	}
}

func TestRollCall_RetriedAnswerStaysWithItsMember(t *testing.T) {
	t.Parallel()
	for isWeighted, want := range map[bool]int{false: 1, true: 340} {
		s := atVote(t, electionOfFive(meeting.RollCallVote, isWeighted, 1, "")).Press("1")
		s.Backend.Fail(story.Failure{Err: story.ErrDisk})
		s.Press("enter")
		s.Backend.Fail()
		s.Press("esc", "1", "enter")
		wantVotesFor(s, want, 0, 0)
		s.WantRow("Ruth Pemberton  ", "✓")
	}
}

func TestRollCall_UndoReturnsToWeightedVoter(t *testing.T) {
	t.Parallel()
	s := atVote(t, electionOfFive(meeting.RollCallVote, true, 1, ""))
	s.Press("2", "enter", "2", "enter", "ctrl+z", "1", "enter", "1", "enter", "1", "enter", "2", "enter")
	wantVotesFor(s, 560, 440, 0)
}

func TestRollCall_WeightedResumesAfterRestart(t *testing.T) {
	t.Parallel()
	s := atVote(t, electionOfFive(meeting.RollCallVote, true, 2, "")).Press("enter", "enter", "right", "enter")
	s.Restart(func(o *tui.Options) { o.Lang = lang.English })
	s.Press("+", "enter")
	wantVotesFor(s, 340, 610, 0)
}

func TestRollCall_F4GoesToNextName(t *testing.T) {
	t.Parallel()
	for isWeighted, want := range map[bool][]int{false: {5, 1, 0}, true: {1000, 340, 0}} {
		s := atVote(t, electionOfFive(meeting.RollCallVote, isWeighted, 2, ""))
		s.Press("enter", "enter", "enter", "enter", "enter", "enter").Want("Go to the next name")
		s.WantNoEvents(func() { s.Press("f4", "f4") }) // she doubles it
		s.Press("enter")
		wantVotesFor(s, want...)
	}
}

func TestPoll_ForSeveralSeatsReportsOnlyMissingCards(t *testing.T) {
	t.Parallel()
	const warning = "Nothing is entered"
	for _, c := range []struct {
		cards     []string // those that are shown for each name
		isMissing bool
	}{
		{[]string{"123", "145", "2345"}, false},
		{[]string{"12345", "12345", ""}, false},
		{[]string{"123", "14", "25"}, false}, // three voters support one name
		{[]string{"123", "14", "234"}, true},
	} {
		s := atVote(t, electionOfFive(meeting.ShowOfHands, true, 2, ""))
		for _, cards := range c.cards {
			s.EnterPapers(strings.Split(cards, "")...)
			s.Press("right")
		}
		s.Press("ctrl+r", "enter").Want("Declare the result?")
		s.Assert(strings.Contains(s.Screen(), warning) == c.isMissing, "%q: the warning is wrong", c.cards)
	}
}

func TestRollCall_EnterAfterMenuCommandCastsNoVote(t *testing.T) {
	t.Parallel()
	s := atVote(t, motionOfFive(meeting.RollCallVote, false)).Press("enter")
	s.Find("mark as left")
	s.Press("joan", "enter", "enter")
	s.Assert(!s.M().Round("r1").Counted(), "a member has voted without being called")
}
