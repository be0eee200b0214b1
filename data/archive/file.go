package archive

import (
	"archive/zip"
	"errors"
	"os"

	"thuky/data/disk"
	"thuky/data/fault"
	"thuky/data/regular"
	"thuky/meeting"
)

// WriteFile atomically writes the archive of a meeting to path. It replaces an
// existing file only if that is an archive of the same meeting, and the new
// archive has all of its events. Otherwise it returns fault.ErrOccupied.
func WriteFile(path, id string, events []meeting.Event) error {
	if err := disk.CheckFolder(path); err != nil {
		return err
	}
	if err := checkReplaceable(path, id, events); err != nil {
		return err
	}
	return fault.Writing(path, disk.Write(path, Archive{ID: id, Events: events}.File, disk.Rename))
}

// checkReplaceable returns an error if writing the given events to path would
// destroy data. The file must be missing, or be a plain archive of the same
// meeting that has no other events.
func checkReplaceable(path, id string, events []meeting.Event) error {
	old, packed, err := readArchiveFile(path)
	if packed { // the other files in the ZIP would be lost
		err = &fault.Error{Kind: fault.ErrConflict, Path: path, Meeting: old.ID}
	}
	switch {
	case errors.Is(err, fault.ErrNoFile):
		return nil
	case err == nil && !old.isPrefixOf(id, events):
		err = &fault.Error{Kind: fault.ErrConflict, Path: path, Meeting: old.ID}
	}
	return fault.Occupied(path, err)
}

// isPrefixOf reports whether a is an archive of the meeting id, has no missing
// events, and matches the start of the given events. a must have at least one
// event.
func (a Archive) isPrefixOf(id string, events []meeting.Event) bool {
	n := len(a.Events)
	if a.ID != id || a.Gaps != nil || n > len(events) {
		return false
	}
	return a.Events[n-1].Hash == events[n-1].Hash
}

// Packed is the name of the archive within a ZIP file, such as a handover file.
const Packed = "meeting.jsonl"

// ReadFile reads the archive at path, which may also be a ZIP file that
// contains one under the name [Packed]. Its errors name the file.
func ReadFile(path string) (Archive, error) {
	a, _, err := readArchiveFile(path)
	return a, err
}

// readArchiveFile reads the archive at path, for ReadFile. It also reports
// whether the archive was inside a ZIP file.
func readArchiveFile(path string) (a Archive, packed bool, err error) {
	f, err := regular.Open(path)
	if err != nil {
		return Archive{}, false, fault.Reading(path, err, fault.ErrNotArchive)
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	a, packed, err = readPlainOrZip(f)
	if fault.IsUnavailable(err) { // a file that is only online opens, and then fails
		return Archive{}, packed, fault.Reading(path, err, nil)
	}
	if faultErr, ok := errors.AsType[*fault.Error](err); ok && faultErr.Path == "" {
		faultErr.Path = path
	}
	return a, packed, err
}

// readPlainOrZip reads an archive from f, or from within f if it is a ZIP file.
func readPlainOrZip(f *os.File) (a Archive, packed bool, err error) {
	info, err := f.Stat()
	if err != nil {
		return Archive{}, false, err
	}
	z, err := zip.NewReader(f, info.Size())
	if err != nil { // not a ZIP; the attempt did not move the file offset
		a, err = Read(f)
		return a, false, err
	}
	r, err := z.Open(Packed)
	if err != nil {
		return Archive{}, true, &fault.Error{Kind: fault.ErrNotArchive, Cause: err}
	}
	defer func() { err = errors.Join(err, r.Close()) }()
	a, err = Read(r)
	return a, true, err
}
