package meeting

import (
	"fmt"
	"slices"
	"testing"

	"thuky/meeting/tally"
)

// holdElection holds and declares a most-votes election with three candidates
// and the given ballot papers.
func (r *harness) holdElection(seats int, line Nobody, papers string) *Title {
	rule := secretBallotRule(0, 1, false, tally.Valid)
	rule.Quota, rule.Marks, rule.Nobody = seats, seats, line
	r.do(TitleAdded{NewTitle{ID: "office", Name: "Phó Trưởng Cụm", Rule: rule, Office: DeputyOffice}})
	for i, u := range []ID{"u1", "u2", "u3"} {
		r.do(Nominated{"office", NewNominee{ID: ID(fmt.Sprint("k", i+1)), Unit: u}})
	}
	r.do(NominationsClosed{"office"})
	r.holdRound("e1", papers)
	return r.m.Title("office")
}

func (r *harness) holdRound(id ID, papers string) {
	r.do(RoundOpened{ID: id, Title: "office"}, PapersIssued{Round: id, Issued: 4})
	r.enterPapers(id, papers)
	r.declare(id)
}

func (r *harness) beginWithFourPresent() *harness {
	r.do(Created{defaultSetup()}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
	return r
}

func (r *harness) wantWinners(t *Title, want ...ID) {
	r.t.Helper()
	var got []ID
	for _, c := range r.m.Winners(t) {
		got = append(got, c.ID)
	}
	if !slices.Equal(got, want) {
		r.t.Fatalf("elected are %v, want %v", got, want)
	}
}

func recordDeclinedSeats(r *harness) {
	r.beginWithFourPresent().holdElection(1, Reopen, "1... ...1 ...1 ...1")
	r.do(Nominated{"office", NewNominee{ID: "k4", Unit: "u4"}}, NominationsClosed{"office"})
	r.holdRound("e2", "...1. ...1. ...1. 1....")
	r.do(SeatDeclined{Round: "e2", Nominee: "k4", Then: NextInVotes},
		SeatDeclined{Round: "e2", Nominee: "k1", Then: NewBallot})
	r.holdRound("e3", "1.. 1.. 1.. .1.")
	r.do(SeatDeclined{Round: "e3", Nominee: "k2", Then: StaysOpen}, Closed{})
}

func TestSeatDeclined_EachSuccession(t *testing.T) {
	for then, want := range map[Succession][]ID{NextInVotes: {"k2", "k3"}, NewBallot: {"k2"}, StaysOpen: {"k2"}} {
		r := newHarness(t).beginWithFourPresent()
		office := r.holdElection(2, "", "11. 11. 11. 1.1")
		declared := slices.Clone(r.m.Round("e1").Verdict.Elected)
		r.wantRefusal(SeatDeclined{Round: "e1", Nominee: "k3", Then: then}, ErrUnknown)
		r.do(SeatDeclined{Round: "e1", Nominee: "k1", Then: then})
		r.wantWinners(office, want...)
		next, err := r.m.NextRound(office)
		switch {
		case !slices.Equal(r.m.Round("e1").Verdict.Elected, declared):
			t.Errorf("%s: the verdict was rewritten", then)
		case r.m.Endings(office)[0].Outcome != Declined, len(r.m.NextHeads().Deputies) != len(want),
			r.m.vacantSeats(office) != 2-len(want):
			t.Errorf("%s: endings %+v, heads %+v", then, r.m.Endings(office), r.m.NextHeads())
		case (err == nil) != (then == NewBallot), err == nil && (next.Seats != 1 || len(next.Candidates) != 1):
			t.Errorf("%s: next is %+v, %v", then, next, err)
		}
	}
}

func TestSeatDeclined_WonInEarlierRound(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	office := r.holdElection(2, "", "11. 11. 1.1 1.1")
	r.holdRound("e2", "1. 1. 1. .1")
	r.do(SeatDeclined{Round: "e2", Nominee: "k1", Then: NextInVotes})
	r.wantWinners(office, "k2", "k3")
	r.wantRefusal(RoundVoided{Round: "e2", Reason: "Kiểm nhầm"}, ErrStillNeeded)
}

func TestNobody_LeavesSeatsOpen(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	office := r.holdElection(2, Reopen, "1..1 1..1 11.. 1...") // 4, 1 and 0 votes, against 2 for nobody
	r.wantWinners(office, "k1")
	r.wantRefusal(NomineeRuled{Title: "office", Nominee: "k1", Standing: Withdrawn}, ErrListFrozen)
	r.wantRefusal(RoundOpened{ID: "e2", Title: "office"}, ErrNominationsOpen)
	r.do(NomineeRuled{Title: "office", Nominee: "k3", Standing: Withdrawn}, NominationsClosed{"office"})
	r.wantRefusal(UnopposedDeclared{ID: "e2", Title: "office"}, ErrWrongMethod)
	r.holdRound("e2", "1. 1. .1 .1") // a tie with nobody is not enough
	r.wantWinners(office, "k1")
	r.do(RoundSettled{ID: "s", Round: "e2", Way: LeaveOpen, Reason: "Không còn ai"})
	r.wantRefusal(Nominated{"office", NewNominee{ID: "k4", Unit: "u4"}}, ErrListFrozen)

	r = newHarness(t).beginWithFourPresent()
	r.wantWinners(r.holdElection(1, NoneOfThese, "1... ...1 ...1 ...1"))
	r.wantRefusal(Nominated{"office", NewNominee{ID: "k4", Unit: "u4"}}, ErrListFrozen) // until they are reopened
	r.do(NominationsReopened{Title: "office"})
}

func TestRoundOpened_ReplayRequiresNobodyLine(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	rule := r.holdElection(1, NoneOfThese, "1... ...1 ...1 ...1").Rule
	for _, candidates := range [][]Candidate{nil, {{ID: "k1", Name: "A"}}} {
		opened := RoundOpened{ID: "e2", Title: "office", Rule: &rule, Candidates: candidates}
		if opened.checkCanApplyOnLoad(r.m) == nil {
			t.Errorf("the last of %v would be counted as the \"none of these\" option", candidates)
		}
	}
}

func TestNobody_IsSeparateOnCombinedPaper(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	for _, id := range []ID{"a", "b"} {
		rule := secretBallotRule(0, 1, false, tally.Valid)
		rule.Quota, rule.Marks, rule.Nobody = 1, 1, Reopen
		r.do(TitleAdded{NewTitle{ID: id, Name: "Chức " + string(id), Rule: rule, Office: DeputyOffice, Shared: true}},
			Nominated{id, NewNominee{ID: id + "1", Unit: "u1"}}, NominationsClosed{id})
	}
	r.do(RoundOpened{ID: "ra", Title: "a", With: []RoundOpened{{ID: "rb", Title: "b"}}},
		PapersIssued{Round: "ra", Issued: 4})
	r.enterPapers("ra", ".11. .11. .11. 1..1")
	r.declare("ra")
	r.declare("rb")
	a, b := r.m.Title("a"), r.m.Title("b")
	r.wantWinners(a)
	r.wantWinners(b, "b1")
	if a.Closed || !b.Closed {
		t.Errorf("the lists are closed: %v and %v", a.Closed, b.Closed)
	}
}
