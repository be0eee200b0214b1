package export

import "thuky/meeting/paper"

// writeNamePlate writes a page to be folded into a name plate. It is a row of
// two cells, with the text in each rotated so that its top faces the fold.
func (x *docxWriter) writeNamePlate(b paper.Plate) {
	length, height := x.page.typography.paperSize.namePlateArea()
	texts, _ := x.page.typography.paperSize.layOutNamePlate(b)
	width := int((height + mmToPoints(paper.SheetEdge)) * twipsPerPoint)
	x.openTable(styleFrame, []int{width, width})
	x.writeRawf(`<w:tr><w:trPr><w:cantSplit/><w:trHeight w:val="%d" w:hRule="exact"/></w:trPr>`+"\n",
		int(length*twipsPerPoint))
	for _, side := range []struct{ fold, direction string }{{"right", "tbRl"}, {"left", "btLr"}} {
		x.writeRawf(`<w:tc><w:tcPr><w:tcW w:w="%d" w:type="dxa"/>`, width)
		x.writeRawf(`<w:tcBorders><w:%s w:val="dotted" w:sz="4" w:space="0" w:color="808080"/></w:tcBorders>`,
			side.fold)
		x.writeRawf(`<w:tcMar><w:%s w:w="%d" w:type="dxa"/></w:tcMar>`, side.fold, mmToTwips(paper.SheetEdge))
		x.writeRawf(`<w:textDirection w:val="%s"/><w:vAlign w:val="center"/></w:tcPr>`, side.direction)
		for _, t := range texts {
			x.writeNamePlateText(t, length)
		}
		x.closeCell()
	}
	x.closeRow()
	x.closeFinalTable()
}

// writeNamePlateText writes one paragraph of a name plate, centred along a side
// of the given length in points.
func (x *docxWriter) writeNamePlateText(t plateText, length float64) {
	x.writeRawf(`<w:p><w:pPr><w:pStyle w:val="%s"/><w:spacing w:before="%d" w:after="%[2]d"/>`, styleCentred,
		t.gap*twipsPerPoint)
	x.writeRawf(`<w:ind w:left="%d" w:right="%[1]d"/></w:pPr>`, int((length-t.width)/2*twipsPerPoint))
	for _, r := range t.runs {
		x.writeRaw(`<w:r><w:rPr>`)
		if r.Bold {
			x.writeRaw(`<w:b/><w:bCs/>`)
		}
		x.writeRawf(`<w:sz w:val="%d"/><w:szCs w:val="%[1]d"/></w:rPr><w:t xml:space="preserve">`, halfPoints(t.size))
		x.writeEscaped(r.Text)
		x.writeRaw(`</w:t></w:r>`)
	}
	x.writeRaw("</w:p>\n")
}
