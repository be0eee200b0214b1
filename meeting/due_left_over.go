package meeting

import "slices"

// isAboutToClose reports whether the meeting is running, and only items that close it remain.
func (m *Meeting) isAboutToClose() bool {
	isBusiness := func(it *Item) bool { return it.Part != Closing && m.IsWaiting(it) }
	return m.Phase() == Running && !slices.ContainsFunc(m.itemsAhead(), isBusiness)
}

// leftOverVotes returns the votes whose items the meeting has passed, or that have none,
// once the meeting is about to close. They may have been decided.
func (m *Meeting) leftOverVotes() (votes []Placement) {
	if len(m.Titles) == 0 || !m.isAboutToClose() {
		return nil
	}
	due := m.dueVotes()
	for _, t := range m.Titles {
		vote := voteOn(t.ID)
		if !slices.ContainsFunc(due, vote.isSameAs) && !slices.ContainsFunc(m.itemsFor(vote), m.IsWaiting) {
			votes = append(votes, vote)
		}
	}
	return votes
}

// leftOverDues returns the steps of the unfinished elections that have candidates, once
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
	if d.Title == nil || !slices.Contains(m.leftOverDues(), d) {
		return nil
	}
	it := m.Item(findFunc(m.Plan(), voteOn(d.Title.ID).isSameAs).Item)
	if it == nil || it.ID == m.currentItemID() || it.Skipped || m.IsOmittedFromMinutes(it) {
		return nil
	}
	return it
}
