package voting_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// clubBallot returns a committee of five, whose next step opens a ballot on two candidates.
func clubBallot(present int) []meeting.Body {
	bodies := storytest.CommitteeElection(2)
	bodies = append(bodies, meeting.ItemBegun{Item: story.ItemID(3)})
	for i := present; i < 5; i++ {
		bodies = append(bodies, meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(i + 1)}, Status: meeting.Absent})
	}
	return bodies
}

// wantIssued checks the ballot papers issued in the latest vote, and that no form is still open.
func wantIssued(s *story.Story, want int) {
	s.T.Helper()
	rounds := s.M().Rounds
	s.Assert(len(rounds) > 0 && s.App.Controls().Dialog() == nil, "the vote has not opened")
	issued := rounds[len(rounds)-1].Issued
	s.Assert(issued != nil, "no ballot papers are issued")
	s.Assert(*issued == want, "%d ballot papers are issued, want %d", *issued, want)
}

func TestStartForm_AsksOnceForPapersIssued(t *testing.T) {
	s := story.OpenIn(t, lang.English, clubBallot(4)).Press("f4")
	s.WantRow("Ballot papers issued", "4")

	wantIssued(s.Press("f4"), 4)
}

func TestStartForm_KeysOfDemoOpenClubBallot(t *testing.T) {
	s := story.OpenIn(t, lang.English, clubBallot(5)).Press("f4")
	s.WantNot("Absent members voting in writing", "Voters may also pick") // they are under More

	perform(s, "enter {4} enter {1} enter {1} enter {2} enter")
	wantIssued(s, 4)
	s.Assert(len(s.M().Rounds[0].Papers) == 3, "%d ballot papers are entered", len(s.M().Rounds[0].Papers))
}

func TestStartForm_KeysOfDemoOpenCombinedPaper(t *testing.T) {
	s := story.Open(t, storytest.CouncilOfNine())
	perform(s, "f4 enter {7} enter")
	wantIssued(s, 7)
	s.Assert(len(s.M().Rounds) == 3, "%d votes are open", len(s.M().Rounds))
}

func TestStartForm_ShowsFurtherLineThatRuleHas(t *testing.T) {
	bodies := story.WithSetup(clubBallot(5), func(s *meeting.Setup) { s.Elections[0].Rule.Nobody = meeting.Reopen })
	story.OpenIn(t, lang.English, bodies).Press("f4").WantRow("Tab More", "Re-open nominations")
}

func TestStartForm_PapersFollowWrittenVotesUntilTyped(t *testing.T) {
	for typed, want := range map[string]int{"": 5, "3": 3, "4": 4} {
		s := story.OpenIn(t, lang.English, clubBallot(4)).Press("f4", "enter")
		s.Type(typed)
		wantIssued(s.Answer(text.WrittenLabel, "1").Press("f4"), want)
	}
}

func TestStartForm_EmptyFigureMeansLater(t *testing.T) {
	s := story.OpenIn(t, lang.English, clubBallot(4)).Press("f4", "enter", "backspace")
	s.Answer(text.WrittenLabel, "1").Press("f4")
	s.Assert(s.M().Rounds[0].Issued == nil, "ballot papers are issued")

	wantIssued(s.Press("f4", "f4"), 5)
}

func TestStartForm_AsksBeforeIssuingMorePapersThanVoters(t *testing.T) {
	s := story.OpenIn(t, lang.English, clubBallot(5))
	s.WantNoEvents(func() { perform(s, "f4 enter {12} enter") })
	s.WantWrapped(text.IssuedAgainst.In(lang.English, 12, 5))
}

func TestStartForm_ProposesNoPapersInWriteUp(t *testing.T) {
	s := story.Open(t, storytest.AsWriteUp(story.Nominated(5, 5, 3)))
	s.Choose(text.RoundOpen.ForMethod(meeting.SecretPapers))
	s.Answer(text.MethodLabel, text.MethodName(meeting.SecretPapers, false).In(lang.Vietnamese)).Press("f4")
	s.Assert(s.M().Rounds[0].Issued == nil, "ballot papers are issued")
}

func TestStartForm_ProposesCardsAndTheirVotes(t *testing.T) {
	rule := meeting.Rule{Method: meeting.SecretPapers, Rule: tally.Default(tally.Present)}.WithSeats(1)
	rule.Weighted = true
	bodies := append(storytest.FiveOwners(meeting.Britain, tally.Agree),
		meeting.ElectionAdded{ID: "t", Name: "Warden", Rule: rule},
		meeting.Nominated{Election: "t", ID: "a", Unit: story.MemberID(1)},
		meeting.Nominated{Election: "t", ID: "b", Unit: story.MemberID(2)},
		meeting.NominationsClosed{Election: "t"})
	open := func() *story.Story {
		return story.OpenIn(t, lang.English, bodies).Choose(text.RoundOpen.ForMethod(meeting.SecretPapers))
	}

	s := open()
	s.WantRow("Votes on them", "72")
	r := s.Press("f4").M().Rounds[0]
	wantIssued(s, int(r.CountCardsWithVotes()))
	s.Assert(r.IssuedVotes == r.InVotes.Voters, "%d of %d votes are issued", r.IssuedVotes, r.InVotes.Voters)

	s = open().Press("enter", "backspace", "f4")
	s.Assert(s.M().Rounds[0].Issued == nil, "ballot papers are issued")
}

func TestStartForm_StripShowsPapersBeforeTheyAreAccepted(t *testing.T) {
	bodies := story.WithSetup(story.Nominated(5, 4, 3), func(s *meeting.Setup) {
		s.Elections[0].Name = strings.Repeat("Cờ thi đua ", 8) + "Mẫu"
	})
	s := story.OpenMirrored(t, bodies).Press("f4")
	s.WantStrip("phát 4 phiếu")

	s.Answer(text.WrittenLabel, "1").WantStrip("phát 5 phiếu")
}

func TestStartForm_OffersExportOnlyForPublicBallot(t *testing.T) {
	const offer = "F7 xuất phiếu bầu"
	story.Open(t, story.Nominated(5, 5, 3)).Press("f4").Want(offer)

	hidden := meeting.ConfidentialitySet{Item: story.ItemID(4), Confidential: true}
	s := story.Open(t, append(story.Nominated(5, 5, 3), hidden)).Press("f4")
	s.WantRow("Số phiếu phát ra", "5")
	s.WantNot(offer)
}

func TestStartForm_ExportForRunOffIssuesNoPapers(t *testing.T) {
	s := story.Open(t, story.Tied(t)).Show(ui.VoteScreen).Press("enter").Declare()
	s.Press("enter", "enter").WantRow("Số phiếu phát ra", "5")

	s.Press("f7")
	rounds := s.M().Rounds
	s.Assert(len(rounds) == 2 && rounds[1].Issued == nil, "the last of %d rounds has ballot papers", len(rounds))
}

func TestSecondFlag_KeepsOrderOfFirst(t *testing.T) {
	s := story.Open(t, storytest.ThreeWinners()).Declare()
	m := s.M()
	want := meeting.Names(m.Rounds[0].Candidates[:3])
	s.Assert(!slices.Equal(want, meeting.Names(m.Winners(m.Elections[0]))), "the winners are in that order anyway")

	ballots := paper.Ballots(m)
	printed := storytest.MarkdownText(t, ballots[len(ballots)-1])
	byPosition := func(a, b string) int { return strings.Index(printed, a) - strings.Index(printed, b) }
	s.Assert(slices.IsSortedFunc(want, byPosition), "the ballot paper is %s", printed)

	storytest.PressNextUntil(s, m.Elections[1].Name)
	perform(s, "f4 f4 {1} enter {1} enter {1} enter {2} enter {3} enter")
	m = s.Declare().M()
	s.Assert(slices.Equal(meeting.Names(m.Winners(m.Elections[1])), want[:1]), "%v wins", m.Winners(m.Elections[1]))
}

func TestTie_OneAbstentionLeavesEveryTieBreak(t *testing.T) {
	s := story.Open(t, oneFlag(5, 5, meeting.RollCallVote))
	perform(s, "f4 f4 {1} enter {1} enter {2} enter {2} enter space")
	s.Declare().Press("f4")

	for _, way := range []meeting.Way{meeting.Lot, meeting.ChairWay, meeting.Council} {
		label := name.Capitalise(text.AdaptToVotingMethod(meeting.RollCallVote, text.Ways[way]).In(lang.Vietnamese))
		s.Assert(slices.Contains(s.Listed(), label), "%q is not among %q", label, s.Listed())
	}
}

func TestTie_AwardBelowPassMarkIsReferredToCouncil(t *testing.T) {
	s := story.Open(t, story.WithSetup(oneFlag(5, 5, meeting.SecretPapers), func(s *meeting.Setup) {
		s.Elections[0].Rule.Threshold = tally.Fraction{Num: 4, Den: 5}
	}))
	s.Press("f4", "f4").EnterPapers("1", "1", "2", "2", "3")
	s.Declare().Press("f4").ChooseRow(name.Capitalise(text.Ways[meeting.Council].In(lang.Vietnamese)))
	s.Press("f4", "enter")

	storytest.WantInBothMinutes(s, "Hội đồng Thi đua - Khen thưởng")
}
