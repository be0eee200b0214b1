package walktest_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
)

// tuiFolder is the folder whose source is searched for dialogs.
const tuiFolder = "../../.."

// A site is a call in the source that builds a form or a picker.
type site struct {
	function    string // such as "screen/decisions.editDecisionForm"
	file        string // relative to tuiFolder
	first, last int    // its lines
}

// builders names the functions and methods that build a form or a picker for any screen.
var builders = []string{
	"NewForm", "NewPick", "NewMenu", "QuestionForm", "EditForm", "EventForm", "FieldForm", "FieldEventForm",
	"ReasonForm", "RowPicker", "RowSearchDialog",
}

// findSites returns every call of one of the builders, outside the tests.
func findSites(t *testing.T) (sites []site) {
	fixture.Must(t, filepath.WalkDir(tuiFolder, func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && slices.Contains([]string{"story", "testdata"}, entry.Name()):
			return filepath.SkipDir
		case strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go"):
			sites = append(sites, sitesIn(t, name)...)
		}
		return nil
	}))
	return sites
}

// sitesIn returns the sites in the named file.
func sitesIn(t *testing.T, name string) (sites []site) {
	files := token.NewFileSet()
	source, err := parser.ParseFile(files, name, nil, parser.SkipObjectResolution)
	fixture.Must(t, err)

	file := strings.TrimPrefix(filepath.ToSlash(name), tuiFolder+"/")
	folder := strings.TrimPrefix(path.Dir(file), "internal/")
	for _, declaration := range source.Decls {
		function := folder
		if f, ok := declaration.(*ast.FuncDecl); ok {
			function += "." + f.Name.Name
		}
		for node := range ast.Preorder(declaration) {
			if call, ok := node.(*ast.CallExpr); ok && slices.Contains(builders, calledName(call)) {
				first, last := files.Position(call.Pos()).Line, files.Position(call.End()).Line
				sites = append(sites, site{function, file, first, last})
			}
		}
	}
	return sites
}

// calledName returns the name of the function that call calls, without its package or receiver.
func calledName(call *ast.CallExpr) string {
	switch f := call.Fun.(type) {
	case *ast.SelectorExpr:
		return f.Sel.Name
	case *ast.Ident:
		return f.Name
	}
	return ""
}

// isInBuilder reports whether s is in one of the builders, and so serves many dialogs.
func (s site) isInBuilder() bool {
	return slices.Contains(builders, strings.TrimPrefix(path.Ext(s.function), "."))
}

// sitesOf returns those of all that are among the calls of origin, innermost first. It stops at the first
// that is not in a builder: any further site is another dialog, whose answer opened this one.
func sitesOf(origin []uintptr, all []site) (sites []site) {
	frames := runtime.CallersFrames(origin)
	for more := len(origin) > 0; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		for _, s := range all {
			if s.first <= frame.Line && frame.Line <= s.last && strings.HasSuffix(frame.File, "/tui/"+s.file) {
				sites = append(sites, s)
			}
		}
		more = more && (sites == nil || sites[len(sites)-1].isInBuilder())
	}
	return sites
}
