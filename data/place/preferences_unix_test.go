//go:build unix

package place

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"testing"
)

// Reading from a pipe at the preferences path would block every command.
func TestReadPreferences_IgnoresPipe(t *testing.T) {
	home := t.TempDir()
	for _, variable := range []string{"XDG_DATA_HOME", "HOME"} {
		t.Setenv(variable, home)
	}
	path, err := preferencesPath()
	must(t, errors.Join(err, os.MkdirAll(filepath.Dir(path), 0o700), syscall.Mkfifo(path, 0o600)))
	if p := ReadPreferences(); p != (Preferences{}) {
		t.Errorf("%+v", p)
	}
}
