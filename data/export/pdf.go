package export

import (
	"bytes"
	"hash"
	"io"
	"strconv"
	"strings"
	"time"
	"unicode/utf16"

	"codeberg.org/go-pdf/fpdf"

	"thuky/meeting/paper"
)

// PDF writes d to w as a PDF that looks as the DOCX does on paper: the faces of Liberation Serif embedded with what is used
// of them, text that can be searched and copied, bookmarks for the headings of a long paper. The same Document always gives the same bytes: the file carries no date of its own.
//
// A character that Liberation Serif lacks is printed as an equivalent, in the built-in fallback font, or as a
// [Placeholder]. Placeholders are not an error: [CheckGlyphs] lists them.
// [Office.Meeting] can also use installed fonts.
//
// A malformed Document is refused with [ErrBlock], [ErrColumns] or [ErrCells] before anything is written. Any other
// error is w's.
func PDF(w io.Writer, d paper.Document) error { return newFontSet().writePDF(w, d) }

// writePDF is like PDF, but it takes the fallback fonts from fonts.
func (fonts *fontSet) writePDF(w io.Writer, d paper.Document) (err error) {
	defer in("pdf", &err)
	if err := check(d); err != nil {
		return err
	}
	p := newPDF(d)
	p.canvas.fonts = fonts
	p.document()
	var file bytes.Buffer
	if err := p.canvas.Output(&file); err != nil {
		return err
	}
	whole, err := p.canvas.type3.embed(withPartNames(file.Bytes(), p.canvas.used))
	if err != nil {
		return err
	}
	_, err = w.Write(whole)
	return err
}

// Pages gives the words on each page of a paper as it is printed, without what stands in the margins. It makes no file and embeds no
// font, which is most of what a short PDF costs.
func Pages(d paper.Document) []string { return pagesOf(fitted(d)) }

func pagesOf(d paper.Document) []string {
	p := newPDF(d)
	p.canvas.read = []string{""}
	p.lay()
	return all(p.canvas.read, func(page string) string { return strings.Join(strings.Fields(page), " ") })
}

// pdf lays out one Document.
type pdf struct {
	doc      paper.Document
	page     page
	canvas   *pdfCanvas
	flow     *pdfFlow
	add      func(...pdfBox) // takes what blocks are set as: the flow, but for the papers of a sheet
	headings []pdfHeading
}

// pdfHeading is a heading and where it stands.
type pdfHeading struct {
	text  string
	level int // from 0
	page  int
	top   float64
}

func newPDF(d paper.Document) *pdf {
	orientation := "P"
	if d.Landscape {
		orientation = "L"
	}
	look := typographyOf(d)
	f := fpdf.New(orientation, "pt", look.size.name, "")
	f.SetAutoPageBreak(false, 0)
	f.SetCatalogSort(true)
	// A PDF must have dates; as in the DOCX, the first day of 1980 says that there is none.
	none := time.Date(1980, 1, 1, 0, 0, 0, 0, time.UTC)
	f.SetCreationDate(none)
	f.SetModificationDate(none)
	f.SetTitle(splitSurrogates(title(d)), true)
	f.SetCreator(creator, true)
	f.SetProducer(creator, true)
	f.SetLang(look.language)
	p := &pdf{doc: d, page: pageOf(d)}
	p.canvas = &pdfCanvas{Fpdf: f, page: p.page, used: map[*pdfFace]hash.Hash64{}, fonts: newFontSet()}
	p.flow = newPDFFlow(p.canvas)
	p.add = p.flow.add
	return p
}

// document draws everything.
func (p *pdf) document() {
	p.lay()
	p.running()
	p.bookmarks()
}

// lay puts the paper on its pages.
func (p *pdf) lay() {
	if headedDraft(p.doc) {
		p.draftMark()
	}
	p.logo()
	p.letterhead()
	p.title()
	stays := staysWithNext(p.doc)
	for i, b := range p.doc.Body {
		p.block(b, stays[i])
	}
	p.closing()
	p.flow.finish()
}

// block lays out one block of the body; stay keeps it on the page of what follows.
func (p *pdf) block(b paper.Block, stay bool) {
	switch b := b.(type) {
	case paper.Heading:
		p.heading(b)
	case paper.Paragraph:
		style := styleBody
		if b.Center {
			style = styleCentred
		}
		p.text(p.styled(style, b.Runs...).staying(stay))
	case paper.Item:
		p.text(p.styled(styleItem, append([]paper.Run{{Text: p.page.look.dash}}, b.Runs...)...).staying(stay))
	case paper.Table:
		p.table(b, stay)
	case paper.Sheet:
		p.sheet(b)
	case paper.Plate:
		p.plate(b)
	case paper.Break:
		p.flow.add(pdfBox{turn: true})
	}
}

// heading lays out the title of a part, with the first lines of what follows, and notes where it stands.
func (p *pdf) heading(h paper.Heading) {
	t := p.styled(headingStyle(h.Level), paper.Run{Text: h.Text})
	t.mark = func(top float64) {
		// An outline goes down one level at a time.
		depth := 0
		if n := len(p.headings); n > 0 {
			depth = min(p.page.look.style(headingStyle(h.Level)).outline-1, p.headings[n-1].level+1)
		}
		p.headings = append(p.headings, pdfHeading{oneLine(h.Text), depth, p.canvas.PageNo(), top})
	}
	p.text(t)
}

// running sets what stands in the margin of each page, now that it is known how many there are.
func (p *pdf) running() {
	look, pages := p.page.look, p.canvas.PageNo()
	left, room, top, size := points(p.page.left), points(p.page.room()), points(look.edge), float64(look.style(look.running).size)
	if look.running == styleFooter {
		top = points(p.page.height-look.edge) - pdfLineHeight*size
	}
	for n := 1; n <= pages; n++ {
		m := runningOf(p.doc, n == 1)
		p.canvas.SetPage(n)
		p.canvas.face = nil
		if m.body != "" {
			p.canvas.line(p.canvas.oneOf(m.body, size, false), left, top, room, size, paper.Left, false)
		}
		if m.draft != "" {
			p.canvas.line(p.canvas.oneOf(m.draft, size, true), left, top, room, size, m.draftAt, false)
		}
		if number := strconv.Itoa(n); m.of != "" {
			label := p.canvas.oneOf(number+m.of+strconv.Itoa(pages), size, false)
			p.canvas.line(label, left, top, room, size, paper.Right, false)
		} else if m.numbered {
			p.canvas.line(p.canvas.oneOf(number, size, false), left, top, room, size, paper.Center, false)
		}
	}
}

// fewPages is the number of pages from which a paper has bookmarks; readers open a column for them.
const fewPages = 4

func (p *pdf) bookmarks() {
	last := p.canvas.PageNo()
	if last < fewPages {
		return
	}
	for _, h := range p.headings {
		p.canvas.SetPage(h.page)
		p.canvas.Bookmark(splitSurrogates(h.text), h.level, h.top)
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
