package widget

import (
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"
)

// minWrapWidth is the least width in cells to which a table wraps text.
const minWrapWidth = 8

// A tableLayout says which rows of a Table are visible in a frame, and how much
// space each column and row gets.
type tableLayout struct {
	widths []int // of each column; 0 for a hidden one
	from   int   // index of the first visible row
	rows   []wrappedRow
	spaced bool // blank lines separate the rows

	barsBelow       bool // each row has a line for its bar
	secondLineWidth int
}

// A wrappedRow is a Row whose cells are broken into lines.
type wrappedRow struct {
	Row
	cells     [][]string // the lines of each cell
	height    int        // number of lines that show cells
	below     []string   // the wrapped SecondLine, or nil if it is not shown
	nameIsCut bool
}

// layOut chooses the layout of t in f. Spare lines go first to the rows' second
// lines, then to cells that wrap, and last to blank lines between the rows.
func (t Table) layOut(f Frame) (l tableLayout) {
	if t.Len == 0 {
		return l
	}

	height := max(1, f.H-t.headingLines())
	if i := slices.IndexFunc(t.Columns, func(c Column) bool { return c.Bar }); i >= 0 && 2*t.Len <= height {
		t.Columns = slices.Clone(t.Columns)
		t.Columns[i].hidden, l.barsBelow, height = true, true, height-t.Len
	}

	secondLines := t.showsSecondLines(f.W, height)
	expanded := t.ExpandCursorRow && !secondLines
	if expanded {
		height = max(1, height-1)
	}

	l.from = min(max(0, t.Cursor-height/2), max(0, t.Len-height))
	visible := t.buildRows(l.from, height)
	measured := visible
	if len(visible) < t.Len && t.Len <= maxMeasuredRows {
		measured = t.buildRows(0, t.Len)
	}
	l.widths = t.columnWidths(f.W, t.contentWidths(measured, f.W))
	t.widenForWords(l.widths, measured)

	spare := height - len(visible)
	if i := t.columnToGiveWay(measured, l.widths, spare); i >= 0 {
		t.Columns = slices.Clone(t.Columns)
		t.Columns[i].hidden = true
		return t.layOut(f)
	}

	for i, r := range visible {
		row := t.wrapRow(r, l.widths, 1+height-len(visible))
		if secondLines && r.SecondLine != "" {
			row.below, spare = []string{r.SecondLine}, spare-1
		} else if expanded && l.from+i == t.Cursor {
			row.below = []string{r.SecondLine}
		}
		l.rows = append(l.rows, row)
	}

	l.secondLineWidth = f.W - t.nameOffset(l.widths)
	spare = l.wrapSecondLines(l.secondLineWidth, l.growRows(spare))
	l.spaced = secondLines && spare >= t.Len-1
	l.truncateNames(t.nameColumn())
	return l
}

// columnToGiveWay returns the index of a column to hide because several names in rows
// would be cut, even with the spare lines, or -1. Only bars, or a column that the second
// lines repeat, give way. For the latter, one cut name is not enough, because selecting a
// row shows its name.
func (t Table) columnToGiveWay(rows []Row, widths []int, spare int) int {
	column := slices.IndexFunc(t.Columns, func(c Column) bool { return c.SameAsSecondLine || c.Bar })
	if column < 0 || widths[column] == 0 || t.nameColumn() < 0 {
		return -1
	}
	names, long := t.nameColumn(), 0
	for _, r := range rows {
		if Width(r.Cells[names]) > widths[names] {
			long++
		}
	}
	if long-spare > 1 || (long > 0 && t.Columns[column].Bar) {
		return column
	}
	return -1
}

// showsSecondLines reports whether to draw the rows' second lines in a table of
// w cells. Some row must have one, no visible column may repeat it, and the
// height must be enough for every row to have one.
func (t Table) showsSecondLines(w, height int) bool {
	widths, _ := t.usualWidths(w)
	for i, c := range t.Columns {
		if c.SameAsSecondLine && widths[i] > 0 {
			return false
		}
	}
	for i := 0; i < t.Len && 2*t.Len <= height; i++ {
		if t.Row(i).SecondLine != "" {
			return true
		}
	}
	return false
}

// buildRows returns at most n rows, starting with the row at index from.
func (t Table) buildRows(from, n int) (rows []Row) {
	for i := from; i < min(t.Len, from+n); i++ {
		rows = append(rows, t.Row(i))
	}
	return rows
}

// wrapRow breaks each cell of r that is too wide into lines, if the row may have
// more than one. It does not break numbers, or text in a very narrow column.
func (t Table) wrapRow(r Row, widths []int, maxLines int) wrappedRow {
	wrapped := wrappedRow{Row: r, cells: make([][]string, len(t.Columns)), height: 1}
	for i, c := range t.Columns {
		cell := ""
		if i < len(r.Cells) {
			cell = RoughTruncate(r.Cells[i], maxLines*widths[i])
		}
		wrapped.cells[i] = []string{cell}
		if maxLines > 1 && !c.AlignRight && widths[i] >= minWrapWidth && Width(cell) > widths[i] {
			wrapped.cells[i] = wrapCell(cell, widths[i])
		}
	}
	return wrapped
}

// wrapCell wraps styled text to w cells. Every line has the indent of the first,
// and a style that is open at the end of a line resumes on the next.
func wrapCell(cell string, w int) []string {
	words := strings.TrimLeft(cell, " ")
	margin := min(len(cell)-len(words), w/2)
	lines, open := Wrap(words, w-margin), ""
	for i, line := range lines {
		lines[i] = open + line
		open = openStyles(lines[i])
		if open != "" {
			lines[i] += ansi.ResetStyle
		}
	}
	return Indent(lines, margin)
}

// openStyles returns the style sequences that still apply at the end of line.
func openStyles(line string) (open string) {
	for i := range len(line) {
		if sequence := line[i : i+styleSequenceLen(line[i:])]; sequence == ansi.ResetStyle {
			open = ""
		} else {
			open += sequence
		}
	}
	return open
}

// growRows deals spare lines, one at a time, to the rows that need more, so
// that one long row cannot take them all. It returns the number left over.
func (l tableLayout) growRows(spare int) int {
	for grew := true; grew; {
		grew = false
		for i := range l.rows {
			r := &l.rows[i]
			hasMore := slices.ContainsFunc(r.cells, func(lines []string) bool { return len(lines) > r.height })
			if hasMore && spare > 0 {
				r.height, spare, grew = r.height+1, spare-1, true
			}
		}
	}
	for _, r := range l.rows {
		r.joinHiddenLines()
	}
	return spare
}

// wrapSecondLines wraps each second line that is wider than w cells, if there
// are enough spare lines for all of it. It returns the number left over.
func (l tableLayout) wrapSecondLines(w, spare int) int {
	for i, r := range l.rows {
		if spare == 0 || r.below == nil || w < minWrapWidth || Width(r.SecondLine) <= w {
			continue
		}
		if lines := wrapCell(r.SecondLine, w); len(lines)-1 <= spare {
			l.rows[i].below, spare = lines, spare-(len(lines)-1)
		}
	}
	return spare
}

// joinHiddenLines moves the text for which a cell has no line to the end of its
// last line, so that truncating this line marks the cut.
func (r wrappedRow) joinHiddenLines() {
	for i, lines := range r.cells {
		if len(lines) <= r.height {
			continue
		}
		last := lines[r.height-1]
		for _, hidden := range lines[r.height:] {
			last += " " + strings.TrimLeft(hidden, " ")
		}
		r.cells[i] = append(lines[:r.height-1], last)
	}
}

// truncateNames shortens the names in the given column that still do not fit, so
// that different names look different. It does nothing if column is negative.
func (l tableLayout) truncateNames(column int) {
	if column < 0 {
		return
	}
	lastLine := func(r wrappedRow) *string { return &r.cells[column][len(r.cells[column])-1] }
	isCut := func(r wrappedRow) bool { return Width(*lastLine(r)) > l.widths[column] }
	if !slices.ContainsFunc(l.rows, isCut) {
		return
	}
	var ends []string
	for _, r := range l.rows {
		ends = append(ends, ansi.Strip(*lastLine(r)))
	}
	for i, short := range TruncateDistinct(ends, l.widths[column]) {
		if isCut(l.rows[i]) {
			*lastLine(l.rows[i]), l.rows[i].nameIsCut = short, true
		}
	}
}

// cutsName reports whether the row of the table with the given index is visible
// and has a truncated name.
func (l tableLayout) cutsName(index int) bool {
	index -= l.from
	return index >= 0 && index < len(l.rows) && l.rows[index].nameIsCut
}

// showsInFull reports whether the row of the table with the given index is visible,
// with all of the given part.
func (l tableLayout) showsInFull(index int, part RowPart) bool {
	index -= l.from
	if index < 0 || index >= len(l.rows) {
		return false
	}
	r := l.rows[index]
	switch part {
	case RowNamePart:
		return !r.nameIsCut
	case SecondLinePart:
		return len(r.below) > 1 || (r.below != nil && Width(r.SecondLine) <= l.secondLineWidth)
	}
	return false
}

// line returns line y of r as a row of its own. Only the first line has the bar.
func (r wrappedRow) line(y int) Row {
	line := Row{Cells: make([]string, len(r.cells))}
	if y == 0 {
		line.Bar = r.Bar
	}
	for i, lines := range r.cells {
		if y < len(lines) {
			line.Cells[i] = lines[y]
		}
	}
	return line
}
