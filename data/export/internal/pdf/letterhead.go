package pdf

import (
	"bytes"

	"codeberg.org/go-pdf/fpdf"

	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper/document"
)

// addDraftMark lays out the draft mark in a box that fits its text.
func (p *renderer) addDraftMark() {
	const side, above, thickness = 6.0, 2.0, 0.75 // padding and border width, as in the DOCX
	size := float64(p.page.Typography.BodySize)
	mark := p.canvas.unwrappedLine(p.page.Typography.DraftMark, size, true)
	height := typeface.LineHeight*size + 2*above + 2*thickness
	p.flow.add(box{height: height, after: 12, keepNext: true, draw: func(top float64) {
		left := layout.MMToPoints(p.page.Left)
		p.canvas.SetLineWidth(thickness)
		p.canvas.Rect(left, top, mark.Width+2*side, height, "D")
		p.canvas.drawLine(mark, left+side, top+above, mark.Width, size, document.Left, false)
	}})
}

// addLetterhead lays out the letterhead, on the same page as the title.
func (p *renderer) addLetterhead() {
	rows := layout.LetterheadRows(p.doc)
	for _, row := range rows {
		r := tableRow{canvas: p.canvas, edges: []float64{layout.MMToPoints(p.page.Left)}}
		for i, c := range row {
			r.cells = append(r.cells, p.layOutColumn(c.Lines, r.edges[i], layout.MMToPoints(c.Width)))
			r.edges = append(r.edges, r.edges[i]+layout.MMToPoints(c.Width))
		}
		if len(row) == 1 {
			p.flow.add(keepTogether(r.cells[0])...)
			return
		}
		p.flow.add(keepTogether([]box{r.toBox()})...)
	}
	if len(rows) > 0 {
		p.flow.add(box{height: layout.ParagraphGap, keepNext: true})
	}
}

// addTitle lays out the title, subject and notice, on the same page as the
// start of the body. Only the notice can split across pages, because it may be
// long.
func (p *renderer) addTitle() {
	for _, l := range layout.TitleLines(p.doc) {
		if l.Style == layout.StyleNotice {
			p.addParagraph(p.styledParagraph(l.Style, document.Run{Text: l.Text}).withKeepNext(true))
		} else {
			boxes := p.layOutColumn([]layout.StyledLine{l}, layout.MMToPoints(p.page.Left),
				layout.MMToPoints(p.page.TextWidth()))
			p.flow.add(keepTogether(boxes)...)
		}
	}
}

// ruleHeight is the height, in points, of the empty line whose bottom border
// forms a rule. It matches the DOCX style.
const ruleHeight = 4.0

// layOutColumn returns the boxes for a column of lines, arranged as in the
// DOCX.
func (p *renderer) layOutColumn(lines []layout.StyledLine, left, maxWidth float64) (cell stack) {
	for _, l := range lines {
		switch l.Style {
		case layout.StyleRule:
			draw := func(top float64) { p.canvas.drawHorizontalRule(left, top+ruleHeight, maxWidth, l.Length) }
			cell = append(cell, box{height: ruleHeight, after: l.SpaceAfter, keepNext: true, draw: draw})
		case layout.StyleAfterTable:
			cell = append(cell, box{height: layout.ParagraphGap, after: l.SpaceAfter})
		default:
			width := maxWidth
			if widest, wraps := p.page.Typography.MeasureEvenlyWrapped(l, maxWidth); l.Balanced && wraps {
				width = min(widest+layout.WidthSlack, maxWidth)
			}
			paragraph := p.styledParagraph(l.Style, document.Run{Text: l.Text}).inColumn(left+(maxWidth-width)/2, width)
			cell = append(cell, p.lineBoxes(paragraph)...)
			if p.page.Typography.Style(l.Style).Underlined {
				cell = append(cell, p.underlineBox(l, left))
			}
		}
	}
	return cell
}

// underlineBox returns a box of zero height that draws an underline for the
// short line of text l, which is just above it. The parameter "left" is the
// position of the text's left edge.
func (p *renderer) underlineBox(l layout.StyledLine, left float64) box {
	s := p.page.Typography.Style(l.Style)
	width := s.FontMetrics().Width(l.Text, float64(s.Size))
	return box{keepNext: true, draw: func(top float64) { p.canvas.drawHorizontalRule(left, top-1, width, width) }}
}

func (p *renderer) addLogo() {
	if p.doc.Logo == nil {
		return
	}
	width, height := layout.LogoSize(p.doc)
	left := layout.MMToPoints(p.page.Left) + (layout.MMToPoints(p.page.TextWidth())-p.page.LogoRightIndent()-width)/2
	p.flow.add(box{height: height, after: layout.LogoGap, keepNext: true, draw: func(top float64) {
		options := fpdf.ImageOptions{ImageType: "PNG"}
		p.canvas.RegisterImageOptionsReader("logo", options, bytes.NewReader(p.doc.Logo))
		p.canvas.ImageOptions("logo", left, top, width, height, false, options, 0, "")
	}})
}
