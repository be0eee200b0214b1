package disk

import (
	"errors"

	"golang.org/x/sys/windows"
)

// isInUseError reports whether err may mean that another program has the file
// open. Windows does not distinguish that from a real lack of permission.
func isInUseError(err error) bool {
	return errors.Is(err, windows.ERROR_SHARING_VIOLATION) || errors.Is(err, windows.ERROR_ACCESS_DENIED)
}

// SyncFolder does nothing. Windows has no such call, and its file systems
// journal directory entries.
func SyncFolder(string) error { return nil }
