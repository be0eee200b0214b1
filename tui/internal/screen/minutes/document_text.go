package minutes

import (
	"slices"
	"strings"

	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// hasText reports whether any part of the documents, from the letterhead to the annexes, contains s.
func hasText(documents []paper.Document, s string) bool {
	return slices.ContainsFunc(documents, func(d paper.Document) bool {
		return strings.Contains(strings.ReplaceAll(strings.Join(documentTexts(d), "\n"), "\u00a0", " "), s)
	})
}

// documentTexts returns the text of each line, paragraph and cell of d, in no particular order.
func documentTexts(d paper.Document) []string {
	head := d.Letterhead
	texts := slices.Concat([]string{head.Superior, head.Agency, head.Number, head.PlaceDate, d.Heading, d.Notice},
		d.Masthead(), d.Subject, blockTexts(d.Body), d.Receivers, d.PageHeader, d.PageFooter)
	for _, s := range d.Signatures {
		texts = append(texts, s.Authority, s.Office, s.Hint, s.Post, s.Name)
	}
	for _, annex := range d.Annexes {
		texts = append(append(texts, annex.Title), blockTexts(annex.Body)...)
	}
	return texts
}

// blockTexts returns the text of each paragraph and cell of blocks.
func blockTexts(blocks []document.Block) (texts []string) {
	for _, b := range blocks {
		switch b := b.(type) {
		case document.Heading:
			texts = append(texts, b.Text)
		case document.Paragraph:
			texts = append(texts, document.RunsText(b.Runs))
		case document.Item:
			texts = append(texts, document.RunsText(b.Runs))
		case document.Table:
			texts = append(texts, tableTexts(b)...)
		case document.Sheet:
			texts = append(texts, blockTexts(b.Paper)...)
		case document.Plate:
			texts = append(texts, b.Name, b.Below)
		}
	}
	return texts
}

func tableTexts(t document.Table) []string {
	texts := append(slices.Concat(t.Rows...), t.Caption)
	if !t.NoHeader {
		for _, column := range t.Columns {
			texts = append(texts, column.Title)
		}
	}
	return texts
}
