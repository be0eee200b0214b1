package archive

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"thuky/data/fault"
	"thuky/meeting"
)

func TestWriteFile_ReplacesOnlyOlderCopy(t *testing.T) {
	dir := t.TempDir()
	events := makeChain(meeting.Event{}, 10, "")
	path := filepath.Join(dir, "m.jsonl")
	must(t, WriteFile(path, "m", events[:5]))
	must(t, WriteFile(path, "m", events))
	must(t, WriteFile(path, "m", events))
	notes, damaged := filepath.Join(dir, "notes.txt"), filepath.Join(dir, "damaged.jsonl")
	writeFile(t, notes, []byte("mine"))
	writeFile(t, damaged, readFile(t, path)[:300])
	for name, c := range map[string]struct {
		path, id string
		events   []meeting.Event
		kinds    []error
	}{
		"less than is there": {path, "m", events[:9], []error{fault.ErrOccupied, fault.ErrConflict}},
		"another record":     {path, "m", makeChain(meeting.Event{}, 20, "other"), []error{fault.ErrOccupied, fault.ErrConflict}},
		"another meeting":    {path, "n", events, []error{fault.ErrOccupied, fault.ErrConflict}},
		"a note":             {notes, "m", events, []error{fault.ErrOccupied, fault.ErrNotArchive}},
		"a damaged archive":  {damaged, "m", events, []error{fault.ErrOccupied, fault.ErrDamaged}},
		"a folder":           {dir, "m", events, []error{fault.ErrOccupied}},
		"no folder":          {filepath.Join(dir, "usb", "m.jsonl"), "m", events, []error{fault.ErrNoFolder}},
		"a file for folder":  {filepath.Join(notes, "m.jsonl"), "m", events, []error{fault.ErrNoFolder}},
	} {
		before, _ := os.ReadFile(c.path)
		err := WriteFile(c.path, c.id, c.events)
		for _, kind := range c.kinds {
			if !errors.Is(err, kind) || !fault.Misused(err) {
				t.Errorf("%s: got %v, want %v", name, err, kind)
			}
		}
		if after, _ := os.ReadFile(c.path); !bytes.Equal(before, after) {
			t.Errorf("%s was changed", name)
		}
	}
	if names, err := os.ReadDir(dir); err != nil || len(names) != 3 {
		t.Errorf("left behind: %v, %v", names, err)
	}
}

func TestNamesFile_DistinguishesFilesFromMeetings(t *testing.T) {
	dir := t.TempDir()
	writeFile(t, filepath.Join(dir, "2020"), []byte("x"))
	must(t, os.Mkdir(filepath.Join(dir, "demo"), 0o700))
	t.Chdir(dir)
	for query, want := range map[string]bool{
		"": false, "2020": true, "demo": false, "demo-2020": false, "giao ước": false, "m.jsonl": true, "M.JSONL": true,
		filepath.Join("a", "b"): true,
	} {
		if NamesFile(query) != want {
			t.Errorf("%q: %v", query, !want)
		}
	}
}
