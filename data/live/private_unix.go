//go:build unix

package live

import (
	"fmt"
	"io/fs"
	"os"
	"syscall"
)

// errNoUnixSockets is the system error for missing Unix socket support.
const errNoUnixSockets = syscall.EAFNOSUPPORT

// checkPrivate returns an error unless dir is a folder that this user owns and
// nobody else can access.
func checkPrivate(dir string) error {
	info, err := os.Lstat(dir)
	if err != nil {
		return err
	}
	stat, ok := info.Sys().(*syscall.Stat_t)
	switch {
	case !info.IsDir():
		return fmt.Errorf("%q: not a folder: %w", dir, fs.ErrInvalid)
	case !ok || int(stat.Uid) != os.Geteuid():
		return fmt.Errorf("%q: belongs to another user: %w", dir, fs.ErrPermission)
	case info.Mode().Perm()&0o077 != 0:
		return fmt.Errorf("%q: open to others: %w", dir, fs.ErrPermission)
	}
	return nil
}
