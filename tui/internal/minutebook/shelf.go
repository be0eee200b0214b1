package minutebook

import (
	"cmp"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"sync"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/ledger"
	"thuky/tui/internal/text"
)

// A Source gives read access to the records of a database.
type Source interface {
	// Summaries lists the meetings in order of creation.
	Summaries() ([]meeting.Summary, error)
	// Events returns the whole record of a meeting.
	Events(id string) ([]meeting.Event, error)
}

// A Shelf reads a [Library], and afterwards replays only the records that have changed. It
// is safe for concurrent use.
type Shelf struct {
	// Complete, if set, is called by the first Read for each record. It may add to the stored
	// record, and reports whether it did. It must not change m.
	Complete func(id string, m *meeting.Meeting) (added bool)

	source    Source
	forgotten sync.Map // the IDs that were passed to Forget

	ticking sync.Mutex // held during Toggle
	mu      sync.Mutex
	library *Library
}

// NewShelf returns a Shelf for the records of source. It reads nothing yet.
func NewShelf(source Source) *Shelf { return &Shelf{source: source, library: &Library{}} }

// Forget makes the next Read replay a record even if its length is unchanged, as when
// another copy has replaced it. Forget never waits for a Read.
func (s *Shelf) Forget(id string) { s.forgotten.Store(id, nil) }

// Read returns the library as it is now. It fails only if the meetings cannot be listed.
func (s *Shelf) Read() (*Library, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	summaries, err := s.source.Summaries()
	if err != nil {
		return nil, err
	}
	records := s.readRecords(summaries)
	s.completeOnce(records)
	if !slices.Equal(records, s.library.records) {
		s.library = derive(records, publicOnly)
	}
	return s.library, nil
}

// completeOnce calls s.Complete unless that has been done, and replaces the records that it adds to.
func (s *Shelf) completeOnce(records []*record) {
	for i, r := range records {
		if s.Complete != nil && r.Err == nil && s.Complete(r.ID, r.Record) {
			records[i] = s.readRecords([]meeting.Summary{r.Summary})[0]
		}
	}
	s.Complete = nil
}

// Find reads the library and returns one meeting. It returns nil if the meeting, or the
// list of meetings, cannot be read.
func (s *Shelf) Find(id string) *Meeting {
	library, err := s.Read()
	if err != nil || library.Meeting(id) == nil || library.Meeting(id).Book == nil {
		return nil
	}
	return library.Meeting(id)
}

// Toggle is like [Clerk.Tick] for the opposite of the action's state. It reads the book again
// first, because the screen may not show an earlier tick yet.
func (s *Shelf) Toggle(c Clerk, seen *Action) error {
	s.ticking.Lock()
	defer s.ticking.Unlock()
	if from := s.Find(seen.From.ID); from != nil {
		for _, a := range from.Book.Actions {
			if a.From == from && a.ID == seen.ID {
				return c.Tick(a, !a.Done)
			}
		}
	}
	return text.ErrActionGone
}

// readRecords returns the record of each meeting. It reads one at a time, and replays them
// on every processor.
func (s *Shelf) readRecords(summaries []meeting.Summary) []*record {
	var replays sync.WaitGroup
	records, slots := make([]*record, len(summaries)), make(chan struct{}, runtime.GOMAXPROCS(0))
	read := make(map[string]*record, len(s.library.records))
	for _, r := range s.library.records {
		read[r.ID] = r
	}
	for i, summary := range summaries {
		_, isForgotten := s.forgotten.LoadAndDelete(summary.ID)
		known := read[summary.ID]
		if known != nil && known.Err == nil && known.Events == summary.Events && !isForgotten {
			records[i] = known
			continue
		}
		events, err := s.source.Events(summary.ID)
		if err != nil {
			records[i] = damagedRecord(summary, err)
			continue
		}
		slots <- struct{}{}
		replays.Go(func() {
			records[i] = replay(summary, events)
			<-slots
		})
	}
	replays.Wait()
	return records
}

// replay returns the record that has the given events. A panic marks only that record as
// damaged, because the program could otherwise never get past its start screen.
func replay(summary meeting.Summary, events []meeting.Event) (r *record) {
	defer func() {
		if cause := recover(); cause != nil {
			r = damagedRecord(summary, fmt.Errorf("%w: %v", meeting.ErrEventForm, cause))
		}
	}()
	m, err := meeting.Fold(events)
	if err != nil || len(events) == 0 {
		return damagedRecord(summary, cmp.Or(err, meeting.ErrNotCreated))
	}
	return newRecord(summary.ID, m)
}

func damagedRecord(summary meeting.Summary, err error) *record {
	summary.State = meeting.Unreadable
	r := outlineRecord(summary)
	r.Err = err
	return r
}

// A Clerk records events in meetings that are not open. Its methods wait for the disk.
type Clerk struct {
	Store  ledger.Store
	Device string // stored as meeting.Event.Seat
	NewID  func() meeting.ID
	// Now returns the time on the clock of a meeting.
	Now func(id string, m *meeting.Meeting) time.Time
}

// record adds events to the record m, all or none.
func (c Clerk) record(id string, m *meeting.Meeting, at time.Time, bodies ...meeting.Body) error {
	l := ledger.New(c.Store, id, m, nil)
	w, err := l.Prepare(ledger.Request{Bodies: bodies, At: at, Device: c.Device})
	if err != nil {
		return err
	}
	return w.Run().Err
}

// Follow records the revision of each of the meetings that is behind.
func (c Clerk) Follow(meetings ...*Meeting) (err error) {
	for _, m := range meetings {
		if m.IsBehind() {
			err = errors.Join(err, c.record(m.ID, m.Record, c.Now(m.ID, m.Record), m.Revision))
		}
	}
	return err
}

// PassOn withholds the confidential text of m from the other meetings of its book. Call it
// before deleting m, which may be nil.
func (c Clerk) PassOn(m *Meeting) error {
	if m == nil {
		return nil
	}
	isClear := func(other *Meeting) bool { return other == m || !slices.Contains(other.secretsOf, m) }
	return c.Follow(slices.DeleteFunc(slices.Clone(m.Book.Meetings), isClear)...)
}

// Tick marks a public action as done, or as open again. It records that in [Action.Last], so that
// the tick outlasts any meeting that is only planned.
func (c Clerk) Tick(a *Action, done bool) error {
	m := a.Last
	at := c.Now(m.ID, m.Record)
	if !at.After(a.ticked) { // the latest tick counts, even if a clock was wrong
		at = a.ticked.Add(time.Millisecond)
	}
	return c.record(m.ID, m.Record, at, meeting.ActionTicked{Action: a.copies[m].latest.ID, Done: done})
}
