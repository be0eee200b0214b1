package electiontest

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// threeRivals returns a contest that needs more than half of the votes cast.
func threeRivals(seats int, isWeighted bool) contest {
	rule := meeting.Rule{Method: meeting.SecretPapers, Rule: tally.Default(tally.Marked)}.WithSeats(seats)
	rule.Weighted = isWeighted
	return contest{rule: rule, rivals: members[:3], weights: []int{410, 200, 160, 130, 50, 30, 20, 1}}
}

// started returns a secretary who has opened the vote on c.
func (c contest) started(t *testing.T, method meeting.Method) secretary {
	s := c.open(t)
	c.start(s, method)
	return s
}

func (s secretary) lines(lines ...string) {
	s.T.Helper()
	for _, typed := range lines {
		s.line(typed)
	}
}

func (s secretary) wantVotes(want ...int) {
	s.T.Helper()
	verdict, err := s.lastRound().Count()
	isSame := slices.EqualFunc(verdict.Names, want, func(n tally.NameResult, v int) bool { return n.Agree == v })
	s.Assert(err == nil && isSame, "the count is %+v, %v; want %v", verdict.Names, err, want)
}

// wantQuery fails the test unless the typed line is queried, and a further Enter does not answer.
func (s secretary) wantQuery(typed string) {
	s.T.Helper()
	s.WantNoEvents(func() { s.line(typed); s.Press("enter") })
	s.Want(s.label(text.ChoicesQuestion))
}

func TestRollCall_SevenOnThreeRivalsTakeTwentyKeysAndNeedMajority(t *testing.T) {
	s := threeRivals(1, false).open(t)
	before := s.Presses
	s.press("f4", "right", "right", "f4")
	for _, number := range "1112233" {
		s.press(string(number), "enter")
	}
	s.press("f4", "enter")

	r := s.lastRound()
	s.Assert(s.Presses-before <= 20, "it took %d keys", s.Presses-before)
	s.Assert(r.State == meeting.Declared && len(r.Winners()) == 0, "the result is %+v", r.Verdict)
	s.wantVotes(3, 2, 2)
	storytest.WantInBothMinutes(s.Story, "Voted for", "Gus Gorse")
}

func TestRollCall_TakesRivalByNameOrFromList(t *testing.T) {
	s := threeRivals(1, false).started(t, meeting.RollCallVote)
	for _, wrong := range []string{"4", "0", "12", "Zed", "Cy Ceder"} {
		s.WantNoEvents(func() { s.Type(wrong); s.Press("enter", "esc") })
	}
	s.lines("cy", "Ben Birch")
	s.press("enter", "down", "enter")
	s.wantVotes(1, 1, 1)

	s.press("ctrl+z")
	s.line("2")
	s.press("home")
	s.line("2")
	s.wantVotes(0, 3, 0)
}

func TestRollCall_CorrectionIsNoChangeOfAnswer(t *testing.T) {
	for _, first := range [][]string{{"1", "enter"}, {"2", "enter", "home", "1", "enter"}} {
		s := threeRivals(1, false).started(t, meeting.RollCallVote)
		s.press(first...)
		s.lines("1", "1", "1", "2", "2", "2")
		s.declare(0)

		s.press("ctrl+k", "enter", "home", "2", "enter", "f4", "enter", "Misheard", "enter")
		s.wantVotes(3, 4, 0)
		storytest.WantNotInMinutes(s.Story, "of answer")
	}
}

func TestRollCall_NobodyNamesThemselvesUnderRecusal(t *testing.T) {
	c := threeRivals(1, false)
	c.rule.Method, c.rule.Base, c.rule.Recuse = meeting.RollCallVote, tally.Present, true
	s := c.started(t, meeting.RollCallVote)
	s.WantNoEvents(func() { s.Press("1", "enter", "esc") })
	s.lines("2", "1", "1")
	s.wantVotes(2, 1, 0)
}

func TestRollCall_VotesOnEachNameIfRuleHasNoLimit(t *testing.T) {
	c := threeRivals(1, false)
	c.rule.Marks = 0
	s := c.started(t, meeting.RollCallVote)
	s.press("enter", "enter", "right", "enter", "right", "enter")
	s.wantVotes(1, 1, 1)
}

func TestOpenVote_QueriesMoreNamesThanSeats(t *testing.T) {
	for typed, votes := range map[string]int{"+": 1, "1": 410, "*": 1000} {
		method := map[bool]meeting.Method{true: meeting.ShowOfHands, false: meeting.RollCallVote}[votes > 1]
		s := threeRivals(2, votes > 1).started(t, method)
		for range 2 {
			s.line(typed)
			s.press("right")
		}
		s.wantQuery(typed)
		s.press("ctrl+y")
		s.wantVotes(votes, votes, votes)
	}
}

func TestPoll_CountsEachCardOnceForOneSeat(t *testing.T) {
	s := threeRivals(1, true).started(t, meeting.ShowOfHands)
	s.lines("1", "2")
	s.press("right")
	s.line("*")
	s.wantVotes(610, 390, 0)

	s.press("right")
	s.wantQuery("2")
	s.press("ctrl+y")
	s.wantVotes(410, 390, 200)
	s.wantQuery("*")
	s.press("ctrl+y")
	s.wantVotes(410, 0, 590)
}

func TestPoll_DividesCardBetweenRivals(t *testing.T) {
	s := threeRivals(1, true).started(t, meeting.ShowOfHands)
	s.press("1/", "enter", "400", "f4", "right", "1/", "enter", "10", "f4", "*", "enter")
	s.wantVotes(400, 600, 0)
}

func TestPoll_RefusesTotalsAboveVotesPresent(t *testing.T) {
	s := threeRivals(1, true).started(t, meeting.ShowOfHands)
	s.Press("ctrl+k", "610", "f4", "right")
	s.WantNoEvents(func() { s.Press("ctrl+k", "700", "f4", "f4") })
}

// wantDeclared declares the first round, and fails the test unless it elects exactly the given winners.
func (s secretary) wantDeclared(winners ...string) {
	s.T.Helper()
	s.declare(0)
	r := s.lastRound()
	s.Assert(slices.Equal(r.Winners(), winners), "the result is %+v, want %q", r.Verdict, winners)
}

func TestRollCall_OnEachNameNeedsSameMajorityAsBallotPapers(t *testing.T) {
	for _, seats := range []int{1, 3} {
		c := threeRivals(seats, false)
		c.rule.Base, c.rule.Blank, c.rule.Marks = tally.Valid, tally.BlankInvalid, 0
		s := c.started(t, meeting.RollCallVote)
		for _, rival := range "123" {
			s.press("enter")
			for _, chosen := range "1112233" {
				s.press(map[bool]string{true: "enter", false: "space"}[chosen == rival])
			}
		}

		s.wantVotes(3, 2, 2)
		s.wantDeclared()
	}
}

func TestHands_NobodyAgainstGivesNoRivalEveryVote(t *testing.T) {
	for hands, winners := range map[[3]string][]string{
		{"3 0", "2 0", "2 0"}:       nil,
		{"3 0 4", "2 0 5", "2 0 5"}: nil,
		{"3 0", "1", "1"}:           members[:1],
		{"3 2", "2 3", "2 3"}:       members[:1], // a vote on each name
	} {
		s := threeRivals(1, false).started(t, meeting.ShowOfHands)
		for i, typed := range hands {
			s.Answer(lang.Same(members[i]), typed)
		}
		s.press("f4")
		s.wantDeclared(winners...)
	}
}

func TestPoll_RestAgainstIncludesVotersOfRivals(t *testing.T) {
	s := threeRivals(1, true).started(t, meeting.ShowOfHands)
	for _, typed := range []string{"400 *", "300 *"} {
		s.Press("ctrl+k").Type(typed)
		s.press("f4", "right")
	}
	s.press("ctrl+k", "0", "f4")
	s.wantVotes(400, 300, 0)
	s.wantDeclared()
}

func TestPoll_RefusesPartsAboveVotesOnCard(t *testing.T) {
	s := threeRivals(1, true).started(t, meeting.ShowOfHands)
	s.press("1/", "enter", "400", "f4", "right", "1/", "enter", "11")
	s.Press("f4").Want("only 410")
	s.wantVotes(400, 0, 0)
}

func TestWeightedRollCall_TakesRivalByName(t *testing.T) {
	s := threeRivals(1, true).started(t, meeting.RollCallVote)
	s.lines("cy", "Ben Birch", "1")
	s.wantVotes(160, 200, 410)

	s.press("ctrl+f")
	s.lines("Gus", "Ann")
	s.wantVotes(180, 200, 410)
}

func TestPoll_TakesOneAnswerAfterCumulativeVotingIsGivenUp(t *testing.T) {
	c := threeRivals(1, true)
	ordinary := ballot.DefinitionOf(c.rule.Rule)
	c.rule.Rule = ballot.DefinitionNamed(tally.Cumulative).ConvertRuleToThisBallotType(lang.English, c.rule.Rule)
	c.rule.Marks = 0
	s := c.open(t)
	s.Choose(text.ElectionEdit).Answer(text.MarkingLabel, s.label(ordinary.Name))
	s.press("f4")

	c.start(s, meeting.ShowOfHands)
	s.lines("1", "2")
	s.press("right")
	s.line("*")
	s.wantVotes(610, 390, 0)
}

func TestRollCall_RoomWaitsForRecusedRival(t *testing.T) {
	c := threeRivals(1, false)
	c.rule.Method, c.rule.Base, c.rule.Recuse = meeting.RollCallVote, tally.Present, true
	s := c.started(t, meeting.RollCallVote)
	s.press("down")
	s.line("1")
	p, _ := s.App.RoomPicture()
	s.Assert(strings.Contains(p.String(), text.RollProgress.In(lang.English, 1, 7)), "the room sees %s", p)
}

func TestRollCall_SpaceAfterTextStopsAnswers(t *testing.T) {
	for _, isMirrored := range []bool{false, true} {
		s := threeRivals(1, false).started(t, meeting.RollCallVote)
		if isMirrored {
			s.UseOneScreen()
		}
		s.Resize(80, 24)
		s.Press("Two members asked about the term.", "enter")
		s.WantNoEvents(func() { s.Press("space", "2", "enter") })
		s.Want("Answers are stopped")

		s.Press("esc", "1", "enter")
		s.wantVotes(1, 0, 0)
	}
}

func TestReplaceAll_PreviewsNoteOnRenamedElection(t *testing.T) {
	s := threeRivals(1, false).started(t, meeting.RollCallVote)
	s.lines("1", "1", "1", "1", "2", "2", "2")
	s.declare(0)

	s.Resize(80, 24)
	s.Show(ui.AgendaScreen).Press("space", "ctrl+f", "Committee", "tab", "Panel", "ctrl+a")
	s.Want("The minutes will add: “Panel” was first recorded as", "“Committee”.")
	s.WantNot("Other matches")
	s.Press("f4").WantMinutes("“Panel” was first recorded as “Committee”.")
}

func TestReplaceAll_PreviewsNoteOnlyUnderWinnersName(t *testing.T) {
	s := threeRivals(1, false).started(t, meeting.RollCallVote)
	s.lines("2", "2", "2", "2", "1", "1", "1")
	s.declare(0)

	s.Show(ui.AgendaScreen).Press("space", "ctrl+f", "Ben Birch", "tab", "Zed Other", "ctrl+a")
	s.Want("The minutes will add: “Zed Other” was first recorded as")

	s.Press("esc", "ctrl+f", "ctrl+u", "Cy Cedar", "tab", "ctrl+u", "Zed Other", "ctrl+a")
	s.Want("Cy Cedar → Zed Other")
	s.WantNot("The minutes will add")
}

func TestReplaceAll_PreviewsNoNoteUnderTerm(t *testing.T) {
	c := threeRivals(1, false)
	s := c.open(t)
	s.Show(ui.AgendaScreen).Press("space", "ctrl+f", "Committee", "tab", "Secretary", "ctrl+a", "f4", "esc")
	c.start(s, meeting.RollCallVote)
	s.lines("1", "1", "1", "1", "2", "2", "2")
	s.declare(0)

	s.Show(ui.AgendaScreen).Press("space", "ctrl+f", "ctrl+u", "Secretary", "tab", "ctrl+u", "Clerk", "ctrl+a")
	s.Want(text.ReplaceTerms[lang.English])
	notes := strings.Count(s.ScreenAsProse(), "The minutes will add")
	s.Assert(notes == 1, "the note appears %d times", notes)
}

func TestReplaceAll_PreviewsNoteOfEachTickAlone(t *testing.T) {
	s := threeRivals(1, false).open(t)
	s.Press("f5", "To thank Ben Birch for clearing Birch Lane", "f4", "f4", "4 3 0", "f4").Declare()

	s.Show(ui.AgendaScreen).Press("space", "ctrl+f", "Birch", "tab", "Larch", "ctrl+a")
	notes := strings.Count(s.ScreenAsProse(), "“Larch”.")
	s.Assert(notes == 2, "%d notes quote only the new word, want one for the name and one for the motion", notes)
}

func TestReplaceAll_AnnouncesNoteThatManyTicksShare(t *testing.T) {
	s := threeRivals(1, false).open(t)
	var names []string
	for first := range strings.FieldsSeq("Al Bo Cal Dee Eve Fay Gil Hal Ida") {
		guest := meeting.Guest{ID: meeting.ID(strings.ToLower(first)), Person: meeting.Person{Name: first + " Gorse"}}
		s.Send(ui.RecordOf(meeting.GuestAdded{Guest: guest}))
		names = append(names, guest.Person.Name)
	}
	s.Press("f5", "To thank "+strings.Join(names, ", "), "f4", "f4", "4 3 0", "f4").Declare()

	s.Show(ui.AgendaScreen).Press("space", "ctrl+f", "Gorse", "tab", "Larch", "ctrl+a")
	s.Want("The minutes will add: a note that words were corrected")
	s.WantNot("The corrected part is")
	s.Press("f4").WantMinutes("To thank Al Larch, Bo Larch", "The corrected part is “Larch, Bo Larch")
}
