package place

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"thuky/data/fixture"
)

func TestUserFolders_FollowXDGUserDirs(t *testing.T) {
	home := fixture.UseHome(t)
	for _, dir := range []string{".config", "Documents", "Tệp của tôi"} {
		must(t, os.Mkdir(filepath.Join(home, dir), 0o700))
	}
	userDirs := filepath.Join(home, ".config", "user-dirs.dirs")
	writeFile(t, userDirs, []byte(`# This file is written by xdg-user-dirs-update
XDG_DOWNLOAD_DIR="$HOME/Tải về"
XDG_DOCUMENTS_DIR="$HOME/Tệp của tôi"
XDG_DESKTOP_DIR="/srv/bureau"
`))
	if got := PapersFolder(); got != filepath.Join(home, "Tệp của tôi") {
		t.Errorf("PapersFolder = %s", got)
	}
	got := UserFolders()
	if !slices.Contains(got, filepath.Join(home, "Tải về")) || !slices.Contains(got, "/srv/bureau") {
		t.Errorf("UserFolders = %q", got)
	}
}
