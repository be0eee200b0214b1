package export

// writeDraftMark writes the draft mark in a box that fits its text.
func (x *docxWriter) writeDraftMark() {
	const border = 6.0 // points between the text and the box, as in the style
	maxWidth := mmToPoints(x.page.textWidth())
	markWidth := timesBold.width(x.page.typography.draftMark, float64(x.page.typography.bodySize))
	x.writePlainParagraph(paragraphProps{
		style: styleDraft,
		left:  border * twipsPerPoint,
		right: int((maxWidth - border - markWidth - widthSlack) * twipsPerPoint),
	}, x.page.typography.draftMark)
}

// writeLetterhead writes the letterhead, as a borderless table if it has
// several columns.
func (x *docxWriter) writeLetterhead() {
	rows := letterheadRows(x.doc)
	if len(rows) == 0 {
		return
	}
	if len(rows[0]) == 1 {
		x.writeTextColumn(rows[0][0])
		return
	}
	x.openTable(styleFrame, mapSlice(rows[0], func(c textColumn) int { return mmToTwips(c.width) }))
	for i, row := range rows {
		x.openRow(wholeRow, 0)
		for j, c := range row {
			x.openCell(mmToTwips(c.width), "")
			x.writeTextColumn(c)
			if i == 0 && j == 0 && x.doc.Letterhead.Agency == "" { // a cell needs a paragraph
				x.writePlainParagraph(paragraphProps{style: styleAgency}, "")
			}
			x.closeCell()
		}
		x.closeRow()
	}
	x.closeTable(true)
}

// writeTextColumn writes the lines of c. To wrap a centred paragraph into lines
// of similar length, it indents the paragraph on both sides.
func (x *docxWriter) writeTextColumn(c textColumn) {
	maxWidth := mmToPoints(c.width)
	for _, l := range c.lines {
		p := paragraphProps{style: l.style, after: int(l.spaceAfter * twipsPerPoint)}
		if l.style == styleRule {
			x.writeHorizontalRule(l.length, maxWidth, p.after)
			continue
		}
		if l.balanced {
			l.text = cleanText(l.text)
			if widest, wraps := x.page.typography.measureEvenlyWrapped(l, maxWidth); wraps {
				side := max(int((maxWidth-widest-widthSlack)/2*twipsPerPoint), 0)
				p.left, p.right = side, side
			}
		}
		x.writePlainParagraph(p, l.text)
	}
}
