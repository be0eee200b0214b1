package export

import "thuky/meeting/paper"

// writeTable writes a full-width table with borders, and repeats its header row
// on every page.
//
// If withClosing is true, an extra last row holds the end of the document: the
// given blocks, the signatures and the recipients. The reason is that
// LibreOffice can keep a row with the next row, but not with text after the
// table.
func (x *docxWriter) writeTable(t paper.Table, withClosing bool, rest ...paper.Block) {
	if t.Caption != "" {
		x.writePlainParagraph(paragraphProps{style: styleCaption}, t.Caption)
	}
	if !hasHeaderOrRows(t) { // Word rejects an empty table
		return
	}
	widths := columnWidths(t.Columns, mmToTwips(x.page.textWidth()))
	head, cell := x.page.tableStyles(t)
	writeRow := func(cells []string, s style, kind rowKind, height int, keepNext bool) {
		if x.page.isTallRow(cells, s.size, widths) {
			kind, keepNext = tallRow, false
		}
		x.openRow(kind, height)
		for i, text := range cells {
			x.openCell(widths[i], "")
			x.writePlainParagraph(paragraphProps{style: s.id, keepNext: keepNext, align: s.cellAlignment(t.Columns[i])},
				text)
			x.closeCell()
		}
		x.closeRow()
	}
	x.openTable(styleGrid, widths)
	if !t.NoHeader {
		writeRow(columnTitles(t), head, headerRow, 0, false) // the style sets keepNext
	}
	keep := rowKeepWithNextFlags(t, x.page, withClosing)
	for n, row := range t.Rows {
		if t.IsHeading(n) {
			x.writeHeadingRow(t, row, cell, widths)
		} else {
			writeRow(row, cell, wholeRow, rowHeight(t.Tall, cell.size), keep[n])
		}
	}
	if withClosing {
		x.writeSpanningRow(widths, func() {
			x.writePlainParagraph(paragraphProps{style: styleAfterTable}, "")
			for _, b := range rest {
				x.writeBlock(b, true)
			}
			x.writeSignaturesAndRecipients()
		})
		x.closeFinalTable()
	} else {
		x.closeTable(false)
	}
}

// writeHeadingRow adds a row of t that introduces a group of rows. Its second cell
// spans the remaining columns.
func (x *docxWriter) writeHeadingRow(t paper.Table, row []string, s style, widths []int) {
	writeText := func(column int) {
		x.writeParagraph(paragraphProps{style: s.id, keepNext: true, align: s.cellAlignment(t.Columns[column])},
			paper.Run{Text: row[column], Bold: true})
		x.closeCell()
	}
	x.openRow(wholeRow, 0)
	x.openCell(widths[0], "")
	writeText(0)
	x.writeRawf(`<w:tc><w:tcPr><w:tcW w:w="%d" w:type="dxa"/><w:gridSpan w:val="%d"/></w:tcPr>`,
		mmToTwips(x.page.textWidth())-widths[0], len(widths)-1)
	writeText(1)
	x.closeRow()
}

// writeSpanningRow adds a row with one cell that spans the table, and calls the
// given function to write its content. The cell has no side margins, and no
// border except that of the row above.
func (x *docxWriter) writeSpanningRow(widths []int, write func()) {
	x.openRow(wholeRow, 0)
	x.writeRawf(`<w:tc><w:tcPr><w:tcW w:w="%d" w:type="dxa"/>`, mmToTwips(x.page.textWidth()))
	if len(widths) > 1 {
		x.writeRawf(`<w:gridSpan w:val="%d"/>`, len(widths))
	}
	x.writeRaw(`<w:tcBorders>`)
	for _, side := range []string{"left", "bottom", "right"} {
		x.writeRawf(`<w:%s w:val="nil"/>`, side)
	}
	x.writeRaw(`</w:tcBorders>`)
	x.writeRaw(`<w:tcMar><w:left w:w="0" w:type="dxa"/><w:right w:w="0" w:type="dxa"/></w:tcMar></w:tcPr>`)
	write()
	x.closeCell()
	x.closeRow()
}

// rowHeight returns the height, in twips, of a row with space for the given
// number of lines at a font size. It returns 0, meaning automatic, if lines is
// not positive.
func rowHeight(lines float64, size int) int {
	const (
		lineSpacing = 1.15 // line height of Times New Roman, relative to the font size
		maxHeight   = 1584 // Word's limit on row height, in points
	)
	if lines <= 0 {
		return 0
	}
	height := min(lines, maxHeight)*float64(size)*lineSpacing + 2*cellPaddingTwips/twipsPerPoint
	return int(min(height, maxHeight) * twipsPerPoint)
}

// columnWidths divides a total width among columns in proportion to their
// relative widths. It rounds the boundaries between columns, not the widths, so
// that the results add up to the total exactly.
func columnWidths(columns []paper.Column, total int) []int {
	const maxWeight = 1 << 16 // ample for any real ratio, and prevents overflow
	width := func(c paper.Column) int { return min(max(c.Width, 1), maxWeight) }
	sum := 0
	for _, c := range columns {
		sum += width(c)
	}
	widths := make([]int, len(columns))
	done, end := 0, 0
	for i, c := range columns {
		done += width(c)
		begin := end
		end = total * done / sum
		widths[i] = end - begin
	}
	return widths
}

// cellAlignment returns Word's alignment value (w:jc) for a cell of column c.
// It returns "" if the cell is left-aligned or its paragraph style has its own
// alignment.
func (s style) cellAlignment(c paper.Column) string {
	if s.align != "" {
		return ""
	}
	return map[paper.Align]string{paper.Center: "center", paper.Right: "right"}[c.Align]
}
