package paper_test

import (
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

// layers lists the packages in and below this folder, from the top down. The
// packages of one layer are independent of each other.
var layers = [][]string{
	{"internal/papertest"},
	{"."},
	{"minutes"},
	{"notices", "awards"},
	{"polling"},
	{"votes"},
	{"attendance"},
	{"terms"},
	{"prose"},
	{"document"},
}

// layerOf returns the index in layers of the package in dir, or -1 if it has
// none.
func layerOf(dir string) int {
	return slices.IndexFunc(layers, func(layer []string) bool { return slices.Contains(layer, dir) })
}

// mayImport reports whether the package in dir may import the given path.
func mayImport(dir, imported string) bool {
	rest, isOurs := strings.CutPrefix(imported+"/", "thuky/meeting/paper/")
	return !isOurs || layerOf(path.Clean(rest)) > layerOf(dir)
}

func TestImports_GoOneWay(t *testing.T) {
	unseen := slices.Concat(layers...)
	err := fs.WalkDir(os.DirFS("."), ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			return err
		}
		dir := path.Dir(name)
		if layerOf(dir) < 0 {
			t.Errorf("%s is in no layer; add its package to layers", name)
		}
		unseen = slices.DeleteFunc(unseen, func(listed string) bool { return listed == dir })
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ImportsOnly)
		if err != nil {
			return err
		}
		for _, spec := range file.Imports {
			if imported := stringLiteral(spec.Path); !mayImport(dir, imported) {
				t.Errorf("%s imports %s, which is not below it", name, imported)
			}
		}
		return nil
	})
	if err != nil || len(unseen) > 0 {
		t.Errorf("packages without files: %q, error: %v", unseen, err)
	}
}

func TestMayImport(t *testing.T) {
	for _, c := range []struct {
		dir, imported string
		want          bool
	}{
		{"votes", "thuky/meeting/paper/prose", true},
		{"votes", "thuky/meeting", true},
		{"votes", "thuky/meeting/paper/notices", false},
		{"votes", "thuky/meeting/paper", false},
		{"notices", "thuky/meeting/paper/awards", false},
		{".", "thuky/meeting/paper/internal/papertest", false},
	} {
		if got := mayImport(c.dir, c.imported); got != c.want {
			t.Errorf("mayImport(%q, %q) = %v", c.dir, c.imported, got)
		}
	}
}
