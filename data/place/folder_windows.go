package place

import (
	"os"
	"path/filepath"

	"golang.org/x/sys/windows"

	"thuky/data/internal/sandbox"
)

// systemFolder returns the path of the user's "Documents", "Downloads" or
// "Desktop" folder, or "" if there is none.
func systemFolder(name string) string {
	if sandbox.Active() {
		return ""
	}

	id := map[string]*windows.KNOWNFOLDERID{
		"Documents": windows.FOLDERID_Documents,
		"Downloads": windows.FOLDERID_Downloads,
		"Desktop":   windows.FOLDERID_Desktop,
	}[name]
	dir, err := windows.KnownFolderPath(id, windows.KF_FLAG_DEFAULT)
	if err != nil {
		return ""
	}
	return dir
}

// Sticks returns the path of the folder "thuky" on each removable drive that is
// plugged in. The folder need not exist. Empty card readers are skipped.
func Sticks() (folders []string) {
	if sandbox.Active() {
		return nil
	}

	for letter := 'A'; letter <= 'Z'; letter++ {
		drive := string(letter) + `:\`
		name, err := windows.UTF16PtrFromString(drive)
		if err != nil || windows.GetDriveType(name) != windows.DRIVE_REMOVABLE {
			continue
		}
		if _, err := os.Stat(drive); err == nil {
			folders = append(folders, drive+"thuky")
		}
	}
	return folders
}

// Drives returns the root of each local drive. It includes fixed drives, because
// Windows reports USB disks and some sticks as fixed. It leaves out network
// drives, which can hang.
func Drives() (roots []string) {
	if sandbox.Active() {
		return nil
	}

	for letter := 'A'; letter <= 'Z'; letter++ {
		root := string(letter) + `:\`
		name, err := windows.UTF16PtrFromString(root)
		if err != nil {
			continue
		}
		if kind := windows.GetDriveType(name); kind == windows.DRIVE_REMOVABLE || kind == windows.DRIVE_FIXED {
			roots = append(roots, root)
		}
	}
	return roots
}

// isReadOnly reports whether folder is on a write-protected volume.
func isReadOnly(folder string) bool {
	root, err := windows.UTF16PtrFromString(filepath.VolumeName(folder) + `\`)
	if err != nil {
		return false
	}
	var flags uint32
	err = windows.GetVolumeInformation(root, nil, 0, nil, nil, &flags, nil, 0)
	return err == nil && flags&windows.FILE_READ_ONLY_VOLUME != 0
}
