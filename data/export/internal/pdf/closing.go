package pdf

import (
	"slices"

	"thuky/data/export/internal/layout"
	"thuky/meeting/paper/document"
)

// addSignaturesAndRecipients lays out the signatures and the recipients in the
// same positions as the DOCX.
func (p *renderer) addSignaturesAndRecipients() {
	below := layout.RecipientsBelowSignatures(p.doc)
	rows := layout.ArrangeSignatureCells(p.doc, p.signatureCell, p.recipientsCell, func(float64, float64) stack {
		return nil
	})
	var caption *box
	if p.doc.SignatureCaption != "" && len(rows) > 0 {
		caption = new(p.signatureCaptionBox())
		p.flow.add(*caption)
	}
	for i, cells := range rows {
		isLast := i == len(rows)-1
		p.addSignatureRow(cells, caption, (isLast && below) || layout.KeepsSignatureRowWithNext(i, len(rows)))
	}
	if below {
		p.flow.add(keepTogether(p.recipientsCell(layout.MMToPoints(p.page.Left),
			layout.MMToPoints(p.page.TextWidth())))...)
	}
}

// signatureCaptionBox lays out the caption of the signatures as a table header.
func (p *renderer) signatureCaptionBox() box {
	left, width := layout.MMToPoints(p.page.Left), layout.MMToPoints(p.page.TextWidth())
	lines := p.layOutColumn([]layout.StyledLine{{Style: layout.StyleHint, Text: p.doc.SignatureCaption}}, left, width)
	b := tableRow{canvas: p.canvas, cells: []stack{lines}, padding: layout.ParagraphGap}.toBox()
	b.keepNext = true
	return b
}

// A cellFunc lays out a signature block or the list of recipients, given the
// left edge and width of its column.
type cellFunc func(left, width float64) stack

// addSignatureRow lays out cells side by side in equal columns, on one page. If
// the row starts a page, it repeats the caption, which may be nil.
func (p *renderer) addSignatureRow(cells []cellFunc, caption *box, keepNext bool) {
	edges := []float64{layout.MMToPoints(p.page.Left)}
	for _, w := range layout.ColumnWidths(make([]document.Column, len(cells)), layout.MMToTwips(p.page.TextWidth())) {
		edges = append(edges, edges[len(edges)-1]+float64(w)/layout.TwipsPerPoint)
	}
	r := tableRow{canvas: p.canvas, edges: edges, alignBottom: p.page.Typography.SignatureAlign == "bottom"}
	inset := 0.0
	if len(cells) > 2 && !r.alignBottom {
		inset = layout.SignatureInset
	}
	for i, layOut := range cells {
		r.cells = append(r.cells, layOut(edges[i]+inset, edges[i+1]-edges[i]-2*inset))
	}
	if !r.alignBottom {
		levelSigners(r.cells)
	}
	b := r.toBox()
	b.header, b.keepNext = caption, keepNext
	if p.doc.Signatures[0].InGrid {
		b.after = layout.GridSignatureGap
	}
	p.flow.add(b)
	if keepNext { // a gap after the last row could add an empty page
		p.flow.add(box{height: layout.ParagraphGap, keepNext: true})
	}
}

// levelSigners adds space above the signers' names in a row of cells, so that all
// start at the same height however many lines their titles take.
func levelSigners(cells []stack) {
	isSigner := func(b box) bool { return b.startsSigner }
	lowest := 0.0
	for _, c := range cells {
		if at := slices.IndexFunc(c, isSigner); at >= 0 {
			lowest = max(lowest, c[:at].height())
		}
	}
	for _, c := range cells {
		if at := slices.IndexFunc(c, isSigner); at >= 0 {
			c[at].before += lowest - c[:at].height()
		}
	}
}

// signatureCell returns a function that lays out a signature block in a column.
// The block has a line to sign on if the paragraph style for the signer's name
// has a border.
func (p *renderer) signatureCell(s document.Signature) cellFunc {
	return func(left, width float64) stack {
		lines := p.page.Typography.SignatureLines(s)
		name := slices.IndexFunc(lines, func(l layout.StyledLine) bool { return l.Style == layout.StyleSigner })
		cell, nameBoxes := p.layOutColumn(lines[:name], left, width), p.layOutColumn(lines[name:], left, width)
		if s.InGrid {
			nameBoxes[0].before = layout.GridSigningSpace
		}
		if nameStyle := p.page.Typography.Style(layout.StyleSigner); nameStyle.Border != "" {
			cell = append(cell, p.signatureLineBox(nameBoxes[0].before, left, width-float64(nameStyle.RightIndent)))
			nameBoxes[0].before = 0
		}
		nameBoxes[0].startsSigner = true
		return append(cell, nameBoxes...)
	}
}

// signatureLineBox returns a box with the line to sign on, and the given space
// above it.
func (p *renderer) signatureLineBox(above, left, width float64) box {
	draw := func(top float64) { p.canvas.drawHorizontalRule(left, top, width, width) }
	return box{before: above, after: layout.SignatureLineGap, draw: draw}
}

// recipientsCell lays out the list of recipients. The cell is empty if there
// are none.
func (p *renderer) recipientsCell(left, width float64) stack {
	return p.layOutColumn(layout.RecipientLines(p.doc), left, width)
}
