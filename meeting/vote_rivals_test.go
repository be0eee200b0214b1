package meeting

import (
	"fmt"
	"slices"
	"testing"

	"thuky/meeting/tally"
)

// openHandsOnRivals opens the vote "e1" on three candidates, who need more than half of the votes
// cast. Four members are present.
func (r *harness) openHandsOnRivals(seats int) *harness {
	rule := Rule{Method: ShowOfHands, Rule: tally.Default(tally.Cast)}
	rule.Quota = seats
	r.beginWithFourPresent()
	r.do(ElectionAdded{NewElection{ID: "office", Name: "Phó Trưởng Cụm", Rule: rule, Office: DeputyOffice}})
	for i, u := range []ID{"u1", "u2", "u3"} {
		r.do(Nominated{"office", NewNominee{ID: ID(fmt.Sprint("k", i+1)), Unit: u}})
	}
	r.do(NominationsClosed{"office"}, RoundOpened{ID: "e1", Election: "office"})
	return r
}

func rivalHands(voted int, hands ...int) TotalsEntered {
	b := handsOfFour("e1")
	b.Totals.Voted = voted
	for _, n := range hands {
		b.Totals.Names = append(b.Totals.Names, tally.Votes{Agree: n, Uncounted: 4 - n})
	}
	return b
}

func withAbstentions(b TotalsEntered, n int) TotalsEntered {
	b.Totals.Abstained = n
	return b
}

func init() {
	goldenRecords["every-rival"] = func(r *harness) {
		r.openHandsOnRivals(1).do(rivalHands(3, 2, 1, 0))
		r.declare("e1")
	}
	goldenRecords["every-rival-abstained"] = func(r *harness) {
		r.openHandsOnRivals(1).do(withAbstentions(rivalHands(3, 2, 1, 0), 1))
		r.declare("e1")
	}
	goldenRecords["every-rival-called"] = func(r *harness) {
		r.openHandsOnRivals(1).undo()
		office := r.m.Election("office").NewElection
		office.Rule.Method, office.Rule.Marks = RollCallVote, 1
		r.do(ElectionChanged{office}, NomineesOrdered{"office", []ID{"k3", "k1", "k2"}},
			RoundOpened{ID: "e2", Election: "office"})

		for i, choice := range []int{0, 0, 1, 2} {
			marks := make(tally.Marks, 3)
			marks[choice] = tally.Agree
			r.do(VoteCast{"e2", ID(fmt.Sprint("u", i+1)), marks})
		}
		r.wantRefusal(AnswerGiven{"e2", "u1", "k2", tally.Agree}, errOneAnswer)
		r.declare("e2")
	}
}

func TestRivalHands_VotesCastAreTheirSum(t *testing.T) {
	r := newHarness(t).openHandsOnRivals(1)
	r.wantRefusal(rivalHands(0, 2, 1, 0), ErrUncounted)
	r.wantRefusal(rivalHands(4, 2, 1, 0), ErrRange)
	r.wantRefusal(rivalHands(4, 3, 2, 0), ErrRange)
	r.do(rivalHands(3, 2, 1, 0))
	v := r.declare("e1")
	if n := v.Names[0]; !slices.Equal(v.Elected, []string{n.Name}) || n.Base != 3 || n.Needed != 2 {
		t.Errorf("the verdict is %+v", v)
	}
}

func TestRivalHands_AbstentionsMustFitVoters(t *testing.T) {
	r := newHarness(t).openHandsOnRivals(1)
	r.wantRefusal(withAbstentions(rivalHands(3, 2, 1, 0), 2), ErrRange)
	r.wantRefusal(withAbstentions(rivalHands(3, 2, 1, 0), -1), ErrRange)
	r.do(withAbstentions(rivalHands(3, 2, 1, 0), 1))
}

func TestRivalHands_NeedNumberVotingOnlyIfItMatters(t *testing.T) {
	r := newHarness(t).openHandsOnRivals(2)
	r.wantRefusal(rivalHands(0, 3, 2, 1), ErrUncounted) // two hands are a majority of three, but not of four
	r.do(rivalHands(0, 3, 1, 1), rivalHands(3, 3, 2, 1))
	if v := r.declare("e1"); len(v.Elected) != 2 {
		t.Errorf("the verdict is %+v", v)
	}
}

// nominateUnderValidPapers closes a list of three for a roll call. Its rule needs the given share of the
// valid ballot papers, and makes blank ones invalid.
func (r *harness) nominateUnderValidPapers(seats int, share tally.Fraction) NewElection {
	r.openHandsOnRivals(seats).undo()
	office := r.m.Election("office").NewElection
	office.Rule.Method, office.Rule.Threshold = RollCallVote, share
	office.Rule.Base, office.Rule.Blank = tally.Valid, tally.BlankInvalid
	r.do(ElectionChanged{office})
	return office
}

func TestUnopposedDeclared_AcceptsBaseOfEarlierRelease(t *testing.T) {
	r := newHarness(t)
	r.nominateUnderValidPapers(3, tally.Fraction{Num: 1, Den: 2})
	b := UnopposedDeclared{ID: "e2", Election: "office"}.withDerivedFields(r.m).(UnopposedDeclared)
	b.Rule.Base = tally.Valid
	r.do(b)
	if doubts := r.m.Doubts(); len(doubts) > 0 {
		t.Errorf("the record has the doubts %v", doubts)
	}
}

func TestDeriveBallotAgain_KeepsBaseOfEarlierRelease(t *testing.T) {
	r := newHarness(t)
	office := r.nominateUnderValidPapers(1, tally.Fraction{Num: 1, Den: 2})
	held := &Round{Rule: office.Rule.Rule, Candidates: r.m.Candidates(r.m.Election("office"))}
	for _, stored := range []*Rule{nil, &office.Rule} {
		b := r.m.deriveBallotAgain(RoundOpened{ID: "e2", Election: "office", Rule: stored}, held)
		if b.Rule.Base != tally.Valid || b.MostChoices != 0 {
			t.Errorf("the base is %s, with %d choices", b.Rule.Base, b.MostChoices)
		}
	}
}

func TestRevise_MajorityInPlaceOfMostVotesLeavesOutAbstainers(t *testing.T) {
	r := newHarness(t)
	office := r.nominateUnderValidPapers(1, tally.Fraction{Den: 1})
	r.do(RoundOpened{ID: "e2", Election: "office"})
	for i, marks := range []string{"1..", "1..", ".1.", "..."} {
		r.do(VoteCast{"e2", ID(fmt.Sprint("u", i+1)), parseMarks(t, marks)})
	}
	r.declare("e2")

	office.Rule.Threshold = tally.Fraction{Num: 1, Den: 2}
	r.revise(replacing(ElectionChanged{office}))
	if v := r.m.Round("e2").Verdict; len(v.Elected) != 1 || v.Names[0].Base != 3 {
		t.Errorf("the verdict is %+v", v)
	}
}

func TestIsEvenSplit_UsesVotesCastIfAttendanceIsUnknown(t *testing.T) {
	for each, want := range map[int]bool{40: false, 50: true} {
		v := tally.Verdict{Status: tally.Short, Open: 1, Votes: &tally.WeightResult{}}
		v.Votes.Returned = 100
		for i, votes := range []int{each, each, 100 - 2*each} {
			v.Names = append(v.Names, tally.NameResult{Name: fmt.Sprint(i), Agree: votes, Base: 100})
		}
		if got := (&Round{Method: Poll}).isEvenSplit(v); got != want {
			t.Errorf("%d each of 100: got %v", each, got)
		}
	}
}
