package layout

import (
	"strings"

	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// This file places the organisation's own page header and footer. They go
// between the page number and the body, so the number keeps its place, and the
// margins grow to hold them.

// A PageEdge is the top or the foot of a page. Its value is the name that a
// DOCX file and HTML use for the text at that edge.
type PageEdge string

// The edges of a page.
const (
	TopEdge  PageEdge = "header"
	FootEdge PageEdge = "footer"
)

// PageEdges lists the edges from top to bottom.
var PageEdges = []PageEdge{TopEdge, FootEdge}

// NumberEdge returns the edge of the page that has the page number.
func (t *Typography) NumberEdge() PageEdge {
	if t.HeaderFooterStyle == StyleFooter {
		return FootEdge
	}
	return TopEdge
}

// PageTextStyle is the style of the organisation's header and footer.
var PageTextStyle = Style{ID: "PageText", Name: "Page text", Size: 9, Align: "center"}

// PageText returns the organisation's text for one edge of the pages of d, with
// '\n' between its lines. It returns "" for pages that are cut up or folded,
// and for ballot papers.
func PageText(d paper.Document, edge PageEdge) string {
	lines := d.PageHeader
	if edge == FootEdge {
		lines = d.PageFooter
	}
	if len(lines) == 0 || d.Unpaged || IsBallotSheetOrNamePlate(d) {
		return ""
	}
	return strings.TrimSpace(typeface.CleanText(strings.Join(lines, "\n")))
}

// HasPageText reports whether d prints the organisation's header or footer.
func HasPageText(d paper.Document) bool { return PageText(d, TopEdge)+PageText(d, FootEdge) != "" }

// WrapPageText breaks a header or footer into the lines that a PDF prints.
func (p Page) WrapPageText(fonts *typeface.FontSet, text string) []Line {
	if text == "" {
		return nil
	}
	size := float64(PageTextStyle.Size)
	return BreakLines(SplitWords(fonts, []document.Run{{Text: text}}, size), MMToPoints(p.TextWidth()), 0, size)
}

// PageTextInset returns the distance, in points, from an edge of the page to
// the organisation's text.
func (p Page) PageTextInset(edge PageEdge) float64 {
	t := p.Typography
	inset := MMToPoints(t.HeaderFooterOffset)
	if edge == t.NumberEdge() {
		inset += typeface.LineHeight * float64(t.Style(t.HeaderFooterStyle).Size)
	}
	return inset
}

// marginForPageText returns the margin, in millimetres, that the organisation's
// text needs at one edge of the pages of d, or 0 if there is no such text. It
// uses only the built-in fonts, so that a DOCX is the same on every computer.
func (p Page) marginForPageText(d paper.Document, edge PageEdge) float64 {
	text := PageText(d, edge)
	if text == "" {
		return 0
	}
	height := float64(len(p.WrapPageText(typeface.NewFontSet(), text))) * typeface.LineHeight *
		float64(PageTextStyle.Size)
	return (p.PageTextInset(edge) + height + ParagraphGap) / MMToPoints(1)
}

// A HeaderFooter is the content of a page's header or footer.
type HeaderFooter struct {
	Organisation string // printed on the left
	Draft        string // draft mark, so that a loose page is recognisable
	DraftAlign   document.Align
	Numbered     bool // whether the page number is printed

	// TotalSeparator goes between the page number and the page count, which are
	// then printed on the right. If it is empty, the page number is centred.
	TotalSeparator string
}

// HeaderFooterOf returns the header or footer for the first page of d, or for
// its later pages. In Vietnamese documents, page numbers start on the second
// page. Every English page shows the organisation, the page number and the page
// count.
func HeaderFooterOf(d paper.Document, first bool) HeaderFooter {
	p, content := PageOf(d), HeaderFooter{Numbered: !d.Unpaged && !first, DraftAlign: document.Right}
	if ShowsDraftMark(d) && !first {
		content.Draft = p.Typography.DraftMark
	}
	if p.Typography.FollowsDecree30 || d.Unpaged || IsBallotSheetOrNamePlate(d) {
		return content
	}
	content.Numbered, content.TotalSeparator, content.DraftAlign = true, " of ", document.Center
	maxWidth := MMToPoints(p.TextWidth()) - 70 // leave space for the page number
	if content.Draft != "" {
		maxWidth = MMToPoints(p.TextWidth())/2 - 25
	}
	words := strings.Fields(typeface.CleanText(d.Letterhead.Agency))
	size := float64(p.Typography.Style(p.Typography.HeaderFooterStyle).Size)
	content.Organisation = strings.Join(words, " ")
	for typeface.TimesRegular.Width(content.Organisation, size) > maxWidth {
		words = words[:len(words)-1]
		content.Organisation = strings.Join(words, " ") + "…"
	}
	return content
}
