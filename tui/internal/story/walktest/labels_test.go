package walktest_test

import (
	"go/ast"
	"go/types"
	"strconv"
	"strings"
)

// findLabels returns the name of each text that labels a field in files, by its English wording. A field
// has such a label if the source has dialog.Field{Label: text.X}, or a call such as ui.TextQuestion(text.X).
func findLabels(files []file) map[string]string {
	wordings, labels := englishTexts(files), map[string]string{}
	for _, f := range files {
		for node := range ast.Preorder(f.File) {
			if label := labelIn(node); label != nil && wordings[types.ExprString(label)] != "" {
				labels[wordings[types.ExprString(label)]] = types.ExprString(label) + " in " + f.name
			}
		}
	}
	return labels
}

// labelIn returns the label of the field that node makes, or nil if it makes none.
func labelIn(node ast.Node) ast.Expr {
	switch node := node.(type) {
	case *ast.CallExpr:
		if strings.HasSuffix(types.ExprString(node.Fun), "Question") && len(node.Args) > 1 {
			return node.Args[0]
		}
	case *ast.CompositeLit:
		for _, element := range node.Elts {
			pair, ok := element.(*ast.KeyValueExpr)
			if ok && types.ExprString(node.Type) == "dialog.Field" && types.ExprString(pair.Key) == "Label" {
				return pair.Value
			}
		}
	}
	return nil
}

// englishTexts returns the English wording of each lang.Text of package text, by a name such as "text.X".
func englishTexts(files []file) map[string]string {
	wordings := map[string]string{}
	for _, f := range files {
		for node := range ast.Preorder(f.File) {
			spec, ok := node.(*ast.ValueSpec)
			if !ok || f.Name.Name != "text" || len(spec.Values) != 1 {
				continue
			}
			pair, ok := spec.Values[0].(*ast.CompositeLit)
			if !ok || len(pair.Elts) != 2 {
				continue
			}
			if english, ok := pair.Elts[1].(*ast.BasicLit); ok {
				wordings["text."+spec.Names[0].Name], _ = strconv.Unquote(english.Value)
			}
		}
	}
	return wordings
}
