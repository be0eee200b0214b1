package data

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

var (
	verbPattern      = regexp.MustCompile(`%(\[\d+\])?[-0-9.]*[a-z]`)
	vietnameseLetter = regexp.MustCompile(`[À-ÖØ-öø-ỹ]`)
)

// Every lang.Text literal in the source must have both languages, with the same
// format verbs. The English may contain no Vietnamese letters, except in the
// name of that language.
func TestTexts_ExistInBothLanguages(t *testing.T) {
	texts, files := 0, token.NewFileSet()
	must(t, filepath.WalkDir("..", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Name() == "demo" { // the demo's content may be in one language only
			return fs.SkipDir
		}
		if err != nil || entry.IsDir() || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(files, path, nil, 0)
		if err != nil {
			return err
		}
		ast.Inspect(file, func(n ast.Node) bool {
			for _, text := range textLiterals(n) {
				texts++
				vi, en := literalText(text.Elts[0]), ""
				if len(text.Elts) == 2 {
					en = literalText(text.Elts[1])
				}
				hasVietnamese := vietnameseLetter.MatchString(strings.ReplaceAll(en, "Tiếng Việt", ""))
				if vi == "" || en == "" || !slices.Equal(formatVerbs(vi), formatVerbs(en)) || hasVietnamese {
					t.Errorf("%s: %q, %q", files.Position(text.Pos()), vi, en)
				}
			}
			return true
		})
		return nil
	}))
	if texts < 1000 {
		t.Errorf("only %d texts were found", texts)
	}
}

// formatVerbs returns the format verbs of text in order, or sorted by index if
// they are indexed.
func formatVerbs(text string) []string {
	all := verbPattern.FindAllString(text, -1)
	if strings.Contains(text, "%[") {
		slices.Sort(all)
	}
	return all
}

// textLiterals returns n if it is a non-empty lang.Text literal, or its
// elements if it is a slice, array or map of them.
func textLiterals(n ast.Node) (texts []*ast.CompositeLit) {
	lit, ok := n.(*ast.CompositeLit)
	if !ok || len(lit.Elts) == 0 {
		return nil
	}
	elements := lit.Type
	switch of := lit.Type.(type) {
	case *ast.ArrayType:
		elements = of.Elt
	case *ast.MapType:
		elements = of.Value
	}
	if elements == nil || types.ExprString(elements) != "lang.Text" {
		return nil
	}
	if elements == lit.Type {
		return []*ast.CompositeLit{lit}
	}
	for _, e := range lit.Elts {
		if pair, ok := e.(*ast.KeyValueExpr); ok {
			e = pair.Value
		}
		if text, ok := e.(*ast.CompositeLit); ok && text.Type == nil && len(text.Elts) > 0 {
			texts = append(texts, text)
		}
	}
	return texts
}

// literalText returns the string that e evaluates to, with "·" for any part
// that is not a literal.
func literalText(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.BasicLit:
		if s, err := strconv.Unquote(e.Value); err == nil {
			return s
		}
	case *ast.BinaryExpr:
		return literalText(e.X) + literalText(e.Y)
	}
	return "·"
}
