package text_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/terms"
	"thuky/meeting/tally"
	"thuky/tui/internal/text"
)

// parseGoFiles parses the Go files in dir, except tests.
func parseGoFiles(t *testing.T, dir string) []*ast.File {
	t.Helper()
	names, err := filepath.Glob(filepath.Join(dir, "*.go"))
	if err != nil {
		t.Fatal(err)
	}
	var files []*ast.File
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		src, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, src, parser.ParseComments)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, file)
	}
	return files
}

// allTexts returns every lang.Text literal in the source of this package,
// including those in maps and functions, and the sentences of the meeting's
// errors.
func allTexts(t *testing.T) []lang.Text {
	t.Helper()
	_, out := sentinelErrors(t, "../../../meeting")
	for _, file := range parseGoFiles(t, ".") {
		out = append(out, textLiteralsIn(file, stringLiteral)...)
	}
	return out
}

func textLiteralsIn(source ast.Node, stringOf func(ast.Expr) (string, bool)) (out []lang.Text) {
	ast.Inspect(source, func(n ast.Node) bool {
		lit, ok := n.(*ast.CompositeLit)
		if !ok || len(lit.Elts) != 2 {
			return true
		}
		vi, ok1 := stringOf(lit.Elts[0])
		en, ok2 := stringOf(lit.Elts[1])
		name, named := lit.Type.(*ast.SelectorExpr)
		isText := lit.Type == nil || (named && name.Sel.Name == "Text")
		if ok1 && ok2 && isText {
			out = append(out, lang.Text{vi, en})
		}
		return true
	})
	return out
}

func stringLiteral(e ast.Expr) (string, bool) {
	lit, ok := e.(*ast.BasicLit)
	if !ok || lit.Kind != token.STRING {
		return "", false
	}
	s, err := strconv.Unquote(lit.Value)
	return s, err == nil
}

var formatVerbPattern = regexp.MustCompile(`%[-+# 0]*\d*(?:\.\d+)?[a-zA-Z%]`)

func TestTexts_BothLanguagesHaveSameVerbs(t *testing.T) {
	all := allTexts(t)
	if len(all) < 300 {
		t.Fatalf("only %d texts were found", len(all))
	}
	for _, w := range all {
		vi := formatVerbPattern.FindAllString(w[lang.Vietnamese], -1)
		en := formatVerbPattern.FindAllString(w[lang.English], -1)
		switch {
		case strings.TrimSpace(w[lang.Vietnamese]) == "" || strings.TrimSpace(w[lang.English]) == "":
			t.Errorf("a language is missing: %q, %q", w[lang.Vietnamese], w[lang.English])
		case strings.Join(vi, "") != strings.Join(en, ""):
			t.Errorf("%q takes %v, %q takes %v", w[lang.Vietnamese], vi, w[lang.English], en)
		case !norm.NFC.IsNormalString(w[lang.Vietnamese]):
			t.Errorf("%q is not in NFC", w[lang.Vietnamese])
		case strings.ContainsAny(w[lang.Vietnamese]+w[lang.English], "\n\t"):
			t.Errorf("%q has more than a line", w[lang.Vietnamese])
		}
	}
}

func TestEventGroups_NameEveryEventType(t *testing.T) {
	kinds := map[string]bool{}
	for _, kind := range meeting.Kinds() {
		kinds[text.WithoutVersion(kind)] = true
		if text.EventGroupIndex(kind) < 0 {
			t.Errorf("%s has no name: add it to EventGroups", kind)
		}
	}
	for _, g := range text.EventTopics {
		for kind := range g.Names {
			if !kinds[kind] {
				t.Errorf("there is no kind %s", kind)
			}
		}
	}
}

func TestTexts_NameEveryMethodAndPhase(t *testing.T) {
	for _, m := range meeting.Methods() {
		if text.Methods[m] == (lang.Text{}) {
			t.Errorf("the method %s has no name", m)
		}
	}
	for _, s := range []meeting.Phase{meeting.Planned, meeting.Running, meeting.Ended} {
		if text.States[string(s)] == (lang.Text{}) {
			t.Errorf("the state %s has no name", s)
		}
	}
}

func TestTexts_FormattingBasics(t *testing.T) {
	w := lang.Text{"có %d, cần 100%%", "%d here, 100%% needed"}
	if got := w.In(lang.Vietnamese, 3); got != "có 3, cần 100%" {
		t.Error(got)
	}
	// Without arguments, a text such as a name is not treated as a format.
	if got := (lang.Text{"Đạt 100%", "100%"}).In(lang.Vietnamese); got != "Đạt 100%" {
		t.Error(got)
	}
	for in, want := range map[string]string{
		"đơn vị": "Đơn vị", "": "", "ủy quyền": "Ủy quyền", "ABC": "ABC", "▶ x": "▶ x",
	} {
		if got := name.Capitalise(in); got != want {
			t.Errorf("Capitalise(%q) = %q", in, got)
		}
	}
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		if got, ok := lang.Parse(l.String()); !ok || got != l {
			t.Errorf("%s is read as %s, %t", l, got, ok)
		}
	}
	if _, ok := lang.Parse("fr"); ok {
		t.Error("lang.Parse accepts a third language")
	}
}

func TestTexts_EnglishPlurals(t *testing.T) {
	for n, want := range map[int]string{
		1:  "Tied for 1 seat: A.",
		2:  "Tied for 2 seats: A.",
		11: "Tied for 11 seats: A.",
		21: "Tied for 21 seats: A.",
	} {
		if got := text.TiedAre.In(lang.English, n, "A"); got != want {
			t.Errorf("of %d: %q", n, got)
		}
	}
	if got := text.StandingFor.In(lang.English, 1, 2); got != "1 candidate, 2 seats" {
		t.Error(got)
	}
	got := text.Explain(lang.English, &meeting.Refusal{Why: meeting.ErrDiffer, Details: []any{1}})
	if !strings.Contains(got, "1 ballot paper:") {
		t.Error(got)
	}
}

// English uses a decimal point and Vietnamese a decimal comma.
func TestArithmetic_DecimalSeparator(t *testing.T) {
	n := tally.NameResult{Name: "A", Agree: 11, Base: 12, Needed: 7, Percent: "91,67", Passes: true}
	for l, want := range map[lang.Lang]string{lang.English: "(91.67%)", lang.Vietnamese: "(91,67%)"} {
		got := terms.Arithmetic(l, meeting.ShowOfHands, tally.Default(tally.Present), n, strconv.Itoa)
		if !strings.Contains(got, want) {
			t.Error(got)
		}
	}
}

// On the screen, numbers in sentences have no leading zero, to match the
// numbers beside them.
func TestFormatRule_NoLeadingZeros(t *testing.T) {
	r := tally.Default(tally.Cast)
	r.Quota = 3
	for _, method := range meeting.Methods() {
		got := text.FormatRule(lang.Vietnamese, meeting.Rule{Method: method, Rule: r}) +
			terms.Arithmetic(lang.Vietnamese, method, r,
				tally.NameResult{Agree: 9, Base: 8, Needed: 5, Recused: 1, Passes: true}, strconv.Itoa)
		r.Threshold = tally.Fraction{Den: 1}
		got += text.FormatRuleShort(lang.Vietnamese, method, r)
		got += terms.Needed(lang.Vietnamese, method, r, tally.NameResult{Needed: 1}, strconv.Itoa)
		if zero := regexp.MustCompile(`\b0[1-9]`).FindString(got); zero != "" {
			t.Errorf("%s: %s in %q", method, zero, got)
		}
		r.Threshold = tally.Default(tally.Cast).Threshold
	}
}
