package pdf

import (
	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper/document"
)

// A paragraph is a paragraph before line breaking. Lengths are in points.
type paragraph struct {
	runs                  []document.Run
	size                  float64
	align                 document.Align
	justified             bool
	indent                float64 // first-line indent; negative for a hanging indent
	insetLeft, insetRight float64 // indents from the edges of the column; the first line adds indent
	marker                string  // a list item's marker, drawn in the hanging indent before the text
	left, maxWidth        float64 // the column; a maxWidth of 0 means the whole text area
	before, after         float64
	keepNext              bool
	bar, shade            layout.Grey       // see layout.Style
	onFirstLine           func(top float64) // called with the position of the first line
}

// styledParagraph returns a paragraph of runs in the style with the given
// identifier.
func (p *renderer) styledParagraph(id string, runs ...document.Run) paragraph {
	s := p.page.Typography.Style(id)
	t := paragraph{
		size:       float64(s.Size),
		align:      s.Alignment(),
		justified:  s.Align == "both",
		before:     float64(s.Before),
		after:      float64(s.After),
		keepNext:   s.KeepNext,
		bar:        s.Bar,
		shade:      s.Shade,
		insetLeft:  float64(s.Inset),
		insetRight: float64(s.Inset),
	}
	for _, r := range runs {
		t.runs = append(t.runs, s.ApplyTo(r))
	}
	if s.Indented {
		t.indent = layout.MMToPoints(layout.FirstLineIndent)
	}
	return t
}

// itemParagraph returns the paragraph of a list item, with its marker.
func (p *renderer) itemParagraph(it document.Item) paragraph {
	l := p.page.Typography.LayOutListItem(it)
	t := p.styledParagraph(p.page.Typography.StyleOf(it), it.Runs...)
	t.insetLeft, t.indent = l.Left, l.FirstLine
	if l.Tabbed {
		t.marker = l.MarkerWithSpace()
	} else {
		t.runs = append([]document.Run{{Text: l.Marker}}, t.runs...)
	}
	return t
}

// withKeepNext returns t with its KeepNext flag set to the given value.
func (t paragraph) withKeepNext(keepNext bool) paragraph {
	t.keepNext = keepNext
	return t
}

// inColumn returns t positioned in a column with the given left edge and width.
func (t paragraph) inColumn(left, width float64) paragraph {
	t.left, t.maxWidth = left, width
	return t
}

// addParagraph lays out t. It never leaves the first or last line alone on a
// page, and never splits a short paragraph that stays with the next.
func (p *renderer) addParagraph(t paragraph) {
	const fewLines = 6
	if t.maxWidth == 0 {
		t.left, t.maxWidth = layout.MMToPoints(p.page.Left), layout.MMToPoints(p.page.TextWidth())
	}
	lines := p.lineBoxes(t)
	for i := range lines {
		if i == len(lines)-1 {
			lines[i].keepNext = t.keepNext
		} else {
			lines[i].keepNext = i == 0 || i == len(lines)-2 || (t.keepNext && len(lines) <= fewLines)
		}
	}
	p.add(lines...)
}

// lineBoxes breaks t into lines and returns one box for each.
func (p *renderer) lineBoxes(t paragraph) []box {
	left, right := t.left+t.insetLeft, t.left+t.maxWidth-t.insetRight
	markerLeft := left + t.indent
	if t.marker != "" {
		t.indent = 0
	}
	lines := layout.BreakLines(layout.SplitWords(p.canvas.fonts, t.runs, t.size), right-left, t.indent, t.size)

	boxes := make([]box, len(lines))
	for i, l := range lines {
		x, width := left, right-left
		if i == 0 {
			x, width = x+t.indent, width-t.indent
		}
		boxes[i] = box{height: typeface.LineHeight * t.size, draw: func(top float64) {
			if t.bar != 0 {
				p.canvas.drawBand(band{t.bar, t.shade, min(left, markerLeft), right, p.canvas.PageNo()},
					top, top+typeface.LineHeight*t.size)
			}
			if i == 0 && t.onFirstLine != nil {
				t.onFirstLine(top)
			}
			if i == 0 && t.marker != "" {
				p.canvas.drawLine(p.canvas.unwrappedLine(t.marker, t.size, false), markerLeft, top, 0, t.size,
					document.Left, false)
			}
			p.canvas.drawLine(l, x, top, width, t.size, t.align, t.justified)
		}}
	}

	boxes[0].before = t.before
	boxes[len(boxes)-1].after = t.after
	return boxes
}
