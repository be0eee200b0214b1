package data

import (
	"testing"

	"golang.org/x/sys/windows"

	"thuky/data/fixture"
)

// holdAsWordDoes keeps others from reading the file at path until the test ends, by not sharing it.
func holdAsWordDoes(t *testing.T, path string) {
	t.Helper()
	name, err := windows.UTF16PtrFromString(path)
	fixture.Must(t, err)

	const access = windows.GENERIC_READ | windows.GENERIC_WRITE
	handle, err := windows.CreateFile(name, access, 0, nil, windows.OPEN_EXISTING, 0, 0)
	fixture.Must(t, err)
	t.Cleanup(func() { _ = windows.CloseHandle(handle) })
}
