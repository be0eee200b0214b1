package disk

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"thuky/data/fault"
)

// MakeFolder creates dir and any missing parents with mode 0700, and syncs each
// new name to disk. It returns fault.ErrNoDrive if even the root of the path
// does not exist.
func MakeFolder(dir string) error { return makeFolderWithStat(os.Stat, dir) }

// makeFolderWithStat implements MakeFolder. Tests replace stat.
func makeFolderWithStat(stat func(string) (fs.FileInfo, error), dir string) error {
	info, err := stat(dir)
	if err == nil {
		if !info.IsDir() {
			return &fs.PathError{Op: "mkdir", Path: dir, Err: fs.ErrInvalid}
		}
		return nil
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	parent := filepath.Dir(dir)
	if parent == dir {
		return &fault.Error{Kind: fault.ErrNoDrive, Path: dir, Cause: err}
	}
	if err := makeFolderWithStat(stat, parent); err != nil {
		return err
	}
	if err := os.Mkdir(dir, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	return SyncFolder(parent)
}

// CheckFolder checks that the folder in which path would be written exists. It
// returns fault.ErrNoPermission if access is denied, and fault.ErrNoFolder for
// any other failure.
func CheckFolder(path string) error {
	dir := filepath.Dir(path)
	info, err := os.Stat(dir)
	switch {
	case err == nil && info.IsDir():
		return nil
	case errors.Is(err, fs.ErrPermission):
		return &fault.Error{Kind: fault.ErrNoPermission, Path: dir, Output: true, Cause: err}
	}
	return &fault.Error{Kind: fault.ErrNoFolder, Path: dir, Output: true, Cause: err}
}
