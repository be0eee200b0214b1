package tui

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/ledger"
	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// leftoverDrafts records the typing that an earlier run left as drafts, so that the book has it
// even if its meeting is never opened again.
type leftoverDrafts struct {
	backend  Backend
	clerk    minutebook.Clerk
	meetings []meeting.Summary // those of earlier runs
	open     string            // the meeting that opens at the start, and recovers its own drafts
}

// record implements [minutebook.Shelf.Complete].
func (l leftoverDrafts) record(id string, m *meeting.Meeting) (added bool) {
	isEarlier := slices.ContainsFunc(l.meetings, func(s meeting.Summary) bool { return s.ID == id })
	if !isEarlier || id == l.open || !hasDraft(l.backend, id, m, ui.MinutesDraftKeys(m)...) {
		return false
	}
	loaded := loadMeeting(l.backend, id)
	if loaded.err != nil || loaded.draftErrs != nil {
		return false
	}
	unopened := unopenedMeeting{
		ledger: ledger.New(l.backend, id, loaded.m, loaded.drafts),
		now:    l.clerk.Now(id, m), device: l.clerk.Device, newID: l.clerk.NewID,
	}
	_ = unopened.recordDrafts() // opening the meeting tries again, and a handover reports the draft
	return loaded.m.Head().Seq > m.Head().Seq
}

// hasDraft reports whether the meeting m is unsigned, and has a readable draft under one of keys.
func hasDraft(backend Backend, id string, m *meeting.Meeting, keys ...string) bool {
	return m.Signing.IsZero() && slices.ContainsFunc(keys, func(key string) bool {
		value, _ := backend.Draft(id, key) // opening the meeting reports a damaged draft
		return len(value) > 0
	})
}

// prepareHandover brings m, which is not open, up to date with earlier meetings. It returns an
// error if the record lacks some of the secretary's typing.
func prepareHandover(backend Backend, clerk minutebook.Clerk, m *minutebook.Meeting) error {
	if hasDraft(backend, m.ID, m.Record, ui.MinutesDraftKey) {
		return lang.Errorf(nil, text.BookLacksTyping, m.View.NameAsOrigin())
	}
	return clerk.Follow(m)
}
