package ui

import (
	"thuky/meeting"
)

// AgendaDraftKey is the key of the draft of the agenda form.
const AgendaDraftKey = "agenda"

// MembersDraftKey is the key of the draft of the member list form.
const MembersDraftKey = "members"

// DirectiveDraftKey is the key of the draft of a new directive (an assigned
// action).
const DirectiveDraftKey = "directive"

// noteDraftKey returns the key of the draft of the note about the agenda item
// or speech id.
func noteDraftKey(id meeting.ID) string { return "note/" + string(id) }

// DraftKeys returns the keys of all drafts that forms may have saved for m,
// except those of scores and ballot papers.
func DraftKeys(m *meeting.Meeting) []string {
	keys := []string{DirectiveDraftKey, MembersDraftKey, AgendaDraftKey}
	for _, it := range m.Items {
		keys = append(keys, noteDraftKey(it.ID))
	}
	for _, s := range m.Speeches {
		keys = append(keys, noteDraftKey(s.ID))
	}
	return keys
}
