package export

import "thuky/meeting/paper"

// writeBallotSheet writes a page of ballot papers as a table that fills the
// page, with one ballot paper per cell and cutting lines between them. Row
// heights are minimums, so a ballot paper with too much text grows instead of
// being clipped.
func (x *docxWriter) writeBallotSheet(s paper.Sheet) {
	fullPage := x.page
	defer func() { x.page = fullPage }()
	columns, rows := cutPositions(fullPage.width, s.Across), cutPositions(fullPage.height, s.Down)
	widths := make([]int, s.Across)
	for i := range widths {
		widths[i] = mmToTwips(columns[i+1]) - mmToTwips(columns[i])
	}
	x.openTable(styleFrame, widths)
	for j := range s.Down {
		x.openRow(wholeRow, mmToTwips(rows[j+1])-mmToTwips(rows[j]))
		for i := range s.Across {
			x.page = fullPage.ballotLayout(s, i, j)
			x.openBallotCell(widths[i], i > 0, j > 0, i < s.Across-1, j < s.Down-1)
			for _, b := range s.Paper {
				x.writeBlock(b, false)
			}
			x.writePlainParagraph(paragraphProps{style: styleEnd}, "")
			x.closeCell()
		}
		x.closeRow()
	}
	x.closeFinalTable()
}

// openBallotCell starts the table cell for one ballot paper. The four flags say
// which sides will be cut. Those sides get a dashed border and a margin.
func (x *docxWriter) openBallotCell(width int, left, above, right, below bool) {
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
		if s.cut {
			x.writeRawf(`<w:%s w:w="%d" w:type="dxa"/>`, s.name, mmToTwips(paper.SheetEdge))
		}
	}
	x.writeRaw(`</w:tcMar></w:tcPr>`)
}
