package meeting

import (
	"cmp"
	"slices"
)

// isAboutToClose reports whether the meeting is running, and only items that close it remain.
func (m *Meeting) isAboutToClose() bool {
	isBusiness := func(it *Item) bool { return it.Part != Closing && m.IsWaiting(it) }
	return m.Phase() == Running && !slices.ContainsFunc(m.itemsAhead(), isBusiness)
}

// leftOverVotes returns the votes whose items the meeting has passed, or that have none,
// once the meeting is about to close. They may have been decided.
func (m *Meeting) leftOverVotes() (votes []Placement) {
	if len(m.Titles)+len(m.storedPlan) == 0 || !m.isAboutToClose() {
		return nil
	}
	due, passed := m.dueVotes(), filter(m.storedPlan, m.wasPassed)
	for _, t := range m.Titles {
		vote := cmp.Or(findFunc(passed, voteOn(t.ID).isSameAs), voteOn(t.ID))
		if !slices.ContainsFunc(due, vote.isSameAs) && !slices.ContainsFunc(m.itemsFor(vote), m.IsWaiting) {
			votes = append(votes, vote)
		}
	}
	return append(votes, filter(passed, func(p Placement) bool { return p.Part == Balloting && p.Offer != "" })...)
}

// wasPassed reports whether a live meeting has finished the item of p.
func (m *Meeting) wasPassed(p Placement) bool {
	it := m.Item(p.Item)
	return it != nil && it.State() == ItemDone && !m.IsOmittedFromMinutes(it) && !m.IsEnteredAfterMeeting()
}

// leftOverDues returns the steps of the unfinished elections, once
// the meeting is about to close. An election without an item needs one first.
func (m *Meeting) leftOverDues() (dues dueList) {
	for _, vote := range m.leftOverVotes() {
		steps := m.duesToElect(vote)
		if len(steps) > 0 && m.storesPlan && slices.Contains(m.Unplaced(), vote) {
			steps = dueList{{Duty: PlaceElection, Title: m.Title(vote.Title)}}
		}
		dues = append(dues, steps...)
	}
	return m.unlessInquorate(dues)
}

// ItemToResume returns the agenda item that must begin again before the suggested step d, so
// that the minutes report an unfinished election under its own item. It returns nil if d can
// be taken under the current item.
func (m *Meeting) ItemToResume(d Due) *Item {
	concernsElection := d.Title != nil || d.Duty == AddElection
	if !concernsElection || !slices.Contains(m.leftOverDues(), d) {
		return nil
	}
	it := d.Item
	if d.Title != nil {
		it = m.Item(findFunc(m.Plan(), voteOn(d.Title.ID).isSameAs).Item)
	}
	if it == nil || it.ID == m.currentItemID() || it.Skipped || m.IsOmittedFromMinutes(it) {
		return nil
	}
	return it
}
