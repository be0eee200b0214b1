package meeting

import "time"

// TakenAt returns the time that places an agenda item among the others, which is
// when it or one of its sub-items first began. It ignores items that were only
// ticked off as a write-up was closed, because nobody said when those were taken.
// It returns the zero time if no item remains.
func (m *Meeting) TakenAt(it *Item) (first time.Time) {
	for _, part := range m.Branch(it) {
		if len(part.Spans) > 0 && !part.unordered && (first.IsZero() || part.Spans[0].From.Before(first)) {
			first = part.Spans[0].From
		}
	}
	return first
}

// markUnorderedItems marks the agenda items that were first begun directly
// before the closing event of a write-up, with nothing entered under them.
func (m *Meeting) markUnorderedItems(closing Event) {
	for seq := closing.Seq - 1; seq > 0; seq-- {
		it := findFunc(m.Items, func(it *Item) bool { return it.begunBy == seq })
		if it == nil {
			return
		}
		it.unordered = true
	}
}

// votingItemBegunAtClose returns the agenda item for voting, as the proper place for
// the election or award r in a meeting that is entered afterwards. It returns
// nil unless r was entered under a preliminary item, such as the roll call, and
// the item for voting was merely ticked off when the meeting was closed.
func (m *Meeting) votingItemBegunAtClose(r *Round) *Item {
	if r.Title == "" || !m.IsWrittenUp() {
		return nil
	}
	entered, voting := m.Item(r.Item), m.Item(m.ItemAbout(Balloting))
	if entered == nil || !entered.Part.info().preliminary || voting == nil || !voting.unordered {
		return nil
	}
	return voting
}
