package word

import (
	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper/document"
)

// A headerFooterPart is the file in a DOCX archive that holds the header or the
// footer, either of the first page or of the later pages.
type headerFooterPart struct {
	edge  layout.PageEdge
	first bool
}

// name returns the name of the file without its extension, such as "header1".
// It is also the ID by which the document refers to the file.
func (p headerFooterPart) name() string {
	if p.first {
		return string(p.edge) + "1"
	}
	return string(p.edge) + "2"
}

// headerFooterParts returns the parts for each edge of the page that has the
// page number or the organisation's text.
func (x *writer) headerFooterParts() (parts []headerFooterPart) {
	for _, edge := range layout.PageEdges {
		if edge == x.page.Typography.NumberEdge() || layout.PageText(x.doc, edge) != "" {
			parts = append(parts, headerFooterPart{edge, true}, headerFooterPart{edge, false})
		}
	}
	return parts
}

// writeHeaderFooterReferences links the document's section to its headers and
// footers.
func (x *writer) writeHeaderFooterReferences() {
	for _, part := range x.headerFooterParts() {
		pages := "default"
		if part.first {
			pages = "first"
		}
		x.writeRawf(`<w:%sReference w:type="%s" r:id="%s"/>`, part.edge, pages, part.name())
	}
}

// headerFooterDistance returns the distance, in twips, from the edge of the page
// to a header or footer. It shrinks with the margins of pages that are cut up.
func (x *writer) headerFooterDistance() int {
	t := x.page.Typography
	return layout.MMToTwips(t.HeaderFooterOffset * min(1, x.page.Top/t.Margins.Top))
}

// write writes the header or footer. The page number is nearer to the edge than
// the organisation's text.
func (p headerFooterPart) write(x *writer) {
	writeNumber := func() {
		if p.edge == x.page.Typography.NumberEdge() {
			x.writePageNumberLine(layout.HeaderFooterOf(x.doc, p.first))
		}
	}
	writeText := func() {
		if text := layout.PageText(x.doc, p.edge); text != "" {
			x.writePlainParagraph(paragraphProps{style: layout.PageTextStyle.ID}, text)
		}
	}
	tag, writeAbove, writeBelow := "hdr", writeNumber, writeText
	if p.edge == layout.FootEdge {
		tag, writeAbove, writeBelow = "ftr", writeText, writeNumber
	}
	x.writeRawf(`<w:%s %s>`, tag, wordNamespace)
	writeAbove()
	writeBelow()
	x.writeRawf(`</w:%s>`, tag)
}

// writePageNumberLine writes the paragraph with the page number. The first tab
// moves to the centre of the page, and the second to the right margin. On pages
// with narrow margins the paragraph is as short as possible, because it would
// otherwise displace the body.
func (x *writer) writePageNumberLine(content layout.HeaderFooter) {
	field := func(name string) {
		x.writeRaw(`<w:fldSimple w:instr=" ` + name + ` "><w:r><w:t>2</w:t></w:r></w:fldSimple>`)
	}

	style := x.page.Typography.HeaderFooterStyle
	if layout.IsBallotSheetOrNamePlate(x.doc) {
		style = layout.StyleEnd
	}
	x.writeRawf(`<w:p><w:pPr><w:pStyle w:val="%s"/></w:pPr>`, style)
	defer x.writeRaw(`</w:p>`)

	if content.TotalSeparator == "" {
		x.writeRaw(tabRun)
		if content.Numbered {
			field("PAGE")
		}
		if content.Draft != "" {
			x.writeRaw(tabRun)
			x.writeRun(document.Run{Text: content.Draft, Bold: true})
		}
		return
	}

	x.writeRun(document.Run{Text: content.Organisation})
	// A long name has already passed the centre tab stop.
	nameWidth := typeface.TimesRegular.Width(content.Organisation,
		float64(x.page.Typography.Style(layout.StyleFooter).Size))
	if nameWidth < layout.MMToPoints(x.page.TextWidth())/2 {
		x.writeRaw(tabRun)
	}

	x.writeRun(document.Run{Text: content.Draft, Bold: true})
	x.writeRaw(tabRun)
	field("PAGE")
	x.writeRun(document.Run{Text: content.TotalSeparator})
	field("NUMPAGES")
}
