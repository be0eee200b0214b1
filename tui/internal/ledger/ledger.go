// Package ledger holds the open meeting and saves changes to it.
//
// A change takes three steps, so that nothing appears as recorded before it is
// on disk. [Ledger.Prepare] validates a [Request] and returns a pending [Write].
// [Write.Run] saves it in the background. [Ledger.Apply] then updates the
// meeting in memory.
//
// The package may import meeting and disclosure, but no UI or storage package.
package ledger

import (
	"maps"
	"slices"
	"strconv"
	"time"

	"thuky/meeting"
)

// A Store saves meeting records and their drafts. Append and Import return
// meeting.ErrChain if the events do not continue the stored record.
type Store interface {
	Events(id string) ([]meeting.Event, error)
	Append(id string, e meeting.Event, drafts ...string) error
	Import(id string, events []meeting.Event) error
	SaveDraft(id, key string, value []byte) error
}

// A Ledger holds the saved state of the open meeting, and its drafts.
type Ledger struct {
	ID     string
	M      *meeting.Meeting // nil if no meeting is open
	Drafts map[string]string
	store  Store

	writing         bool            // a Write of events is in progress
	remoteEvents    []meeting.Event // events from other machines, not yet applied
	uncertainDrafts map[string]bool // keys of drafts that failed to save but may be stored anyway
	heldKey         string          // the key of the draft that is only in memory; see HoldDraft
}

// New returns a Ledger for the meeting m, stored under id. It copies drafts.
func New(store Store, id string, m *meeting.Meeting, drafts map[string]string) Ledger {
	copied := map[string]string{}
	maps.Copy(copied, drafts)
	return Ledger{ID: id, M: m, Drafts: copied, store: store, uncertainDrafts: map[string]bool{}}
}

// A Request asks for one or more events to be recorded.
type Request struct {
	Bodies []meeting.Body
	// Rebuild returns the event payload for the updated meeting if another
	// machine recorded an event first. If it is nil, Bodies is used again.
	Rebuild func(*meeting.Meeting) (meeting.Body, error)
	At      time.Time
	Device  string // stored as meeting.Event.Seat
	// Form identifies the dialog in which the request was typed, and KnownSeq
	// is the number of the last event when that dialog opened. Both are zero if
	// there was no dialog.
	Form     any
	KnownSeq uint64
	Drafts   []string // keys of the drafts to delete when the events are saved
	Failed   []*Write // earlier writes that appeared to fail; see ErrRepeated
	// MayPublish is true if the user has agreed to whatever the events make
	// public. Otherwise such events are refused with a [DisclosureError].
	MayPublish bool
	Validated  Validation // saves validating the request again, if it still applies
}

// Prepare validates r against the current meeting and returns the Write that
// saves it. Several events are saved atomically.
func (l *Ledger) Prepare(r Request) (*Write, error) {
	w := &Write{id: l.ID, store: l.store, request: r}
	w.UsedDrafts = slices.DeleteFunc(slices.Clone(r.Drafts), func(key string) bool {
		return l.Drafts[key] == "" && !l.uncertainDrafts[key]
	})
	if err := w.buildEvents(l.M, r.KnownSeq); err != nil {
		return nil, err
	}
	l.writing = true
	return w, nil
}

// Retry marks w as in progress again. If a Write has failed, call Retry before
// running it again. Retry does not run w itself.
func (l *Ledger) Retry(w *Write) { l.writing = w.Steps != nil }

// Abandon forgets a Write that was prepared but will never run.
func (l *Ledger) Abandon() { l.writing = false }

// PrepareDraft returns a Write that saves a draft. An empty value deletes the
// draft.
func (l *Ledger) PrepareDraft(key, value string) *Write {
	return &Write{id: l.ID, store: l.store, Draft: Draft{key, value}}
}

// HoldDraft changes a draft in memory only. [Ledger.HeldDraft] returns it until it is saved, or
// an event has used it.
func (l *Ledger) HoldDraft(d Draft) {
	l.setDraftInMemory(d)
	l.heldKey = d.Key
}

// HeldDraft returns the last draft that [Ledger.HoldDraft] changed, and reports whether it is still unsaved.
func (l *Ledger) HeldDraft() (_ Draft, ok bool) {
	return Draft{l.heldKey, l.Drafts[l.heldKey]}, l.heldKey != ""
}

// Apply updates the ledger with the outcome of running w. It returns an error
// if w was not saved. The meeting then matches the store, as far as that is
// known.
func (l *Ledger) Apply(w *Write, o Outcome) error {
	if w.Steps == nil {
		l.uncertainDrafts[w.Draft.Key] = o.Err != nil
		if o.Err == nil {
			l.setDraftInMemory(w.Draft)
		}
		return o.Err
	}
	l.writing = false
	if o.Reloaded != nil {
		l.ReplaceMeeting(o.Reloaded)
	}
	if o.Err != nil && (o.Reloaded == nil || !w.IsRecordedIn(l.M)) {
		return o.Err
	}
	for _, s := range w.Steps {
		if s.Event.Seq <= l.M.Head().Seq { // already in the reloaded meeting
			continue
		}
		if err := l.M.ApplyValidated(s); err != nil {
			return err
		}
	}
	l.DropUsedDrafts(w)
	return nil
}

// ReplaceMeeting overwrites the open meeting with the reloaded meeting m. It
// copies in place, so existing pointers to l.M see the change.
func (l *Ledger) ReplaceMeeting(m *meeting.Meeting) { *l.M = *m }

// DropUsedDrafts forgets the drafts that w has turned into events.
func (l *Ledger) DropUsedDrafts(w *Write) {
	for _, key := range w.UsedDrafts {
		l.setDraftInMemory(Draft{Key: key})
	}
}

// setDraftInMemory stores d in l.Drafts, or removes its entry if the value is empty.
// It does not write to the store.
func (l *Ledger) setDraftInMemory(d Draft) {
	if d.Key == l.heldKey {
		l.heldKey = ""
	}
	if d.Value == "" {
		delete(l.Drafts, d.Key)
	} else {
		l.Drafts[d.Key] = d.Value
	}
}

// QueueRemoteEvents queues events recorded by other machines for CatchUp.
func (l *Ledger) QueueRemoteEvents(events []meeting.Event) {
	l.remoteEvents = append(l.remoteEvents, events...)
}

// IsBehind reports whether CatchUp has events to apply. It returns false while
// a local Write is in progress, because that write may precede the queued
// events.
func (l *Ledger) IsBehind() bool {
	// The queue also receives this machine's own events.
	l.remoteEvents = slices.DeleteFunc(l.remoteEvents, func(e meeting.Event) bool { return e.Seq <= l.M.Head().Seq })
	return len(l.remoteEvents) > 0 && !l.writing
}

// CatchUp applies the queued events from other machines.
func (l *Ledger) CatchUp() error {
	events := l.remoteEvents
	l.remoteEvents = nil
	for _, e := range events {
		if err := l.M.Apply(e); err != nil {
			return err
		}
	}
	return nil
}

// MeetingID returns the ID under which to store a new meeting. unique must be a new ID.
func MeetingID(info meeting.Info, unique meeting.ID) string {
	return strconv.Itoa(info.Year) + "-" + string(unique)
}
