package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"strings"
	"testing"
)

// sources imports packages from their declarations, by import path.
type sources map[string]string

func (s sources) Import(path string) (*types.Package, error) {
	declarations, ok := s[path]
	if !ok {
		return nil, os.ErrNotExist
	}
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, path, "package p\n"+declarations, 0)
	if err != nil {
		return nil, err
	}
	return (&types.Config{Importer: s}).Check(path, fset, []*ast.File{file}, nil)
}

func breaksBetween(t *testing.T, before string, after sources) []string {
	t.Helper()
	release, err := sources{"lib": before}.Import("lib")
	if err != nil {
		t.Fatal(err)
	}
	breaks, err := findBreaks([]*types.Package{release}, after)
	if err != nil {
		t.Fatal(err)
	}
	return breaks
}

func TestFindBreaks_AcceptsTypeBehindAlias(t *testing.T) {
	const document = `type Document struct{ Title string }; func (Document) Pages() int { return 0 };`
	const build = `func Build() []Document { return nil }`
	after := sources{
		"lib/internal/document": document,
		"lib":                   `import d "lib/internal/document"; type Document = d.Document; func New() {};` + build,
	}
	if breaks := breaksBetween(t, document+build, after); len(breaks) > 0 {
		t.Errorf("a compatible change is reported: %q", breaks)
	}
}

func TestFindBreaks_ReportsRealBreaks(t *testing.T) {
	for name, c := range map[string]struct{ before, after string }{
		"removed function":  {`func X() {}`, ``},
		"new parameter":     {`func X() {}`, `func X(...int) {}`},
		"changed generic":   {`func X[T any](T) {}`, `func X[T comparable](T) {}`},
		"changed variable":  {`var X int`, `var X int64`},
		"changed value":     {`const X = 0.5`, `const X = 0.25`},
		"newly typed value": {`const X = 1`, `const X int = 1`},
		"changed constant":  {`const X int8 = 1`, `const X int16 = 1`},
		"removed field":     {`type X struct{ A, B int }`, `type X struct{ A int }`},
		"changed field":     {`type X struct{ A int }`, `type X struct{ A uint }`},
		"generic field":     {`type X[T any] struct{ A T }`, `type X[T any] struct{ A *T }`},
		"not comparable":    {`type X struct{ A int }`, `type X struct{ A int; b []int }`},
		"underlying type":   {`type X int`, `type X int64`},
		"pointer receiver":  {`type X int; func (X) M() {}`, `type X int; func (*X) M() {}`},
		"wider interface":   {`type X interface{ M() }`, `type X interface{ M(); N() }`},
		"private parameter": {`type p int; func X(p) {}`, `type p int`},
	} {
		t.Run(name, func(t *testing.T) {
			if breaks := breaksBetween(t, c.before, sources{"lib": c.before}); len(breaks) > 0 {
				t.Fatalf("an unchanged package is reported: %q", breaks)
			}
			breaks := breaksBetween(t, c.before, sources{"lib": c.after})
			if len(breaks) == 0 || !strings.HasPrefix(breaks[0], "lib.X:") {
				t.Errorf("got %q, want a break of lib.X", breaks)
			}
		})
	}
}

func TestFindBreaks_ReportsRemovedPackage(t *testing.T) {
	if breaks := breaksBetween(t, `func X() {}`, sources{}); len(breaks) == 0 {
		t.Error("a removed package is not reported")
	}
}
