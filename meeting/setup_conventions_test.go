package meeting

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// wordingFiles and wordingDeclarations may depend on the language, because they
// write or select text and decide nothing about procedure.
var (
	wordingFiles        = []string{"setup_language.go", "setup_organisation.go"}
	wordingDeclarations = []string{
		// These write text in the meeting's language.
		"CopyError.Error", "Settings.membersLabel", "Meeting.Ballot", "nextMeetingBuilder.format",
		"Template.organisationTerms", "Template.fillPlaceholders", "Template.organisationName",
		"Info.WithOrganisation", "Meeting.renameItem", "Meeting.NameAsOrigin", "Info.itemToReviewActions",
		"Meeting.spokenQualifications", "Meeting.CoveredItemsClause", "Locale.moveDate", "Info.YearName",
		// These select the standard files of a language.
		"EnglishTemplates", "LanguageIn", "Majorities", "StandardAgendas", "Templates", "TemplatesOf",
		"Meeting.LikelyMotionRule", "StandardNamedRules",
		// These set the locale, time zone and letterhead of a new meeting.
		"Template.defaultStart", "Template.localise", "Info.WithStart",
	}
)

// TestConventions_RulesDoNotReadLanguage checks that the package's rules learn
// about the language and the meeting type only from conventions.
func TestConventions_RulesDoNotReadLanguage(t *testing.T) {
	paths, err := filepath.Glob("*.go")
	if err != nil || !slices.Contains(paths, "setup_conventions.go") {
		t.Fatalf("the package's files were not found: %v", err)
	}
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") || path == "setup_conventions.go" {
			continue
		}
		for _, use := range forbiddenLanguageUses(t, path, nil) {
			t.Errorf("%s: %s; read a field of conventions instead", path, use)
		}
	}
}

func TestForbiddenLanguageUses(t *testing.T) {
	for _, c := range []struct {
		file, source string
		forbidden    bool
	}{
		{"vote.go", `func f() bool { return m.Info.Locale.Lang() == l }`, true},
		{"vote.go", `func f() bool { return l != lang.Vietnamese }`, true},
		{"vote.go", `func f() bool { return l == America }`, true},
		{"vote.go", `func f() bool { return m.Info.Locale.Language == "vi" }`, true},
		{"vote.go", `func f() bool { return m.Info.Settings.Persons }`, true},
		{"vote.go", `func f() bool { return m.Info.Settings.Congress() }`, true},
		{"vote.go", `func f() bool { return strings.Contains(form.Called, "x") }`, true},
		{"vote.go", `var rule = func() bool { return m.Info.Locale.American() }`, true},
		{"vote.go", `func f() bool { return m.Info.conventions().ballotIfUnopposed }`, false},
		{"vote.go", `func f() bool { return person.Called() == "x" }`, false},
		{"vote.go", `func f(l lang.Lang) NamedRule { return ElectionRule(t.Language) }`, false},
		{"setup_language.go", `func f() bool { return l == lang.English && f.Called != "" }`, false},
		{"setup_language.go", `func f() bool { return f.Called == congressName }`, true},
		{"setup_language.go", `func f() { switch f.Called { case "x": } }`, true},
	} {
		if uses := forbiddenLanguageUses(t, c.file, "package x; "+c.source); (len(uses) > 0) != c.forbidden {
			t.Errorf("%s with %s: found %q, want forbidden = %t", c.file, c.source, uses, c.forbidden)
		}
	}
}

// forbiddenLanguageUses describes each place in a file that should read
// conventions instead. It parses source, or the file at path if source is nil.
func forbiddenLanguageUses(t *testing.T, path string, source any) (uses []string) {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), path, source, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	for _, decl := range file.Decls {
		name := declarationName(decl)
		isWording := slices.Contains(wordingFiles, path) || slices.Contains(wordingDeclarations, name)
		ast.PreorderStack(decl, nil, func(node ast.Node, stack []ast.Node) bool {
			expr, ok := node.(ast.Expr)
			if !ok {
				return true
			}
			parent := stack[len(stack)-1]
			if comparesTerm(expr, parent) || (!isWording && readsLanguage(expr, parent)) {
				uses = append(uses, name+" uses "+types.ExprString(expr))
			}
			return true
		})
	}
	return uses
}

// declarationName returns "Function" or "Type.Method" for a function, and a
// placeholder for any other declaration.
func declarationName(decl ast.Decl) string {
	function, ok := decl.(*ast.FuncDecl)
	switch {
	case !ok:
		return "a package-level declaration"
	case function.Recv == nil:
		return function.Name.Name
	}
	return strings.TrimPrefix(types.ExprString(function.Recv.List[0].Type), "*") + "." + function.Name.Name
}

// readsLanguage reports whether expr tests the language or reads a setting from
// which conventions are derived. Merely passing a language on is allowed.
func readsLanguage(expr ast.Expr, parent ast.Node) bool {
	switch expr := expr.(type) {
	case *ast.Ident:
		return slices.Contains([]string{"Vietnam", "Britain", "America"}, expr.Name)
	case *ast.SelectorExpr:
		call, ok := parent.(*ast.CallExpr)
		if ok && call.Fun == expr {
			return slices.Contains([]string{"American", "Concludes", "Congress"}, expr.Sel.Name) ||
				(expr.Sel.Name == "Lang" && types.ExprString(expr) != "lang.Lang")
		}
		if expr.Sel.Name == "Language" {
			return comparedWith(expr, parent) != ""
		}
		return slices.Contains([]string{"Called", "Member", "Persons"}, expr.Sel.Name) ||
			slices.Contains([]string{"lang.Vietnamese", "lang.English"}, types.ExprString(expr))
	}
	return false
}

// comparesTerm reports whether expr is one of the meeting's own terms, and is
// compared with anything but the empty string.
func comparesTerm(expr ast.Expr, parent ast.Node) bool {
	field, ok := expr.(*ast.SelectorExpr)
	if !ok || (field.Sel.Name != "Called" && field.Sel.Name != "Member") {
		return false
	}
	other := comparedWith(expr, parent)
	return other != "" && other != `""`
}

// comparedWith returns the source of the operand that parent compares with
// expr, "switch" if expr is the tag of a switch, and "" otherwise.
func comparedWith(expr ast.Expr, parent ast.Node) string {
	switch parent := parent.(type) {
	case *ast.SwitchStmt:
		return "switch"
	case *ast.BinaryExpr:
		if parent.Op != token.EQL && parent.Op != token.NEQ {
			return ""
		}
		if parent.X == expr {
			return types.ExprString(parent.Y)
		}
		return types.ExprString(parent.X)
	}
	return ""
}
