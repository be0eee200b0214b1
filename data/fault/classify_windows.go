package fault

import "golang.org/x/sys/windows"

// The system's errors for a full disk and for a read-only medium.
var (
	diskFull       = []error{windows.ERROR_DISK_FULL, windows.ERROR_HANDLE_DISK_FULL, windows.ERROR_DISK_QUOTA_EXCEEDED}
	readOnlyMedium = windows.ERROR_WRITE_PROTECT
)
