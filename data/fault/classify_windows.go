package fault

import "golang.org/x/sys/windows"

// The system's errors for a full disk and for a read-only medium.
var (
	diskFull       = []error{windows.ERROR_DISK_FULL, windows.ERROR_HANDLE_DISK_FULL, windows.ERROR_DISK_QUOTA_EXCEEDED}
	readOnlyMedium = windows.ERROR_WRITE_PROTECT
)

// unavailable lists the system's errors for a file that another program holds, or that is only
// online and cannot be downloaded now.
var unavailable = []error{
	windows.ERROR_SHARING_VIOLATION, windows.ERROR_LOCK_VIOLATION,
	windows.ERROR_FILE_OFFLINE, windows.ERROR_CANT_ACCESS_FILE,
	windows.ERROR_CLOUD_FILE_ACCESS_DENIED, windows.ERROR_CLOUD_FILE_AUTHENTICATION_FAILED,
	windows.ERROR_CLOUD_FILE_IN_USE, windows.ERROR_CLOUD_FILE_NETWORK_UNAVAILABLE,
	windows.ERROR_CLOUD_FILE_NOT_IN_SYNC, windows.ERROR_CLOUD_FILE_PROVIDER_NOT_RUNNING,
	windows.ERROR_CLOUD_FILE_PROVIDER_TERMINATED, windows.ERROR_CLOUD_FILE_REQUEST_ABORTED,
	windows.ERROR_CLOUD_FILE_REQUEST_CANCELED, windows.ERROR_CLOUD_FILE_REQUEST_TIMEOUT,
	windows.ERROR_CLOUD_FILE_UNSUCCESSFUL,
}
