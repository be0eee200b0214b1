package internal_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/pdf"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// The DOCX has the same flags from package layout.
func TestPDF_KeepsLastItemWithSignatures(t *testing.T) {
	t.Parallel()
	last, closed := document.Text("[LAST]."), document.Text("The meeting closed.")
	next, attached := document.Text("Next meeting: soon."), document.Text(strings.Repeat("Attached. ", 25))
	table := document.Table{Columns: []document.Column{{Title: "Name"}}, Rows: [][]string{{"Ann"}, {"[LAST]"}}}

	for _, ending := range [][]document.Block{
		{last, next, closed, attached},
		{last, document.Heading{Level: 2, Text: "9. Close"}, closed},
		{table, next, closed},
	} {
		for lines := 18; lines < 32; lines++ {
			body := slices.Concat(slices.Repeat([]document.Block{document.Text("A line.")}, lines), ending)
			d := paper.Document{Body: body, Signatures: []document.Signature{{Office: "[CHAIR]"}}}
			exporttest.CheckOnSamePage(t, pdf.PageTexts(d), [][]string{{"[LAST]", "[CHAIR]"}})
		}
	}
}
