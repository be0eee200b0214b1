package meeting

import (
	"testing"

	"thuky/meeting/tally"
)

func twoThirdsChosen(round ID) MajorityChosen {
	twoThirds := Majority{Threshold: tally.Fraction{Num: 2, Den: 3}, Base: tally.Members}
	return MajorityChosen{Round: round, Majority: twoThirds}
}

func init() {
	goldenRecords["every-chosen-majority"] = func(r *harness) {
		r.beginWithFourPresent()
		r.do(motionOfCast(), handsOfFour("r1", tally.Votes{Agree: 2, Disagree: 1, None: 1}), twoThirdsChosen("r1"))
		r.declare("r1")
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return twoThirdsChosen("r1") })
	outcomeTable = append(outcomeTable,
		"majority-chosen/1 Unknown   WrongMethod opened issued entered unbalanced recounting differing"+
			"   + hands asked handed called   RoundClosed decided tied short settled voided")
	randomBodies["majority-chosen/1"] = func(d generator) Body { return twoThirdsChosen(d.round()) }
}

func TestMajorityChosen_JudgesCountedHandsAgain(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	r.do(motionOfCast(), handsOfFour("r1", tally.Votes{Agree: 2, Disagree: 1, None: 1}))
	r.do(twoThirdsChosen("r1"), twoThirdsChosen("r1")) // the vote may have the majority already
	r.declare("r1")
	if motion := r.m.Round("r1"); motion.Carried() {
		t.Errorf("the verdict is %+v", motion.Verdict)
	}
	r.wantRefusal(twoThirdsChosen("r1"), ErrRoundClosed)
}

func TestMajorityChosen_RefusesIfUncountedHandsThenMatter(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	r.do(motionOfCast(), handsOfFour("r1", tally.Votes{Agree: 3, Uncounted: 1}))
	everyVoteCast := Majority{Threshold: tally.Fraction{Num: 1, Den: 1}, Base: tally.Cast}
	r.wantRefusal(MajorityChosen{Round: "r1", Majority: everyVoteCast}, ErrUncounted)
}
