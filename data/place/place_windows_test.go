package place

import (
	"os"
	"strings"
	"testing"

	"golang.org/x/sys/windows/registry"

	"thuky/data/fixture"
)

// The result must match the registry, which .ci/wine changes as OneDrive does.
func TestPapersFolder_MatchesRegistry(t *testing.T) {
	t.Setenv(fixture.SandboxVariable, "")
	key, err := registry.OpenKey(registry.CURRENT_USER,
		`Software\Microsoft\Windows\CurrentVersion\Explorer\User Shell Folders`, registry.QUERY_VALUE)
	must(t, err)
	noted, _, err := key.GetStringValue("Personal")
	must(t, err)
	want, err := registry.ExpandString(noted)
	must(t, err)
	if _, err := os.Stat(want); err != nil {
		t.Skipf("the registry names no existing folder: %v", err)
	}
	if got := PapersFolder(); !strings.EqualFold(got, want) {
		t.Errorf("PapersFolder = %q, want %q", got, want)
	}
}
