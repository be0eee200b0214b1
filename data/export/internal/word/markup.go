package word

import (
	"bufio"
	"fmt"
	"strings"

	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper/document"
)

const wordNamespace = `xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"`

// A wordMLWriter writes WordprocessingML. Write errors are returned by Flush.
type wordMLWriter struct {
	*bufio.Writer

	linkIDs map[string]string // relationship ID by web address
}

// writeRaw writes s without escaping it.
func (m wordMLWriter) writeRaw(s string) { _, _ = m.WriteString(s) }

// writeRawf formats and writes markup without escaping it. The arguments must
// never include user text.
func (m wordMLWriter) writeRawf(format string, args ...any) { _, _ = fmt.Fprintf(m, format, args...) }

// writeEscaped writes s as XML character data.
func (m wordMLWriter) writeEscaped(s string) {
	_, _ = layout.XMLEscape.WriteString(m, typeface.CleanText(s))
}

// paragraphProps holds a paragraph's style and the properties that override it.
// Lengths are in twips.
type paragraphProps struct {
	style       string
	keepNext    bool             // keep on the same page as the next paragraph
	mayEndPage  bool             // overrides keepNext, and that of the style
	newPage     bool             // start a new page
	before      int              // space above; 0 uses the style's
	after       int              // space below; 0 uses the style's
	left, right int              // indents
	list, depth int              // the ID of a list item's list, or 0, and its level from 0
	indents     *layout.ListItem // the indents of a list item, if they are not those of its list
	align       string
}

// writeParagraph writes a paragraph of runs, with its properties in schema
// order (CT_PPr).
func (m wordMLWriter) writeParagraph(p paragraphProps, runs ...document.Run) {
	m.writeRawf(`<w:p><w:pPr><w:pStyle w:val="%s"/>`, p.style)
	if p.mayEndPage {
		m.writeRaw(`<w:keepNext w:val="0"/>`)
	} else if p.keepNext {
		m.writeRaw(`<w:keepNext/>`)
	}
	if p.newPage {
		m.writeRaw(`<w:pageBreakBefore/>`)
	}
	if p.list != 0 {
		m.writeRawf(`<w:numPr><w:ilvl w:val="%d"/><w:numId w:val="%d"/></w:numPr>`, p.depth, p.list)
	}
	m.writeSpacing(p.before, p.after)
	if p.left != 0 || p.right != 0 {
		m.writeRawf(`<w:ind w:left="%d" w:right="%d"/>`, p.left, p.right)
	}
	if p.indents != nil {
		m.writeItemIndents(*p.indents)
	}
	if p.align != "" {
		m.writeRawf(`<w:jc w:val="%s"/>`, p.align)
	}
	m.writeRaw(`</w:pPr>`)
	for _, r := range runs {
		m.writeRun(r)
	}
	m.writeRaw("</w:p>\n")
}

// writeSpacing writes the space above and below a paragraph, in twips. It omits
// a zero, so that the style applies.
func (m wordMLWriter) writeSpacing(before, after int) {
	if before == 0 && after == 0 {
		return
	}
	m.writeRaw(`<w:spacing`)
	if before != 0 {
		m.writeRawf(` w:before="%d"`, before)
	}
	if after != 0 {
		m.writeRawf(` w:after="%d"`, after)
	}
	m.writeRaw(`/>`)
}

// tabRun moves to the next tab stop, or to a hanging indent.
const tabRun = `<w:r><w:tab/></w:r>`

func (m wordMLWriter) writeItemIndents(l layout.ListItem) {
	left, firstLine := int(l.Left*layout.TwipsPerPoint), int(l.FirstLine*layout.TwipsPerPoint)
	if firstLine < 0 {
		m.writeRawf(`<w:ind w:left="%d" w:hanging="%d"/>`, left, -firstLine)
	} else {
		m.writeRawf(`<w:ind w:left="%d" w:firstLine="%d"/>`, left, firstLine)
	}
}

// writePlainParagraph writes a paragraph of unformatted text.
func (m wordMLWriter) writePlainParagraph(p paragraphProps, s string) {
	m.writeParagraph(p, document.Run{Text: s})
}

// writeRun writes a run of text. Each '\n' becomes a line break.
func (m wordMLWriter) writeRun(r document.Run) {
	if r.Text == "" {
		return
	}

	props := ""
	if link := layout.SafeLinkURL(r); link != "" {
		m.writeRawf(`<w:hyperlink r:id="%s">`, m.linkIDs[link])
		defer m.writeRaw(`</w:hyperlink>`)
		props = `<w:rStyle w:val="` + layout.StyleLink + `"/>`
	}
	if r.Bold {
		props += `<w:b/><w:bCs/>`
	}
	if r.Italic {
		props += `<w:i/><w:iCs/>`
	}

	m.writeRaw(`<w:r>`)
	if props != "" {
		m.writeRaw(`<w:rPr>` + props + `</w:rPr>`)
	}
	needsBreak := false
	for s := range strings.SplitSeq(layout.JoinAmounts(typeface.CleanText(r.Text)), "\n") {
		if needsBreak {
			m.writeRaw(`<w:br/>`)
		}
		m.writeRaw(`<w:t xml:space="preserve">`)
		m.writeEscaped(s)
		m.writeRaw(`</w:t>`)
		needsBreak = true
	}
	m.writeRaw(`</w:r>`)
}

// openTable starts a fixed-layout table with the given column widths, in twips.
func (m wordMLWriter) openTable(style string, widths []int) {
	sum := 0
	for _, w := range widths {
		sum += w
	}
	m.writeRawf(`<w:tbl><w:tblPr><w:tblStyle w:val="%s"/><w:tblW w:w="%d" w:type="dxa"/>`, style, sum)
	m.writeRaw(`<w:tblLayout w:type="fixed"/></w:tblPr><w:tblGrid>`)
	for _, w := range widths {
		m.writeRawf(`<w:gridCol w:w="%d"/>`, w)
	}
	m.writeRaw("</w:tblGrid>\n")
}

// closeTable ends a table and adds a short empty paragraph. Without it, Word
// would merge adjacent tables, and would report a file that ends in a table as
// damaged.
func (m wordMLWriter) closeTable(keepNext bool) {
	m.writeRaw("</w:tbl>\n")
	m.writeParagraph(paragraphProps{style: layout.StyleAfterTable, keepNext: keepNext})
}

// closeFinalTable is like closeTable for the end of a document. Its paragraph
// is as short as possible, so that a full page is not followed by an empty one.
func (m wordMLWriter) closeFinalTable() {
	m.writeRaw("</w:tbl>\n")
	m.writeParagraph(paragraphProps{style: layout.StyleEnd})
}

// A rowKind says how a table row behaves at the end of a page.
type rowKind int

const (
	wholeRow  rowKind = iota // moves to the next page if it does not fit
	headerRow                // is also repeated on every page
	tallRow                  // continues on the next page
)

// openRow starts a table row with the given minimum height, in twips
// (twentieths of a point).
func (m wordMLWriter) openRow(kind rowKind, height int) {
	m.writeRaw(`<w:tr><w:trPr>`)
	if kind != tallRow {
		m.writeRaw(`<w:cantSplit/>`)
	}
	if height > 0 {
		m.writeRawf(`<w:trHeight w:val="%d" w:hRule="atLeast"/>`, height)
	}
	if kind == headerRow {
		m.writeRaw(`<w:tblHeader/>`)
	}
	m.writeRaw("</w:trPr>\n")
}

func (m wordMLWriter) closeRow() { m.writeRaw("</w:tr>\n") }

// openCell starts a table cell of the given width, in twips. If verticalAlign
// is not empty, it overrides the table's alignment. The caller must write at
// least one paragraph in the cell.
func (m wordMLWriter) openCell(width int, verticalAlign string) {
	m.writeRawf(`<w:tc><w:tcPr><w:tcW w:w="%d" w:type="dxa"/>`, width)
	if verticalAlign != "" {
		m.writeRawf(`<w:vAlign w:val="%s"/>`, verticalAlign)
	}
	m.writeRaw(`</w:tcPr>`)
}

func (m wordMLWriter) closeCell() { m.writeRaw("</w:tc>\n") }

// writeHorizontalRule writes a horizontal rule as a short empty paragraph with
// a bottom border. The rule is centred in its column. Its length and the
// column's width are in points.
func (m wordMLWriter) writeHorizontalRule(length, maxWidth float64, after int) {
	side := int((maxWidth - min(length, maxWidth)) / 2 * layout.TwipsPerPoint)
	m.writeParagraph(paragraphProps{style: layout.StyleRule, keepNext: true, after: after, left: side, right: side})
}
