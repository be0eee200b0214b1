package export

import "thuky/meeting/paper"

// writeDocument writes the main part, which has everything except the headers
// and footers.
func (x *docxWriter) writeDocument() {
	x.writeRaw(`<w:document ` + wordNamespace + ` xmlns:r="` + officeRelations + `"><w:body>` + "\n")
	if showsDraftMark(x.doc) {
		x.writeDraftMark()
	}
	x.writeLogo()
	x.writeLetterhead()
	x.writeColumn(textColumn{x.page.textWidth(), titleLines(x.doc)})
	x.writeBodyAndClosing()
	x.writeSectionProperties()
	x.writeRaw(`</w:body></w:document>`)
}

// writeBodyAndClosing writes the body, the signatures and the recipients. If a
// table must stay with the signatures, everything after it goes into an extra
// row of that table.
func (x *docxWriter) writeBodyAndClosing() {
	keep := keepWithNextFlags(x.doc)
	for i, b := range x.doc.Body {
		if t, ok := b.(paper.Table); ok && keep[i] {
			x.writeTable(t, true, x.doc.Body[i+1:]...)
			return
		}
		x.writeBlock(b, keep[i])
	}
	x.writeClosing()
}

// writeBlock writes one block of the body. If keepNext is true, the block stays
// on the same page as the next.
func (x *docxWriter) writeBlock(b paper.Block, keepNext bool) {
	switch b := b.(type) {
	case paper.Heading:
		x.writePlainParagraph(paragraphProps{style: headingStyle(b.Level)}, b.Text) // the style sets keepNext
	case paper.Paragraph:
		style := styleBody
		if b.Center {
			style = styleCentred
		}
		x.writeParagraph(paragraphProps{style: style, keepNext: keepNext}, b.Runs...)
	case paper.Item:
		runs := append([]paper.Run{{Text: x.page.typography.bullet}}, b.Runs...)
		x.writeParagraph(paragraphProps{style: styleItem, keepNext: keepNext}, runs...)
	case paper.Table:
		x.writeTable(b, false) // writeBodyAndClosing handles a table that contains the closing
	case paper.Sheet:
		x.writeBallotSheet(b)
	case paper.Plate:
		x.writeNamePlate(b)
	case paper.Break:
		x.writeParagraph(paragraphProps{style: styleNewPage, newPage: true})
	}
}

// writeSectionProperties writes the properties of the document's only section.
// The schema (CT_SectPr) requires the header or footer references to come
// first.
func (x *docxWriter) writeSectionProperties() {
	orientation := ""
	if x.page.landscape() {
		orientation = ` w:orient="landscape"`
	}
	x.writeRaw(`<w:sectPr><w:` + x.headerOrFooter() + `Reference w:type="first" r:id="` + firstHeaderFooterID + `"/>`)
	x.writeRaw(`<w:` + x.headerOrFooter() + `Reference w:type="default" r:id="` + laterHeaderFooterID + `"/>`)
	x.writeRawf(`<w:pgSz w:w="%d" w:h="%d"%s/>`, mmToTwips(x.page.width), mmToTwips(x.page.height), orientation)
	edge := mmToTwips(x.page.typography.headerFooterOffset / x.page.typography.margins.top * x.page.top)
	x.writeRawf(`<w:pgMar w:top="%d" w:right="%d" w:bottom="%d" w:left="%d" w:header="%d" w:footer="%d" w:gutter="0"/>`,
		mmToTwips(x.page.top), mmToTwips(x.page.right), mmToTwips(x.page.bottom), mmToTwips(x.page.left), edge, edge)
	x.writeRaw(`<w:pgNumType w:fmt="decimal" w:start="1"/><w:titlePg/></w:sectPr>`)
}
