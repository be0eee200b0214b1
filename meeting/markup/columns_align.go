package markup

import (
	"slices"
	"strings"
	"unicode"
)

// This file decides which column each cell of a spaced row belongs to.

// A tab reaches the next multiple of one of these widths, depending on the editor.
const usualTabWidth, narrowTabWidth = 8, 4

// alignRows arranges the cells of rows in columns. fit is the evidence for that
// arrangement, and doubtful has the indexes of the rows that depend on it. The
// cells of a short row are placed only if every way of reading its tabs and spaces
// that fits the table gives the same columns.
func alignRows(rows []spacedRow) (grid [][]string, fit Fit, doubtful []int) {
	if grid := spreadsheetGrid(rows); grid != nil {
		return grid, FitByCount, nil
	}

	inOrder, short := cellsInOrder(rows)
	width, figures := len(inOrder[0]), 0
	for _, row := range inOrder {
		if slices.ContainsFunc(row[1:], isFigure) {
			figures++
		}
	}

	seen := cellsByPosition(rows, usualTabWidth)
	if short == nil {
		// Without headings, receipts and payments may differ only in their position.
		hasFigureInEachRow := width >= 2 && figures == len(rows) && inOrder[0][0] != ""
		if hasFigureInEachRow && seen != nil && len(seen[0]) > width {
			return seen, FitByPosition, []int{0}
		}
		return inOrder, FitByCount, nil
	}

	counted := cellsByTabs(rows, width)
	if !slices.ContainsFunc(rows, spacedRow.skipsCell) { // one tab may have passed several columns
		counted = nil
	}
	readings := slices.DeleteFunc([][][]string{counted, seen, cellsByPosition(rows, narrowTabWidth)},
		func(reading [][]string) bool { return reading == nil || len(reading[0]) != width })
	differs := func(other [][]string) bool { return !slices.EqualFunc(readings[0], other, slices.Equal) }
	if len(readings) == 0 || slices.ContainsFunc(readings, differs) {
		return inOrder, NoFit, short
	}
	return readings[0], FitByPosition, short
}

// spreadsheetGrid returns the cells of rows if each has the same number of tabs and no other
// gaps, without the empty columns. An empty cell after the first column may be a tab that only
// lines a figure up, so it returns nil for that, unless a row ends with a tab, as in a spreadsheet.
func spreadsheetGrid(rows []spacedRow) [][]string {
	var grid [][]string
	endsWithTab := false
	for _, r := range rows {
		cells := r.cellsBetweenTabs(r.line)
		if cells == nil || (grid != nil && len(cells) != len(grid[0])) {
			return nil
		}
		grid, endsWithTab = append(grid, cells), endsWithTab || cells[len(cells)-1] == ""
	}
	filled := make([][]string, len(grid))
	for column := range grid[0] {
		if slices.ContainsFunc(grid, func(row []string) bool { return row[column] != "" }) {
			for i, row := range grid {
				filled[i] = append(filled[i], row[column])
			}
		}
	}
	hasHole := func(row []string) bool { return slices.Contains(row[1:], "") }
	if slices.ContainsFunc(filled, hasHole) && (!endsWithTab || hasHole(grid[0])) {
		return nil
	}
	return filled
}

// cellsInOrder returns the cells of each row from the left, and the indexes of the rows that
// this leaves short. Totals and headings that have no label start in the second column.
func cellsInOrder(rows []spacedRow) (grid [][]string, short []int) {
	isWords := func(cell string) bool { return !number().MatchString(cell) }
	hasLabels := slices.ContainsFunc(rows, func(r spacedRow) bool { return isWords(r.cells[0]) })
	widest := slices.MaxFunc(rows, func(a, b spacedRow) int { return len(a.cells) - len(b.cells) })
	width := 0
	for i, r := range rows {
		isNearlyAsIndented := func(other spacedRow) bool {
			return isWords(other.cells[0]) && other.indent()+usualTabWidth > r.indent()
		}
		isTotal := !slices.ContainsFunc(r.cells, isWords) && (r.indent() > 0 || len(r.cells) < len(widest.cells))
		isHeading := i == 0 && len(rows) > 1 && r.indent() > 0 && !slices.ContainsFunc(rows[1:], isNearlyAsIndented)
		cells := r.cells
		if hasLabels && (isTotal || isHeading) {
			cells = append([]string{""}, cells...)
		}
		grid, width = append(grid, cells), max(width, len(cells))
	}
	for i, cells := range grid {
		if len(cells) < width {
			grid[i], short = slices.Concat(cells, make([]string, width-len(cells))), append(short, i)
		}
	}
	return grid, short
}

// cellsByTabs returns the cells of rows if each tab starts a column. It returns nil if a row
// has other gaps, or too many tabs for the given number of columns.
func cellsByTabs(rows []spacedRow, width int) (grid [][]string) {
	for _, r := range rows {
		cells := r.cellsBetweenTabs(strings.TrimRight(r.line, " \t"))
		if cells == nil || len(cells) > width {
			return nil
		}
		grid = append(grid, append(cells, make([]string, width-len(cells))...))
	}
	return grid
}

// cellsByPosition returns the cells of rows as an editor with the given width of tabs shows
// them. Cells that overlap form a column. It returns nil if the columns run into each other, or if a
// tab leads into the middle of one.
func cellsByPosition(rows []spacedRow, tabWidth int) [][]string {
	var all, columns []extent
	positions, narrowestGap := make([][]extent, len(rows)), 2
	for i, r := range rows {
		positions[i] = r.positions(tabWidth)
		all = append(all, positions[i]...)
		if strings.Contains(r.line, "\t") {
			narrowestGap = 1
		}
	}

	slices.SortFunc(all, func(a, b extent) int { return a.from - b.from })
	for _, cell := range all {
		switch last := len(columns) - 1; {
		case last >= 0 && cell.from < columns[last].to:
			columns[last].to = max(columns[last].to, cell.to)
		case last >= 0 && cell.from < columns[last].to+narrowestGap, len(columns) == maxSpacedColumns:
			return nil
		default:
			columns = append(columns, cell)
		}
	}

	grid := make([][]string, len(rows))
	for i, r := range rows {
		grid[i] = make([]string, len(columns))
		for j, cell := range positions[i] {
			column := slices.IndexFunc(columns, func(c extent) bool { return cell.from < c.to })
			followsTab := strings.HasSuffix(r.line[:r.offsets[j].from], "\t")
			if grid[i][column] != "" || (followsTab && column > 0 && cell.from != columns[column].from) {
				return nil
			}
			grid[i][column] = r.cells[j]
		}
	}
	return grid
}

// positions returns the extent of each cell, in characters, with the given width of tabs.
func (r spacedRow) positions(tabWidth int) (cells []extent) {
	position, measured := 0, 0
	advance := func(to int) int {
		for _, c := range r.line[measured:to] {
			switch {
			case c == '\t':
				position += tabWidth - position%tabWidth
			case !unicode.Is(unicode.Mn, c):
				position++
			}
		}
		measured = to
		return position
	}
	for _, offset := range r.offsets {
		from := advance(offset.from)
		cells = append(cells, extent{from, max(from+1, advance(offset.to))})
	}
	return cells
}

// skipsCell reports whether the row has two tabs together between its cells.
func (r spacedRow) skipsCell() bool { return strings.Contains(strings.TrimSpace(r.line), "\t\t") }

// cellsBetweenTabs splits line, which is that of the row, at every tab. It returns nil unless
// that gives the row's cells, apart from empty ones.
func (r spacedRow) cellsBetweenTabs(line string) []string {
	cells := strings.Split(line, "\t")
	for i, cell := range cells {
		cells[i] = strings.Join(strings.Fields(cell), " ")
	}
	if len(cells) < 2 || !slices.Equal(filledCells(cells), r.cells) {
		return nil
	}
	return cells
}

func filledCells(cells []string) []string {
	return slices.DeleteFunc(slices.Clone(cells), func(cell string) bool { return cell == "" })
}
