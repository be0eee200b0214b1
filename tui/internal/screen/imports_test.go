package screen_test

import (
	"go/build"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const internalPath = "thuky/tui/internal/"

// documentedOrder returns the sub-packages in the order that doc.go lists them.
func documentedOrder(t *testing.T) []string {
	t.Helper()
	doc, err := os.ReadFile("doc.go")
	if err != nil {
		t.Fatal(err)
	}
	var order []string
	for _, match := range regexp.MustCompile(`(?m)^//   - (\w+):`).FindAllStringSubmatch(string(doc), -1) {
		order = append(order, match[1])
	}
	return order
}

func TestImports_FollowDocumentedOrder(t *testing.T) {
	t.Parallel()
	order := documentedOrder(t)
	for i, name := range order {
		pkg, err := build.ImportDir(name, 0)
		if err != nil {
			t.Fatal(err)
		}
		for _, path := range pkg.Imports {
			sibling, isSibling := strings.CutPrefix(path, internalPath+"screen/")
			isApplication := path == "thuky/tui" || path == internalPath+"ledger"
			isListedLater := isSibling && !slices.Contains(order[:i], sibling)
			if isApplication || isListedLater {
				t.Errorf("package %s must not import %s: see doc.go", name, path)
			}
		}
	}
}

func TestImports_EveryPackageIsDocumented(t *testing.T) {
	t.Parallel()
	entries, err := os.ReadDir(".")
	if err != nil {
		t.Fatal(err)
	}
	order := documentedOrder(t)
	for _, entry := range entries {
		if entry.IsDir() && entry.Name() != "testdata" && !slices.Contains(order, entry.Name()) {
			t.Errorf("doc.go does not list package %s", entry.Name())
		}
	}
}
