package fault

import "golang.org/x/sys/windows"

// What the system says where no more can be written, and where the whole medium refuses to be written.
var (
	diskFull       = []error{windows.ERROR_DISK_FULL, windows.ERROR_HANDLE_DISK_FULL, windows.ERROR_DISK_QUOTA_EXCEEDED}
	readOnlyMedium = windows.ERROR_WRITE_PROTECT
)
