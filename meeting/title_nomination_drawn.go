package meeting

import (
	"errors"
	"slices"
	"time"
)

// This file orders a drawn list: the nominees of an election or award whose candidates are the
// winners of another vote, its source.
//
// A drawn list keeps the order of its source. Earlier releases listed it by votes, and marks are
// stored by position, so that order is kept too, for the rounds that they recorded.

// sortDrawnNominees puts each drawn list that has not been voted on in the order of its source. An
// order that the secretary gave the list itself comes first.
func (m *Meeting) sortDrawnNominees() {
	for _, t := range m.Titles { // a source comes before the lists that draw on it
		if source := m.Title(t.From); source != nil && m.LastRound(t) == nil {
			t.Nominees = inBallotOrder(inBallotOrder(t.Nominees, nomineeIDs(source.Nominees)), t.order)
		}
	}
}

// nomineesByVotes returns the nominees for t in the order of earlier releases. That differs from
// t.Nominees only for a drawn list.
func (t *Title) nomineesByVotes() []*Nominee {
	if t.From == "" {
		return t.Nominees
	}
	return inBallotOrder(t.Nominees, t.byVotes)
}

// listedByVotes returns a copy of t whose nominees are those of [Title.nomineesByVotes].
func (t *Title) listedByVotes() *Title {
	earlier := *t
	earlier.Nominees = t.nomineesByVotes()
	return &earlier
}

// fitsListsByVotes reports whether b, which m refused with err, is valid if each drawn list is by votes. A
// round that an earlier release recorded thus raises no [Doubt].
func (m *Meeting) fitsListsByVotes(b Body, at time.Time, err error) bool {
	if !errors.Is(err, ErrBallot) {
		return false
	}

	earlier := *m
	earlier.Titles = make([]*Title, len(m.Titles))
	for i, t := range m.Titles {
		earlier.Titles[i] = t.listedByVotes()
	}
	return b.check(&earlier, at) == nil
}

// keepListAsVoted lists the nominees for t by votes if its first round, which is about to open with
// the given candidates, has that order. The list then agrees with the ballot papers of an earlier release.
func (m *Meeting) keepListAsVoted(t *Title, candidates []Candidate) {
	if t.From == "" || m.LastRound(t) != nil {
		return
	}

	byVotes := t.nomineesByVotes()
	listed := filter(candidates, func(c Candidate) bool { return indexByID(byVotes, c.ID) >= 0 })
	compare := func(a, b Candidate) int { return indexByID(byVotes, a.ID) - indexByID(byVotes, b.ID) }
	if slices.IsSortedFunc(listed, compare) {
		t.Nominees = byVotes
	}
}

func nomineeIDs(nominees []*Nominee) (ids []ID) {
	for _, n := range nominees {
		ids = append(ids, n.ID)
	}
	return ids
}
