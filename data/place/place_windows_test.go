package place

import (
	"os"
	"strings"
	"testing"

	"golang.org/x/sys/windows/registry"
)

// The result must match the registry, which .ci/wine changes as OneDrive does.
func TestPapersFolder_MatchesRegistry(t *testing.T) {
	key, err := registry.OpenKey(registry.CURRENT_USER,
		`Software\Microsoft\Windows\CurrentVersion\Explorer\User Shell Folders`, registry.QUERY_VALUE)
	must(t, err)
	noted, _, err := key.GetStringValue("Personal")
	must(t, err)
	want, err := registry.ExpandString(noted)
	must(t, err)
	must(t, os.MkdirAll(want, 0o700))
	if got := PapersFolder(); !strings.EqualFold(got, want) {
		t.Errorf("PapersFolder = %q, want %q", got, want)
	}
}
