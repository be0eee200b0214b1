package backup

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"go.etcd.io/bbolt"

	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/data/store"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// newKeeperWithSecondLocation returns a database with one meeting, a second
// backup location, and a backup in both folders.
func newKeeperWithSecondLocation(t *testing.T) (d *Keeper, folder string) {
	t.Helper()
	d = NewKeeper(newStore(t))
	must(t, d.Append("m", makeChain(meeting.Event{}, 1, "")[0]))
	folder = filepath.Join(t.TempDir(), "usb")
	must(t, os.Mkdir(folder, 0o700))
	must(t, d.SaveSetting(SecondLocation, []byte(folder)))
	must(t, d.Backup(Placing))
	return d, folder
}

// backUpToBoth makes a backup and copies it to the second location.
func backUpToBoth(d *Keeper, reason string) error { return errors.Join(d.Backup(reason), d.Aside()) }

func mustListBackups(t *testing.T, series backupSeries) []backupFile {
	t.Helper()
	files, err := listBackups(series)
	must(t, err)
	return files
}

// Removing a stick leaves an empty mount point, which must not be mistaken for
// the stick.
func TestSecondLocation_IgnoresEmptyMountPoint(t *testing.T) {
	t.Parallel()
	d, folder := newKeeperWithSecondLocation(t)
	stick := folder + ".stick"
	must(t, os.Rename(folder, stick)) // pulled out
	must(t, os.Mkdir(folder, 0o700))
	must(t, d.Append("m", makeChain(meeting.Event{}, 2, "")[1]))
	err := backUpToBoth(d, "closing")
	checkError(t, err, fault.ErrAway)
	known, _ := errors.AsType[*fault.Error](err)
	want := "The second backup location " + folder +
		" is not available. Reconnect the USB stick, or choose a location again."
	if got := known.Sentence()[lang.English]; got != want {
		t.Error(got)
	}
	if names, err := os.ReadDir(folder); err != nil || len(names) > 0 {
		t.Errorf("written into it: %v, %v", names, err)
	}
	if all := mustListBackups(t, localSeries(d.Path())); len(all) != 2 {
		t.Errorf("the local folder has %d backups", len(all))
	}
	must(t, os.Remove(folder))
	checkError(t, backUpToBoth(d, "closing"), fault.ErrAway) // not even a folder

	must(t, os.Rename(stick, folder)) // put back
	must(t, backUpToBoth(d, "closing"))
	if all := mustListBackups(t, secondSeries(d.Store, folder)); len(all) != 2 {
		t.Errorf("the stick has %d", len(all))
	}
}

// A location from before markers existed is recognised by its backups. A
// location chosen before there is a meeting is recognised by its marker.
func TestSecondLocation_IsRecognisedByMarkerOrBackups(t *testing.T) {
	t.Parallel()
	d, folder := newKeeperWithSecondLocation(t)
	marker := filepath.Join(folder, markerFile)
	must(t, os.Remove(marker)) // recreate the state from before markers existed
	must(t, os.Remove(locationNotePath(d.Path())))
	editDatabaseFile(t, d, func(tx *bbolt.Tx) error { return tx.Bucket([]byte("thuky")).Delete([]byte("identity")) })
	must(t, d.Reopen())
	all, err := filepath.Glob(filepath.Join(folder, "*-place.db"))
	must(t, err)
	must(t, os.Rename(all[0], filepath.Join(folder, "thuky-000001-20201218T080000-place.db")))
	must(t, d.Append("m", makeChain(meeting.Event{}, 2, "")[1]))
	must(t, backUpToBoth(d, "declared"))
	copies := mustListBackups(t, secondSeries(d.Store, folder))
	if _, err := os.Stat(marker); err != nil || d.Identity() == "" || len(copies) != 1 {
		t.Errorf("%v", err)
	}

	d = NewKeeper(newStore(t))
	folder = filepath.Join(t.TempDir(), "usb")
	must(t, os.Mkdir(folder, 0o700))
	must(t, d.SaveSetting(SecondLocation, []byte(folder)))
	must(t, d.Backup(Placing))
	if len(mustListBackups(t, secondSeries(d.Store, folder))) != 0 {
		t.Error("an empty database was backed up")
	}
	must(t, d.Append("m", makeChain(meeting.Event{}, 1, "")[0]))
	must(t, backUpToBoth(d, "declared"))
	if len(mustListBackups(t, secondSeries(d.Store, folder))) != 1 {
		t.Error("no backup")
	}
}

// Neither the database's folder nor its backup folder can be the second
// location, under any spelling of the path.
func TestSecondLocation_RejectsDatabaseFolder(t *testing.T) {
	t.Parallel()
	d := NewKeeper(newStore(t))
	must(t, d.Append("m", makeChain(meeting.Event{}, 1, "")[0]))
	must(t, backUpToBoth(d, "declared"))
	for _, folder := range []string{
		filepath.Dir(d.Path()), Folder(d.Path()), filepath.Join(Folder(d.Path()), ".", "..", "backups"),
	} {
		must(t, d.SaveSetting(SecondLocation, []byte(folder)))
		checkError(t, d.Backup(Placing), fault.ErrFirstPlace)
		if _, err := os.Lstat(filepath.Join(folder, markerFile)); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("%s was marked: %v", folder, err)
		}
	}
}

// A missing folder is not created. A mistyped path or an unmounted stick would
// otherwise put the backups on the same disk.
func TestSecondLocation_IsNeverCreated(t *testing.T) {
	t.Parallel()
	d := NewKeeper(newStore(t))
	folder := filepath.Join(t.TempDir(), "usb")
	must(t, d.SaveSetting(SecondLocation, []byte(folder)))
	checkError(t, d.Backup(Placing), fault.ErrNoFolder)
	must(t, d.Append("m", makeChain(meeting.Event{}, 1, "")[0]))
	checkError(t, d.Backup(Placing), fault.ErrNoFolder)
	checkError(t, backUpToBoth(d, "closing"), fault.ErrAway)
	if _, err := os.Stat(folder); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the folder was created: %v", err)
	}
	if len(mustListBackups(t, localSeries(d.Path()))) == 0 {
		t.Error("there is no local backup")
	}
	writeFile(t, folder, nil)
	checkError(t, d.Backup(Placing), fault.ErrNoFolder)
}

// Deleting the marker file stops backups to that folder until it is chosen
// again.
func TestSecondLocation_StopsWithoutMarker(t *testing.T) {
	t.Parallel()
	d, folder := newKeeperWithSecondLocation(t)
	must(t, os.Remove(filepath.Join(folder, markerFile)))
	before, err := os.ReadDir(folder)
	must(t, err)
	must(t, d.Append("m", makeChain(meeting.Event{}, 2, "")[1]))
	checkError(t, backUpToBoth(d, "closing"), fault.ErrAway)
	if names, err := os.ReadDir(folder); err != nil || len(names) != len(before) {
		t.Errorf("%v, %v", names, err)
	}
	must(t, d.Backup(Placing)) // chosen again
	if _, err := os.Stat(filepath.Join(folder, markerFile)); err != nil {
		t.Error(err)
	}
}

// A location that was turned off is neither searched nor written, even if the
// database is then lost.
func TestSecondLocation_IsForgottenWhenTurnedOff(t *testing.T) {
	t.Parallel()
	for name, off := range map[string]func(*Keeper) error{
		"with nil":            func(d *Keeper) error { return d.SaveSetting(SecondLocation, nil) },
		"with an empty value": func(d *Keeper) error { return d.SaveSetting(SecondLocation, []byte{}) },
		"by an older version": func(d *Keeper) error {
			return errors.Join(d.Store.SaveSetting(SecondLocation, nil), backUpToBoth(d, "opening"))
		},
	} {
		d, folder := newKeeperWithSecondLocation(t)
		must(t, off(d))
		before, err := os.ReadDir(folder)
		must(t, err)
		if _, err := os.Stat(locationNotePath(d.Path())); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("%s: %v", name, err)
		}
		overwriteDatabase(t, d.Store, nil)
		must(t, backUpToBoth(d, "moved"))
		if after, err := os.ReadDir(folder); err != nil || len(after) != len(before) {
			t.Errorf("%s: %d files there, %v", name, len(after), err)
		}
		must(t, os.RemoveAll(Folder(d.Path())))
		if found, err := Newest(d.Path(), store.Any); err == nil {
			t.Errorf("%s: %s", name, found)
		}
	}
}

// Two computers, each with a thuky.db, may share a stick. Neither uses or
// rotates out the other's backups.
func TestSecondLocation_IsSharedByTwoComputers(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "usb")
	must(t, os.Mkdir(folder, 0o700))
	var both [2]*Keeper
	for i := range both {
		d := NewKeeper(newStore(t))
		appendAll(t, d.Store, "m", makeChain(meeting.Event{}, 3, strconv.Itoa(i)))
		must(t, d.SaveSetting(SecondLocation, []byte(folder)))
		must(t, d.Backup(Placing))
		both[i] = d
	}
	first := both[0]
	all, err := filepath.Glob(filepath.Join(folder, "*.db"))
	must(t, err)
	for i := range backupsPerReason + 1 { // the second computer makes many later backups
		must(t, both[1].SaveSetting("n", []byte{byte(i)}))
		s := both[1].Store
		_, err := backUpToSecondLocation(s, s, folder, Placing, morning.AddDate(90, 0, i), backupsPerReason)
		must(t, err)
	}
	found := 0
	for _, path := range all {
		b, err := store.OpenReadOnly(path)
		if err == nil && sameHead(t, b, first.Store) {
			found++
		}
		if err == nil {
			must(t, b.Close())
		}
	}
	if found != 1 {
		t.Errorf("%d of the first computer's backups remain", found)
	}
	must(t, first.Append("m", makeChain(meeting.Event{}, 4, "0")[3]))
	must(t, os.RemoveAll(Folder(first.Path())))
	overwriteDatabase(t, first.Store, nil)
	if err := first.SaveSetting("n", nil); !errors.Is(err, fault.ErrMoved) || errors.As(err, new(*RescueError)) {
		t.Errorf("%v", err)
	}
	must(t, first.Aside())
	newest, err := Newest(first.Path(), store.Any)
	must(t, err)
	b, err := store.OpenReadOnly(newest)
	must(t, err)
	checkRecord(t, b, "m", makeChain(meeting.Event{}, 4, "0"))
	must(t, b.Close())
	must(t, first.Close())
	must(t, os.RemoveAll(Folder(first.Path())))
	must(t, os.Remove(first.Path()))
	_, err = store.OpenWith(first.Path(), store.Options{ReadOnly: true, Newest: Newest})
	checkError(t, err, fault.ErrNoDatabase)
	newest, backupErr := Newest(first.Path(), store.Any)
	must(t, backupErr)
	if !strings.Contains(err.Error(), newest) {
		t.Errorf("%v does not name %s", err, newest)
	}
	b, err = store.OpenReadOnly(newest)
	must(t, err)
	checkRecord(t, b, "m", makeChain(meeting.Event{}, 4, "0"))
	must(t, b.Close())
}

func sameHead(t *testing.T, a, b *store.Store) bool {
	t.Helper()
	headA, err := a.Head("m")
	must(t, err)
	headB, err := b.Head("m")
	must(t, err)
	return headA.Hash == headB.Hash
}

// If the local backups are lost or older, the second location supplies the
// backup for a damaged or missing database.
func TestNewest_SearchesSecondLocation(t *testing.T) {
	t.Parallel()
	for name, lose := range map[string]func(path string) error{
		"damaged": func(path string) error { return os.WriteFile(path, make([]byte, 1<<16), 0o600) },
		"empty":   func(path string) error { return os.Truncate(path, 0) },
		"gone":    os.Remove,
		"corrupt": clearMetaPages,
	} {
		for _, localState := range []string{"lost", "empty", "older"} {
			d, folder := newKeeperWithSecondLocation(t)
			localFolder := Folder(d.Path())
			if localState == "older" {
				all := mustListBackups(t, localSeries(d.Path()))
				must(t, os.Rename(all[0].path, strings.Replace(all[0].path, all[0].timestamp, "20200101T000000", 1)))
			} else {
				must(t, os.RemoveAll(localFolder))
			}
			if localState == "empty" {
				must(t, os.Mkdir(localFolder, 0o700))
			}
			must(t, d.Close())
			must(t, lose(d.Path()))
			want := mustListBackups(t, secondSeries(d.Store, folder))[0].path
			if got, err := Newest(d.Path(), store.Any); err != nil || got != want {
				t.Fatalf("%s, %s: %q, %v", name, localState, got, err)
			}
			_, err := store.OpenWith(d.Path(), store.Options{ReadOnly: true, Newest: Newest})
			if messages, _ := lang.Sentence(Rescue(err)); !strings.Contains(messages[lang.English], "backup "+want) {
				t.Errorf("%s, %s: %s", name, localState, messages)
			}
		}
	}
}

// clearMetaPages zeroes both meta pages of a database.
func clearMetaPages(path string) error {
	b, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	clear(b[:2*os.Getpagesize()])
	return os.WriteFile(path, b, 0o600)
}

// The copy of the program on the stick is replaced if it differs.
func TestCopyIfDifferent_ReplacesChangedProgram(t *testing.T) {
	source, target := filepath.Join(t.TempDir(), "thuky"), filepath.Join(t.TempDir(), "thuky.exe")
	for _, step := range []struct{ program, want string }{{"old", "old"}, {"new", "new"}, {"newer", "newer"}} {
		writeFile(t, source, []byte(step.program))
		must(t, copyIfDifferent(source, target))
		if got := string(fixture.Read(t, target)); got != step.want {
			t.Errorf("the copy holds %q, want %q", got, step.want)
		}
	}
}

// Backup copies to the second location itself, until the first call of Aside
// takes that over.
func TestBackup_CopiesToSecondLocationUntilAsideIsCalled(t *testing.T) {
	t.Parallel()
	d, folder := newKeeperWithSecondLocation(t)
	for i, c := range []struct {
		do   func() error
		more int
	}{
		{func() error { return d.Backup("declared") }, 1},
		{d.Aside, 0},
		{func() error { return d.Backup("closing") }, 0},
		{d.Aside, 1},
	} {
		before := len(mustListBackups(t, secondSeries(d.Store, folder)))
		must(t, d.SaveSetting("step", []byte{byte(i)})) // an unchanged database gets no new backup
		must(t, c.do())
		if more := len(mustListBackups(t, secondSeries(d.Store, folder))) - before; more != c.more {
			t.Errorf("step %d added %d backups to the second location, want %d", i, more, c.more)
		}
	}
}
