package meeting

import (
	"fmt"
	"slices"
	"testing"
)

func init() {
	goldenRecords["every-motion-ending"] = func(r *harness) {
		r.beginWithOffices()
		r.do(motionOn("r1", "Mua máy"), newAmendment("r1", ""),
			ResultStated{Round: "a9", Word: WordCarried, Words: "vỗ tay tán thành"},
			MotionReworded{"r1", "Mua 02 máy"}, TotalsEntered{"r1", handTotals(2, 2)})
		r.do(CastingVoteAllowed{"r1"}, CastingVoteGiven{"r1", true})
		r.declare("r1")
		r.do(outcomeOf("r2", "Bãi bỏ việc mua máy", WordCarried), ReversalMoved{"r2", "r1", Rescinded},
			motionOn("r3", "Bãi bỏ việc mua máy"), ReversalMoved{"r3", "r2", Reconsidered},
			MotionEnded{"r3", NoDecision, "chuyển Ban Thường vụ"},
			motionOn("r4", "Bán xe"), MotionEnded{Round: "r4", State: NotPut}, Closed{Draft: true})
	}
	goldenRecords["every-motion-deferred"] = func(r *harness) {
		r.beginWithOffices()
		r.do(motionOn("r1", "Mua máy"), MotionEnded{"r1", PutOff, "để lại, chờ báo giá"}, Closed{Draft: true})
	}
	goldenRecords["every-motion-withdrawn"] = func(r *harness) {
		r.beginWithOffices()
		r.do(motionOn("r1", "Mua máy"), MotionEnded{"r1", Dropped, "xin rút vì thiếu báo giá"}, Closed{Draft: true})
	}
	sampleBodies = append(sampleBodies,
		func(*harness) Body { return MotionEnded{Round: "r1", State: NotPut} },
		func(*harness) Body { return MotionReworded{"r1", "Mua máy"} },
		func(r *harness) Body {
			r.tryNow(motionOn("r9", "Mua máy"))
			r.tryNow(TotalsEntered{"r9", handTotals(2, 2)})
			return CastingVoteAllowed{"r9"}
		},
		func(r *harness) Body {
			r.tryNow(outcomeOf("r8", "Mua máy", WordCarried))
			r.tryNow(motionOn("r9", "Mua máy"))
			return ReversalMoved{"r9", "r8", Reconsidered}
		})
	const ofElections = "   WrongMethod opened issued entered unbalanced recounting differing" +
		"   RoundClosed decided tied short settled voided"
	outcomeTable = append(outcomeTable,
		"motion-ended/1 Unknown   + hands asked   VotedOn handed called"+ofElections,
		"motion-reworded/1 Unknown   + hands handed called asked"+ofElections,
		"casting-vote-allowed/1 +   Unknown planned", "reversal-moved/1 +   Unknown planned")
	randomBodies["motion-ended/1"] = func(d generator) Body {
		return MotionEnded{Round: d.likelyOpenRound(), State: []RoundState{NotPut, NoDecision}[d.upTo(1)]}
	}
	randomBodies["motion-reworded/1"] = func(d generator) Body {
		return MotionReworded{d.likelyOpenRound(), fmt.Sprint("Mua ", d.upTo(9), " máy")}
	}
	randomBodies["casting-vote-allowed/1"] = func(d generator) Body { return CastingVoteAllowed{d.likelyOpenRound()} }
	randomBodies["reversal-moved/1"] = func(d generator) Body {
		b := ReversalMoved{Round: d.likelyOpenRound(), How: []Reversal{Reconsidered, Rescinded}[d.upTo(1)]}
		if decided := d.r.m.ReversibleMotions(); len(decided) > 0 {
			b.Of = decided[0].ID
		}
		return b
	}
}

func motionOn(id ID, words string) RoundOpened {
	return RoundOpened{ID: id, Question: words, Rule: new(MotionRule())}
}

func outcomeOf(id ID, words string, word ResultWord) ResultStated {
	return ResultStated{ID: id, Question: words, Word: word}
}

func TestMotionEnded_PostponesOnlyWithWords(t *testing.T) {
	r := newHarnessAt(t, "hands")
	r.wantRefusal(MotionEnded{Round: "r1", State: PutOff}, ErrEmpty)

	r.do(MotionEnded{"r1", PutOff, "chờ báo giá"})
	if got := r.m.Round("r1"); got.State != PutOff || got.EndedWith != "chờ báo giá" {
		t.Errorf("the motion is %s, with the words %q", got.State, got.EndedWith)
	}
}

func TestMotionReworded_LatestTextApplies(t *testing.T) {
	r := newHarnessAt(t, "hands")
	want := func(subject string, awaits bool) {
		t.Helper()
		got := r.m.Round("r1")
		if got.Subject != subject || got.AsMoved != "Thông qua báo cáo" || r.m.AwaitsFinalWords(got) != awaits {
			t.Errorf("the motion is %q, moved as %q, want %q", got.Subject, got.AsMoved, subject)
		}
	}
	r.openAmendment("a1", "")
	r.wantRefusal(MotionReworded{"r1", "Một"}, ErrAmendment)
	r.wantRefusal(MotionReworded{"a1", "Một"}, ErrWrongMethod)
	r.voteByHands("a1", 3, 1)
	want("Thông qua báo cáo", true)
	r.do(MotionReworded{"r1", "Một"})
	want("Một", false)
	r.openAmendment("a2", "Hai")
	r.voteByHands("a2", 3, 1)
	want("Hai", false)
	r.do(MotionReworded{"r1", "Ba"})
	r.voteByHands("r1", 3, 1)
	if got := r.m.Alterations(); got != nil {
		t.Errorf("rewording before the declaration is listed as %+v", got)
	}
	r.wantRefusal(MotionReworded{"r1", "Bốn"}, ErrRoundClosed)
	r.do(MotionCorrected{"r1", []TextCorrection{{"Ba", "Bốn"}}})
	want("Bốn", false)
	if got := r.m.Alterations(); len(got) != 1 || got[0].Was != "Ba" {
		t.Errorf("the correction is listed as %+v", got)
	}
	r.checkConsistent()
}

func TestReversalMoved_RescindsOnlyWhileCarried(t *testing.T) {
	r := newHarnessAt(t, "item")
	wantInForce := func(want bool) {
		t.Helper()
		if d, first := r.m.Decision("r1"), r.m.Round("r1"); (d.Struck == "") != want || !first.Carried() {
			t.Errorf("the decision is struck as %q, and its vote is %s", d.Struck, first.State)
		}
	}
	r.do(outcomeOf("r1", "Mua máy", WordCarried), motionOn("r2", "Bãi bỏ"), ReversalMoved{"r2", "r1", Rescinded})
	wantInForce(true)
	r.voteByHands("r2", 1, 3)
	wantInForce(true)
	r.do(motionOn("r3", "Bãi bỏ"), ReversalMoved{"r3", "r1", Rescinded})
	r.voteByHands("r3", 3, 1)
	wantInForce(false)
	r.do(motionOn("r4", "Khác"))
	r.wantRefusal(ReversalMoved{"r4", "r1", Reconsidered}, errNotStanding)
	r.wantRefusal(ReversalMoved{"r4", "r2", Rescinded}, errNothingToRescind)
	r.do(RoundVoided{"r3", "Đếm sót"})
	wantInForce(true)
	if changes := r.m.ResultChanges(); changes != nil {
		t.Errorf("business is listed as the corrections %+v", changes)
	}
	r.checkConsistent()
}

func TestReversalMoved_FollowsReversedRescission(t *testing.T) {
	for _, c := range []struct {
		words   string
		word    ResultWord
		how     Reversal
		inForce bool
	}{
		{"Bãi bỏ", WordLost, Reconsidered, true},
		{"Bãi bỏ", WordCarried, Reconsidered, false},
		{"Xem xét lại", WordCarried, Reconsidered, true},
		{"Thôi bãi bỏ", WordCarried, Rescinded, true},
	} {
		r := newHarnessAt(t, "item")
		r.do(outcomeOf("r1", "Mua máy", WordCarried),
			outcomeOf("r2", "Bãi bỏ", WordCarried), ReversalMoved{"r2", "r1", Rescinded},
			outcomeOf("r3", c.words, c.word), ReversalMoved{"r3", "r2", c.how})
		if struck := r.m.Decision("r1").Struck; (struck == "") != c.inForce {
			t.Errorf("after %+v, the first decision is struck as %q", c, struck)
		}
		r.checkConsistent()
	}
}

func TestReversalMoved_RestoresActionWithDecision(t *testing.T) {
	r := newHarnessAt(t, "item")
	r.do(outcomeOf("r1", "Mua máy", WordCarried), TaskGiven{ID: "t1", Decision: "r1", Owner: "Văn phòng"},
		outcomeOf("r2", "Bãi bỏ", WordCarried), ReversalMoved{"r2", "r1", Rescinded})
	if task := r.m.Task("r1"); task != nil {
		t.Errorf("the rescinded decision has the action %+v", task)
	}
	r.do(RoundVoided{"r2", "Đếm sót"})
	if task := r.m.Task("r1"); task == nil || task.Owner != "Văn phòng" {
		t.Errorf("the restored decision has the action %+v", task)
	}
	r.checkConsistent()
}

func TestReversalMoved_KeepsActionIfCarriedAgain(t *testing.T) {
	ends := func(id ID, word ResultWord) Body { return ResultStated{Round: id, Word: word} }
	carried, repeated := ends("r2", WordCarried), outcomeOf("r3", "Mua máy", WordCarried)
	for name, c := range map[string]struct {
		then   []Body
		holder ID // the decision that has the action in the end
	}{
		"carried":   {[]Body{carried}, "r2"},
		"lost":      {[]Body{ends("r2", WordLost)}, ""},
		"reworded":  {[]Body{MotionReworded{"r2", "Mua hai máy"}, carried}, "r2"},
		"corrected": {[]Body{MotionCorrected{"r2", []TextCorrection{{"Mua máy", "Mua máy in"}}}, carried}, "r2"},
		"postponed": {[]Body{MotionLeft{Round: "r2", State: PutOff}, repeated}, "r3"},
		"withdrawn": {[]Body{MotionLeft{Round: "r2", State: Dropped}, repeated}, "r3"},
		"void":      {[]Body{carried, RoundVoided{"r2", "Đếm sót"}, repeated}, "r3"},
		"twice":     {[]Body{carried, repeated, ReversalMoved{"r3", "r2", Reconsidered}}, "r3"},
		"separate":  {[]Body{ends("r2", WordLost), repeated}, ""},
		"lost, then carried": {
			[]Body{ends("r2", WordLost), repeated, ReversalMoved{"r3", "r2", Reconsidered}}, "r3",
		},
		"rescinded": {
			[]Body{carried, outcomeOf("r3", "Bãi bỏ", WordCarried), ReversalMoved{"r3", "r2", Rescinded}}, "",
		},
		"removed": {
			[]Body{carried, ActionStruck{"t1"}, motionOn("r3", "Bãi bỏ"), ReversalMoved{"r3", "r2", Rescinded}}, "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := newHarnessAt(t, "item")
			r.do(outcomeOf("r1", "Mua máy", WordCarried), TaskGiven{"t1", "r1", "Văn phòng", "Kế toán", "Quý I"})
			r.do(motionOn("r2", "Mua máy"), ReversalMoved{"r2", "r1", Reconsidered})
			r.do(c.then...)
			task := r.m.findAction("t1")
			if task != r.m.Task(c.holder) || (task == nil) != (c.holder == "") {
				t.Fatalf("the action is %+v, want it under %q", task, c.holder)
			}
			if task != nil && (task.Text != r.m.Round(c.holder).Subject || task.Owner+task.Due != "Văn phòngQuý I") {
				t.Errorf("the action is %+v", task)
			}
			r.checkConsistent()
		})
	}
}

func TestReversalMoved_GivesActionOnlyToSameWords(t *testing.T) {
	r := newHarnessAt(t, "item")
	r.do(outcomeOf("r1", "Mua máy", WordCarried), TaskGiven{ID: "t1", Decision: "r1", Owner: "Văn phòng"},
		outcomeOf("r2", "Xem xét lại", WordCarried), ReversalMoved{"r2", "r1", Reconsidered})
	if task := r.m.findAction("t1"); task != nil {
		t.Errorf("the motion to reconsider has the action %+v", task)
	}
	r.do(motionOn("r3", "Mua máy"))
	r.voteByHands("r3", 3, 1)
	if r.m.Task("r3") == nil {
		t.Error("the resolution has lost its action")
	}
	r.do(PollDemanded{Round: "r3"})
	if task := r.m.findAction("t1"); task != nil {
		t.Errorf("the action %+v does not wait for the poll", task)
	}
	r.checkConsistent()
}

// An earlier release dropped the action, and the secretary then assigned it again.
func TestTaskGiven_ReplacesInheritedAction(t *testing.T) {
	r := newHarnessAt(t, "item")
	r.do(outcomeOf("r1", "Mua máy", WordCarried), TaskGiven{ID: "t1", Decision: "r1", Owner: "Văn phòng"},
		ActionDone{"t1", true}, outcomeOf("r2", "Mua máy", WordCarried), ReversalMoved{"r2", "r1", Reconsidered},
		TaskGiven{ID: "t2", Decision: "r2", Owner: "Văn phòng"}, ActionDone{"t2", true})
	if r.m.findAction("t1") != nil || r.m.Task("r2").ID != "t2" {
		t.Errorf("the actions are %+v", r.m.Actions)
	}
	r.wantRefusal(TaskGiven{ID: "t3", Decision: "r2", Owner: "Kế toán"}, ErrTaken)
	r.checkConsistent()
}

func TestAlterations_ListDecisionsChangedAfterClose(t *testing.T) {
	r := newHarnessAt(t, "item")
	r.do(DecisionMade{"d2", "Mua máy"}, DecisionChanged{"d2", "Mua 02 máy"}, Closed{Draft: true})
	closing := r.m.Head().Seq
	r.do(DecisionChanged{"d2", "Mua 03 máy"}, DecisionStruck{"d1", "Ghi nhầm"})
	want := []Alteration{
		{Kind: DecisionRemoved, Seq: closing, Subject: "Thông qua chương trình"},
		{Kind: DecisionReworded, Seq: closing, Subject: "Mua 03 máy", Was: "Mua 02 máy", Now: "Mua 03 máy"},
	}
	if got := r.m.Alterations(); !slices.Equal(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
	r.do(ConfidentialitySet{Item: "i2", Confidential: true})
	if got := r.m.Alterations()[1]; got != (Alteration{Kind: DecisionReworded, Seq: closing}) {
		t.Errorf("a confidential decision is listed as %+v", got)
	}
}
