package voting_test

import (
	"strconv"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// fiveOwners returns a meeting of five owners with 20 votes each, at its item
// "Resolutions". The first three are present. Owner 1 holds 12 of the votes of owner 4,
// with the given instruction.
func fiveOwners(language meeting.Language, instruction tally.Mark) []meeting.Body {
	created := storytest.NumberedPeople(5, "Owner %d", language, tally.Fraction{Num: 1, Den: 5})
	created.Items[1].Name, created.Items[1].Part = "Resolutions", meeting.Other
	weights := meeting.VotesWeighted{Weighting: meeting.Weighting{Measure: meeting.Percentage}}
	for i, u := range created.Units {
		created.Units[i].Representative = meeting.Person{Name: u.Name, Office: "Flat " + strconv.Itoa(i+1)}
		weights.Stakes = append(weights.Stakes, meeting.MemberStake{Unit: u.ID, Stake: 20 * meeting.WholeStake})
	}
	part := storytest.Proxy(4, meeting.Party{Unit: story.MemberID(1)},
		meeting.Instruction{On: story.ItemID(2), Mark: instruction}).(meeting.HoldingGiven)
	part.Part = 12 * meeting.WholeStake
	return []meeting.Body{
		created, storytest.ConciseFromStart, weights, storytest.Present(1, 3), part,
		meeting.ItemBegun{Item: story.ItemID(1)},
		meeting.ItemFinished{Item: story.ItemID(1)},
		meeting.ItemBegun{Item: story.ItemID(2)},
	}
}

func openOwners(t *testing.T, language meeting.Language, instruction tally.Mark) *story.Story {
	t.Helper()
	return story.OpenIn(t, language.Lang(), fiveOwners(language, instruction))
}

// openShowOfHands puts a motion to a show of hands, counted by heads.
func openShowOfHands(s *story.Story) {
	s.Press("f5", "That the roof be replaced").Answer(text.CountByLabel, "heads").Press("ctrl+s")
}

func TestPoll_ReportsDepartureFromInstructions(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		language    meeting.Language
		instruction tally.Mark
		want        string
	}{
		{meeting.Britain, tally.Disagree, "Card 1 (Owner 1) departed from its proxy instructions (12 against)."},
		{meeting.Britain, tally.None, "Card 1 (Owner 1) departed from its proxy instructions (12 abstaining)."},
		{meeting.Vietnam, tally.Disagree, "Thẻ số 1 (Owner 1) không theo lời dặn của người ủy quyền"},
	} {
		s := openOwners(t, c.language, c.instruction)
		s.Press("f5", "That the roof be replaced").StartPlannedVote()
		s.Press("1", "/", "28 4", "ctrl+s", "2", "enter", "3", "-")
		s.Press("ctrl+r", "enter").Want(c.want)
		s.Press("enter")
		wantInBothMinutes(s, c.want)
	}
}

func TestPoll_ReportsTotalsThatContradictInstructions(t *testing.T) {
	t.Parallel()
	s := openOwners(t, meeting.Britain, tally.Disagree)
	s.Press("f5", "That the roof be replaced").StartPlannedVote()
	s.Press("ctrl+k", "* 5", "ctrl+s", "enter", "enter")
	wantInBothMinutes(s, "totals departed from the proxy instructions (12 against).")
}

func TestPoll_MinutesSayThatInterestedMemberRaisedHand(t *testing.T) {
	t.Parallel()
	rule := meeting.MotionRule()
	hands := tally.Totals{Returned: 4, Valid: 4, Names: []tally.Votes{{Agree: 3, Disagree: 1}}}
	s := story.OpenIn(t, lang.English, append(fiveOwners(meeting.Britain, tally.Disagree),
		meeting.RoundOpened{ID: "r1", Question: "That the roof be replaced", Rule: &rule},
		meeting.TotalsEntered{Round: "r1", Totals: hands}, meeting.PollDemanded{Round: "r1"},
		meeting.InterestDeclared{Unit: story.MemberID(3), Item: story.ItemID(2)}))
	s.Press("5", "enter", "*").Declare()
	wantInBothMinutes(s, "Owner 3 declared an interest and took no part in the poll, "+
		"but had been counted in the show of hands before it.")
}

func TestPoll_MinutesSayThatInterestedMemberWasProxy(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, append(fiveOwners(meeting.Britain, tally.Disagree),
		meeting.InterestDeclared{Unit: story.MemberID(1), Item: story.ItemID(2)}))
	s.Press("f5", "That the roof be replaced").StartPlannedVote()
	s.Press("1", "-", "2", "enter", "3", "enter").Declare()
	wantInBothMinutes(s, "Owner 1 declared an interest and could then vote on this item only as a proxy.",
		"12 against", "Not counted: Owner 1's own votes")
}

func TestProxy_ForPartOfVotes(t *testing.T) {
	t.Parallel()
	s := openOwners(t, meeting.Britain, tally.Disagree)
	wantInBothMinutes(s, "3 of 5 members, 1 not marked, 1 more by proxy", "Not marked: Owner 5.",
		"Owner 1 for Owner 4 (12 of 20 votes)")
	s.Press("2", "ctrl+d").Want("12 of 20 votes by proxy")
	wantInBothMinutes(openOwners(t, meeting.Vietnam, tally.Disagree), "Owner 4 (12 trong 20 phiếu)")
}

func TestPoll_DemandedWhileHandsAreTyped(t *testing.T) {
	t.Parallel()
	s := openOwners(t, meeting.Britain, tally.Disagree)
	openShowOfHands(s)
	s.Want("5 members, 4", "voting: 3 in person, 1 by proxy")
	s.WantNoEvents(func() { s.Press("9 1 0", "ctrl+o").Want("The hands “9 1 0” do not account") })
	s.Press("esc", "home", "delete", "2") // the figures are still there to correct
	s.Press("ctrl+o", "enter", "*").Declare()
	wantInBothMinutes(s, "A show of hands was taken (2 for, 1 against), but not declared. A poll was demanded.")
}

func TestNextStep_OffersPollUnderResolutions(t *testing.T) {
	t.Parallel()
	s := openOwners(t, meeting.Britain, tally.Disagree)
	s.Press("f4", "That the roof be replaced", "f4", "f4").WantWrapped("F4 starts the vote: poll.")
}

func TestSignIn_NamesColumnOfFlats(t *testing.T) {
	t.Parallel()
	s := openOwners(t, meeting.Britain, tally.Disagree)
	members, _, _ := strings.Cut(export.Text(paper.SignIn(s.M())[0]), "Owner 1")
	s.Assert(strings.Contains(members, "Office or address"), "the sheet begins %q", members)
}
