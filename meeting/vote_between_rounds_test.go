package meeting

import (
	"slices"
	"testing"

	"thuky/meeting/tally"
)

func init() {
	goldenRecords["every-reopened-list"] = func(r *harness) {
		r.voteOnHead(1, half, evenSplit)
		r.do(NominationsReopened{Title: "head"}, Nominated{"head", NewNominee{ID: "n4", Unit: "u4"}},
			NominationsClosed{"head"}, RoundOpened{ID: "r2", Title: "head"}, PapersIssued{Round: "r2", Issued: 4})
		r.enterPapers("r2", "0001 0001 0001 1000")
		r.declare("r2")
	}
	goldenRecords["rejected-name"] = func(r *harness) {
		r.rejectSoleCandidate()
		r.do(NominationsReopened{Title: "office", DropsRejected: true},
			Nominated{"office", NewNominee{ID: "k2", Unit: "u2"}}, NominationsClosed{"office"},
			UnopposedDeclared{ID: "e2", Title: "office"})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body {
		return NominationsReopened{Title: "flag", BetweenRounds: true}
	})
	outcomeTable = append(outcomeTable, "nominations-reopened/2 ListFrozen"+
		"   NominationsOpen planned idle item undone speaking held"+
		"   + closed voided tied short hands handed called asked")
	randomBodies["nominations-reopened/2"] = func(d generator) Body {
		return NominationsReopened{Title: d.title(), BetweenRounds: true}
	}
}

// An earlier release would report version 1 as damaged there, instead of as newer.
func TestNominationsReopened_BetweenRoundsHasOwnVersion(t *testing.T) {
	r := newHarness(t)
	r.voteOnHead(1, half, evenSplit)
	if e := r.doBackdated(NominationsReopened{Title: "head"}, r.now); e.Kind != "nominations-reopened/2" {
		t.Errorf("between rounds, the event is %s", e.Kind)
	}
	r.do(NominationsClosed{"head"}, RoundVoided{"r1", "Đếm sót"})
	if e := r.doBackdated(NominationsReopened{Title: "head"}, r.now); e.Kind != "nominations-reopened/1" {
		t.Errorf("before any round, the event is %s", e.Kind)
	}
}

// rejectSoleCandidate votes down "k1", the only candidate for one seat, by three hands to one.
func (r *harness) rejectSoleCandidate() *Title {
	rule := Rule{Method: ShowOfHands, Rule: tally.Default(tally.Cast)}
	rule.Quota = 1
	hands := handsOfFour("e1")
	hands.Totals.Names = []tally.Votes{{Agree: 1, Disagree: 3}}

	r.beginWithFourPresent()
	r.do(TitleAdded{NewTitle{ID: "office", Name: "Phó Trưởng Cụm", Rule: rule, Office: DeputyOffice}},
		Nominated{"office", NewNominee{ID: "k1", Unit: "u1"}}, NominationsClosed{"office"},
		RoundOpened{ID: "e1", Title: "office"}, hands)
	r.declare("e1")
	return r.m.Title("office")
}

func TestNominationsReopened_DropsRejectedName(t *testing.T) {
	reopen, closeList := NominationsReopened{Title: "office", DropsRejected: true}, NominationsClosed{"office"}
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
		"earlier release": {[]Body{NominationsReopened{Title: "office"}, other, closeList}, []ID{"k1", "k2"}},
	} {
		r := newHarness(t)
		office := r.rejectSoleCandidate()
		r.do(c.bodies...)
		next, err := r.m.NextRound(r.m.Title(office.ID))
		if !slices.EqualFunc(next.Candidates, c.want, func(x Candidate, id ID) bool { return x.ID == id }) {
			t.Errorf("%s: the candidates are %v, %v; want %v", name, next.Candidates, err, c.want)
		}
		r.checkConsistent()
	}
}

var mostVotes = tally.Fraction{Num: 0, Den: 1}

// tieForSecondAward gives all three candidates a first award, and then declares a tie between "n1"
// and "n2" for a second award that draws on it.
func (r *harness) tieForSecondAward() *Title {
	r.voteOnHead(3, mostVotes, "111 111 111 111")
	rule := newRule(SecretPapers, 1)
	rule.Threshold = mostVotes
	r.do(TitleAdded{NewTitle{ID: "second", Name: "Cờ Mẫu", Rule: rule, From: "head"}}, NominationsClosed{"second"},
		RoundOpened{ID: "r2", Title: "second"}, PapersIssued{Round: "r2", Issued: 4})
	r.enterPapers("r2", evenSplit)
	r.declare("r2")
	return r.m.Title("second")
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
		NominationsClosed{"head"}, RoundOpened{ID: "r3", Title: "head"})
	if lost := r.m.UnqualifiedWinners(second); len(lost) != 1 {
		t.Errorf("the unqualified winners are %v", lost)
	}
}

func TestNextRound_SettledSeatStaysFilledAfterReopening(t *testing.T) {
	r := newHarness(t)
	head := r.voteOnHead(1, half, evenSplit)
	r.do(NominationsReopened{Title: "head"}, RoundSettled{ID: "s", Round: "r1", Way: ChairWay, Chosen: []ID{"n2"}},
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
		PaperMended{Round: "r1", Paper: 4, Marks: marks, Reason: "Nhập nhầm"})
	r.declare("r1")
}

func TestAfter_PostponedTieCarriesRemainingSeats(t *testing.T) {
	for every, want := range map[Period]int{Monthly: 1, Yearly: 2} { // a year later, every term has ended
		r := newHarness(t)
		r.voteOnHead(2, half, "110 110 101 101")
		r.do(ElectionsPostponed{ID: "p1", Titles: []ID{"head"}}, Closed{})
		r.m.Info.Form.Every = every
		elections, _, _ := nextMeetingBuilder{last: r.m, newID: r.newID}.nextElections()
		if len(elections) != 1 || elections[0].Rule.Quota != want {
			t.Errorf("every %q: the next elections are %+v, want %d seats", every, elections, want)
		}
	}
}
