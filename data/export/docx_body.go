package export

import "thuky/meeting/paper"

// document writes the main part: everything on the page but the page number.
func (x *docx) document() {
	x.put(`<w:document ` + wordSpace + ` xmlns:r="` + officeRelations + `"><w:body>` + "\n")
	if headedDraft(x.doc) {
		x.draftMark()
	}
	x.logo()
	x.letterhead()
	x.column(textColumn{x.page.room(), titleLines(x.doc)})
	x.signedBody()
	x.section()
	x.put(`</w:body></w:document>`)
}

// signedBody writes the body and the closing; a table that stays with the signatures has all that follows it in its last row.
func (x *docx) signedBody() {
	stays := staysWithNext(x.doc)
	for i, b := range x.doc.Body {
		if t, ok := b.(paper.Table); ok && stays[i] {
			x.table(t, true, x.doc.Body[i+1:]...)
			return
		}
		x.block(b, stays[i])
	}
	x.closing()
}

// block writes one block of the body; stay keeps it on the page of what follows.
func (x *docx) block(b paper.Block, stay bool) {
	switch b := b.(type) {
	case paper.Heading:
		x.line(para{style: headingStyle(b.Level)}, b.Text) // which stays with what follows
	case paper.Paragraph:
		style := styleBody
		if b.Center {
			style = styleCentred
		}
		x.paragraph(para{style: style, keepNext: stay}, b.Runs...)
	case paper.Item:
		x.paragraph(para{style: styleItem, keepNext: stay}, append([]paper.Run{{Text: x.page.look.dash}}, b.Runs...)...)
	case paper.Table:
		x.table(b, false) // signedBody writes the one that has the closing in it
	case paper.Sheet:
		x.sheet(b)
	case paper.Plate:
		x.plate(b)
	case paper.Break:
		x.paragraph(para{style: styleNewPage, newPage: true})
	}
}

// section writes the properties of the only section: the headers or footers first, as the schema has it (CT_SectPr).
func (x *docx) section() {
	orientation := ""
	if x.page.landscape() {
		orientation = ` w:orient="landscape"`
	}
	x.put(`<w:sectPr><w:` + x.running() + `Reference w:type="first" r:id="` + firstRunningID + `"/>`)
	x.put(`<w:` + x.running() + `Reference w:type="default" r:id="` + runningID + `"/>`)
	x.putf(`<w:pgSz w:w="%d" w:h="%d"%s/>`, twips(x.page.width), twips(x.page.height), orientation)
	edge := twips(x.page.look.edge / x.page.look.margins.top * x.page.top)
	x.putf(`<w:pgMar w:top="%d" w:right="%d" w:bottom="%d" w:left="%d" w:header="%d" w:footer="%d" w:gutter="0"/>`,
		twips(x.page.top), twips(x.page.right), twips(x.page.bottom), twips(x.page.left), edge, edge)
	x.put(`<w:pgNumType w:fmt="decimal" w:start="1"/><w:titlePg/></w:sectPr>`)
}
