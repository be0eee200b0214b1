package meeting

import (
	"fmt"
	"math/big"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting/tally"
)

// A lot is some of one member's votes in the model of a random poll. The model follows
// each lot from its owner to an answer, and uses neither cards nor package tally.
type lot struct {
	owner      ID
	holder     string // who casts the votes; empty if nobody does
	votes      int64
	instructed bool
	side       tally.Mark // as instructed, or as cast
	cast       bool
}

// A randomPoll is a random meeting with shares and proxies, and its model.
type randomPoll struct {
	t       *rapid.T
	r       *harness
	lots    []*lot
	present map[string]bool // by member ID, or by the name of another holder
}

func (p *randomPoll) upTo(n int64) int64 { return rapid.Int64Range(0, n).Draw(p.t, "number") }
func (p *randomPoll) oneIn(n int64) bool { return p.upTo(n-1) == n-1 }
func (p *randomPoll) side() tally.Mark   { return tally.Mark(p.upTo(int64(tally.Disagree))) }

// newRandomPoll creates a meeting whose members have up to maxShares each.
func newRandomPoll(t *rapid.T, maxShares int64) *randomPoll {
	p := &randomPoll{t: t, r: newHarness(t), present: map[string]bool{"Bà Mẫu": true, "Ông Mẫu": true}}
	setup, weights := defaultSetup(), VotesWeighted{Weighting: Weighting{Measure: Shares}}
	setup.Units, setup.Info.Quorum = nil, tally.Fraction{Num: 1, Den: 100}
	for i := range 2 + p.upTo(10) {
		id, shares := ID(fmt.Sprint("u", i+1)), 1+p.upTo(maxShares-1)
		setup.Units = append(setup.Units, NewUnit{ID: id, Name: "Cổ đông " + string(id)})
		weights.Stakes = append(weights.Stakes, MemberStake{id, Stake(shares) * WholeStake})
		p.lots = append(p.lots, &lot{owner: id, votes: shares})
	}
	p.r.do(Created{setup}, weights)
	return p
}

// giveProxies gives some members' votes, or parts of them, to random holders.
func (p *randomPoll) giveProxies() {
	holders := []Party{{Name: "Bà Mẫu"}, {Name: "Ông Mẫu"}}
	for _, u := range p.r.m.Units {
		holders = append(holders, Party{Unit: u.ID})
	}
	for _, own := range slices.Clone(p.lots) {
		for i, holder := range rapid.Permutation(holders).Draw(p.t, "holders")[:p.upTo(2)] {
			if holder.Unit == own.owner || own.votes == 0 {
				continue
			}
			given := &lot{owner: own.owner, holder: string(holder.Unit) + holder.Name, votes: 1 + p.upTo(own.votes-1)}
			h := Holding{
				ID: ID(fmt.Sprint("h", own.owner, i)), Route: ByProxy, Principal: Party{Unit: own.owner}, People: 1,
				Holder: holder, Part: Stake(given.votes) * WholeStake,
			}
			if p.oneIn(2) {
				given.instructed, given.side = true, p.side()
				h.Instructed = []Instruction{{"i1", given.side}}
			}
			p.r.do(HoldingGiven{Holding: h})
			own.votes, p.lots = own.votes-given.votes, append(p.lots, given)
		}
	}
}

// register marks the first member and some others as present. One of the others may
// declare an interest. It returns the votes that remain, including those of absentees.
func (p *randomPoll) register() (all int64) {
	var interested ID
	for i, u := range p.r.m.Units {
		if i == 0 || p.oneIn(2) {
			p.r.do(UnitsMarked{[]ID{u.ID}, Present})
			p.present[string(u.ID)] = true
		}
	}
	p.r.do(ItemBegun{"i1"})
	if p.present["u2"] && p.oneIn(2) {
		interested = "u2"
		p.r.do(InterestDeclared{Unit: interested, Item: "i1"})
	}
	p.lots = slices.DeleteFunc(p.lots, func(l *lot) bool { return l.owner == interested })
	for _, l := range p.lots {
		all += l.votes
		if p.present[string(l.owner)] { // any proxy has lapsed
			l.holder, l.instructed = string(l.owner), false
		}
	}
	p.lots = slices.DeleteFunc(p.lots, func(l *lot) bool { return !p.present[l.holder] })
	return all
}

// vote lets each holder vote one way, split the votes, or do nothing. The rest may then be
// calculated.
func (p *randomPoll) vote() {
	rest := p.side()
	for _, card := range p.r.m.Round("r1").Cards {
		var split Split
		side, isEntered, isSplit := p.side(), !p.oneIn(3), p.oneIn(3)
		for _, l := range slices.Clone(p.lots) {
			switch {
			case l.holder != string(card.Holder.Unit)+card.Holder.Name:
			case !isEntered && !l.instructed:
				l.side, l.cast = rest, rest != tally.None
			case isEntered && isSplit:
				unused := &lot{holder: "nobody", votes: p.upTo(l.votes)}
				l.votes, l.side, l.cast, p.lots = l.votes-unused.votes, p.side(), true, append(p.lots, unused)
				split = split.WithVotesAdded(l.side, Votes(l.votes))
			case l.instructed:
				l.cast = true
			default:
				l.side, l.cast = side, true
			}
		}
		if !isSplit {
			split = card.VotesIfHolderChooses(side)
		}
		if isEntered {
			p.r.do(cardVoted(card.Number, split))
		}
	}
	if rest != tally.None {
		p.r.do(RemainingVotesAssigned{"r1", "r1", rest})
	}
}

// expected returns the figures of the model under the given rule, as [formatFigures] does.
func (p *randomPoll) expected(rule tally.Rule, all int64) string {
	var sides [tally.Disagree + 1]int64
	var represented int64
	for _, l := range p.lots {
		represented += l.votes
		if l.cast {
			sides[l.side] += l.votes
		}
	}
	agree, against, abstain := sides[tally.Agree], sides[tally.Disagree], sides[tally.None]
	base := map[tally.Base]int64{
		tally.Members: all,
		tally.Present: represented,
		tally.Valid:   agree + against + abstain,
		tally.Cast:    agree + against,
	}[rule.Base]
	passes := false
	if agree > 0 {
		order := big.NewRat(agree, base).Cmp(big.NewRat(rule.Threshold.Num, rule.Threshold.Den))
		passes = order > 0 || (order == 0 && !rule.Strict)
	}
	return fmt.Sprintf("%d %d %d of %d, %t", agree, against, abstain, base, passes)
}

// hold runs the meeting up to the end of the poll's count. It returns the verdict, which it
// has compared with the model.
func (p *randomPoll) hold() tally.Verdict {
	p.giveProxies()
	all := p.register()
	bases := []tally.Base{tally.Members, tally.Present, tally.Valid, tally.Cast}
	opened := openWeighted("r1", ShowOfHands, rapid.SampledFrom(bases).Draw(p.t, "base"))
	thresholds := []tally.Fraction{{Num: 1, Den: 2}, {Num: 2, Den: 3}, {Num: 65, Den: 100}}
	opened.Rule.Threshold = rapid.SampledFrom(thresholds).Draw(p.t, "threshold")
	opened.Rule.Strict, opened.Rule.Weighted = p.oneIn(2), p.oneIn(2)
	p.r.do(opened)
	if !opened.Rule.Weighted {
		p.r.do(ConsensusAsked{"r1", true})
		p.r.declare("r1")
		p.r.do(PollDemanded{Round: "r1"})
	}
	p.vote()
	v := p.r.wantFigures(p.expected(opened.Rule.Rule, all))
	if !v.Balanced {
		p.t.Fatalf("the count does not balance: %v", v.Problems)
	}
	p.r.checkConsistent()
	return v
}

func TestPoll_AgreesWithSimpleModel(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		newRandomPoll(t, rapid.SampledFrom([]int64{3, 1000, 80_000_000_000}).Draw(t, "most shares")).hold()
	})
}

func TestPoll_CountsEachVoteAsOnePaper(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		p := newRandomPoll(t, 6)
		weighted, r := p.hold(), p.r.m.Round("r1")
		rule := r.Rule
		rule.Weighted = false
		members, present, voters := int(r.InVotes.Members), int(r.InVotes.Present), int(r.InVotes.Voters)
		count, err := tally.New(r.Subject, rule, tally.Heads{Members: &members, Present: &present, Voters: &voters},
			[]string{r.Subject})
		if err != nil {
			t.Fatal(err)
		}
		for i, l := range p.lots {
			for n := int64(0); l.cast && n < l.votes; n++ {
				_, err := count.Add(tally.Paper{Serial: fmt.Sprint(i, "-", n), Marks: tally.Marks{l.side}})
				if err != nil {
					t.Fatal(err)
				}
			}
		}
		if got, want := formatFigures(weighted.Names[0]), formatFigures(count.Verdict().Names[0]); got != want {
			t.Fatalf("the poll gives %s, and single papers give %s", got, want)
		}
	})
}
