package meeting

import (
	"maps"
	"slices"
	"strconv"
	"time"
)

// This file looks back at earlier states of a meeting, from which documents may have been
// exported before parts of it became confidential.

// ConfidentialParts returns a sorted list that changes whenever something in m becomes
// confidential or public. It is empty if m withholds nothing. The list quotes confidential text.
func (m *Meeting) ConfidentialParts() []string {
	parts, secrets := m.ConfidentialTexts(), m.Secrets()
	for id := range m.closedSessions {
		parts = append(parts, string(id))
	}
	for id := range secrets.ids {
		parts = append(parts, string(id))
	}
	for key := range m.history.edits.sections {
		if secrets.IsEntryConfidential(key) {
			parts = append(parts, string(key))
		}
	}
	for i := range m.withholdingsAfter(0) {
		parts = append(parts, strconv.Itoa(i))
	}

	slices.Sort(parts)
	return parts
}

// Texts returns the lines of text in the state of m and in the secretary's wording of the
// minutes, in no particular order.
func (m *Meeting) Texts() (lines []string) {
	m.forEachLineOfMeetingText(func(line string) { lines = append(lines, line) })
	return lines
}

// PublicInHindsight returns two public views of the state after the event numbered seq. The first
// has the content that was public then. The second also lacks the items, business and passages that have
// become confidential since. Neither view is signed, because signed minutes print their stored text.
func (m *Meeting) PublicInHindsight(seq uint64) (shown, allowed *Meeting) {
	unsigned := func() *Meeting {
		earlier := m.AsOf(seq)
		earlier.Signing = time.Time{}
		return earlier
	}
	shown, allowed = unsigned().Public(), unsigned()

	secrets := m.Secrets()
	allowed.closeItemsAsIn(m, secrets)
	for key, section := range m.Public().history.edits.sections {
		if secrets.IsEntryConfidential(key) && section != allowed.SectionOf(key) {
			wording := allowed.Wording(key)
			wording.Lines, wording.Omit = nil, true
			allowed.history.edits = allowed.history.edits.withWording(key, wording)
		}
	}
	for _, b := range m.withholdingsAfter(seq) {
		b.apply(allowed, allowed.Head())
	}

	business := map[ID]bool{}
	for id := range allowed.nonMemberIDs() {
		if secrets.IsConfidential(id) && allowed.Item(id) == nil {
			business[id] = true
		}
	}
	if len(business) == 0 {
		return shown, allowed.Public()
	}
	return shown, allowed.secretsIncluding(business).redactedCopyOf(allowed)
}

// closeItemsAsIn makes the agenda items of m confidential if they are so in later, a later state
// that has the given secrets. That includes any item that was removed while it was confidential.
func (m *Meeting) closeItemsAsIn(later *Meeting, secrets Secrets) {
	sessions := map[ID]ClosedSession{}
	for _, it := range m.Items {
		if _, isClosed := later.closedSessions[it.ID]; isClosed || secrets.HasItem(it.ID) {
			sessions[it.ID] = ClosedSession{}
		}
		if secrets.IsConfidential(it.ID) { // the heading of a sub-item is confidential too
			it.Name = withheldText
		}
	}

	maps.Copy(sessions, m.closedSessions)
	m.closedSessions = sessions
}

// withWording returns a copy of e in which the passage with the given key has the wording w.
func (e minutesEdits) withWording(key EntryKey, w EntryWording) minutesEdits {
	wordings := map[EntryKey]EntryWording{}
	maps.Copy(wordings, e.wordings)
	wordings[key], e.wordings = w, wordings
	return e
}

// withholdingsAfter returns the changes after the event numbered seq that removed text from m
// because it had become confidential in an earlier meeting.
func (m *Meeting) withholdingsAfter(seq uint64) (changes []CarriedRevised) {
	for _, step := range m.history.trail {
		if b, ok := step.Body.(CarriedRevised); ok && b.Withholds() && step.Event.Seq > seq {
			changes = append(changes, CarriedRevised{Withheld: b.Withheld, Cleared: b.Cleared, Shortened: b.Shortened})
		}
	}
	return changes
}
