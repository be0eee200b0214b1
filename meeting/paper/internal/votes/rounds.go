package votes

import "thuky/meeting"

// FirstRound returns the first round of voting on t, or nil if there is none.
func (w *Writer) FirstRound(t *meeting.Title) *meeting.Round {
	if rounds := w.M.RoundsOn(t); len(rounds) > 0 {
		return rounds[0]
	}
	return nil
}

// previousRounds returns two earlier rounds of the same election or award as
// the vote r. The first is the round that r continues. The second is the last
// round between those two that was already void when r opened. Either may be
// nil.
func (w *Writer) previousRounds(r *meeting.Round) (previous, voided *meeting.Round) {
	for _, x := range w.M.Rounds {
		switch {
		case x == r:
			return previous, voided
		case x.Title != r.Title:
		case x.State == meeting.Void && !x.Voided.After(r.Opened):
			voided = x
		default:
			previous, voided = x, nil
		}
	}
	return previous, voided
}

// nextRound returns the round of the same election or award that followed r, or
// nil if there is none.
func (w *Writer) nextRound(r *meeting.Round) *meeting.Round {
	for _, x := range w.M.Rounds {
		if x.Title == r.Title && x.Number > r.Number {
			return x
		}
	}
	return nil
}

// FirstCountedVoteOnCandidates returns the meeting's first counted vote on an election or
// award, or nil if there is none.
func (w *Writer) FirstCountedVoteOnCandidates() *meeting.Round {
	for _, r := range w.M.Rounds {
		if IsElectionOrAwardWithTally(r) {
			return r
		}
	}
	return nil
}

// IsElectionOrAwardWithTally reports whether r is a vote on candidates in which
// votes are counted.
func IsElectionOrAwardWithTally(r *meeting.Round) bool {
	return r.Title != "" && r.Method != meeting.Consensus && r.Stated == nil
}
