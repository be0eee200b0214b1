package meeting

import (
	"reflect"
	"slices"
	"testing"

	"thuky/meeting/tally"
)

// TestRound_StaysOpenDuringOtherBusiness covers the usual case in which tellers
// count in another room.
func TestRound_StaysOpenDuringOtherBusiness(t *testing.T) {
	r := newHarnessAt(t, "closed")
	r.do(ItemBegun{"i3"}, RoundOpened{ID: "r1", Election: "flag"}, PapersIssued{Round: "r1", Issued: 4})
	r.do(ItemBegun{"i4"}, SpeechBegun{"s2"})
	r.enterPapers("r1", "11.. 11..")
	motion := MotionRule()
	r.do(RoundOpened{ID: "r2", Question: "Kéo dài đến 17 giờ", Rule: &motion})
	r.wantRefusal(Closed{}, ErrSpeaking)
	r.do(SpeechEnded{"s2"}, TotalsEntered{"r2", handTotals(4, 0)})
	r.declare("r2")
	r.enterPapers("r1", "11.. 1..1")
	r.wantRefusal(Closed{}, ErrRoundsOpen)
	if open := r.m.OpenRounds(); len(open) != 1 || open[0].ID != "r1" {
		t.Fatalf("open rounds: %v", open)
	}
	r.declare("r1")
	if got := r.m.Round("r1"); got.Item != "i3" || r.m.Decision("r1").Item != "i3" {
		t.Errorf("the vote belongs to item %s, want i3, in which it opened", got.Item)
	}
	if d := r.m.Decision("r1"); d.Number != 3 { // after d1 and the motion
		t.Errorf("decision %d, want 3: decisions are numbered as they are made", d.Number)
	}
	r.do(Closed{})
	r.checkConsistent()
}

// TestPapersIssued_FixesVoters checks that later arrivals and departures change
// neither the base nor the voters.
func TestPapersIssued_FixesVoters(t *testing.T) {
	r := newHarnessAt(t, "closed")
	r.do(RoundOpened{ID: "r1", Election: "flag", Written: 1}, PapersIssued{Round: "r1", Issued: 5})
	r.do(UnitsMarked{[]ID{"u5"}, Present}, UnitsMarked{[]ID{"u1", "u2"}, Left})
	r.enterPapers("r1", "1... 1... 11.. 1... .1..")
	got := r.m.Round("r1")
	if got.Members != 5 || got.Present != 4 || got.Written != 1 || got.Voters() != 5 {
		t.Errorf("members %d, present %d, written %d, voters %d", got.Members, got.Present, got.Written, got.Voters())
	}
	v := r.declare("r1")
	elected := []string{"Văn phòng Bộ", "Vụ Tổ chức cán bộ"}
	if v.Names[0].Base != 4 || v.Names[0].Needed != 2 || !slices.Equal(v.Elected, elected) {
		t.Errorf("%+v", v)
	}
}

// TestNextRound_RunOffHasOnlyTiedCandidates repeats the run-off until the open
// seat is filled.
func TestNextRound_RunOffHasOnlyTiedCandidates(t *testing.T) {
	r := newHarnessAt(t, "tied")
	flag := r.m.Election("flag")
	next, err := r.m.NextRound(flag)
	want := []Candidate{{"n2", "Vụ Tổ chức cán bộ", "u2"}, {"n3", "Vụ Hợp tác quốc tế", "u3"}}
	if err != nil || next.Seats != 1 || !next.RunOff || !slices.Equal(next.Candidates, want) {
		t.Fatalf("%+v, %v", next, err)
	}
	r.wantRefusal(NominationsClosed{"state"}, ErrSourcePending)
	r.do(RoundOpened{ID: "r2", Election: "flag"}, PapersIssued{Round: "r2", Issued: 4})
	second := r.m.Round("r2")
	if second.Number != 2 || second.Rule.Quota != 1 || second.Rule.Marks != 1 || second.Present != 4 {
		t.Errorf("%+v", second)
	}
	r.enterPapers("r2", "1. 1. .1 .1")
	r.declare("r2")
	r.do(RoundOpened{ID: "r3", Election: "flag"}, PapersIssued{Round: "r3", Issued: 4})
	r.enterPapers("r3", ".1 .1 .1 11") // the last has more marks than there are seats
	if why := r.m.Round("r3").Invalid(r.m.Round("r3").Papers[3]); why != tally.ReasonOverMarked {
		t.Errorf("the fourth paper is invalid for %q", why)
	}
	r.declare("r3")
	if got := r.m.Winners(flag); !slices.Equal(got, []Candidate{{"n1", "Văn phòng Bộ", "u1"}, want[1]}) {
		t.Errorf("winners %v", got)
	}
	r.wantRefusal(RoundOpened{ID: "r4", Election: "flag"}, ErrNoSeats)
	if got := len(r.m.Election("state").Nominees); got != 2 {
		t.Errorf("%d winners are candidates of the other title", got)
	}
	r.checkConsistent()
}

func TestNextRound_UnfilledSeatsHaveAllUnelectedCandidates(t *testing.T) {
	r := newHarnessAt(t, "short")
	next, err := r.m.NextRound(r.m.Election("flag"))
	if err != nil {
		t.Fatal(err)
	}
	if next.RunOff || next.Seats != 1 || len(next.Candidates) != 3 || next.Candidates[0].ID != "n2" {
		t.Fatalf("%+v", next)
	}
}

// TestRoundVoided_CancelsDecision also holds the vote again with a different
// list.
func TestRoundVoided_CancelsDecision(t *testing.T) {
	r := newHarnessAt(t, "decided")
	if n := len(r.m.Election("state").Nominees); n != 2 {
		t.Fatalf("%d winners", n)
	}
	r.do(NominationsClosed{"state"}, RoundVoided{"r1", "In nhầm phiếu"})
	round, decision := r.m.Round("r1"), r.m.Decision("r1")
	if round.State != Void || round.VoidReason != "In nhầm phiếu" || len(round.Verdict.Elected) != 2 {
		t.Errorf("the voided vote should keep its declared verdict: %+v", round)
	}
	if decision.Struck != "In nhầm phiếu" || decision.Number != 2 {
		t.Errorf("%+v", decision)
	}
	if state := r.m.Election("state"); len(state.Nominees) != 0 || state.Closed {
		t.Errorf("the other title still draws %v", state.Nominees)
	}
	r.do(NominationsReopened{Election: "flag"}, NomineeRuled{"flag", "n4", Withdrawn, ""}, NominationsClosed{"flag"})
	r.do(RoundOpened{ID: "r2", Election: "flag"}, PapersIssued{Round: "r2", Issued: 4})
	if again := r.m.Round("r2"); again.Number != 2 || len(again.Candidates) != 3 || again.Rule.Quota != 2 {
		t.Errorf("%+v", again)
	}
	r.do(RoundVoided{"r2", "Lộ phiếu"})
	if ended := r.m.Round("r2").Ended; ended.IsZero() || len(r.m.Decisions) != 2 {
		t.Error("a vote that is voided while open should end without a decision")
	}
	r.do(RoundOpened{ID: "r3", Election: "flag"}, PapersIssued{Round: "r3", Issued: 4})
	r.enterPapers("r3", "11. 11. 11. 1.1")
	r.declare("r3")
	if d := r.m.Decision("r3"); d.Number != 3 {
		t.Errorf("decision %d: a struck number is not used again", d.Number)
	}
	r.checkConsistent()
}

func TestRoundVoided_CancelsDecisionOnMotion(t *testing.T) {
	r := newHarnessAt(t, "handed")
	r.declare("r1")
	r.do(RoundVoided{"r1", "Đếm nhầm"})
	if r.m.Decision("r1").Struck == "" {
		t.Error("the decision is still in force")
	}
	r.undo()
	if r.m.Decision("r1").Struck != "" || r.m.Round("r1").State != Declared {
		t.Error("the voiding was not undone")
	}
}

// TestRoundDeclared_RejectsMorePapersThanIssued checks that the count must be
// corrected first, even if the chair gives a reason.
func TestRoundDeclared_RejectsMorePapersThanIssued(t *testing.T) {
	r := newHarnessAt(t, "unbalanced")
	b, _ := r.m.Declare(r.m.Round("r1"), "Tổ kiểm phiếu đếm nhầm số phát ra")
	r.wantRefusal(b, ErrExtraPapers)
	r.undo()
	r.declare("r1")
}

func TestRoundDeclared_UnbalancedCountNeedsReason(t *testing.T) {
	r := newHarnessAt(t, "entered")
	r.do(PapersIssued{Round: "r1", Issued: 5}) // but there are only four voters
	round := r.m.Round("r1")
	b, err := r.m.Declare(round, "")
	if err != nil || b.Verdict.Balanced || !slices.Contains(b.Verdict.Problems, "issued>voters") {
		t.Fatalf("%+v, %v", b.Verdict, err)
	}
	r.wantRefusal(b, ErrUnbalanced)
	b.Reason = "Tổ kiểm phiếu đếm nhầm số phát ra"
	r.do(b)
	round = r.m.Round("r1")
	if round.Reason != b.Reason || round.State != Declared {
		t.Errorf("%+v", round)
	}
}

func TestPaperMended_KeepsPreviousEntries(t *testing.T) {
	r := newHarnessAt(t, "entered")
	r.do(PaperCorrected{Round: "r1", Paper: 2, Marks: parseMarks(t, "...."), Spoiled: "rách", Reason: "phiếu rách"},
		PaperCorrected{Round: "r1", Paper: 2, Marks: parseMarks(t, "1..."), Reason: "đọc lại"})
	p := r.m.Round("r1").Papers[1]
	want := Paper{Number: 2, Marks: parseMarks(t, "1..."), Corrections: []PaperCorrection{
		{Marks: parseMarks(t, "11.."), Reason: "phiếu rách"},
		{Marks: parseMarks(t, "...."), Spoiled: "rách", Reason: "đọc lại"},
	}}
	if !reflect.DeepEqual(p, want) {
		t.Errorf("%+v, want %+v", p, want)
	}
	r.checkConsistent()
}

// TestTotalsEntered_ForSecretVote also checks that the totals can be entered
// again until the result is declared.
func TestTotalsEntered_ForSecretVote(t *testing.T) {
	r := newHarnessAt(t, "item")
	r.do(ElectionAdded{
		NewElection{ID: "t9", Name: "Bằng khen", Official: "Bằng khen của Bộ trưởng", Rule: newRule(SecretTotals, 0)},
	})
	r.do(Nominated{"t9", NewNominee{ID: "n9", Name: "Nguyễn Văn A"}}, NominationsClosed{"t9"})
	r.do(RoundOpened{ID: "r9", Election: "t9"}, PapersIssued{Round: "r9", Issued: 4})
	round := r.m.Round("r9")
	r.wantRefusal(RoundDeclared{Round: "r9", Calculator: tally.Version}, ErrNoCount)
	r.wantRefusal(PaperSealed{Round: "r9", Marks: parseMarks(t, "1")}, ErrWrongMethod)
	totals := tally.Totals{Returned: 4, Valid: 3, Invalid: 1, Names: []tally.Votes{{Agree: 3}}}
	r.do(TotalsEntered{"r9", handTotals(1, 3)}, TotalsEntered{"r9", totals})
	v := r.declare("r9")
	if v.Names[0].Agree != 3 || v.Names[0].Base != 4 || !slices.Equal(v.Elected, []string{"Nguyễn Văn A"}) {
		t.Errorf("%+v", v)
	}
	got := r.m.Election("t9").OnPaper()
	if got != "Bằng khen của Bộ trưởng" || r.m.Election("flag").OnPaper() != "Cờ thi đua Ngành" {
		t.Errorf("on paper %q", got)
	}
	if !round.Counted() {
		t.Error("not counted")
	}
}
