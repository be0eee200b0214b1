package internal_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/pdf"
	"thuky/meeting/paper"
)

// The DOCX has the same flags from package layout.
func TestPDF_KeepsLastItemWithSignatures(t *testing.T) {
	t.Parallel()
	last, closed := paper.Text("[LAST]."), paper.Text("The meeting closed.")
	next, attached := paper.Text("Next meeting: soon."), paper.Text(strings.Repeat("Attached. ", 25))
	table := paper.Table{Columns: []paper.Column{{Title: "Name"}}, Rows: [][]string{{"Ann"}, {"[LAST]"}}}

	for _, ending := range [][]paper.Block{
		{last, next, closed, attached},
		{last, paper.Heading{Level: 2, Text: "9. Close"}, closed},
		{table, next, closed},
	} {
		for lines := 18; lines < 32; lines++ {
			body := slices.Concat(slices.Repeat([]paper.Block{paper.Text("A line.")}, lines), ending)
			d := paper.Document{Body: body, Signatures: []paper.Signature{{Office: "[CHAIR]"}}}
			exporttest.CheckOnSamePage(t, pdf.PageTexts(d), [][]string{{"[LAST]", "[CHAIR]"}})
		}
	}
}
