package export

import "thuky/meeting/paper"

// addNamePlate lays out a page to be folded into a name plate. The text on both
// sides is rotated so that its top faces the fold.
func (p *pdfRenderer) addNamePlate(b paper.Plate) {
	size := p.page.typography.paperSize
	length, maxHeight := size.namePlateArea()
	texts, height := size.layOutNamePlate(b)
	fold := mmToPoints(size.width / 2)
	top, bottom := mmToPoints(paper.SheetEdge), mmToPoints(size.height-paper.SheetEdge)
	side := func(angle, x, y float64) {
		p.canvas.TransformBegin()
		p.canvas.TransformRotate(angle, x, y)
		at := y + (maxHeight-height)/2
		for _, t := range texts {
			at += float64(t.gap)
			paragraph := pdfParagraph{
				runs: t.runs, size: float64(t.size), align: paper.Center,
				left: x + (length-t.width)/2, maxWidth: t.width,
			}
			for _, l := range p.lineBoxes(paragraph) {
				l.draw(at)
				at += l.height
			}
		}
		p.canvas.TransformEnd()
		p.canvas.face = nil // TransformEnd has restored the previous font
	}
	p.add(pdfBox{pageBreak: true}, pdfBox{height: length, draw: func(float64) {
		side(-90, fold-mmToPoints(paper.SheetEdge), top)
		p.canvas.SetLineWidth(0.5)
		p.canvas.SetDashPattern([]float64{1, 4}, 0)
		p.canvas.Line(fold, top, fold, bottom)
		p.canvas.SetDashPattern([]float64{}, 0)
		side(90, fold+mmToPoints(paper.SheetEdge), bottom)
	}})
}
