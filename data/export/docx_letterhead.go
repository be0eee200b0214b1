package export

// draftMark writes that it is a draft, in a box that fits the words, above all else.
func (x *docx) draftMark() {
	const border = 6.0 // points between the words and the box, as in the style
	room := points(x.page.room())
	x.line(para{
		style: styleDraft, left: border * twipsPerPoint,
		right: int((room - border - timesBold.width(x.page.look.draft, float64(x.page.look.body)) - play) * twipsPerPoint),
	}, x.page.look.draft)
}

// letterhead writes columns side by side as a table without borders.
func (x *docx) letterhead() {
	rows := letterheadRows(x.doc)
	if len(rows) == 0 {
		return
	}
	if len(rows[0]) == 1 {
		x.column(rows[0][0])
		return
	}
	x.openTable(styleFrame, all(rows[0], func(c textColumn) int { return twips(c.width) }))
	for i, row := range rows {
		x.openRow(false, 0)
		for j, c := range row {
			x.openCell(twips(c.width), "")
			x.column(c)
			if i == 0 && j == 0 && x.doc.Letterhead.Agency == "" { // a cell needs a paragraph
				x.line(para{style: styleAgency}, "")
			}
			x.closeCell()
		}
		x.closeRow()
	}
	x.closeTable(true)
}

// column writes lines one below the other. The indents that balance a line are the paragraph's own.
func (x *docx) column(c textColumn) {
	room := points(c.width)
	for _, l := range c.lines {
		p := para{style: l.style, after: int(l.after * twipsPerPoint)}
		if l.style == styleRule {
			x.rule(l.length, room, p.after)
			continue
		}
		if l.balanced {
			l.text = clean(l.text)
			if widest, broken := x.page.look.measure(l, room); broken {
				side := max(int((room-widest-play)/2*twipsPerPoint), 0)
				p.left, p.right = side, side
			}
		}
		x.line(p, l.text)
	}
}
