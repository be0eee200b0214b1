package meeting

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting/tally"
)

func reopen(round ID) CountReopened { return CountReopened{round, "Gõ nhầm"} }

func (r *harness) mend(round ID, paper int, marks string) {
	r.t.Helper()
	r.do(PaperCorrected{Round: round, Paper: paper, Marks: parseMarks(r.t, marks), Reason: "Gõ nhầm"})
}

// recordCorrectedCounts corrects the figures of an election during the meeting,
// and the outcome of a motion after the close.
func recordCorrectedCounts(r *harness) {
	r.beginWithFourPresent().holdElection(1, "", "1.. 1.. 1.. .1.")
	r.do(openMotion("r1", ShowOfHands))
	r.voteByHands("r1", 3, 1)
	r.do(reopen("e1"))
	r.mend("e1", 4, "..1")
	r.declare("e1")
	r.do(Closed{Draft: true}, reopen("r1"))
	r.voteByHands("r1", 1, 3)
	r.do(MinutesSigned{})
}

func init() {
	goldenRecords["every-corrected-count"] = recordCorrectedCounts
	sampleBodies = append(sampleBodies, func(*harness) Body { return reopen("r1") })
	sentinels["NotDeclared"] = errNotDeclared
	outcomeTable = append(outcomeTable, "count-reopened/1 Unknown   + decided tied short settled finishing"+
		"   NotDeclared opened issued entered unbalanced recounting differing voided hands handed called asked")
	randomBodies["count-reopened/1"] = func(d generator) Body { return CountReopened{d.round(), d.text()} }
}

func TestCountReopened_CorrectsEveryMethodWithTheSameVoters(t *testing.T) {
	issue := PapersIssued{Round: "r1", Issued: 4}
	yes, no := tally.Marks{tally.Agree}, tally.Marks{tally.Disagree}
	paper := func(marks tally.Marks) Body { return PaperSealed{Round: "r1", Marks: marks} }
	for name, c := range map[string]struct {
		count      []Body
		correction Body
	}{
		"papers": {
			[]Body{openMotion("r1", SecretPapers), issue, paper(yes), paper(yes), paper(yes), paper(no)},
			PaperCorrected{Round: "r1", Paper: 2, Marks: no, Reason: "Gõ nhầm"},
		},
		"totals": {
			[]Body{openMotion("r1", SecretTotals), issue, TotalsEntered{"r1", handTotals(3, 1)}},
			TotalsEntered{"r1", handTotals(1, 3)},
		},
		"hands": {
			[]Body{openMotion("r1", ShowOfHands), TotalsEntered{"r1", handTotals(3, 1)}},
			TotalsEntered{"r1", handTotals(1, 3)},
		},
		"roll call": {
			[]Body{
				openMotion("r1", RollCallVote),
				VoteCast{"r1", "u1", yes},
				VoteCast{"r1", "u2", yes},
				VoteCast{"r1", "u3", no},
				VoteCast{"r1", "u4", yes},
			},
			AnswerGiven{"r1", "u4", "r1", tally.Disagree},
		},
		"poll": {
			[]Body{
				openWeighted("r1", ShowOfHands, tally.Present), cardVoted(3, Split{Against: 1}),
				RemainingVotesAssigned{"r1", "r1", tally.Agree},
			},
			cardVoted(4, Split{Against: 1}),
		},
		"consensus": {[]Body{openMotion("r1", Consensus), ConsensusAsked{"r1", true}}, ConsensusAsked{"r1", false}},
	} {
		t.Run(name, func(t *testing.T) {
			r := newHarnessWithPresent(t, "u1", "u2", "u3", "u4")
			r.do(c.count...)
			first := r.declare("r1")
			was := *r.m.Round("r1")
			r.do(UnitsMarked{[]ID{"u4"}, Left}, reopen("r1"), UnitsMarked{[]ID{"u5"}, Present},
				InterestDeclared{Unit: "u1", Item: "i1"}, c.correction)
			r.declare("r1")
			now := r.m.Round("r1")
			if !was.Carried() || now.Carried() || !now.Ended.Equal(was.Ended) || len(r.m.Rounds) != 1 {
				t.Fatalf("after the correction: %+v", now)
			}
			if !slices.Equal(now.Electorate, was.Electorate) || now.Members != was.Members {
				t.Errorf("the voters are %v of %d, want %v", now.Electorate, now.Members, was.Electorate)
			}
			correction := now.CountCorrections[0]
			recount, _ := correction.Before.Count()
			if !correction.ChangedOutcome || !slices.Equal(recount.Names, first.Names) {
				t.Errorf("the first count is now %+v, want %+v", recount, first)
			}
			r.checkConsistent()
		})
	}
}

func TestCountReopened_RefusesAnswerOfLatecomer(t *testing.T) {
	r := newHarnessAt(t, "called")
	r.declare("r1")
	r.do(UnitsMarked{[]ID{"u5"}, Present}, reopen("r1"))
	r.wantRefusal(AnswerGiven{"r1", "u5", "r1", tally.Agree}, ErrUnitAway)
}

func TestCountReopened_AllowedUntilSigning(t *testing.T) {
	r := newHarnessAt(t, "finishing")
	r.do(reopen("r1"))
	r.wantRefusal(MinutesSigned{}, errCorrectionPending)
	r.mend("r1", 4, "1.1.")
	r.declare("r1")
	if c := r.m.Round("r1").CountCorrections[0]; !c.AfterClose || c.ChangedOutcome {
		t.Errorf("%+v", c)
	}
	r.wantRefusal(PaperCorrected{Round: "r1", Paper: 4, Marks: parseMarks(t, "1..1"), Reason: "Nhầm"}, ErrMeetingClosed)
	r.do(MinutesSigned{})
	r.wantRefusal(reopen("r1"), ErrMeetingClosed)
}

func TestCountReopened_AllowsNothingElseOnTheVote(t *testing.T) {
	r := newHarnessAt(t, "decided")
	r.do(UnitsMarked{[]ID{"u5"}, Present}, reopen("r1"))
	for _, b := range []Body{RoundVoided{"r1", "Nhầm"}, PaperHanded{"r1", "u5"}, Closed{}} {
		r.wantRefusal(b, errCorrectionPending)
	}
}

func TestCountReopened_LeavesNoTraceIfNothingChanges(t *testing.T) {
	r := newHarnessAt(t, "settled")
	r.do(DecisionMade{"d9", "Họp hằng quý"})
	before := r.snapshot()
	r.do(reopen("r1"))
	r.undo()
	wantSameState(t, r.m, before)
	r.redo()
	r.declare("r1")
	wantSameState(t, r.m, before)
}

func TestCountReopened_NamesTheVoteThatDependsOnIt(t *testing.T) {
	for want, hold := range map[string]func(r *harness) ID{
		"Phó Trưởng Cụm (round 2)": func(r *harness) ID {
			r.holdElection(1, "", "1.. 1.. .1. .1.")
			r.do(RoundOpened{ID: "later", Election: "office"})
			return "e1"
		},
		"Cờ thi đua Chính phủ": func(r *harness) ID {
			r.do(Nominated{"flag", NewNominee{ID: "n1", Unit: "u1"}}, NominationsClosed{"flag"},
				RoundOpened{ID: "e1", Election: "flag"}, PapersIssued{Round: "e1", Issued: 4})
			r.enterPapers("e1", "1 1 1 1")
			r.declare("e1")
			r.do(NominationsClosed{"state"}, RoundOpened{ID: "later", Election: "state"})
			return "e1"
		},
		"Thủ quỹ": func(r *harness) ID {
			office := r.holdElection(1, "", "1.. 1.. 1.. .1.")
			r.do(ElectionAdded{NewElection{ID: "next", Name: "Thủ quỹ", Rule: office.Rule, Office: DeputyOffice}},
				Nominated{"next", NewNominee{ID: "n1", Unit: "u1"}},
				Nominated{"next", NewNominee{ID: "n2", Unit: "u2"}})
			r.do(r.m.EventToWithdrawWinnersOf(office), NominationsClosed{"next"},
				RoundOpened{ID: "later", Election: "next"})
			return "e1"
		},
		"thêm later": func(r *harness) ID {
			r.do(openMotion("r1", ShowOfHands))
			r.openAmendment("a1", "Mua hai máy")
			r.voteByHands("a1", 1, 3)
			r.openAmendment("later", "Mua ba máy")
			return "a1"
		},
	} {
		r := newHarness(t).beginWithFourPresent()
		first := hold(r)
		refusal, _ := errors.AsType[*Refusal](r.m.Check(reopen(first), r.now))
		relies := refusal != nil && errors.Is(refusal, errLaterVoteRelies)
		if !relies || !strings.Contains(fmt.Sprint(refusal.Details), want) {
			t.Fatalf("the refusal is %v, want one that names %q", refusal, want)
		}
		r.do(RoundVoided{"later", "Sửa lần trước"}, reopen(first))
	}
}

func TestCountReopened_CorrectsAmendmentUntilMotionIsCounted(t *testing.T) {
	r := newAmendedMotion(t)
	r.voteByHands("a1", 3, 1)
	r.do(reopen("a1"))
	r.voteByHands("a1", 1, 3)
	if motion := r.m.Round("r1"); motion.Subject != motion.AsMoved {
		t.Errorf("the motion reads %q", motion.Subject)
	}
	r.do(TotalsEntered{"r1", handTotals(3, 1)})
	r.wantRefusal(reopen("a1"), errLaterVoteRelies)
}

func TestCountReopened_RefusesStatedResult(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	r.do(ResultStated{ID: "r1", Question: "Mua máy", Word: WordCarried})
	r.wantRefusal(reopen("r1"), errNothingCounted)
}

func TestCountCorrection_KeepsDecisionNumberAndDropsActionOfLostMotion(t *testing.T) {
	r := newHarnessAt(t, "hands")
	r.voteByHands("r1", 3, 1)
	number := r.m.Decision("r1").Number
	r.do(TaskGiven{ID: "task", Decision: "r1", Owner: "Văn phòng Bộ"}, reopen("r1"), DecisionMade{"d9", "Họp lại"})
	r.voteByHands("r1", 4, 0)
	if got := idsOf(r.m.Decisions); !slices.Equal(got, []ID{"d1", "r1", "d9"}) || r.m.Task("r1") == nil {
		t.Fatalf("the decisions are %v, and the action is %v", got, r.m.Task("r1"))
	}
	r.do(reopen("r1"))
	r.voteByHands("r1", 1, 3)
	if r.m.Decision("r1").Number != number || r.m.Decision("d9").Number != number+1 || r.m.Task("r1") != nil {
		t.Errorf("%s", summarizeState(r.m))
	}
}

func TestCountCorrection_KeepsSettlementOnlyWhileTheTieRemains(t *testing.T) {
	r := newHarnessAt(t, "settled")
	flag := r.m.Election("flag")
	r.do(reopen("r1"))
	r.mend("r1", 1, ".1..")
	r.declare("r1")
	r.wantWinners(flag, "n1", "n3")
	r.do(reopen("r1"))
	r.mend("r1", 4, "11..")
	r.declare("r1")
	r.wantWinners(flag, "n1", "n2")
	if got := idsOf(r.m.Election("state").Nominees); r.m.Round("r1").Settlement != nil || !slices.Contains(got, "n2") {
		t.Errorf("the next award has the nominees %v after %+v", got, r.m.Round("r1").Settlement)
	}
}

// correctPapers reopens the vote e1, corrects the ballot papers that differ from the given
// ones, and declares the result again.
func (r *harness) correctPapers(papers string) {
	r.t.Helper()
	r.do(reopen("e1"))
	for i, marks := range strings.Fields(papers) {
		if !slices.Equal(r.m.Round("e1").Papers[i].Marks, parseMarks(r.t, marks)) {
			r.mend("e1", i+1, marks)
		}
	}
	r.declare("e1")
}

func TestCountCorrection_ReportsChangedOutcomeAndLapsedDecision(t *testing.T) {
	lot := []Body{RoundSettled{ID: "lot", Round: "e1", Way: Lot, Chosen: []ID{"k1"}, Reason: "Hòa", Witnesses: "An"}}
	decline := []Body{SeatDeclined{Round: "e1", Nominee: "k1", Then: NextInVotes}}
	for name, c := range map[string]struct {
		was, now        string // the last line is "Re-open nominations"
		decided         []Body
		changed, lapsed bool
		reopensList     bool
	}{
		"two papers swapped": {was: "1... 1... .1..", now: ".1.. 1... 1..."},
		"the same tie":       {was: "1... .1.. 1... .1..", now: "1... .1.. .... ....", decided: lot},
		"others are tied":    {was: "1... .1..", now: "1... ..1.", decided: lot, changed: true, lapsed: true},
		"the same runner-up": {was: "1... 1... .1.. 1...", now: "1... 1... .1.. ....", decided: decline},
		"a rejected runner-up": {
			was: "1... 1... .1.. 1...", now: "1... 1... .1.. ...1", decided: decline, changed: true, lapsed: true,
		},
		"all are rejected":    {was: "1...", now: "...1", changed: true, reopensList: true},
		"rejected, not blank": {was: "....", now: "...1", changed: true, reopensList: true},
		"no longer rejected":  {was: "...1", now: "1...", changed: true},
	} {
		t.Run(name, func(t *testing.T) {
			r := newHarness(t).beginWithFourPresent()
			office := r.holdElection(1, Reopen, c.was)
			r.do(c.decided...)
			r.correctPapers(c.now)
			got := r.m.Round("e1").CountCorrections
			if len(got) != 1 || got[0].ChangedOutcome != c.changed || got[0].Lapsed != c.lapsed {
				t.Errorf("the corrections are %+v", got)
			}
			if office.Closed == c.reopensList || r.m.Decision("e1").Struck != "" {
				t.Errorf("nominations closed: %t; the decision is %+v", office.Closed, r.m.Decision("e1"))
			}
		})
	}
}

func TestCountCorrection_IsNotedIfOutcomeStays(t *testing.T) {
	yes, no := tally.Marks{tally.Agree}, tally.Marks{tally.Disagree}
	poll := []Body{
		openWeighted("r1", ShowOfHands, tally.Present), cardVoted(1, Split{For: 1}), cardVoted(2, Split{Against: 1}),
		RemainingVotesAssigned{"r1", "r1", tally.Agree},
	}
	for name, c := range map[string]struct{ count, correction []Body }{
		"other totals": {
			[]Body{openMotion("r1", ShowOfHands), TotalsEntered{"r1", handTotals(3, 1)}},
			[]Body{TotalsEntered{"r1", handTotals(4, 0)}},
		},
		"answers swapped": {
			[]Body{openMotion("r1", RollCallVote), VoteCast{"r1", "u1", yes}, VoteCast{"r1", "u2", no}},
			[]Body{VoteCast{"r1", "u1", no}, VoteCast{"r1", "u2", yes}},
		},
		"cards swapped": {poll, []Body{cardVoted(1, Split{Against: 1}), cardVoted(2, Split{For: 1})}},
	} {
		r := newHarness(t).beginWithFourPresent()
		r.do(c.count...)
		r.declare("r1")
		r.do(reopen("r1"))
		r.do(c.correction...)
		r.declare("r1")
		if got := r.m.Round("r1").CountCorrections; len(got) != 1 || got[0].ChangedOutcome {
			t.Errorf("%s: the corrections are %+v", name, got)
		}
	}
}

func TestCountReopened_WaitsOnlyForVotesThatRelyOnAmendment(t *testing.T) {
	for name, c := range map[string]struct {
		later []Body
		want  error
	}{
		"the motion is postponed": {[]Body{MotionLeft{Round: "r1", State: PutOff}}, errLaterVoteRelies},
		"its papers are issued":   {[]Body{PapersIssued{Round: "r1", Issued: 4}}, errLaterVoteRelies},
		"another motion is put":   {[]Body{openMotion("r2", ShowOfHands)}, nil},
		"an election opens":       {[]Body{RoundOpened{ID: "r2", Election: "flag"}}, nil},
	} {
		r := newHarnessAt(t, "closed")
		r.do(openMotion("r1", SecretPapers))
		r.openAmendment("a1", "Mua hai máy")
		r.voteByHands("a1", 3, 1)
		r.openAmendment("a2", "Mua ba máy")
		r.do(MotionLeft{Round: "a2", State: Dropped})
		r.do(c.later...)
		if err := r.m.Check(reopen("a1"), r.now); !errors.Is(err, c.want) {
			t.Errorf("%s: got %v, want %v", name, err, c.want)
		}
	}
}

func TestCountReopened_IgnoresUnrelatedVotes(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	r.do(openMotion("r1", ShowOfHands))
	r.voteByHands("r1", 3, 1)
	r.nominateFour("flag")
	r.dropWinnerFromNextElection(strings.Clone)
	r.do(RoundOpened{ID: "award", Election: "flag"}, PapersIssued{Round: "award", Issued: 4})
	r.enterPapers("award", ".11. .11. .11. .11.") // the dropped nominee wins nothing here
	r.declare("award")
	r.do(RoundOpened{ID: "later", Election: "next"}, openMotion("r2", ShowOfHands))
	for _, id := range []ID{"r1", "award"} {
		if err := r.m.Check(reopen(id), r.now); err != nil {
			t.Errorf("%s: %v", id, err)
		}
	}
}

func TestCountCorrection_NeverSeatsWinnerWhoDeclined(t *testing.T) {
	for _, c := range []struct {
		paper   int
		marks   string
		winners []ID
	}{
		{4, "..1", []ID{"k3"}}, // another runner-up
		{3, "..1", nil},        // two runners-up tie
		{1, ".1.", nil},        // the winner now ties
	} {
		r := newHarness(t).beginWithFourPresent()
		office := r.holdElection(1, "", "1.. 1.. 1.. .1.")
		r.do(SeatDeclined{Round: "e1", Nominee: "k1", Then: NextInVotes}, Closed{Draft: true}, reopen("e1"))
		r.mend("e1", c.paper, c.marks)
		r.declare("e1")
		r.wantWinners(office, c.winners...)
		if correction := r.m.Round("e1").CountCorrections[0]; !correction.ChangedOutcome || !correction.Lapsed {
			t.Errorf("paper %d: %+v", c.paper, correction)
		}
	}
}

func TestCountCorrection_KeepsDeclineWhenAnotherSeatChanges(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	office := r.holdElection(2, "", "11. 1.. 1.. 1..")
	r.do(SeatDeclined{Round: "e1", Nominee: "k1", Then: NewBallot}, reopen("e1"))
	r.mend("e1", 1, "1.1")
	r.declare("e1")
	r.wantWinners(office, "k3")
	if next, err := r.m.NextRound(office); err != nil || next.Seats != 1 || r.m.Round("e1").CountCorrections[0].Lapsed {
		t.Errorf("the next round is %+v, %v", next, err)
	}
}

func TestCountCorrection_KeepsSettlementWhenAnotherSeatChanges(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	rule := secretBallotRule(0, 1, false, tally.Valid)
	rule.Quota, rule.Marks = 2, 2
	r.do(ElectionAdded{NewElection{ID: "office", Name: "Ủy viên", Rule: rule, Office: DeputyOffice}})
	r.nominateFour("office")
	r.holdRound("e1", "1.1. 1..1 .... ....")
	r.do(RoundSettled{ID: "s", Round: "e1", Way: ChairWay, Chosen: []ID{"office4"}, Reason: "Kết luận"}, reopen("e1"))
	r.mend("e1", 1, ".11.")
	r.mend("e1", 2, ".1.1")
	r.declare("e1")
	r.wantWinners(r.m.Election("office"), "office2", "office4")
}

func TestCountCorrection_KeepsLevelDecisionOnOtherCandidates(t *testing.T) {
	r := newHarness(t)
	r.gradeWithTie()
	r.do(LevelsDecided{"g", []CandidateLevel{{"k1", 1}, {"k2", 2}}, "Có sáng kiến"},
		LevelsDecided{"g", []CandidateLevel{{"k3", 4}}, "Bị kỷ luật"}, reopen("g"))
	for paper := 1; paper <= 3; paper++ {
		r.do(PaperCorrected{Round: "g", Paper: paper, Marks: levelMarks("1123"), Reason: "Gõ nhầm"})
	}
	r.declare("g")
	if got := r.m.Round("g").CandidateGrades(); !slices.Equal(got, []int{2, 2, 4, 3}) {
		t.Errorf("the levels are %v", got)
	}
	if !r.m.Round("g").CountCorrections[0].Lapsed {
		t.Error("the decision on the tie has not lapsed")
	}
}

func TestCountCorrection_DropsLevelDecisionOnRegradedCandidate(t *testing.T) {
	r := newHarness(t)
	r.gradeWithTie()
	r.do(LevelsDecided{"g", []CandidateLevel{{"k3", 4}}, "Bị kỷ luật"}, reopen("g"))
	for paper := 1; paper <= 3; paper++ {
		r.do(PaperCorrected{Round: "g", Paper: paper, Marks: levelMarks("1132"), Reason: "Gõ nhầm"})
	}
	r.declare("g")
	if got := r.m.Round("g").CandidateGrades(); got[2] != 3 {
		t.Errorf("the levels are %v", got)
	}
}

func TestCountCorrection_ChangesOutcomeOfVoteThatOnlyReportsFigures(t *testing.T) {
	r := newHarness(t)
	recordGrading(r)
	figures := [][]int{{1, 0, 3}, {1, 2, 0}, {0, 1, 3}, {0, 2, 2}}
	r.do(reopen("t"),
		TotalsEntered{"t", tally.Totals{Returned: 4, Valid: 4, Names: make([]tally.Votes, 4), Figures: figures}})
	r.declare("t")
	if !r.m.Round("t").CountCorrections[0].ChangedOutcome {
		t.Error("a candidate lost the confidence of the meeting, but the outcome is the same")
	}
}

func TestCountCorrection_IsNotAChangeOfMindInRollCall(t *testing.T) {
	yes, no := tally.Marks{tally.Agree}, tally.Marks{tally.Disagree}
	r := newHarness(t).beginWithFourPresent()
	r.do(openMotion("r1", RollCallVote), VoteCast{"r1", "u1", yes}, VoteCast{"r1", "u2", yes})
	r.declare("r1")
	r.do(reopen("r1"), VoteCast{"r1", "u1", no}, AnswerGiven{"r1", "u2", "r1", tally.Disagree})
	r.declare("r1")
	for _, v := range r.m.Round("r1").Votes {
		if v.Changes != 0 {
			t.Errorf("%s changed their answer", v.Unit)
		}
	}
}

// dropWinnerFromNextElection elects u1, and withdraws them from the election "next",
// for which they were nominated under the given name.
func (r *harness) dropWinnerFromNextElection(typed func(winner string) string) {
	office := r.holdElection(1, "", "1.. 1.. 1.. .1.")
	r.do(ElectionAdded{NewElection{ID: "next", Name: "Thủ quỹ", Rule: office.Rule, Office: DeputyOffice}},
		Nominated{"next", NewNominee{ID: "n1", Name: typed(r.m.Unit("u1").Name)}},
		Nominated{"next", NewNominee{ID: "n2", Unit: "u2"}})
	r.do(r.m.EventToWithdrawWinnersOf(office), NominationsClosed{"next"})
}

func TestCountReopened_RecognisesDroppedWinnerInOtherSpelling(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	r.dropWinnerFromNextElection(strings.ToUpper)
	r.do(RoundOpened{ID: "later", Election: "next"})
	r.wantRefusal(reopen("e1"), errLaterVoteRelies)
}

func TestCountReopened_KeepsWinnerDroppedWhenAnotherVoteIsVoided(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	r.dropWinnerFromNextElection(strings.Clone)
	r.do(reopen("e1"), RoundOpened{ID: "later", Election: "next"}, RoundVoided{"later", "Mở nhầm"})
	r.declare("e1")
	if got := idsOf(r.m.Candidates(r.m.Election("next"))); !slices.Equal(got, []ID{"n2"}) {
		t.Errorf("the candidates are %v", got)
	}
}

func TestCountCorrection_AddsNoDecisionIfDeclarationNamesNone(t *testing.T) {
	r := newHarnessAt(t, "decided")
	want := idsOf(r.m.Decisions)
	r.do(reopen("r1"))
	declared, _ := r.m.Declare(r.m.Round("r1"), "")
	declared.Decision = ""
	r.do(declared)
	if got := idsOf(r.m.Decisions); !slices.Equal(got, want) {
		t.Errorf("the decisions are %v, want %v", got, want)
	}
}

func TestCountCorrection_CorrectsBothCounts(t *testing.T) {
	r := newHarnessAt(t, "recounting")
	r.recountPapers("1..1")
	r.do(RecountEnded{"r1"})
	r.declare("r1")
	r.do(reopen("r1"))
	r.mend("r1", 4, "1.1.")
	if v := r.declare("r1"); v.Names[2].Agree != 1 {
		t.Errorf("%+v", v)
	}
}

func TestCountCorrection_ChangesOnlyReopenedPartsOfCombinedPaper(t *testing.T) {
	r := newHarness(t)
	countCombinedPaper(r)
	r.declare("r1")
	r.declare("r2")
	both := PaperCorrected{Round: "r2", Paper: 1, Marks: marksFromLetters("dad"), Reason: "Gõ nhầm"}
	r.do(reopen("r2"))
	r.wantRefusal(both, ErrPartDeclared)
	r.do(reopen("r1"), both)
	r.declare("r2")
	r.declare("r1")
	if got := idsOf(r.m.Decisions); !slices.Equal(got, []ID{"r1", "r2"}) {
		t.Errorf("the decisions are %v", got)
	}
	for _, part := range r.m.Rounds {
		if len(part.CountCorrections) != 1 {
			t.Errorf("%s has the corrections %+v", part.ID, part.CountCorrections)
		}
	}
}

func TestPublic_HidesCorrectionOfConfidentialVote(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	r.do(ConfidentialitySet{Item: "i2", Confidential: true}, ItemBegun{"i2"}, openMotion("r1", ShowOfHands))
	r.voteByHands("r1", 3, 1)
	r.do(ItemBegun{"i3"})
	wantHidden := func() {
		t.Helper()
		public := r.m.Public()
		namesVote := func(s Step) bool { return r.m.RoundOf(s.Body) != nil }
		if strings.Contains(dumpJSON(public), reopen("").Reason) || slices.ContainsFunc(public.InForce(), namesVote) {
			t.Fatalf("the public view is\n%s", dumpJSON(public))
		}
	}
	r.do(reopen("r1"))
	wantHidden()
	r.voteByHands("r1", 1, 3)
	wantHidden()
}

// TestCountCorrection_InvariantsUnderRandomEvents mixes corrections with the events that
// follow from a result, and with changes of attendance.
func TestCountCorrection_InvariantsUnderRandomEvents(t *testing.T) {
	kinds := []string{
		"count-reopened/1", "count-reopened/1", "paper-mended/1", "paper-mended/1", "round-declared/2",
		"round-declared/2", "totals-entered/1", "answer-given/1", "round-settled/1", "round-voided/1", "round-opened/5",
		"seat-declined/1", "units-marked/1", "decision-made/1", "undone/1", "redone/1",
	}
	rapid.Check(t, func(t *rapid.T) {
		d := newGeneratorAt(t, []string{"decided", "tied", "short", "settled", "handed", "called", "finishing"})
		for range 30 {
			_, _ = d.tryRandomEvent(kinds)
			for _, r := range d.r.m.Rounds {
				d.checkRoundInvariants(r)
				if c := r.Reopened; c != nil && (r.State != Open || !slices.Equal(r.Electorate, c.Before.Electorate)) {
					t.Fatalf("the reopened vote is %+v", r)
				}
			}
		}
		numbers := map[int]bool{}
		for _, decision := range d.r.m.allDecisions() {
			if decision.Number > 0 && numbers[decision.Number] {
				t.Fatalf("two decisions have the number %d", decision.Number)
			}
			numbers[decision.Number] = true
		}
		d.r.checkConsistent()
	})
}

func init() {
	goldenRecords["every-vote-change"] = func(r *harness) {
		r.beginWithFourPresent().nominateFour("flag")
		r.do(RoundOpened{ID: "r1", Election: "flag"}, PapersIssued{Round: "r1", Issued: 4})
		r.enterPapers("r1", "11.. 1.1. 1..1 1...")
		r.do(SeatsChanged{"r1", 3})
		r.declare("r1")
		left := r.m.Contenders(r.m.Election("flag"))
		r.do(CandidateWithdrew{Round: "r1", Candidate: left[0].ID, Reason: "Bận việc"},
			NextRoundChosen{"r1", []ID{left[1].ID}})
		r.do(RoundOpened{ID: "r2", Election: "flag", Reason: "Còn chỉ tiêu"}, TotalsChosen{"r2"})
	}
	sampleBodies = append(sampleBodies,
		func(*harness) Body { return TotalsChosen{"r1"} },
		func(*harness) Body { return SeatsChanged{"r1", 3} },
		func(*harness) Body { return CandidateWithdrew{Round: "r1", Candidate: "n3"} },
		func(*harness) Body { return CandidateWithdrew{Round: "r1", Candidate: "n3", Ineligible: true} },
		func(*harness) Body { return NextRoundChosen{"r1", []ID{"n2", "n3"}} })
	sentinels["PapersEntered"] = errPapersEntered
	const (
		motions, counted = " Unknown   WrongMethod hands handed called asked",
			" entered unbalanced recounting differing"
		open    = motions + "   RoundClosed decided tied short settled voided"
		between = motions + "   + tied short   ListFrozen decided settled voided opened issued" + counted
	)
	outcomeTable = append(outcomeTable, "candidate-withdrew/1"+between, "candidate-withdrew/2"+between,
		"next-round-chosen/1"+between,
		"totals-chosen/1"+open+"   + opened issued   PapersEntered"+counted,
		"seats-changed/1"+open+"   NoCount opened issued   +"+counted)
	randomBodies["totals-chosen/1"] = func(d generator) Body { return TotalsChosen{d.round()} }
	randomBodies["seats-changed/1"] = func(d generator) Body { return SeatsChanged{d.round(), d.upTo(4)} }
	randomBodies["candidate-withdrew/1"] = func(d generator) Body {
		return CandidateWithdrew{Round: d.round(), Candidate: d.nominee(d.election()), Reason: d.text()}
	}
	randomBodies["candidate-withdrew/2"] = func(d generator) Body {
		return CandidateWithdrew{Round: d.round(), Candidate: d.nominee(d.election()), Ineligible: true}
	}
	randomBodies["next-round-chosen/1"] = func(d generator) Body {
		return NextRoundChosen{d.round(), []ID{d.nominee(d.election())}}
	}
}

func TestSeatsChanged_KeepsPapersValid(t *testing.T) {
	r := newHarnessAt(t, "entered")
	r.wantRefusal(SeatsChanged{"r1", 2}, ErrNoChange)
	r.wantRefusal(SeatsChanged{"r1", 0}, ErrRange)
	r.wantRefusal(SeatsChanged{"r1", 5}, ErrRange)
	r.do(SeatsChanged{"r1", 1})
	if v := r.declare("r1"); v.Valid != 4 || len(v.Elected) != 1 || r.m.Election("flag").Rule.Quota != 1 {
		t.Errorf("the verdict is %+v", v)
	}
}

func TestNextRound_FollowsWithdrawalAndChoice(t *testing.T) {
	r := newHarnessAt(t, "tied")
	want := func(ids ...ID) {
		t.Helper()
		if next, err := r.m.NextRound(r.m.Election("flag")); err != nil || !slices.Equal(idsOf(next.Candidates), ids) {
			t.Errorf("the next round has %v, want %v: %v", next.Candidates, ids, err)
		}
	}
	r.wantRefusal(CandidateWithdrew{Round: "r1", Candidate: "n1"}, ErrListFrozen) // a winner
	r.do(CandidateWithdrew{Round: "r1", Candidate: "n2"})
	want("n3")
	r.wantRefusal(RoundSettled{ID: "d2", Round: "r1", Way: ChairWay, Chosen: []ID{"n2"}}, ErrUnknown)
	r.wantRefusal(NextRoundChosen{"r1", []ID{"n2", "n4"}}, ErrListFrozen)
	r.do(NextRoundChosen{"r1", []ID{"n4", "n3"}})
	want("n3", "n4")
}

func TestCandidateWithdrew_KeepsConfidentialReasonSecret(t *testing.T) {
	r := newHarnessAt(t, "tied")
	r.do(ItemBegun{"i3"}, ConfidentialitySet{Item: "i3", Confidential: true},
		CandidateWithdrew{Round: "r1", Candidate: "n3", Reason: "Bị ốm"})
	public, whole := r.m.Public().Round("r1").Withdrawals[0], r.m.Round("r1").Withdrawals[0]
	if public.Reason != "" || whole.Reason != "Bị ốm" {
		t.Errorf("the public reason is %q, and the recorded one %q", public.Reason, whole.Reason)
	}
}

func TestSeatsChanged_RefusesToRevalueCumulativePaper(t *testing.T) {
	for name, seats := range map[string]int{"the paper becomes invalid": 1, "it has unused votes": 3} {
		r := newHarness(t)
		beginShareholdersMeeting(r)
		r.nominateFour("board")
		r.do(RoundOpened{ID: "r1", Election: "board"}, PapersIssued{"r1", 4, 950})
		r.do(PaperSealed{Round: "r1", Marks: make(tally.Marks, 4), PaperVotes: r.card("r1", 1, 600, 400, 0, 0)})
		if err := r.m.Check(SeatsChanged{"r1", seats}, r.now); !errors.Is(err, errSeatsGiveVotes) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestCandidateWithdrew_LeavesNewBallotForDeclinedSeat(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	office := r.holdElection(1, "", "1.. 1.. 1.. .1.")
	r.do(SeatDeclined{Round: "e1", Nominee: "k1", Then: NewBallot}, CandidateWithdrew{Round: "e1", Candidate: "k2"})
	if got := idsOf(r.m.Contenders(office)); !slices.Equal(got, []ID{"k3"}) {
		t.Errorf("the contenders are %v", got)
	}
	if r.m.WithdrewBetweenRounds(r.m.Election("flag"), "k2") {
		t.Error("the candidate withdrew from another list too")
	}
}

func TestRoundSettled_IgnoresScoreOfWithdrawnCandidate(t *testing.T) {
	r := newHarnessAt(t, "idle")
	for i, member := range []ID{"u1", "u2", "u3"} {
		r.do(ScoresEntered{Scores: []Score{{member, "c1", CrossChecked, pointsPtr(Points(7000 - 1000*i))}}})
	}
	office := r.holdElection(1, "", "1.. .1. ..1 ...")
	r.wantRefusal(settleWith("e1", HigherScore, "k2")(r), ErrScoreOrder)
	r.do(CandidateWithdrew{Round: "e1", Candidate: "k1"})
	r.wantRefusal(settleWith("e1", HigherScore, "k3")(r), ErrScoreOrder)
	r.do(settleWith("e1", HigherScore, "k2")(r))
	r.wantWinners(office, "k2")
}
