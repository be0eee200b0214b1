package meeting

import "slices"

// This file decides under which agenda item concise minutes report an election. An election's own
// item is the one that has its Vote row. The ballot may be held under another.

// ItemForResult is like [Meeting.VotedUnder] for concise minutes. They report an election under the
// item with its Result row, once that has begun. Without such a row, English minutes report a later
// ballot under the election's own item. A result never enters or leaves a confidential item in this way.
func (m *Meeting) ItemForResult(r *Round) ID {
	held := m.VotedUnder(r)
	if r.IsMotion() || !m.storesPlan || m.IsSignedWithoutText() {
		return held
	}

	it := m.preferredItemForResult(r)
	if it == nil || m.OutermostConfidentialItem(it.ID) != nil || m.OutermostConfidentialItem(held) != nil {
		return held
	}
	return it.ID
}

// preferredItemForResult returns the item that should report the election r, whether or not it is
// confidential. It returns nil if r stays under the item during which it was held.
func (m *Meeting) preferredItemForResult(r *Round) *Item {
	it := m.itemWithResultRow(r)
	if it == nil {
		it = m.Item(m.begunItemFor(voteOn(r.Title)))
	} else if m.ItemFirstStartTime(it).After(r.Opened) { // the result waited for its row
		return it
	}

	if it == nil || m.ItemFirstStartTime(it).After(r.Opened) || !m.Info.conventions().gathersResults {
		return nil
	}
	return it
}

// itemWithResultRow returns the item that has a Result row for the election r. It returns nil if there
// is none, or if that item had not begun when r ended.
func (m *Meeting) itemWithResultRow(r *Round) *Item {
	first := findFunc(m.Rounds, func(x *Round) bool { return x.Title == r.Title })
	for _, b := range m.storedPlan {
		// A row without a title, such as that of "Election results", is for the ballots under its item.
		isForElection := b.Title == r.Title || (b.Title == "" && first != nil && b.Item == first.Item)
		it := m.Item(b.Item)
		if b.Part != Announcing || !isForElection || it == nil || len(it.Spans) == 0 {
			continue
		}
		if r.State == Open || !r.Ended.Before(it.Spans[0].From) {
			return it
		}
	}
	return nil
}

// noteUnaskedPlaces updates [Meeting.ElectionsPlacedUnasked] for the results that orders are about to put
// in another section.
func (m *Meeting) noteUnaskedPlaces(orders []SectionOrder) {
	for _, r := range m.Rounds {
		key := VoteKey(r.ID)
		order := findFunc(orders, func(o SectionOrder) bool { return slices.Contains(o.Keys, key) })
		if r.IsMotion() || order.Section == "" || order.Section == m.history.edits.sections[key] {
			continue
		}

		unasked := filter(m.history.placedUnasked, func(id ID) bool { return id != r.ID })
		if item := m.ItemForResult(r); item != m.VotedUnder(r) && order.Section == ItemSection(item) {
			unasked = append(slices.Clip(unasked), r.ID)
		}
		m.history.placedUnasked = unasked
	}
}

// ElectionsPlacedUnasked returns the votes whose stored place in the minutes is the one to which
// [Meeting.ItemForResult] had taken them. Typing beside a passage stores its place, so the secretary
// need not have chosen it. The caller must not modify the slice.
func (m *Meeting) ElectionsPlacedUnasked() []ID { return m.history.placedUnasked }

// mayBePlacedUnasked reports whether r is among the [Meeting.ElectionsPlacedUnasked]. A release that signed
// minutes without storing their text placed none.
func (m *Meeting) mayBePlacedUnasked(r *Round) bool {
	wasSignedByEarlierRelease := m.IsSignedWithoutText() && m.signed.parts == 0
	return !wasSignedByEarlierRelease && slices.Contains(m.history.placedUnasked, r.ID)
}
