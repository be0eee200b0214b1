// Package regular opens files whose paths come from the user. [Open] rejects
// anything but a regular file before reading from it, because a pipe could
// block and a device could be endless.
//
// The package imports only the standard library.
//
// Its tests are in data/disk/regular*_test.go.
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

// IsFile reports whether mode is that of an ordinary file. Use it instead of
// [fs.FileMode.IsRegular], which is false on Windows for a file in OneDrive: Go calls
// any reparse point that it does not know irregular. Pipes and devices have bits of their own.
func IsFile(mode fs.FileMode) bool { return mode.Type()&^fs.ModeIrregular == 0 }

// checkRegular returns an *fs.PathError unless info describes a regular file.
func checkRegular(path string, info fs.FileInfo) error {
	var cause error
	switch {
	case IsFile(info.Mode()):
		return nil
	case info.IsDir():
		cause = ErrFolder
	default:
		cause = ErrNotFile
	}
	return &fs.PathError{Op: "open", Path: path, Err: cause}
}
