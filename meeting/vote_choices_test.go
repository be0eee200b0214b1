package meeting

import (
	"slices"
	"testing"

	"thuky/meeting/tally"
)

func init() {
	goldenRecords["every-ineligible"] = func(r *harness) {
		r.voteOnHead(2, tally.Fraction{Num: 1, Den: 2}, "110 110 101 101")
		r.do(CandidateWithdrew{Round: "r1", Candidate: "n3", Reason: "chưa đủ năm công tác", Ineligible: true},
			SeatDeclined{Round: "r1", Nominee: "n1", Then: StaysOpen, Ineligible: true}, Closed{})
	}
}

// voteOnHead declares a ballot of four voters on three candidates, under a rule that needs more
// than the given share of those present.
func (r *harness) voteOnHead(seats int, share tally.Fraction, papers string) *Title {
	s, election := defaultSetup(), officeElection("head", "Ban Mẫu")
	election.Rule.Base, election.Rule.Threshold, election.Rule.Strict = tally.Present, share, true
	election.Rule.Quota, election.Rule.Marks = seats, seats
	s.Titles = []NewTitle{election}
	r.do(Created{s}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
	for _, n := range []string{"1", "2", "3"} {
		r.do(Nominated{"head", NewNominee{ID: ID("n" + n), Unit: ID("u" + n)}})
	}
	r.do(NominationsClosed{"head"}, RoundOpened{ID: "r1", Title: "head"}, PapersIssued{Round: "r1", Issued: 4})
	r.enterPapers("r1", papers)
	r.declare("r1")
	return r.m.Title("head")
}

var half = tally.Fraction{Num: 1, Den: 2}

const evenSplit = "100 100 010 010"

func TestNextChoices_EvenSplitCanBeSettledWithoutReason(t *testing.T) {
	r := newHarness(t)
	if ways := r.m.NextChoices(r.voteOnHead(1, half, evenSplit)).Ways; !slices.Contains(ways, Lot) {
		t.Fatalf("the ways are %v", ways)
	}
	r.do(RoundSettled{ID: "s", Round: "r1", Way: ChairWay, Chosen: []ID{"n2"}})
	r.wantWinners(r.m.Title("head"), "n2")
	if v := r.m.Round("r1").Verdict; v.Status != tally.Short || len(v.Tied) > 0 {
		t.Errorf("the stored verdict is %+v", v)
	}
}

func TestNextChoices_HigherPassMarkAllowsNoTieBreak(t *testing.T) {
	r := newHarness(t)
	choices := r.m.NextChoices(r.voteOnHead(1, tally.Fraction{Num: 2, Den: 3}, evenSplit))
	if !slices.Equal(choices.Ways, []Way{LeaveOpen}) || len(choices.Methods) == 0 {
		t.Errorf("the choices are %+v", choices)
	}
	r.wantRefusal(RoundSettled{ID: "s", Round: "r1", Way: ChairWay, Chosen: []ID{"n2"}}, ErrNoTie)
}

func TestRoundOpened_EachRoundHasItsOwnMethod(t *testing.T) {
	r := newHarness(t)
	r.voteOnHead(1, half, evenSplit)
	r.do(RoundOpened{ID: "r2", Title: "head"}.By(r.m, ShowOfHands))
	if got := r.m.Round("r2").Method; got != ShowOfHands || r.m.Title("head").Rule.Method != SecretPapers {
		t.Errorf("the second round is by %s", got)
	}
}

func TestNominationsReopened_BetweenRoundsAddsCandidate(t *testing.T) {
	r := newHarness(t)
	r.voteOnHead(2, half, "110 110 101 101")
	r.do(NominationsReopened{Title: "head"}, NominationsClosed{"head"})
	if ways := r.m.NextChoices(r.m.Title("head")).Ways; !slices.Contains(ways, Lot) {
		t.Errorf("with the same list, the ways are %v", ways)
	}
	r.do(NominationsReopened{Title: "head"}, Nominated{"head", NewNominee{ID: "n4", Unit: "u4"}},
		NomineeRuled{"head", "n3", Ineligible, "thiếu hồ sơ"}, NominationsClosed{"head"})
	r.wantRefusal(RoundSettled{ID: "s", Round: "r1", Way: ChairWay, Chosen: []ID{"n3"}}, ErrNoTie)
	r.do(RoundOpened{ID: "r2", Title: "head"})
	second := r.m.Round("r2")
	if c := second.Candidates; second.Rule.Quota != 1 || len(c) != 2 || c[0].ID != "n2" || c[1].ID != "n4" {
		t.Errorf("%v stand for %d seats", c, second.Rule.Quota)
	}
	r.wantRefusal(NominationsReopened{Title: "head"}, ErrListFrozen)
}

func TestSeatDeclined_SecondAwardFollowsFirst(t *testing.T) {
	r := newHarness(t)
	r.voteOnHead(2, tally.Fraction{Num: 0, Den: 1}, "110 110 110 101")
	r.do(TitleAdded{NewTitle{ID: "second", Name: "Cờ Mẫu", Rule: newRule(SecretPapers, 1), From: "head"}},
		SeatDeclined{Round: "r1", Nominee: "n2", Then: NextInVotes}, NominationsClosed{"second"},
		RoundOpened{ID: "r2", Title: "second"}, PapersIssued{Round: "r2", Issued: 4})
	r.enterPapers("r2", "01 01 01 01")
	r.declare("r2")
	r.wantWinners(r.m.Title("second"), "n3")
	r.do(SeatDeclined{Round: "r1", Nominee: "n3", Then: StaysOpen})
	if lost := r.m.UnqualifiedWinners(r.m.Title("second")); len(lost) != 1 || lost[0].ID != "n3" {
		t.Errorf("the unqualified winners are %v", lost)
	}
	r.do(SeatDeclined{Round: "r2", Nominee: "n3", Then: StaysOpen})
	r.wantWinners(r.m.Title("second"))
}
