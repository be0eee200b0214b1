package export

import (
	"slices"

	"thuky/meeting/paper"
)

// writeDocument writes the main XML file of the DOCX archive, which has
// everything except the headers and footers.
func (x *docxWriter) writeDocument() {
	x.writeRaw(`<w:document ` + wordNamespace + ` xmlns:r="` + officeRelations + `"><w:body>` + "\n")
	if showsDraftMark(x.doc) {
		x.writeDraftMark()
	}
	x.writeLogo()
	x.writeLetterhead()
	x.writeTextColumn(textColumn{x.page.textWidth(), titleLines(x.doc)})
	x.writeBodyAndSignatures()
	for _, annex := range x.doc.Annexes {
		x.writeAnnex(annex)
	}
	x.writeSectionProperties()
	x.writeRaw(`</w:body></w:document>`)
}

// writeBodyAndSignatures writes the body, the signatures and the recipients. If
// a table must stay on the same page as the signatures, everything after it
// goes into an extra row of that table.
func (x *docxWriter) writeBodyAndSignatures() {
	keep := keepWithNextFlags(x.doc)
	for i, b := range x.doc.Body {
		if t, ok := b.(paper.Table); ok && keep[i] && x.canHoldSignaturesInLastRow(t, x.doc.Body[i+1:]) {
			x.writeTable(t, true, x.doc.Body[i+1:]...)
			return
		}
		x.writeBlock(b, keep[i])
	}
	x.writeSignaturesAndRecipients()
}

// canHoldSignaturesInLastRow reports whether the end of the document fits in an
// extra row of the table t. The end consists of the given blocks, the
// signatures and the recipients. That row cannot split across pages, so the
// blocks must be short.
func (x *docxWriter) canHoldSignaturesInLastRow(t paper.Table, rest []paper.Block) bool {
	isTall := func(b paper.Block) bool {
		return x.page.isTallText(plainText(textRunsOf(b)), x.page.typography.bodySize, mmToTwips(x.page.textWidth()))
	}
	return hasHeaderOrRows(t) && !slices.ContainsFunc(rest, isTall)
}

// writeAnnex writes an annex on a new page.
func (x *docxWriter) writeAnnex(annex paper.Annex) {
	x.writePlainParagraph(paragraphProps{style: styleAnnexTitle, newPage: true}, annex.Title)
	keep := keepWithNextFlagsForBlocks(annex.Body, false)
	for i, b := range annex.Body {
		x.writeBlock(b, keep[i])
	}
}

// writeBlock writes one block of the body. If keepNext is true, the block stays
// on the same page as the next.
func (x *docxWriter) writeBlock(b paper.Block, keepNext bool) {
	switch b := b.(type) {
	case paper.Heading:
		x.writePlainParagraph(paragraphProps{style: headingStyle(b)}, b.Text) // the style sets keepNext
	case paper.Paragraph:
		x.writeParagraph(paragraphProps{style: paragraphStyleID(b), keepNext: keepNext}, b.Runs...)
	case paper.Item:
		x.writeItem(b, keepNext)
	case paper.Table:
		x.writeTable(b, false) // writeBodyAndSignatures handles a table that contains the signatures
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
	x.writeRaw(`<w:sectPr>`)
	x.writeHeaderFooterReferences()
	x.writeRawf(`<w:pgSz w:w="%d" w:h="%d"%s/>`, mmToTwips(x.page.width), mmToTwips(x.page.height), orientation)
	edge := x.headerFooterDistance()
	x.writeRawf(`<w:pgMar w:top="%d" w:right="%d" w:bottom="%d" w:left="%d" w:header="%d" w:footer="%d" w:gutter="0"/>`,
		mmToTwips(x.page.top), mmToTwips(x.page.right), mmToTwips(x.page.bottom), mmToTwips(x.page.left), edge, edge)
	x.writeRaw(`<w:pgNumType w:fmt="decimal" w:start="1"/><w:titlePg/></w:sectPr>`)
}
