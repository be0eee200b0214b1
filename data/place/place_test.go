package place

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"thuky/data/fixture"
)

func TestDefaultPath_IsInUserDataFolder(t *testing.T) {
	home := func() (string, error) { return "/home/thu", nil }
	for _, c := range []struct{ system, variable, value, want string }{
		{"linux", "", "", "/home/thu/.local/share"},
		{"linux", "XDG_DATA_HOME", "/data", "/data"},
		{"linux", "XDG_DATA_HOME", "data", "/home/thu/.local/share"},
		{"darwin", "XDG_DATA_HOME", "/data", "/home/thu/Library/Application Support"},
		{"windows", "LocalAppData", `C:\Users\thu\AppData\Local`, `C:\Users\thu\AppData\Local`},
		{"windows", "", "", ""},
	} {
		if c.system == "linux" && runtime.GOOS == "windows" {
			continue // Unix paths are not absolute on Windows
		}
		env := func(name string) string {
			if name == c.variable {
				return c.value
			}
			return ""
		}
		got, err := dataFolder(c.system, env, home)
		if filepath.ToSlash(got) != filepath.ToSlash(c.want) || (err != nil) != (c.want == "") {
			t.Errorf("%+v: %q, %v", c, got, err)
		}
	}
	path, err := DefaultPath()
	if err != nil || !strings.HasSuffix(filepath.ToSlash(path), "/thuky/thuky.db") {
		t.Errorf("%q, %v", path, err)
	}
	scratch, err := ScratchPath()
	if err != nil || scratch == path {
		t.Errorf("%q, %v", scratch, err)
	}
}

// OneDrive moves the documents folder and may leave the old one behind.
func TestExportFolder_FollowsMovedDocuments(t *testing.T) {
	home := fixture.UseHome(t)
	moved := filepath.Join(home, "OneDrive", "Tài liệu")
	lookup := func(name string) string { return map[string]string{"Documents": moved}[name] }
	check := func(want string) {
		t.Helper()
		if got := exportFolder(lookup); got != want {
			t.Errorf("exportFolder = %s, want %s", got, want)
		}
	}
	check(home)
	own := filepath.Join(home, "Documents")
	must(t, os.Mkdir(own, 0o700))
	check(own)
	must(t, os.MkdirAll(moved, 0o700))
	check(moved)
}
