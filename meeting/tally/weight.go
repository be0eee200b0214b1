package tally

import (
	"fmt"
	"maps"
	"math"
)

// MaxWeight is the largest number of votes in one count. Numbers of this size
// are also exact in JSON readers and spreadsheets.
const MaxWeight Weight = 999_999_999_999_999

// VotesSuffix follows the name of a number of people or ballot papers to name
// their votes, as in "present_votes". Such names appear in [RuleError.Field] and
// [Verdict.Problems].
const VotesSuffix = "_votes"

// HeadWeights contains the votes of the people and ballot papers that [Heads]
// counts. A nil field is unknown and is not checked.
type HeadWeights struct {
	Members *Weight `json:"members,omitempty"`
	Present *Weight `json:"present,omitempty"`
	Voters  *Weight `json:"voters,omitempty"`
	Issued  *Weight `json:"issued,omitempty"`
}

// WeightTotals contains the votes of the ballot papers that [Totals] counts. In
// an open vote, Returned and Valid are both the votes of the people asked.
type WeightTotals struct {
	Returned Weight            `json:"returned"`
	Valid    Weight            `json:"valid"`
	Invalid  Weight            `json:"invalid"`
	Blank    Weight            `json:"blank"`
	Reasons  map[string]Weight `json:"reasons,omitempty"` // the votes of invalid papers by reason; optional
}

// WeightResult contains the votes of the ballot papers that a [Verdict] counts.
type WeightResult struct {
	Issued *Weight `json:"issued"` // nil if unknown
	WeightTotals
}

// Sides contains the votes on one name under a weighted rule. Its fields have
// the same meaning as those of [Votes].
type Sides struct{ Agree, Disagree, None, Recused Weight }

// Votes returns s as an element of [Totals.Names].
func (s Sides) Votes() Votes {
	return Votes{
		Agree:    s.Agree.clampToInt(),
		Disagree: s.Disagree.clampToInt(),
		None:     s.None.clampToInt(),
		Recused:  s.Recused.clampToInt(),
	}
}

// Sides returns the figures of v, an element of [Totals.Names], as votes.
func (v Votes) Sides() Sides {
	return Sides{Weight(v.Agree), Weight(v.Disagree), Weight(v.None), Weight(v.Recused)}
}

// Sides returns the figures of n, a result under a weighted rule, as votes.
func (n NameResult) Sides() Sides {
	return Sides{Weight(n.Agree), Weight(n.Disagree), Weight(n.None), Weight(n.Recused)}
}

// FillWeightedMajority completes the totals of a weighted vote in which the
// majority side was not counted, by subtracting the counted votes from asked.
// asked is the votes of all the people asked, and may be up to MaxWeight.
func FillWeightedMajority(asked Weight, counted Sides, majority Mark) (Votes, error) {
	return fillMajority(asked.clampToInt(), counted.Votes(), majority, weightLimit(1))
}

// clampToInt returns w as an int. If an int has 32 bits and w does not fit, it
// returns the nearest int, which every range check rejects.
func (w Weight) clampToInt() int { return int(min(max(w, math.MinInt), math.MaxInt)) }

// weightLimit returns the largest number of votes of which a sum can have the
// given number of terms without overflow. If an int has 64 bits, that is
// MaxWeight for up to 9,000 terms.
func weightLimit(terms int) int {
	const termsPerName = 8 // more than Votes.total adds
	return min(MaxWeight.clampToInt(), math.MaxInt/max(terms, termsPerName))
}

// asHeads converts the numbers of votes in w to head counts, treating each vote
// as one person.
func (w HeadWeights) asHeads() Heads {
	convert := func(votes *Weight) *int {
		if votes == nil {
			return nil
		}
		return new(votes.clampToInt())
	}
	return Heads{
		Members: convert(w.Members), Present: convert(w.Present), Voters: convert(w.Voters), Issued: convert(w.Issued),
	}
}

// clone returns a deep copy of w.
func (w HeadWeights) clone() HeadWeights {
	for _, p := range [...]**Weight{&w.Members, &w.Present, &w.Voters, &w.Issued} {
		if *p != nil {
			*p = new(**p)
		}
	}
	return w
}

// add counts a ballot paper that carries the given votes. The reason is empty if
// the paper is valid.
func (w *WeightTotals) add(votes Weight, reason string, blank bool) {
	w.Returned += votes
	if reason != "" {
		if w.Reasons == nil {
			w.Reasons = map[string]Weight{}
		}
		w.Invalid += votes
		w.Reasons[reason] += votes
		return
	}
	w.Valid += votes
	if blank {
		w.Blank += votes
	}
}

// clone returns a deep copy of w.
func (w WeightTotals) clone() WeightTotals {
	w.Reasons = maps.Clone(w.Reasons)
	return w
}

// headCountsInDecidingUnit returns the head counts in the unit that decides the vote: votes
// under a weighted rule, and people otherwise.
func (b voteSetup) headCountsInDecidingUnit() Heads {
	if b.rule.Weighted {
		return b.heads.Votes.asHeads()
	}
	return b.heads
}

// inDecidingUnit returns t in the unit that decides the vote. If t has totals in
// votes, a ballot paper of n votes becomes n papers.
func (t Totals) inDecidingUnit() Totals {
	w := t.Votes
	if w == nil {
		return t
	}
	t.Returned, t.Valid = w.Returned.clampToInt(), w.Valid.clampToInt()
	t.Invalid, t.Blank = w.Invalid.clampToInt(), w.Blank.clampToInt()
	t.Reasons, t.Votes = map[string]int{}, nil
	for reason, votes := range w.Reasons {
		t.Reasons[reason] = votes.clampToInt()
	}
	return t
}

// maxAllowedTotal returns the largest number that the totals of the vote may contain, in
// the unit that decides it.
func (b voteSetup) maxAllowedTotal() int {
	if b.rule.Weighted || b.rule.Paper == Cumulative {
		return weightLimit(len(b.names))
	}
	return MaxCount
}

// votesCarriedBy returns the number of votes that the ballot paper p carries under the
// rule: p.Votes if the rule is weighted, and otherwise 1.
func (r Rule) votesCarriedBy(p Paper) Weight {
	if r.Weighted {
		return p.Votes
	}
	return 1
}

// checkVotes returns an error that wraps ErrPaper if the votes of p do not fit
// the rule, or ErrTooManyVotes if they would take the count beyond its limit.
func (c *Count) checkVotes(p Paper) error {
	rule := &c.setup.rule
	switch {
	case !rule.Weighted && p.Votes != 0:
		return fmt.Errorf("%w: paper %s carries votes, but the rule is not weighted", ErrPaper, p.Serial)
	case !rule.Weighted:
		return nil
	case p.Votes < 0, p.Votes == 0 && p.Invalid == "":
		return fmt.Errorf("%w: paper %s carries no votes", ErrPaper, p.Serial)
	case p.Votes > Weight(c.setup.maxAllowedTotal()/rule.votesPerWeight())-c.votes.Returned:
		return fmt.Errorf("%w: paper %s", ErrTooManyVotes, p.Serial)
	}
	return nil
}

// checkPapersCarryVotes checks the numbers of ballot papers in t, the totals
// under a weighted rule. It returns an error if they are out of range, do not
// add up, or are missing for some votes.
func checkPapersCarryVotes(t Totals) error {
	if err := checkRange(MaxCount, t.paperCounts()...); err != nil {
		return err
	}
	switch {
	case t.Blank > t.Valid:
		return &SumError{Sum: SumNone, Left: t.Blank, Right: t.Valid}
	case t.Invalid == 0 && t.Votes.Invalid > 0:
		return &SumError{Sum: SumCarried, Left: t.Votes.Invalid.clampToInt(), InVotes: true}
	case t.Blank == 0 && t.Votes.Blank > 0:
		return &SumError{Sum: SumCarried, Left: t.Votes.Blank.clampToInt(), InVotes: true}
	}
	return checkPaperSums(t)
}

// contradictoryVoteTotals returns the numbers of votes that contradict each other, each
// in a form such as "returned_votes>issued_votes". If every ballot paper was
// returned, every vote must have been returned too.
func (h Heads) contradictoryVoteTotals(t Totals) []string {
	problems := h.Votes.asHeads().inconsistencies(t.Votes.Returned.clampToInt(), VotesSuffix)
	allReturned := h.Issued != nil && *h.Issued == t.Returned
	if allReturned && h.Votes.Issued != nil && *h.Votes.Issued > t.Votes.Returned {
		problems = append(problems, string(Issued+VotesSuffix+">"+Returned+VotesSuffix))
	}
	return problems
}
