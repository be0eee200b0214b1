package backup

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/archive"
	"thuky/data/fault"
	"thuky/data/pages"
	"thuky/data/store"
	"thuky/meeting"
)

// mustRescue opens a damaged database, checks the resulting message, and
// returns the *RescueError.
func mustRescue(t *testing.T, path string) *RescueError {
	t.Helper()
	s, err := store.Open(path)
	if err == nil {
		_, err = NewKeeper(s).Events("m")
		_, again := NewKeeper(s).Events("m")
		if fmt.Sprint(err) != fmt.Sprint(again) {
			t.Errorf("the second error differs: %v, %v", err, again)
		}
		must(t, s.Close())
	} else {
		err = Rescue(err)
	}
	r, ok := errors.AsType[*RescueError](err)
	if !ok || !errors.Is(err, fault.ErrDamaged) || !fault.IsInvalidRecord(err) || fault.Misused(err) {
		t.Fatalf("%v", err)
	}
	for _, message := range r.Sentence() {
		wellFormed := !strings.ContainsAny(message, "\n\x1b%") && strings.HasSuffix(message, ".")
		if !wellFormed || !strings.Contains(message, r.Backup) {
			t.Errorf("%q", message)
		}
		for _, a := range r.Archives {
			if !strings.Contains(message, a.Path) || !strings.Contains(message, fmt.Sprint(a.Events)) {
				t.Errorf("%q does not name %q", message, a.Path)
			}
		}
	}
	return r
}

func TestRescue_NamesBackupAndArchivesEvents(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	path := filepath.Join(dir, "thuky.db")
	s, err := store.Open(path)
	must(t, err)
	events := makeChain(meeting.Event{}, 60, "")
	appendAll(t, s, "m", events[:40])
	good, err := backUpLocally(s, "opening", morning, 3)
	must(t, err)
	appendAll(t, s, "m", events[40:])
	must(t, s.Close())
	whole := readFile(t, path)

	for name, c := range map[string]struct {
		spoil func()
		lost  []int // indexes of the events that become unreadable
	}{
		"an event": {func() { corruptEvent(t, path, events[49]) }, []int{49}},
		"the last": {func() { corruptEvent(t, path, events[59]) }, []int{59}},
		"both meta pages": {func() {
			writeFile(t, path, append(make([]byte, 2*os.Getpagesize()), whole[2*os.Getpagesize():]...))
		}, nil},
		"the free list":   {func() { damageFreeList(t, path, whole) }, nil},
		"the first event": {func() { corruptEvent(t, path, events[0]) }, []int{0}},
		"several events": {func() {
			for _, i := range []int{4, 8, 9, 59} {
				corruptEvent(t, path, events[i])
			}
		}, []int{4, 8, 9, 59}},
	} {
		writeFile(t, path, whole)
		c.spoil()
		damaged := readFile(t, path)
		r := mustRescue(t, path)
		if r.Backup != good {
			t.Errorf("%s: the backup is %q, not %q", name, r.Backup, good)
		}
		var remaining []meeting.Event
		for i, e := range events {
			if !slices.Contains(c.lost, i) {
				remaining = append(remaining, e)
			}
		}
		if len(r.Archives) != 1 {
			t.Fatalf("%s: %+v", name, r.Archives)
		}
		if a := r.Archives[0]; a.Events != len(remaining) || (a.Gaps == nil) != (c.lost == nil) {
			t.Fatalf("%s: %+v", name, r.Archives)
		}
		archivePath := r.Archives[0].Path
		got, err := archive.ReadFile(archivePath)
		must(t, err)
		wellNamed := filepath.Dir(archivePath) == dir && strings.HasPrefix(filepath.Base(archivePath), "m-cuu-duoc")
		if !sameEvents(got.Events, remaining) || !wellNamed {
			t.Errorf("%s: %d events of %q in %s", name, len(got.Events), got.ID, archivePath)
		}
		if c.lost != nil && (got.Gaps == nil || got.Gaps.Known != 60) {
			t.Errorf("%s: %+v", name, got.Gaps)
		}
		if info, err := os.Stat(archivePath); err != nil || !isPrivateFile(info) {
			t.Errorf("%s: %v, %v", name, info.Mode(), err)
		}
		if again := mustRescue(t, path); again.Archives[0].Path != archivePath {
			t.Errorf("%s: it was written once more, as %s", name, again.Archives[0].Path)
		}
		if !bytes.Equal(readFile(t, path), damaged) {
			t.Errorf("%s: the damaged file has changed", name)
		}
	}
	// The backup opens when it is copied over the database.
	writeFile(t, path, readFile(t, good))
	checkRecord(t, openAt(t, path), "m", events[:40])
}

// isPrivateFile reports whether info has mode 0600. It is always true on Windows.
func isPrivateFile(info os.FileInfo) bool {
	return runtime.GOOS == "windows" || info.Mode().Perm() == 0o600
}

// damageFreeList writes whole to path with a corrupt freelist page.
func damageFreeList(t *testing.T, path string, whole []byte) {
	t.Helper()
	head, _, err := pages.FindHead(bytesAt(whole), int64(len(whole)))
	must(t, err)
	b := bytes.Clone(whole)
	clear(b[head.Freelist*head.PageSize:][:pages.HeaderSize])
	writeFile(t, path, b)
}

func TestRescue_ReplacesNoFile(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	path := filepath.Join(dir, "thuky.db")
	s, err := store.Open(path)
	must(t, err)
	events := makeChain(meeting.Event{}, 20, "")
	appendAll(t, s, "m", events)
	must(t, s.Close())
	taken := filepath.Join(dir, "m-cuu-duoc.jsonl")
	writeFile(t, taken, []byte("mine"))
	must(t, archive.WriteFile(filepath.Join(dir, "m-cuu-duoc-2.jsonl"), "m", events[:3])) // from an earlier rescue
	corruptEvent(t, path, events[9])
	r := mustRescue(t, path)
	if r.Backup != "" || len(r.Archives) != 1 || filepath.Base(r.Archives[0].Path) != "m-cuu-duoc-3.jsonl" {
		t.Errorf("%q, %+v", r.Backup, r.Archives)
	}
	if string(readFile(t, taken)) != "mine" {
		t.Error("a file was replaced")
	}
	names, err := os.ReadDir(dir)
	must(t, err)
	if len(names) != 4 {
		t.Errorf("left behind: %v", names)
	}
}

func TestRescue_IgnoresOtherErrors(t *testing.T) {
	t.Parallel()
	notes := filepath.Join(t.TempDir(), "notes.txt")
	writeFile(t, notes, bytes.Repeat([]byte("phiếu bầu, "), 5000))
	_, err := store.Open(notes)
	if again := Rescue(err); again != err { //nolint:errorlint // must be identical
		t.Errorf("%v", again)
	}
	if Rescue(nil) != nil {
		t.Error("Rescue(nil) returned an error")
	}
	archive := &fault.Error{Kind: fault.ErrDamaged, Path: "/x/m.jsonl", Line: 3}
	if again := Rescue(archive); again != error(archive) { //nolint:errorlint // must be identical
		t.Errorf("%v", again)
	}
}

// Backups of a damaged record must not displace the good ones, however often
// the program is opened.
func TestPruneBackups_KeepsGoodBackupsOfDamagedRecord(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	events := makeChain(meeting.Event{}, 20, "")
	appendAll(t, s, "m", events)
	good, err := backUpLocally(s, "opening", morning, 2)
	must(t, err)
	must(t, s.Close())
	corruptEvent(t, s.Path(), events[9])
	s = openAt(t, s.Path())
	for i := range 5 {
		must(t, s.SaveSetting("n", []byte{byte(i)})) // so that each differs
		_, err := backUpLocally(s, "opening", morning.Add(time.Hour), 2)
		must(t, err)
	}
	newest, err := Newest(s.Path(), store.Any)
	must(t, err)
	if newest != good {
		t.Errorf("Newest = %s, want %s", newest, good)
	}
}
