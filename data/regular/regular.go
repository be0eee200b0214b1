// Package regular opens files whose paths come from the user. [Open] rejects
// anything but a regular file before reading from it, because a pipe could
// block and a device could be endless.
//
// The package imports only the standard library.
package regular

import (
	"errors"
	"io/fs"
	"os"
)

// Errors that Open returns, wrapped in an *fs.PathError, if the path is not a
// regular file.
var (
	ErrFolder  = errors.New("it is a folder")
	ErrNotFile = errors.New("it is no plain file, but a pipe, a socket or a device")
)

// Open opens the regular file at path for reading, without blocking. It returns
// [ErrFolder] for a folder, and [ErrNotFile] for a pipe, socket or device.
func Open(path string) (*os.File, error) {
	info, err := os.Stat(path) // check first: opening some devices has side effects
	if err == nil {
		err = checkRegular(path, info)
	}
	if err != nil {
		return nil, err
	}
	f, err := os.OpenFile(path, os.O_RDONLY|nonBlockingFlag, 0)
	if err != nil {
		return nil, err
	}
	if info, err = f.Stat(); err == nil { // the path may have been replaced since Stat
		err = checkRegular(path, info)
	}
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

// checkRegular returns an *fs.PathError unless info describes a regular file.
func checkRegular(path string, info fs.FileInfo) error {
	var cause error
	switch {
	case info.Mode().IsRegular():
		return nil
	case info.IsDir():
		cause = ErrFolder
	default:
		cause = ErrNotFile
	}
	return &fs.PathError{Op: "open", Path: path, Err: cause}
}
