package export

import "thuky/meeting/paper"

// closing writes the signatures and the receivers. With several signatures, as in minutes (NĐ 30/2020/NĐ-CP,
// Phụ lục III, Mẫu 1.9), the receivers stand below; beside a single one, they stand on its left.
func (x *docx) closing() {
	signatory := func(s paper.Signature) func() { return func() { x.signature(s) } }
	rows := closingRows(x.doc, signatory, x.receivers, func() { x.line(para{style: styleHint, keepNext: true}, "") })
	for i, places := range rows {
		x.signatureRow(places, i < len(rows)-1)
	}
	if len(rows) == 0 {
		x.receivers()
	}
}

// signatureRow writes places side by side in a table without borders that stays on one page; further ones follow, or the
// receivers in a row of their own.
func (x *docx) signatureRow(places []func(), further bool) {
	columns := make([]paper.Column, len(places))
	widths := columnWidths(columns, twips(x.page.room()))
	x.openTable(styleFrame, widths)
	x.openRow(false, 0)
	for i, write := range places {
		x.openCell(widths[i], x.page.look.signed)
		write()
		x.closeCell()
	}
	x.closeRow()
	if further {
		x.closeTable(true)
		return
	}
	if receiversBelow(x.doc) {
		x.frameRow(widths, x.receivers)
	}
	x.closeLast()
}

// signature writes a signatory's place, which stays on one page, and with the receivers where they follow.
func (x *docx) signature(s paper.Signature) {
	lines := signatureLines(s)
	for i, l := range lines {
		x.line(para{style: l.style, keepNext: i < len(lines)-1 || receiversBelow(x.doc)}, l.text)
	}
}

// receivers writes the list of receivers, which stays on one page.
func (x *docx) receivers() {
	lines := sentToLines(x.doc)
	for i, l := range lines {
		x.line(para{style: l.style, keepNext: l.style == styleReceivers && i < len(lines)-1}, l.text)
	}
}
