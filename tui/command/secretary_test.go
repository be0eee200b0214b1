package command

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/text/unicode/norm"

	"thuky/data"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/meeting"
	"thuky/tui"
	"thuky/tui/internal/request"
	"thuky/tui/internal/teatest"
)

// secretary sits at the table with a database, a clock and the program on a terminal.
type secretary struct {
	t     *testing.T
	store *data.Store
	clock *atomic.Int64 // Unix seconds
	term  *teatest.Program
	out   string // where papers go
	key   string // the file of the key by which other devices know this one
}

// atTheTable opens the demo, ready to begin, at that time of the conference's day.
func atTheTable(t *testing.T, hour, minute int) *secretary {
	t.Helper()
	s := &secretary{t: t, clock: &atomic.Int64{}, out: t.TempDir()}
	s.at(hour, minute)
	s.open(filepath.Join(t.TempDir(), "thuky.db"))
	events, err := demo.Planned()
	if err := errors.Join(err, s.store.Put(demo.ID, events, false), s.store.SaveSetting("one-screen", []byte("off"))); err != nil {
		t.Fatal(err)
	}
	s.start()
	return s
}

func (s *secretary) open(path string) {
	s.t.Helper()
	store, err := data.Open(path)
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() {
		if err := store.Close(); err != nil {
			s.t.Error(err)
		}
	})
	s.store = store
}

func (s *secretary) start() {
	s.t.Helper()
	app, err := tui.New(data.Backend{Keeper: backup.Keep(s.store), Out: s.out},
		tui.Options{Meeting: demo.ID, Now: s.now})
	if err != nil {
		s.t.Fatal(err)
	}
	s.term = teatest.Start(s.t, app, 80, 24)
}

// killedAndStartedAgain is what a secretary meets after the battery is gone: nothing but what was on the disk.
func (s *secretary) killedAndStartedAgain() *secretary {
	s.t.Helper()
	rest := filepath.Join(s.t.TempDir(), "thuky.db")
	if err := os.WriteFile(rest, read(s.t, s.store.Path()), 0o600); err != nil {
		s.t.Fatal(err)
	}
	again := &secretary{t: s.t, clock: s.clock, out: s.out}
	again.open(rest)
	again.start()
	return again
}

func (s *secretary) now() time.Time { return time.Unix(s.clock.Load(), 0) }

// at sets the clock; it never goes back.
func (s *secretary) at(hour, minute int) {
	s.t.Helper()
	to := time.Date(2020, 12, 18, hour, minute, 0, 0, meeting.Zone)
	if to.Before(s.now()) {
		s.t.Fatalf("it is %v already, past %v", s.now(), to)
	}
	s.clock.Store(to.Unix())
}

// wait lets time go by, and the screen see it.
func (s *secretary) wait(d time.Duration) {
	s.t.Helper()
	s.clock.Add(int64(d / time.Second))
	s.term.Send(request.Batch{})
}

// press presses keys, a second apart, each after a look at the screen.
func (s *secretary) press(keys ...string) {
	s.t.Helper()
	for _, key := range keys {
		s.term.View()
		s.clock.Add(1)
		s.term.Press(key)
	}
}

func (s *secretary) times(n int, key string) {
	s.t.Helper()
	for range n {
		s.press(key)
	}
}

// typed types Vietnamese as some input methods do, letter and marks apart.
func (s *secretary) typed(words string) {
	s.t.Helper()
	s.term.Type(norm.NFD.String(words))
}

// choose opens a list and takes what is found without diacritics.
func (s *secretary) choose(key, query string) {
	s.t.Helper()
	s.press(key)
	s.term.Type(query)
	s.press("enter")
}

// write opens a note and writes it.
func (s *secretary) write(key, note string) {
	s.t.Helper()
	s.press(key)
	s.typed(note)
	s.press("ctrl+s")
}

// fields fills a form from the field with the focus on, in place of what stands there, and submits it.
func (s *secretary) fields(values ...string) {
	s.t.Helper()
	for i, value := range values {
		if i > 0 {
			s.press("tab")
		}
		s.press("ctrl+u")
		s.typed(value)
	}
	s.press("ctrl+s")
}

// begin begins the item whose name has these words, from the agenda.
func (s *secretary) begin(words string) {
	s.t.Helper()
	items := s.meeting().Items
	at := slices.IndexFunc(items, func(it *meeting.Item) bool { return strings.Contains(it.Name, words) })
	s.press("1", "home")
	s.times(at, "down")
	s.press("enter")
	if it := s.meeting().RunningItem(); it == nil || it.ID != items[at].ID {
		s.t.Fatalf("%q does not run, but %+v\n%s", words, it, s.term.Screen())
	}
}

// motion puts a question to a show of hands and declares it carried: votes are those for and those against.
func (s *secretary) motion(question, votes string) {
	s.t.Helper()
	s.press("f5")
	s.fields(question)
	s.press("enter")
	s.typed(votes)
	s.press("enter")
	s.declare("enter")
	m := s.meeting()
	if r := m.Rounds[len(m.Rounds)-1]; r.Subject != question || !r.Verdict.Names[0].Passes {
		s.t.Fatalf("%q: %+v", question, r)
	}
}

func (s *secretary) speaker(query, topic string) {
	s.t.Helper()
	s.choose("+", query)
	s.fields(topic)
}

func (s *secretary) nominate(query, by string) {
	s.t.Helper()
	s.choose("+", query)
	s.typed(by)
	s.press("enter")
}

// issue says how many papers were given out.
func (s *secretary) issue(n string) {
	s.t.Helper()
	s.press("enter")
	s.fields(n)
}

// papers enters papers of the pile: the numbers of the names that each agrees to.
func (s *secretary) papers(pile ...string) {
	s.t.Helper()
	for _, paper := range pile {
		for _, name := range paper {
			s.press(string(name))
		}
		s.press("enter")
	}
}

// declare shows the result of the round on the screen and announces it.
func (s *secretary) declare(show string) {
	s.t.Helper()
	s.press(show, "enter", "enter")
	if n := len(s.meeting().OpenRounds()); n != 0 {
		s.t.Fatalf("%d rounds are open\n%s", n, s.term.Screen())
	}
}

// meeting is what the disk says.
func (s *secretary) meeting() *meeting.Meeting {
	s.t.Helper()
	m, err := data.Fold(s.store, demo.ID)
	if err != nil {
		s.t.Fatal(err)
	}
	return m
}
