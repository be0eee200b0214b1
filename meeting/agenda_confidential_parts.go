package meeting

import (
	"slices"
	"strconv"
)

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
	withholdings := 0 // of text that became confidential in an earlier meeting
	for _, step := range m.history.trail {
		if b, ok := step.Body.(CarriedRevised); ok && b.Withholds() {
			parts = append(parts, strconv.Itoa(withholdings))
			withholdings++
		}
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
