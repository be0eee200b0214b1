package backup

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/data/store"
	"thuky/meeting"
)

var morning = time.Date(2020, 12, 18, 8, 0, 0, 0, time.FixedZone("+07", 7*3600))

func TestBackupFile_IsConsistentDuringWrites(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := newStore(t)
	events := makeChain(meeting.Event{}, 200, "")
	appendAll(t, s, "m", events[:100])
	must(t, s.SaveDraft("m", "paper", []byte("x")))
	path := filepath.Join(t.TempDir(), "backup.db")
	var wg sync.WaitGroup
	wg.Go(func() {
		for _, e := range events[100:] {
			if err := s.Append("m", e); err != nil {
				t.Error(err)
			}
		}
	})
	for range 10 {
		must(t, store.BackupFile(s, path))
		b, err := store.OpenReadOnly(path)
		must(t, err)
		got, err := b.Events("m")
		must(t, err)
		if len(got) < 100 || !sameEvents(got, events[:len(got)]) || len(b.Warnings()) > 0 {
			t.Fatalf("%d events, %v", len(got), b.Warnings())
		}
		must(t, b.Close())
	}
	wg.Wait()
	if info, err := os.Stat(path); err != nil || !isPrivateFile(info) {
		t.Errorf("%v, %v", info.Mode(), err)
	}
	if names, err := os.ReadDir(filepath.Dir(path)); err != nil || len(names) != 1 {
		t.Errorf("left behind: %v, %v", names, err)
	}
}

func TestBackupFile_ReplacesOnlyOlderCopy(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	dir := t.TempDir()
	s := newStore(t)
	events := makeChain(meeting.Event{}, 10, "")
	appendAll(t, s, "m", events[:5])
	target := filepath.Join(dir, "backup.db")
	must(t, store.BackupFile(s, target))
	must(t, s.Append("m", events[5]))
	must(t, store.BackupFile(s, target))

	other := newStore(t)
	appendAll(t, other, "m", makeChain(meeting.Event{}, 3, "other"))
	ahead := newStore(t)
	appendAll(t, ahead, "m", events)
	word := filepath.Join(dir, "Biên bản.docx")
	writeFile(t, word, []byte("minutes"))
	link := filepath.Join(dir, "link.db")
	if runtime.GOOS == "windows" { // symbolic links need a special privilege
		must(t, os.Link(s.Path(), link))
	} else {
		must(t, os.Symlink(s.Path(), link))
	}
	for name, c := range map[string]struct {
		from *store.Store
		to   string
		kind error
	}{
		"itself":                  {s, s.Path(), fault.ErrItself},
		"itself by another name":  {s, link, fault.ErrItself},
		"a document":              {s, word, fault.ErrNotDatabase},
		"a database in use":       {s, other.Path(), fault.ErrInUse},
		"another record's backup": {other, target, fault.ErrConflict},
		"a folder":                {s, dir, fault.ErrNotDatabase},
		"no folder":               {s, filepath.Join(dir, "usb", "b.db"), fs.ErrNotExist},
	} {
		before, _ := os.ReadFile(c.to)
		if err := store.BackupFile(c.from, c.to); !errors.Is(err, c.kind) {
			t.Errorf("%s: got %v, want %v", name, err, c.kind)
		}
		if after, _ := os.ReadFile(c.to); !bytes.Equal(before, after) {
			t.Errorf("%s was changed", name)
		}
	}
	must(t, ahead.Close())
	checkError(t, store.BackupFile(s, ahead.Path()), fault.ErrConflict)
}

func TestBackUpLocally_RotatesByNumber(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	events := makeChain(meeting.Event{}, 12, "")
	auto := func(reason string, now time.Time) string {
		t.Helper()
		path, err := backUpLocally(s, reason, now, 3)
		must(t, err)
		return path
	}
	first := auto("opening", morning)
	if again := auto("closing", morning); again != first {
		t.Errorf("nothing had changed, and %s was made", again)
	}
	want := "thuky-000001-20201218T080000-opening.db"
	if filepath.Base(first) != want || filepath.Dir(first) != Folder(s.Path()) {
		t.Errorf("%s, want %s", first, want)
	}
	stranger := filepath.Join(Folder(s.Path()), "thuky-notes.txt")
	writeFile(t, stranger, []byte("mine"))
	var last string
	for i, e := range events {
		must(t, s.Append("m", e))
		now := morning.Add(-time.Duration(i) * time.Hour) // the clock runs backwards
		if i == 0 {
			auto("declared", now)
		} else {
			last = auto("opening", now)
		}
	}
	names, err := os.ReadDir(Folder(s.Path()))
	must(t, err)
	var got []string
	for _, n := range names {
		got = append(got, n.Name())
	}
	if len(got) != 5 {
		t.Fatalf("remaining files: %q", got)
	}
	if !strings.Contains(got[0], "000002") || !strings.Contains(got[3], "000013") || got[4] != filepath.Base(stranger) {
		t.Errorf("remaining files: %q", got)
	}

	newest, err := Newest(s.Path(), store.Any)
	must(t, err)
	if newest != last {
		t.Errorf("the newest is %s, not %s", newest, last)
	}
	b := readFile(t, last)
	writeFile(t, last, b[:len(b)-os.Getpagesize()])
	newest, err = Newest(s.Path(), store.Any)
	must(t, err)
	if newest == last || !strings.Contains(newest, "000012") {
		t.Errorf("the newest good one is %s", newest)
	}
	_, err = Newest(filepath.Join(t.TempDir(), "none.db"), store.Any)
	if !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("no backups: %v", err)
	}
}

func TestSecondLocation_MayVanish(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	must(t, s.Append("m", makeChain(meeting.Event{}, 1, "")[0]))
	stick := filepath.Join(t.TempDir(), "stick")
	_, err := backUpToSecondLocation(s, s, filepath.Join(stick, "thuky"), "declared", morning, 3)
	if !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("no stick: %v", err)
	}
	must(t, os.MkdirAll(filepath.Join(stick, "thuky"), 0o700))
	path, err := backUpToSecondLocation(s, s, filepath.Join(stick, "thuky"), Placing, morning, 3)
	must(t, err)
	must(t, checkBackup(path, store.Any))
	must(t, os.RemoveAll(filepath.Join(stick, "thuky"))) // the stick is removed, leaving its mount point
	_, err = backUpToSecondLocation(s, s, filepath.Join(stick, "thuky"), "declared", morning, 3)
	if !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("after removing the stick: %v", err)
	}
	if _, err := os.Stat(filepath.Join(stick, "thuky")); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the folder was recreated on the local disk: %v", err)
	}
	_, err = backUpLocally(s, "../x", morning, 3)
	if err == nil {
		t.Error("a path was accepted as a reason")
	}
}

// The backups of the last declared result and of closing the meeting survive
// any number of restarts.
func TestBackup_KeepsMilestonesAcrossRestarts(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	d := NewKeeper(newStore(t))
	for i, e := range makeChain(meeting.Event{}, 3, "") {
		must(t, d.Append("m", e))
		if i == 2 {
			must(t, d.Backup("closing")) // the user quits before the pending backup is made
		}
		must(t, d.Backup([]string{"opening", "declared", "adjourned"}[i]))
	}
	for i := range 3 * backupsPerReason {
		must(t, d.SaveSetting("n", []byte{byte(i)})) // so that each differs
		must(t, d.Backup("opening"))
		must(t, d.SaveSetting("n", []byte{byte(i), 1}))
		must(t, d.Backup("closing"))
	}
	all, err := listBackups(localSeries(d.Path()))
	must(t, err)
	count := map[string]int{}
	for _, b := range all {
		count[b.reason]++
	}
	routineRotated := count["opening"] == backupsPerReason && count["closing"] == backupsPerReason
	if count["declared"] != 1 || count["adjourned"] != 1 || !routineRotated {
		t.Errorf("%v", count)
	}
}
