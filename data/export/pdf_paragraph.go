package export

import "thuky/meeting/paper"

// pdfText is a paragraph to be set. Lengths are in points.
type pdfText struct {
	runs          []paper.Run
	size          float64
	align         paper.Align
	full          bool    // stretched to both margins
	indent        float64 // of the first line; below 0 it stands out to the left
	left, room    float64 // where it stands; room 0 is the width of the page's text
	before, after float64
	stay          bool
	mark          func(top float64) // told where the first line stands, once it is known
}

// styled is a paragraph as its style has it.
func (p *pdf) styled(id string, runs ...paper.Run) pdfText {
	s := p.page.look.style(id)
	t := pdfText{
		size:   float64(s.size),
		align:  s.alignment(),
		full:   s.align == "both",
		before: float64(s.before),
		after:  float64(s.after),
		stay:   s.keepNext,
	}
	for _, r := range runs {
		t.runs = append(t.runs, s.run(r))
	}
	switch {
	case s.indented:
		t.indent = points(firstLine)
	case s.hanging:
		t.indent = -p.page.look.hang()
	}
	return t
}

// staying keeps a paragraph on the page of what follows, or does not.
func (t pdfText) staying(stay bool) pdfText {
	t.stay = stay
	return t
}

// in puts a paragraph into a column.
func (t pdfText) in(left, room float64) pdfText {
	t.left, t.room = left, room
	return t
}

// text places a paragraph in the flow. No page begins with its last line alone, nor ends with its first.
func (p *pdf) text(t pdfText) {
	if t.room == 0 {
		t.left, t.room = points(p.page.left), points(p.page.room())
	}
	lines := p.lines(t)
	for i := range lines {
		last := i == len(lines)-1
		lines[i].stay = last && t.stay || !last && (i == 0 || i == len(lines)-2)
	}
	p.add(lines...)
}

// lines sets a paragraph as boxes, a line each.
func (p *pdf) lines(t pdfText) []pdfBox {
	left, right := t.left, t.left+t.room
	left -= min(t.indent, 0) // where the first line stands out, the others stand in
	all := pdfLines(pdfWords(p.canvas.fonts, t.runs, t.size), right-left, t.indent, t.size)
	boxes := make([]pdfBox, len(all))
	for i, l := range all {
		x, room := left, right-left
		if i == 0 {
			x, room = x+t.indent, room-t.indent
		}
		boxes[i] = pdfBox{height: pdfLineHeight * t.size, draw: func(top float64) {
			if i == 0 && t.mark != nil {
				t.mark(top)
			}
			p.canvas.line(l, x, top, room, t.size, t.align, t.full)
		}}
	}
	boxes[0].before = t.before
	boxes[len(boxes)-1].after = t.after
	return boxes
}
