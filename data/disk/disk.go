// Package disk changes files so that each is whole at every moment, also while other programs look into them. It does not know what
// they hold.
package disk

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"thuky/meeting/lazy"
)

// Beside is the pattern of the names of files that are being written. One that is left was of a program that was killed.
const Beside = ".thuky-*.tmp"

// Write fills a new file beside path, for this user only, syncs it, and has it given its name: by Rename, or by Link where
// the name must be free. On an error path stays as it was.
func Write(path string, fill func(*os.File) error, give func(from, to string) error) (err error) {
	dir := filepath.Dir(path)
	f, err := os.CreateTemp(dir, Beside) // 0600
	if err != nil {
		return err
	}
	// The first name goes in every case, after a panic too; a renamed file has lost it.
	defer func() {
		_ = f.Close()
		if gone := Remove(f.Name()); !errors.Is(gone, fs.ErrNotExist) {
			err = errors.Join(err, gone)
		}
	}()
	if err := errors.Join(fill(f), f.Sync(), f.Close()); err != nil {
		return err
	}
	if err := give(f.Name(), path); err != nil {
		return err
	}
	return SyncFolder(dir)
}

// Holding fills a file with what it is to hold.
func Holding(content []byte) func(*os.File) error {
	return func(f *os.File) error {
		_, err := f.Write(content)
		return err
	}
}

// Rename is os.Rename, tried again while another program holds a file.
func Rename(from, to string) error {
	return patiently(held, func() error { return os.Rename(from, to) })
}

// RenameIf is like Rename, but calls check before each attempt and stops if it returns an error.
func RenameIf(from, to string, check func() error) error {
	return patiently(held, func() error {
		if err := check(); err != nil {
			return err
		}
		return os.Rename(from, to)
	})
}

// Remove is os.Remove, tried again while another program holds the file.
func Remove(path string) error {
	return patiently(held, func() error { return os.Remove(path) })
}

// RemoveAll is os.RemoveAll, tried again while another program holds a file in it.
func RemoveAll(path string) error {
	return patiently(held, func() error { return os.RemoveAll(path) })
}

// leftName is what the writing of a file, or the making of a database, leaves beside it when it is killed.
var leftName = lazy.Regexp(`^\.thuky-\d+\.(tmp|new)$`)

// RemoveLeft takes away what killed programs left in a folder, since a whole database may be in it. What was changed
// within that age is let be: somebody may be at work. Whatever fails only stays.
func RemoveLeft(dir string, age time.Duration) {
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		if !leftName().MatchString(e.Name()) {
			continue
		}
		if info, err := e.Info(); err == nil && time.Since(info.ModTime()) > age {
			_ = os.RemoveAll(filepath.Join(dir, e.Name()))
		}
	}
}

// Link gives a file a second name, which must be free: fs.ErrExist where it is not. A link cannot replace a file, as a
// rename can; where the file system knows no links, only a rename is left.
func Link(from, to string) error {
	err := os.Link(from, to)
	if err == nil || errors.Is(err, fs.ErrExist) {
		return err
	}
	if _, err := os.Lstat(to); !errors.Is(err, fs.ErrNotExist) {
		return errors.Join(err, fs.ErrExist)
	}
	return Rename(from, to)
}

// patience is how long a virus scanner, or Word, may look into a file before it is in the way: Go's own tools wait as long.
const patience = 2 * time.Second

// patiently tries to do something again while its error may pass.
func patiently(passes func(error) bool, do func() error) error {
	const longest = 100 * time.Millisecond
	end := time.Now().Add(patience)
	for wait := time.Millisecond; ; wait = min(2*wait, longest) {
		err := do()
		if err == nil || !passes(err) || time.Now().Add(wait).After(end) {
			return err
		}
		time.Sleep(wait)
	}
}
