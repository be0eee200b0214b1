package export

import (
	"bufio"
	"fmt"
	"html"
	"io"
	"slices"
	"strings"

	"thuky/meeting/paper"
)

// HTML writes d to w as a self-contained page, with inline styles and no
// scripts or external resources. On screen it looks like a sheet of paper. When
// printed, it has the margins and font sizes of the DOCX (for Vietnamese, those
// of NĐ 30/2020/NĐ-CP, Phụ lục I), repeated table headers, and page numbers if
// the browser supports them.
//
// The same Document always produces the same bytes. HTML returns the same
// errors as [DOCX].
func HTML(w io.Writer, d paper.Document) (err error) {
	defer prefixError("html", &err)
	if err := checkDocument(d); err != nil {
		return err
	}
	h := htmlWriter{bufio.NewWriter(w), typographyOf(d), headingLevels(d.Body)}
	h.writeDocument(d)
	return h.Flush()
}

// An htmlWriter writes HTML. Write errors are returned by Flush.
type htmlWriter struct {
	*bufio.Writer

	typography *typography
	levels     []int // the heading levels that the document uses, in ascending order
}

// headingLevels returns the levels of the headings in blocks, in ascending order.
func headingLevels(blocks []paper.Block) (levels []int) {
	for _, b := range blocks {
		if h, ok := b.(paper.Heading); ok {
			levels = append(levels, headingLevel(h))
		}
	}
	slices.Sort(levels)
	return slices.Compact(levels)
}

// writeRaw writes markup without escaping it. It must never be given user text.
func (h htmlWriter) writeRaw(s ...string) {
	for _, part := range s {
		_, _ = h.WriteString(part)
	}
}

// writeRawf formats and writes markup without escaping it. The arguments must
// never include user text.
func (h htmlWriter) writeRawf(format string, args ...any) { _, _ = fmt.Fprintf(h, format, args...) }

// writeEscaped writes s as HTML text, with <br> for each line break.
func (h htmlWriter) writeEscaped(s string) {
	h.writeRaw(strings.ReplaceAll(html.EscapeString(cleanText(s)), "\n", "<br>"))
}

// writeElement writes s inside an element with the given tag and class. It
// writes nothing if s is empty.
func (h htmlWriter) writeElement(tag, class, s string) {
	if s == "" {
		return
	}
	h.openTag(tag, class)
	h.writeEscaped(s)
	h.writeRaw("</", tag, ">\n")
}

func (h htmlWriter) openTag(tag, class string) {
	h.writeRaw("<", tag)
	if class != "" {
		h.writeRaw(` class="`, class, `"`)
	}
	h.writeRaw(">")
}

func (h htmlWriter) writeDocument(d paper.Document) {
	h.writeRaw("<!DOCTYPE html>\n<html lang=\"", h.typography.language, "\">\n<head>\n<meta charset=\"utf-8\">\n",
		`<meta name="viewport" content="width=device-width, initial-scale=1">`, "\n",
		// This policy blocks scripts and requests even if some text were to
		// bypass escaping.
		`<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src data:">`,
		"\n",
		`<meta name="generator" content="`, creator, `">`, "\n<title>")
	h.writeEscaped(documentTitle(d))
	h.writeRaw("</title>\n<style>\n", documentCSS(d), "</style>\n</head>\n<body>\n<article>\n")
	h.writePageText(d, topEdge)
	if showsDraftMark(d) {
		h.writeElement("p", "draft", h.typography.draftMark)
	}
	h.writeLogo(d)
	h.writeLetterhead(letterheadRows(d))
	h.writeLines(titleLines(d))
	h.writeBody(d.Body)
	h.writeSignaturesAndRecipients(d)
	for _, annex := range d.Annexes {
		h.writeAnnex(annex)
	}
	h.writePageText(d, footEdge)
	h.writeRaw("</article>\n</body>\n</html>\n")
}

// writeAnnex writes an annex, which starts a new page in print.
func (h htmlWriter) writeAnnex(annex paper.Annex) {
	h.writeRaw("<hr class=\"annex\">\n")
	h.writeElement("h2", "annex", annex.Title)
	h.levels = append([]int{0}, headingLevels(annex.Body)...) // the title comes first
	h.writeBody(annex.Body)
}

// writeLetterhead writes the letterhead, with one grid cell per column if it
// has several.
func (h htmlWriter) writeLetterhead(rows [][]textColumn) {
	if len(rows) == 0 {
		return
	}
	if len(rows[0]) == 1 && h.typography.followsDecree30 { // the style sheet has two columns
		h.writeRaw("<header class=\"letterhead\" style=\"display: block\">\n")
	} else {
		h.writeRaw("<header class=\"letterhead\">\n")
	}
	for _, c := range slices.Concat(rows...) {
		if len(rows[0]) == 1 {
			h.writeLines(c.lines)
		} else {
			h.writeDiv("", c.lines)
		}
	}
	h.writeRaw("</header>\n")
}

// writeDiv writes lines inside a div with the given class.
func (h htmlWriter) writeDiv(class string, lines []styledLine) {
	h.openTag("div", class)
	h.writeRaw("\n")
	h.writeLines(lines)
	h.writeRaw("</div>\n")
}

// styleClasses maps style identifiers to CSS classes.
var styleClasses = map[string]string{
	styleSuperior: "superior", styleAgency: "agency", styleNation: "nation", styleMotto: "motto", styleNumber: "number",
	stylePlaceDate: "place", styleSubject: "subject", styleNotice: "notice",
	styleOffice: "office", styleHint: "hint", styleSigner: "signer", styleRecipientsHeading: "to",
	styleMark: "mark", stylePlainOffice: "plain-office",
}

// writeLines writes those of the given lines that have text. It skips
// horizontal rules, which the style sheet draws.
func (h htmlWriter) writeLines(lines []styledLine) {
	for i, l := range lines {
		class := styleClasses[l.style]
		switch {
		case l.style == styleTitle:
			h.writeElement("h1", "", l.text)
		case l.style == styleSubject && (i == len(lines)-1 || lines[i+1].style != styleSubject):
			h.writeElement("p", class+" ruled", l.text)
		case l.style == styleSigner && l.text == "": // reserves the space for the signature
			h.openTag("p", class)
			h.writeRaw("</p>\n")
		default:
			h.writeElement("p", class, l.text)
		}
	}
}

// writeBody writes blocks, and groups consecutive items into one list.
func (h htmlWriter) writeBody(blocks []paper.Block) {
	inList := false
	for _, b := range blocks {
		_, item := b.(paper.Item)
		if item != inList {
			h.writeRaw(map[bool]string{true: "<ul>\n", false: "</ul>\n"}[item])
		}
		h.writeBlock(b)
		inList = item
	}
	if inList {
		h.writeRaw("</ul>\n")
	}
}

func (h htmlWriter) writeBlock(b paper.Block) {
	switch b := b.(type) {
	case paper.Heading:
		// Screen readers navigate by headings, so the tags skip no level. The
		// class preserves the original appearance.
		const deepestTag = 6
		level := headingLevel(b)
		tag := fmt.Sprintf("h%d", min(max(0, slices.Index(h.levels, level))+2, deepestTag))
		h.writeElement(tag, fmt.Sprintf("level%d", level), b.Text)
	case paper.Paragraph:
		h.writeParagraph(b)
	case paper.Item:
		h.writeItem(b)
	case paper.Table:
		h.writeTable(b)
	case paper.Sheet:
		h.writeBallotSheet(b)
	case paper.Plate:
		h.writeNamePlate(b)
	case paper.Break:
		h.writeRaw("<hr class=\"page\">\n")
	}
}

func (h htmlWriter) writeParagraph(p paper.Paragraph) {
	tag, class := "p", ""
	switch paragraphStyleID(p) {
	case styleQuote:
		tag = "blockquote"
	case styleCentred:
		class = "centred"
	}
	h.openTag(tag, class)
	h.writeRuns(p.Runs)
	h.writeRaw("</", tag, ">\n")
}

// writeItem writes a list item. Its marker is text, because a CSS list marker
// would be lost when the text is copied.
func (h htmlWriter) writeItem(it paper.Item) {
	l := h.typography.layOutListItem(it)
	h.writeRaw("<li")
	if level := listItemLevel(it); level > 1 {
		h.writeRawf(` aria-level="%d"`, level)
	}
	if !h.typography.hasDefaultListIndents(l) {
		h.writeRawf(` style="padding-left:%.1fpt;text-indent:%.1fpt"`, l.left, l.firstLine)
	}
	h.writeRaw(">")
	if l.tabbed {
		h.writeRawf(`<span class="marker" style="min-width:%.1fpt">`, -l.firstLine)
		h.writeEscaped(l.markerWithSpace())
		h.writeRaw("</span>")
	} else {
		h.writeEscaped(l.marker)
	}
	h.writeRuns(it.Runs)
	h.writeRaw("</li>\n")
}

func (h htmlWriter) writeRuns(runs []paper.Run) {
	for _, r := range runs {
		if r.Text == "" {
			continue
		}
		open, closing := emphasisTags(r)
		if link := safeLinkURL(r); link != "" {
			open, closing = `<a href="`+html.EscapeString(link)+`">`+open, closing+"</a>"
		}
		h.writeRaw(open)
		h.writeEscaped(r.Text)
		h.writeRaw(closing)
	}
}
