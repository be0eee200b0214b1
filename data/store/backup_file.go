package store

import (
	"errors"
	"fmt"
	"io/fs"
	"os"

	"thuky/data/disk"
	"thuky/data/fault"
	"thuky/data/regular"
)

// BackupFile writes a backup of a database to path, with mode 0600. It writes a
// temporary file, syncs it and checks every page before renaming it, so path
// holds either a complete backup or its previous contents.
//
// An existing file is replaced only if nothing would be lost. It must be empty,
// or a database that is not in use and whose events are all in the new backup.
// Otherwise the error is fault.ErrInUse, ErrItself if path is the source
// database, or ErrOccupied, which wraps the cause. A missing folder gives
// fault.ErrNoFolder, and a full disk fault.ErrFull.
func BackupFile(from Source, path string) error {
	if err := disk.CheckFolder(path); err != nil {
		return err
	}
	if err := checkReplaceable(from, path); err != nil {
		return err
	}
	return fault.Writing(path, disk.Write(path, func(f *os.File) error {
		if err := from.Backup(f); err != nil {
			return err
		}
		info, err := f.Stat()
		if err != nil {
			return err
		}
		_, err = examinePages(f, info.Size())
		return err
	}, disk.Rename))
}

// checkReplaceable returns an error if the file at path must not be replaced by
// a backup of the given database.
func checkReplaceable(from Source, path string) (err error) {
	info, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fault.Writing(path, err)
	}
	if sourceInfo, err := os.Stat(from.Path()); err == nil && os.SameFile(sourceInfo, info) {
		return &fault.Error{Kind: fault.ErrItself, Path: path}
	}
	if regular.IsFile(info.Mode()) && info.Size() == 0 {
		return nil
	}
	old, err := OpenReadOnly(path)
	if err != nil {
		return fault.Occupied(path, err)
	}
	defer func() { err = errors.Join(err, old.Close()) }()
	ids, err := old.IDs()
	if err != nil {
		return fault.Occupied(path, err)
	}
	for _, id := range ids {
		if err := Contains(from, old, id); err != nil {
			return fault.Occupied(path, &fault.Error{Kind: fault.ErrConflict, Path: path, Meeting: id, Cause: err})
		}
	}
	return nil
}

// Contains returns an error unless the first database has every event that the
// second has for the meeting id.
func Contains(from Source, old *Store, id string) error {
	oldEvents, err := old.Events(id)
	if err != nil {
		return err
	}
	newEvents, err := from.Events(id)
	if err != nil {
		return err
	}
	if n := len(oldEvents); n > len(newEvents) || newEvents[n-1].Hash != oldEvents[n-1].Hash {
		return fmt.Errorf("it holds %d events of its own", n)
	}
	return nil
}
