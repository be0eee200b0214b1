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

// checkImports reports any import of the package in dir that lies under tui and
// is not in allowed. The allowed paths are relative to tui/internal.
func checkImports(t *testing.T, dir string, allowed []string) {
	t.Helper()
	pkg, err := build.ImportDir(dir, 0)
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range pkg.Imports {
		if strings.HasPrefix(path, "thuky/tui") && !slices.Contains(allowed, strings.TrimPrefix(path, internalPath)) {
			t.Errorf("package %s must not import %s: see doc.go", pkg.Name, path)
		}
	}
}

func TestImports_FollowDocumentedOrder(t *testing.T) {
	t.Parallel()
	allowed := []string{
		"countview", "dialog", "disclosure", "label", "request", "roomview", "spelling", "text", "theme", "widget",
	}
	checkImports(t, "../ui", allowed)
	allowed = append(allowed, "ui", "editor", "agendatext", "sheetview", "review")
	for _, name := range documentedOrder(t) {
		checkImports(t, name, allowed)
		allowed = append(allowed, "screen/"+name)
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
