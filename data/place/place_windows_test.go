package place

import (
	"os"
	"strings"
	"testing"

	"golang.org/x/sys/windows/registry"
)

// What the system says is compared with where it has noted it, which `.ci/wine` has changed as OneDrive does.
func TestWindowsTellsWhereTheDocumentsAre(t *testing.T) {
	key, err := registry.OpenKey(registry.CURRENT_USER,
		`Software\Microsoft\Windows\CurrentVersion\Explorer\User Shell Folders`, registry.QUERY_VALUE)
	must(t, err)
	noted, _, err := key.GetStringValue("Personal")
	must(t, err)
	want, err := registry.ExpandString(noted)
	must(t, err)
	must(t, os.MkdirAll(want, 0o700))
	if got := PapersFolder(); !strings.EqualFold(got, want) {
		t.Errorf("the papers go to %q, the documents are in %q", got, want)
	}
}
