package layout

import (
	"slices"
	"strings"

	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/slice"
)

// Text returns the text of d in reading order, with one line per paragraph or
// table row, and tabs between cells.
func Text(d paper.Document) string {
	t := textCollector{typography: TypographyOf(d)}
	if ShowsDraftMark(d) {
		t.addLine(t.typography.DraftMark)
	}
	for _, c := range slices.Concat(LetterheadRows(d)...) {
		t.addStyledLines(c.Lines)
	}
	t.addStyledLines(TitleLines(d))
	for _, b := range d.Body {
		t.addBlock(b)
	}
	signatures := ArrangeSignatureCells(d, t.typography.SignatureLines, RecipientLines(d), nil)
	for _, cell := range slices.Concat(signatures...) {
		t.addStyledLines(cell)
	}
	if RecipientsBelowSignatures(d) {
		t.addStyledLines(RecipientLines(d))
	}
	for _, annex := range d.Annexes {
		t.addLine(annex.Title)
		for _, b := range annex.Body {
			t.addBlock(b)
		}
	}
	return strings.Join(t.lines, "\n")
}

// A textCollector collects a document's text as clean, non-blank lines.
type textCollector struct {
	typography *Typography
	lines      []string
}

func (t *textCollector) addLine(cells ...string) {
	if line := strings.Join(slice.Map(cells, typeface.CleanText), "\t"); strings.TrimSpace(line) != "" {
		t.lines = append(t.lines, line)
	}
}

func (t *textCollector) addBlock(b document.Block) {
	switch b := b.(type) {
	case document.Heading:
		t.addLine(b.Text)
	case document.Paragraph:
		t.addLine(PlainText(b.Runs))
	case document.Item:
		t.addLine(t.typography.LayOutListItem(b).MarkerWithSpace() + PlainText(b.Runs))
	case document.Sheet:
		for _, ballot := range BallotCopies(b) {
			for _, b := range ballot {
				t.addBlock(b)
			}
		}
	case document.Plate:
		for range 2 { // both sides of the plate
			t.addLine(b.Name)
			t.addLine(b.Below)
		}
	case document.Table:
		t.addLine(b.Caption)
		if !b.NoHeader {
			t.addLine(ColumnTitles(b)...)
		}
		for _, row := range b.Rows {
			t.addLine(row...)
		}
	}
}

func (t *textCollector) addStyledLines(lines []StyledLine) {
	for _, l := range lines {
		t.addLine(l.Text)
	}
}
