package exportdir

import "golang.org/x/sys/windows"

// hide gives a new file the hidden attribute, so that it is not sent with the documents. It ignores errors,
// because some file systems have no attributes.
func hide(path string) {
	if name, err := windows.UTF16PtrFromString(path); err == nil {
		_ = windows.SetFileAttributes(name, windows.FILE_ATTRIBUTE_HIDDEN)
	}
}
