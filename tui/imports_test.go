package tui

import (
	"go/build"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// layers lists the folders of internal. Each may import only itself and those before it.
var layers = []string{
	"parse", "text", "ledger", "minutebook", "widget", "input", "roomview", "editor",
	"screen", "console", "desk", "shell", "story",
}

// layerOf returns the index in layers of a path below internal, or -1 if it has none.
func layerOf(path string) int {
	folder, _, _ := strings.Cut(path, "/")
	return slices.Index(layers, folder)
}

func TestImports_InternalFoldersImportOneWay(t *testing.T) {
	t.Parallel()
	err := fs.WalkDir(os.DirFS("internal"), ".", func(dir string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() || dir == "." {
			return err
		}
		if layerOf(dir) < 0 {
			t.Errorf("internal/%s is in none of the folders %v", dir, layers)
		}
		pkg, _ := build.ImportDir("internal/"+dir, 0) // a folder without code has no imports
		for _, path := range pkg.Imports {
			if layerOf(strings.TrimPrefix(path, "thuky/tui/internal/")) > layerOf(dir) {
				t.Errorf("internal/%s must not import %s", dir, path)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestImports_ProgramLacksTesting(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	for queue := []string{""}; len(queue) > 0; queue = queue[1:] {
		pkg, err := build.ImportDir("../"+queue[0], 0)
		if err != nil {
			t.Fatal(err)
		}
		for _, path := range pkg.Imports {
			if path == "testing" {
				t.Errorf("thuky/%s imports testing", queue[0])
			}
			if dir, isOwn := strings.CutPrefix(path, "thuky/"); isOwn && !seen[dir] {
				seen[dir], queue = true, append(queue, dir)
			}
		}
	}
}

// documentedOrder returns the packages in a folder of internal, as its doc.go lists them.
func documentedOrder(t *testing.T, folder string) (order []string) {
	t.Helper()
	doc, err := os.ReadFile("internal/" + folder + "/doc.go")
	if err != nil {
		t.Fatal(err)
	}
	for _, match := range regexp.MustCompile(`(?m)^//   - (\w+):`).FindAllStringSubmatch(string(doc), -1) {
		order = append(order, match[1])
	}
	return order
}

func TestImports_FollowDocumentedOrder(t *testing.T) {
	t.Parallel()
	for _, folder := range []string{"screen", "console", "desk", "shell"} {
		order := documentedOrder(t, folder)
		entries, _ := os.ReadDir("internal/" + folder) // its doc.go has been read
		for _, entry := range entries {
			if entry.IsDir() && entry.Name() != "testdata" && !slices.Contains(order, entry.Name()) {
				t.Errorf("%s/doc.go does not list package %s", folder, entry.Name())
			}
		}
		for i, name := range order {
			pkg, err := build.ImportDir("internal/"+folder+"/"+name, 0)
			if err != nil {
				t.Fatal(err)
			}
			for _, path := range pkg.Imports {
				sibling, isSibling := strings.CutPrefix(path, "thuky/tui/internal/"+folder+"/")
				isApplication := path == "thuky/tui" || (path == "thuky/tui/internal/ledger" && folder != "shell")
				isListedLater := isSibling && !slices.Contains(order[:i], sibling)
				if isApplication || isListedLater {
					t.Errorf("package %s must not import %s: see %s/doc.go", name, path, folder)
				}
			}
		}
	}
}

// App only connects the parts. Put a new job in a part, and lower the limit when one moves out.
func TestApp_HasFewFunctions(t *testing.T) {
	t.Parallel()
	const limit = 187
	takesApp := regexp.MustCompile(`(?m)^func .*\w \*App\b`)
	files, _ := filepath.Glob("*.go") // the pattern is valid
	count := 0
	for _, file := range slices.DeleteFunc(files, func(f string) bool { return strings.HasSuffix(f, "_test.go") }) {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		count += len(takesApp.FindAll(source, -1))
	}
	if count == 0 || count > limit {
		t.Errorf("%d functions take an App, and the limit is %d", count, limit)
	}
}
