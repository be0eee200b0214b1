package export

import (
	"bufio"
	"io"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting/lazy"
	"thuky/meeting/paper"
)

// Markdown writes d to w as GitHub Flavored Markdown, in UTF-8 with '\n' line
// endings. It has the same text as the DOCX, and uses tables for side-by-side
// blocks. The same Document always produces the same bytes. Markdown returns
// the same errors as [DOCX].
func Markdown(w io.Writer, d paper.Document) (err error) {
	defer prefixError("markdown", &err)
	if err := checkDocument(d); err != nil {
		return err
	}
	m := markdownWriter{bufio.NewWriter(w), typographyOf(d)}
	m.writeDocument(d)
	return m.Flush()
}

// A markdownWriter writes Markdown. Write errors are returned by Flush.
type markdownWriter struct {
	*bufio.Writer

	typography *typography
}

func (m markdownWriter) writeDocument(d paper.Document) {
	if showsDraftMark(d) {
		m.writeParagraph(boldMarkdown(m.typography.draftMark))
	}
	m.writeLetterhead(letterheadRows(d))
	m.writeLines(titleLines(d))
	m.writeBody(d.Body)
	m.writeSignaturesAndRecipients(d)
	for _, annex := range d.Annexes {
		m.writeBlock(paper.Break{})
		m.writeBlock(paper.Heading{Level: 1, Text: annex.Title})
		m.writeBody(annex.Body)
	}
}

// writeBody writes blocks. It groups consecutive items into one list, and
// consecutive quotations into one.
func (m markdownWriter) writeBody(blocks []paper.Block) {
	number := noListNumber // of the previous block; Markdown would continue from it
	for len(blocks) > 0 {
		n := 1
		switch b := blocks[0].(type) {
		case paper.Item:
			n = leadingListLength(blocks)
			number = m.writeList(blocks[:n], number)
			m.writeRaw("\n")
			if n < len(blocks) && isTypedListAfterGeneratedList(b, blocks[n]) {
				m.writeRaw(listSeparator)
			}
		case paper.Paragraph:
			if b.Quote {
				n, number = m.writeQuotation(blocks), noListNumber
			} else {
				number = m.writeNumberedParagraph(b, number)
			}
		default:
			m.writeBlock(b)
			number = noListNumber
		}
		blocks = blocks[n:]
	}
}

// writeQuotation writes the quoted paragraphs at the start of blocks, and
// returns their number.
func (m markdownWriter) writeQuotation(blocks []paper.Block) (n int) {
	for ; n < len(blocks) && isQuote(blocks[n]); n++ {
		if n > 0 {
			m.writeRaw(">\n")
		}
		m.writeRaw("> " + withHardBreaks(runsToMarkdown(textRunsOf(blocks[n])), "> ") + "\n")
	}
	m.writeRaw("\n")
	return n
}

// writeLetterhead writes the letterhead, as a table if it has several columns.
func (m markdownWriter) writeLetterhead(rows [][]textColumn) {
	for i, row := range rows {
		if len(row) == 1 {
			m.writeLines(row[0].lines)
			return
		}
		m.writeTableRow(mapSlice(row, func(c textColumn) string { return m.formatLines(c.lines...) })...)
		if i == 0 {
			m.writeDelimiterRow(slices.Repeat([]paper.Align{paper.Center}, len(row)))
		}
	}
	if len(rows) > 0 {
		m.writeRaw("\n")
	}
}

// writeLines writes each line as the nearest Markdown construct. The subject is
// bold, because Markdown has no font sizes or centring to distinguish it.
func (m markdownWriter) writeLines(lines []styledLine) {
	for _, l := range lines {
		switch l.style {
		case styleTitle:
			m.writeHeading(1, l.text)
		case styleSubject:
			m.writeParagraph(boldMarkdown(l.text))
		case styleRecipients:
			m.writeListItem(escapeMarkdown(strings.TrimPrefix(l.text, m.typography.bullet)))
		default:
			m.writeParagraph(m.formatLines(l))
		}
	}
}

// formatLines returns lines as inline Markdown separated by '\n', in bold or
// italic according to their styles.
func (m markdownWriter) formatLines(lines ...styledLine) (text string) {
	for _, l := range lines {
		run := m.typography.style(l.style).applyTo(paper.Run{Text: l.text})
		text = joinNonEmptyLines(text, runsToMarkdown([]paper.Run{run}))
	}
	return text
}

// writeBlock writes any block but a paragraph or an item, which depend on their
// neighbours.
func (m markdownWriter) writeBlock(b paper.Block) {
	switch b := b.(type) {
	case paper.Heading:
		m.writeHeading(headingLevel(b)+1, b.Text)
	case paper.Table:
		m.writeTable(b)
	case paper.Sheet:
		for _, ballot := range ballotCopies(b) {
			m.writeBody(ballot)
			m.writeRaw("- - -\n\n")
		}
	case paper.Plate:
		m.writeParagraph(joinNonEmptyLines(boldMarkdown(b.Name), escapeMarkdown(b.Below)))
	case paper.Break:
		m.writeRaw("---\n\n")
	}
}

func (m markdownWriter) writeTable(t paper.Table) {
	if t.Caption != "" {
		m.writeParagraph(boldMarkdown(t.Caption))
	}
	titles := columnTitles(t)
	if t.NoHeader { // a Markdown table needs a header, but it may be empty
		clear(titles)
	}
	m.writeTableRow(mapSlice(titles, escapeMarkdown)...)
	m.writeDelimiterRow(mapSlice(t.Columns, func(c paper.Column) paper.Align { return c.Align }))
	for i, row := range t.Rows {
		if t.IsHeading(i) {
			m.writeTableRow(mapSlice(row, boldMarkdown)...)
		} else {
			m.writeTableRow(mapSlice(row, escapeMarkdown)...)
		}
	}
	m.writeRaw("\n")
}

// writeSignaturesAndRecipients writes each row of signatures as a table, with
// the offices and hints in its header and the names below. The recipients come
// first if the printed document has them on the left.
func (m markdownWriter) writeSignaturesAndRecipients(d paper.Document) {
	if recipientsBesideSignature(d) {
		m.writeRecipients(d)
	}
	for _, row := range paper.SignatureRows(d.Signatures) {
		m.writeTableRow(mapSlice(row, func(s paper.Signature) string {
			lines := typographyOf(d).signatureLines(s)
			return m.formatLines(lines[:len(lines)-1]...)
		})...)
		m.writeDelimiterRow(slices.Repeat([]paper.Align{paper.Center}, len(row)))
		m.writeTableRow(mapSlice(row, func(s paper.Signature) string { return boldMarkdown(s.Name) })...)
		m.writeRaw("\n")
	}
	if recipientsBelowSignatures(d) {
		m.writeRecipients(d)
	}
}

func (m markdownWriter) writeRecipients(d paper.Document) {
	m.writeLines(recipientLines(d))
	m.writeRaw("\n")
}

func (m markdownWriter) writeRaw(s string) { _, _ = m.WriteString(s) }

func (m markdownWriter) writeHeading(level int, s string) {
	m.writeRaw(strings.Repeat("#", level) + " " + escapeMarkdown(oneLine(s)) + "\n\n")
}

func (m markdownWriter) writeParagraph(s string) {
	if s != "" {
		m.writeRaw(withHardBreaks(s, "") + "\n\n")
	}
}

// writeNumberedParagraph writes a paragraph that may start with a list number,
// and returns that number, or noListNumber. The parameter "previous" is the
// number of the preceding paragraph. Markdown renumbers lists, so a
// number that is out of sequence stays escaped.
func (m markdownWriter) writeNumberedParagraph(p paper.Paragraph, previous int) int {
	s := withHardBreaks(runsToMarkdown(p.Runs), "")
	number := noListNumber
	if match := escapedListNumber().FindStringSubmatch(s); match != nil {
		number, _ = strconv.Atoi(match[1])
		if previous == noListNumber || number == previous+1 {
			s = match[1] + s[len(match[1])+1:]
		} else {
			number = noListNumber
		}
	}
	if s != "" {
		m.writeRaw(s + "\n\n")
	}
	return number
}

// escapedListNumber matches a list number that escapeLineStart has escaped.
var escapedListNumber = lazy.Regexp(`^(\d{1,9})\\[.)] `)

func (m markdownWriter) writeListItem(s string) { m.writeRaw("- " + withHardBreaks(s, "  ") + "\n") }

// writeTableRow writes a table row. A line break in a cell becomes <br>.
func (m markdownWriter) writeTableRow(cells ...string) {
	m.writeRaw("|")
	for _, s := range cells {
		m.writeRaw(" " + strings.ReplaceAll(s, "\n", "<br>") + " |")
	}
	m.writeRaw("\n")
}

// writeDelimiterRow writes the row that separates a table's header from its
// body and sets the column alignments.
func (m markdownWriter) writeDelimiterRow(aligns []paper.Align) {
	delimiters := [...]string{paper.Left: " --- |", paper.Center: " :---: |", paper.Right: " ---: |"}
	m.writeRaw("|")
	for _, a := range aligns {
		m.writeRaw(delimiters[max(0, min(a, paper.Right))])
	}
	m.writeRaw("\n")
}

// joinNonEmptyLines joins two lines with '\n'. If one is empty, it returns the
// other.
func joinNonEmptyLines(upper, lower string) string {
	if upper == "" || lower == "" {
		return upper + lower
	}
	return upper + "\n" + lower
}
