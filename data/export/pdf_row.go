package export

import "slices"

// A pdfCell is a vertical stack of boxes in a row. A page break may fall
// between any two of them.
type pdfCell []pdfBox

func (c pdfCell) height() float64 {
	sum := 0.0
	for _, b := range c {
		sum += b.before + b.height + b.after
	}
	return sum
}

// A pdfRow is a row of cells. It splits across pages only if it is taller than
// a page.
type pdfRow struct {
	canvas      *pdfCanvas
	edges       []float64 // column boundaries from left to right, one more than the cells
	cells       []pdfCell
	padding     float64 // space above and below the content
	minHeight   float64
	bordered    bool
	alignMiddle bool // centre the content vertically
	alignBottom bool // align the content with the bottom of the row
}

func (r pdfRow) height() float64 {
	tallest := 0.0
	for _, c := range r.cells {
		tallest = max(tallest, c.height())
	}
	height := max(tallest+2*r.padding, r.minHeight)
	if r.bordered {
		height += borderWidth
	}
	return height
}

func (r pdfRow) toBox() pdfBox {
	return pdfBox{height: r.height(), draw: r.draw, split: r.split}
}

func (r pdfRow) draw(top float64) {
	height := r.height()
	for i, c := range r.cells {
		if r.bordered {
			r.canvas.SetLineWidth(borderWidth)
			r.canvas.Rect(r.edges[i], top, r.edges[i+1]-r.edges[i], height, "D")
		}
		y := top + r.padding
		switch {
		case r.alignMiddle:
			y = top + (height-c.height())/2
		case r.alignBottom:
			y = top + height - r.padding - c.height()
		}
		for _, b := range c {
			y += b.before
			if b.draw != nil {
				b.draw(y)
			}
			y += b.height + b.after
		}
	}
}

// split divides a row that is taller than maxHeight after the boxes that fit.
// It always consumes at least one box, so that layout terminates.
func (r pdfRow) split(maxHeight float64) (first, rest pdfBox) {
	upper, lower := r, r
	upper.cells, lower.cells = nil, nil
	upper.minHeight, lower.minHeight = min(r.minHeight, maxHeight), 0
	progressed := false
	for _, c := range r.cells {
		n, left := 0, maxHeight-2*r.padding
		for n < len(c) && c[n].before+c[n].height <= left+tolerance {
			left -= c[n].before + c[n].height + c[n].after
			n++
		}
		progressed = progressed || n > 0
		upper.cells, lower.cells = append(upper.cells, c[:n]), append(lower.cells, c[n:])
	}
	if !progressed { // a single line is taller than the page, so let it overflow
		return pdfBox{height: r.height(), draw: r.draw}, pdfBox{}
	}
	if !slices.ContainsFunc(lower.cells, func(c pdfCell) bool { return len(c) > 0 }) {
		return upper.toBox(), pdfBox{}
	}
	return upper.toBox(), lower.toBox()
}
