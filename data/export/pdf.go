package export

import (
	"bytes"
	"errors"
	"hash"
	"io"
	"strconv"
	"strings"
	"unicode/utf16"

	"codeberg.org/go-pdf/fpdf"

	"thuky/meeting/paper"
)

// PDF writes d to w as a PDF that looks like the printed DOCX. It embeds
// subsets of Liberation Serif, and its text can be searched and copied. A long
// document has bookmarks for its headings. The file conforms to PDF/A-2u. Its
// date is d.Recorded, so the same Document always produces the same bytes.
//
// A character that Liberation Serif lacks is printed as an equivalent, in the
// built-in fallback font, or as a [Placeholder]. Placeholders are not an error:
// [CheckGlyphs] lists them. [Office.Meeting] can also use installed fonts.
//
// If d is malformed, PDF returns [ErrBlock], [ErrColumns] or [ErrCells] and
// writes nothing. Any other error comes from w.
func PDF(w io.Writer, d paper.Document) error { return newFontSet().writePDF(w, d) }

// writePDF writes d to w as [PDF] does. It uses this set's fallback fonts for
// characters that the main font lacks.
func (fonts *fontSet) writePDF(w io.Writer, d paper.Document) (err error) {
	defer prefixError("pdf", &err)
	if err := checkDocument(d); err != nil {
		return err
	}
	p := newPDFRenderer(d)
	p.canvas.fonts = fonts
	p.render()
	var file bytes.Buffer
	if err := p.canvas.Output(&file); err != nil {
		return err
	}
	objects, err := splitPDF(withSubsetNames(file.Bytes(), p.canvas.usedFaces))
	if err != nil {
		return err
	}
	if err := errors.Join(objects.makeArchival(d), p.canvas.type3.embedIn(objects)); err != nil {
		return err
	}
	_, err = w.Write(objects.assemble())
	return err
}

// Pages returns the text of each printed page of d, without headers and
// footers. It is much faster than [PDF] for a short document, because it builds
// no file and embeds no fonts.
func Pages(d paper.Document) []string { return pageTexts(fitToPages(d)) }

// pageTexts returns the text of each printed page of d. Unlike [Pages], it does
// not shrink d to fit on one page.
func pageTexts(d paper.Document) []string {
	p := newPDFRenderer(d)
	p.canvas.capturedText = []string{""}
	p.layOutPages()
	return mapSlice(p.canvas.capturedText, func(page string) string { return strings.Join(strings.Fields(page), " ") })
}

// A pdfRenderer lays out and draws one Document.
type pdfRenderer struct {
	doc      paper.Document
	page     pageLayout
	canvas   *pdfCanvas
	flow     *pdfFlow
	add      func(...pdfBox) // adds boxes to the flow, or to the current ballot paper
	headings []pdfHeading
	inAnnex  bool // an annex is being laid out, so bookmarks are nested below its own
}

// A pdfHeading records a heading and its position, for a bookmark.
type pdfHeading struct {
	text  string
	level int // depth among the bookmarks, from 0
	page  int
	top   float64
}

func newPDFRenderer(d paper.Document) *pdfRenderer {
	orientation := "P"
	if d.Landscape {
		orientation = "L"
	}
	typography := typographyOf(d)
	f := fpdf.New(orientation, "pt", typography.paperSize.name, "")
	f.SetAutoPageBreak(false, 0)
	f.SetCatalogSort(true)
	f.SetTitle(splitSurrogates(pdfTitle(d)), true)
	f.SetCreator(creator, true)
	f.SetProducer(creator, true)
	f.SetLang(typography.language)
	p := &pdfRenderer{doc: d, page: pageLayoutOf(d)}
	p.canvas = &pdfCanvas{Fpdf: f, page: p.page, usedFaces: map[*pdfFace]hash.Hash64{}, fonts: newFontSet()}
	p.flow = newPDFFlow(p.canvas)
	p.add = p.flow.add
	return p
}

// render draws the pages, and then adds their headers or footers and the
// bookmarks.
func (p *pdfRenderer) render() {
	p.layOutPages()
	for _, edge := range pageEdges {
		p.drawPageText(edge)
	}
	p.drawHeadersAndFooters()
	p.addBookmarks()
}

// layOutPages places the content of the document on pages.
func (p *pdfRenderer) layOutPages() {
	if showsDraftMark(p.doc) {
		p.addDraftMark()
	}
	p.addLogo()
	p.addLetterhead()
	p.addTitle()
	unsigned := len(p.doc.Signatures) == 0 && len(p.doc.Receivers) == 0
	p.addBlocks(p.doc.Body, keepWithNextFlags(p.doc), unsigned && len(p.doc.Annexes) > 0)
	p.addSignaturesAndRecipients()
	for _, annex := range p.doc.Annexes {
		p.addAnnex(annex)
	}
	p.flow.flush()
}

// addAnnex lays out an annex on a new page.
func (p *pdfRenderer) addAnnex(annex paper.Annex) {
	p.flow.add(pdfBox{pageBreak: true})
	p.addHeading(styleAnnexTitle, annex.Title, 0)
	p.inAnnex = true
	p.addBlocks(annex.Body, keepWithNextFlagsForBlocks(annex.Body, false), true)
}

// addBlocks lays out blocks. keep[i] is true if blocks[i] must stay on the same
// page as the next. If endsPage is true, a final table has no gap below it,
// which could start an empty page.
func (p *pdfRenderer) addBlocks(blocks []paper.Block, keep []bool, endsPage bool) {
	for i, b := range blocks {
		if t, ok := b.(paper.Table); ok && endsPage && i == len(blocks)-1 {
			p.addTable(t, false)
		} else {
			p.addBlock(b, keep[i])
		}
	}
}

// addBlock lays out one block of the body. If keepNext is true, the block stays
// on the same page as the next.
func (p *pdfRenderer) addBlock(b paper.Block, keepNext bool) {
	switch b := b.(type) {
	case paper.Heading:
		depth := headingLevel(b) - 1
		if p.inAnnex {
			depth = max(depth, 1)
		}
		p.addHeading(headingStyle(b), b.Text, depth)
	case paper.Paragraph:
		p.addParagraph(p.styledParagraph(paragraphStyleID(b), b.Runs...).withKeepNext(keepNext))
	case paper.Item:
		p.addParagraph(p.itemParagraph(b).withKeepNext(keepNext))
	case paper.Table:
		p.addTable(b, keepNext)
		p.add(pdfBox{height: paragraphGap, keepNext: keepNext})
	case paper.Sheet:
		p.addBallotSheet(b)
	case paper.Plate:
		p.addNamePlate(b)
	case paper.Break:
		p.flow.add(pdfBox{pageBreak: true})
	}
}

// addHeading lays out a heading on the same page as the start of its section,
// and records its position for a bookmark at the given depth, from 0.
func (p *pdfRenderer) addHeading(style, text string, depth int) {
	t := p.styledParagraph(style, paper.Run{Text: text})
	t.onFirstLine = func(top float64) {
		deepest := 0 // a PDF outline cannot skip a level
		if n := len(p.headings); n > 0 {
			deepest = p.headings[n-1].level + 1
		}
		p.headings = append(p.headings, pdfHeading{oneLine(text), min(depth, deepest), p.canvas.PageNo(), top})
	}
	p.addParagraph(t)
}

// drawHeadersAndFooters draws the header or footer of every page. It runs after
// layout, when the page count is known.
func (p *pdfRenderer) drawHeadersAndFooters() {
	typography, pages := p.page.typography, p.canvas.PageNo()
	left, textWidth := mmToPoints(p.page.left), mmToPoints(p.page.textWidth())
	top, size := mmToPoints(typography.headerFooterOffset), float64(typography.style(typography.headerFooterStyle).size)
	if typography.numberEdge() == footEdge {
		top = mmToPoints(p.page.height-typography.headerFooterOffset) - pdfLineHeight*size
	}
	draw := func(text string, bold bool, align paper.Align) {
		p.canvas.drawLine(p.canvas.unwrappedLine(text, size, bold), left, top, textWidth, size, align, false)
	}
	for n := 1; n <= pages; n++ {
		content := headerFooterOf(p.doc, n == 1)
		p.canvas.SetPage(n)
		p.canvas.face = nil
		if content.organisation != "" {
			draw(content.organisation, false, paper.Left)
		}
		if content.draft != "" {
			draw(content.draft, true, content.draftAlign)
		}
		number := strconv.Itoa(n)
		if content.totalSeparator != "" {
			draw(number+content.totalSeparator+strconv.Itoa(pages), false, paper.Right)
		} else if content.numbered {
			draw(number, false, paper.Center)
		}
	}
}

// minPagesForBookmarks is the length at which a PDF gets bookmarks. Short
// documents have none, because viewers open a side panel for them.
const minPagesForBookmarks = 4

func (p *pdfRenderer) addBookmarks() {
	last := p.canvas.PageNo()
	if last < minPagesForBookmarks {
		return
	}
	for _, h := range p.headings {
		p.canvas.SetPage(h.page)
		p.canvas.Bookmark(splitSurrogates(shortenLabel(h.text)), h.level, h.top)
	}
	p.canvas.SetPage(last)
}

// splitSurrogates encodes each character of s above U+FFFF as two three-byte
// surrogates. fpdf converts only sequences of up to three bytes to UTF-16, and
// would otherwise garble such characters in titles and bookmarks.
func splitSurrogates(s string) string {
	var out []byte
	for _, unit := range utf16.Encode([]rune(s)) {
		if utf16.IsSurrogate(rune(unit)) {
			out = append(out, 0xe0|byte(unit>>12), 0x80|byte(unit>>6)&0x3f, 0x80|byte(unit)&0x3f)
		} else {
			out = append(out, string(rune(unit))...)
		}
	}
	return string(out)
}
