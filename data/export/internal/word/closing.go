package word

import (
	"thuky/data/export/internal/layout"
	"thuky/meeting/paper/document"
)

// writeSignaturesAndRecipients writes the signatures and the recipients. The
// recipients go to the left of a single signature, or below several, as in
// minutes (NĐ 30/2020/NĐ-CP, Phụ lục III, Mẫu 1.9).
func (x *writer) writeSignaturesAndRecipients() {
	signatureCell := func(s document.Signature) func() { return func() { x.writeSignature(s) } }
	emptyCell := func() { x.writePlainParagraph(paragraphProps{style: layout.StyleHint, keepNext: true}, "") }
	rows := layout.ArrangeSignatureCells(x.doc, signatureCell, x.writeRecipients, emptyCell)
	switch {
	case len(rows) == 0:
		x.writeRecipients()
	case len(rows) == 1 && x.doc.SignatureCaption == "":
		x.writeSignatureRow(rows[0], false, false)
	default:
		x.writeSignatureTable(rows)
	}
}

// writeSignatureTable writes rows of signatures within an outer table, whose header
// is their caption. Rows that must share a page go into one cell, because
// LibreOffice breaks the page between two tables even if it is asked not to.
func (x *writer) writeSignatureTable(rows [][]func()) {
	width := layout.MMToTwips(x.page.TextWidth())
	x.openTable(layout.StyleFrame, []int{width})
	x.writeSignatureCaption(width)
	isCellOpen := false
	for i, cells := range rows {
		if !isCellOpen {
			x.openRow(wholeRow, 0)
			x.openCell(width, "")
		}
		isCellOpen = layout.KeepsSignatureRowWithNext(i, len(rows))
		x.writeSignatureRow(cells, i < len(rows)-1, isCellOpen)
		if !isCellOpen {
			x.closeCell()
			x.closeRow()
		}
	}
	x.closeFinalTable()
}

// writeSignatureCaption writes the caption of the signatures, if there is one, as a
// header row of the given width.
func (x *writer) writeSignatureCaption(width int) {
	if x.doc.SignatureCaption == "" {
		return
	}
	const gap = layout.ParagraphGap * layout.TwipsPerPoint
	x.openRow(headerRow, 0)
	x.openCell(width, "")
	x.writePlainParagraph(paragraphProps{style: layout.StyleHint, before: gap, after: gap}, x.doc.SignatureCaption)
	x.closeCell()
	x.closeRow()
}

// writeSignatureRow writes signature blocks side by side in a borderless table
// that stays on one page. If it is the last row of signatures (moreRows is
// false), any recipients that go below them are added to the table. If more
// rows follow and keepNext is true, the next row stays on the same page.
func (x *writer) writeSignatureRow(cells []func(), moreRows, keepNext bool) {
	columns := make([]document.Column, len(cells))
	widths := layout.ColumnWidths(columns, layout.MMToTwips(x.page.TextWidth()))
	x.openTable(layout.StyleFrame, widths)
	x.openRow(wholeRow, 0)
	align := x.page.Typography.SignatureAlign
	if x.doc.Signatures[0].InGrid { // the names stay level below titles of any length
		align = "bottom"
	}
	for i, write := range cells {
		x.openCell(widths[i], align)
		write()
		x.closeCell()
	}
	x.closeRow()
	if moreRows {
		x.closeTable(keepNext)
		return
	}
	if layout.RecipientsBelowSignatures(x.doc) {
		x.writeSpanningRow(widths, x.writeRecipients)
	}
	x.closeFinalTable()
}

// writeSignature writes a signature block. The block stays on one page, with
// the recipients if they follow it.
func (x *writer) writeSignature(s document.Signature) {
	lines := x.page.Typography.SignatureLines(s)
	for i, l := range lines {
		keepNext := i < len(lines)-1 || layout.RecipientsBelowSignatures(x.doc)
		p := paragraphProps{style: l.Style, keepNext: keepNext, mayEndPage: s.InGrid}
		if s.InGrid && x.page.Typography.FollowsDecree30 {
			p.left, p.right = layout.SignatureInset*layout.TwipsPerPoint, layout.SignatureInset*layout.TwipsPerPoint
		}
		if s.InGrid && l.Style == layout.StyleSigner {
			p.before = layout.GridSigningSpace * layout.TwipsPerPoint
		}
		if s.InGrid && i == len(lines)-1 {
			p.after = (layout.GridSignatureGap - layout.ParagraphGap) * layout.TwipsPerPoint
		}
		x.writePlainParagraph(p, l.Text)
	}
}

// writeRecipients writes the list of recipients, which stays on one page.
func (x *writer) writeRecipients() {
	lines := layout.RecipientLines(x.doc)
	for i, l := range lines {
		keepNext := l.Style == layout.StyleRecipients && i < len(lines)-1
		x.writePlainParagraph(paragraphProps{style: l.Style, keepNext: keepNext}, l.Text)
	}
}
