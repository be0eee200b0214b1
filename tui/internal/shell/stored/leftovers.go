package stored

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/ledger"
	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// Leftovers records the typing that an earlier run left as drafts, so that the book has it
// even if its meeting is never opened again.
type Leftovers struct {
	Store    Store
	Clerk    minutebook.Clerk
	Meetings []meeting.Summary // those of earlier runs
	Open     string            // the meeting that opens at the start, and recovers its own drafts
}

// Record implements [minutebook.Shelf.Complete].
func (l Leftovers) Record(id string, m *meeting.Meeting) (added bool) {
	isEarlier := slices.ContainsFunc(l.Meetings, func(s meeting.Summary) bool { return s.ID == id })
	if !isEarlier || id == l.Open || !hasDraft(l.Store, id, m, ui.MinutesDraftKeys(m)...) {
		return false
	}
	loaded := Load(l.Store, id)
	if loaded.Err != nil || loaded.DraftErrs != nil {
		return false
	}
	unopened := unopenedMeeting{
		ledger: ledger.New(l.Store, id, loaded.Record, loaded.Drafts),
		now:    l.Clerk.Now(id, m), device: l.Clerk.Device, newID: l.Clerk.NewID,
	}
	_ = unopened.recordDrafts() // opening the meeting tries again, and a handover reports the draft
	return loaded.Record.Head().Seq > m.Head().Seq
}

// hasDraft reports whether the meeting m is unsigned, and has a readable draft under one of keys.
func hasDraft(store Store, id string, m *meeting.Meeting, keys ...string) bool {
	return m.Signing.IsZero() && slices.ContainsFunc(keys, func(key string) bool {
		value, _ := store.Draft(id, key) // opening the meeting reports a damaged draft
		return len(value) > 0
	})
}

// PrepareHandover brings m, which is not open, up to date with earlier meetings. It returns an
// error if the record lacks some of the secretary's typing.
func PrepareHandover(store Store, clerk minutebook.Clerk, m *minutebook.Meeting) error {
	if hasDraft(store, m.ID, m.Record, ui.MinutesDraftKey) {
		return lang.Errorf(nil, text.BookLacksTyping, m.View.NameAsOrigin())
	}
	return clerk.Follow(m)
}
