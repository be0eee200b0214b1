//go:build unix

package disk

import (
	"errors"
	"os"
	"syscall"
)

// isInUseError always returns false: on Unix an open file can be renamed and
// removed.
func isInUseError(error) bool { return false }

// SyncFolder makes the directory entries of dir durable. Syncing a file does
// not sync its name.
func SyncFolder(dir string) error {
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	err = d.Sync()
	// Some file systems (FAT, network shares) report that they cannot sync a
	// folder.
	if errors.Is(err, syscall.EINVAL) || errors.Is(err, syscall.ENOTSUP) {
		err = nil
	}
	return errors.Join(err, d.Close())
}
