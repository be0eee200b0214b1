package meeting

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting/tally"
)

// A contest is a vote of all members on three candidates for one award.
type contest struct {
	votes   [3]int
	blank   int // blank ballot papers, or abstentions
	share   tally.Fraction
	method  Method
	invalid bool // a blank ballot paper is invalid
}

// hold records the contest and declares its result. It needs more than the share of those present.
func (c contest) hold(r *harness) *Title {
	var choices []int // of each voter; -1 abstains
	for i, n := range c.votes {
		choices = append(choices, slices.Repeat([]int{i}, n)...)
	}
	choices = append(choices, slices.Repeat([]int{-1}, c.blank)...)

	s, everyone := defaultSetup(), UnitsMarked{Status: Present}
	s.Units, s.Titles = nil, []NewTitle{{ID: "flag", Name: "Cờ Mẫu", Rule: newRule(c.method, 1)}}
	s.Titles[0].Rule.Threshold, s.Titles[0].Rule.Strict = c.share, true
	if c.invalid {
		s.Titles[0].Rule.Blank = tally.BlankInvalid
	}
	for i := range choices {
		s.Units = append(s.Units, NewUnit{ID: ID(fmt.Sprint("u", i)), Name: fmt.Sprint("Trường số ", i)})
		everyone.Units = append(everyone.Units, s.Units[i].ID)
	}
	r.do(Created{s}, ItemBegun{"i1"}, everyone)
	for i := range c.votes {
		r.do(Nominated{"flag", NewNominee{ID: ID(fmt.Sprint("n", i)), Unit: s.Units[i].ID}})
	}
	r.do(NominationsClosed{"flag"}, RoundOpened{ID: "r1", Title: "flag"})

	c.count(r, choices)
	r.declare("r1")
	return r.m.Title("flag")
}

// count enters the choice of each voter.
func (c contest) count(r *harness, choices []int) {
	switch c.method {
	case SecretPapers:
		r.do(PapersIssued{Round: "r1", Issued: len(choices)})
		for _, choice := range choices {
			r.enterPapers("r1", strings.Fields("... 100 010 001")[choice+1])
		}
	case RollCallVote:
		for voter, choice := range choices {
			if choice >= 0 {
				r.do(AnswerGiven{"r1", ID(fmt.Sprint("u", voter)), ID(fmt.Sprint("n", choice)), tally.Agree})
			}
		}
	default:
		hands := tally.Totals{Returned: len(choices), Valid: len(choices)}
		for _, n := range c.votes {
			hands.Names = append(hands.Names, tally.Votes{Agree: n, Uncounted: len(choices) - n})
		}
		r.do(TotalsEntered{Round: "r1", Totals: hands})
	}
}

func TestNextChoices_BlanksLeaveSplitEvenOneVoteFromPassMark(t *testing.T) {
	twoThirds := tally.Fraction{Num: 2, Den: 3}
	for name, c := range map[string]struct {
		contest
		isEven bool
	}{
		"no blank":            {contest{votes: [3]int{4, 4, 0}, share: half}, true},
		"one blank":           {contest{votes: [3]int{4, 4, 0}, blank: 1, share: half}, true},
		"one invalid blank":   {contest{votes: [3]int{4, 4, 0}, blank: 1, share: half, invalid: true}, true},
		"two blanks":          {contest{votes: [3]int{4, 4, 0}, blank: 2, share: half}, false},
		"eleven blanks":       {contest{votes: [3]int{1, 1, 0}, blank: 11, share: half}, false},
		"a third candidate":   {contest{votes: [3]int{4, 4, 1}, share: half}, false},
		"a higher pass mark":  {contest{votes: [3]int{4, 4, 0}, blank: 1, share: twoThirds}, false},
		"a three-way contest": {contest{votes: [3]int{2, 2, 2}, share: half}, false},
	} {
		for _, c.method = range []Method{SecretPapers, RollCallVote, ShowOfHands} {
			r := newHarness(t)
			award := c.hold(r)
			ways := r.m.NextChoices(award).Ways
			if slices.Contains(ways, Lot) != c.isEven || !slices.Contains(ways, Council) {
				t.Fatalf("%s, by %s: the ways are %v", name, c.method, ways)
			}

			r.do(RoundSettled{ID: "s", Round: "r1", Way: Council})
			if got := r.m.Endings(award); got[0].Outcome != ToCouncil || got[1].Outcome != ToCouncil {
				t.Errorf("%s, by %s: the outcomes are %s and %s", name, c.method, got[0].Outcome, got[1].Outcome)
			}
		}
	}
}

func TestRoundSettled_CouncilNeedsTie(t *testing.T) {
	r := newHarness(t)
	contest{votes: [3]int{4, 3, 0}, blank: 2, share: half, method: SecretPapers}.hold(r)
	r.wantRefusal(RoundSettled{ID: "s", Round: "r1", Way: Council}, ErrNoTie)
}
