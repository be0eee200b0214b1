package store

import (
	"errors"
	"os"

	"golang.org/x/sys/windows"
)

const lastByte = 1<<32 - 1 // both halves of the offset that bbolt locks

// tryLock tries to take bbolt's file lock in shared mode, without waiting.
// Closing f releases the lock.
func tryLock(f *os.File) (locked bool, err error) {
	const flags = windows.LOCKFILE_FAIL_IMMEDIATELY
	err = windows.LockFileEx(windows.Handle(f.Fd()), flags, 0, 1, 0,
		&windows.Overlapped{Offset: lastByte, OffsetHigh: lastByte})
	if errors.Is(err, windows.ERROR_LOCK_VIOLATION) {
		return false, nil
	}
	return err == nil, err
}

// unlock releases the lock on a file that is about to be closed. A remaining
// memory mapping would otherwise keep it locked.
func unlock(f *os.File) error {
	return windows.UnlockFileEx(windows.Handle(f.Fd()), 0, 1, 0,
		&windows.Overlapped{Offset: lastByte, OffsetHigh: lastByte})
}
