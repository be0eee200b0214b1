// Package ledger keeps the record of the meeting that is open. What is decided is a Write: Run puts it on the disk beside everything
// else, and only Land makes it hold. The package knows no screen.
package ledger

import (
	"maps"
	"slices"
	"time"

	"thuky/meeting"
)

// Store is where a record lies, with the drafts beside it. An Append or Import that does not follow the record is refused with
// meeting.ErrChain.
type Store interface {
	Events(id string) ([]meeting.Event, error)
	Append(id string, e meeting.Event, drafts ...string) error
	Import(id string, events []meeting.Event) error
	SaveDraft(id, key string, value []byte) error
}

// Ledger is the record that is open, as far as it is on the disk, and the drafts beside it.
type Ledger struct {
	ID     string
	M      *meeting.Meeting // nil where none is open
	Drafts map[string]string
	store  Store

	deciding bool            // a decision is on its way
	news     []meeting.Event // from other machines, which wait for it
	doubted  map[string]bool // drafts that were refused, and may lie there all the same
}

// New opens a record with its drafts.
func New(store Store, id string, m *meeting.Meeting, drafts map[string]string) Ledger {
	kept := map[string]string{}
	maps.Copy(kept, drafts)
	return Ledger{ID: id, M: m, Drafts: kept, store: store, doubted: map[string]bool{}}
}

// Request is what somebody asks to be recorded.
type Request struct {
	Bodies []meeting.Body
	// Anew says what is to be recorded where another machine has been faster: on what the record has become. Nil: the same.
	Anew func(*meeting.Meeting) (meeting.Body, error)
	At   time.Time
	Seat string
	// In is the form in which it was typed, and Known the last event that was known when that opened; nil and 0 where there was none.
	In     any
	Known  uint64
	Drafts []string // of which it is made: they end with it
	Failed []*Write // earlier ones that could not be saved, as far as is known: see ErrRepeated
}

// Decide asks whether something may be recorded, now that the record is as it is. Several bodies are saved together: all, or none.
func (l *Ledger) Decide(r Request) (*Write, error) {
	w := &Write{id: l.ID, store: l.store, request: r}
	w.Spent = slices.DeleteFunc(slices.Clone(r.Drafts), func(key string) bool {
		return l.Drafts[key] == "" && !l.doubted[key]
	})
	if err := w.decide(l.M, r.Known); err != nil {
		return nil, err
	}
	l.deciding = true
	return w, nil
}

// Retry says that what could not be saved is on its way once more.
func (l *Ledger) Retry(w *Write) { l.deciding = w.Steps != nil }

// Keep keeps a draft beside the record; an empty value deletes it.
func (l *Ledger) Keep(key, value string) *Write {
	return &Write{id: l.ID, store: l.store, Draft: Draft{key, value}}
}

// Land makes hold what is on the disk now. The error says what is not: then the record is as the disk has it, as far as that is known.
func (l *Ledger) Land(w *Write, o Outcome) error {
	if w.Steps == nil {
		if l.doubted[w.Draft.Key] = o.Err != nil; o.Err == nil {
			l.keep(w.Draft)
		}
		return o.Err
	}
	l.deciding = false
	if o.Held != nil {
		l.Hold(o.Held)
	}
	if o.Err != nil && (o.Held == nil || !w.Landed(l.M)) {
		return o.Err
	}
	for _, s := range w.Steps {
		if s.Event.Seq <= l.M.Head().Seq { // it was read back
			continue
		}
		if err := l.M.Take(s); err != nil {
			return err
		}
	}
	l.Spend(w)
	return nil
}

// Hold takes the record as it was read again. Whoever has the meeting has it too.
func (l *Ledger) Hold(m *meeting.Meeting) { *l.M = *m }

// Spend lets go of the drafts that stand in the record now.
func (l *Ledger) Spend(w *Write) {
	for _, key := range w.Spent {
		delete(l.Drafts, key)
	}
}

func (l *Ledger) keep(d Draft) {
	if d.Value == "" {
		delete(l.Drafts, d.Key)
	} else {
		l.Drafts[d.Key] = d.Value
	}
}

// Hear takes what other machines have recorded. It is to be entered by CatchUp.
func (l *Ledger) Hear(events []meeting.Event) { l.news = append(l.news, events...) }

// Behind reports whether there is anything to catch up with. While a decision of this machine is on its way there is not: it may come
// before the news.
func (l *Ledger) Behind() bool {
	l.news = slices.DeleteFunc(l.news, func(e meeting.Event) bool { return e.Seq <= l.M.Head().Seq }) // this machine's own among them
	return len(l.news) > 0 && !l.deciding
}

// CatchUp enters what others have recorded.
func (l *Ledger) CatchUp() error {
	news := l.news
	l.news = nil
	for _, e := range news {
		if err := l.M.Apply(e); err != nil {
			return err //nolint:wrapcheck // the meeting's own
		}
	}
	return nil
}
