package live

import (
	"context"
	"encoding/json"
	"errors"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	"thuky/meeting"
)

func next(t *testing.T, w *Watch) Seen {
	t.Helper()
	seen, err := w.Next(t.Context())
	must(t, err)
	return seen
}

// tells waits for events.
func tells(t *testing.T, w *Watch, events ...meeting.Event) {
	t.Helper()
	for _, want := range events {
		if seen := next(t, w); seen.Event.Hash != want.Hash {
			t.Fatalf("%+v, want event %d", seen, want.Seq)
		}
	}
}

// begins waits for a record that is told from its beginning.
func begins(t *testing.T, w *Watch, events ...meeting.Event) {
	t.Helper()
	if seen := next(t, w); !seen.Fresh {
		t.Fatalf("it is not told as a record of its own: %+v", seen)
	}
	tells(t, w, events...)
}

func show(t *testing.T, srv *Server, id string) {
	t.Helper()
	must(t, srv.Show(id, json.RawMessage(`{"of":"`+id+`"}`)))
}

// What is watched without a name is the meeting that the program has open, whichever that is.
func TestAWatchGoesWithTheProgramFromMeetingToMeeting(t *testing.T) {
	atHome(t)
	s := newStore(t)
	first, second := chain(meeting.Event{}, 2, "a"), chain(meeting.Event{}, 1, "b")
	appendAll(t, s, "a", first)
	appendAll(t, s, "b", second)
	srv := serve(t, s)
	w := NewWatch("", s.Path())
	show(t, srv, "a")
	begins(t, w, first...)
	if seen := next(t, w); string(seen.View) != `{"of":"a"}` {
		t.Fatalf("%+v", seen)
	}
	show(t, srv, "b")
	begins(t, w, second...)
	if !srv.Watched("b") || srv.Watched("a") {
		t.Error("the server does not know which meeting is watched")
	}
	w.Restart()
	begins(t, w, second...)
}

// However often the program changes its meeting, nothing is left open.
func TestAWatchLeavesNothingOpen(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("counts the open files of /proc/self")
	}
	atHome(t)
	s := newStore(t)
	appendAll(t, s, "a", chain(meeting.Event{}, 1, "a"))
	appendAll(t, s, "b", chain(meeting.Event{}, 1, "b"))
	srv := serve(t, s)
	w := NewWatch("", s.Path())
	open := func() int {
		all, err := os.ReadDir("/proc/self/fd")
		must(t, err)
		return len(all)
	}
	before := 0
	for i := range 30 {
		show(t, srv, []string{"a", "b"}[i%2])
		for next(t, w).View == nil {
			continue
		}
		if i == 5 {
			before = open()
		}
	}
	if after := open(); after > before+4 {
		t.Errorf("%d files are open, %d were", after, before)
	}
}

// A program that cannot answer is not asked again and again, and one that says nothing, since it was stopped, is left when
// the window is closed.
func TestAWatchIsPatient(t *testing.T) {
	t.Parallel()
	for name, answer := range map[string]string{"ends at once": "HTTP/1.0 200 OK\r\n\r\n", "says nothing": ""} {
		t.Run(name, func(t *testing.T) {
			waiting(t)
			path := filepath.Join(t.TempDir(), "thuky.db")
			l, err := listen(path)
			must(t, err)
			defer func() { must(t, l.Close()) }()
			asked := make(chan net.Conn, 10_000)
			go func() {
				for {
					conn, err := l.Accept()
					if err != nil {
						return
					}
					if asked <- conn; answer != "" {
						_, _ = conn.Write([]byte(answer))
						_ = conn.Close() // the client sees its end
					}
				}
			}()
			ctx, cancel := context.WithTimeout(t.Context(), 900*time.Millisecond)
			defer cancel()
			begin := time.Now()
			if _, err := NewWatch("a", path).Next(ctx); !errors.Is(err, context.DeadlineExceeded) {
				t.Errorf("nothing was told, and yet: %v", err)
			}
			if took := time.Since(begin); took > patience/2 {
				t.Errorf("it ended after %v", took)
			}
			if n := len(asked); n == 0 || n > 8 {
				t.Errorf("it asked %d times in less than a second", n)
			}
		})
	}
}
