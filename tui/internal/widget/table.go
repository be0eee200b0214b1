package widget

import (
	"slices"
	"strconv"
	"strings"

	"github.com/charmbracelet/x/ansi"
)

// Table is rows in columns, one of them under the cursor. Only the rows in sight are made.
type Table struct {
	Title   string
	Columns []Column
	Len     int
	Row     func(int) Row
	Opens   bool // the row under the cursor has its second line even where the others have no room for theirs
	At      int  // the cursor; outside the rows there is none
}

// Column is a column of a table. One without a width or a share takes what the others leave: it has the names.
type Column struct {
	Head  string // only over what does not speak for itself
	Width int    // cells
	Share int    // or that part of the table: 4 is a quarter
	Right bool
	Bar   bool // it has the rows' bars
	Spare bool // it gives way where the names would have little room
}

// Row is a line of a table.
type Row struct {
	Cells []string
	Under string // a second line, where every row has room for one
	Bar   Bar
	Dim   bool // it may be passed over
}

// Listed is a table of rows that are all there.
func Listed(columns []Column, rows []Row, at int) Table {
	return Table{Columns: columns, Len: len(rows), Row: func(i int) Row { return rows[i] }, At: at}
}

// RowMark marks a row of a table, with how far it is below the cursor.
const RowMark = "row"

const cursorWidth = 2

// Draw draws at most f.H lines: the cursor's row is marked, and in sight.
func (t Table) Draw(f Frame) []string {
	if t.Len == 0 {
		return nil
	}
	widths, lines := t.widths(f.W), []string(nil)
	if t.Title != "" {
		lines = append(lines, "  "+f.Theme.Title.Render(t.Title))
	}
	if t.headed() {
		var heads Row
		for _, c := range t.Columns {
			heads.Cells = append(heads.Cells, c.Head)
		}
		lines = append(lines, f.Theme.Dim.Render("  "+t.cells(f, widths, heads)))
	}
	room := max(1, f.H-len(lines))
	under := t.roomy(room)
	if t.Opens && !under {
		room = max(1, room-1)
	}
	from := min(max(0, t.At-room/2), max(0, t.Len-room))
	var rows []Row
	for i := from; i < min(t.Len, from+room); i++ {
		rows = append(rows, t.Row(i))
	}
	t.tellApart(rows, widths)
	indent := strings.Repeat(" ", t.namesAt(widths))
	for i, r := range rows {
		cursor, style, second := "  ", f.Theme.Text, f.Theme.Dim
		drawn := t.cells(f, widths, r)
		if from+i == t.At {
			cursor, style, second, drawn = "▸ ", f.Theme.Selected, f.Theme.Selected.Bold(false), ansi.Strip(drawn)
		} else if r.Dim {
			style = f.Theme.Dim
		}
		if under && i > 0 && 3*t.Len-1 <= room {
			lines = append(lines, "")
		}
		mark := RowMark + " " + strconv.Itoa(from+i-t.At)
		if lines = append(lines, f.Mark(mark, Within(style, Fit(cursor+drawn, f.W)))); under || t.Opens && from+i == t.At {
			lines = append(lines, f.Mark(mark, second.Render(Fit(indent+r.Under, f.W))))
		}
	}
	return lines
}

func (t Table) headed() bool {
	return slices.ContainsFunc(t.Columns, func(c Column) bool { return c.Head != "" })
}

// more is how many lines it needs besides one for each row.
func (t Table) more() (n int) {
	for _, has := range []bool{t.Title != "", t.headed(), t.Opens} {
		if has && t.Len > 0 {
			n++
		}
	}
	return n
}

// Fitting is a column as wide as its widest cell in some rows.
func Fitting(rows []Row, at int) (c Column) {
	c.Width = 1
	for _, r := range rows {
		c.Width = max(c.Width, Width(r.Cells[at]))
	}
	return c
}

// roomy reports whether the rows have second lines, and room for them in so many.
func (t Table) roomy(room int) bool {
	for i := 0; i < t.Len && 2*t.Len <= room; i++ {
		if t.Row(i).Under != "" {
			return true
		}
	}
	return false
}

// names is the column that has them.
func (t Table) names() int {
	return slices.IndexFunc(t.Columns, func(c Column) bool { return c.Width == 0 && c.Share == 0 })
}

// gap is what stands after a column: little after a sign or a number.
func (t Table) gap(i int) int {
	if i < t.names() && t.Columns[i].Width <= 4 {
		return 1
	}
	return 2
}

// namesAt is where the names begin.
func (t Table) namesAt(widths []int) int {
	at := cursorWidth
	for i := range t.names() {
		at += widths[i] + t.gap(i)
	}
	return at
}

// widths shares w cells out. Spare columns get none, the last first, while the names have little room.
func (t Table) widths(w int) []int {
	const little = 28
	widths, free, left := make([]int, len(t.Columns)), 0, w-cursorWidth+1 // a cell stays free at the end
	for i, c := range t.Columns {
		if widths[i] = c.Width; c.Share > 0 {
			widths[i] = w / c.Share
		} else if c.Width == 0 {
			free++
		}
		left -= widths[i] + t.gap(i)
	}
	for i, c := range slices.Backward(t.Columns) {
		if c.Spare && left < little {
			left, widths[i] = left+widths[i]+t.gap(i), 0
		}
	}
	for i, c := range t.Columns {
		if c.Width == 0 && c.Share == 0 {
			widths[i] = max(1, left/free)
			left, free = left-widths[i], free-1
		}
	}
	return widths
}

func (t Table) cells(f Frame, widths []int, r Row) string {
	var b strings.Builder
	for i, c := range t.Columns {
		cell := ""
		if i < len(r.Cells) {
			cell = r.Cells[i]
		}
		switch {
		case widths[i] == 0:
			continue
		case c.Bar && r.Bar.Of > 0:
			b.WriteString(r.Bar.Draw(f, widths[i]))
		case c.Right:
			b.WriteString(FitRight(cell, widths[i]))
		default:
			b.WriteString(Fit(cell, widths[i]))
		}
		if i < len(t.Columns)-1 {
			b.WriteString(strings.Repeat(" ", t.gap(i)))
		}
	}
	return strings.TrimRight(b.String(), " ")
}

// tellApart cuts names that are too long so that they are told apart.
func (t Table) tellApart(rows []Row, widths []int) {
	at := t.names()
	if at < 0 || !slices.ContainsFunc(rows, func(r Row) bool { return t.cuts(r, widths) }) {
		return
	}
	var names []string
	for _, r := range rows {
		names = append(names, ansi.Strip(r.Cells[at]))
	}
	for i, short := range Distinguish(names, widths[at]) {
		if t.cuts(rows[i], widths) {
			rows[i].Cells = slices.Clone(rows[i].Cells)
			rows[i].Cells[at] = short
		}
	}
}

// cuts reports whether a row has no room for its name.
func (t Table) cuts(r Row, widths []int) bool {
	at := t.names()
	return at >= 0 && Width(Beginning(r.Cells[at], widths[at])) > widths[at]
}
