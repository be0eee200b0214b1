package layout

import (
	"slices"
	"strings"

	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// AllBlocks returns the paragraphs, tables and other blocks of d, including
// those of its annexes, in reading order. An annex's title becomes a heading. A
// page of ballot papers to cut up (document.Sheet) becomes one ballot paper.
func AllBlocks(d paper.Document) []document.Block {
	blocks := withOneBallotPerSheet(d.Body)
	for _, annex := range d.Annexes {
		blocks = append(append(blocks, document.Heading{Level: 1, Text: annex.Title}), annex.Body...)
	}
	return blocks
}

// HeadingLevel returns the level of h, from 1 to document.MaxHeadingLevel.
func HeadingLevel(h document.Heading) int { return min(max(h.Level, 1), document.MaxHeadingLevel) }

// UsesUncommonFormatting reports whether d has an annex, a quotation, a link, a
// heading deeper than level 3 or a numbered item. An exported file defines the
// styles for these only if it needs them. That way, exporting an old meeting
// again gives the same files.
func UsesUncommonFormatting(d paper.Document) bool {
	isExtra := func(b document.Block) bool {
		switch b := b.(type) {
		case document.Heading:
			return b.Level > 3
		case document.Paragraph:
			return b.Quote
		case document.Item:
			return !IsBulletItem(b)
		}
		return false
	}
	return len(d.Annexes) > 0 || slices.ContainsFunc(AllBlocks(d), isExtra) || len(DocumentLinks(d)) > 0
}

// HasHeaderOrRows reports whether t prints a header or any other row.
func HasHeaderOrRows(t document.Table) bool { return !t.NoHeader || len(t.Rows) > 0 }

// PlainText returns the clean text of runs, without styles. It cleans each run
// separately, so that invalid bytes in adjacent runs cannot combine into a
// character.
func PlainText(runs []document.Run) string {
	var b strings.Builder
	for _, r := range runs {
		b.WriteString(typeface.CleanText(r.Text))
	}
	return b.String()
}

// EmphasisTags returns the HTML tags for the style of r. The Markdown renderer
// uses them if asterisks would not be parsed as emphasis.
func EmphasisTags(r document.Run) (open, closing string) {
	if r.Bold {
		open, closing = "<strong>", "</strong>"
	}
	if r.Italic {
		open, closing = open+"<em>", "</em>"+closing
	}
	return open, closing
}
