package word

import (
	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/slice"
)

// writeDraftMark writes the draft mark in a box that fits its text.
func (x *writer) writeDraftMark() {
	const border = 6.0 // points between the text and the box, as in the style
	maxWidth := layout.MMToPoints(x.page.TextWidth())
	markWidth := typeface.TimesBold.Width(x.page.Typography.DraftMark, float64(x.page.Typography.BodySize))
	x.writePlainParagraph(paragraphProps{
		style: layout.StyleDraft,
		left:  border * layout.TwipsPerPoint,
		right: int((maxWidth - border - markWidth - layout.WidthSlack) * layout.TwipsPerPoint),
	}, x.page.Typography.DraftMark)
}

// writeLetterhead writes the letterhead, as a borderless table if it has
// several columns.
func (x *writer) writeLetterhead() {
	rows := layout.LetterheadRows(x.doc)
	if len(rows) == 0 {
		return
	}
	if len(rows[0]) == 1 {
		x.writeTextColumn(rows[0][0])
		return
	}
	x.openTable(layout.StyleFrame, slice.Map(rows[0], func(c layout.TextColumn) int {
		return layout.MMToTwips(c.Width)
	}))
	for i, row := range rows {
		x.openRow(wholeRow, 0)
		for j, c := range row {
			x.openCell(layout.MMToTwips(c.Width), "")
			x.writeTextColumn(c)
			if i == 0 && j == 0 && x.doc.Letterhead.Agency == "" { // a cell needs a paragraph
				x.writePlainParagraph(paragraphProps{style: layout.StyleAgency}, "")
			}
			x.closeCell()
		}
		x.closeRow()
	}
	x.closeTable(true)
}

// writeTextColumn writes the lines of c. To wrap a centred paragraph into lines
// of similar length, it indents the paragraph on both sides.
func (x *writer) writeTextColumn(c layout.TextColumn) {
	maxWidth := layout.MMToPoints(c.Width)
	for _, l := range c.Lines {
		p := paragraphProps{style: l.Style, after: int(l.SpaceAfter * layout.TwipsPerPoint)}
		if l.Style == layout.StyleRule {
			x.writeHorizontalRule(l.Length, maxWidth, p.after)
			continue
		}
		if l.Balanced {
			l.Text = typeface.CleanText(l.Text)
			if widest, wraps := x.page.Typography.MeasureEvenlyWrapped(l, maxWidth); wraps {
				side := max(int((maxWidth-widest-layout.WidthSlack)/2*layout.TwipsPerPoint), 0)
				p.left, p.right = side, side
			}
		}
		x.writePlainParagraph(p, l.Text)
	}
}

// logoID is the ID by which the main XML file in a DOCX archive refers to the
// logo image.
const logoID = "rId5"

func (x *writer) writeLogo() {
	if x.doc.Logo == nil {
		return
	}
	const (
		perPoint = 12700 // DrawingML measures in English Metric Units
		drawing  = "http://schemas.openxmlformats.org/drawingml/2006/"
	)
	width, height := layout.LogoSize(x.doc)
	cx, cy := int(width*perPoint), int(height*perPoint)
	x.writeRawf(`<w:p><w:pPr><w:pStyle w:val="%s"/><w:keepNext/>`, layout.StyleCentred)
	x.writeRawf(`<w:spacing w:after="%d"/><w:ind w:left="0" w:right="%d"/></w:pPr>`,
		layout.LogoGap*layout.TwipsPerPoint, int(x.page.LogoRightIndent()*layout.TwipsPerPoint))
	x.writeRawf(`<w:r><w:drawing><wp:inline xmlns:wp="%swordprocessingDrawing">`, drawing)
	x.writeRawf(`<wp:extent cx="%d" cy="%d"/>`, cx, cy)
	x.writeRaw(`<wp:docPr id="1" name="Logo" descr="Logo"/>`)
	x.writeRawf(`<a:graphic xmlns:a="%smain"><a:graphicData uri="%[1]spicture">`, drawing)
	x.writeRawf(`<pic:pic xmlns:pic="%spicture">`, drawing)
	x.writeRaw(`<pic:nvPicPr><pic:cNvPr id="1" name="logo.png"/><pic:cNvPicPr/></pic:nvPicPr>`)
	x.writeRawf(`<pic:blipFill><a:blip r:embed="%s"/><a:stretch><a:fillRect/></a:stretch></pic:blipFill>`, logoID)
	x.writeRawf(`<pic:spPr><a:xfrm><a:off x="0" y="0"/><a:ext cx="%d" cy="%d"/></a:xfrm>`, cx, cy)
	x.writeRaw(`<a:prstGeom prst="rect"><a:avLst/></a:prstGeom></pic:spPr></pic:pic></a:graphicData></a:graphic>`)
	x.writeRaw("</wp:inline></w:drawing></w:r></w:p>\n")
}
