package backup

import (
	"encoding/binary"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/bbolt"

	"thuky/data/demo"
	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/data/store"
	"thuky/meeting"
)

// newKeeperWithTwoMeetings returns a database with the meetings "old", for
// tests to delete, and "other". Each has a draft.
func newKeeperWithTwoMeetings(t *testing.T, fault func(committed bool) error) (d *Keeper, old, other []meeting.Event) {
	t.Helper()
	s, err := store.OpenWith(filepath.Join(t.TempDir(), "thuky.db"), store.Options{Create: true, Fault: fault})
	must(t, err)
	t.Cleanup(func() { must(t, s.Close()) })
	old, err = demo.Finished()
	must(t, err)
	other = makeChain(meeting.Event{}, 40, "other")
	must(t, s.Import("old", old))
	must(t, s.Import("other", other))
	must(t, s.SaveDraft("old", "place", []byte("7")))
	must(t, s.SaveDraft("other", "place", []byte("2")))
	return NewKeeper(s), old, other
}

// checkOtherUnchanged checks that the meeting "other" and its draft are intact.
func checkOtherUnchanged(t *testing.T, d *Keeper, other []meeting.Event) {
	t.Helper()
	checkRecord(t, d.Store, "other", other)
	if v, err := d.Draft("other", "place"); err != nil || string(v) != "2" {
		t.Errorf("the other meeting's draft is %q, %v", v, err)
	}
}

func TestDelete_LeavesMeetingInBackup(t *testing.T) {
	t.Parallel()
	d, old, other := newKeeperWithTwoMeetings(t, nil)
	must(t, d.Backup("opening")) // the deletion makes its own backup even so
	backup, err := d.Delete("old")
	must(t, err)
	if !strings.HasSuffix(backup, "-deleting.db") {
		t.Errorf("the backup is %s", backup)
	}
	must(t, d.Reopen())
	_, err = d.Events("old")
	checkError(t, err, fault.ErrNoMeeting)
	if v, err := d.Draft("old", "place"); err != nil || v != nil {
		t.Errorf("its draft is left: %q, %v", v, err)
	}
	checkOtherUnchanged(t, d, other)
	_, err = d.Delete("old")
	checkError(t, err, fault.ErrNoMeeting)

	// The meeting can be restored from the backup, as the screen promises.
	b, err := store.OpenReadOnly(backup)
	must(t, err)
	checkRecord(t, b, "old", old)
	checkRecord(t, b, "other", other)
	must(t, b.Close())
	must(t, d.Import("old", old))
	checkRecord(t, d.Store, "old", old)
	checkOtherUnchanged(t, d, other)
}

func TestDelete_FailsWithoutBackup(t *testing.T) {
	t.Parallel()
	d, old, other := newKeeperWithTwoMeetings(t, nil)
	writeFile(t, Folder(d.Path()), []byte("a file where the folder is to be"))
	backup, err := d.Delete("old")
	if err == nil || backup != "" {
		t.Errorf("%q, %v", backup, err)
	}
	checkRecord(t, d.Store, "old", old)
	checkOtherUnchanged(t, d, other)
}

// A deletion that fails before the commit has no effect. One that fails after
// it counts as a success.
func TestDelete_HandlesFailedSave(t *testing.T) {
	t.Parallel()
	for _, afterCommit := range []bool{false, true} {
		armed := false
		d, old, other := newKeeperWithTwoMeetings(t, func(committed bool) error {
			if armed && committed == afterCommit {
				armed = false
				return errors.New("the disk does not answer")
			}
			return nil
		})
		armed = true
		backup, err := d.Delete("old")
		if afterCommit != (err == nil) || afterCommit != (backup != "") {
			t.Errorf("landed %t: %q, %v", afterCommit, backup, err)
		}
		if ids, err := d.IDs(); err != nil || slices.Contains(ids, "old") == afterCommit {
			t.Errorf("landed %t: %q, %v", afterCommit, ids, err)
		}
		if !afterCommit {
			checkRecord(t, d.Store, "old", old)
		}
		checkOtherUnchanged(t, d, other)
	}
}

func TestDelete_IgnoresMissingSecondLocation(t *testing.T) {
	t.Parallel()
	d, _, other := newKeeperWithTwoMeetings(t, nil)
	must(t, d.SaveSetting(SecondLocation, []byte(filepath.Join(t.TempDir(), "stick", "thuky"))))
	backup, err := d.Delete("old")
	if backup == "" || err != nil {
		t.Errorf("%q, %v", backup, err)
	}
	checkError(t, d.Aside(), fault.ErrAway)
	_, err = d.Events("old")
	checkError(t, err, fault.ErrNoMeeting)
	checkOtherUnchanged(t, d, other)

	d, _, _ = newKeeperWithTwoMeetings(t, nil)
	stick := t.TempDir()
	must(t, d.SaveSetting(SecondLocation, []byte(stick)))
	must(t, d.Backup(Placing))
	_, err = d.Delete("old")
	must(t, errors.Join(err, d.Aside()))
	there, err := listBackups(secondSeries(d.Store, stick))
	if err != nil || len(there) != 2 || there[1].reason != reasonDeleting {
		t.Errorf("in the second place: %v, %v", there, err)
	}
}

// editDatabaseFile closes the database, changes it with bbolt and reopens it.
func editDatabaseFile(t *testing.T, d *Keeper, change func(*bbolt.Tx) error) {
	t.Helper()
	must(t, d.Close())
	db, err := bbolt.Open(d.Path(), 0o600, nil)
	must(t, err)
	must(t, errors.Join(db.Update(change), db.Close()))
	must(t, d.Reopen())
}

func TestDelete_RefusesDamagedRecord(t *testing.T) {
	t.Parallel()
	d, _, other := newKeeperWithTwoMeetings(t, nil)
	editDatabaseFile(t, d, func(tx *bbolt.Tx) error {
		return tx.Bucket([]byte("log/old")).Delete(binary.BigEndian.AppendUint64(nil, 7))
	})
	backup, err := d.Delete("old")
	if backup != "" || !errors.Is(err, fault.ErrDamaged) {
		t.Errorf("%q, %v", backup, err)
	}
	if ids, err := d.IDs(); err != nil || len(ids) != 2 {
		t.Errorf("%q, %v", ids, err)
	}
	checkOtherUnchanged(t, d, other)
}

// Backups made for deletions are displaced only by later deletions, not by
// backups made for other reasons.
func TestDelete_RotatesItsBackupsSeparately(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	d, _, _ := newKeeperWithTwoMeetings(t, nil)
	first, err := d.Delete("old")
	must(t, err)
	for i, e := range makeChain(meeting.Event{}, backupsPerReason+5, "third") {
		must(t, d.Append("third", e))
		must(t, d.Backup("opening"))
		if _, err := os.Stat(first); err != nil {
			t.Fatalf("after %d more it is gone: %v", i+1, err)
		}
	}
	for range backupsPerReason {
		must(t, d.Import("more", makeChain(meeting.Event{}, 3, "more")))
		_, err := d.Delete("more")
		must(t, err)
	}
	if _, err := os.Stat(first); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("%d deletions later it is still there: %v", backupsPerReason, err)
	}
}
