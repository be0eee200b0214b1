package meeting

import (
	"fmt"
	"slices"
	"testing"

	"thuky/meeting/ballot"
	"thuky/meeting/tally"
	"thuky/meeting/tally/ranked"
)

func exclusionLot(round ID, drawn string, among ...string) LotDrawn {
	draw := ballot.Draw{Purpose: string(ranked.Exclusion), Among: among}
	return LotDrawn{
		Round: round, Draw: draw, Drawn: drawn, By: "Lê Văn Mẫu", Witnesses: "Tổ kiểm phiếu",
	}
}

// enterRankedPapers opens an instant run-off among A, B and C, and enters four
// ballot papers. B and C are tied for exclusion.
func (r *harness) enterRankedPapers() *harness {
	rule := secretBallotRule(1, 2, true, tally.Valid)
	rule.Quota, rule.Paper = 1, ranked.Paper
	r.beginWithFourPresent().
		do(ElectionAdded{NewElection{ID: "office", Name: "Thủ quỹ", Rule: rule, Office: DeputyOffice}})
	for i, name := range []string{"A", "B", "C"} {
		r.do(Nominated{"office", NewNominee{ID: ID(fmt.Sprint("k", i+1)), Name: name}})
	}
	r.do(NominationsClosed{"office"}, RoundOpened{ID: "e1", Election: "office"}, PapersIssued{Round: "e1", Issued: 4})
	r.enterPapers("e1", "[1].. [1].[2] [2][1]. ..[1]")
	return r
}

func recordRankedCount(r *harness) {
	r.enterRankedPapers().do(exclusionLot("e1", "B", "B", "C"))
	r.declare("e1")
	r.do(Closed{})
}

func TestLotDrawn_ComesBeforeDeclaration(t *testing.T) {
	r := newHarness(t).enterRankedPapers()
	early, _ := r.m.Declare(r.m.Round("e1"), "")
	r.wantRefusal(early, ErrLotFirst)

	lot := exclusionLot("e1", "B", "B", "C")
	r.wantRefusal(exclusionLot("e1", "A", "A", "B"), ErrNoTie)
	r.wantRefusal(exclusionLot("e1", "A", "B", "C"), ErrUnknown)
	r.wantRefusal(LotDrawn{Round: "e1", Lot: lot.Lot, By: lot.By}, ErrWitness)
	r.wantRefusal(LotDrawn{Round: "e1", Lot: lot.Lot, Witnesses: lot.Witnesses}, ErrEmpty)
	r.do(lot)
	r.wantRefusal(exclusionLot("e1", "C", "B", "C"), ErrNoTie) // a lot is drawn once
	r.declare("e1")
	r.wantWinners(r.m.Election("office"), "k1")
	if round := r.m.Round("e1"); !round.ResultDependsOnLot(round.Lots[0]) {
		t.Error("the result does not use the lot")
	}
	r.checkConsistent()
}

func TestLotDrawn_IsIgnoredAfterCorrectionRemovesTie(t *testing.T) {
	r := newHarness(t).enterRankedPapers()
	r.do(exclusionLot("e1", "B", "B", "C"))
	r.do(PaperCorrected{Round: "e1", Paper: 4, Marks: parseMarks(t, "[1].."), Reason: "đọc nhầm"})
	r.declare("e1")
	if round := r.m.Round("e1"); round.ResultDependsOnLot(round.Lots[0]) {
		t.Error("the result uses a lot for a tie that no longer exists")
	}
}

func TestSeatDeclined_RankedCountHasNoRunnerUp(t *testing.T) {
	r := newHarness(t).enterRankedPapers()
	r.do(exclusionLot("e1", "B", "B", "C"))
	r.declare("e1")
	r.wantRefusal(SeatDeclined{Round: "e1", Nominee: "k1", Then: NextInVotes}, ErrNobodyNext)
}

func init() {
	goldenRecords["every-ineligible"] = func(r *harness) {
		r.voteOnHead(2, tally.Fraction{Num: 1, Den: 2}, "110 110 101 101")
		r.do(CandidateWithdrew{Round: "r1", Candidate: "n3", Reason: "chưa đủ năm công tác", Ineligible: true},
			SeatDeclined{Round: "r1", Nominee: "n1", Then: StaysOpen, Ineligible: true}, Closed{})
	}
}

// voteOnHead declares a ballot of four voters on three candidates, under a rule that needs more
// than the given share of those present.
func (r *harness) voteOnHead(seats int, share tally.Fraction, papers string) *Election {
	s, election := defaultSetup(), officeElection("head", "Ban Mẫu")
	election.Rule.Base, election.Rule.Threshold, election.Rule.Strict = tally.Present, share, true
	election.Rule.Quota, election.Rule.Marks = seats, seats
	s.Elections = []NewElection{election}
	r.do(Created{s}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
	for _, n := range []string{"1", "2", "3"} {
		r.do(Nominated{"head", NewNominee{ID: ID("n" + n), Unit: ID("u" + n)}})
	}
	r.do(NominationsClosed{"head"}, RoundOpened{ID: "r1", Election: "head"}, PapersIssued{Round: "r1", Issued: 4})
	r.enterPapers("r1", papers)
	r.declare("r1")
	return r.m.Election("head")
}

var half = tally.Fraction{Num: 1, Den: 2}

const evenSplit = "100 100 010 010"

func TestNextChoices_EvenSplitCanBeSettledWithoutReason(t *testing.T) {
	r := newHarness(t)
	if ways := r.m.NextChoices(r.voteOnHead(1, half, evenSplit)).Ways; !slices.Contains(ways, Lot) {
		t.Fatalf("the ways are %v", ways)
	}
	r.do(RoundSettled{ID: "s", Round: "r1", Way: ChairWay, Chosen: []ID{"n2"}})
	r.wantWinners(r.m.Election("head"), "n2")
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
	r.do(RoundOpened{ID: "r2", Election: "head"}.By(r.m, ShowOfHands))
	if got := r.m.Round("r2").Method; got != ShowOfHands || r.m.Election("head").Rule.Method != SecretPapers {
		t.Errorf("the second round is by %s", got)
	}
}

func TestNominationsReopened_BetweenRoundsAddsCandidate(t *testing.T) {
	r := newHarness(t)
	r.voteOnHead(2, half, "110 110 101 101")
	r.do(NominationsReopened{Election: "head"}, NominationsClosed{"head"})
	if ways := r.m.NextChoices(r.m.Election("head")).Ways; !slices.Contains(ways, Lot) {
		t.Errorf("with the same list, the ways are %v", ways)
	}
	r.do(NominationsReopened{Election: "head"}, Nominated{"head", NewNominee{ID: "n4", Unit: "u4"}},
		NomineeRuled{"head", "n3", Ineligible, "thiếu hồ sơ"}, NominationsClosed{"head"})
	r.wantRefusal(RoundSettled{ID: "s", Round: "r1", Way: ChairWay, Chosen: []ID{"n3"}}, ErrNoTie)
	r.do(RoundOpened{ID: "r2", Election: "head"})
	second := r.m.Round("r2")
	if c := second.Candidates; second.Rule.Quota != 1 || len(c) != 2 || c[0].ID != "n2" || c[1].ID != "n4" {
		t.Errorf("%v stand for %d seats", c, second.Rule.Quota)
	}
	r.wantRefusal(NominationsReopened{Election: "head"}, ErrListFrozen)
}

func TestSeatDeclined_SecondAwardFollowsFirst(t *testing.T) {
	r := newHarness(t)
	r.voteOnHead(2, tally.Fraction{Num: 0, Den: 1}, "110 110 110 101")
	r.do(ElectionAdded{NewElection{ID: "second", Name: "Cờ Mẫu", Rule: newRule(SecretPapers, 1), From: "head"}},
		SeatDeclined{Round: "r1", Nominee: "n2", Then: NextInVotes}, NominationsClosed{"second"},
		RoundOpened{ID: "r2", Election: "second"}, PapersIssued{Round: "r2", Issued: 4})
	r.enterPapers("r2", "01 01 01 01")
	r.declare("r2")
	r.wantWinners(r.m.Election("second"), "n3")
	r.do(SeatDeclined{Round: "r1", Nominee: "n3", Then: StaysOpen})
	if lost := r.m.UnqualifiedWinners(r.m.Election("second")); len(lost) != 1 || lost[0].ID != "n3" {
		t.Errorf("the unqualified winners are %v", lost)
	}
	r.do(SeatDeclined{Round: "r2", Nominee: "n3", Then: StaysOpen})
	r.wantWinners(r.m.Election("second"))
}

// holdElection holds and declares a most-votes election with three candidates
// and the given ballot papers.
func (r *harness) holdElection(seats int, line Nobody, papers string) *Election {
	rule := secretBallotRule(0, 1, false, tally.Valid)
	rule.Quota, rule.Marks, rule.Nobody = seats, seats, line
	r.do(ElectionAdded{NewElection{ID: "office", Name: "Phó Trưởng Cụm", Rule: rule, Office: DeputyOffice}})
	for i, u := range []ID{"u1", "u2", "u3"} {
		r.do(Nominated{"office", NewNominee{ID: ID(fmt.Sprint("k", i+1)), Unit: u}})
	}
	r.do(NominationsClosed{"office"})
	r.holdRound("e1", papers)
	return r.m.Election("office")
}

func (r *harness) holdRound(id ID, papers string) {
	r.do(RoundOpened{ID: id, Election: "office"}, PapersIssued{Round: id, Issued: 4})
	r.enterPapers(id, papers)
	r.declare(id)
}

func (r *harness) beginWithFourPresent() *harness {
	r.do(Created{defaultSetup()}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
	return r
}

func (r *harness) wantWinners(e *Election, want ...ID) {
	r.t.Helper()
	var got []ID
	for _, c := range r.m.Winners(e) {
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
	r.wantRefusal(NomineeRuled{Election: "office", Nominee: "k1", Standing: Withdrawn}, ErrListFrozen)
	r.wantRefusal(RoundOpened{ID: "e2", Election: "office"}, ErrNominationsOpen)
	r.do(NomineeRuled{Election: "office", Nominee: "k3", Standing: Withdrawn}, NominationsClosed{"office"})
	r.wantRefusal(UnopposedDeclared{ID: "e2", Election: "office"}, ErrWrongMethod)
	r.holdRound("e2", "1. 1. .1 .1") // a tie with nobody is not enough
	r.wantWinners(office, "k1")
	r.do(RoundSettled{ID: "s", Round: "e2", Way: LeaveOpen, Reason: "Không còn ai"})
	r.wantRefusal(Nominated{"office", NewNominee{ID: "k4", Unit: "u4"}}, ErrListFrozen)

	r = newHarness(t).beginWithFourPresent()
	r.wantWinners(r.holdElection(1, NoneOfThese, "1... ...1 ...1 ...1"))
	r.wantRefusal(Nominated{"office", NewNominee{ID: "k4", Unit: "u4"}}, ErrListFrozen) // until they are reopened
	r.do(NominationsReopened{Election: "office"})
}

func TestRoundOpened_ReplayRequiresNobodyLine(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	rule := r.holdElection(1, NoneOfThese, "1... ...1 ...1 ...1").Rule
	for _, candidates := range [][]Candidate{nil, {{ID: "k1", Name: "A"}}} {
		opened := RoundOpened{ID: "e2", Election: "office", Rule: &rule, Candidates: candidates}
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
		r.do(ElectionAdded{
			NewElection{ID: id, Name: "Chức " + string(id), Rule: rule, Office: DeputyOffice, Shared: true},
		},
			Nominated{id, NewNominee{ID: id + "1", Unit: "u1"}}, NominationsClosed{id})
	}
	r.do(RoundOpened{ID: "ra", Election: "a", With: []RoundOpened{{ID: "rb", Election: "b"}}},
		PapersIssued{Round: "ra", Issued: 4})
	r.enterPapers("ra", ".11. .11. .11. 1..1")
	r.declare("ra")
	r.declare("rb")
	a, b := r.m.Election("a"), r.m.Election("b")
	r.wantWinners(a)
	r.wantWinners(b, "b1")
	if a.Closed || !b.Closed {
		t.Errorf("the lists are closed: %v and %v", a.Closed, b.Closed)
	}
}

func init() {
	goldenRecords["every-reopened-list"] = func(r *harness) {
		r.voteOnHead(1, half, evenSplit)
		r.do(NominationsReopened{Election: "head"}, Nominated{"head", NewNominee{ID: "n4", Unit: "u4"}},
			NominationsClosed{"head"}, RoundOpened{ID: "r2", Election: "head"}, PapersIssued{Round: "r2", Issued: 4})
		r.enterPapers("r2", "0001 0001 0001 1000")
		r.declare("r2")
	}
	goldenRecords["rejected-name"] = func(r *harness) {
		r.rejectSoleCandidate()
		r.do(NominationsReopened{Election: "office", DropsRejected: true},
			Nominated{"office", NewNominee{ID: "k2", Unit: "u2"}}, NominationsClosed{"office"},
			UnopposedDeclared{ID: "e2", Election: "office"})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body {
		return NominationsReopened{Election: "flag", BetweenRounds: true}
	})
	outcomeTable = append(outcomeTable, "nominations-reopened/2 ListFrozen"+
		"   NominationsOpen planned idle item undone speaking held"+
		"   + closed voided tied short hands handed called asked")
	randomBodies["nominations-reopened/2"] = func(d generator) Body {
		return NominationsReopened{Election: d.election(), BetweenRounds: true}
	}
}

// An earlier release would report version 1 as damaged there, instead of as newer.
func TestNominationsReopened_BetweenRoundsHasOwnVersion(t *testing.T) {
	r := newHarness(t)
	r.voteOnHead(1, half, evenSplit)
	if e := r.doBackdated(NominationsReopened{Election: "head"}, r.now); e.Kind != "nominations-reopened/2" {
		t.Errorf("between rounds, the event is %s", e.Kind)
	}
	r.do(NominationsClosed{"head"}, RoundVoided{"r1", "Đếm sót"})
	if e := r.doBackdated(NominationsReopened{Election: "head"}, r.now); e.Kind != "nominations-reopened/1" {
		t.Errorf("before any round, the event is %s", e.Kind)
	}
}

// rejectSoleCandidate votes down "k1", the only candidate for one seat, by three hands to one.
func (r *harness) rejectSoleCandidate() *Election {
	rule := Rule{Method: ShowOfHands, Rule: tally.Default(tally.Cast)}
	rule.Quota = 1
	hands := handsOfFour("e1")
	hands.Totals.Names = []tally.Votes{{Agree: 1, Disagree: 3}}

	r.beginWithFourPresent()
	r.do(ElectionAdded{NewElection{ID: "office", Name: "Phó Trưởng Cụm", Rule: rule, Office: DeputyOffice}},
		Nominated{"office", NewNominee{ID: "k1", Unit: "u1"}}, NominationsClosed{"office"},
		RoundOpened{ID: "e1", Election: "office"}, hands)
	r.declare("e1")
	return r.m.Election("office")
}

func TestNominationsReopened_DropsRejectedName(t *testing.T) {
	reopen, closeList := NominationsReopened{Election: "office", DropsRejected: true}, NominationsClosed{"office"}
	other := Nominated{"office", NewNominee{ID: "k2", Unit: "u2"}}
	again := Nominated{"office", NewNominee{ID: "k3", Unit: "u1"}}
	for name, c := range map[string]struct {
		bodies []Body
		want   []ID
	}{
		"new name":        {[]Body{reopen, other, closeList}, []ID{"k2"}},
		"nominated again": {[]Body{reopen, other, again, closeList}, []ID{"k2", "k3"}},
		"nobody added":    {[]Body{reopen, closeList}, []ID{"k1"}},
		"vote cancelled":  {[]Body{reopen, other, closeList, RoundVoided{"e1", "Đếm sót"}}, []ID{"k1", "k2"}},
		"earlier release": {[]Body{NominationsReopened{Election: "office"}, other, closeList}, []ID{"k1", "k2"}},
	} {
		r := newHarness(t)
		office := r.rejectSoleCandidate()
		r.do(c.bodies...)
		next, err := r.m.NextRound(r.m.Election(office.ID))
		if !slices.EqualFunc(next.Candidates, c.want, func(x Candidate, id ID) bool { return x.ID == id }) {
			t.Errorf("%s: the candidates are %v, %v; want %v", name, next.Candidates, err, c.want)
		}
		r.checkConsistent()
	}
}

var mostVotes = tally.Fraction{Num: 0, Den: 1}

// tieForSecondAward gives all three candidates a first award, and then declares a tie between "n1"
// and "n2" for a second award that draws on it.
func (r *harness) tieForSecondAward() *Election {
	r.voteOnHead(3, mostVotes, "111 111 111 111")
	rule := newRule(SecretPapers, 1)
	rule.Threshold = mostVotes
	r.do(ElectionAdded{NewElection{ID: "second", Name: "Cờ Mẫu", Rule: rule, From: "head"}},
		NominationsClosed{"second"},
		RoundOpened{ID: "r2", Election: "second"}, PapersIssued{Round: "r2", Issued: 4})
	r.enterPapers("r2", evenSplit)
	r.declare("r2")
	return r.m.Election("second")
}

// Earlier releases kept such a candidate in the second vote, so stored records have these events.
func TestContenders_AcceptEventsOnCandidateWhoLostFirstAward(t *testing.T) {
	for _, stored := range []Body{
		CandidateWithdrew{Round: "r2", Candidate: "n1"}, NextRoundChosen{"r2", []ID{"n1", "n3"}},
	} {
		r := newHarness(t)
		second := r.tieForSecondAward()
		r.do(SeatDeclined{Round: "r1", Nominee: "n1", Then: StaysOpen}, stored)
		if next, err := r.m.NextRound(second); err != nil || indexByID(next.Candidates, "n1") >= 0 {
			t.Errorf("after %T, the next round is %+v, %v", stored, next, err)
		}
		r.checkConsistent()
	}
}

func TestNextChoices_NoTieBreakForCandidateWhoLostFirstAward(t *testing.T) {
	r := newHarness(t)
	second := r.tieForSecondAward()
	r.do(SeatDeclined{Round: "r1", Nominee: "n1", Then: StaysOpen})
	if ways := r.m.NextChoices(second).Ways; slices.Contains(ways, Lot) {
		t.Errorf("the ways are %v", ways)
	}
	r.do(CandidateWithdrew{Round: "r2", Candidate: "n1"},
		RoundSettled{ID: "s", Round: "r2", Way: ChairWay, Chosen: []ID{"n2"}})
	r.wantWinners(second, "n2")
}

func TestUnqualifiedWinners_NamedWhileFirstAwardIsRefilled(t *testing.T) {
	r := newHarness(t)
	second := r.tieForSecondAward()
	r.do(RoundSettled{ID: "s", Round: "r2", Way: ChairWay, Chosen: []ID{"n1"}},
		SeatDeclined{Round: "r1", Nominee: "n1", Then: NewBallot}, Nominated{"head", NewNominee{ID: "n4", Unit: "u4"}},
		NominationsClosed{"head"}, RoundOpened{ID: "r3", Election: "head"})
	if lost := r.m.UnqualifiedWinners(second); len(lost) != 1 {
		t.Errorf("the unqualified winners are %v", lost)
	}
}

func TestNextRound_SettledSeatStaysFilledAfterReopening(t *testing.T) {
	r := newHarness(t)
	head := r.voteOnHead(1, half, evenSplit)
	r.do(NominationsReopened{Election: "head"}, RoundSettled{ID: "s", Round: "r1", Way: ChairWay, Chosen: []ID{"n2"}},
		SeatDeclined{Round: "r1", Nominee: "n2", Then: NewBallot})
	if next, err := r.m.NextRound(head); err != nil || next.Seats != 1 {
		t.Errorf("the next round is for %d seats, want 1; %v", next.Seats, err)
	}
}

// Stored records have such corrections, and their seat must stay settled.
func TestCountReopened_KeepsSeatLeftOpenIfNobodyPasses(t *testing.T) {
	r := newHarness(t)
	r.voteOnHead(1, half, evenSplit)
	r.do(RoundSettled{ID: "s", Round: "r1", Way: LeaveOpen, Reason: "Để trống"})
	r.moveLastVoteToThirdCandidate()
	if got := r.m.Round("r1"); got.Settlement == nil || got.CountCorrections[0].ChangedOutcome {
		t.Errorf("the settlement is %+v after the corrections %+v", got.Settlement, got.CountCorrections)
	}
}

func TestCountReopened_DropsTieBreakIfTieIsGone(t *testing.T) {
	r := newHarness(t)
	head := r.voteOnHead(1, half, evenSplit)
	r.do(RoundSettled{ID: "s", Round: "r1", Way: ChairWay, Chosen: []ID{"n2"}})
	r.moveLastVoteToThirdCandidate()
	r.wantWinners(head)
}

// moveLastVoteToThirdCandidate corrects the last ballot paper of "r1".
func (r *harness) moveLastVoteToThirdCandidate() {
	marks := tally.Marks{tally.None, tally.None, tally.Agree}
	r.do(CountReopened{Round: "r1", Reason: "Nhập nhầm"},
		PaperCorrected{Round: "r1", Paper: 4, Marks: marks, Reason: "Nhập nhầm"})
	r.declare("r1")
}

func TestNextMeeting_PostponedTieCarriesRemainingSeats(t *testing.T) {
	for every, want := range map[Period]int{Monthly: 1, Yearly: 2} { // a year later, every term has ended
		r := newHarness(t)
		r.voteOnHead(2, half, "110 110 101 101")
		r.do(ElectionsPostponed{ID: "p1", Elections: []ID{"head"}}, Closed{})
		r.m.Info.Settings.Every = every
		elections, _, _ := nextMeetingBuilder{last: r.m, newID: r.newID}.nextElections()
		if len(elections) != 1 || elections[0].Rule.Quota != want {
			t.Errorf("every %q: the next elections are %+v, want %d seats", every, elections, want)
		}
	}
}
