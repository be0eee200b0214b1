package ledger

import (
	"bytes"
	"errors"
	"slices"

	"thuky/meeting"
)

// Draft is something half typed that is kept beside the record.
type Draft struct{ Key, Value string }

// Write is what goes to the disk: the steps of one decision, or a draft.
type Write struct {
	Steps []meeting.Step
	Draft Draft
	Spent []string // keys of the drafts that went into the decision: they are deleted with it

	id      string
	store   Store
	request Request
	trail   []meeting.Step // the record that it follows
}

// Outcome is what came of a Write.
type Outcome struct {
	Err error
	// Held is the record without this decision, where it had to be read again: another machine was faster, or after an error, when it may
	// have landed all the same. Unread says why it could not be read.
	Held   *meeting.Meeting
	Unread error
}

// OutrunError is of a decision that is not recorded since another machine was faster: it makes no sense any more, it would write over
// what that has set, or it stands in the record already.
type OutrunError struct{ Why error }

func (e *OutrunError) Error() string { return "another machine was faster: " + e.Why.Error() }

// Unwrap gives the reason.
func (e *OutrunError) Unwrap() error { return e.Why }

// ErrRepeated is of a decision that was made once more since the first one seemed to be lost, which had arrived after all.
var ErrRepeated = errors.New("it stands in the record already")

// OverwriteError is of what would replace something that another machine has set while this was being typed. Whoever means it asks again.
type OverwriteError struct{ By meeting.Event }

func (e *OverwriteError) Error() string {
	return "event " + e.By.Kind + " of " + e.By.Seat + " has set it meanwhile"
}

// Run writes, beside everything else: it touches nothing of the Ledger. Where another machine has recorded something first, it decides
// again on that.
func (w *Write) Run() (o Outcome) {
	if w.Steps == nil {
		return Outcome{Err: w.saveDraft()}
	}
	for {
		if o.Err = w.append(); o.Err == nil {
			return o
		}
		last := w.Steps[0].Event.Seq - 1
		o.Held, o.Unread = w.read()
		if o.Unread != nil || !errors.Is(o.Err, meeting.ErrChain) || w.Landed(o.Held) || o.Held.Head().Seq <= last {
			return o
		}
		if slices.ContainsFunc(w.request.Failed, func(f *Write) bool { return f.Landed(o.Held) && w.Repeats(f) }) {
			o.Err = &OutrunError{ErrRepeated}
			return o
		}
		if err := w.again(o.Held, last); err != nil {
			o.Err = &OutrunError{err}
			return o
		}
	}
}

func (w *Write) saveDraft() error {
	var value []byte
	if w.Draft.Value != "" {
		value = []byte(w.Draft.Value)
	}
	return w.store.SaveDraft(w.id, w.Draft.Key, value) //nolint:wrapcheck // the store's own
}

// append writes one event, or the whole record with several.
func (w *Write) append() error {
	if len(w.Steps) == 1 && len(w.trail) > 0 {
		return w.store.Append(w.id, w.Steps[0].Event, w.Spent...) //nolint:wrapcheck // the store's own
	}
	record := make([]meeting.Event, 0, len(w.trail)+len(w.Steps))
	for _, s := range slices.Concat(w.trail, w.Steps) {
		record = append(record, s.Event)
	}
	return w.store.Import(w.id, record) //nolint:wrapcheck // the store's own
}

func (w *Write) read() (*meeting.Meeting, error) {
	events, err := w.store.Events(w.id)
	if err != nil {
		return nil, err //nolint:wrapcheck // the store's own
	}
	m, err := meeting.Fold(events)
	if err != nil {
		return nil, err //nolint:wrapcheck // the meeting's own
	}
	return m, nil
}

// again decides anew on what others have recorded after an event.
func (w *Write) again(m *meeting.Meeting, after uint64) error {
	if w.request.Known > 0 {
		w.request.Known = after
	}
	if anew := w.request.Anew; anew != nil {
		b, err := anew(m)
		if err != nil {
			return err
		}
		w.request.Bodies = []meeting.Body{b}
	}
	return w.decide(m, w.request.Known)
}

// decide makes the steps of what is asked for, on a record as it stands.
func (w *Write) decide(m *meeting.Meeting, known uint64) error {
	r := w.request
	if known > 0 {
		_, here := meeting.Event{Seat: r.Seat}.EnteredBy()
		for _, s := range m.Trail()[min(known, m.Head().Seq):] {
			sets := func(b meeting.Body) bool { return meeting.SetsAnew(b, s.Body) }
			if _, there := s.Event.EnteredBy(); there != here && slices.ContainsFunc(r.Bodies, sets) {
				return &OverwriteError{s.Event}
			}
		}
	}
	steps, err := next(m, r)
	if err != nil {
		return err
	}
	w.Steps, w.trail = steps, m.Trail()
	return nil
}

func next(m *meeting.Meeting, r Request) ([]meeting.Step, error) {
	if len(r.Bodies) > 1 {
		return m.NextSteps(r.Bodies, r.At, r.Seat) //nolint:wrapcheck // the meeting's own
	}
	step, err := m.NextStep(r.Bodies[0], r.At, r.At, r.Seat)
	return []meeting.Step{step}, err //nolint:wrapcheck // the meeting's own
}

func (w *Write) last() meeting.Event { return w.Steps[len(w.Steps)-1].Event }

// Landed reports whether a decision stands in a record.
func (w *Write) Landed(m *meeting.Meeting) bool {
	e, trail := w.last(), m.Trail()
	return e.Seq <= uint64(len(trail)) && trail[e.Seq-1].Event.Hash == e.Hash
}

// Same reports whether a decision says what another one said, in every step.
func (w *Write) Same(other *Write) bool {
	return slices.EqualFunc(w.Steps, other.Steps, func(a, b meeting.Step) bool {
		return a.Event.Kind == b.Event.Kind && bytes.Equal(a.Event.Body, b.Event.Body)
	})
}

// Repeats reports whether a decision says what another one said, or was typed in the same form.
func (w *Write) Repeats(other *Write) bool {
	a, b := w.last(), other.last()
	return a.Kind == b.Kind && bytes.Equal(a.Body, b.Body) || w.request.In != nil && w.request.In == other.request.In
}
