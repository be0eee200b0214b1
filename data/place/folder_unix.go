//go:build unix

package place

import (
	"os"
	"path/filepath"
	"sync"
	"syscall"

	"github.com/adrg/xdg"
)

// reading guards the variables of xdg.
var reading sync.Mutex

// systemFolder is where one of the user's folders is, by its English name: desktops name them in her language, and note that in
// user-dirs.dirs.
func systemFolder(name string) string {
	reading.Lock()
	defer reading.Unlock()
	xdg.Reload() // a folder may be renamed while the program runs
	return map[string]string{"Documents": xdg.UserDirs.Documents, "Downloads": xdg.UserDirs.Download, "Desktop": xdg.UserDirs.Desktop}[name]
}

// Sticks lists a folder on each removable drive that is plugged in, which need not be there yet. Desktops mount drives in these places,
// and may leave an empty folder there: it is on the same disk as the one above it.
func Sticks() (folders []string) {
	for _, place := range []string{"/media/*/*", "/run/media/*/*", "/Volumes/*"} {
		found, _ := filepath.Glob(place)
		for _, drive := range found {
			if diskOf(drive) != diskOf(filepath.Dir(drive)) {
				folders = append(folders, filepath.Join(drive, "thuky"))
			}
		}
	}
	return folders
}

func diskOf(folder string) any {
	info, err := os.Lstat(folder)
	if err != nil {
		return err
	}
	return info.Sys().(*syscall.Stat_t).Dev
}
