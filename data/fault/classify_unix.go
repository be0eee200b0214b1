//go:build unix

package fault

import "syscall"

// The system's errors for a full disk and for a read-only medium.
var (
	diskFull       = []error{syscall.ENOSPC, syscall.EDQUOT, syscall.EFBIG}
	readOnlyMedium = syscall.EROFS
)

// unavailable lists the system's errors for a file that another program holds, or that is only
// online. macOS reports EDEADLK if it may not download a file.
var unavailable = []error{syscall.EWOULDBLOCK, syscall.EBUSY, syscall.EDEADLK}
