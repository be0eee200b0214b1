package export

import "thuky/meeting/paper"

// addDraftMark lays out the draft mark in a box that fits its text.
func (p *pdfRenderer) addDraftMark() {
	const side, above, thickness = 6.0, 2.0, 0.75 // padding and border width, as in the DOCX
	size := float64(p.page.typography.bodySize)
	mark := p.canvas.unwrappedLine(p.page.typography.draftMark, size, true)
	height := pdfLineHeight*size + 2*above + 2*thickness
	p.flow.add(pdfBox{height: height, after: 12, keepNext: true, draw: func(top float64) {
		left := mmToPoints(p.page.left)
		p.canvas.SetLineWidth(thickness)
		p.canvas.Rect(left, top, mark.width+2*side, height, "D")
		p.canvas.drawLine(mark, left+side, top+above, mark.width, size, paper.Left, false)
	}})
}

// addLetterhead lays out the letterhead, on the same page as the title.
func (p *pdfRenderer) addLetterhead() {
	rows := letterheadRows(p.doc)
	for _, row := range rows {
		r := pdfRow{canvas: p.canvas, edges: []float64{mmToPoints(p.page.left)}}
		for i, c := range row {
			r.cells = append(r.cells, p.layOutColumn(c.lines, r.edges[i], mmToPoints(c.width)))
			r.edges = append(r.edges, r.edges[i]+mmToPoints(c.width))
		}
		if len(row) == 1 {
			p.flow.add(keepTogether(r.cells[0])...)
			return
		}
		p.flow.add(keepTogether([]pdfBox{r.toBox()})...)
	}
	if len(rows) > 0 {
		p.flow.add(pdfBox{height: paragraphGap, keepNext: true})
	}
}

// addTitle lays out the title, subject and notice, on the same page as the
// start of the body. Only the notice can split across pages, because it may be
// long.
func (p *pdfRenderer) addTitle() {
	for _, l := range titleLines(p.doc) {
		if l.style == styleNotice {
			p.addParagraph(p.styledParagraph(l.style, paper.Run{Text: l.text}).withKeepNext(true))
		} else {
			boxes := p.layOutColumn([]styledLine{l}, mmToPoints(p.page.left), mmToPoints(p.page.textWidth()))
			p.flow.add(keepTogether(boxes)...)
		}
	}
}

// ruleHeight is the height, in points, of the empty line whose bottom border
// forms a rule. It matches the DOCX style.
const ruleHeight = 4.0

// layOutColumn returns the boxes for a column of lines, arranged as in the
// DOCX.
func (p *pdfRenderer) layOutColumn(lines []styledLine, left, maxWidth float64) (cell pdfCell) {
	for _, l := range lines {
		switch l.style {
		case styleRule:
			draw := func(top float64) { p.canvas.drawHorizontalRule(left, top+ruleHeight, maxWidth, l.length) }
			cell = append(cell, pdfBox{height: ruleHeight, after: l.spaceAfter, keepNext: true, draw: draw})
		case styleAfterTable:
			cell = append(cell, pdfBox{height: paragraphGap, after: l.spaceAfter})
		default:
			width := maxWidth
			if widest, wraps := p.page.typography.measureEvenlyWrapped(l, maxWidth); l.balanced && wraps {
				width = min(widest+widthSlack, maxWidth)
			}
			paragraph := p.styledParagraph(l.style, paper.Run{Text: l.text}).inColumn(left+(maxWidth-width)/2, width)
			cell = append(cell, p.lineBoxes(paragraph)...)
			if p.page.typography.style(l.style).underlined {
				cell = append(cell, p.underlineBox(l, left))
			}
		}
	}
	return cell
}

// underlineBox returns a box of zero height that draws an underline for the
// short line of text l, which is just above it. The parameter "left" is the
// position of the text's left edge.
func (p *pdfRenderer) underlineBox(l styledLine, left float64) pdfBox {
	s := p.page.typography.style(l.style)
	width := s.fontMetrics().width(l.text, float64(s.size))
	return pdfBox{keepNext: true, draw: func(top float64) { p.canvas.drawHorizontalRule(left, top-1, width, width) }}
}
