package text_test

import (
	"go/ast"
	"go/types"
	"testing"
	"unicode/utf8"

	"thuky/meeting/lang"
)

// fieldText returns the text literal that source gives to the named field, or the empty text.
func fieldText(source ast.Node, field string) lang.Text {
	for n := range ast.Preorder(source) {
		if pair, ok := n.(*ast.KeyValueExpr); ok && types.ExprString(pair.Key) == field {
			return append(textLiteralsIn(pair.Value, joinedLiterals), lang.Text{})[0]
		}
	}
	return lang.Text{}
}

// declaredCommands returns the declaration of each command in this package.
func declaredCommands(t *testing.T) (specs []*ast.ValueSpec) {
	t.Helper()
	for _, file := range parseGoFiles(t, ".") {
		for n := range ast.Preorder(file) {
			if spec, ok := n.(*ast.ValueSpec); ok && fieldText(spec, "Label") != (lang.Text{}) {
				specs = append(specs, spec)
			}
		}
	}
	if len(specs) < 200 {
		t.Fatalf("only %d commands were found", len(specs))
	}
	return specs
}

func TestCommand_ShortLabelIsShort(t *testing.T) {
	for _, spec := range declaredCommands(t) {
		long := fieldText(spec, "Label")
		for l, short := range fieldText(spec, "Short") {
			if utf8.RuneCountInString(short) > 16 || len(short) > len(long[l]) {
				t.Errorf("%q is too long to abbreviate %q", short, long[l])
			}
		}
	}
}

// The menu shows equal labels as one row, so a second declaration would hide the first.
func TestCommand_IsDeclaredOnce(t *testing.T) {
	names := map[lang.Text]string{}
	for _, spec := range declaredCommands(t) {
		label := fieldText(spec, "Label")
		if earlier, isTaken := names[label]; isTaken {
			t.Errorf("%s has the label of %s", spec.Names[0], earlier)
		}
		names[label] = spec.Names[0].Name
	}
}
