package widget

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting/slice"
)

// A Table is a scrolling list of rows in columns, with a cursor. Only the
// visible rows are built.
type Table struct {
	Columns         []Column
	Len             int           // number of rows
	Row             func(int) Row // builds the row with the given index
	ExpandCursorRow bool          // show the cursor row's second line even if the others have no space
	Cursor          int           // index of the cursor row; out of range for no cursor

	asides []int // the indexes of the rows that the cursor passes over
}

// A Column describes one column of a Table. A column with neither Width nor
// WidthDivisor takes the remaining space. The first such column is the name
// column. If a cell would be truncated, its column grows into the width that
// other columns do not use.
type Column struct {
	Header       string // set only if the content is not self-explanatory
	Width        int    // usual width in cells
	WidthDivisor int    // width as a fraction of the table: 4 means a quarter
	AlignRight   bool
	Bar          bool // the column shows each row's Bar, unless the bars fit beneath the names
	Optional     bool // hide the column if the names would be cramped
	// SameAsSecondLine says that the rows' second lines repeat this column, and
	// are needed only if it is hidden.
	SameAsSecondLine bool

	hidden bool // the column has given way to the names
}

// A Row is one entry of a Table.
type Row struct {
	Cells      []string
	SecondLine string // shown only if every row has space for two lines
	Bar        Bar
	Dim        bool // the row is less important
}

// NewTable returns a Table of the given rows, with the cursor on the row at
// index cursor.
func NewTable(columns []Column, rows []Row, cursor int) Table {
	return Table{Columns: columns, Len: len(rows), Row: func(i int) Row { return rows[i] }, Cursor: cursor}
}

// WithAside returns t with a further row, which the cursor passes over. It precedes the row that has the index
// at without any such rows, and those that were added there earlier.
func (t Table) WithAside(at int, row Row) Table {
	for _, aside := range t.asides {
		if aside < at {
			at++
		}
	}

	rowOf, split := t.Row, countBelow(t.asides, at)
	t.asides = slices.Concat(t.asides[:split], []int{at}, slice.Map(t.asides[split:], func(i int) int { return i + 1 }))
	t.Len, t.Row = t.Len+1, func(i int) Row {
		switch {
		case i < at:
			return rowOf(i)
		case i > at:
			return rowOf(i - 1)
		}
		return row
	}
	if t.Cursor >= at {
		t.Cursor++
	}
	return t
}

// countBelow returns how many of the sorted numbers are less than n.
func countBelow(sorted []int, n int) int {
	count, _ := slices.BinarySearch(sorted, n)
	return count
}

// RowTarget is the prefix that identifies a table row as the target of a mouse
// click. The full name adds the row's offset from the cursor, as in "row -2".
const RowTarget = "row"

const cursorWidth = 2

// RunningMark marks the agenda item or the business that is under way.
const RunningMark = "▶"

// cursorMarkBefore returns the arrow that marks the selected row, which has the given cells. It
// returns a space if the row starts with [RunningMark], so that no row has two arrows.
func cursorMarkBefore(cells ...string) string {
	if strings.HasPrefix(strings.TrimSpace(Strip(strings.Join(cells, ""))), RunningMark) {
		return " "
	}
	return "▸"
}

// Draw draws the table in at most f.H lines. It highlights the cursor row and
// scrolls to keep it visible. A cell that is too wide for its column takes the
// width that other columns do not use, and then wraps onto any spare lines. It
// is truncated only if neither is enough.
func (t Table) Draw(f Frame) []string { return t.draw(f, t.layOut(f)) }

func (t Table) draw(f Frame, l tableLayout) (lines []string) {
	if t.Len == 0 {
		return nil
	}
	if t.hasHeader() {
		var header Row
		for _, c := range t.Columns {
			header.Cells = append(header.Cells, c.Header)
		}
		lines = append(lines, f.Theme.Dim.Render("  "+t.formatRow(f, l.widths, header)))
	}
	for i := range l.rows {
		if l.spaced && i > 0 {
			lines = append(lines, "")
		}
		passed := countBelow(t.asides, l.from+i) - countBelow(t.asides, t.Cursor)
		target := RowTarget + " " + strconv.Itoa(l.from+i-t.Cursor-passed)
		for _, line := range t.drawRow(f, l, i) {
			lines = append(lines, f.Clickable(target, line))
		}
	}
	return lines
}

// drawRow draws the lines of the visible row with the given index.
func (t Table) drawRow(f Frame, l tableLayout, index int) (lines []string) {
	r, selected := l.rows[index], l.from+index == t.Cursor
	cursor, style, secondStyle := "  ", f.Theme.Text, f.Theme.Dim
	if selected {
		cursor, style, secondStyle = cursorMarkBefore(r.Cells...)+" ", f.Theme.Selected, f.Theme.Selected.Bold(false)
	} else if r.Dim {
		style = f.Theme.Dim
	}
	for y := range r.height {
		drawn := t.formatRow(f, l.widths, r.line(y))
		if selected {
			drawn = Strip(drawn)
		}
		lines, cursor = append(lines, StyleNested(style, Fit(cursor+drawn, f.W))), "  "
	}
	if l.barsBelow {
		x := t.nameOffset(l.widths)
		lines = append(lines, Fit("", x)+r.Bar.DrawStyled(f.W-x-1, NewBarStyle(f, ThinBlock, r.Bar.Good)))
	}
	for _, line := range Indent(r.below, t.nameOffset(l.widths)) {
		lines = append(lines, secondStyle.Render(Fit(line, f.W)))
	}
	return lines
}

func (t Table) hasHeader() bool {
	return slices.ContainsFunc(t.Columns, func(c Column) bool { return c.Header != "" })
}

// headingLines returns the number of lines for the column headers.
func (t Table) headingLines() int {
	if t.Len > 0 && t.hasHeader() {
		return 1
	}
	return 0
}

// extraLines returns the number of lines that the table needs in addition to
// one per row.
func (t Table) extraLines() int {
	if t.ExpandCursorRow && t.Len > 0 {
		return t.headingLines() + 1
	}
	return t.headingLines()
}

// FitColumn returns a Column that is wide enough for every row's cell at the
// given column index.
func FitColumn(rows []Row, column int) (c Column) {
	c.Width = 1
	for _, r := range rows {
		c.Width = max(c.Width, Width(r.Cells[column]))
	}
	return c
}

// nameColumn returns the index of the first column without a set width, or -1
// if there is none.
func (t Table) nameColumn() int {
	return slices.IndexFunc(t.Columns, func(c Column) bool { return c.Width == 0 && c.WidthDivisor == 0 })
}

// gapAfter returns the number of spaces after column i. The gap is smaller
// after a narrow symbol or number column that precedes the names.
func (t Table) gapAfter(i int) int {
	if i < t.nameColumn() && t.Columns[i].Width <= 4 {
		return 1
	}
	return 2
}

// nameOffset returns the cell at which the name column starts.
func (t Table) nameOffset(widths []int) int {
	offset := cursorWidth
	for i := range t.nameColumn() {
		offset += widths[i] + t.gapAfter(i)
	}
	return offset
}

func (t Table) formatRow(f Frame, widths []int, r Row) string {
	var b strings.Builder
	for i, c := range t.Columns {
		cell := ""
		if i < len(r.Cells) {
			cell = r.Cells[i]
		}
		switch {
		case widths[i] == 0:
			continue
		case c.Bar && r.Bar.Total > 0:
			style := NewBarStyle(f, InlineBlock, r.Bar.Good)
			style.Empty = dottedTrack // the cursor row has only one colour
			b.WriteString(r.Bar.DrawStyled(widths[i], style))
		case c.AlignRight:
			b.WriteString(FitRight(cell, widths[i]))
		default:
			b.WriteString(Fit(cell, widths[i]))
		}
		if i < len(t.Columns)-1 {
			b.WriteString(strings.Repeat(" ", t.gapAfter(i)))
		}
	}
	return strings.TrimRight(b.String(), " ")
}
