package ledger

import (
	"bytes"
	"errors"
	"reflect"
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/ledger/disclosure"
)

// A Draft is unfinished input that is saved separately from the meeting record.
type Draft struct{ Key, Value string }

// A Write is a pending change: either the events of one Request, or a draft.
type Write struct {
	Steps      []meeting.Step // nil for a draft
	Draft      Draft
	UsedDrafts []string // keys of the drafts to delete with the events

	id      string
	store   Store
	request Request
	trail   []meeting.Step // the record that Steps continue
}

// An Outcome is the result of Write.Run.
type Outcome struct {
	Err error
	// Reloaded is the meeting as read from the store after a failed attempt.
	// Either another machine wrote first, or there was an error and the write
	// may have succeeded anyway. ReloadErr is the error if that read failed.
	Reloaded  *meeting.Meeting
	ReloadErr error
}

// A ConflictError reports that a write was abandoned because another machine
// wrote first. The request is no longer valid, would overwrite the other
// machine's change, or is already recorded.
type ConflictError struct{ Err error }

func (e *ConflictError) Error() string { return "another machine was faster: " + e.Err.Error() }

// Unwrap returns the reason why the write was abandoned.
func (e *ConflictError) Unwrap() error { return e.Err }

// ErrRepeated reports that a request repeats an earlier one that appeared to
// fail but was saved.
var ErrRepeated = errors.New("it stands in the record already")

// An OverwriteError reports that a request would replace a value that another
// machine set while the user was typing. The By field is that machine's event.
// To overwrite the value anyway, send the request again with a current
// KnownSeq.
type OverwriteError struct{ By meeting.Event }

func (e *OverwriteError) Error() string {
	return "event " + e.By.Kind + " of " + e.By.Seat + " has set it meanwhile"
}

// A DisclosureError reports that a request would make confidential content
// public. To record it anyway, send it again with MayPublish.
type DisclosureError struct{ disclosure.Disclosure }

func (e *DisclosureError) Error() string { return "it would make confidential content public" }

// Run saves w. It does not touch the Ledger, so it can run in another
// goroutine. If another machine wrote first, Run validates the request against
// the new record and tries again.
func (w *Write) Run() (o Outcome) {
	defer recoverAsError(&o.Err)
	if w.Steps == nil {
		return Outcome{Err: w.saveDraft()}
	}
	for {
		o.Err = w.saveEvents()
		if o.Err == nil {
			return o
		}
		last := w.Steps[0].Event.Seq - 1
		o.Reloaded, o.ReloadErr = w.reloadMeeting()
		if o.ReloadErr != nil || !errors.Is(o.Err, meeting.ErrChain) {
			return o
		}
		if w.IsRecordedIn(o.Reloaded) || o.Reloaded.Head().Seq <= last {
			return o
		}
		savedAfterAll := func(f *Write) bool { return f.IsRecordedIn(o.Reloaded) && w.Repeats(f) }
		if slices.ContainsFunc(w.request.Failed, savedAfterAll) {
			o.Err = &ConflictError{ErrRepeated}
			return o
		}
		if err := w.rebuildAfterConflict(o.Reloaded, last); err != nil {
			o.Err = &ConflictError{err}
			return o
		}
	}
}

// errInternal is the text of the error that replaces a panic during a save.
var errInternal = lang.Text{
	"Phần mềm có lỗi khi lưu (%v). Hãy thử lại.", "Saving hit an internal error (%v). Try again.",
}

// recoverAsError turns a panic into an error in *err. It must be deferred.
func recoverAsError(err *error) {
	if cause := recover(); cause != nil {
		*err = lang.Errorf(nil, errInternal, cause)
	}
}

func (w *Write) saveDraft() error {
	var value []byte
	if w.Draft.Value != "" {
		value = []byte(w.Draft.Value)
	}
	return w.store.SaveDraft(w.id, w.Draft.Key, value)
}

// saveEvents appends a single event. It saves several events, or the first
// event, by importing the whole record. Either way, it deletes the drafts that they use.
func (w *Write) saveEvents() (err error) {
	defer recoverAsError(&err) // Run then asks the store whether the events were saved
	if len(w.Steps) == 1 && len(w.trail) > 0 {
		return w.store.Append(w.id, w.Steps[0].Event, w.UsedDrafts...)
	}
	record := make([]meeting.Event, 0, len(w.trail)+len(w.Steps))
	for _, s := range slices.Concat(w.trail, w.Steps) {
		record = append(record, s.Event)
	}
	if err := w.store.Import(w.id, record); err != nil {
		return err
	}
	for _, key := range w.UsedDrafts {
		_ = w.store.SaveDraft(w.id, key, nil) // the events are saved, so this must not fail the write
	}
	return nil
}

func (w *Write) reloadMeeting() (*meeting.Meeting, error) {
	events, err := w.store.Events(w.id)
	if err != nil {
		return nil, err
	}
	m, err := meeting.Fold(events)
	if err != nil {
		return nil, err
	}
	return m, nil
}

// rebuildAfterConflict rebuilds the events of w on top of m, after other machines have
// added events to it. baseSeq is the last event that w was based on.
func (w *Write) rebuildAfterConflict(m *meeting.Meeting, baseSeq uint64) error {
	if w.request.KnownSeq > 0 {
		w.request.KnownSeq = baseSeq
	}
	if rebuild := w.request.Rebuild; rebuild != nil {
		b, err := rebuild(m)
		if err != nil {
			return err
		}
		w.request.Bodies = []meeting.Body{b}
	}
	return w.buildEvents(m, w.request.KnownSeq)
}

// buildEvents validates the request against m and sets w.Steps to its events. It
// returns an OverwriteError if another machine has set the same value after
// event knownSeq, the last one that the user saw.
func (w *Write) buildEvents(m *meeting.Meeting, knownSeq uint64) error {
	r := w.request
	if err := CheckOverwrite(m, r.Bodies, r.Device, knownSeq); err != nil {
		return err
	}

	steps, err := stepsForRequest(m, r)
	if err != nil {
		return err
	}
	w.Steps, w.trail = steps, m.Trail()
	return nil
}

// CheckOverwrite returns an OverwriteError if bodies would replace a value that a machine other
// than that of device has set after event knownSeq. It returns nil if knownSeq is 0.
func CheckOverwrite(m *meeting.Meeting, bodies []meeting.Body, device string, knownSeq uint64) error {
	if knownSeq == 0 {
		return nil
	}

	_, thisMachine := meeting.Event{Seat: device}.EnteredBy()
	for _, e := range m.EventsOverwrittenBy(bodies, knownSeq) {
		if _, machine := e.EnteredBy(); machine != thisMachine {
			return &OverwriteError{e}
		}
	}
	return nil
}

// checkNothingIsDisclosed returns a DisclosureError if steps, which lead from m to after, make
// confidential content public. It refuses an undo or redo outright, because the
// key for redo would also answer the question.
func checkNothingIsDisclosed(m, after *meeting.Meeting, steps []meeting.Step) error {
	switch steps[0].Body.(type) {
	case meeting.Undone, meeting.UndoneAlone, meeting.Retracted, meeting.Redone:
		return disclosure.CheckUndo(m, after)
	}
	if found := disclosure.Between(m, after); found != nil {
		return &DisclosureError{*found}
	}
	return nil
}

// A Validation holds the events that a [Request] would record. The zero value has none.
type Validation struct {
	bodies []meeting.Body
	device string
	head   meeting.Hash // the event that they follow
	steps  []meeting.Step
}

// Validate does the slow part of [Ledger.Prepare] in advance. m may be a copy of the open meeting in
// another goroutine. The result is the zero Validation if r would be refused.
func Validate(m *meeting.Meeting, r Request) Validation {
	steps, err := stepsForRequest(m, r)
	if err != nil || m.IsRedacted() {
		return Validation{}
	}
	return Validation{r.Bodies, r.Device, m.Head().Hash, steps}
}

// stepsForRequest validates r against m, and returns its events. Unless r may publish, they must disclose nothing.
func stepsForRequest(m *meeting.Meeting, r Request) ([]meeting.Step, error) {
	v := r.Validated
	if v.steps != nil && v.head == m.Head().Hash && v.device == r.Device && reflect.DeepEqual(v.bodies, r.Bodies) {
		return v.steps, nil
	}

	mayDisclose := !r.MayPublish && disclosure.IsPossible(m)
	if len(r.Bodies) == 1 && !mayDisclose { // most requests need no copy of the meeting
		step, err := m.Validate(r.Bodies[0], r.At, r.At, r.Device)
		return []meeting.Step{step}, err
	}

	steps, after, err := m.ValidateAll(r.Bodies, r.At, r.Device)
	if err == nil && mayDisclose {
		err = checkNothingIsDisclosed(m, after, steps)
	}
	return steps, err
}

func (w *Write) lastEvent() meeting.Event { return w.Steps[len(w.Steps)-1].Event }

// IsRecordedIn reports whether the record of m contains the events of w.
func (w *Write) IsRecordedIn(m *meeting.Meeting) bool {
	e, trail := w.lastEvent(), m.Trail()
	return e.Seq <= uint64(len(trail)) && trail[e.Seq-1].Event.Hash == e.Hash
}

// SameEvents reports whether w and other have events of the same types and
// payloads.
func (w *Write) SameEvents(other *Write) bool {
	return slices.EqualFunc(w.Steps, other.Steps, func(a, b meeting.Step) bool {
		return a.Event.Kind == b.Event.Kind && bytes.Equal(a.Event.Body, b.Event.Body)
	})
}

// Repeats reports whether w is a second attempt at the given earlier write.
// That is so if both end with the same event, or were typed in the same dialog.
func (w *Write) Repeats(other *Write) bool {
	a, b := w.lastEvent(), other.lastEvent()
	sameEvent := a.Kind == b.Kind && bytes.Equal(a.Body, b.Body)
	return sameEvent || (w.request.Form != nil && w.request.Form == other.request.Form)
}
