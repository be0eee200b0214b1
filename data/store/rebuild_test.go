package store

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"thuky/data/archive"
	"thuky/data/demo"
	"thuky/data/fault"
	"thuky/meeting"
)

// newestOf returns a Newest whose only backup is the database of b.
func newestOf(b *Store) Newest {
	return func(_ string, accept func(*Store) error) (string, error) { return b.Path(), accept(b) }
}

func TestBackupFile_ReplacesOnlyWhatItContains(t *testing.T) {
	t.Parallel()
	events := makeChain(meeting.Event{}, 3, "")
	s := storeWith(t, events[:2])
	for name, c := range map[string]struct {
		old  []meeting.Event
		want error
	}{
		"an empty file":    {nil, nil},
		"an older record":  {events[:1], nil},
		"a newer record":   {events, fault.ErrOccupied},
		"another's record": {makeChain(meeting.Event{}, 2, "other"), fault.ErrOccupied},
	} {
		path := filepath.Join(t.TempDir(), "backup.db")
		writeFile(t, path, nil)
		if c.old != nil {
			must(t, BackupFile(storeWith(t, c.old), path))
		}
		if err := BackupFile(s, path); !errors.Is(err, c.want) {
			t.Errorf("over %s: got %v, want %v", name, err, c.want)
		}
	}
	checkError(t, BackupFile(s, s.Path()), fault.ErrItself)
}

func TestLacks_ReturnsEventsThatContinueRecord(t *testing.T) {
	t.Parallel()
	events := makeChain(meeting.Event{}, 4, "")
	s := storeWith(t, events[:2])
	for name, c := range map[string]struct {
		id         string
		tail, want []meeting.Event
		err        error
	}{
		"overlapping": {"m", events[1:], events[2:], nil},
		"stored":      {"m", events[:1], nil, nil},
		"new":         {"new", events, events, nil},
		"after a gap": {"m", events[3:], nil, fault.ErrConflict},
		"diverged":    {"m", makeChain(events[0], 2, "other"), nil, fault.ErrConflict},
	} {
		_, got, err := s.Lacks(archive.Archive{ID: c.id, Events: c.tail})
		if !errors.Is(err, c.err) || !sameEvents(got, c.want) {
			t.Errorf("%s: got %d events, %v", name, len(got), err)
		}
	}
}

func TestSaved_HasEveryEventThatMayBeOnDisk(t *testing.T) {
	t.Parallel()
	events := makeChain(meeting.Event{}, 5, "")
	s := storeWith(t, events[:1])
	must(t, s.Close())
	s = openAt(t, s.Path())
	wantSaved := func(want []meeting.Event) {
		t.Helper()
		if saved := s.Saved(); len(saved) != 1 || !sameEvents(saved[0].Events, want) {
			t.Errorf("got %v, want %d events", saved, len(want))
		}
	}
	must(t, errors.Join(s.Append("m", events[1]), s.Import("m", events[:3]), s.Append("m", events[1])))
	wantSaved(events[1:3])
	s.faultHook = func(bool) error { return diskFull }
	checkError(t, s.Append("m", events[3]), fault.ErrFull)
	wantSaved(events[1:4])
	must(t, s.Reopen())
	checkError(t, s.Import("m", events), fault.ErrFull)
	wantSaved(events[1:])
}

func TestOverwritten_TellsChangedFileFromTouchedOne(t *testing.T) {
	t.Parallel()
	skipOnWindows(t, "an open file cannot be overwritten")
	for name, c := range map[string]struct {
		cut   int           // bytes lost at the end
		flip  byte          // changes the first meta page
		later time.Duration // the change of the modification time
		want  bool
	}{
		"touched":                    {0, 0, time.Hour, false},
		"changed":                    {0, 1, time.Hour, true},
		"shortened at the same time": {1, 0, 0, true},
	} {
		s := newStore(t)
		info, err := os.Stat(s.Path())
		must(t, err)
		content := readFile(t, s.Path())
		content[0] ^= c.flip
		writeFile(t, s.Path(), content[:len(content)-c.cut])
		must(t, os.Chtimes(s.Path(), time.Time{}, info.ModTime().Add(c.later)))
		if s.Overwritten() != c.want || errors.Is(s.InPlace(), fault.ErrMoved) != c.want {
			t.Errorf("%s: Overwritten is %t, and InPlace gives %v", name, s.Overwritten(), s.InPlace())
		}
	}
}

func TestBackup_RebuildsOverwrittenFileFromEventsThatFit(t *testing.T) {
	t.Parallel()
	skipOnWindows(t, "an open file cannot be overwritten")
	own, other := makeChain(meeting.Event{}, 2, ""), makeChain(meeting.Event{}, 1, "other")
	s := storeWith(t, own)
	must(t, s.Import("new", own))
	s.findBackup = newestOf(storeWith(t, other))
	writeFile(t, s.Path(), []byte("a letter"))
	path := filepath.Join(t.TempDir(), "rebuilt.db")
	must(t, BackupFile(s, path))
	rebuilt := openAt(t, path)
	checkRecord(t, rebuilt, "new", own)
	checkRecord(t, rebuilt, "m", other)
}

func TestVietnamese_GoesByFirstEventOfEachMeeting(t *testing.T) {
	t.Parallel()
	s := storeWith(t, makeChain(meeting.Event{}, 1, ""))
	before := s.Vietnamese()
	planned, err := demo.Planned()
	must(t, errors.Join(err, s.Import("conference", planned)))
	if before || !s.Vietnamese() {
		t.Errorf("Vietnamese is %t without the conference, and %t with it", before, s.Vietnamese())
	}
}

func TestLacks_ReportsDamagedRecord(t *testing.T) {
	t.Parallel()
	events := makeChain(meeting.Event{}, 2, "")
	s := storeWith(t, events)
	must(t, s.update(putEvent(1, []byte("x"))))
	_, _, err := s.Lacks(archive.Archive{ID: "m", Events: events})
	checkError(t, err, fault.ErrDamaged)
}

func TestLacks_NamesEventThatBreaksChain(t *testing.T) {
	t.Parallel()
	s := storeWith(t, makeChain(meeting.Event{}, 3, ""))
	_, _, err := s.Lacks(archive.Archive{ID: "m", Events: makeChain(meeting.Event{}, 3, "other")[1:]})
	if conflict, ok := errors.AsType[*fault.Error](err); !ok || conflict.Seq != 2 {
		t.Errorf("got %v, want a conflict at event 2", err)
	}
}
