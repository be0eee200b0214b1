package data

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"

	"thuky/data/archive"
	"thuky/data/fault"
	"thuky/data/live"
	"thuky/data/store"
	"thuky/meeting"
)

func TestOpenSource_ReadsEmptyFileAsNoMeetings(t *testing.T) {
	path := filepath.Join(t.TempDir(), "empty.db")
	writeFile(t, path, nil)
	_, err := openReadOnly(path)
	checkError(t, err, fault.ErrNoDatabase)
	from, closer, err := live.OpenSource(path)
	must(t, err)
	if list, err := List(from); err != nil || list == nil || len(list) > 0 || from.Path() != path {
		t.Errorf("%v, %v in %s", list, err, from.Path())
	}
	if value, err := from.Setting("language"); value != nil || err != nil {
		t.Errorf("%q, %v", value, err)
	}
	_, err = from.Events("m")
	checkError(t, err, fault.ErrNoMeeting)
	_, err = Find(from, "")
	for what, err := range map[string]error{
		"the only meeting": err,
		"a backup":         store.BackupFile(from, path+".backup"),
		"a verification":   VerifyIn(from, "", func(archive.Verified) error { return nil }),
	} {
		if !errors.Is(err, fault.ErrNoMeeting) || !fault.Misused(err) {
			t.Errorf("%s: %v", what, err)
		}
	}
	if names, err := os.ReadDir(filepath.Dir(path)); err != nil || len(names) != 1 {
		t.Errorf("left behind: %v, %v", names, err)
	}
	must(t, closer.Close())
	if got := readFile(t, path); len(got) > 0 {
		t.Errorf("%d bytes were written", len(got))
	}
	// After being read, the file can still become a database.
	events := makeChain(meeting.Event{}, 2, "")
	appendAll(t, openAt(t, path), "m", events)
}

// A bbolt file without this program's buckets also counts as empty.
func TestOpenSource_ReadsBareDatabaseAsNoMeetings(t *testing.T) {
	path := filepath.Join(t.TempDir(), "bare.db")
	db, err := bbolt.Open(path, 0o600, nil)
	must(t, err)
	must(t, db.Close())
	before := readFile(t, path)
	from, closer, err := live.OpenSource(path)
	must(t, err)
	if list, err := List(from); err != nil || len(list) > 0 {
		t.Errorf("%v, %v", list, err)
	}
	must(t, closer.Close())
	if !bytes.Equal(readFile(t, path), before) {
		t.Error("reading changed it")
	}
}

func TestOpen_RejectsFileOfZeros(t *testing.T) {
	for _, size := range []int{1, 4095, 4096, 8192, 1 << 16} {
		path := filepath.Join(t.TempDir(), "zeros.db")
		writeFile(t, path, make([]byte, size))
		_, _, err := live.OpenSource(path)
		checkError(t, err, fault.ErrNotDatabase)
		_, err = Open(path)
		checkError(t, err, fault.ErrNotDatabase)
		if got := readFile(t, path); !bytes.Equal(got, make([]byte, size)) {
			t.Errorf("%d zeros have become %d bytes", size, len(got))
		}
	}
}
