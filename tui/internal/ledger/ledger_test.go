package ledger_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/ledger"
)

var (
	evening = time.Date(2026, time.March, 3, 19, 30, 0, 0, time.UTC)
	errDisk = errors.New("the disk is full")
)

// fakeStore is a Store that can fail before writing, after writing, or when
// reading.
type fakeStore struct {
	events                        []meeting.Event
	drafts                        map[string]string
	errBeforeWrite, errAfterWrite error
	errOnRead                     error
}

func (d *fakeStore) Events(string) ([]meeting.Event, error) {
	return slices.Clone(d.events), d.errOnRead
}

func (d *fakeStore) Append(_ string, e meeting.Event, drafts ...string) error {
	return d.write(append(slices.Clone(d.events), e), drafts)
}

func (d *fakeStore) Import(_ string, events []meeting.Event) error { return d.write(events, nil) }

func (d *fakeStore) write(record []meeting.Event, usedDrafts []string) error {
	if d.errBeforeWrite != nil {
		return d.errBeforeWrite
	}
	if n := len(d.events); n > 0 && (len(record) <= n || record[n].Prev != d.events[n-1].Hash) {
		return meeting.ErrChain
	}
	d.events = record
	for _, key := range usedDrafts {
		delete(d.drafts, key)
	}
	return d.errAfterWrite
}

func (d *fakeStore) SaveDraft(_, key string, value []byte) error {
	if d.errBeforeWrite == nil {
		d.drafts[key] = string(value)
	}
	return d.errBeforeWrite
}

// openLedgers creates a committee of two members, and returns its store and a
// ledger for each machine.
func openLedgers(t *testing.T, machines int) (*fakeStore, []*ledger.Ledger) {
	t.Helper()
	d := &fakeStore{drafts: map[string]string{}}
	setup := meeting.EnglishTemplates()[1].Setup(2026, evening, idGenerator())
	setup.Units = []meeting.NewUnit{{ID: "ann", Name: "Ann"}, {ID: "ben", Name: "Ben"}}
	var ledgers []*ledger.Ledger
	for i := range machines {
		if i == 0 {
			l := ledger.New(d, "m", &meeting.Meeting{}, nil)
			if err := record(t, &l, ledger.Request{Bodies: []meeting.Body{meeting.Created{Setup: setup}}}); err != nil {
				t.Fatal(err)
			}
		}
		m, err := meeting.Fold(d.events)
		if err != nil {
			t.Fatal(err)
		}
		l := ledger.New(d, "m", m, nil)
		ledgers = append(ledgers, &l)
	}
	return d, ledgers
}

func idGenerator() func() meeting.ID {
	n := 0
	return func() meeting.ID { n++; return meeting.ID("i" + string(rune('a'+n))) }
}

// record prepares, runs and applies r, as the program does.
func record(t *testing.T, l *ledger.Ledger, r ledger.Request) error {
	t.Helper()
	if r.At.IsZero() {
		r.At = evening
	}
	if r.Device == "" {
		r.Device = meeting.SecretarySeat
	}
	w, err := l.Prepare(r)
	if err != nil {
		t.Fatal(err)
	}
	return l.Apply(w, w.Run())
}

func markPresent(member meeting.ID) meeting.Body {
	return meeting.UnitsMarked{Units: []meeting.ID{member}, Status: meeting.Present}
}

// A change takes effect only if it is on disk, whatever error the store
// reports.
func TestApply_OnlyAfterSave(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name                  string
		before, after, onRead error
		wantApplied, wantErr  bool
	}{
		{name: "written", wantApplied: true},
		{name: "not written", before: errDisk, wantErr: true},
		{name: "written despite an error", after: errDisk, wantApplied: true},
		{name: "outcome unknown", after: errDisk, onRead: errDisk, wantErr: true},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			d, ledgers := openLedgers(t, 1)
			l := ledgers[0]
			original := l.M
			draft := l.PrepareDraft("note", "half")
			if err := l.Apply(draft, ledger.Outcome{}); err != nil || l.Drafts["note"] != "half" {
				t.Fatal(err, l.Drafts)
			}
			d.errBeforeWrite, d.errAfterWrite, d.errOnRead = c.before, c.after, c.onRead
			w, err := l.Prepare(ledger.Request{
				Bodies: []meeting.Body{markPresent("ann")},
				At:     evening,
				Device: meeting.SecretarySeat,
				Drafts: []string{"note"},
			})
			if err != nil {
				t.Fatal(err)
			}
			o := w.Run()
			if l.M.Present() != 0 {
				t.Error("the change took effect before it was applied")
			}
			if err := l.Apply(w, o); (err != nil) != c.wantErr {
				t.Errorf("error = %v, want an error: %v", err, c.wantErr)
			}
			if got := l.M.Present() == 1; got != c.wantApplied || l.M != original {
				t.Errorf("change took effect: %v", got)
			}
			if deleted := l.Drafts["note"] == ""; deleted != c.wantApplied {
				t.Errorf("draft was deleted: %v", deleted)
			}
		})
	}
}

// If two machines record at once, the second validates its request again
// against the first one's event.
func TestRun_RevalidatesAfterConflict(t *testing.T) {
	t.Parallel()
	guest := meeting.GuestAdded{ID: "guest", Person: meeting.Person{Name: "Eve"}}
	for _, c := range []struct {
		name     string
		first    meeting.Body
		request  ledger.Request
		want     error
		recorded int
	}{
		{
			name:     "something else",
			first:    markPresent("ann"),
			request:  ledger.Request{Bodies: []meeting.Body{markPresent("ben")}},
			recorded: 2,
		},
		{
			name:     "several at once",
			first:    markPresent("ann"),
			request:  ledger.Request{Bodies: []meeting.Body{markPresent("ben"), guest}},
			recorded: 3,
		},
		{
			name:     "the same",
			first:    markPresent("ann"),
			request:  ledger.Request{Bodies: []meeting.Body{markPresent("ann")}},
			want:     meeting.ErrStatusTwice,
			recorded: 1,
		},
		{name: "no longer valid", first: markPresent("ann"), want: errDisk, recorded: 1, request: ledger.Request{
			Bodies:  []meeting.Body{markPresent("ben")},
			Rebuild: func(*meeting.Meeting) (meeting.Body, error) { return nil, errDisk },
		}},
		{name: "rebuilt as another event", first: markPresent("ann"), recorded: 2, request: ledger.Request{
			Bodies:  []meeting.Body{markPresent("ann")},
			Rebuild: func(*meeting.Meeting) (meeting.Body, error) { return markPresent("ben"), nil },
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			d, ledgers := openLedgers(t, 2)
			before := len(d.events)
			first := ledger.Request{Bodies: []meeting.Body{c.first}, Device: "secretary/a"}
			if err := record(t, ledgers[0], first); err != nil {
				t.Fatal(err)
			}
			c.request.Device = "secretary/b"
			err := record(t, ledgers[1], c.request)
			_, conflict := errors.AsType[*ledger.ConflictError](err)
			if conflict != (c.want != nil) || !errors.Is(err, c.want) {
				t.Errorf("error = %v, want %v", err, c.want)
			}
			if got := len(d.events) - before; got != c.recorded {
				t.Errorf("%d events were recorded, not %d", got, c.recorded)
			}
			if ledgers[1].M.Head().Hash != d.events[len(d.events)-1].Hash {
				t.Error("the second ledger does not match the store")
			}
		})
	}
}

// Two machines write a note on the same item. The second gets an error before
// it overwrites the first note, and may then insist.
func TestRun_RefusesToOverwriteOtherMachine(t *testing.T) {
	t.Parallel()
	d, ledgers := openLedgers(t, 2)
	item := ledgers[0].M.Items[0].ID
	noteRequest := func(note string, known uint64) ledger.Request {
		return ledger.Request{
			Bodies: []meeting.Body{meeting.ItemNoted{Item: item, Note: note}}, Device: "secretary/b", KnownSeq: known,
		}
	}
	known := ledgers[1].M.Head().Seq
	first := noteRequest("Ann spoke", known)
	first.Device = "secretary/a"
	if err := record(t, ledgers[0], first); err != nil {
		t.Fatal(err)
	}
	overwrite, ok := errors.AsType[*ledger.OverwriteError](record(t, ledgers[1], noteRequest("Ben spoke", known)))
	if !ok || overwrite.By.Seat != "secretary/a" {
		t.Fatalf("overwrite error = %v", overwrite)
	}
	if err := record(t, ledgers[1], noteRequest("Ben spoke", ledgers[1].M.Head().Seq)); err != nil {
		t.Fatal(err)
	}
	if got := ledgers[1].M.Items[0].Note; got != "Ben spoke" || len(d.events) != int(known)+2 {
		t.Errorf("the note is %q after %d events", got, len(d.events))
	}
}

// If a successful write is reported as failed and entered again, it is recorded
// once.
func TestRun_RecordsRepeatedRequestOnce(t *testing.T) {
	t.Parallel()
	d, ledgers := openLedgers(t, 1)
	l := ledgers[0]
	request := ledger.Request{Bodies: []meeting.Body{markPresent("ann")}, At: evening, Device: meeting.SecretarySeat}
	d.errAfterWrite, d.errOnRead = errDisk, errDisk
	lost, err := l.Prepare(request)
	if err != nil {
		t.Fatal(err)
	}
	if err := l.Apply(lost, lost.Run()); !errors.Is(err, errDisk) {
		t.Fatal(err)
	}
	d.errAfterWrite, d.errOnRead = nil, nil
	request.Failed, request.At = []*ledger.Write{lost}, evening.Add(time.Minute)
	if err := record(t, l, request); !errors.Is(err, ledger.ErrRepeated) {
		t.Errorf("error = %v, want ErrRepeated", err)
	}
	if l.M.Present() != 1 {
		t.Errorf("%d members are present, want 1", l.M.Present())
	}
}

// Events from other machines wait for a local write in progress, which may
// precede them.
func TestIsBehind_FalseDuringLocalWrite(t *testing.T) {
	t.Parallel()
	d, ledgers := openLedgers(t, 2)
	a, b := ledgers[0], ledgers[1]
	w, err := b.Prepare(ledger.Request{Bodies: []meeting.Body{markPresent("ben")}, At: evening, Device: "secretary/b"})
	if err != nil {
		t.Fatal(err)
	}
	remote := ledger.Request{Bodies: []meeting.Body{markPresent("ann")}, Device: "secretary/a"}
	if err := record(t, a, remote); err != nil {
		t.Fatal(err)
	}
	b.QueueRemoteEvents(d.events[len(d.events)-1:])
	if b.IsBehind() {
		t.Error("the ledger wants to catch up before its own write is applied")
	}
	if err := b.Apply(w, w.Run()); err != nil || b.M.Present() != 2 || b.IsBehind() {
		t.Errorf("error %v, %d members present", err, b.M.Present())
	}
}

// A draft that failed to save may be stored anyway, for example in a cluster's
// copy. If it stayed there, it would be offered for recording again.
func TestPrepare_DeletesDraftThatFailedToSave(t *testing.T) {
	d, ledgers := openLedgers(t, 1)
	l := ledgers[0]
	d.drafts["note"] = "half"
	_ = l.Apply(l.PrepareDraft("note", "half"), ledger.Outcome{Err: errDisk})
	err := record(t, l, ledger.Request{Bodies: []meeting.Body{markPresent("ann")}, Drafts: []string{"note"}})
	if err != nil || len(d.drafts) > 0 {
		t.Errorf("drafts left: %v, error %v", d.drafts, err)
	}
}

func TestRun_DeletesDraftWithSeveralEvents(t *testing.T) {
	d, ledgers := openLedgers(t, 1)
	l := ledgers[0]
	draft := l.PrepareDraft("line", "+")
	if err := l.Apply(draft, draft.Run()); err != nil {
		t.Fatal(err)
	}
	both := []meeting.Body{markPresent("ann"), markPresent("ben")}
	err := record(t, l, ledger.Request{Bodies: both, Drafts: []string{"line"}})
	if err != nil || d.drafts["line"] != "" {
		t.Errorf("drafts left: %v, error %v", d.drafts, err)
	}
}

func TestHoldDraft_LastsUntilSavedOrUsed(t *testing.T) {
	d, ledgers := openLedgers(t, 1)
	l, marks := ledgers[0], ledger.Draft{Key: "paper", Value: "13"}
	wantHeld := func(when string, want bool) {
		t.Helper()
		if got, isHeld := l.HeldDraft(); isHeld != want || (want && got != marks) {
			t.Errorf("%s, the held draft is %v, %v", when, got, isHeld)
		}
	}
	l.HoldDraft(marks)
	if l.Drafts["paper"] != "13" || len(d.drafts) > 0 {
		t.Errorf("the ledger has %v, and the store %v", l.Drafts, d.drafts)
	}
	save := l.PrepareDraft(marks.Key, marks.Value)
	_ = l.Apply(save, ledger.Outcome{Err: errDisk})
	wantHeld("after a failed save", true)
	_ = l.Apply(save, save.Run())
	wantHeld("after a save", false)
	l.HoldDraft(marks)
	_ = record(t, l, ledger.Request{Bodies: []meeting.Body{markPresent("ann")}, Drafts: []string{"paper"}})
	wantHeld("after an event", false)
}
