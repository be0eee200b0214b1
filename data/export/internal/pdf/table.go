package pdf

import (
	"slices"

	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper"
)

// addTable lays out a full-width table, and repeats its header row on every
// page. If keepLast is true, the last row stays on the same page as the next
// block.
func (p *renderer) addTable(t paper.Table, keepLast bool) {
	left := layout.MMToPoints(p.page.Left)
	headStyle, cellStyle := p.page.TableStyles(t)
	size := float64(cellStyle.Size)
	edges := []float64{left}
	for _, w := range layout.ColumnWidths(t.Columns, layout.MMToTwips(p.page.TextWidth())) {
		edges = append(edges, edges[len(edges)-1]+float64(w)/layout.TwipsPerPoint)
	}

	row := func(cells []string, s layout.Style, edges []float64) tableRow {
		r := tableRow{canvas: p.canvas, edges: edges, padding: layout.CellPaddingY, bordered: true, alignMiddle: true}
		for i, text := range cells {
			align := t.Columns[i].Align
			if s.Align != "" {
				align = s.Alignment()
			}
			r.cells = append(r.cells, p.lineBoxes(paragraph{
				runs: []paper.Run{{Text: text, Bold: s.Bold}}, size: size, align: align,
				left: edges[i] + layout.CellPaddingX, maxWidth: max(edges[i+1]-edges[i]-2*layout.CellPaddingX, 1),
			}))
		}
		return r
	}

	if t.Caption != "" {
		p.addParagraph(p.styledParagraph(layout.StyleCaption, paper.Run{Text: t.Caption}))
	}

	var repeated *box
	if !t.NoHeader {
		head := row(layout.ColumnTitles(t), headStyle, edges).toBox()
		if head.height < p.flow.textHeight()/2 { // a taller header would crowd out the rows
			repeated = new(head)
		}
		head.keepNext = len(t.Rows) > 0 || keepLast
		p.add(head)
	}

	keep := layout.RowKeepWithNextFlags(t, p.page, keepLast)
	for i, cells := range t.Rows {
		var r tableRow
		if t.IsHeading(i) {
			bold := cellStyle
			bold.Bold = true
			r = row(cells[:2], bold, []float64{edges[0], edges[1], edges[len(edges)-1]})
		} else {
			r = row(cells, cellStyle, edges)
			r.minHeight = t.Tall*typeface.LineHeight*size + 2*layout.CellPaddingY
		}
		b := r.toBox()
		b.header, b.tall = repeated, b.height > p.flow.textHeight()
		b.keepNext = keep[i]
		p.add(b)
	}
}

// A stack is a vertical stack of boxes in a row. A page break may fall
// between any two of them.
type stack []box

func (c stack) height() float64 {
	sum := 0.0
	for _, b := range c {
		sum += b.before + b.height + b.after
	}
	return sum
}

// A tableRow is a row of cells. It splits across pages only if it is taller than
// a page.
type tableRow struct {
	canvas      *canvas
	edges       []float64 // column boundaries from left to right, one more than the cells
	cells       []stack
	padding     float64 // space above and below the content
	minHeight   float64
	bordered    bool
	alignMiddle bool // centre the content vertically
	alignBottom bool // align the content with the bottom of the row
}

func (r tableRow) height() float64 {
	tallest := 0.0
	for _, c := range r.cells {
		tallest = max(tallest, c.height())
	}
	height := max(tallest+2*r.padding, r.minHeight)
	if r.bordered {
		height += layout.BorderWidth
	}
	return height
}

func (r tableRow) toBox() box {
	return box{height: r.height(), draw: r.draw, split: r.split}
}

func (r tableRow) draw(top float64) {
	height := r.height()
	for i, c := range r.cells {
		if r.bordered {
			r.canvas.SetLineWidth(layout.BorderWidth)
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
func (r tableRow) split(maxHeight float64) (first, rest box) {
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
		return box{height: r.height(), draw: r.draw}, box{}
	}
	if !slices.ContainsFunc(lower.cells, func(c stack) bool { return len(c) > 0 }) {
		return upper.toBox(), box{}
	}
	return upper.toBox(), lower.toBox()
}
