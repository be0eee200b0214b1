package command

import (
	"slices"
	"strings"
	"time"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/lang"
	"thuky/meeting/slice"
)

// columnGap separates the columns of a table.
const columnGap = "  "

// A column describes one column of a table for a terminal.
type column struct {
	heading lang.Text
	layout  columnLayout
}

// A columnLayout says how a column arranges its cells.
type columnLayout int

const (
	leftAligned  columnLayout = iota
	rightAligned              // for numbers
	wrapped                   // left-aligned, and narrowed if the table is too wide
)

// printTable prints rows in aligned columns, below their headings. It wraps
// text to fit the terminal, and omits a column whose cells are all empty.
func (p *program) printTable(columns []column, rows [][]string) {
	headings := slice.Map(columns, func(c column) string { return strings.ToUpper(p.translate(c.heading)) })
	widths := columnWidths(columns, headings, rows, p.out.width)
	for _, row := range slices.Concat([][]string{headings}, rows) {
		for _, line := range formatTableRow(columns, widths, row) {
			p.out.printLine(line)
		}
	}
}

// columnWidths returns the width of each column, which is 0 for a column
// without content. It narrows the widest wrapped columns until the table fits
// maxWidth, but never splits a heading or a word.
func columnWidths(columns []column, headings []string, rows [][]string, maxWidth int) []int {
	widths, minWidths := make([]int, len(columns)), make([]int, len(columns))
	total := -len(columnGap)
	for i := range columns {
		minWidths[i] = ansi.StringWidth(headings[i])
		for _, row := range rows {
			widths[i] = max(widths[i], ansi.StringWidth(row[i]))
			for word := range strings.FieldsSeq(row[i]) {
				minWidths[i] = max(minWidths[i], ansi.StringWidth(word))
			}
		}
		if widths[i] > 0 {
			widths[i] = max(widths[i], minWidths[i])
			total += widths[i] + len(columnGap)
		}
	}

	for ; total > maxWidth; total-- {
		widest := -1
		for i, c := range columns {
			canNarrow := c.layout == wrapped && widths[i] > minWidths[i]
			if canNarrow && (widest < 0 || widths[i] > widths[widest]) {
				widest = i
			}
		}
		if widest < 0 {
			break
		}
		widths[widest]--
	}
	return widths
}

// formatTableRow returns the lines of one row of a table, with each cell
// wrapped and aligned in its column. It skips columns of width 0.
func formatTableRow(columns []column, widths []int, row []string) (lines []string) {
	indent := 0
	for i, c := range columns {
		if widths[i] == 0 {
			continue
		}
		for n, part := range wrapWords(row[i], widths[i]) {
			if n == len(lines) {
				lines = append(lines, "")
			}
			start := indent
			if c.layout == rightAligned {
				start += widths[i] - ansi.StringWidth(part)
			}
			lines[n] = padRight(lines[n], start) + part
		}
		indent += widths[i] + len(columnGap)
	}
	return lines
}

// wrapWords breaks text into lines of at most width columns. Unlike ansi.Wrap,
// it breaks only at spaces, so that flags and file names stay whole.
func wrapWords(text string, width int) (lines []string) {
	for word := range strings.FieldsSeq(text) {
		last := len(lines) - 1
		if last >= 0 && ansi.StringWidth(lines[last]+" "+word) <= width {
			lines[last] += " " + word
		} else {
			lines = append(lines, word)
		}
	}
	return lines
}

// padRight appends spaces to s until it is width columns wide.
func padRight(s string, width int) string {
	return s + strings.Repeat(" ", max(0, width-ansi.StringWidth(s)))
}

// formatDate formats the date of t for a table. It returns "" for the zero
// time.
func (p *program) formatDate(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.Format(p.translate(lang.Text{"02/01/2006", "2 Jan 2006"}))
}
