//go:build unix

package fault

import "syscall"

// What the system says where no more can be written, and where the whole medium refuses to be written.
var (
	diskFull       = []error{syscall.ENOSPC, syscall.EDQUOT, syscall.EFBIG}
	readOnlyMedium = syscall.EROFS
)
