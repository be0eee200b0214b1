package paper

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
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

// texts are all that the package says in both languages, as it stands in its source.
func texts(t *testing.T) []lang.Text {
	t.Helper()
	var out []lang.Text
	for _, file := range sources(t) {
		ast.Inspect(file, func(n ast.Node) bool {
			lit, ok := n.(*ast.CompositeLit)
			if !ok || len(lit.Elts) != len(lang.Codes()) {
				return true
			}
			if name, named := lit.Type.(*ast.SelectorExpr); lit.Type == nil || named && name.Sel.Name == "Text" {
				vi, ok1 := constant(lit.Elts[0])
				en, ok2 := constant(lit.Elts[1])
				if ok1 && ok2 {
					out = append(out, lang.Text{vi, en})
				}
			}
			return true
		})
	}
	return out
}

// constant is the string that an expression is, over as many lines as it may stand.
func constant(e ast.Expr) (string, bool) {
	if sum, ok := e.(*ast.BinaryExpr); ok {
		a, ok1 := constant(sum.X)
		b, ok2 := constant(sum.Y)
		return a + b, ok1 && ok2
	}
	lit, ok := e.(*ast.BasicLit)
	return literal(e), ok && lit.Kind == token.STRING
}

// verbs are what a text is filled in with: the number of each argument, and how it is written.
func verbs(text string) []string {
	var out []string
	for i, v := range regexp.MustCompile(`%(?:\[(\d)\])?([a-z])`).FindAllStringSubmatch(strings.ReplaceAll(text, "%%", ""), -1) {
		if v[1] == "" {
			v[1] = fmt.Sprint(i + 1)
		}
		out = append(out, v[1]+v[2])
	}
	slices.Sort(out)
	return out
}

func TestEveryTextIsInBothLanguagesWithTheSameVerbs(t *testing.T) {
	all := texts(t)
	if len(all) < 150 {
		t.Fatalf("only %d texts were found", len(all))
	}
	for _, text := range all {
		vi, en := text[lang.Vietnamese], text[lang.English]
		switch {
		case strings.TrimSpace(vi) == "" || strings.TrimSpace(en) == "":
			t.Errorf("a language is missing: %q", text)
		case !slices.Equal(verbs(vi), verbs(en)):
			t.Errorf("%q takes %v, %q takes %v", vi, verbs(vi), en, verbs(en))
		case !norm.NFC.IsNormalString(vi):
			t.Errorf("%q is not in NFC", vi)
		}
	}
}

// Every phrase that an office can word is said by some paper, with all its placeholders filled.
func TestEveryPhraseIsSaidWithItsFacts(t *testing.T) {
	texts, used := map[string]string{}, map[string]bool{}
	for _, p := range phrase.Standard() {
		texts[p.Key] = p.Text[lang.Vietnamese]
	}
	for _, file := range sources(t) {
		ast.Inspect(file, func(n ast.Node) bool {
			if lit := literal(n); texts[lit] != "" {
				used[lit] = true
			}
			call, ok := n.(*ast.CallExpr)
			if !ok || len(call.Args) == 0 {
				return true
			}
			f, ok := call.Fun.(*ast.SelectorExpr)
			if !ok || (f.Sel.Name != "phrase" && f.Sel.Name != "tell" && f.Sel.Name != "Say") {
				return true
			}
			keys := []string{literal(call.Args[0])}
			if sum, ok := call.Args[0].(*ast.BinaryExpr); ok { // the phrase of a part
				for _, part := range meeting.Parts() {
					keys = append(keys, literal(sum.X)+string(part))
				}
			}
			given := map[string]bool{}
			for i := 1; i < len(call.Args); i += 2 {
				given[name.Search(literal(call.Args[i]))] = true
			}
			for _, key := range keys {
				used[key] = true
				for _, piece := range strings.Split(texts[key], "{")[1:] {
					if what, _, _ := strings.Cut(piece, "}"); !given[name.Search(what)] {
						t.Errorf("%s is said without {%s}", key, what)
					}
				}
			}
			return true
		})
	}
	for key := range texts {
		if !used[key] {
			t.Errorf("no paper says %s", key)
		}
	}
}

func sources(t *testing.T) (all []*ast.File) {
	t.Helper()
	list, err := os.ReadDir(".")
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range list {
		if !strings.HasSuffix(f.Name(), ".go") || strings.HasSuffix(f.Name(), "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), f.Name(), nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, file)
	}
	return all
}

// literal is the string that a node stands for; empty for every other node.
func literal(n ast.Node) string {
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
