package ballot_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

// mayReadStrike lists the code that may use tally.Rule.Strike, as patterns for
// "file" or "file:function".
var mayReadStrike = []string{
	"meeting/ballot/*",
	"meeting/tally/*",
	"meeting/tally/*/*",
	"data/templates/rules.go", // reads the rule from a file
	// These choose the version of an event.
	"meeting/*.go:Kind",
	"meeting/*.go:eventVersion",
}

// handlesAnyPaper lists the files that must work for every type of ballot paper,
// and so cannot know what a mark means.
var handlesAnyPaper = []string{
	"meeting/vote.go", "meeting/vote_ballot.go", "meeting/vote_recount.go",
	"meeting/paper/polling/ballot*.go", "meeting/paper/polling/count*.go",
	"meeting/paper/votes/ballot_log.go", "meeting/paper/votes/combined_paper.go",
	"meeting/paper/votes/recount.go", "meeting/paper/votes/parts.go",
	"meeting/paper/votes/tellers_report.go", "meeting/paper/votes/weighted_papers.go",
	"tui/internal/screen/countview/*", "tui/internal/roomview/*", "tui/internal/roomview/render/*",
	"tui/internal/screen/vote/paper_*.go", "tui/internal/screen/vote/recount.go", "tui/internal/screen/vote/strip.go",
	"tui/internal/screen/vote/teller.go", "tui/internal/screen/vote/totals.go",
}

func matchesAny(patterns []string, names ...string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		return slices.ContainsFunc(names, func(name string) bool {
			matches, err := path.Match(pattern, name)
			return matches && err == nil
		})
	})
}

// seamLeaks returns the names in a Go file that depend on one type of ballot
// paper, although the file may not.
func seamLeaks(t *testing.T, name, source string) (leaks []string) {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), name, source, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	for _, decl := range file.Decls {
		place := name
		if function, ok := decl.(*ast.FuncDecl); ok {
			place += ":" + function.Name.Name
		}
		ast.Inspect(decl, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.Ident:
				if n.Name == "Strike" && !matchesAny(mayReadStrike, name, place) {
					leaks = append(leaks, place+": Strike")
				}
			case *ast.SelectorExpr:
				if isMarkWithMeaning(n) && matchesAny(handlesAnyPaper, name) {
					leaks = append(leaks, place+": tally."+n.Sel.Name)
				}
			}
			return true
		})
	}
	return leaks
}

func isMarkWithMeaning(e *ast.SelectorExpr) bool {
	pkg, ok := e.X.(*ast.Ident)
	return ok && pkg.Name == "tally" && slices.Contains([]string{"Agree", "Disagree", "BothBoxes"}, e.Sel.Name)
}

func TestSeam_OtherCodeAsksTheType(t *testing.T) {
	module, checked := os.DirFS("../.."), 0
	err := fs.WalkDir(module, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			return err
		}
		source, err := fs.ReadFile(module, name)
		if err != nil {
			return err
		}
		checked++
		for _, leak := range seamLeaks(t, name, string(source)) {
			t.Errorf("%s; ask the ballot.Type instead", leak)
		}
		return nil
	})
	if err != nil || checked < 100 {
		t.Fatalf("checked %d files: %v", checked, err)
	}
	for _, pattern := range handlesAnyPaper {
		if names, _ := fs.Glob(module, pattern); len(names) == 0 {
			t.Errorf("no file matches %s", pattern)
		}
	}
}

func TestSeam_CheckFindsLeaks(t *testing.T) {
	for _, c := range []struct {
		file, source string
		leaks        int
	}{
		{"tui/app.go", "func f() bool { return r.Rule.Strike }", 1},
		{"tui/app.go", "var r = tally.Rule{Strike: true}", 1},
		{"meeting/vote.go", "func check() bool { return r.Strike }", 1},
		{"meeting/vote.go", "func Kind() bool { return r.Strike }", 0},
		{"meeting/paper/polling/count_log.go", "var m = tally.Agree", 1},
		{"meeting/paper/polling/count_log.go", "var m, n = tally.None, result.Agree", 0},
		{"meeting/vote_rollcall.go", "var m = tally.Agree", 0},
	} {
		if got := seamLeaks(t, c.file, "package p\n"+c.source); len(got) != c.leaks {
			t.Errorf("%s in %s: found %q, want %d", c.source, c.file, got, c.leaks)
		}
	}
}
