package live

import (
	"encoding/json"
	"errors"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"thuky/data/fault"
	"thuky/data/store"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// atHome gives the test folders of its own for sockets.
func atHome(t *testing.T) {
	t.Helper()
	dir, err := os.MkdirTemp("", "th") // t.TempDir is too long for a socket
	must(t, err)
	t.Cleanup(func() { must(t, os.RemoveAll(dir)) })
	t.Setenv("XDG_RUNTIME_DIR", dir)
	t.Setenv("XDG_CACHE_HOME", filepath.Join(dir, "cache"))
	withSockets(t)
}

func withSockets(t *testing.T) {
	t.Helper()
	if err := Dial("thuky.db"); errors.Is(err, fault.ErrNoSockets) {
		t.Skip("this system has no Unix sockets") // nor has Wine
	}
}

func serve(t *testing.T, s *store.Store) *Server {
	t.Helper()
	srv, err := Serve(s)
	must(t, err)
	t.Cleanup(func() { must(t, srv.Close()) })
	return srv
}

func TestASecondProcessReadsThroughTheRunningProgram(t *testing.T) {
	atHome(t)
	s := newStore(t)
	events := chain(meeting.Event{}, 300, "")
	must(t, s.Import("m", events))
	must(t, s.SaveSetting("lang", []byte("en")))
	_, _, err := OpenSource(s.Path())
	fails(t, err, fault.ErrInUse)
	serve(t, s)

	temporary := t.TempDir()
	t.Setenv("TMPDIR", temporary)
	t.Setenv("TMP", temporary)
	source, closer, err := OpenSource(s.Path())
	must(t, err)
	defer func() {
		must(t, closer.Close())
		if left, err := os.ReadDir(temporary); err != nil || len(left) > 0 {
			t.Errorf("what was read is left: %v, %v", left, err)
		}
	}()
	if source.Path() != s.Path() {
		t.Errorf("it is called %s", source.Path())
	}
	ids, err := source.IDs()
	if err != nil || len(ids) != 1 || ids[0] != "m" {
		t.Errorf("%q, %v", ids, err)
	}
	if lang, err := source.Setting("lang"); err != nil || string(lang) != "en" {
		t.Errorf("%q, %v", lang, err)
	}
	if none, err := source.Setting("none"); err != nil || none != nil {
		t.Errorf("%q, %v", none, err)
	}
	holds(t, source, "m", events)
	_, err = source.Events("none")
	fails(t, err, fault.ErrNoMeeting)
	backup := filepath.Join(t.TempDir(), "b.db")
	must(t, store.BackupFile(source, backup))
	r, err := store.OpenReadOnly(backup)
	must(t, err)
	holds(t, r, "m", events)
	must(t, r.Close())
	fails(t, store.BackupFile(source, s.Path()), fault.ErrItself)
}

func TestAFreeDatabaseIsReadFromItsFile(t *testing.T) {
	atHome(t)
	s := newStore(t)
	events := chain(meeting.Event{}, 3, "")
	appendAll(t, s, "m", events)
	must(t, s.Close())
	source, closer, err := OpenSource(s.Path())
	must(t, err)
	holds(t, source, "m", events)
	must(t, closer.Close())
	_, _, err = OpenSource(filepath.Join(t.TempDir(), "none.db"))
	fails(t, err, fault.ErrNoDatabase)
}

func TestTheRoomFollowsWithin50Milliseconds(t *testing.T) {
	atHome(t)
	s := newStore(t)
	srv := serve(t, s)
	events := chain(meeting.Event{}, 40, "")
	appendAll(t, s, "m", events[:10])
	w := NewWatch("m", s.Path())
	begins(t, w, events[:10]...)
	slowest, delayed := time.Duration(0), 0
	for _, want := range events[10:] {
		must(t, s.Append("m", want))
		saved := time.Now()
		tells(t, w, want)
		took := time.Since(saved)
		slowest = max(slowest, took)
		if took > 50*time.Millisecond {
			delayed++
		}
	}
	t.Logf("the slowest came after %v", slowest)
	if delayed > len(events[10:])/2 { // the machine may have something else to do now and then
		t.Errorf("%d events came late, one after %v", delayed, slowest)
	}
	must(t, srv.Show("m", json.RawMessage(`{ "screen": "title" }`)))
	if got := next(t, w); string(got.View) != `{"screen":"title"}` {
		t.Errorf("%s", got.View)
	}
	late := NewWatch("m", s.Path())
	begins(t, late, events...)
	if got := next(t, late); string(got.View) != `{"screen":"title"}` {
		t.Errorf("who comes late does not see it: %s", got.View)
	}
	if srv.Show("m", []byte("{")) == nil {
		t.Error("half a view was shown")
	}
}

func TestFollowingAMeetingThatHasNotBegun(t *testing.T) {
	atHome(t)
	s := newStore(t)
	serve(t, s)
	w := NewWatch("m", s.Path())
	begins(t, w)
	events := chain(meeting.Event{}, 2, "")
	appendAll(t, s, "m", events)
	must(t, s.Reopen()) // the stream outlives that
	tells(t, w, events...)
}

// A window goes on where it was when the program is started anew, and begins again where that has another record.
func TestEitherSideMayStartAnew(t *testing.T) {
	waiting(t)
	s := newStore(t)
	events := chain(meeting.Event{}, 6, "")
	appendAll(t, s, "m", events[:3])
	srv, err := Serve(s)
	must(t, err)
	w := NewWatch("m", s.Path())
	begins(t, w, events[:3]...)
	must(t, srv.Close())
	must(t, srv.Close())
	fails(t, Dial(s.Path()), fault.ErrNotRunning)
	appendAll(t, s, "m", events)
	serve(t, s)
	tells(t, w, events[3:]...)
	for _, seen := range []int{2, 9} { // less than the record has, and more
		other := chain(meeting.Event{}, seen, "another")
		begins(t, &Watch{paths: w.paths, id: "m", want: "m", last: other[seen-1]}, events...)
	}
}

func TestWhatAKilledProgramLeftIsReplaced(t *testing.T) {
	atHome(t)
	s := newStore(t)
	paths := socketPaths(s.Path())
	must(t, os.MkdirAll(filepath.Dir(paths[0]), 0o700))
	l, err := net.Listen("unix", paths[0])
	must(t, err)
	l.(*net.UnixListener).SetUnlinkOnClose(false)
	must(t, l.Close())
	fails(t, Dial(s.Path()), fault.ErrNotRunning)
	srv := serve(t, s)
	must(t, Dial(s.Path()))
	if info, err := os.Lstat(paths[0]); err != nil || runtime.GOOS != "windows" && info.Mode().Perm() != 0o600 {
		t.Errorf("%v, %v", info, err)
	}
	must(t, srv.Close())
	if _, err := os.Lstat(paths[0]); err == nil {
		t.Error("the socket is left")
	}
}

func TestTheSocketStaysAwayFromOpenFolders(t *testing.T) {
	onlyUnix(t, "the user's profile is closed to others")
	atHome(t)
	s := newStore(t)
	paths := socketPaths(s.Path())
	for _, p := range paths {
		if len(p) > longestSocket {
			t.Errorf("%d bytes: %s", len(p), p)
		}
	}
	must(t, os.MkdirAll(filepath.Dir(paths[0]), 0o700))
	must(t, os.Chmod(filepath.Dir(paths[0]), 0o755))
	serve(t, s)
	if _, err := os.Lstat(paths[0]); err == nil {
		t.Error("the socket stands where others can enter")
	}
	must(t, Dial(s.Path()))
}

func TestNonsenseOnTheSocketHarmsNobody(t *testing.T) {
	atHome(t)
	s := newStore(t)
	events := chain(meeting.Event{}, 3, "")
	appendAll(t, s, "m", events)
	serve(t, s)
	say := func(words string) net.Conn {
		conn, err := connect(t.Context(), s.Path())
		must(t, err)
		t.Cleanup(func() { must(t, conn.Close()) })
		_, _ = conn.Write([]byte(words)) // what is too long is cut off
		return conn
	}
	for _, question := range []string{
		"hello\r\n\r\n", "DELETE /record?meeting=m HTTP/1.1\r\nHost: x\r\n\r\n",
		"GET /backup/../../etc HTTP/1.0\r\n\r\n",
		strings.Repeat("a", 2<<20), "GET /hall?after=-1 HTTP/1.0\r\n\r\n",
		"GET /hall?after=0&meeting=../m HTTP/1.0\r\n\r\n",
	} {
		conn := say(question)
		must(t, conn.SetReadDeadline(time.Now().Add(5*time.Second)))
		answer := make([]byte, 1<<10)
		n, err := conn.Read(answer)
		if errors.Is(err, os.ErrDeadlineExceeded) || strings.Contains(string(answer[:n]), " 200 ") {
			t.Errorf("%.40q: %q, %v", question, answer[:n], err)
		}
	}
	for range 50 { // windows that never read
		say("GET /hall?after=0&meeting=m HTTP/1.1\r\nHost: x\r\n\r\n")
	}
	begin := time.Now()
	appendAll(t, s, "m", append(events, chain(events[2], 50, "")...))
	if took := time.Since(begin); took > 5*time.Second {
		t.Errorf("saving took %v", took)
	}
}

// Old Windows 10 has no Unix sockets: then no second window can follow, and it is told what to do instead.
func TestWithoutSocketsItIsSaidWhyNothingCanBeFollowed(t *testing.T) {
	err := unanswered("a.db",
		errors.Join(&net.OpError{Op: "dial", Net: "unix", Err: os.NewSyscallError("socket", noSockets)}))
	fails(t, err, fault.ErrNoSockets)
	if said, ok := lang.Sentence(err); !ok || !strings.Contains(said[lang.English], "F9") {
		t.Errorf("%q", said)
	}
	fails(t, unanswered("a.db", syscall.ECONNREFUSED), fault.ErrNotRunning)
}
