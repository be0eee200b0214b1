//go:build unix

package data

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"thuky/data/archive"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/export"
	"thuky/data/fault"
	"thuky/data/live"
	"thuky/data/place"
	"thuky/data/store"
	"thuky/meeting/seeded"
)

// Everything that the program writes is private, even with a umask of 0.
// Folders have mode 0700, and files and the socket 0600.
func TestPermissions_EveryFileIsPrivate(t *testing.T) {
	oldUmask := syscall.Umask(0) // safe, because this test is not parallel
	t.Cleanup(func() { syscall.Umask(oldUmask) })
	home, err := os.MkdirTemp("", "th") // t.TempDir is too long for a socket path
	must(t, err)
	t.Cleanup(func() { must(t, os.RemoveAll(home)) })
	t.Setenv("XDG_RUNTIME_DIR", filepath.Join(home, "run"))
	events, err := demo.Finished()
	must(t, err)
	path := filepath.Join(home, "share", "thuky", "thuky.db")

	s, err := Open(path)
	must(t, err)
	srv, err := live.Serve(s)
	must(t, err)
	defer func() { must(t, srv.Close()) }()
	must(t, s.Import(demo.ID, events))
	must(t, os.MkdirAll(filepath.Join(home, "stick", "thuky"), 0o700))
	must(t, s.SaveSetting(backup.SecondLocation, []byte(filepath.Join(home, "stick", "thuky"))))
	be := Backend{Keeper: backup.NewKeeper(s), Out: filepath.Join(home, "Documents")}
	must(t, be.Backup(backup.Placing))
	m, err := Fold(s, demo.ID)
	must(t, err)
	documents := []string{"minutes", "signin"}
	if seeded.Exhaustive() {
		documents = nil // all of them
	}
	_, err = be.Export(m, documents, nil, func(int, int) {})
	must(t, err)
	_, _, err = export.Office{}.Meeting(m, filepath.Join(home, "papers", "of", "2020"), documents, nil, nil)
	must(t, err)
	t.Setenv("HOME", filepath.Join(home, "chosen")) // inside the folder that is checked below
	must(t, place.Preferences{Lang: "en"}.Save())
	must(t, store.BackupFile(s, filepath.Join(home, "b.db")))
	must(t, archive.WriteFile(filepath.Join(home, "m.jsonl"), demo.ID, events))
	_, err = Restore(filepath.Join(home, "restored", "thuky.db"), filepath.Join(home, "m.jsonl"))
	must(t, err)
	crash := ReportFault(path, time.Now(), "1.0", fs.ErrInvalid, nil)
	if !strings.Contains(crash.Error(), "send the file ") {
		t.Errorf("no report: %v", crash)
	}
	must(t, s.Close())
	rescue, ok := errors.AsType[*backup.RescueError](backup.Rescue(fault.Damaged(path, "as far as this test goes")))
	if !ok || len(rescue.Archives) != 1 {
		t.Errorf("rescued: %v", rescue)
	}

	kinds := map[string]int{}
	must(t, filepath.WalkDir(home, func(file string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := entry.Info()
		if err != nil {
			return err
		}
		want := fs.FileMode(0o600)
		if entry.IsDir() {
			want = 0o700
		}
		if info.Mode().Perm() != want {
			t.Errorf("%s is %v, not %v", strings.TrimPrefix(file, home), info.Mode().Perm(), want)
		}
		kinds[filepath.Ext(file)]++
		return nil
	}))
	for _, kind := range []string{".db", ".jsonl", ".docx", ".md", ".txt", ".sock"} {
		if kinds[kind] == 0 {
			t.Errorf("no %s was written: %v", kind, kinds)
		}
	}
	if kinds[".db"] != 5 || kinds[".jsonl"] != 2 {
		t.Errorf("some expected files are missing: %v", kinds)
	}
}
