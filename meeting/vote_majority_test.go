package meeting

import (
	"testing"

	"thuky/meeting/tally"
)

func threeQuartersCast(round ID) MajorityChanged {
	return MajorityChanged{Round: round, Threshold: tally.Fraction{Num: 3, Den: 4}, Base: tally.Cast, Special: true}
}

func motionOfCast(id ID) RoundOpened {
	return RoundOpened{ID: id, Question: "Mua bàn", Rule: &Rule{Method: ShowOfHands, Rule: tally.Default(tally.Cast)}}
}

func handsOfFour(round ID, names ...tally.Votes) TotalsEntered {
	return TotalsEntered{round, tally.Totals{Returned: 4, Valid: 4, Names: names}}
}

func init() {
	goldenRecords["every-majority"] = func(r *harness) {
		r.beginWithFourPresent()
		r.do(motionOfCast("r1"), handsOfFour("r1", tally.Votes{Agree: 2, Disagree: 1, None: 1}))
		r.do(threeQuartersCast("r1"))
		r.declare("r1")
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return threeQuartersCast("r1") })
	outcomeTable = append(outcomeTable,
		"majority-changed/1 Unknown   WrongMethod opened issued entered unbalanced recounting differing"+
			"   + hands asked handed called   RoundClosed decided tied short settled voided")
	randomBodies["majority-changed/1"] = func(d generator) Body { return threeQuartersCast(d.round()) }
}

func TestMajorityChanged_JudgesCountedHandsAgain(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	r.do(motionOfCast("r1"), handsOfFour("r1", tally.Votes{Agree: 2, Disagree: 1, None: 1}), threeQuartersCast("r1"))
	r.wantRefusal(threeQuartersCast("r1"), ErrNoChange)
	r.declare("r1")
	if motion := r.m.Round("r1"); motion.Carried() || motion.Verdict.Names[0].Needed != 3 {
		t.Errorf("the verdict is %+v", motion.Verdict)
	}
	r.wantRefusal(threeQuartersCast("r1"), ErrRoundClosed)
}

func TestMajorityChanged_RefusesIfUncountedHandsThenMatter(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	r.do(motionOfCast("r1"), handsOfFour("r1", tally.Votes{Agree: 3, Uncounted: 1}))
	more := threeQuartersCast("r1")
	more.Strict = true
	r.wantRefusal(more, ErrUncounted)
}
