package votes

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/tally"
)

// This file has the figures of an election other than the votes in favour.

// A figure returns one number from the result n of a candidate in the vote r.
type figure func(r *meeting.Round, n tally.NameResult) int

// hasAny reports whether f is positive for the [KnownResult] of any candidate in r.
func (w *Writer) hasAny(r *meeting.Round, f figure) bool {
	return slices.ContainsFunc(KnownResults(w.M, r), func(n tally.NameResult) bool { return f(r, n) > 0 })
}

func votesAgainst(_ *meeting.Round, n tally.NameResult) int { return n.Disagree }

// handsAgainst returns the hands that were counted against n. It returns 0 unless
// r is a show of hands and the secretary entered that figure.
func handsAgainst(r *meeting.Round, n tally.NameResult) int {
	if r.Method != meeting.ShowOfHands || n.Computed == tally.Disagree {
		return 0
	}
	return n.Disagree
}

// handsAbstaining returns the abstentions on n. It returns 0 unless r is a show of
// hands.
func handsAbstaining(r *meeting.Round, n tally.NameResult) int {
	if r.Method != meeting.ShowOfHands {
		return 0
	}
	return n.None
}
