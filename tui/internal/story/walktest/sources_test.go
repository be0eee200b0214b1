package walktest_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"path"
	"path/filepath"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/tui/internal/widget/dialog"
)

// tuiFolder is the folder whose source is searched for dialogs.
const tuiFolder = "../../.."

// A site is a place in the source that makes a dialog: a call of a builder, or a type that implements
// [dialog.Dialog].
type site struct {
	name        string // of the function or the type, such as "screen/decisions.editDecisionForm"
	file        string // relative to tuiFolder
	first, last int    // the lines of the call; zero for a type
}

// helpers names the functions and methods that build a dialog for any screen.
var helpers = []string{
	"QuestionForm", "EditForm", "EventForm", "FieldForm", "FieldEventForm", "FilePicker", "ReasonForm", "RowPicker",
	"RowSearchDialog",
}

// isConstructor reports whether the named function of package dialog returns a dialog that has an origin.
func isConstructor(name string) bool {
	return strings.HasPrefix(name, "New") &&
		!slices.Contains([]string{"NewPrivateNote", "NewSearchInput", "NewTopicIndex"}, name)
}

// A file is a parsed file of the source.
type file struct {
	*ast.File
	name  string // relative to tuiFolder
	lines *token.FileSet
}

// readSource returns the files below tuiFolder, without those of the tests.
func readSource(t *testing.T) (files []file) {
	lines := token.NewFileSet()
	fixture.Must(t, filepath.WalkDir(tuiFolder, func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && slices.Contains([]string{"story", "testdata"}, entry.Name()):
			return filepath.SkipDir
		case !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go"):
			return nil
		}

		parsed, err := parser.ParseFile(lines, name, nil, parser.SkipObjectResolution)
		files = append(files, file{parsed, strings.TrimPrefix(filepath.ToSlash(name), tuiFolder+"/"), lines})
		return err
	}))
	return files
}

// findSites returns the sites in files.
func findSites(files []file) (sites []site) {
	for _, f := range files {
		sites = append(sites, sitesIn(f)...)
	}
	return sites
}

func sitesIn(source file) (sites []site) {
	folder := strings.TrimPrefix(path.Dir("tui/"+source.name), "tui/internal/")
	for _, declaration := range source.Decls {
		function := folder
		if f, ok := declaration.(*ast.FuncDecl); ok {
			function += "." + f.Name.Name
			if receiver := dialogTypeOf(f); receiver != "" {
				sites = append(sites, site{name: folder + "." + receiver, file: source.name})
			}
		}
		if function == "screen/attendance.TellerPicker" { // its picker reads a line, and never opens
			continue
		}
		for node := range ast.Preorder(declaration) {
			if call, ok := node.(*ast.CallExpr); ok && callsBuilder(source.File, call) {
				first, last := source.lines.Position(call.Pos()).Line, source.lines.Position(call.End()).Line
				sites = append(sites, site{function, source.name, first, last})
			}
		}
	}
	return sites
}

// dialogTypeOf returns the type of the receiver of f, if f is the method Keys of [dialog.Dialog].
// Otherwise it returns "".
func dialogTypeOf(f *ast.FuncDecl) string {
	if f.Recv == nil || f.Name.Name != "Keys" || f.Type.Results.NumFields() != 2 {
		return ""
	}
	return strings.TrimPrefix(types.ExprString(f.Recv.List[0].Type), "*")
}

// callsBuilder reports whether call, which is in source, calls one of the constructors or helpers.
func callsBuilder(source *ast.File, call *ast.CallExpr) bool {
	qualifier, name := source.Name.Name, ""
	switch f := call.Fun.(type) {
	case *ast.SelectorExpr:
		qualifier, name = types.ExprString(f.X), f.Sel.Name
	case *ast.Ident:
		name = f.Name
	}
	return slices.Contains(helpers, name) || (qualifier == "dialog" && isConstructor(name))
}

// isInBuilder reports whether s is in one of the constructors or helpers, and so serves many dialogs.
func (s site) isInBuilder() bool {
	function := strings.TrimPrefix(path.Ext(s.name), ".")
	isInConstructor := strings.HasPrefix(s.name, "widget/dialog.") && isConstructor(function)
	return isInConstructor || slices.Contains(helpers, function)
}

// A source says which code has built a dialog.
type source struct {
	of     reflect.Type
	stacks [][]uintptr
}

func sourceOf(d dialog.Dialog) source { return source{reflect.TypeOf(d).Elem(), dialog.Origins(d)} }

// sitesAmong returns those of all that have built the dialog. The last one tells it from other dialogs.
func (from source) sitesAmong(all []site) (sites []site) {
	for _, s := range all {
		if s.first == 0 && strings.HasSuffix(from.of.PkgPath()+"."+from.of.Name(), "/"+s.name) {
			sites = append(sites, s)
		}
	}
	for _, stack := range from.stacks {
		sites = append(sites, callsAmong(stack, all)...)
	}
	return sites
}

// callsAmong returns those of all that are in stack, innermost first. It stops at the first that is not
// in a builder: any further site is another dialog, whose answer opened this one.
func callsAmong(stack []uintptr, all []site) (sites []site) {
	frames := runtime.CallersFrames(stack)
	for more := len(stack) > 0; more; {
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
