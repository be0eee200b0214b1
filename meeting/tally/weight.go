package tally

import (
	"fmt"
	"maps"
	"math"
)

// MaxWeight is the largest number of votes in one count. Numbers of this size
// are also exact in JSON readers and spreadsheets.
const MaxWeight Weight = 999_999_999_999_999

// VotesSuffix turns the name of a count of people or ballot papers into the
// name of their votes, as in "present" and "present_votes". Such names appear
// in [RuleError.Field] and [Verdict.Problems].
const VotesSuffix = "_votes"

// HeadWeights holds the attendance figures as numbers of votes, for a meeting
// in which people have unequal votes. For example, Present is the total votes
// of the members present. A nil field is unknown and is not checked.
type HeadWeights struct {
	Members *Weight `json:"members,omitempty"`
	Present *Weight `json:"present,omitempty"`
	Voters  *Weight `json:"voters,omitempty"`
	Issued  *Weight `json:"issued,omitempty"`
}

// WeightTotals holds the totals of a vote in which voters have unequal numbers
// of votes. Each field counts votes, not ballot papers: two valid papers worth
// 10 votes each make Valid 20. If no ballot papers are used, Returned and Valid
// both hold the total votes of the people who were asked to vote.
type WeightTotals struct {
	Returned Weight            `json:"returned"`
	Valid    Weight            `json:"valid"`
	Invalid  Weight            `json:"invalid"`
	Blank    Weight            `json:"blank"`
	Reasons  map[string]Weight `json:"reasons,omitempty"` // the votes of invalid papers by reason; optional
}

// WeightResult is part of the result of a vote in which voters have unequal
// numbers of votes, as with shares. It holds the total votes for each group of
// ballot papers: issued, returned, valid and invalid.
type WeightResult struct {
	Issued *Weight `json:"issued"` // nil if unknown
	WeightTotals
}

// ClampToInt converts w to an int. On a 32-bit system, a value that does not
// fit becomes math.MinInt or math.MaxInt, so that later range checks reject it.
func (w Weight) ClampToInt() int { return int(min(max(w, math.MinInt), math.MaxInt)) }

// maxSummableWeight returns the most votes that one value may hold, so that the
// sum of valueCount such values fits in an int. With a 64-bit int, the result
// is MaxWeight for up to 9,000 values.
func maxSummableWeight(valueCount int) int {
	const termsPerName = 8 // more than Votes.total adds
	return min(MaxWeight.ClampToInt(), math.MaxInt/max(valueCount, termsPerName))
}

// votesAsPeopleCounts returns the attendance figures in w as numbers of people.
// For example, 120 votes present become 120 people present. Unknown figures
// stay nil.
func (w HeadWeights) votesAsPeopleCounts() Heads {
	convert := func(votes *Weight) *int {
		if votes == nil {
			return nil
		}
		return new(votes.ClampToInt())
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

// add adds one ballot paper, worth the given number of votes, to the totals.
// invalidReason is "" for a valid ballot paper.
func (w *WeightTotals) add(votes Weight, invalidReason string, blank bool) {
	w.Returned += votes
	if invalidReason != "" {
		if w.Reasons == nil {
			w.Reasons = map[string]Weight{}
		}
		w.Invalid += votes
		w.Reasons[invalidReason] += votes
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

// attendanceTotalsForCounting returns the attendance figures for a vote, such
// as the number present. The figures normally count people. If votes are
// weighted, they count votes instead: a member with 300 votes counts as 300.
func (b voteSetup) attendanceTotalsForCounting() Heads {
	if b.rule.Weighted {
		return b.heads.Votes.votesAsPeopleCounts()
	}
	return b.heads
}

// withVotesInPlaceOfPapers returns a copy of t that counts votes instead of ballot
// papers. For example, one valid paper worth 50 votes counts as 50 valid
// papers. It returns t unchanged if every paper is worth one vote.
func (t Totals) withVotesInPlaceOfPapers() Totals {
	w := t.Votes
	if w == nil {
		return t
	}
	t.Returned, t.Valid = w.Returned.ClampToInt(), w.Valid.ClampToInt()
	t.Invalid, t.Blank = w.Invalid.ClampToInt(), w.Blank.ClampToInt()
	t.Reasons, t.Votes = map[string]int{}, nil
	for reason, votes := range w.Reasons {
		t.Reasons[reason] = votes.ClampToInt()
	}
	return t
}

// maxAllowedVoteTotal returns the upper limit for any total in the vote. It is
// MaxCount if each person has one vote. In weighted or cumulative voting, it is
// the most votes that can be added up without overflow.
func (b voteSetup) maxAllowedVoteTotal() int {
	if b.rule.Weighted || b.rule.Paper == Cumulative {
		return maxSummableWeight(len(b.names))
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

// checkPaperWeight checks the number of votes that the ballot paper p is worth.
// If voting is weighted, as with shares, the number must be positive, or may be
// 0 on an invalid paper. Otherwise it must be left at 0. A wrong number gives
// an error that wraps ErrPaper.
//
// The error wraps ErrTooManyVotes if p would take the total beyond the count's
// limit.
func (c *Count) checkPaperWeight(p Paper) error {
	rule := &c.setup.rule
	switch {
	case !rule.Weighted && p.Votes != 0:
		return fmt.Errorf("%w: paper %s carries votes, but the rule is not weighted", ErrPaper, p.Serial)
	case !rule.Weighted:
		return nil
	case p.Votes < 0, p.Votes == 0 && p.Invalid == "":
		return fmt.Errorf("%w: paper %s carries no votes", ErrPaper, p.Serial)
	case p.Votes > Weight(c.setup.maxAllowedVoteTotal()/rule.cumulativeVoteMultiplier())-c.votes.Returned:
		return fmt.Errorf("%w: paper %s", ErrTooManyVotes, p.Serial)
	}
	return nil
}

// checkWeightedPaperCounts checks the numbers of ballot papers in t, for a vote in
// which each paper carries its own number of votes. It returns an error if they
// are out of range or do not add up, or if t has votes without any paper to
// carry them.
func checkWeightedPaperCounts(t Totals) error {
	if err := checkRange(MaxCount, t.paperCounts()...); err != nil {
		return err
	}
	switch {
	case t.Blank > t.Valid:
		return &SumError{Sum: SumNone, Left: t.Blank, Right: t.Valid}
	case t.Invalid == 0 && t.Votes.Invalid > 0:
		return &SumError{Sum: SumCarried, Left: t.Votes.Invalid.ClampToInt(), InVotes: true}
	case t.Blank == 0 && t.Votes.Blank > 0:
		return &SumError{Sum: SumCarried, Left: t.Votes.Blank.ClampToInt(), InVotes: true}
	}
	return checkPaperSums(t)
}

// voteTotalContradictionCodes returns a code for each contradiction between the
// vote totals. For example, "returned_votes>issued_votes" means that more votes
// were returned than issued. Returning fewer votes than were issued is also a
// contradiction if every ballot paper came back.
func (h Heads) voteTotalContradictionCodes(counted Totals) (problemCodes []string) {
	problems := h.Votes.votesAsPeopleCounts().inconsistencies(counted.Votes.Returned.ClampToInt(), VotesSuffix)
	allReturned := h.Issued != nil && *h.Issued == counted.Returned
	if allReturned && h.Votes.Issued != nil && *h.Votes.Issued > counted.Votes.Returned {
		problems = append(problems, string(Issued+VotesSuffix+">"+Returned+VotesSuffix))
	}
	return problems
}
