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

// disk is a store that may fail before it has written, after it, and when it is read again.
type disk struct {
	events        []meeting.Event
	drafts        map[string]string
	before, after error
	unread        error
}

func (d *disk) Events(string) ([]meeting.Event, error) { return slices.Clone(d.events), d.unread }

func (d *disk) Append(_ string, e meeting.Event, drafts ...string) error {
	return d.write(append(slices.Clone(d.events), e), drafts)
}

func (d *disk) Import(_ string, events []meeting.Event) error { return d.write(events, nil) }

func (d *disk) write(record []meeting.Event, spent []string) error {
	if d.before != nil {
		return d.before
	}
	if n := len(d.events); n > 0 && (len(record) <= n || record[n].Prev != d.events[n-1].Hash) {
		return meeting.ErrChain
	}
	d.events = record
	for _, key := range spent {
		delete(d.drafts, key)
	}
	return d.after
}

func (d *disk) SaveDraft(_, key string, value []byte) error {
	if d.before == nil {
		d.drafts[key] = string(value)
	}
	return d.before
}

// open gives a committee of two in which each machine has a ledger on the same disk.
func open(t *testing.T, machines int) (*disk, []*ledger.Ledger) {
	t.Helper()
	d := &disk{drafts: map[string]string{}}
	setup := meeting.EnglishTemplates()[1].Setup(2026, evening, ids())
	setup.Units = []meeting.NewUnit{{ID: "ann", Name: "Ann"}, {ID: "ben", Name: "Ben"}}
	var all []*ledger.Ledger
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
		all = append(all, &l)
	}
	return d, all
}

func ids() func() meeting.ID {
	n := 0
	return func() meeting.ID { n++; return meeting.ID("i" + string(rune('a'+n))) }
}

// record decides, writes and lands, as the program does one after the other.
func record(t *testing.T, l *ledger.Ledger, r ledger.Request) error {
	t.Helper()
	if r.At.IsZero() {
		r.At = evening
	}
	if r.Seat == "" {
		r.Seat = meeting.SecretarySeat
	}
	w, err := l.Decide(r)
	if err != nil {
		t.Fatal(err)
	}
	return l.Land(w, w.Run())
}

func present(who meeting.ID) meeting.Body {
	return meeting.UnitsMarked{Units: []meeting.ID{who}, Status: meeting.Present}
}

// What is decided holds only once it is on the disk, whatever the disk says of it.
func TestNothingHoldsBeforeItIsOnTheDisk(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name                  string
		before, after, unread error
		holds, told           bool
	}{
		{name: "written", holds: true},
		{name: "not written", before: errDisk, told: true},
		{name: "written, and said not to be", after: errDisk, holds: true},
		{name: "nobody knows", after: errDisk, unread: errDisk, told: true},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			d, all := open(t, 1)
			l := all[0]
			held := l.M
			if err := l.Land(l.Keep("note", "half"), ledger.Outcome{}); err != nil || l.Drafts["note"] != "half" {
				t.Fatal(err, l.Drafts)
			}
			d.before, d.after, d.unread = c.before, c.after, c.unread
			w, err := l.Decide(ledger.Request{
				Bodies: []meeting.Body{present("ann")},
				At:     evening,
				Seat:   meeting.SecretarySeat,
				Drafts: []string{"note"},
			})
			if err != nil {
				t.Fatal(err)
			}
			o := w.Run()
			if l.M.Present() != 0 {
				t.Error("it holds before it has landed")
			}
			if err := l.Land(w, o); (err != nil) != c.told {
				t.Errorf("told: %v", err)
			}
			if got := l.M.Present() == 1; got != c.holds || l.M != held {
				t.Errorf("it holds: %v", got)
			}
			if spent := l.Drafts["note"] == ""; spent != c.holds {
				t.Errorf("the draft is spent: %v", spent)
			}
		})
	}
}

// Two machines record at once: the second decides again on what the first has made of the record.
func TestWhoeverIsOutrunDecidesAgain(t *testing.T) {
	t.Parallel()
	guest := meeting.GuestAdded{Guest: meeting.Guest{ID: "guest", Person: meeting.Person{Name: "Eve"}}}
	for _, c := range []struct {
		name     string
		first    meeting.Body
		asks     ledger.Request
		want     error
		recorded int
	}{
		{
			name:     "something else",
			first:    present("ann"),
			asks:     ledger.Request{Bodies: []meeting.Body{present("ben")}},
			recorded: 2,
		},
		{
			name:     "several at once",
			first:    present("ann"),
			asks:     ledger.Request{Bodies: []meeting.Body{present("ben"), guest}},
			recorded: 3,
		},
		{
			name:     "the same",
			first:    present("ann"),
			asks:     ledger.Request{Bodies: []meeting.Body{present("ann")}},
			want:     meeting.ErrStatusTwice,
			recorded: 1,
		},
		{name: "what makes no sense any more", first: present("ann"), want: errDisk, recorded: 1, asks: ledger.Request{
			Bodies: []meeting.Body{present("ben")},
			Anew:   func(*meeting.Meeting) (meeting.Body, error) { return nil, errDisk },
		}},
		{name: "another thing instead", first: present("ann"), recorded: 2, asks: ledger.Request{
			Bodies: []meeting.Body{present("ann")},
			Anew:   func(*meeting.Meeting) (meeting.Body, error) { return present("ben"), nil },
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			d, all := open(t, 2)
			before := len(d.events)
			if err := record(t, all[0], ledger.Request{Bodies: []meeting.Body{c.first}, Seat: "secretary/a"}); err != nil {
				t.Fatal(err)
			}
			c.asks.Seat = "secretary/b"
			err := record(t, all[1], c.asks)
			if _, outrun := errors.AsType[*ledger.OutrunError](err); outrun != (c.want != nil) || !errors.Is(err, c.want) {
				t.Errorf("it says %v, not %v", err, c.want)
			}
			if got := len(d.events) - before; got != c.recorded {
				t.Errorf("%d events were recorded, not %d", got, c.recorded)
			}
			if all[1].M.Head().Hash != d.events[len(d.events)-1].Hash {
				t.Error("it does not know what the disk has")
			}
		})
	}
}

// Two write what happened in one item. The second is told before the first one's words are gone, and may mean it.
func TestNobodyWritesOverAnotherUnasked(t *testing.T) {
	t.Parallel()
	d, all := open(t, 2)
	item := all[0].M.Items[0].ID
	noted := func(words string, known uint64) ledger.Request {
		return ledger.Request{
			Bodies: []meeting.Body{meeting.ItemNoted{Item: item, Note: words}}, Seat: "secretary/b", Known: known,
		}
	}
	known := all[1].M.Head().Seq
	first := noted("Ann spoke", known)
	first.Seat = "secretary/a"
	if err := record(t, all[0], first); err != nil {
		t.Fatal(err)
	}
	over, ok := errors.AsType[*ledger.OverwriteError](record(t, all[1], noted("Ben spoke", known)))
	if !ok || over.By.Seat != "secretary/a" {
		t.Fatalf("it says %v", over)
	}
	if err := record(t, all[1], noted("Ben spoke", all[1].M.Head().Seq)); err != nil {
		t.Fatal(err)
	}
	if got := all[1].M.Items[0].Note; got != "Ben spoke" || len(d.events) != int(known)+2 {
		t.Errorf("the note is %q after %d events", got, len(d.events))
	}
}

// The answer to a paper is lost, and it is entered once more: it counts once.
func TestWhatIsTriedTwiceStandsThereOnce(t *testing.T) {
	t.Parallel()
	d, all := open(t, 1)
	l := all[0]
	asks := ledger.Request{Bodies: []meeting.Body{present("ann")}, At: evening, Seat: meeting.SecretarySeat}
	d.after, d.unread = errDisk, errDisk
	lost, err := l.Decide(asks)
	if err != nil {
		t.Fatal(err)
	}
	if err := l.Land(lost, lost.Run()); !errors.Is(err, errDisk) {
		t.Fatal(err)
	}
	d.after, d.unread = nil, nil
	asks.Failed, asks.At = []*ledger.Write{lost}, evening.Add(time.Minute)
	if err := record(t, l, asks); !errors.Is(err, ledger.ErrRepeated) {
		t.Errorf("it says %v", err)
	}
	if l.M.Present() != 1 {
		t.Errorf("%d are there", l.M.Present())
	}
}

// What others record while a decision is on its way waits for that, which may come before it.
func TestNewsWaitForADecisionOnItsWay(t *testing.T) {
	t.Parallel()
	d, all := open(t, 2)
	a, b := all[0], all[1]
	w, err := b.Decide(ledger.Request{Bodies: []meeting.Body{present("ben")}, At: evening, Seat: "secretary/b"})
	if err != nil {
		t.Fatal(err)
	}
	if err := record(t, a, ledger.Request{Bodies: []meeting.Body{present("ann")}, Seat: "secretary/a"}); err != nil {
		t.Fatal(err)
	}
	b.Hear(d.events[len(d.events)-1:])
	if b.Behind() {
		t.Error("it catches up before its own decision has landed")
	}
	if err := b.Land(w, w.Run()); err != nil || b.M.Present() != 2 || b.Behind() {
		t.Errorf("%v, %d are there", err, b.M.Present())
	}
}

// A draft that was refused may lie somewhere all the same, as in the copy of a cluster: left there, it would be offered to be recorded again.
func TestADraftThatSeemedLostEndsWithItsDecision(t *testing.T) {
	d, all := open(t, 1)
	l := all[0]
	d.drafts["note"] = "half"
	_ = l.Land(l.Keep("note", "half"), ledger.Outcome{Err: errDisk})
	err := record(t, l, ledger.Request{Bodies: []meeting.Body{present("ann")}, Drafts: []string{"note"}})
	if err != nil || len(d.drafts) > 0 {
		t.Errorf("there is left %v, %v", d.drafts, err)
	}
}
