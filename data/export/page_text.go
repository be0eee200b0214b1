package export

import (
	"fmt"
	"strings"

	"thuky/meeting/paper"
)

// This file prints the organisation's own page header and footer. They go
// between the page number and the body, so the number keeps its place, and the
// margins grow to hold them.

// A pageEdge is the top or the foot of a page. Its value is the name that a
// DOCX file and HTML use for the text at that edge.
type pageEdge string

const (
	topEdge  pageEdge = "header"
	footEdge pageEdge = "footer"
)

var pageEdges = []pageEdge{topEdge, footEdge}

// numberEdge returns the edge of the page that has the page number.
func (t *typography) numberEdge() pageEdge {
	if t.headerFooterStyle == styleFooter {
		return footEdge
	}
	return topEdge
}

// pageTextStyle is the style of the organisation's header and footer.
var pageTextStyle = style{id: "PageText", name: "Page text", size: 9, align: "center"}

// pageText returns the organisation's text for one edge of the pages of d, with
// '\n' between its lines. It returns "" for pages that are cut up or folded,
// and for ballot papers.
func pageText(d paper.Document, edge pageEdge) string {
	lines := d.PageHeader
	if edge == footEdge {
		lines = d.PageFooter
	}
	if len(lines) == 0 || d.Unpaged || isBallotSheetOrNamePlate(d) {
		return ""
	}
	return strings.TrimSpace(cleanText(strings.Join(lines, "\n")))
}

func hasPageText(d paper.Document) bool { return pageText(d, topEdge)+pageText(d, footEdge) != "" }

// wrapPageText breaks a header or footer into the lines that a PDF prints.
func (p pageLayout) wrapPageText(fonts *fontSet, text string) []pdfLine {
	if text == "" {
		return nil
	}
	size := float64(pageTextStyle.size)
	return breakLines(splitWords(fonts, []paper.Run{{Text: text}}, size), mmToPoints(p.textWidth()), 0, size)
}

// pageTextInset returns the distance, in points, from an edge of the page to
// the organisation's text.
func (p pageLayout) pageTextInset(edge pageEdge) float64 {
	t := p.typography
	inset := mmToPoints(t.headerFooterOffset)
	if edge == t.numberEdge() {
		inset += pdfLineHeight * float64(t.style(t.headerFooterStyle).size)
	}
	return inset
}

// marginForPageText returns the margin, in millimetres, that the organisation's
// text needs at one edge of the pages of d, or 0 if there is no such text. It
// uses only the built-in fonts, so that a DOCX is the same on every computer.
func (p pageLayout) marginForPageText(d paper.Document, edge pageEdge) float64 {
	text := pageText(d, edge)
	if text == "" {
		return 0
	}
	height := float64(len(p.wrapPageText(newFontSet(), text))) * pdfLineHeight * float64(pageTextStyle.size)
	return (p.pageTextInset(edge) + height + paragraphGap) / mmToPoints(1)
}

// checkPageText returns an error if the header and footer of d leave too little
// of the page for its body.
func checkPageText(d paper.Document) error {
	const minBodyHeight = 50 // millimetres
	if p := pageLayoutOf(d); p.height-p.top-p.bottom < minBodyHeight {
		return fmt.Errorf("%w: the page header and footer fill the page", ErrBlock)
	}
	return nil
}

// drawPageText draws the organisation's text for one edge on every page.
func (p *pdfRenderer) drawPageText(edge pageEdge) {
	lines, size := p.page.wrapPageText(p.canvas.fonts, pageText(p.doc, edge)), float64(pageTextStyle.size)
	top := p.page.pageTextInset(edge)
	if edge == footEdge {
		top = mmToPoints(p.page.height) - top - float64(len(lines))*pdfLineHeight*size
	}
	for n := range p.canvas.PageCount() {
		p.canvas.SetPage(n + 1)
		p.canvas.face = nil
		for i, line := range lines {
			p.canvas.drawLine(line, mmToPoints(p.page.left), top+float64(i)*pdfLineHeight*size,
				mmToPoints(p.page.textWidth()), size, pageTextStyle.alignment(), false)
		}
	}
}

// writePageText writes the organisation's text for one edge, if there is any.
func (h htmlWriter) writePageText(d paper.Document, edge pageEdge) {
	if text := pageText(d, edge); text != "" {
		h.openTag(string(edge), "page-text")
		h.writeElement("p", "", text)
		h.writeRaw("</", string(edge), ">\n")
	}
}

// pageTextCSS returns the rules for the organisation's header and footer, or ""
// if d has neither. In print they are the header and footer of a table, which
// browsers repeat on every page. Many browsers would omit text in the margins.
func pageTextCSS(d paper.Document) string {
	if !hasPageText(d) {
		return ""
	}
	return fmt.Sprintf(`.page-text { font-size: %dpt; text-align: center; break-inside: avoid; }
.page-text p { overflow-wrap: anywhere; }
header.page-text p { margin: 0 0 %dpt; }
footer.page-text p { margin: %[2]dpt 0 0; }
@media print {
  body article { display: table; table-layout: fixed; width: 100%%; }
  header.page-text { display: table-header-group; }
  footer.page-text { display: table-footer-group; }
}
`, pageTextStyle.size, paragraphGap)
}
