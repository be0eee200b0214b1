package disk

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"
)

var errInUse = errors.New("a virus scanner has the file open")

// A file in use is retried for two seconds. Other errors are not retried.
func TestRetry_WaitsTwoSecondsForFileInUse(t *testing.T) {
	for name, c := range map[string]struct {
		failFor  time.Duration // how long the operation fails
		failWith error         // the error that it returns until then
		wantErr  error
		minWait  time.Duration
		maxWait  time.Duration
	}{
		"free":           {0, errInUse, nil, 0, 0},
		"briefly in use": {time.Second, errInUse, nil, time.Second, 1100 * time.Millisecond},
		"always in use":  {time.Hour, errInUse, errInUse, 1900 * time.Millisecond, retryTimeout},
		"other error":    {time.Hour, os.ErrInvalid, os.ErrInvalid, 0, 0},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				begin := time.Now()
				err := retry(func(err error) bool { return errors.Is(err, errInUse) }, func() error {
					if time.Since(begin) < c.failFor {
						return c.failWith
					}
					return nil
				})
				if took := time.Since(begin); !errors.Is(err, c.wantErr) || took < c.minWait || took > c.maxWait {
					t.Errorf("%v after %v", err, took)
				}
			})
		})
	}
}

// Any failure, including a panic, leaves the old file and no temporary one.
func TestWrite_IsAtomic(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "a.txt")
	write := func(text string, err error, publish func(from, to string) error) error {
		fill := func(f *os.File) error {
			_, writeErr := f.WriteString(text)
			return errors.Join(writeErr, err)
		}
		return Write(path, fill, publish)
	}
	checkContents := func(text string) {
		t.Helper()
		names, err := os.ReadDir(dir)
		got, readErr := os.ReadFile(path)
		if err := errors.Join(err, readErr); err != nil || len(names) != 1 || string(got) != text {
			t.Errorf("%q among %v, %v; want %q", got, names, err, text)
		}
	}
	if err := write("old", nil, Link); err != nil {
		t.Fatal(err)
	}
	if err := write("new", nil, Link); !errors.Is(err, os.ErrExist) {
		t.Errorf("the name is taken: %v", err)
	}
	if err := write("ne", errInUse, Rename); !errors.Is(err, errInUse) {
		t.Errorf("Write with a failing fill returned %v", err)
	}
	func() {
		defer func() { _ = recover() }()
		_ = Write(path, func(*os.File) error { panic("a fault") }, Rename)
	}()
	checkContents("old")
	if err := write("new", nil, Rename); err != nil {
		t.Error(err)
	}
	checkContents("new")
}
