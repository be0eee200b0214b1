package meeting

import (
	"cmp"
	"slices"
)

// PublishedPapers holds the ballot papers of a vote as documents and exports list
// them. All its fields give a paper the same number.
type PublishedPapers struct {
	Papers, Recount []Paper
	Corrected       []Correction
	Agreed          []Agreement
	// Sorted means that the papers are ordered and numbered by their content, and
	// not by their position in the pile.
	Sorted bool
}

// PapersToPublish returns the ballot papers of r in an order that the meeting
// record does not link to any voter.
//
// That is usually the order of the shuffled pile, in which tellers can find a paper
// by its number. But weighted papers bear card numbers and tend to be entered in
// their order, and a paper that was handed to a late arrival tends to be the last.
// In such a vote, the papers are sorted by their votes and marks. Votes that share
// a ballot paper give it the same number.
func (m *Meeting) PapersToPublish(r *Round) PublishedPapers {
	list := PublishedPapers{Papers: r.Papers, Corrected: r.Corrected, Agreed: r.Agreed}
	if r.Second != nil {
		list.Recount = r.Second.Papers
	}
	if !r.Rule.Weighted && !m.hasLatePaper(r) {
		return list
	}
	numbers, paperNumber := m.numbersByContent(r), func(p *Paper) *int { return &p.Number }
	return PublishedPapers{
		Papers:    renumbered(list.Papers, numbers, paperNumber),
		Recount:   renumbered(list.Recount, numbers, paperNumber),
		Corrected: renumbered(list.Corrected, numbers, func(c *Correction) *int { return &c.Paper }),
		Agreed:    renumbered(list.Agreed, numbers, func(a *Agreement) *int { return &a.Paper }),
		Sorted:    true,
	}
}

// hasLatePaper reports whether a ballot paper of r was handed to a member after the
// others had been issued.
func (m *Meeting) hasLatePaper(r *Round) bool {
	parts := m.OnSheet(r)
	return slices.ContainsFunc(m.InForce(), func(s Step) bool {
		handed, ok := s.Body.(PaperHanded)
		return ok && indexByID(parts, handed.Round) >= 0
	})
}

// numbersByContent maps the number under which each ballot paper of r was entered
// to its position among the papers when they are sorted by their content.
func (m *Meeting) numbersByContent(r *Round) map[int]int {
	// Documents give the number of a corrected paper, so its place among identical
	// papers must not depend on when it was entered.
	changes := map[int]int{}
	for _, part := range m.OnSheet(r) {
		for _, c := range part.Corrected {
			changes[c.Paper]++
		}
		for _, a := range part.Agreed {
			changes[a.Paper]++
		}
	}
	papers := slices.Clone(m.Pile(r).Papers)
	slices.SortStableFunc(papers, func(a, b Paper) int {
		return cmp.Or(cmp.Compare(b.Votes, a.Votes), cmp.Compare(a.Spoiled, b.Spoiled),
			slices.Compare(a.Marks, b.Marks), slices.Compare(b.Amounts, a.Amounts),
			cmp.Compare(changes[b.Number], changes[a.Number]))
	})
	numbers := make(map[int]int, len(papers))
	for i, p := range papers {
		numbers[p.Number] = i + 1
	}
	return numbers
}

// renumbered returns a copy of a list whose elements each name a ballot paper, with
// the new numbers and in their order. numberOf points to an element's number. A
// number that is not in the map stays as it is.
func renumbered[T any](list []T, numbers map[int]int, numberOf func(*T) *int) []T {
	list = slices.Clone(list)
	for i := range list {
		number := numberOf(&list[i])
		*number = cmp.Or(numbers[*number], *number)
	}
	slices.SortStableFunc(list, func(a, b T) int { return cmp.Compare(*numberOf(&a), *numberOf(&b)) })
	return list
}
