package meeting

import (
	"slices"

	"thuky/meeting/tally"
)

// A Placing says how one round of an election or award ended for a candidate.
type Placing int

// The placings.
const (
	Unplaced Placing = iota // the round is void
	TooFewVotes
	NoSeatLeft // had enough votes, but others had more
	WonVote
	StillTied
	WonTie
	LostTie
	LeftTie // tied, and then withdrew
)

// PlacingOf returns the placing of the candidate n in v, the declared or provisional result of r.
// It ignores seats that were declined afterwards; see [Round.Winners].
func (r *Round) PlacingOf(v tally.Verdict, n tally.NameResult) Placing {
	isTied := slices.Contains(v.Tied, n.Name)
	switch {
	case r.State == Void:
		return Unplaced
	case n.Elected:
		return WonVote
	case !isTied && n.Passes:
		return NoSeatLeft
	case !isTied:
		return TooFewVotes
	case !r.IsStillTied(v, n.Name):
		return LeftTie
	case r.Settlement == nil || len(r.Settlement.Names) == 0:
		return StillTied
	case slices.Contains(r.Settlement.Names, n.Name):
		return WonTie
	}
	return LostTie
}

// IsStillTied reports whether the named candidate tied for a seat in v, a result of r, and has not
// withdrawn since. It ignores any settlement of the tie.
func (r *Round) IsStillTied(v tally.Verdict, candidate string) bool {
	withdrew := func(w CandidateWithdrew) bool { return findByID(r.Candidates, w.Candidate).Name == candidate }
	return slices.Contains(v.Tied, candidate) && !slices.ContainsFunc(r.Withdrawals, withdrew)
}

// TiedCandidates returns the candidates who are still tied in the declared result of r, in ballot
// paper order; see [Round.IsStillTied].
func (r *Round) TiedCandidates() []Candidate {
	return filter(r.Candidates, func(c Candidate) bool { return r.IsStillTied(r.Verdict, c.Name) })
}
