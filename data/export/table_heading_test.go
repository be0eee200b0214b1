package export

import (
	"errors"
	"strings"
	"testing"

	"thuky/meeting/paper"
)

func TestTable_HeadingRowSpansColumns(t *testing.T) {
	t.Parallel()
	const heading = "Officers whose grade the committee decides"
	d := paper.Document{File: "groups", Body: []paper.Block{paper.Table{
		Columns:  []paper.Column{{Title: "No.", Width: 1}, {Title: "Name", Width: 2}, {Title: "Votes", Width: 9}},
		Rows:     [][]string{{"I", heading, ""}, {"1", "Ann", "5"}},
		Headings: []int{0},
	}}}
	var html, markdown strings.Builder
	if err := errors.Join(HTML(&html, d), Markdown(&markdown, d)); err != nil {
		t.Fatal(err)
	}
	if want := `<td colspan="2"><strong>` + heading; !strings.Contains(html.String(), want) {
		t.Errorf("the HTML lacks %s", want)
	}
	if want := "| **I** | **" + heading + "** |"; !strings.Contains(markdown.String(), want) {
		t.Errorf("the Markdown lacks %s:\n%s", want, markdown.String())
	}
	checkDOCXStrictly(t, d.File, docxParts(t, d))
	if spans := parseDOCXPart(t, d, "word/document.xml").findAll("gridSpan"); len(spans) != 1 {
		t.Errorf("the DOCX has %d spanning cells, want 1", len(spans))
	}
	if got, want := pageTexts(d)[0], "I "+heading+" 1 Ann 5"; !strings.Contains(got, want) {
		t.Errorf("the PDF has %q, want %q", got, want)
	}
}
