package minutes

import (
	"slices"

	"thuky/meeting"
)

// MoveResultsIntoConfidentialItem returns the edit to record just before the item it becomes confidential.
// sections holds the minutes of m. The edit has no orders if none is needed.
//
// Concise minutes may print an election under another item than its ballot. If they print it under it,
// the edit keeps it there. If the ballot was held under it, the edit brings the result back, with the text
// that the secretary typed below the result.
func MoveResultsIntoConfidentialItem(
	m *meeting.Meeting, sections []Section, it *meeting.Item,
) (edit meeting.MinutesEdited) {
	isInside := func(item meeting.ID) bool { return slices.Contains(m.ItemWithSubItems(it), m.Item(item)) }

	returning := map[meeting.ID][]meeting.EntryKey{} // by the item of the ballot
	for _, s := range sections {
		if item := s.ID.AgendaItemID(); !isInside(item) && m.OutermostConfidentialItem(item) == nil {
			collectPassagesAwayFromBallot(m, s, returning)
		}
	}

	for _, s := range sections {
		item := s.ID.AgendaItemID()
		if !isInside(item) {
			continue
		}
		var keys []meeting.EntryKey
		for _, e := range s.EntriesAfterHeading() {
			keys = append(keys, e.Key)
		}

		wouldLeave := func(r *meeting.Round) bool { // for the public item of its ballot
			key := meeting.VoteKey(r.ID)
			return slices.Contains(keys, key) && m.SectionOf(key) == "" && !isInside(m.VotedUnder(r))
		}
		if returning[item] != nil || slices.ContainsFunc(m.Rounds, wouldLeave) {
			order := meeting.SectionOrder{Section: s.ID, Keys: append(keys, returning[item]...)}
			edit.Orders = append(edit.Orders, order)
		}
	}
	return edit
}

// collectPassagesAwayFromBallot adds to byBallot, under the item of its ballot, each result that was
// placed in s unasked, and the typed text below it. A subheading follows its result by itself.
func collectPassagesAwayFromBallot(m *meeting.Meeting, s Section, byBallot map[meeting.ID][]meeting.EntryKey) {
	var above *meeting.Round // the vote that the last generated passage reports, if any
	for _, e := range s.EntriesAfterHeading() {
		if !e.Key.IsTypedText() {
			above, _ = SubjectOf(m, e.Key)
		}
		if above != nil && e.Key == electionHeadingKey(above) { // the text below it may precede the ballot
			above = nil
		}

		isUnasked := above != nil && slices.Contains(m.ElectionsPlacedUnasked(), above.ID)
		if isUnasked && m.SectionOf(meeting.VoteKey(above.ID)) == s.ID {
			ballot := m.VotedUnder(above)
			byBallot[ballot] = append(byBallot[ballot], e.Key)
		}
	}
}
