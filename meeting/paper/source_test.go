package paper_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/phrase"
)

// textLiterals returns the lang.Text literals in the package's source.
func textLiterals(t *testing.T) []lang.Text {
	t.Helper()
	var out []lang.Text
	for _, file := range parseSourceFiles(t) {
		ast.Inspect(file, func(n ast.Node) bool {
			lit, ok := n.(*ast.CompositeLit)
			if !ok || len(lit.Elts) != len(lang.Codes()) {
				return true
			}
			name, qualified := lit.Type.(*ast.SelectorExpr)
			isText := qualified && name.Sel.Name == "Text"
			if lit.Type == nil || isText {
				vi, ok1 := constantString(lit.Elts[0])
				en, ok2 := constantString(lit.Elts[1])
				if ok1 && ok2 {
					out = append(out, lang.Text{vi, en})
				}
			}
			return true
		})
	}
	return out
}

// constantString returns the value of e if it is a string literal or a
// concatenation of them.
func constantString(e ast.Expr) (string, bool) {
	if sum, ok := e.(*ast.BinaryExpr); ok {
		a, ok1 := constantString(sum.X)
		b, ok2 := constantString(sum.Y)
		return a + b, ok1 && ok2
	}
	lit, ok := e.(*ast.BasicLit)
	return stringLiteral(e), ok && lit.Kind == token.STRING
}

// formatVerbs returns the fmt verbs in text, each with the number of its
// argument, in sorted order.
func formatVerbs(text string) []string {
	var out []string
	verbPattern := regexp.MustCompile(`%(?:\[(\d)\])?([a-z])`)
	for i, v := range verbPattern.FindAllStringSubmatch(strings.ReplaceAll(text, "%%", ""), -1) {
		if v[1] == "" {
			v[1] = fmt.Sprint(i + 1)
		}
		out = append(out, v[1]+v[2])
	}
	slices.Sort(out)
	return out
}

func TestTexts_HaveBothLanguagesAndSameVerbs(t *testing.T) {
	texts := textLiterals(t)
	if len(texts) < 150 {
		t.Fatalf("only %d texts were found", len(texts))
	}
	for _, text := range texts {
		vi, en := text[lang.Vietnamese], text[lang.English]
		switch {
		case strings.TrimSpace(vi) == "" || strings.TrimSpace(en) == "":
			t.Errorf("a language is missing: %q", text)
		case !slices.Equal(formatVerbs(vi), formatVerbs(en)):
			t.Errorf("%q takes %v, %q takes %v", vi, formatVerbs(vi), en, formatVerbs(en))
		case !norm.NFC.IsNormalString(vi):
			t.Errorf("%q is not in NFC", vi)
		}
	}
}

// TestPhrases_AllUsedWithEveryPlaceholder checks that some document uses each
// standard phrase, and that callers supply all of its placeholders.
func TestPhrases_AllUsedWithEveryPlaceholder(t *testing.T) {
	texts, used := map[string]string{}, map[string]bool{}
	for _, p := range phrase.Standard() {
		texts[p.Key] = p.Text[lang.Vietnamese]
	}
	for _, file := range parseSourceFiles(t) {
		ast.Inspect(file, func(n ast.Node) bool {
			if lit := stringLiteral(n); texts[lit] != "" {
				used[lit] = true
			}
			call, ok := n.(*ast.CallExpr)
			if !ok || len(call.Args) == 0 {
				return true
			}
			f, ok := call.Fun.(*ast.SelectorExpr)
			if !ok || !slices.Contains([]string{"Phrase", "WritePhrase", "Say"}, f.Sel.Name) {
				return true
			}
			keys := []string{stringLiteral(call.Args[0])}
			if sum, ok := call.Args[0].(*ast.BinaryExpr); ok { // a prefix plus an item type
				for _, itemType := range meeting.ItemTypes() {
					keys = append(keys, stringLiteral(sum.X)+string(itemType))
				}
			}
			given, pairs := map[string]bool{}, call.Args[1:]
			if call.Ellipsis.IsValid() {
				pairs = elementsAssignedTo(file, pairs[0])
			}
			for i := 0; i < len(pairs); i += 2 {
				given[name.Search(stringLiteral(pairs[i]))] = true
			}
			for _, key := range keys {
				used[key] = true
				for _, piece := range strings.Split(texts[key], "{")[1:] {
					if placeholder, _, _ := strings.Cut(piece, "}"); !given[name.Search(placeholder)] {
						t.Errorf("%s is used without {%s}", key, placeholder)
					}
				}
			}
			return true
		})
	}
	for key := range texts {
		if !used[key] {
			t.Errorf("no document uses %s", key)
		}
	}
}

// parseSourceFiles parses the files that word documents: those of this package,
// of the builders and of the types of ballot paper.
func parseSourceFiles(t *testing.T) (files []*ast.File) {
	t.Helper()
	own, _ := filepath.Glob("*.go") // the patterns are valid
	builders, _ := filepath.Glob("*/*.go")
	ballotTypes, _ := filepath.Glob("../ballot/*.go")
	for _, path := range slices.Concat(own, builders, ballotTypes) {
		if strings.HasSuffix(path, "_test.go") || strings.Contains(path, "papertest") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, file)
	}
	return files
}

// stringLiteral returns the value of n if it is a string literal, or else "".
func stringLiteral(n ast.Node) string {
	lit, ok := n.(*ast.BasicLit)
	if !ok || lit.Kind != token.STRING {
		return ""
	}
	s, err := strconv.Unquote(lit.Value)
	if err != nil {
		return ""
	}
	return s
}

// elementsAssignedTo returns the elements of the last slice literal that file assigns to the
// variable before its use.
func elementsAssignedTo(file *ast.File, use ast.Expr) (elements []ast.Expr) {
	ast.Inspect(file, func(n ast.Node) bool {
		a, ok := n.(*ast.AssignStmt)
		if ok && a.Pos() < use.Pos() && types.ExprString(a.Lhs[0]) == types.ExprString(use) {
			if list, ok := a.Rhs[0].(*ast.CompositeLit); ok {
				elements = list.Elts
			}
		}
		return true
	})
	return elements
}

// Some functions choose one of several phrases, and pass the same facts to each.
func TestPhrases_ChosenByKeyHaveTheirPlaceholders(t *testing.T) {
	var files []map[string]bool
	for _, file := range parseSourceFiles(t) {
		literals := map[string]bool{"gio": true} // PhraseWithTimeFilledIn supplies the time
		ast.Inspect(file, func(n ast.Node) bool {
			literals[stringLiteral(n)], literals[name.Search(stringLiteral(n))] = true, true
			return true
		})
		files = append(files, literals)
	}
	for _, p := range phrase.Standard() {
		pieces := strings.Split(p.Text[lang.Vietnamese], "{")[1:]
		suppliesAll := func(literals map[string]bool) bool {
			return literals[p.Key] && !slices.ContainsFunc(pieces, func(s string) bool {
				placeholder, _, _ := strings.Cut(s, "}")
				return !literals[name.Search(placeholder)]
			})
		}
		if !strings.HasPrefix(p.Key, "chair.") && !slices.ContainsFunc(files, suppliesAll) {
			t.Errorf("no file that names %s has all of its placeholders", p.Key)
		}
	}
}
