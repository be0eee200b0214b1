package data

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"thuky/data/archive"
	"thuky/data/demo"
	"thuky/data/export"
	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/data/store"
	"thuky/meeting"
)

// This fills a real file system, if the test may mount one. In package store,
// TestReopen_RecoversFromFailedSave covers injected failures.
func TestFullDisk_LosesNoEvent(t *testing.T) {
	disk := t.TempDir()
	if err := syscall.Mount("tmpfs", disk, "tmpfs", 0, "size=1m"); err != nil {
		t.Skipf("no disk to fill: %v", err)
	}
	t.Cleanup(func() { must(t, syscall.Unmount(disk, 0)) })
	s, err := Open(filepath.Join(disk, "thuky.db"))
	must(t, err)
	defer func() { must(t, s.Close()) }()
	var saved []meeting.Event
	next := makeChain(meeting.Event{}, 1, "")[0]
	for range 100_000 {
		if err = s.Append("m", next); err != nil {
			break
		}
		saved = append(saved, next)
		next = makeChain(next, 1, "")[0]
	}
	checkError(t, err, fault.ErrFull)
	must(t, s.Reopen())
	checkRecord(t, s, "m", saved)
	// The record is still readable, and further saves fail with a clear error.
	for range 3 {
		if err := s.Append("m", next); err != nil {
			checkError(t, err, fault.ErrFull)
			must(t, s.Reopen())
		}
	}
	if err := store.BackupFile(s, filepath.Join(disk, "backup.db")); !errors.Is(err, fault.ErrFull) {
		t.Errorf("a backup onto the full disk: %v", err)
	}
	if names, err := os.ReadDir(disk); err != nil || len(names) != 1 {
		t.Errorf("left on the full disk: %v, %v", names, err)
	}
	must(t, syscall.Mount("tmpfs", disk, "tmpfs", syscall.MS_REMOUNT, "size=8m"))
	must(t, s.Append("m", next))
	events, err := s.Events("m")
	must(t, err)
	if !sameEvents(events[:len(saved)], saved) {
		t.Error("what was saved before has changed")
	}
}

// If the destination is full or write-protected, every export advises another
// location.
func TestExport_AdvisesAnotherLocationOnUnwritableDisk(t *testing.T) {
	disk := t.TempDir()
	if err := syscall.Mount("tmpfs", disk, "tmpfs", 0, "size=4k"); err != nil {
		t.Skipf("no disk to fill: %v", err)
	}
	t.Cleanup(func() { must(t, syscall.Unmount(disk, 0)) })
	planned, err := demo.Planned()
	must(t, err)
	s := newStore(t)
	must(t, s.Import(demo.ID, planned))
	m, err := Fold(s, demo.ID)
	must(t, err)
	long := makeChain(meeting.Event{}, 500, "")
	writeAll := func() {
		t.Helper()
		file, copied := filepath.Join(disk, "m.jsonl"), filepath.Join(disk, "b.db")
		fixture.Advised(t, archive.WriteFile(file, "m", long), file)
		fixture.Advised(t, store.BackupFile(s, copied), copied)
		_, _, err := export.Office{}.Meeting(m, disk, nil, []string{"docx"}, nil)
		fixture.Advised(t, err, disk)
	}
	writeAll()
	must(t, syscall.Mount("tmpfs", disk, "tmpfs", syscall.MS_REMOUNT|syscall.MS_RDONLY, ""))
	writeAll()
}

func TestOpen_ReportsReadOnlyMedium(t *testing.T) {
	disk := t.TempDir()
	if err := syscall.Mount("tmpfs", disk, "tmpfs", 0, "size=4m"); err != nil {
		t.Skipf("no medium to write-protect: %v", err)
	}
	t.Cleanup(func() { must(t, syscall.Unmount(disk, 0)) })
	path := filepath.Join(disk, "thuky.db")
	s, err := Open(path)
	must(t, err)
	events := makeChain(meeting.Event{}, 3, "")
	appendAll(t, s, "m", events)
	must(t, s.Close())
	must(t, syscall.Mount("tmpfs", disk, "tmpfs", syscall.MS_REMOUNT|syscall.MS_RDONLY, ""))
	_, err = Open(path)
	checkError(t, err, fault.ErrReadOnly)
	_, err = Open(filepath.Join(disk, "new", "thuky.db"))
	checkError(t, err, fault.ErrReadOnly)
	r, err := openReadOnly(path)
	must(t, err)
	checkRecord(t, r, "m", events)
	must(t, r.Close())
}
