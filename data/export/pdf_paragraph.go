package export

import "thuky/meeting/paper"

// A pdfParagraph is a paragraph before line breaking. Lengths are in points.
type pdfParagraph struct {
	runs                  []paper.Run
	size                  float64
	align                 paper.Align
	justified             bool
	indent                float64 // first-line indent; negative for a hanging indent
	insetLeft, insetRight float64 // indents from the edges of the column; the first line adds indent
	marker                string  // a list item's marker, drawn in the hanging indent before the text
	left, maxWidth        float64 // the column; a maxWidth of 0 means the whole text area
	before, after         float64
	keepNext              bool
	onFirstLine           func(top float64) // called with the position of the first line
}

// styledParagraph returns a paragraph of runs in the style with the given
// identifier.
func (p *pdfRenderer) styledParagraph(id string, runs ...paper.Run) pdfParagraph {
	s := p.page.typography.style(id)
	t := pdfParagraph{
		size:       float64(s.size),
		align:      s.alignment(),
		justified:  s.align == "both",
		before:     float64(s.before),
		after:      float64(s.after),
		keepNext:   s.keepNext,
		insetLeft:  float64(s.inset),
		insetRight: float64(s.inset),
	}
	for _, r := range runs {
		t.runs = append(t.runs, s.applyTo(r))
	}
	if s.indented {
		t.indent = mmToPoints(firstLineIndent)
	}
	return t
}

// itemParagraph returns the paragraph of a list item, with its marker.
func (p *pdfRenderer) itemParagraph(it paper.Item) pdfParagraph {
	l := p.page.typography.layOutListItem(it)
	t := p.styledParagraph(styleItem, it.Runs...)
	t.insetLeft, t.indent = l.left, l.firstLine
	if l.tabbed {
		t.marker = l.markerWithSpace()
	} else {
		t.runs = append([]paper.Run{{Text: l.marker}}, t.runs...)
	}
	return t
}

// withKeepNext returns t with its keepNext flag set to the given value.
func (t pdfParagraph) withKeepNext(keepNext bool) pdfParagraph {
	t.keepNext = keepNext
	return t
}

// inColumn returns t positioned in a column with the given left edge and width.
func (t pdfParagraph) inColumn(left, width float64) pdfParagraph {
	t.left, t.maxWidth = left, width
	return t
}

// addParagraph lays out t. It never leaves the first or last line alone on a
// page.
func (p *pdfRenderer) addParagraph(t pdfParagraph) {
	if t.maxWidth == 0 {
		t.left, t.maxWidth = mmToPoints(p.page.left), mmToPoints(p.page.textWidth())
	}
	lines := p.lineBoxes(t)
	for i := range lines {
		if i == len(lines)-1 {
			lines[i].keepNext = t.keepNext
		} else {
			lines[i].keepNext = i == 0 || i == len(lines)-2
		}
	}
	p.add(lines...)
}

// lineBoxes breaks t into lines and returns one box for each.
func (p *pdfRenderer) lineBoxes(t pdfParagraph) []pdfBox {
	left, right := t.left+t.insetLeft, t.left+t.maxWidth-t.insetRight
	markerLeft := left + t.indent
	if t.marker != "" {
		t.indent = 0
	}
	lines := breakLines(splitWords(p.canvas.fonts, t.runs, t.size), right-left, t.indent, t.size)
	boxes := make([]pdfBox, len(lines))
	for i, l := range lines {
		x, width := left, right-left
		if i == 0 {
			x, width = x+t.indent, width-t.indent
		}
		boxes[i] = pdfBox{height: pdfLineHeight * t.size, draw: func(top float64) {
			if i == 0 && t.onFirstLine != nil {
				t.onFirstLine(top)
			}
			if i == 0 && t.marker != "" {
				p.canvas.drawLine(p.canvas.unwrappedLine(t.marker, t.size, false), markerLeft, top, 0, t.size,
					paper.Left, false)
			}
			p.canvas.drawLine(l, x, top, width, t.size, t.align, t.justified)
		}}
	}
	boxes[0].before = t.before
	boxes[len(boxes)-1].after = t.after
	return boxes
}
