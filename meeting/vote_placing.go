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
	withdrew := func(w CandidateWithdrew) bool { return findByID(r.Candidates, w.Candidate).Name == n.Name }
	switch {
	case r.State == Void:
		return Unplaced
	case n.Elected:
		return WonVote
	case !isTied && n.Passes:
		return NoSeatLeft
	case !isTied:
		return TooFewVotes
	case slices.ContainsFunc(r.Withdrawals, withdrew):
		return LeftTie
	case r.Settlement == nil || len(r.Settlement.Names) == 0:
		return StillTied
	case slices.Contains(r.Settlement.Names, n.Name):
		return WonTie
	}
	return LostTie
}
