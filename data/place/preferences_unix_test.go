//go:build unix

package place

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"thuky/data/fixture"
)

// Reading from a pipe at the preferences path would block every command.
func TestReadPreferences_IgnoresPipe(t *testing.T) {
	fixture.UseHome(t)
	path, err := preferencesPath()
	must(t, errors.Join(err, os.MkdirAll(filepath.Dir(path), 0o700), syscall.Mkfifo(path, 0o600)))
	if p := ReadPreferences(); p != (Preferences{}) {
		t.Errorf("%+v", p)
	}
}
