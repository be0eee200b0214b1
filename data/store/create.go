package store

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"go.etcd.io/bbolt"

	"thuky/data/disk"
)

// create creates a database atomically, so that a power cut leaves either a
// complete database or none. If another process has created one meanwhile,
// create leaves it alone.
func create(path string) error {
	if err := disk.MakeFolder(filepath.Dir(path)); err != nil {
		return err
	}
	return disk.Write(path, func(f *os.File) error {
		db, err := bbolt.Open(f.Name(), 0o600, nil)
		if err != nil {
			return err
		}
		return errors.Join(db.Update(createSchema), db.Close())
	}, linkIfAbsent)
}

// linkIfAbsent creates the hard link "to" for the file "from". It does nothing
// if a file with the new name exists.
func linkIfAbsent(from, to string) error {
	if err := disk.Link(from, to); !errors.Is(err, fs.ErrExist) {
		return err
	}
	return nil
}
