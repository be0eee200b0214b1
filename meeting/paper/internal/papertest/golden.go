package papertest

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"thuky/meeting/paper"
)

var update = flag.Bool("update", false, "rewrite the golden files")

// CheckGolden compares d with the golden file testdata/name.txt, and checks its
// page layout.
func CheckGolden(t *testing.T, name string, d paper.Document) {
	t.Helper()
	CheckGoldenText(t, name, DumpDocument(d))
	checkLayout(t, d)
}

// CheckGoldenText compares got with the golden file testdata/name.txt.
func CheckGoldenText(t *testing.T, name, got string) {
	t.Helper()
	testsWithGolden.Store(t, true)
	path := filepath.Join(goldenDir(), name+".txt")
	if *update {
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatalf("%v (go test -update writes it)", err)
	}
	if got != strings.ReplaceAll(string(want), "\r\n", "\n") {
		t.Errorf("%s differs:\n%s", path, got)
	}
}

// goldenDir returns the path of meeting/paper/testdata from the package under
// test. All golden files are there, so that one test can proofread them.
func goldenDir() string {
	if _, err := os.Stat("internal"); err == nil {
		return "testdata"
	}
	return filepath.Join("..", "..", "testdata")
}
