package voting_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// Seven of the ten present vote. Their ballot papers would elect the same two.
func TestRivalHands_MajorityOfMarkedPapersLeavesOutAbstainers(t *testing.T) {
	rule := meeting.Rule{Method: meeting.SecretPapers, Rule: tally.Default(tally.Marked)}.WithSeats(2)
	g := gathering{language: meeting.America}
	for i := range rivalNames {
		nominee := meeting.NewNominee{ID: meeting.ID(fmt.Sprint("k", i)), Unit: story.MemberID(i + 1)}
		g.more = append(g.more, meeting.Nominated{Election: "post", NewNominee: nominee})
	}
	g.more = append(g.more, meeting.NominationsClosed{Election: "post"})
	s := g.open(t, meeting.NewElection{ID: "post", Name: "Trustee", Office: meeting.OtherOffice, Rule: rule})
	s.Backend.Record(t, story.MeetingID, s.Clock,
		meeting.RoundOpened{ID: "r1", Election: "post"}.By(s.M(), meeting.ShowOfHands))
	s.Restart()
	s.Press("5", "enter", "enter").Press("5", "enter", "5", "enter", "3", "f4").Press("7", "enter")
	wantElected(s, "Cy Marsh", "Di Frost")
}

func TestRunOff_AfterEvenSplitIsReportedAsOne(t *testing.T) {
	for want, standing := range map[string][]meeting.ID{
		"tied in round 1":         {"k0", "k1"},
		"unsuccessful in round 1": {"k0", "k1", "k2"},
	} {
		s := gathering{language: meeting.Britain}.elect(t, meeting.ShowOfHands, tally.Cast, 1, 3)
		m := s.Press("5", "enter", "5", "enter", "0", "enter", "f4", "enter").M()
		storytest.TryToRecord(m, meeting.NextRoundChosen{Round: "r1", Candidates: standing},
			meeting.RoundOpened{ID: "r2", Election: "post"})
		if minutes := fmt.Sprint(paper.KindNamed("full-record").Build(m)); !strings.Contains(minutes, want) {
			t.Errorf("no %q in\n%s", want, minutes)
		}
	}
}

func TestShareholders_FractionIsNeverVotesAgainst(t *testing.T) {
	s := openCompany(t).Press("f5", "f5")
	s.WantNoEvents(func() { s.Press("3.000/4.000", "f4") })
	s.WantWrapped("Số biểu quyết là 10.000, không phải 4.000.")
	wantPrinted(s.Press("ctrl+u", "4.000/3.000", "f4", "enter"), "không tán thành 3.000")

	s = openCompany(t).Press("f5", "f5", "10.500/10.500", "f4", "right", "enter")
	s.Assert(verdictSoFar(s).Names[0].Agree == 10500 && s.M().Present() == 4, "the latecomer is not counted")
}
