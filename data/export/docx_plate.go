package export

import "thuky/meeting/paper"

// plate writes a page to be folded into a name plate: a row of two cells, the letters in both with their tops towards the fold
// between them.
func (x *docx) plate(b paper.Plate) {
	length, room := x.page.look.size.plateRoom()
	texts, _ := x.page.look.size.plate(b)
	width := int((room + points(paper.SheetEdge)) * twipsPerPoint)
	x.openTable(styleFrame, []int{width, width})
	x.putf(`<w:tr><w:trPr><w:cantSplit/><w:trHeight w:val="%d" w:hRule="exact"/></w:trPr>`+"\n",
		int(length*twipsPerPoint))
	for _, side := range []struct{ fold, direction string }{{"right", "tbRl"}, {"left", "btLr"}} {
		x.putf(`<w:tc><w:tcPr><w:tcW w:w="%d" w:type="dxa"/>`, width)
		x.putf(`<w:tcBorders><w:%s w:val="dotted" w:sz="4" w:space="0" w:color="808080"/></w:tcBorders>`, side.fold)
		x.putf(`<w:tcMar><w:%s w:w="%d" w:type="dxa"/></w:tcMar>`, side.fold, twips(paper.SheetEdge))
		x.putf(`<w:textDirection w:val="%s"/><w:vAlign w:val="center"/></w:tcPr>`, side.direction)
		for _, t := range texts {
			x.plateText(t, length)
		}
		x.closeCell()
	}
	x.closeRow()
	x.closeLast()
}

// plateText writes a text in the middle of its lines' length, in a size that is its own.
func (x *docx) plateText(t plateText, length float64) {
	x.putf(`<w:p><w:pPr><w:pStyle w:val="%s"/><w:spacing w:before="%d" w:after="%[2]d"/>`, styleCentred,
		t.gap*twipsPerPoint)
	x.putf(`<w:ind w:left="%d" w:right="%[1]d"/></w:pPr>`, int((length-t.width)/2*twipsPerPoint))
	for _, r := range t.runs {
		x.put(`<w:r><w:rPr>`)
		if r.Bold {
			x.put(`<w:b/><w:bCs/>`)
		}
		x.putf(`<w:sz w:val="%d"/><w:szCs w:val="%[1]d"/></w:rPr><w:t xml:space="preserve">`, halfPoints(t.size))
		x.text(r.Text)
		x.put(`</w:t></w:r>`)
	}
	x.put("</w:p>\n")
}
