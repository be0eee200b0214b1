package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper/document"
)

// endMark replaces the last full stop of a Vietnamese document.
const endMark = "./."

// dropEndOfDocumentMarkIfNotLast replaces "./." with a full stop in the closing
// sentence of the minutes, if anything but an annex follows that sentence. The
// mark "./." ends a Vietnamese document, so it must not appear in the middle.
//
// It does not move the mark to the later text, which the secretary wrote
// herself.
func dropEndOfDocumentMarkIfNotLast(sections []Section) {
	var closing *Entry
	for _, s := range sections {
		for i := range s.Entries {
			switch e := &s.Entries[i]; {
			case e.Key == closingKey:
				closing = e
			case closing != nil && len(e.Printed) > 0 && s.ID != meeting.AnnexSection:
				closing.Generated = withoutEndMark(closing.Generated)
				if !closing.isReworded() {
					closing.Printed = withoutEndMark(closing.Printed)
				}
				return
			}
		}
	}
}

// withoutEndMark returns a copy of blocks whose paragraphs have a full stop in
// place of "./.", the mark that ends a Vietnamese document.
func withoutEndMark(blocks []document.Block) []document.Block {
	blocks = slices.Clone(blocks)
	for i, b := range blocks {
		if p, ok := b.(document.Paragraph); ok {
			p.Runs = slices.Clone(p.Runs)
			for j := range p.Runs {
				p.Runs[j].Text = strings.ReplaceAll(p.Runs[j].Text, endMark, ".")
			}
			blocks[i] = p
		}
	}
	return blocks
}

// writeEndOfDocumentMark turns the last full stop of the body into "./.", which
// ends a Vietnamese document.
func (w *writer) writeEndOfDocumentMark() {
	var runs []document.Run
	switch last := w.Body[len(w.Body)-1].(type) {
	case document.Paragraph:
		runs = last.Runs
	case document.Item:
		runs = last.Runs
	}
	if n := len(runs); n > 0 && strings.HasSuffix(runs[n-1].Text, ".") {
		runs[n-1].Text += "/."
	}
}
