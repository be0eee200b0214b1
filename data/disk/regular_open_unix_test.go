//go:build unix

package disk_test

import (
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/data/regular"
)

// Open must return promptly for every type of file.
func TestOpen_AcceptsOnlyRegularFiles(t *testing.T) {
	dir, err := os.MkdirTemp("", "th") // t.TempDir is too long for a socket path
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	inDir := func(name string) string { return filepath.Join(dir, name) }
	l, err := net.Listen("unix", inDir("socket"))
	err = errors.Join(
		err,
		syscall.Mkfifo(inDir("pipe"), 0o600),
		os.Symlink(inDir("pipe"), inDir("link")),
		os.WriteFile(inDir("file"), []byte("x"), 0o600),
	)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	for path, want := range map[string]error{
		inDir("pipe"): regular.ErrNotFile, inDir("link"): regular.ErrNotFile, inDir("socket"): regular.ErrNotFile,
		"/dev/zero": regular.ErrNotFile,
		dir:         regular.ErrFolder, inDir("missing"): os.ErrNotExist, inDir("file"): nil,
	} {
		result := make(chan error, 1)
		go func() {
			f, err := regular.Open(path)
			if err == nil {
				_, err = io.ReadAll(f)
				err = errors.Join(err, f.Close())
			}
			result <- err
		}()
		select {
		case err := <-result:
			if !errors.Is(err, want) {
				t.Errorf("%s: got %v, want %v", path, err, want)
			}
		case <-time.After(fixture.Timeout):
			t.Errorf("%s: Open or the read blocked", path)
		}
	}
}
