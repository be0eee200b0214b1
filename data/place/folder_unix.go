//go:build unix

package place

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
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
	return map[string]string{
		"Documents": xdg.UserDirs.Documents, "Downloads": xdg.UserDirs.Download, "Desktop": xdg.UserDirs.Desktop,
	}[name]
}

// mountPatterns match the folders at which desktops mount removable drives.
var mountPatterns = []string{"/media/*/*", "/run/media/*/*", "/Volumes/*"}

// Sticks lists a folder on each removable drive that is plugged in, which need not be there yet. Desktops mount drives in these places,
// and may leave an empty folder there: it is on the same disk as the one above it.
func Sticks() (folders []string) {
	for _, place := range mountPatterns {
		found, _ := filepath.Glob(place)
		for _, drive := range found {
			if diskOf(drive) != diskOf(filepath.Dir(drive)) {
				folders = append(folders, filepath.Join(drive, "thuky"))
			}
		}
	}
	return folders
}

// Drives returns the folders at which a drive may be mounted. It leaves out
// network mounts, which can hang.
func Drives() []string {
	mounts, _ := os.ReadFile("/proc/self/mounts") // only Linux has it
	roots := deviceMounts(string(mounts))
	for _, pattern := range mountPatterns {
		found, _ := filepath.Glob(pattern)
		roots = append(roots, found...)
	}
	slices.Sort(roots)
	return slices.Compact(roots)
}

// deviceMounts returns the mount points of block devices in a table in fstab format.
func deviceMounts(table string) (roots []string) {
	unescape := strings.NewReplacer(`\040`, " ", `\011`, "\t", `\134`, `\`)
	for line := range strings.Lines(table) {
		fields := strings.Fields(line)
		if len(fields) > 2 && strings.HasPrefix(fields[0], "/dev/") && fields[1] != "/" && fields[2] != "squashfs" {
			roots = append(roots, unescape.Replace(fields[1]))
		}
	}
	return roots
}

// readOnly reports whether the user cannot write to folder or, if it does not exist, to its parent.
func readOnly(folder string) bool {
	const writeOK = 2 // W_OK
	err := syscall.Access(folder, writeOK)
	if errors.Is(err, fs.ErrNotExist) {
		err = syscall.Access(filepath.Dir(folder), writeOK)
	}
	return err != nil
}

func diskOf(folder string) any {
	info, err := os.Lstat(folder)
	if err != nil {
		return err
	}
	return info.Sys().(*syscall.Stat_t).Dev
}
