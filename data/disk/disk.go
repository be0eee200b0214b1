// Package disk creates, renames and removes files so that a crash never leaves
// one half-written. On Windows it retries while another program, such as a
// virus scanner, has the file open.
//
// [Write] writes a file atomically, and [MakeFolder] creates folders durably.
// The package knows nothing about file contents. Within the module it may
// import only data/fault and meeting/lazy.
package disk

import (
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"strings"
	"time"

	"thuky/meeting/lazy"
)

// Beside is the os.CreateTemp pattern for temporary files, which are created
// next to their destination. A leftover file with such a name comes from a
// process that was killed.
const Beside = ".thuky-*.tmp"

// Write writes the file at path atomically. The fill function writes the
// contents to a temporary file (mode 0600) in the same folder. Write syncs that
// file, and the publish function then moves it to path. Pass [Rename] to
// replace an existing file, or [Link] to fail if one exists. After an error
// from either function, path is unchanged.
func Write(path string, fill func(*os.File) error, publish func(from, to string) error) (err error) {
	dir := filepath.Dir(path)
	f, err := os.CreateTemp(dir, tempPrefix(path)+"*.tmp") // 0600
	if err != nil {
		return err
	}
	// Always remove the temporary name, even after a panic. After a rename it
	// no longer exists.
	defer func() {
		_ = f.Close()
		if removeErr := Remove(f.Name()); !errors.Is(removeErr, fs.ErrNotExist) {
			err = errors.Join(err, removeErr)
		}
	}()
	if err := errors.Join(fill(f), f.Sync(), f.Close()); err != nil {
		return err
	}
	if err := publish(f.Name(), path); err != nil {
		return err
	}
	return SyncFolder(dir)
}

// tempPrefix returns the start of the temporary names for path. The names still fit [Beside].
func tempPrefix(path string) string {
	return fmt.Sprintf(".thuky-%05d", crc32.ChecksumIEEE([]byte(filepath.Base(path)))%100000)
}

// Holding returns a function that writes the given bytes to a file, for use
// with [Write].
func Holding(content []byte) func(*os.File) error {
	return func(f *os.File) error {
		_, err := f.Write(content)
		return err
	}
}

// Rename renames a file, as os.Rename does. On Windows it retries for up to two
// seconds while another program has either file open.
func Rename(from, to string) error {
	return retry(isInUseError, func() error { return os.Rename(from, to) })
}

// RenameIf renames a file with the retries of [Rename]. It calls check before
// each attempt, and stops if check returns an error.
func RenameIf(from, to string, check func() error) error {
	return retry(isInUseError, func() error {
		if err := check(); err != nil {
			return err
		}
		return os.Rename(from, to)
	})
}

// Remove is like os.Remove, but on Windows it retries for up to two seconds
// while another program has the file open.
func Remove(path string) error {
	return retry(isInUseError, func() error { return os.Remove(path) })
}

// RemoveAll is like os.RemoveAll, but on Windows it retries for up to two
// seconds while another program has one of the files open.
func RemoveAll(path string) error {
	return retry(isInUseError, func() error { return os.RemoveAll(path) })
}

// leftoverPattern matches the temporary names that remain if a process is
// killed while it writes a file or creates a database.
var leftoverPattern = lazy.Regexp(`^\.thuky-\d+\.(tmp|new)$`)

// RemoveLeft deletes the temporary files and folders that killed processes left
// in dir, because they may contain a whole database. It skips those newer than
// the given age, which may still be in use. It ignores errors.
func RemoveLeft(dir string, age time.Duration) { removeLeft(dir, "", age) }

// RemoveLeftBy deletes the temporary files of any earlier [Write] to path, however recent. A Write to path
// that is still running then fails. It ignores errors.
func RemoveLeftBy(path string) { removeLeft(filepath.Dir(path), tempPrefix(path), math.MinInt64) }

func removeLeft(dir, prefix string, age time.Duration) {
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		if !strings.HasPrefix(e.Name(), prefix) || !leftoverPattern().MatchString(e.Name()) {
			continue
		}
		if info, err := e.Info(); err == nil && time.Since(info.ModTime()) > age {
			_ = os.RemoveAll(filepath.Join(dir, e.Name()))
		}
	}
}

// Link creates the hard link "to" for the file "from". Unlike a rename it never
// replaces a file: it returns fs.ErrExist if the new name exists. On a file
// system without links, it checks that the name is free and then renames the
// file.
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

// retryTimeout is how long to wait for a program such as Word or a virus
// scanner to close a file. Go's own tools wait equally long.
const retryTimeout = 2 * time.Second

// retry calls op until it succeeds, returns an error that is not transient, or
// retryTimeout passes. It returns the last error.
func retry(isTransient func(error) bool, op func() error) error {
	const maxDelay = 100 * time.Millisecond
	deadline := time.Now().Add(retryTimeout)
	for wait := time.Millisecond; ; wait = min(2*wait, maxDelay) {
		err := op()
		if err == nil || !isTransient(err) || time.Now().Add(wait).After(deadline) {
			return err
		}
		time.Sleep(wait)
	}
}
