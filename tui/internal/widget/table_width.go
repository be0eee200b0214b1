package widget

import (
	"cmp"
	"slices"
	"strings"
)

// maxMeasuredRows is the greatest number of rows that are built only to be
// measured. The columns of a table with no more rows stay in place as it
// scrolls. The columns of a longer table fit its visible rows.
const maxMeasuredRows = 64

// minNameWidth is the width in cells below which the name column is cramped.
const minNameWidth = 28

// usualWidths divides w cells among the columns, whatever they contain. While
// the names are cramped, optional columns get a width of 0, starting with the
// last. It also returns the number of cells that no column takes.
func (t Table) usualWidths(w int) (_ []int, unused int) {
	widths, flexible := make([]int, len(t.Columns)), 0
	remaining := w - cursorWidth + 1 // one cell stays free at the end
	for i, c := range t.Columns {
		widths[i] = c.Width
		if c.WidthDivisor > 0 {
			widths[i] = w / c.WidthDivisor
		} else if c.Width == 0 {
			flexible++
		}
		remaining -= widths[i] + t.gapAfter(i)
	}
	for i, c := range slices.Backward(t.Columns) {
		if c.hidden || (c.Optional && remaining < minNameWidth) {
			remaining, widths[i] = remaining+widths[i]+t.gapAfter(i), 0
		}
	}
	for i, c := range t.Columns {
		if c.Width == 0 && c.WidthDivisor == 0 {
			widths[i] = max(1, remaining/flexible)
			remaining, flexible = remaining-widths[i], flexible-1
		}
	}
	return widths, max(0, remaining)
}

// contentWidths returns the width of the widest cell or header in each column,
// given some of the table's rows. A width above limit may be understated.
func (t Table) contentWidths(rows []Row, limit int) []int {
	content := make([]int, len(t.Columns))
	for i, c := range t.Columns {
		content[i] = Width(c.Header)
		for _, r := range rows {
			if i < len(r.Cells) {
				content[i] = max(content[i], Width(RoughTruncate(r.Cells[i], limit)))
			}
		}
	}
	return content
}

// columnWidths divides w cells among columns whose content has the given widths.
// Columns that are too narrow take the cells that others do not use, starting
// with the column that lacks the fewest. Bars, and the symbols and numbers
// before the names, give up nothing.
func (t Table) columnWidths(w int, content []int) []int {
	widths, unused := t.usualWidths(w)
	spare, narrow := make([]int, len(widths)), []int(nil)
	for i, c := range t.Columns {
		switch {
		case widths[i] == 0:
		case content[i] == 0 && c.Width == 1 && i > t.nameColumn(): // a placeholder
			unused, widths[i] = unused+1+t.gapAfter(i), 0
		case content[i] > widths[i]:
			narrow = append(narrow, i)
		case !c.Bar && i >= t.nameColumn():
			spare[i] = widths[i] - max(1, content[i])
		}
	}
	lack := func(i int) int { return content[i] - widths[i] }
	slices.SortStableFunc(narrow, func(i, j int) int { return cmp.Compare(lack(i), lack(j)) })
	for _, i := range narrow {
		taken := min(lack(i), unused)
		widths[i], unused = widths[i]+taken, unused-taken
		for lack(i) > 0 && slices.Max(spare) > 0 {
			lender := slices.Index(spare, slices.Max(spare))
			taken = min(lack(i), spare[lender])
			widths[i], widths[lender], spare[lender] = widths[i]+taken, widths[lender]-taken, spare[lender]-taken
		}
	}
	return widths
}

// widenForWords moves cells from the name column to each later column that would
// have to break a word in rows, unless that would cramp the names.
func (t Table) widenForWords(widths []int, rows []Row) {
	names := t.nameColumn()
	if names < 0 {
		return
	}
	for i := names + 1; i < len(widths); i++ {
		lack := longestWord(rows, i, widths[names]) - widths[i]
		if widths[i] > 0 && lack > 0 && widths[names]-lack >= minNameWidth {
			widths[i], widths[names] = widths[i]+lack, widths[names]-lack
		}
	}
}

// longestWord returns the width of the longest word in a column of rows. It may
// ignore the text of a cell beyond limit cells.
func longestWord(rows []Row, column, limit int) (width int) {
	for _, r := range rows {
		if column >= len(r.Cells) {
			continue
		}
		for word := range strings.FieldsSeq(RoughTruncate(r.Cells[column], limit)) {
			width = max(width, Width(word))
		}
	}
	return width
}
