package layout

import (
	"slices"
	"sort"

	"thuky/data/export/internal/typeface"
	"thuky/meeting/markup"
	"thuky/meeting/paper/document"
)

// A Row is a printed row of a table.
type Row struct {
	Cells   []markup.Cell
	Index   int  // in the table's Rows; -1 for the titles
	IsTitle bool // it is part of the heading, which each page repeats
}

func (r Row) font() typeface.Metrics {
	if r.IsTitle {
		return typeface.TimesBold
	}
	return typeface.TimesRegular
}

// cellAt returns the cell of r that covers the given column.
func (r Row) cellAt(column int) markup.Cell {
	next := sort.Search(len(r.Cells), func(i int) bool { return r.Cells[i].Column > column })
	return r.Cells[next-1]
}

// RowsOf returns the printed rows of t, starting with its titles.
func RowsOf(t document.Table) []Row {
	if !HasHeaderOrRows(t) {
		return nil
	}

	table := cellsOf(t)
	titles := table.HeaderRows()
	first := min(titles, 1)
	for _, i := range t.Headings {
		heading := markup.Merge{Row: first + i, Column: 1, Rows: 1, Columns: len(t.Columns) - 1}
		table.Merges = append(slices.Clip(table.Merges), heading)
	}

	rows := make([]Row, 0, first+len(t.Rows))
	for y, cells := range table.Cells() {
		rows = append(rows, Row{cells, y - first, y < titles})
	}
	return rows
}

// CellAlign returns the alignment of the cell c of t. A cell that spans columns, such as the
// name of a group, is not aligned with the figures of its first column.
func CellAlign(t document.Table, c markup.Cell) document.Align {
	if c.Columns > 1 {
		return document.Left
	}
	return t.Columns[c.Column].Align
}

// CellWidth returns the width of c, given those of the columns.
func CellWidth(c markup.Cell, widths []int) (sum int) {
	for _, width := range widths[c.Column:][:c.Columns] {
		sum += width
	}
	return sum
}
