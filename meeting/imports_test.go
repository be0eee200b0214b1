package meeting

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// importRules lists the imports and calls that parts of the module may not use.
// Each path also covers everything below it.
var importRules = []struct {
	in      string   // the folder or file that the rule applies to; empty for the whole module
	notIn   []string // the folders and files that are exempt
	imports []string // the forbidden imports
	except  string   // an import that is allowed despite imports
	calls   []string // the forbidden functions, as package.Function
	reason  string
}{
	{
		in:    "meeting",
		notIn: []string{"meeting/paper/internal/papertest", "meeting/seeded"}, // only tests import them
		imports: []string{
			"os", "net", "syscall", "io/ioutil", "path/filepath", "log", "math/rand", "crypto/rand", "thuky/data",
			"thuky/tui",
			"go.etcd.io", "charm.land", "github.com/charmbracelet", "github.com/spf13", "golang.org/x/term",
			"golang.org/x/sys",
		},
		calls: []string{
			"time.Now", "time.Since", "time.Until", "time.Sleep", "time.After", "time.AfterFunc", "time.Tick",
			"time.NewTimer", "time.NewTicker",
		},
		reason: "the domain does no I/O and reads no clock: times and IDs are passed in",
	},
	{
		in:      "meeting/name",
		imports: []string{"thuky/meeting/tally", "thuky/meeting/paper"},
		reason:  "name is a leaf package that any other may import",
	},
	{
		in:      "meeting/tally",
		imports: []string{"thuky/meeting/paper"},
		reason:  "the vote calculator is independent of meetings",
	},
	{
		in:      "tui",
		notIn:   []string{"tui/command", "tui/internal/story/storytest"}, // stories read exported files
		imports: []string{"thuky/data", "go.etcd.io"},
		reason:  "the UI saves through its own Backend interface",
	},
	{in: "data", imports: []string{"thuky/tui"}, reason: "storage is independent of the UI"},
	{
		in:      "main.go",
		imports: []string{"thuky/data"},
		except:  "thuky/data/etcd",
		reason:  "only tui/command connects the UI to storage",
	},
	{
		in:      "tui",
		notIn:   []string{"tui/command"},
		imports: []string{"thuky/tui/command"},
		reason:  "the command line starts everything else",
	},
	{
		notIn:   []string{"main.go"},
		imports: []string{"thuky/tui/command/extras/devices", "thuky/data/etcd"},
		reason:  "optional features must stay removable",
	},
	{
		notIn:   []string{"tui"},
		imports: []string{"charm.land/bubbletea", "charm.land/bubbles", "github.com/charmbracelet/bubbletea"},
		reason:  "only tui may import Bubble Tea",
	},
	{
		notIn: []string{
			"data/export/internal/exporttest", "data/fixture", "meeting/paper/internal/papertest", "tui/internal/story",
		},
		imports: []string{"thuky/meeting/seeded", "thuky/tui/internal/story"},
		reason:  "only tests and their helpers may import test helpers",
	},
}

// TestImports_FollowRules checks every non-test file of the module against
// importRules.
func TestImports_FollowRules(t *testing.T) {
	t.Parallel()
	files, err := listSourceFiles("..")
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Contains(files, "meeting/record.go") {
		t.Fatalf("the module was not found: %v", files)
	}
	for _, file := range files {
		parsed, err := parser.ParseFile(token.NewFileSet(), filepath.Join("..", file), nil, parser.SkipObjectResolution)
		if err != nil {
			t.Error(err)
			continue
		}
		for _, violation := range findImportViolations(file, parsed) {
			t.Error(violation)
		}
	}
}

// listSourceFiles returns the paths, relative to root, of the module's non-test
// Go files.
func listSourceFiles(root string) ([]string, error) {
	var files []string
	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && path != root && (strings.HasPrefix(d.Name(), ".") || d.Name() == "testdata") {
			return fs.SkipDir
		}
		if !d.IsDir() && strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go") {
			within, err := filepath.Rel(root, path)
			files = append(files, filepath.ToSlash(within))
			return err
		}
		return nil
	})
	return files, err
}

// findImportViolations returns a message for each import or call in file that
// breaks one of importRules.
func findImportViolations(file string, parsed *ast.File) []string {
	var found []string
	for _, rule := range importRules {
		exempt := slices.ContainsFunc(rule.notIn, func(p string) bool { return isWithin(file, p) })
		if exempt || !isWithin(file, rule.in) {
			continue
		}
		for _, spec := range parsed.Imports {
			path, _ := strconv.Unquote(spec.Path.Value) // the parser has validated the literal
			forbidden := slices.ContainsFunc(rule.imports, func(p string) bool { return isWithin(path, p) })
			if forbidden && path != rule.except {
				found = append(found, fmt.Sprintf("%s imports %s: %s", file, path, rule.reason))
			}
		}
		ast.Inspect(parsed, func(n ast.Node) bool {
			if sel, ok := n.(*ast.SelectorExpr); ok {
				if pkg, ok := sel.X.(*ast.Ident); ok && slices.Contains(rule.calls, pkg.Name+"."+sel.Sel.Name) {
					found = append(found, fmt.Sprintf("%s uses %s.%s: %s", file, pkg.Name, sel.Sel.Name, rule.reason))
				}
			}
			return true
		})
	}
	return found
}

// isWithin reports whether path is folder or is below it. An empty folder
// contains every path.
func isWithin(path, folder string) bool {
	return folder == "" || path == folder || strings.HasPrefix(path, folder+"/")
}

func TestFindImportViolations_DetectsForbiddenUse(t *testing.T) {
	for _, c := range []struct {
		file, source string
		want         int
	}{
		{"meeting/x.go", `import "os"`, 1},
		{"meeting/paper/x.go", `import "os/exec"; import "net/http"`, 2},
		{"meeting/x.go", `import "time"; var _ = time.Now`, 1},
		{"meeting/x.go", `import "time"; var _ = time.Second`, 0},
		{"meeting/x.go", `import "charm.land/bubbletea/v2"`, 2},
		{"meeting/x.go", `import "math/rand/v2"`, 1},
		{"data/x.go", `import "thuky/tui/internal/text"`, 1},
		{"data/x.go", `import "thuky/meeting"; import "os"`, 0},
		{"data/export/x.go", `import "charm.land/bubbletea/v2"`, 1},
		{"tui/internal/screen/x.go", `import "charm.land/bubbletea/v2"; import "thuky/data/demo"`, 1},
		{"tui/command/x.go", `import "thuky/tui"; import "thuky/data"`, 0},
		{"tui/x.go", `import "thuky/tui/command"`, 1},
		{"data/demo/x.go", `import "thuky/tui/command"`, 1},
		{"tui/command/x.go", `import "thuky/tui/command/extras"; import "thuky/data/etcd"`, 1},
		{"main.go", `import "thuky/tui/command"; import _ "thuky/data/etcd"`, 0},
		{"main.go", `import "thuky/tui"; import "thuky/data"`, 1},
		{"main.go", `import "charm.land/bubbletea/v2"`, 1},
	} {
		parsed, err := parser.ParseFile(token.NewFileSet(), c.file, "package x; "+c.source, 0)
		if err != nil {
			t.Fatal(err)
		}
		if found := findImportViolations(c.file, parsed); len(found) != c.want {
			t.Errorf("%s with %s: %q, want %d", c.file, c.source, found, c.want)
		}
	}
}
