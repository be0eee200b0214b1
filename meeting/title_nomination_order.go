package meeting

import (
	"cmp"
	"slices"
	"time"
)

// NomineesOrdered puts the nominees for an election or award in the order of its ballot paper. Rounds
// that have been held keep their order, and each [NomineeGroup] stays together.
//
// Nominees whom the event does not list come last, and unknown IDs are ignored, so that a
// correction can add or strike a nomination.
type NomineesOrdered struct {
	Title    ID   `json:"title"`
	Nominees []ID `json:"nominees"`
}

var _ = registerEvent[NomineesOrdered]()

// Kind returns the name and version of the event in the record.
func (NomineesOrdered) Kind() string { return "nominees-ordered/1" }

func (b NomineesOrdered) check(m *Meeting, _ time.Time) error {
	t, err := requireByID(m.Titles, b.Title)
	if err != nil {
		return err
	}

	keeps := func(list []*Nominee) bool { return slices.Equal(inBallotOrder(list, b.Nominees), list) }
	return firstError(
		refuseIf(m.openRoundOn(t) != nil, ErrRoundOpen, t.Name),
		refuseIf(keeps(t.Nominees) && keeps(t.nomineesByVotes()), ErrNoChange), // stored events changed the latter
	)
}

func (b NomineesOrdered) checkCanApplyOnLoad(m *Meeting) error {
	return errorOf(requireByID(m.Titles, b.Title))
}

func (b NomineesOrdered) apply(m *Meeting, _ Event) {
	t := m.Title(b.Title)
	if t.From != "" {
		t.byVotes = nomineeIDs(inBallotOrder(t.nomineesByVotes(), b.Nominees))
	}
	t.Nominees, t.order = inBallotOrder(t.Nominees, b.Nominees), b.Nominees
	m.sortDrawnNominees()
}

// inBallotOrder returns a copy of nominees in the given order; see [NomineesOrdered].
func inBallotOrder(nominees []*Nominee, order []ID) []*Nominee {
	fromEnd := make(map[ID]int, len(order))
	for i, id := range order {
		fromEnd[id] = len(order) - i
	}
	groups := map[NomineeGroup]int{}
	for i, n := range nominees {
		groups[n.Group] = i
	}

	return slices.SortedStableFunc(slices.Values(nominees), func(a, b *Nominee) int {
		return cmp.Or(groups[a.Group]-groups[b.Group], fromEnd[b.ID]-fromEnd[a.ID])
	})
}

// sortLikeNominees puts candidates in the order of the nominees for t, if the secretary has set one.
func (t *Title) sortLikeNominees(candidates []Candidate) {
	if t.order == nil {
		return
	}
	slices.SortStableFunc(candidates, func(a, b Candidate) int {
		return indexByID(t.Nominees, a.ID) - indexByID(t.Nominees, b.ID)
	})
}
