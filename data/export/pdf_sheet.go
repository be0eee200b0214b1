package export

import "thuky/meeting/paper"

// addBallotSheet lays out a page of ballot papers as rows that fill the page,
// with one ballot paper per cell and dashed lines between them.
func (p *pdfRenderer) addBallotSheet(s paper.Sheet) {
	fullPage, add := p.page, p.add
	defer func() { p.page, p.add = fullPage, add }()
	columns, rows := cutPositions(fullPage.width, s.Across), cutPositions(fullPage.height, s.Down)
	add(pdfBox{pageBreak: true})
	for j := range s.Down {
		r := pdfRow{canvas: p.canvas, minHeight: mmToPoints(rows[j+1] - rows[j])}
		for i := range s.Across {
			p.page = fullPage.ballotLayout(s, i, j)
			var cell pdfCell
			if j > 0 {
				cell = pdfCell{{height: mmToPoints(paper.SheetEdge)}}
			}
			p.add = func(boxes ...pdfBox) { cell = append(cell, boxes...) }
			for _, b := range s.Paper {
				p.addBlock(b, false)
			}
			r.cells = append(r.cells, cell)
		}
		b := r.toBox()
		b.draw = func(top float64) {
			p.drawCutLines(columns, j > 0, top, r.height())
			r.draw(top)
		}
		add(b)
	}
}

// drawCutLines draws the dashed cutting lines between the ballot papers of a
// row. If the flag "above" is true, it also draws one along the top of the row.
func (p *pdfRenderer) drawCutLines(columns []float64, above bool, top, height float64) {
	left, right := mmToPoints(columns[0]), mmToPoints(columns[len(columns)-1])
	p.canvas.SetLineWidth(0.75)
	p.canvas.SetDashPattern([]float64{4, 3}, 0)
	if above {
		p.canvas.Line(left, top, right, top)
	}
	for _, x := range columns[1 : len(columns)-1] {
		p.canvas.Line(mmToPoints(x), top, mmToPoints(x), top+height)
	}
	p.canvas.SetDashPattern([]float64{}, 0)
}
