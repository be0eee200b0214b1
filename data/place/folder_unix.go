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

	"thuky/data/internal/sandbox"
)

// xdgMu guards the global variables of package xdg.
var xdgMu sync.Mutex

// systemFolder returns the path of the user's "Documents", "Downloads" or
// "Desktop" folder. Desktops localise these names and record the paths in
// user-dirs.dirs.
func systemFolder(name string) string {
	xdgMu.Lock()
	defer xdgMu.Unlock()
	xdg.Reload() // a folder may be renamed while the program runs
	return map[string]string{
		"Documents": xdg.UserDirs.Documents, "Downloads": xdg.UserDirs.Download, "Desktop": xdg.UserDirs.Desktop,
	}[name]
}

// mountPatterns match the folders at which desktops mount removable drives.
var mountPatterns = []string{"/media/*/*", "/run/media/*/*", "/Volumes/*"}

// Sticks returns the path of the folder "thuky" on each removable drive that is
// plugged in. The folder need not exist.
func Sticks() (folders []string) {
	if sandbox.Active() {
		return nil
	}

	for _, pattern := range mountPatterns {
		found, _ := filepath.Glob(pattern)
		for _, drive := range found {
			// A desktop may leave an empty mount point behind. It is then on
			// the same device as its parent.
			if deviceID(drive) != deviceID(filepath.Dir(drive)) {
				folders = append(folders, filepath.Join(drive, "thuky"))
			}
		}
	}
	return folders
}

// Drives returns the folders at which a drive may be mounted. It leaves out
// network mounts, which can hang.
func Drives() []string {
	if sandbox.Active() {
		return nil
	}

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

// isReadOnly reports whether the user cannot write to folder or, if it does not
// exist, to its parent.
func isReadOnly(folder string) bool {
	const writeOK = 2 // W_OK
	err := syscall.Access(folder, writeOK)
	if errors.Is(err, fs.ErrNotExist) {
		err = syscall.Access(filepath.Dir(folder), writeOK)
	}
	return err != nil
}

// deviceID returns a comparable value that identifies the device on which
// folder is stored, or the error if folder cannot be examined.
func deviceID(folder string) any {
	info, err := os.Lstat(folder)
	if err != nil {
		return err
	}
	return info.Sys().(*syscall.Stat_t).Dev
}
