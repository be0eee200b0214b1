// Package disclosure finds the confidential content that a change to a meeting
// would make public. It compares the meeting before and after the change, so it
// needs to know nothing about the types of event.
//
// The ledger refuses a write that discloses something until the secretary agrees, so a
// new event needs no question of its own. The minutes editor saves unattended, and so
// compares as soon as an edit is more than plain typing.
//
// The package may import meeting and text, but no UI or storage package.
//
// Its tests are in tui/internal/story/privacy/publishing_test.go and
// tui/internal/story/procedure/text_fields_test.go.
package disclosure

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
)

// A Disclosure describes confidential content that becomes public.
type Disclosure struct {
	// Item is the agenda item that ceases to be confidential as a whole, or nil.
	// Its heading is public already.
	Item *meeting.Item
	// Excerpt is one of the texts that become public. It may be empty.
	Excerpt string
}

// IsPossible reports whether m has ever had a confidential agenda item. If not,
// no change can disclose anything.
func IsPossible(m *meeting.Meeting) bool {
	return slices.ContainsFunc(m.Trail(), func(s meeting.Step) bool {
		_, found := s.Body.(meeting.ConfidentialitySet)
		return found
	})
}

// Between returns what is confidential in before and public in after, or nil if
// there is nothing. Content that is deleted is not disclosed.
func Between(before, after *meeting.Meeting) *Disclosure {
	was, is := before.Secrets(), after.Secrets()
	for _, it := range after.Items {
		_, wasClosed := before.ClosedSession(it.ID)
		if wasClosed && !was.IsConfidential(it.ID) && !is.HasItem(it.ID) {
			return &Disclosure{Item: it}
		}
	}
	return findContent(before, after)
}

// HasContent reports whether anything that was recorded or prepared in confidence in before is
// public in after. Unlike [Between], it ignores an item that has nothing to hide.
func HasContent(before, after *meeting.Meeting) bool {
	found := Between(before, after)
	if found == nil || found.Item == nil {
		return found != nil
	}
	harmless := append(after.ConfidentialTexts(), found.Item.Who) // the agenda named its presenter
	return findContent(before, after) != nil || len(without(before.ConfidentialTexts(), harmless)) > 0
}

// findContent returns a fact or text that is confidential in before and public in after, or nil.
func findContent(before, after *meeting.Meeting) *Disclosure {
	was, is := before.Secrets(), after.Secrets()
	for id, label := range facts(after) {
		if was.IsConfidential(id) && !is.IsConfidential(id) {
			return &Disclosure{Excerpt: label}
		}
	}
	for text := range typedTexts(after) {
		if was.IsEntryConfidential(text.Key) && !is.IsEntryConfidential(text.Key) {
			return &Disclosure{Excerpt: text.Lines[0]}
		}
	}
	if line := findRepeatedSecret(before, after); line != "" {
		return &Disclosure{Excerpt: line}
	}
	return nil
}

// CheckUndo returns an error if an undo or redo from before to after would make
// confidential content public.
func CheckUndo(before, after *meeting.Meeting) error {
	if HasContent(before, after) {
		return lang.Errorf(nil, text.UndoWouldPublish)
	}
	return nil
}
