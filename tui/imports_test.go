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

	"thuky/data/fixture"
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

// readsComputer matches code that reads the user's settings, folders or terminal.
var readsComputer = regexp.MustCompile(`os\.(Getenv|LookupEnv|Environ|User\w+Dir)\b`)

// A computerReaders reports, for each folder of the module that has been examined,
// whether its package or one that it imports matches readsComputer.
type computerReaders map[string]bool

// anyOf reports whether any package of this module among paths reads the computer.
func (known computerReaders) anyOf(t *testing.T, paths []string) bool {
	t.Helper()
	return slices.ContainsFunc(paths, func(path string) bool {
		dir, isOwn := strings.CutPrefix(path, "thuky/")
		if !isOwn || dir == "data/fixture" || dir == "meeting/seeded" { // these read only the tests' own variables
			return false
		}
		if _, examined := known[dir]; !examined {
			pkg, _ := build.ImportDir("../"+dir, 0) // a folder without code reads nothing
			known[dir] = anyFileMatches(t, pkg, pkg.GoFiles, readsComputer) || known.anyOf(t, pkg.Imports)
		}
		return known[dir]
	})
}

func anyFileMatches(t *testing.T, pkg *build.Package, names []string, pattern *regexp.Regexp) bool {
	t.Helper()
	return slices.ContainsFunc(names, func(name string) bool {
		return pattern.Match(fixture.Read(t, filepath.Join(pkg.Dir, name)))
	})
}

func TestImports_TestsThatReachComputerAreIsolated(t *testing.T) {
	t.Parallel()
	isolates := regexp.MustCompile(`fixture\.(Main|Run|RunIsolated)\(`)
	readers := computerReaders{}

	check := func(dir string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() {
			return err
		}
		pkg, _ := build.ImportDir("../"+dir, 0) // a folder without code has no tests
		tests := slices.Concat(pkg.TestGoFiles, pkg.XTestGoFiles)
		reached := slices.Concat([]string{"thuky/" + dir}, pkg.TestImports, pkg.XTestImports)
		if len(tests) > 0 && readers.anyOf(t, reached) && !anyFileMatches(t, pkg, tests, isolates) {
			t.Errorf("%s needs a TestMain that calls fixture.RunIsolated", dir)
		}
		return nil
	}
	for _, top := range []string{"data", "meeting", "tui"} {
		fixture.Must(t, fs.WalkDir(os.DirFS(".."), top, check))
	}
}
