package stored

import (
	"time"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/console/editorpane"
	"thuky/tui/internal/ledger"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
)

// An unopenedMeeting is a meeting that no screen shows.
type unopenedMeeting struct {
	ledger ledger.Ledger
	now    time.Time
	device string // stored as meeting.Event.Seat
	newID  func() meeting.ID

	editor editorpane.Editor
}

// recordDrafts records the text that was being typed when the program last stopped, as opening
// the meeting would. It waits for the disk. Text that cannot be recorded stays a draft.
func (u *unopenedMeeting) recordDrafts() error {
	isTakenOver := func(string) bool { return false } // the start screen leaves a shared store's drafts alone
	if err := u.handle(u.editor.RecoverDrafts(u.context(), isTakenOver, nil)); err != nil {
		return err
	}
	drafts := request.Batch{ui.SaveDraft{Key: ui.MinutesDraftKey}}
	if notes, loaded := u.editor.EncodePrivateNotes(); loaded {
		drafts = append(drafts, ui.SaveDraft{Key: ui.PrivateNotesDraftKey, Value: notes})
	}
	return u.handle(drafts)
}

func (u *unopenedMeeting) context() *ui.Context {
	m := u.ledger.M
	return &ui.Context{
		Frame: widget.Frame{}.ForMeeting(m), Meeting: m, MeetingID: u.ledger.ID, Now: u.now, NewID: u.newID,
		Clock:   func() time.Time { return u.now },
		Draft:   func(key string) string { return u.ledger.Drafts[key] },
		Entries: func() []paper.Section { return paper.MinutesSections(m) },
	}
}

// handle carries out the parts of req that save something, and ignores messages and dialogs.
func (u *unopenedMeeting) handle(req request.Request) error {
	switch r := req.(type) {
	case request.Batch:
		for _, part := range r {
			if err := u.handle(part); err != nil {
				return err
			}
		}
	case ui.WithContext:
		return u.handle(r(u.context()))
	case ui.Record:
		return u.record(r.Bodies, r.DraftKey, r.Then)
	case ui.SaveDraft:
		return u.save(u.ledger.PrepareDraft(r.Key, r.Value))
	case ui.KeepPrivateNotes:
		u.editor.KeepPrivateNotes(u.context(), r)
	case ui.AppendToMinutes:
		return u.handle(u.editor.Append(u.context(), r))
	}
	return nil
}

// record saves bodies in place of the draft with the given key, and then handles next.
func (u *unopenedMeeting) record(bodies []meeting.Body, draftKey string, next request.Request) error {
	next = editorpane.RereadDatesIfRedated(u.ledger.M, next)
	w, err := u.ledger.Prepare(ledger.Request{
		Bodies: bodies, At: u.now, Device: u.device, Drafts: []string{draftKey},
		MayPublish: draftKey == ui.MinutesDraftKey, // the editor asked while the secretary typed
	})
	if err != nil {
		return err
	}
	if err := u.save(w); err != nil {
		return err
	}
	return u.handle(next)
}

func (u *unopenedMeeting) save(w *ledger.Write) error { return u.ledger.Apply(w, w.Run()) }
