package widget

import (
	"slices"
	"strconv"
	"strings"

	"github.com/charmbracelet/x/ansi"
)

// A Table is a scrolling list of rows in columns, with a cursor. Only the
// visible rows are built.
type Table struct {
	Title           string
	Columns         []Column
	Len             int           // number of rows
	Row             func(int) Row // builds the row with the given index
	ExpandCursorRow bool          // show the cursor row's second line even if the others have no space
	Cursor          int           // index of the cursor row; out of range for no cursor
}

// A Column describes one column of a Table. A column with neither Width nor
// WidthDivisor takes the remaining space. The first such column is the name
// column.
type Column struct {
	Header       string // set only if the content is not self-explanatory
	Width        int    // fixed width in cells
	WidthDivisor int    // width as a fraction of the table: 4 means a quarter
	AlignRight   bool
	Bar          bool // the column shows each row's Bar
	Optional     bool // hide the column if the names would be cramped
	// SameAsSecondLine says that the rows' second lines repeat this column, and
	// are needed only if it is hidden.
	SameAsSecondLine bool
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

// RowTarget is the prefix that identifies a table row as the target of a mouse
// click. The full name adds the row's offset from the cursor, as in "row -2".
const RowTarget = "row"

const cursorWidth = 2

// Draw draws the table in at most f.H lines. It highlights the cursor row and
// scrolls to keep it visible.
func (t Table) Draw(f Frame) []string {
	if t.Len == 0 {
		return nil
	}
	widths, lines := t.columnWidths(f.W), []string(nil)
	if t.Title != "" {
		lines = append(lines, "  "+f.Theme.Title.Render(t.Title))
	}
	if t.hasHeader() {
		var header Row
		for _, c := range t.Columns {
			header.Cells = append(header.Cells, c.Header)
		}
		lines = append(lines, f.Theme.Dim.Render("  "+t.formatRow(f, widths, header)))
	}
	height := max(1, f.H-len(lines))
	twoLines := t.showsSecondLines(height)
	for i, c := range t.Columns {
		if c.SameAsSecondLine && widths[i] > 0 {
			twoLines = false
		}
	}
	if t.ExpandCursorRow && !twoLines {
		height = max(1, height-1)
	}
	from := min(max(0, t.Cursor-height/2), max(0, t.Len-height))
	var rows []Row
	for i := from; i < min(t.Len, from+height); i++ {
		rows = append(rows, t.Row(i))
	}
	t.truncateNames(rows, widths)
	indent := strings.Repeat(" ", t.nameOffset(widths))
	for i, r := range rows {
		cursor, style, secondStyle := "  ", f.Theme.Text, f.Theme.Dim
		drawn := t.formatRow(f, widths, r)
		if from+i == t.Cursor {
			cursor, style, secondStyle, drawn = "▸ ", f.Theme.Selected, f.Theme.Selected.Bold(false), ansi.Strip(drawn)
		} else if r.Dim {
			style = f.Theme.Dim
		}
		if twoLines && i > 0 && 3*t.Len-1 <= height {
			lines = append(lines, "")
		}
		target := RowTarget + " " + strconv.Itoa(from+i-t.Cursor)
		lines = append(lines, f.Clickable(target, StyleNested(style, Fit(cursor+drawn, f.W))))
		expanded := t.ExpandCursorRow && from+i == t.Cursor
		if twoLines || expanded {
			lines = append(lines, f.Clickable(target, secondStyle.Render(Fit(indent+r.SecondLine, f.W))))
		}
	}
	return lines
}

func (t Table) hasHeader() bool {
	return slices.ContainsFunc(t.Columns, func(c Column) bool { return c.Header != "" })
}

// extraLines returns the number of lines that the table needs in addition to
// one per row.
func (t Table) extraLines() (n int) {
	for _, has := range []bool{t.Title != "", t.hasHeader(), t.ExpandCursorRow} {
		if has && t.Len > 0 {
			n++
		}
	}
	return n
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

// showsSecondLines reports whether to draw each row on two lines. That requires
// that some row has a second line and that all rows then fit in the given
// height.
func (t Table) showsSecondLines(height int) bool {
	for i := 0; i < t.Len && 2*t.Len <= height; i++ {
		if t.Row(i).SecondLine != "" {
			return true
		}
	}
	return false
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

// columnWidths divides w cells among the columns. While the names are cramped,
// optional columns get a width of 0, starting with the last.
func (t Table) columnWidths(w int) []int {
	const minNameWidth = 28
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
		if c.Optional && remaining < minNameWidth {
			remaining, widths[i] = remaining+widths[i]+t.gapAfter(i), 0
		}
	}
	for i, c := range t.Columns {
		if c.Width == 0 && c.WidthDivisor == 0 {
			widths[i] = max(1, remaining/flexible)
			remaining, flexible = remaining-widths[i], flexible-1
		}
	}
	return widths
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
			b.WriteString(r.Bar.Draw(f, widths[i]))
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

// truncateNames shortens the names in rows that are too wide, so that different
// names still look different.
func (t Table) truncateNames(rows []Row, widths []int) {
	column := t.nameColumn()
	if column < 0 || !slices.ContainsFunc(rows, func(r Row) bool { return t.truncatesName(r, widths) }) {
		return
	}
	var names []string
	for _, r := range rows {
		names = append(names, ansi.Strip(r.Cells[column]))
	}
	for i, short := range TruncateDistinct(names, widths[column]) {
		if t.truncatesName(rows[i], widths) {
			rows[i].Cells = slices.Clone(rows[i].Cells)
			rows[i].Cells[column] = short
		}
	}
}

// truncatesName reports whether the name in r is wider than its column.
func (t Table) truncatesName(r Row, widths []int) bool {
	column := t.nameColumn()
	return column >= 0 && Width(RoughTruncate(r.Cells[column], widths[column])) > widths[column]
}
