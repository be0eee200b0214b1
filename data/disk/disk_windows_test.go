package disk

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"golang.org/x/sys/windows"
)

// openLikeWord opens a file as Word does, so that other programs can neither
// rename nor remove it.
func openLikeWord(t *testing.T, path string) (release func()) {
	t.Helper()
	name, err := windows.UTF16PtrFromString(path)
	if err != nil {
		t.Fatal(err)
	}
	h, err := windows.CreateFile(name, windows.GENERIC_READ, windows.FILE_SHARE_READ, nil, windows.OPEN_EXISTING, 0, 0)
	if err != nil {
		t.Fatal(err)
	}
	return func() { _ = windows.CloseHandle(h) }
}

func TestRenameAndRemove_WaitForOtherProgram(t *testing.T) {
	dir := t.TempDir()
	from, to := filepath.Join(dir, "new"), filepath.Join(dir, "old")
	err := errors.Join(os.WriteFile(from, []byte("new"), 0o600), os.WriteFile(to, []byte("old"), 0o600))
	if err != nil {
		t.Fatal(err)
	}
	for _, op := range []func() error{func() error { return Rename(from, to) }, func() error { return Remove(to) }} {
		release := openLikeWord(t, to)
		begin := time.Now()
		time.AfterFunc(300*time.Millisecond, release)
		if err := op(); err != nil || time.Since(begin) < 300*time.Millisecond {
			t.Errorf("%v after %v", err, time.Since(begin))
		}
	}
}
