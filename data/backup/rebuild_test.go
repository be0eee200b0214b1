package backup

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"thuky/data/archive"
	"thuky/data/fault"
	"thuky/data/store"
	"thuky/meeting"
)

// overwriteDatabase replaces the contents of the open database file in place,
// as cp does.
func overwriteDatabase(t *testing.T, s *store.Store, content []byte) {
	t.Helper()
	skipOnWindows(t, "an open database cannot be overwritten")
	f, err := os.OpenFile(s.Path(), os.O_WRONLY|os.O_TRUNC, 0)
	must(t, err)
	_, err = f.Write(content)
	must(t, errors.Join(err, f.Close()))
}

// After another database or an older copy overwrites the file, every save
// fails, and the closing backup still has all saved events.
func TestKeeper_RefusesWritesToOverwrittenFile(t *testing.T) {
	t.Parallel()
	events := makeChain(meeting.Event{}, 40, "")
	other := newStore(t)
	appendAll(t, other, "other", makeChain(meeting.Event{}, 40, "other"))
	must(t, other.Close())
	for name, replacement := range map[string]func(t *testing.T, d *Keeper, older []byte) []byte{
		"another database": func(*testing.T, *Keeper, []byte) []byte { return readFile(t, other.Path()) },
		"an older copy":    func(_ *testing.T, _ *Keeper, older []byte) []byte { return older },
		"a backup of today": func(t *testing.T, d *Keeper, _ []byte) []byte {
			path := filepath.Join(t.TempDir(), "b.db")
			must(t, store.BackupFile(d.Store, path))
			return readFile(t, path)
		},
		"nothing":   func(*testing.T, *Keeper, []byte) []byte { return nil },
		"some text": func(*testing.T, *Keeper, []byte) []byte { return []byte("minutes") },
	} {
		for _, hasBackup := range []bool{true, false} {
			t.Run(name, func(t *testing.T) {
				d := NewKeeper(newStore(t))
				appendAll(t, d.Store, "before", events[:3])
				appendAll(t, d.Store, "m", events[:10])
				if hasBackup {
					must(t, d.Close())
					d = NewKeeper(openAt(t, d.Path()))
					must(t, d.Backup("opening"))
				}
				older := readFile(t, d.Path())
				appendAll(t, d.Store, "m", events[10:20])
				overwriteDatabase(t, d.Store, replacement(t, d, older))
				overwritten := readFile(t, d.Path())

				checkError(t, d.Append("m", events[20]), fault.ErrMoved)
				all, err := listBackups(localSeries(d.Path())) // the backup must exist at once, in case the power fails
				must(t, err)
				if last := all[len(all)-1]; last.reason != "moved" || checkBackup(last.path, store.Any) != nil {
					t.Errorf("%+v", last)
				}
				checkError(t, d.SaveDraft("m", "paper", []byte("x")), fault.ErrMoved)
				checkError(t, d.InPlace(), fault.ErrMoved)
				_, err = d.Events("m") // the foreign contents must not be shown
				checkError(t, err, fault.ErrMoved)
				if string(readFile(t, d.Path())) != string(overwritten) {
					t.Error("the overwritten file was modified")
				}
				must(t, d.Backup("closing"))
				newest, err := Newest(d.Path(), store.Any)
				must(t, err)
				b, err := store.OpenReadOnly(newest)
				must(t, err)
				checkRecord(t, b, "before", events[:3])
				checkRecord(t, b, "m", events[:20])
				must(t, b.Close())
				names, err := filepath.Glob(filepath.Join(filepath.Dir(d.Path()), ".thuky*"))
				if err != nil || len(names) > 0 {
					t.Errorf("left behind: %v, %v", names, err)
				}
			})
		}
	}
}

// A new modification time alone does not count as overwriting.
func TestStore_AcceptsTouchedFile(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	events := makeChain(meeting.Event{}, 3, "")
	must(t, s.Append("m", events[0]))
	must(t, os.Chtimes(s.Path(), time.Time{}, morning))
	must(t, s.Append("m", events[1]))
	must(t, s.InPlace())
	whole := readFile(t, s.Path())
	overwriteDatabase(t, s, whole) // the same bytes
	must(t, s.Append("m", events[2]))
	checkRecord(t, s, "m", events)
}

// A meeting whose first events are in no backup is written to an archive with a
// gap, and reported. Other meetings still reach the backup.
func TestRebuild_ArchivesMeetingWithoutBackup(t *testing.T) {
	t.Parallel()
	m, n := makeChain(meeting.Event{}, 20, ""), makeChain(meeting.Event{}, 6, "n")
	d := NewKeeper(newStore(t))
	appendAll(t, d.Store, "m", m[:10])
	must(t, d.Close())
	d = NewKeeper(openAt(t, d.Path())) // with no backup on opening
	appendAll(t, d.Store, "m", m[10:])
	appendAll(t, d.Store, "n", n[:5])
	overwriteDatabase(t, d.Store, []byte("minutes"))

	err := d.Append("n", n[5])
	checkError(t, err, fault.ErrMoved)
	rescue, ok := errors.AsType[*RescueError](err)
	if !ok || len(rescue.Archives) != 1 {
		t.Fatalf("%v", err)
	}
	b, err := store.OpenReadOnly(rescue.Backup)
	must(t, err)
	checkRecord(t, b, "n", n[:5])
	must(t, b.Close())
	a, err := archive.ReadFile(filepath.Join(filepath.Dir(d.Path()), "m-cuu-duoc.jsonl"))
	must(t, err)
	if !sameEvents(a.Events, m[10:]) || a.Gaps == nil || a.Gaps.Known != 20 || a.Gaps.Numbers(9) != "1-10" {
		t.Errorf("%d events, %+v", len(a.Events), a.Gaps)
	}
	if err := d.Backup("closing"); !errors.As(err, new(*RescueError)) { // reported again, but not written again
		t.Errorf("%v", err)
	}
	names, err := filepath.Glob(filepath.Join(filepath.Dir(d.Path()), "m-cuu-duoc*"))
	if err != nil || len(names) != 1 {
		t.Errorf("%v, %v", names, err)
	}
}

// The rebuild starts from the newest backup that the saved events continue, not
// from a newer backup of another record.
func TestRebuild_StartsFromMatchingBackup(t *testing.T) {
	t.Parallel()
	events := makeChain(meeting.Event{}, 20, "")
	d := NewKeeper(newStore(t))
	appendAll(t, d.Store, "before", events[:3])
	appendAll(t, d.Store, "m", events[:10])
	must(t, d.Close())
	d = NewKeeper(openAt(t, d.Path()))
	must(t, d.Backup("opening"))
	other := newStore(t) // a database that once had the same path
	appendAll(t, other, "m", makeChain(meeting.Event{}, 12, "other"))
	must(t, store.BackupFile(other, filepath.Join(Folder(d.Path()), "thuky-000009-20990101T000000-closing.db")))
	appendAll(t, d.Store, "m", events[10:])
	overwriteDatabase(t, d.Store, nil)

	must(t, d.Backup("moved"))
	all, err := filepath.Glob(filepath.Join(Folder(d.Path()), "*-moved.db"))
	if err != nil || len(all) != 1 {
		t.Fatalf("%v, %v", all, err)
	}
	b, err := store.OpenReadOnly(all[0])
	must(t, err)
	checkRecord(t, b, "before", events[:3])
	checkRecord(t, b, "m", events)
	must(t, b.Close())
}

// A killed rebuild leaves a temporary folder with a database in it. Opening the
// database removes that folder.
func TestRebuild_LeftoversAreRemovedOnOpen(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	must(t, s.Close())
	dir := filepath.Dir(s.Path())
	long := time.Now().Add(-2 * time.Hour)
	stays := map[string]bool{
		".thuky-123.tmp": false, ".thuky-124.tmp": true, "thuky-123.tmp": true, ".thuky-mine.tmp": true,
	}
	for name := range stays {
		must(t, os.Mkdir(filepath.Join(dir, name), 0o700))
		writeFile(t, filepath.Join(dir, name, "thuky.db"), []byte("x"))
		if name != ".thuky-124.tmp" { // this one is recent, so it may be in use
			must(t, os.Chtimes(filepath.Join(dir, name), long, long))
		}
	}
	must(t, openAt(t, s.Path()).Close())
	for name, want := range stays {
		if _, err := os.Stat(filepath.Join(dir, name)); (err == nil) != want {
			t.Errorf("%s: %v", name, err)
		}
	}
}
