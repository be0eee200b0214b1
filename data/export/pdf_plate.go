package export

import "thuky/meeting/paper"

// plate sets a page to be folded into a name plate: the tops of the letters on both sides are towards the fold.
func (p *pdf) plate(b paper.Plate) {
	size := p.page.look.size
	length, room := size.plateRoom()
	texts, height := size.plate(b)
	fold := points(size.width / 2)
	top, bottom := points(paper.SheetEdge), points(size.height-paper.SheetEdge)
	side := func(angle, x, y float64) {
		p.canvas.TransformBegin()
		p.canvas.TransformRotate(angle, x, y)
		at := y + (room-height)/2
		for _, t := range texts {
			at += float64(t.gap)
			for _, l := range p.lines(pdfText{runs: t.runs, size: float64(t.size), align: paper.Center, left: x + (length-t.width)/2, room: t.width}) {
				l.draw(at)
				at += l.height
			}
		}
		p.canvas.TransformEnd()
		p.canvas.face = nil // the one before holds again
	}
	p.add(pdfBox{turn: true}, pdfBox{height: length, draw: func(float64) {
		side(-90, fold-points(paper.SheetEdge), top)
		p.canvas.SetLineWidth(0.5)
		p.canvas.SetDashPattern([]float64{1, 4}, 0)
		p.canvas.Line(fold, top, fold, bottom)
		p.canvas.SetDashPattern([]float64{}, 0)
		side(90, fold+points(paper.SheetEdge), bottom)
	}})
}
