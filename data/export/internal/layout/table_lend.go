package layout

import (
	"math"
	"slices"
	"strings"

	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper/document"
	"thuky/meeting/slice"
)

// This file gives the width that a column does not use to the columns whose cells wrap.
// Widths of columns are in twips.

// A columnNeed compares the width of a column with its text.
type columnNeed struct {
	index       int
	width       int
	needed      int   // the width at which no cell wraps
	wrappedRows []int // the rows whose cells need more than width
}

// lendUnusedWidth gives the width that no cell of a column uses to the columns of t whose cells
// wrap. A title may then take two lines, but no cell gains one, and an empty column keeps its
// width. It returns t unchanged unless t gets shorter.
func (p Page) lendUnusedWidth(t document.Table) document.Table {
	var (
		needs       []columnNeed
		wrappedRows []int
		unused      int
	)
	for i, width := range ColumnWidths(t.Columns, MMToTwips(p.TextWidth())) {
		need := p.measureNeed(t, i, width)
		needs, wrappedRows = append(needs, need), append(wrappedRows, need.wrappedRows...)
		unused += max(0, width-need.needed)
	}
	if unused == 0 || len(wrappedRows) == 0 {
		return t
	}

	lent := shareUnusedWidth(t.Columns, needs, unused)
	if p.shortensTable(lent, t, wrappedRows) {
		t.Columns = lent
	}
	return t
}

// measureNeed returns the need of a column of t that has the given width.
func (p Page) measureNeed(t document.Table, column, width int) columnNeed {
	need := columnNeed{index: column, width: width, needed: width}
	if column == 0 && len(t.Headings) > 0 { // its edge is also that of the headings, which span the rest
		return need
	}

	_, cell := p.TableStyles(t)
	longest := 0.0
	for i, row := range t.Rows {
		if t.IsHeading(i) {
			continue
		}
		text := unwrappedWidth(typeface.TimesRegular, row[column], float64(cell.Size))
		longest = max(longest, text)
		if columnWidthFor(text) > width {
			need.wrappedRows = append(need.wrappedRows, i)
		}
	}

	if longest > 0 {
		title := min(columnWidthFor(p.leastTitleWidth(t, column)), width)
		need.needed = max(columnWidthFor(longest), title)
	}
	return need
}

// leastTitleWidth returns the width, in points, to which the title of a column of t may shrink.
func (p Page) leastTitleWidth(t document.Table, column int) float64 {
	_, cell := p.TableStyles(t)
	title, size := typeface.CleanText(t.Columns[column].Title), float64(cell.Size)
	oneLine := unwrappedWidth(typeface.TimesBold, title, size)

	if len(strings.Fields(title)) <= 2 { // "Tỷ lệ" is one word
		return oneLine
	}
	return typeface.TimesBold.NarrowestWidthForSameLineCount(title, size, oneLine-1)
}

// unwrappedWidth returns the width of the longest line of text, in points.
func unwrappedWidth(font typeface.Metrics, text string, size float64) float64 {
	_, widest := font.MeasureWrapped(typeface.CleanText(text), size, math.MaxInt16)
	return widest
}

// columnWidthFor returns the width of a column that holds a line of the given width in points.
func columnWidthFor(line float64) int {
	return int((line + 2*CellPaddingX + WidthSlack) * TwipsPerPoint)
}

// shareUnusedWidth returns a copy of columns with the unused width given to those that need it. The
// column with the most wrapped cells is served first, and the lenders get back any remainder.
func shareUnusedWidth(columns []document.Column, needs []columnNeed, unused int) []document.Column {
	mostWrappedFirst := func(a, b columnNeed) int { return len(b.wrappedRows) - len(a.wrappedRows) }
	columns, remainder := slices.Clone(columns), unused
	for _, c := range slices.SortedStableFunc(slices.Values(needs), mostWrappedFirst) {
		if c.needed > c.width {
			borrowed := min(c.needed-c.width, remainder)
			columns[c.index].Width = c.width + borrowed
			remainder -= borrowed
		} else {
			columns[c.index].Width = c.needed + (c.width-c.needed)*remainder/unused
		}
	}
	return columns
}

// shortensTable reports whether t would be shorter with the given columns. It measures only the
// titles and wrappedRows, which it sorts, because no other row can change.
func (p Page) shortensTable(columns []document.Column, t document.Table, wrappedRows []int) bool {
	const (
		rowsPerPage = 15              // a low estimate; every page repeats the titles
		halfALine   = minFontSize / 2 // sums of equal heights may differ by rounding
	)
	slices.Sort(wrappedRows)
	rows := slice.Map(slices.Compact(wrappedRows), func(i int) []string { return t.Rows[i] })
	pages := 1 + len(t.Rows)/rowsPerPage

	height := func(columns []document.Column) float64 {
		titles := estimateTableHeight(document.Table{Columns: columns, NoHeader: t.NoHeader}, p)
		return float64(pages)*titles +
			estimateTableHeight(document.Table{Columns: columns, Rows: rows, NoHeader: true}, p)
	}
	return height(columns) < height(t.Columns)-halfALine
}
