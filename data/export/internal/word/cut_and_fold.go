package word

import (
	"thuky/data/export/internal/layout"
	"thuky/meeting/paper/document"
)

// writeBallotSheet writes a page of ballot papers as a table that fills the
// page, with one ballot paper per cell and cutting lines between them. Row
// heights are minimums, so a ballot paper with too much text grows instead of
// being clipped.
func (x *writer) writeBallotSheet(s document.Sheet) {
	fullPage := x.page
	defer func() { x.page = fullPage }()
	columns, rows := layout.CutPositions(fullPage.Width, s.Across), layout.CutPositions(fullPage.Height, s.Down)
	widths := make([]int, s.Across)
	for i := range widths {
		widths[i] = layout.MMToTwips(columns[i+1]) - layout.MMToTwips(columns[i])
	}
	x.openTable(layout.StyleFrame, widths)
	for j := range s.Down {
		x.openRow(wholeRow, layout.MMToTwips(rows[j+1])-layout.MMToTwips(rows[j]))
		for i := range s.Across {
			x.page = fullPage.BallotLayout(s, i, j)
			x.openBallotCell(widths[i], i > 0, j > 0, i < s.Across-1, j < s.Down-1)
			if j > 0 {
				x.writeMarginBelowCut()
			}
			for _, b := range s.Paper {
				x.writeBlock(b, false)
			}
			x.writePlainParagraph(paragraphProps{style: layout.StyleEnd}, "")
			x.closeCell()
		}
		x.closeRow()
	}
	x.closeFinalTable()
}

// openBallotCell starts the table cell for one ballot paper. The four flags say
// which sides will be cut. Those sides get a dashed border, and the left and
// right get a margin.
func (x *writer) openBallotCell(width int, left, above, right, below bool) {
	sides := []struct {
		name string
		cut  bool
	}{{"top", above}, {"left", left}, {"bottom", below}, {"right", right}}
	x.writeRawf(`<w:tc><w:tcPr><w:tcW w:w="%d" w:type="dxa"/><w:tcBorders>`, width)
	for _, s := range sides {
		if s.cut {
			x.writeRawf(`<w:%s w:val="dashed" w:sz="6" w:space="0" w:color="000000"/>`, s.name)
		}
	}
	x.writeRaw(`</w:tcBorders><w:tcMar>`)
	for _, s := range sides {
		if s.cut && (s.name == "left" || s.name == "right") {
			x.writeRawf(`<w:%s w:w="%d" w:type="dxa"/>`, s.name, layout.MMToTwips(document.SheetEdge))
		}
	}
	x.writeRaw(`</w:tcMar></w:tcPr>`)
}

// writeMarginBelowCut writes an empty paragraph as tall as the margin of a ballot paper. It cannot be a
// margin of the cell: Word adds those to the height of the row, and some versions of LibreOffice do not.
func (x *writer) writeMarginBelowCut() {
	line := x.page.Typography.Style(layout.StyleEnd).LineHeight * layout.TwipsPerPoint
	x.writeParagraph(paragraphProps{style: layout.StyleEnd, before: layout.MMToTwips(document.SheetEdge) - line})
}

// writeNamePlate writes a page to be folded into a name plate. It is a row of
// two cells, with the text in each rotated so that its top faces the fold.
func (x *writer) writeNamePlate(b document.Plate) {
	length, height := x.page.Typography.PaperSize.NamePlateArea()
	texts, _ := x.page.Typography.PaperSize.LayOutNamePlate(b)
	width := int((height + layout.MMToPoints(document.SheetEdge)) * layout.TwipsPerPoint)
	x.openTable(layout.StyleFrame, []int{width, width})
	x.writeRawf(`<w:tr><w:trPr><w:cantSplit/><w:trHeight w:val="%d" w:hRule="exact"/></w:trPr>`+"\n",
		int(length*layout.TwipsPerPoint))
	for _, side := range []struct{ fold, direction string }{{"right", "tbRl"}, {"left", "btLr"}} {
		x.writeRawf(`<w:tc><w:tcPr><w:tcW w:w="%d" w:type="dxa"/>`, width)
		x.writeRawf(`<w:tcBorders><w:%s w:val="dotted" w:sz="4" w:space="0" w:color="808080"/></w:tcBorders>`,
			side.fold)
		x.writeRawf(`<w:tcMar><w:%s w:w="%d" w:type="dxa"/></w:tcMar>`, side.fold, layout.MMToTwips(document.SheetEdge))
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
func (x *writer) writeNamePlateText(t layout.PlateText, length float64) {
	x.writeRawf(`<w:p><w:pPr><w:pStyle w:val="%s"/><w:spacing w:before="%d" w:after="%[2]d"/>`, layout.StyleCentred,
		t.Gap*layout.TwipsPerPoint)
	x.writeRawf(`<w:ind w:left="%d" w:right="%[1]d"/></w:pPr>`, int((length-t.Width)/2*layout.TwipsPerPoint))
	for _, r := range t.Runs {
		x.writeRaw(`<w:r><w:rPr>`)
		if r.Bold {
			x.writeRaw(`<w:b/><w:bCs/>`)
		}
		x.writeRawf(`<w:sz w:val="%d"/><w:szCs w:val="%[1]d"/></w:rPr><w:t xml:space="preserve">`, halfPoints(t.Size))
		x.writeEscaped(r.Text)
		x.writeRaw(`</w:t></w:r>`)
	}
	x.writeRaw("</w:p>\n")
}
