package pdf

import (
	"thuky/data/export/internal/layout"
	"thuky/meeting/paper/document"
)

// addBallotSheet lays out a page of ballot papers as rows that fill the page,
// with one ballot paper per cell and dashed lines between them.
func (p *renderer) addBallotSheet(s document.Sheet) {
	fullPage, add := p.page, p.add
	defer func() { p.page, p.add = fullPage, add }()
	columns, rows := layout.CutPositions(fullPage.Width, s.Across), layout.CutPositions(fullPage.Height, s.Down)
	add(box{pageBreak: true})
	for j := range s.Down {
		r := tableRow{canvas: p.canvas, minHeight: layout.MMToPoints(rows[j+1] - rows[j])}
		for i := range s.Across {
			p.page = fullPage.BallotLayout(s, i, j)
			var cell stack
			if j > 0 {
				cell = stack{{height: layout.MMToPoints(document.SheetEdge)}}
			}
			p.add = func(boxes ...box) { cell = append(cell, boxes...) }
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
func (p *renderer) drawCutLines(columns []float64, above bool, top, height float64) {
	left, right := layout.MMToPoints(columns[0]), layout.MMToPoints(columns[len(columns)-1])
	p.canvas.SetLineWidth(0.75)
	p.canvas.SetDashPattern([]float64{4, 3}, 0)
	if above {
		p.canvas.Line(left, top, right, top)
	}
	for _, x := range columns[1 : len(columns)-1] {
		p.canvas.Line(layout.MMToPoints(x), top, layout.MMToPoints(x), top+height)
	}
	p.canvas.SetDashPattern([]float64{}, 0)
}

// addNamePlate lays out a page to be folded into a name plate. The text on both
// sides is rotated so that its top faces the fold.
func (p *renderer) addNamePlate(b document.Plate) {
	size := p.page.Typography.PaperSize
	length, maxHeight := size.NamePlateArea()
	texts, height := size.LayOutNamePlate(b)
	fold := layout.MMToPoints(size.Width / 2)
	top, bottom := layout.MMToPoints(document.SheetEdge), layout.MMToPoints(size.Height-document.SheetEdge)
	side := func(angle, x, y float64) {
		p.canvas.TransformBegin()
		p.canvas.TransformRotate(angle, x, y)
		at := y + (maxHeight-height)/2
		for _, t := range texts {
			at += float64(t.Gap)
			for _, l := range p.namePlateLines(t, x, length) {
				l.draw(at)
				at += l.height
			}
		}
		p.canvas.TransformEnd()
		p.canvas.face = nil // TransformEnd has restored the previous font
	}
	p.add(box{pageBreak: true}, box{height: length, draw: func(float64) {
		side(-90, fold-layout.MMToPoints(document.SheetEdge), top)
		p.canvas.SetLineWidth(0.5)
		p.canvas.SetDashPattern([]float64{1, 4}, 0)
		p.canvas.Line(fold, top, fold, bottom)
		p.canvas.SetDashPattern([]float64{}, 0)
		side(90, fold+layout.MMToPoints(document.SheetEdge), bottom)
	}})
}

// namePlateLines returns the lines of t, centred on a side that starts at x. Words that are kept
// together may need more lines than were planned, which would run off the page. The text then
// takes the whole length, and smaller type if necessary.
func (p *renderer) namePlateLines(t layout.PlateText, x, length float64) []box {
	text := paragraph{
		runs: t.Runs, size: float64(t.Size), align: document.Center, left: x + (length-t.Width)/2, maxWidth: t.Width,
	}
	lines := p.lineBoxes(text)
	for text.left, text.maxWidth = x, length; len(lines) > t.Lines && text.size > float64(t.Size)/2; text.size-- {
		lines = p.lineBoxes(text)
	}
	return lines
}
