package data

import (
	"os"
	"testing"

	"golang.org/x/sys/unix"

	"thuky/data/fixture"
)

// holdAsWordDoes keeps others from reading the file at path until the test ends, by taking a lease.
func holdAsWordDoes(t *testing.T, path string) {
	t.Helper()
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	fixture.Must(t, err)
	t.Cleanup(func() { _ = f.Close() })

	if _, err := unix.FcntlInt(f.Fd(), unix.F_SETLEASE, unix.F_WRLCK); err != nil {
		t.Skipf("the file system has no leases: %v", err)
	}
}
