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

// Markdown writes d to w as GitHub Flavored Markdown, UTF-8, lines ended by '\n'. It says what the DOCX says; blocks
// side by side become tables. The same Document always gives the same bytes. Errors are those of [DOCX].
func Markdown(w io.Writer, d paper.Document) (err error) {
	defer in("markdown", &err)
	if err := check(d); err != nil {
		return err
	}
	m := markdown{bufio.NewWriter(w), typographyOf(d)} // the writer keeps its first error for Flush
	m.document(d)
	return m.Flush()
}

type markdown struct {
	*bufio.Writer

	look *typography
}

func (m markdown) document(d paper.Document) {
	if headedDraft(d) {
		m.paragraph(strong(m.look.draft))
	}
	m.letterhead(letterheadRows(d))
	m.lines(titleLines(d))
	m.body(d.Body)
	m.closing(d)
}

// body writes the blocks.
func (m markdown) body(blocks []paper.Block) {
	inList, number := false, 0
	for _, b := range blocks {
		_, item := b.(paper.Item)
		if inList && !item { // items that follow one another are one list, without blank lines between them
			m.put("\n")
		}
		if p, ok := b.(paper.Paragraph); ok {
			number = m.numbered(p, number)
		} else {
			m.block(b)
			number = 0
		}
		inList = item
	}
	if inList {
		m.put("\n")
	}
}

// letterhead writes columns that stand side by side as a table.
func (m markdown) letterhead(rows [][]textColumn) {
	for i, row := range rows {
		if len(row) == 1 {
			m.lines(row[0].lines)
			return
		}
		m.row(all(row, func(c textColumn) string { return m.cell(c.lines...) })...)
		if i == 0 {
			m.rule(slices.Repeat([]paper.Align{paper.Center}, len(row)))
		}
	}
	if len(rows) > 0 {
		m.put("\n")
	}
}

// lines writes each as what it is in Markdown, which has no sizes and no places to tell the subject by.
func (m markdown) lines(lines []line) {
	for _, l := range lines {
		switch l.style {
		case styleTitle:
			m.heading(1, l.text)
		case styleSubject:
			m.paragraph(strong(l.text))
		case styleReceivers:
			m.item(inline(strings.TrimPrefix(l.text, m.look.dash)))
		default:
			m.paragraph(m.cell(l))
		}
	}
}

// cell is lines one under the other, bold or italic as their styles are.
func (m markdown) cell(lines ...line) (text string) {
	for _, l := range lines {
		text = stack(text, spans([]paper.Run{m.look.style(l.style).run(paper.Run{Text: l.text})}))
	}
	return text
}

func (m markdown) block(b paper.Block) {
	switch b := b.(type) {
	case paper.Heading:
		m.heading(min(max(b.Level, 1), 3)+1, b.Text)
	case paper.Paragraph:
		m.paragraph(spans(b.Runs))
	case paper.Item:
		m.item(spans(b.Runs))
	case paper.Table:
		m.table(b)
	case paper.Sheet:
		for _, one := range papersOf(b) {
			m.body(one)
			m.put("- - -\n\n")
		}
	case paper.Plate:
		m.paragraph(stack(strong(b.Name), inline(b.Below)))
	case paper.Break:
		m.put("---\n\n")
	}
}

func (m markdown) table(t paper.Table) {
	if t.Caption != "" {
		m.paragraph(strong(t.Caption))
	}
	m.row(all(titles(t), inline)...)
	m.rule(all(t.Columns, func(c paper.Column) paper.Align { return c.Align }))
	for _, row := range t.Rows {
		m.row(all(row, inline)...)
	}
	m.put("\n")
}

// closing writes each row of signatures as a table: office and hint as its head, the name below. The receivers come
// first where the paper has them on the left.
func (m markdown) closing(d paper.Document) {
	if beside(d) {
		m.receivers(d)
	}
	for _, row := range signatureRows(d.Signatures) {
		m.row(all(row, func(s paper.Signature) string {
			lines := signatureLines(s)
			return m.cell(lines[:len(lines)-1]...)
		})...)
		m.rule(slices.Repeat([]paper.Align{paper.Center}, len(row)))
		m.row(all(row, func(s paper.Signature) string { return strong(s.Name) })...)
		m.put("\n")
	}
	if receiversBelow(d) {
		m.receivers(d)
	}
}

func (m markdown) receivers(d paper.Document) {
	m.lines(sentToLines(d))
	m.put("\n")
}

func (m markdown) put(s string) { _, _ = m.WriteString(s) }

func (m markdown) heading(level int, s string) {
	m.put(strings.Repeat("#", level) + " " + inline(oneLine(s)) + "\n\n")
}

func (m markdown) paragraph(s string) {
	if s != "" {
		m.put(broken(s, "") + "\n\n")
	}
}

// numbered writes a paragraph behind one with the number before, and gives its own; 0 for none. Markdown counts the lines of a
// list itself: a number that it would replace is escaped.
func (m markdown) numbered(p paper.Paragraph, before int) int {
	s := broken(spans(p.Runs), "")
	number := 0
	if begin := numbering().FindStringSubmatch(s); begin != nil {
		if number, _ = strconv.Atoi(begin[1]); before == 0 || number == before+1 {
			s = begin[1] + s[len(begin[1])+1:]
		} else {
			number = 0
		}
	}
	if s != "" {
		m.put(s + "\n\n")
	}
	return number
}

// numbering is a number that would begin a list, escaped.
var numbering = lazy.Regexp(`^(\d{1,9})\\[.)] `)

func (m markdown) item(s string) { m.put("- " + broken(s, "  ") + "\n") }

// row writes a row of a table; a line break in a cell becomes <br>.
func (m markdown) row(cells ...string) {
	m.put("|")
	for _, s := range cells {
		m.put(" " + strings.ReplaceAll(s, "\n", "<br>") + " |")
	}
	m.put("\n")
}

func (m markdown) rule(aligns []paper.Align) {
	m.put("|")
	for _, a := range aligns {
		m.put([...]string{paper.Left: " --- |", paper.Center: " :---: |", paper.Right: " ---: |"}[max(0,
			min(a, paper.Right))])
	}
	m.put("\n")
}

// stack puts what is not empty one under the other.
func stack(upper, lower string) string {
	if upper == "" || lower == "" {
		return upper + lower
	}
	return upper + "\n" + lower
}
