package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/entrykey"
)

// A vote prints where it opened, and its result where it was declared. The secretary's text and the
// interruptions between the two are its debate. An edit stores these places at the declaration, so
// that a change of the rules never reorders stored minutes.

// isInterruption reports whether key is that of a speech, a handover of the chair or an interest.
func isInterruption(key meeting.EntryKey) bool {
	prefix, rest, _ := strings.Cut(string(key), "/")
	return prefix == entrykey.Handover || prefix == entrykey.Interest || key == meeting.SpeechKey(meeting.ID(rest))
}

// endOfDebate returns the index after the last interruption or undeleted text in keys, or 0 if there is none.
func endOfDebate(m *meeting.Meeting, keys []meeting.EntryKey) int {
	for i, key := range slices.Backward(keys) {
		if _, hasText := m.Text(key); hasText || isInterruption(key) {
			return i + 1
		}
	}
	return 0
}

// orderSoFar returns the stored order of a section, with those of its passages that have no place yet.
func orderSoFar(m *meeting.Meeting, section meeting.SectionID) []meeting.EntryKey {
	w := newMinutesWriter(m, m.MinutesStyle())
	w.onlyItems = true

	order := meeting.SectionOrder{Keys: slices.Clone(m.EntryOrderInSection(section))}
	for _, s := range w.buildSections() {
		if s.ID == section {
			order = order.WithMissingEntriesFrom(s.KeysAfterHeading())
		}
	}

	return slices.DeleteFunc(order.Keys, func(key meeting.EntryKey) bool {
		if placed := m.SectionOf(key); placed != "" {
			return placed != section // a subheading prints with its vote, wherever it is stored
		}
		return strings.HasPrefix(string(key), presentPrefix) // it follows the outdated edit by itself
	})
}

// newOrder returns the edit that stores keys as the order of a section.
func newOrder(section meeting.SectionID, keys []meeting.EntryKey) meeting.MinutesEdited {
	return meeting.MinutesEdited{Orders: []meeting.SectionOrder{{Section: section, Keys: keys}}}
}

// unplaced returns those of keys that have no stored place.
func unplaced(m *meeting.Meeting, keys ...meeting.EntryKey) []meeting.EntryKey {
	return slices.DeleteFunc(keys, func(key meeting.EntryKey) bool { return m.SectionOf(key) != "" })
}
