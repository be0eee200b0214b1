package meeting

import (
	"cmp"
	"slices"

	"thuky/meeting/tally"
)

// Win is a seat that a candidate has got, and in which round.
type Win struct {
	Candidate
	Round   *Round
	Result  tally.NameResult // what was counted for the candidate there; without numbers where the hall agreed as one
	Settled bool             // the candidate was tied, and got the seat in the way of the round's Settlement
}

// Winners are the names that got a seat in a declared round: from most votes to fewest, then those for whom a tie was settled, and
// who came after somebody who declined.
func (r *Round) Winners() []string {
	names := slices.Clone(r.Verdict.Elected)
	if r.Settlement != nil {
		names = append(names, r.Settlement.Names...)
	}
	for _, d := range r.Declined {
		if names = slices.DeleteFunc(names, func(n string) bool { return n == d.By.Name }); d.Next.ID != "" {
			names = append(names, d.Next.Name)
		}
	}
	return names
}

// Wins are the seats of a title that are filled so far, round by round.
func (m *Meeting) Wins(t *Title) (all []Win) {
	for _, r := range m.DeclaredOn(t) {
		for _, d := range r.Declined {
			all = slices.DeleteFunc(all, func(w Win) bool { return w.ID == d.By.ID })
		}
		for _, called := range r.Winners() {
			w := Win{Round: r, Settled: r.Settlement != nil && slices.Contains(r.Settlement.Names, called)}
			w.Candidate = cmp.Or(which(r.Candidates, func(c Candidate) bool { return c.Name == called }),
				Candidate{Name: called})
			w.Result = which(r.Verdict.Names, func(n tally.NameResult) bool { return n.Name == called })
			all = append(all, w)
		}
	}
	return all
}

// Winners are the candidates elected so far over all rounds of a title, from most votes to fewest within each round.
func (m *Meeting) Winners(t *Title) (all []Candidate) {
	for _, w := range m.Wins(t) {
		all = append(all, w.Candidate)
	}
	return all
}

// Names are those of candidates, in their order.
func Names(candidates []Candidate) []string {
	names := make([]string, len(candidates))
	for i, c := range candidates {
		names[i] = c.Name
	}
	return names
}

// Vacant is how many of a declared round's seats its votes have not filled, also those that nobody stood for.
func (r *Round) Vacant() int { return r.Verdict.Unfilled(r.Rule.Quota) }

// Unsettled reports whether a declared round has left seats open that somebody stood for, and has no Settlement.
func (r *Round) Unsettled() bool { return r.Verdict.Open > 0 && r.Settlement == nil }

// vacant is how many of a title's seats nobody has, after all its rounds and what was settled.
func (m *Meeting) vacant(t *Title) int { return max(0, t.Rule.Quota-len(m.Wins(t))) }
