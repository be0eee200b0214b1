package meeting

import (
	"strings"

	"thuky/meeting/markup"
)

// This file reads edits of the minutes that were stored before the cells of a table could merge.

// markSpacer turns the marks of merged cells into ordinary text, by adding a space after their bar.
var markSpacer = strings.NewReplacer(`\|`, `\|`, "|^^", "| ^^", "|<<", "| <<")

// hasAccidentalMarks reports whether e has text that only resembles the mark of a merged cell.
func (e Event) hasAccidentalMarks() bool {
	return hasMergeMarks(e.Body) && !strings.HasSuffix(e.Kind, "/"+string(mergedFeature))
}

// spaceAccidentalMarks changes the newly decoded payload of s, so that an earlier
// cell such as "|<< 5" still prints "<< 5". The stored event is unchanged.
func (s Step) spaceAccidentalMarks() {
	edit, isEdit := s.Body.(MinutesEdited)
	if !isEdit || !s.Event.hasAccidentalMarks() {
		return
	}

	for _, e := range edit.Entries {
		for i, line := range e.Lines {
			if markup.IsTableRow(line) && e.Fact == (Fact{}) { // a fact's lines must contain its text
				e.Lines[i] = markSpacer.Replace(line)
			}
		}
	}
}

// mayHaveSpacedMarks reports whether spaceAccidentalMarks may have changed the last wording of an
// entry. A stored edit that then adds the same spaces is valid, although it now changes nothing.
func (m *Meeting) mayHaveSpacedMarks(key EntryKey) bool {
	versions := m.WordingHistory(key)
	return len(versions) > 0 && versions[len(versions)-1].Event.hasAccidentalMarks()
}
