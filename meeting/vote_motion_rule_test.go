package meeting

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

func init() {
	goldenRecords["every-motion-rule"] = func(r *harness) {
		r.do(Created{defaultSetup()}, MotionRuleSet{MotionRule()})
		r.do(TemplateOf("co-dong", Templates()).InitialEvents()...)
		r.do(ItemBegun{"i1"}, Closed{})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return MotionRuleSet{MotionRule()} })
	outcomeTable = append(outcomeTable, "motion-rule-set/1 +")
	randomBodies["motion-rule-set/1"] = func(d generator) Body {
		rules := MotionRules(0)
		return MotionRuleSet{rules[d.upTo(len(rules)-1)].Rule}
	}
}

func TestMotionRuleSet_ReachesNextMeeting(t *testing.T) {
	r := newHarnessWithShares(t)
	set := MotionRuleSet{TemplateOf("co-dong", Templates()).Motions.AsShowOfHandsRule()}
	r.do(set)
	r.wantRefusal(set, ErrNoChange)
	r.wantRefusal(MotionRuleSet{Rule{Method: ShowOfHands, Rule: tally.Default(tally.Issued)}}, ErrWrongMethod)
	last := 0
	bodies, err := After(r.m, func() ID { last++; return ID(fmt.Sprint("next", last)) })
	if err != nil {
		t.Fatal(err)
	}
	for _, b := range bodies {
		if next, ok := b.(MotionRuleSet); ok && next.Rule.Weighted && next.Rule.Source != "" {
			return
		}
	}
	t.Errorf("the next meeting lacks the rule: %+v", bodies)
}

func TestMotionRules_ComeFromStandardFile(t *testing.T) {
	byHands := func(num, den int64, strict bool, base tally.Base, ties ...Way) Profile {
		r := secretBallotRule(num, den, strict, base)
		r.Method, r.Ties = ShowOfHands, ties
		return Profile{Rule: r}
	}
	want := []Profile{
		byHands(1, 2, true, tally.Present), byHands(1, 2, true, tally.Present, ChairWay),
		byHands(1, 2, true, tally.Cast), byHands(1, 2, true, tally.Members),
		byHands(2, 3, false, tally.Present), byHands(2, 3, false, tally.Members),
	}
	if got := MotionRules(lang.Vietnamese); len(got) < len(want) || !reflect.DeepEqual(got[:len(want)], want) {
		t.Errorf("the Vietnamese rules are %+v", got)
	}
	added := byHands(3, 4, false, tally.Present)
	got := motionRulesAmong(append(Profiles(), added), lang.Vietnamese)
	if !reflect.DeepEqual(got[len(got)-1], added) {
		t.Errorf("a rule that is added to the file is missing from %+v", got)
	}
	if slices.ContainsFunc(new(Meeting).Offered(Profiles()), Profile.isForMotions) {
		t.Error("a rule for motions is offered for elections")
	}
}
