package word

import (
	"cmp"

	"thuky/data/export/internal/layout"
	"thuky/meeting/paper/document"
)

// documentFonts selects the font of all text.
const documentFonts = `<w:rFonts w:ascii="Times New Roman" w:eastAsia="Times New Roman"` +
	` w:hAnsi="Times New Roman" w:cs="Times New Roman"/>`

func (x *writer) writeStyles() {
	typography := x.page.Typography
	x.writeRaw(`<w:styles ` + wordNamespace + `><w:docDefaults><w:rPrDefault><w:rPr>` + documentFonts)
	x.writeRawf(`<w:sz w:val="%d"/><w:szCs w:val="%[1]d"/>`, halfPoints(typography.BodySize))
	x.writeRawf(`<w:lang w:val="%s" w:eastAsia="%[1]s" w:bidi="ar-SA"/></w:rPr></w:rPrDefault>`, typography.Language)
	x.writeRaw(`<w:pPrDefault><w:pPr><w:spacing w:after="0" w:line="240" w:lineRule="auto"/></w:pPr></w:pPrDefault>` +
		"</w:docDefaults>\n")
	x.writeRawf(`<w:style w:type="paragraph" w:default="1" w:styleId="%s">`, layout.StyleNormal)
	x.writeRaw(`<w:name w:val="Normal"/><w:qFormat/>` +
		`<w:pPr><w:widowControl/></w:pPr></w:style>` + "\n")
	for _, s := range typography.BuiltInStyles {
		x.writeStyle(s, "")
	}
	for _, s := range typography.CustomStyles {
		x.writeStyle(s, customStyleAttr)
	}
	if layout.UsesUncommonFormatting(x.doc) {
		x.writeExtraStyles()
	}
	if layout.HasPageText(x.doc) {
		x.writeStyle(layout.PageTextStyle, customStyleAttr)
	}
	x.writeTableStyles()
	x.writeRaw(`</w:styles>`)
}

// writeExtraStyles writes the styles that only some documents need. Links are
// underlined but stay black, like all text in a formal document.
func (x *writer) writeExtraStyles() {
	for _, s := range x.page.Typography.ExtraStyles {
		if s.ID == layout.StyleAnnexTitle { // Word predefines the others
			x.writeStyle(s, customStyleAttr)
		} else {
			x.writeStyle(s, "")
		}
	}
	x.writeRawf(`<w:style w:type="character" w:styleId="%s"><w:name w:val="Hyperlink"/>`, layout.StyleLink)
	x.writeRaw(`<w:rPr><w:u w:val="single"/></w:rPr></w:style>` + "\n")
}

// customStyleAttr marks a style that Word does not predefine.
const customStyleAttr = ` w:customStyle="1"`

// writeStyle writes a paragraph style in schema order (CT_Style, CT_PPrBase,
// CT_RPr).
func (x *writer) writeStyle(s layout.Style, custom string) {
	s.Base = cmp.Or(s.Base, layout.StyleNormal)
	x.writeRawf(`<w:style w:type="paragraph"%s w:styleId="%s">`, custom, s.ID)
	x.writeRawf(`<w:name w:val="%s"/><w:basedOn w:val="%s"/>`, s.Name, s.Base)
	if s.Next != "" {
		x.writeRawf(`<w:next w:val="%s"/>`, s.Next)
	}

	x.writeRaw(`<w:qFormat/><w:pPr>`)
	if s.KeepNext {
		x.writeRaw(`<w:keepNext/>`)
	}
	x.writeBorder(s.Border)
	if s.Bar != 0 { // Word measures borders in eighths of a point
		x.writeRawf(`<w:pBdr><w:left w:val="single" w:sz="%d" w:space="%d" w:color="%s"/></w:pBdr>`,
			8*layout.BarWidth, layout.BarGap, s.Bar.Hex())
	}
	if s.Shade != 0 {
		x.writeRawf(`<w:shd w:val="clear" w:color="auto" w:fill="%s"/>`, s.Shade.Hex())
	}
	if s.Tabs {
		textWidth := layout.MMToTwips(x.page.TextWidth())
		x.writeRawf(`<w:tabs><w:tab w:val="center" w:pos="%d"/><w:tab w:val="right" w:pos="%d"/></w:tabs>`,
			textWidth/2, textWidth)
	}

	x.writeSpacing(s)
	switch {
	case s.Indented:
		x.writeRawf(`<w:ind w:firstLine="%d"/>`, layout.MMToTwips(layout.FirstLineIndent))
	case s.RightIndent > 0:
		x.writeRawf(`<w:ind w:right="%d"/>`, s.RightIndent*layout.TwipsPerPoint)
	case s.Hanging:
		x.writeItemIndents(x.page.Typography.LayOutListItem(document.Item{}))
	case s.Inset > 0:
		x.writeRawf(`<w:ind w:left="%d" w:right="%[1]d"/>`, s.Inset*layout.TwipsPerPoint)
	}
	if s.Align != "" {
		x.writeRawf(`<w:jc w:val="%s"/>`, s.Align)
	}
	if s.Outline > 0 {
		x.writeRawf(`<w:outlineLvl w:val="%d"/>`, s.Outline-1)
	}

	x.writeRaw(`</w:pPr><w:rPr>`)
	if s.Bold {
		x.writeRaw(`<w:b/><w:bCs/>`)
	}
	if s.Italic {
		x.writeRaw(`<w:i/><w:iCs/>`)
	}
	if s.Size > 0 {
		x.writeRawf(`<w:sz w:val="%d"/><w:szCs w:val="%[1]d"/>`, halfPoints(s.Size))
	}
	if s.Underlined {
		x.writeRaw(`<w:u w:val="single"/>`)
	}
	x.writeRaw("</w:rPr></w:style>\n")
}

func (x *writer) writeSpacing(s layout.Style) {
	if s.Before == 0 && s.After == 0 && s.LineHeight == 0 {
		return
	}
	x.writeRawf(`<w:spacing w:before="%d" w:after="%d"`, s.Before*layout.TwipsPerPoint, s.After*layout.TwipsPerPoint)
	if s.LineHeight > 0 {
		x.writeRawf(` w:line="%d" w:lineRule="exact"`, s.LineHeight*layout.TwipsPerPoint)
	}
	x.writeRaw(`/>`)
}

func (x *writer) writeBorder(kind string) {
	const side = `<w:%s w:val="single" w:sz="6" w:space="%d" w:color="000000"/>`
	switch kind {
	case "top":
		x.writeRaw(`<w:pBdr>`)
		x.writeRawf(side, "top", layout.SignatureLineGap)
		x.writeRaw(`</w:pBdr>`)
	case "bottom":
		x.writeRaw(`<w:pBdr>`)
		x.writeRawf(side, "bottom", 0)
		x.writeRaw(`</w:pBdr>`)
	case "box":
		x.writeRaw(`<w:pBdr>`)
		x.writeRawf(side, "top", 2)
		x.writeRawf(side, "left", 6)
		x.writeRawf(side, "bottom", 2)
		x.writeRawf(side, "right", 6)
		x.writeRaw(`</w:pBdr>`)
	}
}

// writeTableStyles writes the default table style, the grid style for tables
// with borders, and the frame style for side-by-side layout. A frame has no
// borders, and no cell margins because the country's name in a Vietnamese
// letterhead needs the full width.
func (x *writer) writeTableStyles() {
	const open = `<w:style w:type="table"%s w:styleId="%s"><w:name w:val="%s"/>` +
		`<w:basedOn w:val="TableNormal"/><w:tblPr>`
	margins := func(vertical, side int) {
		x.writeRawf(`<w:tblCellMar><w:top w:w="%d" w:type="dxa"/><w:left w:w="%d" w:type="dxa"/>`, vertical, side)
		x.writeRawf(`<w:bottom w:w="%d" w:type="dxa"/><w:right w:w="%d" w:type="dxa"/></w:tblCellMar>`, vertical, side)
	}
	x.writeRaw(`<w:style w:type="table" w:default="1" w:styleId="TableNormal"><w:name w:val="Normal Table"/><w:tblPr>`)
	x.writeRaw(`<w:tblInd w:w="0" w:type="dxa"/>`)
	margins(0, 108)
	x.writeRaw("</w:tblPr></w:style>\n")
	x.writeRawf(open, "", layout.StyleGrid, "Table Grid")
	x.writeRaw(`<w:tblBorders>`)
	for _, side := range []string{"top", "left", "bottom", "right", "insideH", "insideV"} {
		x.writeRawf(`<w:%s w:val="single" w:sz="4" w:space="0" w:color="auto"/>`, side)
	}
	x.writeRaw(`</w:tblBorders>`)
	margins(cellPaddingTwips, 85)
	x.writeRaw(`</w:tblPr><w:tcPr><w:vAlign w:val="center"/></w:tcPr></w:style>` + "\n")
	x.writeRawf(open, customStyleAttr, layout.StyleFrame, x.page.Typography.FrameStyleName)
	margins(0, 0)
	x.writeRaw("</w:tblPr></w:style>\n")
}

// cellPaddingTwips is the margin above and below the text in a table cell.
const cellPaddingTwips = 40

// halfPoints converts a font size to half-points, the unit that Word uses.
func halfPoints(points int) int { return 2 * points }
