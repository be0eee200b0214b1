//go:build unix

package fault

import "syscall"

// The system's errors for a full disk and for a read-only medium.
var (
	diskFull       = []error{syscall.ENOSPC, syscall.EDQUOT, syscall.EFBIG}
	readOnlyMedium = syscall.EROFS
)
