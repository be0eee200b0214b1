package place

import (
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"

	"thuky/data/fixture"
)

func TestDeviceMounts_LeavesOutNetworkAndSystemMounts(t *testing.T) {
	const table = `/dev/sda1 / ext4 rw 0 0
proc /proc proc rw 0 0
/dev/loop0 /snap/core squashfs ro 0 0
server:/share /mnt/share nfs rw 0 0
/dev/sdb1 /mnt/my\040stick vfat rw 0 0
`
	if got, want := deviceMounts(table), []string{"/mnt/my stick"}; !slices.Equal(got, want) {
		t.Errorf("deviceMounts = %q, want %q", got, want)
	}
}

func TestWritableSticks_LeavesOutReadOnlyDrive(t *testing.T) {
	media := t.TempDir()
	patterns := mountPatterns
	mountPatterns = []string{filepath.Join(media, "*")}
	t.Cleanup(func() { mountPatterns = patterns })
	for name, flags := range map[string]uintptr{"a": syscall.MS_RDONLY, "b": 0} {
		drive := filepath.Join(media, name)
		must(t, os.Mkdir(drive, 0o700))
		if err := syscall.Mount("tmpfs", drive, "tmpfs", flags, ""); err != nil {
			t.Skipf("cannot mount a drive: %v", err)
		}
		t.Cleanup(func() { must(t, syscall.Unmount(drive, 0)) })
	}
	if got := slices.Concat(Sticks(), Drives()); len(got) > 0 {
		t.Errorf("an isolated test sees the drives %q", got)
	}

	t.Setenv(fixture.SandboxVariable, "")
	if got := Sticks(); len(got) != 2 { // files may still be read from both
		t.Errorf("Sticks = %q, want both drives", got)
	}
	if got, want := WritableSticks(), []string{filepath.Join(media, "b", "thuky")}; !slices.Equal(got, want) {
		t.Errorf("WritableSticks = %q, want %q", got, want)
	}
}
