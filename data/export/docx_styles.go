package export

func (x *docx) styles() {
	look := x.page.look
	x.put(`<w:styles ` + wordSpace + `><w:docDefaults><w:rPrDefault><w:rPr>` +
		`<w:rFonts w:ascii="Times New Roman" w:eastAsia="Times New Roman" w:hAnsi="Times New Roman" w:cs="Times New Roman"/>`)
	x.putf(`<w:sz w:val="%d"/><w:szCs w:val="%[1]d"/>`, halfPoints(look.body))
	x.put(`<w:lang w:val="` + look.language + `" w:eastAsia="` + look.language +
		`" w:bidi="ar-SA"/></w:rPr></w:rPrDefault>` +
		`<w:pPrDefault><w:pPr><w:spacing w:after="0" w:line="240" w:lineRule="auto"/></w:pPr></w:pPrDefault></w:docDefaults>` + "\n" +
		`<w:style w:type="paragraph" w:default="1" w:styleId="` + styleNormal +
		`"><w:name w:val="Normal"/><w:qFormat/>` +
		`<w:pPr><w:widowControl/></w:pPr></w:style>` + "\n")
	for _, s := range look.builtIn {
		x.style(s, "")
	}
	for _, s := range look.own {
		x.style(s, custom)
	}
	x.tableStyles()
	x.put(`</w:styles>`)
}

// custom marks a style that Word has none of its own for.
const custom = ` w:customStyle="1"`

// style writes a paragraph style in the schema's order (CT_Style, CT_PPrBase, CT_RPr).
func (x *docx) style(s style, custom string) {
	if s.base == "" {
		s.base = styleNormal
	}
	x.putf(`<w:style w:type="paragraph"%s w:styleId="%s">`, custom, s.id)
	x.putf(`<w:name w:val="%s"/><w:basedOn w:val="%s"/>`, s.name, s.base)
	if s.next != "" {
		x.putf(`<w:next w:val="%s"/>`, s.next)
	}
	x.put(`<w:qFormat/><w:pPr>`)
	if s.keepNext {
		x.put(`<w:keepNext/>`)
	}
	x.border(s.border)
	if s.tabs {
		room := twips(x.page.room())
		x.putf(`<w:tabs><w:tab w:val="center" w:pos="%d"/><w:tab w:val="right" w:pos="%d"/></w:tabs>`, room/2, room)
	}
	x.spacing(s)
	switch {
	case s.indented:
		x.putf(`<w:ind w:firstLine="%d"/>`, twips(firstLine))
	case s.right > 0:
		x.putf(`<w:ind w:right="%d"/>`, s.right*twipsPerPoint)
	case s.hanging:
		x.putf(`<w:ind w:left="%d" w:hanging="%[1]d"/>`, int(x.page.look.hang()*twipsPerPoint))
	}
	if s.align != "" {
		x.putf(`<w:jc w:val="%s"/>`, s.align)
	}
	if s.outline > 0 {
		x.putf(`<w:outlineLvl w:val="%d"/>`, s.outline-1)
	}
	x.put(`</w:pPr><w:rPr>`)
	if s.bold {
		x.put(`<w:b/><w:bCs/>`)
	}
	if s.italic {
		x.put(`<w:i/><w:iCs/>`)
	}
	if s.size > 0 {
		x.putf(`<w:sz w:val="%d"/><w:szCs w:val="%[1]d"/>`, halfPoints(s.size))
	}
	x.put("</w:rPr></w:style>\n")
}

func (x *docx) spacing(s style) {
	if s.before == 0 && s.after == 0 && s.exact == 0 {
		return
	}
	x.putf(`<w:spacing w:before="%d" w:after="%d"`, s.before*twipsPerPoint, s.after*twipsPerPoint)
	if s.exact > 0 {
		x.putf(` w:line="%d" w:lineRule="exact"`, s.exact*twipsPerPoint)
	}
	x.put(`/>`)
}

func (x *docx) border(kind string) {
	const side = `<w:%s w:val="single" w:sz="6" w:space="%d" w:color="000000"/>`
	switch kind {
	case "top":
		x.put(`<w:pBdr>`)
		x.putf(side, "top", signSpace)
		x.put(`</w:pBdr>`)
	case "bottom":
		x.put(`<w:pBdr>`)
		x.putf(side, "bottom", 0)
		x.put(`</w:pBdr>`)
	case "box":
		x.put(`<w:pBdr>`)
		x.putf(side, "top", 2)
		x.putf(side, "left", 6)
		x.putf(side, "bottom", 2)
		x.putf(side, "right", 6)
		x.put(`</w:pBdr>`)
	}
}

// tableStyles writes the style of every table, the grid of tables with borders, and the frame of blocks side by
// side: without borders, and without margins, for which the nation's name has no room.
func (x *docx) tableStyles() {
	const open = `<w:style w:type="table"%s w:styleId="%s"><w:name w:val="%s"/><w:basedOn w:val="TableNormal"/><w:tblPr>`
	margins := func(upright, side int) {
		x.putf(`<w:tblCellMar><w:top w:w="%d" w:type="dxa"/><w:left w:w="%d" w:type="dxa"/>`, upright, side)
		x.putf(`<w:bottom w:w="%d" w:type="dxa"/><w:right w:w="%d" w:type="dxa"/></w:tblCellMar>`, upright, side)
	}
	x.put(`<w:style w:type="table" w:default="1" w:styleId="TableNormal"><w:name w:val="Normal Table"/><w:tblPr>`)
	x.put(`<w:tblInd w:w="0" w:type="dxa"/>`)
	margins(0, 108)
	x.put("</w:tblPr></w:style>\n")
	x.putf(open, "", styleGrid, "Table Grid")
	x.put(`<w:tblBorders>`)
	for _, side := range []string{"top", "left", "bottom", "right", "insideH", "insideV"} {
		x.putf(`<w:%s w:val="single" w:sz="4" w:space="0" w:color="auto"/>`, side)
	}
	x.put(`</w:tblBorders>`)
	margins(cellUpright, 85)
	x.put(`</w:tblPr><w:tcPr><w:vAlign w:val="center"/></w:tcPr></w:style>` + "\n")
	x.putf(open, custom, styleFrame, x.page.look.frame)
	margins(0, 0)
	x.put("</w:tblPr></w:style>\n")
}

// cellUpright is the margin above and below the text in a table's cell, in twips.
const cellUpright = 40

// halfPoints is a size as Word counts it.
func halfPoints(points int) int { return 2 * points }
