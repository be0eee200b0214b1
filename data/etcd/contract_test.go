package etcd

import (
	"errors"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"thuky/data/etcd/etcdtest"
	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/data/store"
	"thuky/meeting"
)

// A contractStore has the methods that the file store and the cluster store
// share.
type contractStore interface {
	store.Source
	EventsAfter(id string, after uint64) ([]meeting.Event, error)
	Head(id string) (meeting.Event, error)
	Append(id string, e meeting.Event, drafts ...string) error
	Import(id string, events []meeting.Event) error
	Delete(id string) error
	SaveDraft(id, key string, value []byte) error
	Draft(id, key string) ([]byte, error)
	Drafts(id string) ([]string, error)
	SaveSetting(key string, value []byte) error
	Close() error
}

// The file store and the cluster store must both pass every case in contract.
func TestStores_MeetSameContract(t *testing.T) {
	t.Parallel()
	for name, address := range map[string]func(testing.TB) string{
		"bbolt": func(t testing.TB) string { return filepath.Join(t.TempDir(), "thuky.db") },
		"etcd":  func(t testing.TB) string { return etcdtest.Start(t, 1).URL() },
	} {
		t.Run(name, func(t *testing.T) {
			at := address(t)
			open := func() contractStore { s, err := openAnyStore(at); fixture.Must(t, err); return s }
			for _, c := range contract {
				t.Run(c.name, func(t *testing.T) {
					s := open()
					c.check(t, s, func() contractStore { fixture.Must(t, s.Close()); s = open(); return s })
					ids, err := s.IDs()
					fixture.Must(t, err)
					for _, id := range ids {
						fixture.Must(t, s.Delete(id))
					}
					fixture.Must(t, s.Close())
				})
			}
		})
	}
}

var contract = []struct {
	name  string
	check func(t *testing.T, s contractStore, reopen func() contractStore)
}{
	{"reads back saved events", func(t *testing.T, s contractStore, reopen func() contractStore) {
		first, second := fixture.Chain(meeting.Event{}, 30, "a"), fixture.Chain(meeting.Event{}, 5, "b")
		for i, e := range first {
			fixture.Must(t, s.Append("zz-2020", e))
			if i < 5 {
				fixture.Must(t, s.Append("aa-2021", second[i]))
			}
		}
		s = reopen()
		checkRecord(t, s, "zz-2020", first)
		checkRecord(t, s, "aa-2021", second)
		if ids, err := s.IDs(); err != nil || !slices.Equal(ids, []string{"zz-2020", "aa-2021"}) {
			t.Errorf("not in order of creation: %q, %v", ids, err)
		}
		if head, err := s.Head("zz-2020"); err != nil || head.Hash != first[29].Hash {
			t.Errorf("the head is event %d, %v", head.Seq, err)
		}
		if late, err := s.EventsAfter("zz-2020", 27); err != nil || !fixture.Same(late, first[27:]) {
			t.Errorf("%d events after 27, %v", len(late), err)
		}
	}},
	{"append is idempotent and checks the chain", func(t *testing.T, s contractStore, _ func() contractStore) {
		events, other := fixture.Chain(meeting.Event{}, 5, ""), fixture.Chain(meeting.Event{}, 5, "other")
		for _, e := range []meeting.Event{events[0], events[1], events[2], events[2], events[0]} {
			fixture.Must(t, s.Append("m", e))
		}
		for _, e := range []meeting.Event{events[4], other[3], other[1]} {
			fixture.Fails(t, s.Append("m", e), fault.ErrConflict)
		}
		fixture.Fails(t, s.Append("n", events[1]), fault.ErrConflict)
		fixture.Fails(t, s.Append("m", meeting.Event{}), meeting.ErrEventForm)
		fixture.Fails(t, s.Append("../x", events[0]), fault.ErrBadID)
		checkRecord(t, s, "m", events[:3])
		if ids, err := s.IDs(); err != nil || len(ids) != 1 {
			t.Errorf("a refusal left a meeting: %q, %v", ids, err)
		}
	}},
	{"only one concurrent writer wins", func(t *testing.T, s contractStore, _ func() contractStore) {
		const racers, events = 4, 40
		var running sync.WaitGroup
		var saved [racers]int
		for i := range racers {
			running.Go(func() {
				for {
					last, err := s.Head("m")
					if err != nil || last.Seq >= events {
						return
					}
					err = s.Append("m", fixture.Chain(last, 1, strings.Repeat("x", i))[0])
					if err == nil {
						saved[i]++
					} else if !errors.Is(err, fault.ErrConflict) {
						t.Errorf("racer %d: %v", i, err)
						return
					}
				}
			})
		}
		running.Wait()
		all, err := s.Events("m")
		fixture.Must(t, err)
		if sum := saved[0] + saved[1] + saved[2] + saved[3]; sum != len(all) || sum < events {
			t.Errorf("the writers saved %v events, but the record has %d", saved, len(all))
		}
	}},
	{"import is atomic", func(t *testing.T, s contractStore, _ func() contractStore) {
		events, other := fixture.Chain(meeting.Event{}, 600, ""), fixture.Chain(meeting.Event{}, 600, "other")
		fixture.Must(t, s.Import("m", events[:400]))
		fixture.Must(t, s.Import("m", events[:400]))
		fixture.Fails(t, s.Import("m", events[:3]), fault.ErrConflict)
		fixture.Fails(t, s.Import("m", other), fault.ErrConflict)
		fixture.Fails(t, s.Import("m", nil), fault.ErrConflict)
		broken := slices.Clone(events)
		broken[500] = other[500]
		fixture.Fails(t, s.Import("m", broken), fault.ErrConflict)
		fixture.Fails(t, s.Import("n", broken), fault.ErrConflict)
		checkRecord(t, s, "m", events[:400])
		fixture.Must(t, s.Import("m", events))
		checkRecord(t, s, "m", events)
		if ids, err := s.IDs(); err != nil || len(ids) != 1 {
			t.Errorf("a refused import left %q, %v", ids, err)
		}
	}},
	{"saves the largest event", func(t *testing.T, s contractStore, reopen func() contractStore) {
		sized := func(n int) meeting.Event {
			payload := []byte(`"` + strings.Repeat("x", n) + `"`)
			return meeting.Event{Seat: "secretary", Kind: "set-up/1", Body: payload}.Seal(meeting.Event{})
		}
		most := meeting.MaxEventSize - len(sized(0).Encode())
		longest := sized(most)
		events := append([]meeting.Event{longest}, fixture.Chain(longest, 3, "")...)
		for _, e := range events {
			fixture.Must(t, s.Append("m", e))
		}
		fixture.Must(t, s.Append("m", longest))
		fixture.Fails(t, s.Append("n", sized(most+1)), meeting.ErrEventForm)
		checkRecord(t, reopen(), "m", events)
	}},
	{"acknowledged events survive a killed writer", func(t *testing.T, s contractStore, reopen func() contractStore) {
		random := rand.New(rand.NewPCG(20201218, 3))
		written := 0
		for range fixture.Times(3, 50) {
			fixture.Must(t, s.Close())
			acknowledged := runAndKillChild(t, "append", s.Path(), func(kill func()) {
				time.AfterFunc(time.Duration(random.IntN(30_000))*time.Microsecond, kill)
			})
			s = reopen()
			events, err := s.Events("m")
			fixture.Must(t, err)
			if n := len(events); n < acknowledged || n > acknowledged+1 || acknowledged <= written {
				t.Fatalf("%d events are there after %d, %d were acknowledged", n, written, acknowledged)
			}
			written = len(events)
		}
		t.Logf("%d events", written)
	}},
	{"an interrupted import is invisible", func(t *testing.T, s contractStore, reopen func() contractStore) {
		random := rand.New(rand.NewPCG(20201218, 4))
		before := fixture.Chain(meeting.Event{}, 20, "")
		for cut := 0; cut < fixture.Times(1, 25); {
			fixture.Must(t, s.Import("m", before))
			fixture.Must(t, s.Close())
			acknowledged := runAndKillChild(t, "import", s.Path(), func(kill func()) {
				time.AfterFunc(time.Duration(random.IntN(150))*time.Millisecond, kill)
			})
			s = reopen()
			events, err := s.Events("m")
			fixture.Must(t, err)
			if n := len(events); n != importSize && (n != len(before) || acknowledged > 0) {
				t.Fatalf("%d events are there, %d were acknowledged", n, acknowledged)
			} else if n == len(before) {
				cut++
			}
			events = append(events, fixture.Chain(events[len(events)-1], 1, "other")...)
			fixture.Must(t, s.Append("m", events[len(events)-1]))
			checkRecord(t, s, "m", events)
			fixture.Must(t, s.Delete("m"))
		}
	}},
	{"a deleted meeting can be imported again", func(t *testing.T, s contractStore, _ func() contractStore) {
		events := fixture.Chain(meeting.Event{}, 50, "")
		fixture.Must(t, s.Import("a", events))
		fixture.Must(t, s.Import("b", events[:3]))
		fixture.Must(t, s.SaveDraft("a", "paper", []byte("1")))
		fixture.Must(t, s.Delete("a"))
		fixture.Fails(t, s.Delete("a"), fault.ErrNoMeeting)
		_, err := s.Events("a")
		fixture.Fails(t, err, fault.ErrNoMeeting)
		if draft, err := s.Draft("a", "paper"); err != nil || draft != nil {
			t.Errorf("its draft is still there: %q, %v", draft, err)
		}
		fixture.Must(t, s.Import("a", events[:10]))
		checkRecord(t, s, "a", events[:10])
		if ids, err := s.IDs(); err != nil || !slices.Equal(ids, []string{"b", "a"}) {
			t.Errorf("meetings %q, %v", ids, err)
		}
	}},
	{"saves drafts and settings", func(t *testing.T, s contractStore, reopen func() contractStore) {
		events := fixture.Chain(meeting.Event{}, 2, "")
		fixture.Must(t, s.Append("m", events[0]))
		long := []byte(strings.Repeat("đ", 1<<20))
		drafts := map[string][]byte{"paper 3/x": []byte("1 x·"), "place": []byte("4"), "empty": {}, "long": long}
		for key, value := range drafts {
			fixture.Must(t, s.SaveDraft("m", key, value))
		}
		fixture.Must(t, s.SaveSetting("rules", []byte("[]")))
		s = reopen()
		fixture.Must(t, s.SaveDraft("m", "long", long[:4]))
		drafts["long"], drafts["none"] = long[:4], nil
		for key, want := range drafts {
			got, err := s.Draft("m", key)
			if err != nil || string(got) != string(want) || (got == nil) != (want == nil) {
				t.Errorf("%s: %.20q, %v", key, got, err)
			}
		}
		if got, err := s.Setting("rules"); err != nil || string(got) != "[]" {
			t.Errorf("the setting is %q, %v", got, err)
		}
		fixture.Must(t, s.Append("m", events[1], "paper 3/x", "never kept"))
		fixture.Must(t, s.SaveDraft("m", "long", nil))
		if keys, err := s.Drafts("m"); err != nil || !slices.Equal(keys, []string{"empty", "place"}) {
			t.Errorf("the drafts left are %q, %v", keys, err)
		}
		fixture.Fails(t, s.SaveDraft("m", "big", make([]byte, store.MaxDraftSize+1)), fault.ErrTooLarge)
		fixture.Fails(t, s.SaveDraft("m", "", []byte{1}), fault.ErrTooLarge)
		fixture.Fails(t, s.SaveDraft("../m", "k", []byte{1}), fault.ErrBadID)
	}},
}

func checkRecord(t testing.TB, s contractStore, id string, want []meeting.Event) {
	t.Helper()
	got, err := s.Events(id)
	fixture.Must(t, err)
	if !fixture.Same(got, want) {
		t.Fatalf("%d events are there, %d were saved", len(got), len(want))
	}
}
