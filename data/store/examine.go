package store

import (
	"bytes"
	"errors"
	"io"
	"os"
	"time"

	"thuky/data/fault"
	"thuky/data/pages"
	"thuky/data/regular"
)

// A fileStatus describes a file that bbolt can safely open.
type fileStatus struct {
	schema   uint64 // the schema version, or 0 if there is none
	empty    bool   // the database has no buckets, and so no schema
	blank    bool   // the file has zero length
	lostMeta bool   // one of the two meta pages is unreadable
}

// examineFile checks, under a shared lock, that bbolt can safely open the file
// at path. It returns the errors that Open documents. It never panics, whatever
// the file contains. The duration limits how long it waits for the lock.
func examineFile(path string, wait time.Duration) (status fileStatus, err error) {
	f, err := regular.Open(path)
	if err != nil {
		return fileStatus{}, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	if err := waitForLock(f, path, wait); err != nil {
		return fileStatus{}, err
	}
	info, err := f.Stat()
	if err != nil {
		return fileStatus{}, err
	}
	status, err = examinePages(f, info.Size())
	if err != nil && !errors.Is(err, fault.ErrNotDatabase) {
		return fileStatus{}, &fault.Error{Kind: fault.ErrDamaged, Path: path, Cause: err}
	} else if err != nil {
		return fileStatus{}, &fault.Error{Kind: fault.ErrNotDatabase, Path: path}
	}
	return status, nil
}

// waitForLock takes a shared lock on f. It returns fault.ErrInUse if a writer
// still holds the lock after the given duration.
func waitForLock(f *os.File, path string, wait time.Duration) error {
	for deadline := time.Now().Add(wait); ; time.Sleep(20 * time.Millisecond) {
		locked, err := tryLock(f)
		if locked || err != nil {
			return err
		}
		if time.Now().After(deadline) {
			return &fault.Error{Kind: fault.ErrInUse, Path: path}
		}
	}
}

// examinePages checks every page of a database and reads its schema version, before
// bbolt is allowed to open it. Any error other than fault.ErrNotDatabase
// describes corruption.
func examinePages(r io.ReaderAt, size int64) (fileStatus, error) {
	status := fileStatus{empty: true, blank: size == 0}
	if status.blank {
		return status, nil
	}
	var schemaErr, err error
	status.lostMeta, err = pages.Check(r, size, func(bucket string, e pages.Element) {
		status.empty = false
		if bucket == string(programBucket) && bytes.Equal(e.Key, schemaKey) {
			status.schema, schemaErr = parseSchemaVersion(e.Value)
		}
	})
	return status, errors.Join(err, schemaErr)
}
