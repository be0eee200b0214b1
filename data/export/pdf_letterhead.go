package export

import "thuky/meeting/paper"

// draftMark sets that it is a draft in a box that fits the words, above all else.
func (p *pdf) draftMark() {
	const side, above, thick = 6.0, 2.0, 0.75 // between the words and the box, and of the box, as in the DOCX's style
	size := float64(p.page.look.body)
	mark := p.canvas.oneOf(p.page.look.draft, size, true)
	height := pdfLineHeight*size + 2*above + 2*thick
	p.flow.add(pdfBox{height: height, after: 12, stay: true, draw: func(top float64) {
		left := points(p.page.left)
		p.canvas.SetLineWidth(thick)
		p.canvas.Rect(left, top, mark.width+2*side, height, "D")
		p.canvas.line(mark, left+side, top+above, mark.width, size, paper.Left, false)
	}})
}

// letterhead sets its rows, which stay with what follows.
func (p *pdf) letterhead() {
	rows := letterheadRows(p.doc)
	for _, row := range rows {
		r := pdfRow{canvas: p.canvas, edges: []float64{points(p.page.left)}}
		for i, c := range row {
			r.cells = append(r.cells, p.column(c.lines, r.edges[i], points(c.width)))
			r.edges = append(r.edges, r.edges[i]+points(c.width))
		}
		if len(row) == 1 {
			p.flow.add(keepAll(r.cells[0])...)
			return
		}
		p.flow.add(keepAll([]pdfBox{r.box()})...)
	}
	if len(rows) > 0 {
		p.flow.add(pdfBox{height: gapParagraph, stay: true})
	}
}

// title sets its lines, which stay with what follows; only the notice may be too long for that.
func (p *pdf) title() {
	for _, l := range titleLines(p.doc) {
		if l.style == styleNotice {
			p.text(p.styled(l.style, paper.Run{Text: l.text}).staying(true))
		} else {
			p.flow.add(keepAll(p.column([]line{l}, points(p.page.left), points(p.page.room())))...)
		}
	}
}

// ruleRoom is the height of the line that a rule stands at the foot of, as the DOCX's style has it.
const ruleRoom = 4.0

// column sets lines one below the other, as the DOCX does.
func (p *pdf) column(lines []line, left, room float64) (cell pdfCell) {
	for _, l := range lines {
		switch l.style {
		case styleRule:
			draw := func(top float64) { p.canvas.rule(left, top+ruleRoom, room, l.length) }
			cell = append(cell, pdfBox{height: ruleRoom, after: l.after, stay: true, draw: draw})
		case styleAfterTable:
			cell = append(cell, pdfBox{height: gapParagraph, after: l.after})
		default:
			narrow := room
			if widest, broken := p.page.look.measure(l, room); l.balanced && broken {
				narrow = min(widest+play, room)
			}
			cell = append(cell, p.lines(p.styled(l.style, paper.Run{Text: l.text}).in(left+(room-narrow)/2, narrow))...)
		}
	}
	return cell
}
