package live

import (
	"context"
	"encoding/json"
	"errors"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/meeting"
)

func nextUpdate(t *testing.T, w *Watch) Seen {
	t.Helper()
	seen, err := w.Next(t.Context())
	must(t, err)
	return seen
}

// expectEvents checks that the next updates are the given events.
func expectEvents(t *testing.T, w *Watch, events ...meeting.Event) {
	t.Helper()
	for _, want := range events {
		if seen := nextUpdate(t, w); seen.Event.Hash != want.Hash {
			t.Fatalf("%+v, want event %d", seen, want.Seq)
		}
	}
}

// expectNewRecord checks that the next updates start a record with the given
// events.
func expectNewRecord(t *testing.T, w *Watch, events ...meeting.Event) {
	t.Helper()
	if seen := nextUpdate(t, w); !seen.Fresh {
		t.Fatalf("got %+v, want the start of a record", seen)
	}
	expectEvents(t, w, events...)
}

func showView(t *testing.T, srv *Server, id string) {
	t.Helper()
	must(t, srv.Show(id, json.RawMessage(`{"of":"`+id+`"}`)))
}

// A watch without an ID follows whichever meeting the program shows.
func TestWatch_FollowsShownMeeting(t *testing.T) {
	useTempSocketDirs(t)
	s := newStore(t)
	first, second := makeChain(meeting.Event{}, 2, "a"), makeChain(meeting.Event{}, 1, "b")
	appendAll(t, s, "a", first)
	appendAll(t, s, "b", second)
	srv := startServer(t, s)
	w := NewWatch("", s.Path())
	showView(t, srv, "a")
	expectNewRecord(t, w, first...)
	if seen := nextUpdate(t, w); string(seen.View) != `{"of":"a"}` {
		t.Fatalf("%+v", seen)
	}
	showView(t, srv, "b")
	expectNewRecord(t, w, second...)
	if !srv.Watched("b") || srv.Watched("a") {
		t.Error("the server does not know which meeting is watched")
	}
	w.Restart()
	expectNewRecord(t, w, second...)
}

// The text of signed minutes can fill whole events.
func TestWatch_DeliversLargestEvent(t *testing.T) {
	useTempSocketDirs(t)
	s := newStore(t)
	sized := func(n int) meeting.Event {
		payload := []byte(`"` + strings.Repeat("x", n) + `"`)
		return meeting.Event{Seat: "secretary", Kind: "signed-text-stored/1", Body: payload}.Seal(meeting.Event{})
	}
	largest := sized(meeting.MaxEventSize - len(sized(0).Encode()))
	events := append([]meeting.Event{largest}, makeChain(largest, 1, "a")...)
	appendAll(t, s, "a", events)
	showView(t, startServer(t, s), "a")
	expectNewRecord(t, NewWatch("", s.Path()), events...)
}

// Switching meetings repeatedly must not leak file descriptors.
func TestWatch_LeaksNoDescriptors(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("counts the open files of /proc/self")
	}
	useTempSocketDirs(t)
	s := newStore(t)
	appendAll(t, s, "a", makeChain(meeting.Event{}, 1, "a"))
	appendAll(t, s, "b", makeChain(meeting.Event{}, 1, "b"))
	srv := startServer(t, s)
	w := NewWatch("", s.Path())
	open := func() int {
		all, err := os.ReadDir("/proc/self/fd")
		must(t, err)
		return len(all)
	}
	before := 0
	for i := range 30 {
		showView(t, srv, []string{"a", "b"}[i%2])
		for nextUpdate(t, w).View == nil {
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

// startFakeServer listens in place of the program, and sends answer to each
// connection before it closes it. If answer is empty, it sends nothing and leaves
// the connection open. The channel receives each connection.
func startFakeServer(t *testing.T, answer string) (path string, accepted <-chan net.Conn) {
	t.Helper()
	path = filepath.Join(t.TempDir(), "thuky.db")
	l, err := listen(path)
	must(t, err)
	t.Cleanup(func() { must(t, l.Close()) })

	conns := make(chan net.Conn, 10_000)
	go func() {
		for {
			conn, err := l.Accept()
			if err != nil {
				return
			}
			conns <- conn
			if answer != "" {
				_, _ = conn.Write([]byte(answer))
				_ = conn.Close() // the client sees EOF
			}
		}
	}()
	return path, conns
}

// watchUntilAccepted runs a watch, and cancels it once the server has accepted n
// connections. It requires the watch to end for that reason.
func watchUntilAccepted(t *testing.T, path string, accepted <-chan net.Conn, n int) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), fixture.Timeout)
	defer cancel()
	go func() {
		for range n {
			conn := <-accepted
			context.AfterFunc(t.Context(), func() { _ = conn.Close() })
		}
		cancel()
	}()

	if _, err := NewWatch("a", path).Next(ctx); !errors.Is(err, context.Canceled) {
		t.Errorf("Next returned %v, want Canceled", err)
	}
}

func TestWatch_PausesBetweenClosedConnections(t *testing.T) {
	runParallelWithSockets(t)
	path, accepted := startFakeServer(t, "HTTP/1.0 200 OK\r\n\r\n")
	const connections = 3

	begin := time.Now()
	watchUntilAccepted(t, path, accepted, connections)
	if took := time.Since(begin); took < (connections-1)*reconnectDelay { // a slow computer only takes longer
		t.Errorf("it connected %d times in %v", connections, took)
	}
}

func TestWatch_StopsWaitingForSuspendedServer(t *testing.T) {
	useTempSocketDirs(t)
	usual := responseTimeout
	responseTimeout = 24 * time.Hour // only the context can end the wait
	t.Cleanup(func() { responseTimeout = usual })

	path, accepted := startFakeServer(t, "")
	watchUntilAccepted(t, path, accepted, 1)
}

func TestWatch_IsBehindUntilBatchEnds(t *testing.T) {
	useTempSocketDirs(t)
	s := newStore(t)
	events := makeChain(meeting.Event{}, 4, "a")
	appendAll(t, s, "a", events[:3])
	srv := startServer(t, s)
	showView(t, srv, "a")
	w := NewWatch("", s.Path())
	for nextUpdate(t, w).View == nil {
		if !w.IsBehind() {
			t.Fatal("the watch is up to date before it has the view")
		}
	}
	if w.IsBehind() {
		t.Error("the watch is behind after the view")
	}
	appendAll(t, s, "a", events[3:])
	expectEvents(t, w, events[3])
	if w.IsBehind() {
		t.Error("the watch is behind after a single event")
	}
}
