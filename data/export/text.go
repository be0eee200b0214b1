package export

import (
	"slices"
	"strings"

	"thuky/meeting/paper"
)

// Text returns the text of d in reading order, with one line per paragraph or
// table row, and tabs between cells. Every rendering of d has this text, apart
// from page headers, footers and repeated table headers.
func Text(d paper.Document) string {
	t := textCollector{typography: typographyOf(d)}
	if showsDraftMark(d) {
		t.addLine(t.typography.draftMark)
	}
	for _, c := range slices.Concat(letterheadRows(d)...) {
		t.addStyledLines(c.lines)
	}
	t.addStyledLines(titleLines(d))
	for _, b := range d.Body {
		t.addBlock(b)
	}
	signatures := arrangeSignatureCells(d, t.typography.signatureLines, recipientLines(d), nil)
	for _, cell := range slices.Concat(signatures...) {
		t.addStyledLines(cell)
	}
	if recipientsBelowSignatures(d) {
		t.addStyledLines(recipientLines(d))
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
	typography *typography
	lines      []string
}

func (t *textCollector) addLine(cells ...string) {
	if line := strings.Join(mapSlice(cells, cleanText), "\t"); strings.TrimSpace(line) != "" {
		t.lines = append(t.lines, line)
	}
}

func (t *textCollector) addBlock(b paper.Block) {
	switch b := b.(type) {
	case paper.Heading:
		t.addLine(b.Text)
	case paper.Paragraph:
		t.addLine(plainText(b.Runs))
	case paper.Item:
		t.addLine(t.typography.layOutListItem(b).markerWithSpace() + plainText(b.Runs))
	case paper.Sheet:
		for _, ballot := range ballotCopies(b) {
			for _, b := range ballot {
				t.addBlock(b)
			}
		}
	case paper.Plate:
		for range 2 { // both sides of the plate
			t.addLine(b.Name)
			t.addLine(b.Below)
		}
	case paper.Table:
		t.addLine(b.Caption)
		if !b.NoHeader {
			t.addLine(columnTitles(b)...)
		}
		for _, row := range b.Rows {
			t.addLine(row...)
		}
	}
}

func (t *textCollector) addStyledLines(lines []styledLine) {
	for _, l := range lines {
		t.addLine(l.text)
	}
}

// plainText returns the clean text of runs, without styles. It cleans each run
// separately, so that invalid bytes in adjacent runs cannot combine into a
// character.
func plainText(runs []paper.Run) string {
	var b strings.Builder
	for _, r := range runs {
		b.WriteString(cleanText(r.Text))
	}
	return b.String()
}

// columnTitles returns the titles of the columns of t.
func columnTitles(t paper.Table) []string {
	return mapSlice(t.Columns, func(c paper.Column) string { return c.Title })
}
