package voting_test

import (
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func openOwners(t *testing.T, language meeting.Language, instruction tally.Mark) *story.Story {
	t.Helper()
	return story.OpenIn(t, language.Lang(), storytest.FiveOwners(language, instruction))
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
		s.Press("1").Sign("/").Press("28 4", "ctrl+s", "2", "enter", "3").Sign("-")
		s.Press("ctrl+r", "enter").Want(c.want)
		s.Press("enter")
		storytest.WantInBothMinutes(s, c.want)
	}
}

func TestPoll_ReportsTotalsThatContradictInstructions(t *testing.T) {
	t.Parallel()
	s := openOwners(t, meeting.Britain, tally.Disagree)
	s.Press("f5", "That the roof be replaced").StartPlannedVote()
	s.Press("ctrl+k", "* 5", "ctrl+s", "enter", "enter")
	storytest.WantInBothMinutes(s, "totals departed from the proxy instructions (12 against).")
}

func TestPoll_MinutesSayThatInterestedMemberRaisedHand(t *testing.T) {
	t.Parallel()
	rule := meeting.MotionRule()
	hands := tally.Totals{Returned: 4, Valid: 4, Names: []tally.Votes{{Agree: 3, Disagree: 1}}}
	s := story.OpenIn(t, lang.English, append(storytest.FiveOwners(meeting.Britain, tally.Disagree),
		meeting.RoundOpened{ID: "r1", Question: "That the roof be replaced", Rule: &rule},
		meeting.TotalsEntered{Round: "r1", Totals: hands}, meeting.PollDemanded{Round: "r1"},
		meeting.InterestDeclared{Unit: story.MemberID(3), Item: story.ItemID(2)}))
	s.Show(ui.VoteScreen).Press("enter").Sign("*").Declare()
	storytest.WantInBothMinutes(s, "Owner 3 declared an interest and took no part in the poll, "+
		"but had been counted in the show of hands before it.")
}

func TestPoll_MinutesSayThatInterestedMemberWasProxy(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, append(storytest.FiveOwners(meeting.Britain, tally.Disagree),
		meeting.InterestDeclared{Unit: story.MemberID(1), Item: story.ItemID(2)}))
	s.Press("f5", "That the roof be replaced").StartPlannedVote()
	s.Press("1").Sign("-").Press("2", "enter", "3", "enter").Declare()
	storytest.WantInBothMinutes(s, "Owner 1 declared an interest and could then vote on this item only as a proxy.",
		"12 against", "Not counted: Owner 1's own votes")
}

func TestProxy_ForPartOfVotes(t *testing.T) {
	t.Parallel()
	s := openOwners(t, meeting.Britain, tally.Disagree)
	storytest.WantInBothMinutes(s, "Present (3 of 5 members", "Owner 4 (Owner 1; 12 of 20 votes)")
	storytest.WantDocument(t, paper.KindNamed("full-record").Build(s.M()), "**Not marked:** Owner 5.")
	s.Show(ui.AttendanceScreen).Press("ctrl+d").Want("12 of 20 votes by proxy")
	storytest.WantInBothMinutes(openOwners(t, meeting.Vietnam, tally.Disagree), "Owner 1; 12 trong 20 phiếu)")
}

func TestPoll_DemandedWhileHandsAreTyped(t *testing.T) {
	t.Parallel()
	s := openOwners(t, meeting.Britain, tally.Disagree)
	openShowOfHands(s)
	s.Want("5 members, 4", "voting: 3 in person, 1 by proxy")
	s.WantNoEvents(func() { s.Press("9 1 0", "ctrl+o").Want("The hands “9 1 0” do not account") })
	s.Press("esc", "home", "delete", "2") // the figures are still there to correct
	s.Press("ctrl+o", "enter").Sign("*").Declare()
	storytest.WantInBothMinutes(s,
		"A show of hands was taken (2 for, 1 against), but not declared. A poll was demanded.")
}

func TestNextStep_OffersPollUnderResolutions(t *testing.T) {
	t.Parallel()
	s := openOwners(t, meeting.Britain, tally.Disagree)
	s.Press("f4", "That the roof be replaced", "f4", "f4").WantWrapped("F4 starts the vote: poll.")
}

func TestSignIn_NamesColumnOfFlats(t *testing.T) {
	t.Parallel()
	s := openOwners(t, meeting.Britain, tally.Disagree)
	members, _, _ := strings.Cut(export.Text(paper.KindNamed("signin").Build(s.M())[0]), "Owner 1")
	s.Assert(strings.Contains(members, "Office or address"), "the sheet begins %q", members)
}
