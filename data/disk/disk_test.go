package disk

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"
)

var errHeld = errors.New("a scanner looks into it")

// A scanner lets go after a while; a program that does not is waited for two seconds, and no other error is waited for.
func TestWhatIsHeldIsTriedAgainForTwoSeconds(t *testing.T) {
	for name, c := range map[string]struct {
		free      time.Duration // when it is let go of
		otherwise error         // what is said until then
		ends      error
		least     time.Duration
		most      time.Duration
	}{
		"free":             {0, errHeld, nil, 0, 0},
		"held for a while": {time.Second, errHeld, nil, time.Second, 1100 * time.Millisecond},
		"held on":          {time.Hour, errHeld, errHeld, 1900 * time.Millisecond, patience},
		"forbidden":        {time.Hour, os.ErrInvalid, os.ErrInvalid, 0, 0},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				begin := time.Now()
				err := patiently(func(err error) bool { return errors.Is(err, errHeld) }, func() error {
					if time.Since(begin) < c.free {
						return c.otherwise
					}
					return nil
				})
				if took := time.Since(begin); !errors.Is(err, c.ends) || took < c.least || took > c.most {
					t.Errorf("%v after %v", err, took)
				}
			})
		})
	}
}

// Whatever goes wrong, also a panic, leaves the old file and no other.
func TestAFileIsWrittenWholeOrNotAtAll(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "a.txt")
	write := func(text string, err error, give func(from, to string) error) error {
		return Write(path, func(f *os.File) error { _, wrong := f.WriteString(text); return errors.Join(wrong, err) },
			give)
	}
	wants := func(text string) {
		t.Helper()
		names, err := os.ReadDir(dir)
		got, wrong := os.ReadFile(path)
		if err := errors.Join(err, wrong); err != nil || len(names) != 1 || string(got) != text {
			t.Errorf("%q among %v, %v; want %q", got, names, err, text)
		}
	}
	if err := write("old", nil, Link); err != nil {
		t.Fatal(err)
	}
	if err := write("new", nil, Link); !errors.Is(err, os.ErrExist) {
		t.Errorf("the name is taken: %v", err)
	}
	if err := write("ne", errHeld, Rename); !errors.Is(err, errHeld) {
		t.Errorf("it could not be filled: %v", err)
	}
	func() {
		defer func() { _ = recover() }()
		_ = Write(path, func(*os.File) error { panic("a fault") }, Rename)
	}()
	wants("old")
	if err := write("new", nil, Rename); err != nil {
		t.Error(err)
	}
	wants("new")
}
