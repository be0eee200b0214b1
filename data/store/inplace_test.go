package store

import (
	"os"
	"path/filepath"
	"testing"

	"thuky/data/fault"
	"thuky/meeting"
)

// Saves fail while the file is away from its path, and work again once it is
// back.
func TestStore_RefusesWritesToMovedFile(t *testing.T) {
	skipOnWindows(t, "an open file cannot be renamed")
	s := newStore(t)
	events := makeChain(meeting.Event{}, 3, "")
	must(t, s.Append("m", events[0]))
	away := s.Path() + ".away"
	must(t, os.Rename(s.Path(), away))
	checkError(t, s.Append("m", events[1]), fault.ErrMoved)
	checkError(t, s.InPlace(), fault.ErrMoved)
	checkError(t, s.SaveDraft("m", "note/a", []byte("x")), fault.ErrMoved)

	other := openAt(t, s.Path()) // a different file at the same path
	checkError(t, s.Append("m", events[1]), fault.ErrMoved)
	must(t, other.Close())
	if got, err := s.Events("m"); err != nil || len(got) != 1 { // reads and backups still work
		t.Errorf("%d events, %v", len(got), err)
	}
	copied := filepath.Join(t.TempDir(), "b.db")
	must(t, BackupFile(s, copied))
	checkRecord(t, openAt(t, copied), "m", events[:1])

	must(t, os.Rename(away, s.Path()))
	must(t, s.InPlace())
	must(t, s.Append("m", events[1]))
}
