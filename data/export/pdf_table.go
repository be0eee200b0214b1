package export

import "thuky/meeting/paper"

// Measurements of a table with borders, in points. They match the DOCX table
// styles.
const (
	borderWidth  = 0.5
	cellPaddingY = 2.0
	cellPaddingX = 4.25
)

// addTable lays out a full-width table, and repeats its header row on every
// page. If keepLast is true, the last row stays on the same page as the next
// block.
func (p *pdfRenderer) addTable(t paper.Table, keepLast bool) {
	left := mmToPoints(p.page.left)
	headStyle, cellStyle := p.page.tableStyles(t)
	size := float64(cellStyle.size)
	edges := []float64{left}
	for _, w := range columnWidths(t.Columns, mmToTwips(p.page.textWidth())) {
		edges = append(edges, edges[len(edges)-1]+float64(w)/twipsPerPoint)
	}
	row := func(cells []string, s style, edges []float64) pdfRow {
		r := pdfRow{canvas: p.canvas, edges: edges, padding: cellPaddingY, bordered: true, alignMiddle: true}
		for i, text := range cells {
			align := t.Columns[i].Align
			if s.align != "" {
				align = s.alignment()
			}
			r.cells = append(r.cells, p.lineBoxes(pdfParagraph{
				runs: []paper.Run{{Text: text, Bold: s.bold}}, size: size, align: align,
				left: edges[i] + cellPaddingX, maxWidth: max(edges[i+1]-edges[i]-2*cellPaddingX, 1),
			}))
		}
		return r
	}
	if t.Caption != "" {
		p.addParagraph(p.styledParagraph(styleCaption, paper.Run{Text: t.Caption}))
	}
	var repeated *pdfBox
	if !t.NoHeader {
		head := row(columnTitles(t), headStyle, edges).toBox()
		if head.height < p.flow.textHeight()/2 { // a taller header would crowd out the rows
			repeated = new(head)
		}
		head.keepNext = len(t.Rows) > 0 || keepLast
		p.add(head)
	}
	keep := rowKeepWithNextFlags(t, p.page, keepLast)
	for i, cells := range t.Rows {
		var r pdfRow
		if t.IsHeading(i) {
			bold := cellStyle
			bold.bold = true
			r = row(cells[:2], bold, []float64{edges[0], edges[1], edges[len(edges)-1]})
		} else {
			r = row(cells, cellStyle, edges)
			r.minHeight = t.Tall*pdfLineHeight*size + 2*cellPaddingY
		}
		b := r.toBox()
		b.header, b.tall = repeated, b.height > p.flow.textHeight()
		b.keepNext = keep[i]
		p.add(b)
	}
}
