package meeting

import (
	"cmp"
	"slices"

	"thuky/meeting/tally"
)

// Win is a seat that a candidate has won, and the round in which they won it.
type Win struct {
	Candidate
	Round   *Round
	Result  tally.NameResult // the candidate's count in that round; it has no numbers after a consensus
	Settled bool             // the candidate was tied, and won through the round's Settlement
}

// Winners returns the names of those who won a seat in the declared round r.
// Candidates elected outright come first, from most votes to fewest, then the
// winners of a settled tie, then runners-up who replaced someone who declined.
// It returns nil if the vote only rates its candidates.
func (r *Round) Winners() []string {
	if r.RatesEveryCandidate() {
		return nil
	}
	names := slices.Clone(r.Verdict.Elected)
	if r.Settlement != nil {
		names = append(names, r.Settlement.Names...)
	}
	for _, d := range r.Declined {
		names = slices.DeleteFunc(names, func(n string) bool { return n == d.By.Name })
		if d.Next.ID != "" {
			names = append(names, d.Next.Name)
		}
	}
	return names
}

// Wins returns the seats of t that have been filled so far, round by round.
func (m *Meeting) Wins(t *Title) (wins []Win) {
	for _, r := range m.DeclaredOn(t) {
		for _, d := range r.Declined {
			wins = slices.DeleteFunc(wins, func(w Win) bool { return w.ID == d.By.ID })
		}
		for _, winner := range r.Winners() {
			w := Win{Round: r, Settled: r.Settlement != nil && slices.Contains(r.Settlement.Names, winner)}
			w.Candidate = cmp.Or(findFunc(r.Candidates, func(c Candidate) bool { return c.Name == winner }),
				Candidate{Name: winner})
			w.Result = findFunc(r.Verdict.Names, func(n tally.NameResult) bool { return n.Name == winner })
			wins = append(wins, w)
		}
	}
	return wins
}

// Winners returns the candidates elected so far in all rounds of t. Within a
// round they are ordered from most votes to fewest.
func (m *Meeting) Winners(t *Title) (winners []Candidate) {
	for _, w := range m.Wins(t) {
		winners = append(winners, w.Candidate)
	}
	return winners
}

// Names returns the names of candidates, in the same order.
func Names(candidates []Candidate) []string {
	names := make([]string, len(candidates))
	for i, c := range candidates {
		names[i] = c.Name
	}
	return names
}

// Vacant returns the number of seats that were not filled by the declared
// result of this round, including seats for which there was no candidate.
func (r *Round) Vacant() int {
	if r.RatesEveryCandidate() {
		return 0
	}
	return r.Verdict.Unfilled(r.Rule.Quota)
}

// Unsettled reports whether the declared result left seats unfilled although
// there were candidates, as in a tie, and no decision on those seats has been
// recorded. For a graded vote, it reports whether a candidate still has no level.
func (r *Round) Unsettled() bool {
	if r.RatesEveryCandidate() {
		return slices.Contains(r.CandidateGrades(), 0)
	}
	return r.Verdict.Open > 0 && r.Settlement == nil
}

// vacantSeats returns the number of seats in the election t that remain
// unfilled after all its rounds and tie-breaks.
func (m *Meeting) vacantSeats(t *Title) int { return max(0, t.Rule.Quota-len(m.Wins(t))) }

// leavesSeatsToFill reports whether r is a declared round after which the meeting has yet to
// fill a seat, or to decide that it stays open.
func (r *Round) leavesSeatsToFill() bool {
	return r.State == Declared && !r.RatesEveryCandidate() && (r.Unsettled() || r.Renominates())
}

// hasFreeSeats reports whether r is a declared round that filled too few seats, even if only for
// lack of candidates, and the meeting has not settled them.
func (r *Round) hasFreeSeats() bool {
	return r.State == Declared && r.Vacant() > 0 && r.Settlement == nil
}
