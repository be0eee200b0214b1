package widget

import (
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"
)

// markdownColumnGap precedes each column of a table in the handbook.
const markdownColumnGap = "  "

// drawMarkdownTable draws the lines of a table, with a dim header.
func drawMarkdownTable(f Frame, lines []string) []string {
	cells := markdownCells(f, lines)
	draw := drawMarkdownColumns
	if len(cells[0]) == 2 {
		draw = drawMarkdownPairs
	}

	rows := draw(cells, f.W)
	for i, line := range rows[0] {
		rows[0][i] = f.Theme.Dim.Render(ansi.Strip(line))
	}
	return slices.Concat(rows...)
}

// markdownCells returns the styled cells of a table. Every row has as many as the header.
func markdownCells(f Frame, lines []string) (cells [][]string) {
	split := func(line string) []string { return strings.Split(strings.Trim(line, "|"), "|") }
	for i, line := range lines {
		if i == 1 { // the separator below the header
			continue
		}

		row := make([]string, len(split(lines[0])))
		copy(row, split(line))
		for column, cell := range row {
			row[column] = styleInlineMarkup(f, strings.TrimSpace(cell))
		}
		cells = append(cells, row)
	}
	return cells
}

// drawMarkdownPairs returns the lines of each row of a table with two columns. The second column takes
// the width that the first leaves. A first cell that is too wide gets its own line.
func drawMarkdownPairs(cells [][]string, width int) (rows [][]string) {
	leftWidth := 0
	for _, row := range cells {
		leftWidth = min(max(leftWidth, Width(row[0])), width/2)
	}

	for _, row := range cells {
		var lines []string
		left := row[0]
		if Width(left) > leftWidth {
			lines, left = wrapMarkdown(markdownColumnGap, withBreakableSpaces(left), width), ""
		}
		prefix := markdownColumnGap + Fit(left, leftWidth) + markdownColumnGap
		rows = append(rows, append(lines, wrapMarkdown(prefix, row[1], width)...))
	}
	return rows
}

// drawMarkdownColumns returns the lines of each row of a table whose cells wrap within their columns. If
// any row below the header wraps, blank lines divide those rows.
func drawMarkdownColumns(cells [][]string, width int) (rows [][]string) {
	widths := markdownColumnWidths(cells, width)
	for _, row := range cells {
		rows = append(rows, drawMarkdownRow(row, widths))
	}

	if slices.ContainsFunc(rows[1:], func(lines []string) bool { return len(lines) > 1 }) {
		for i := 1; i < len(rows)-1; i++ {
			rows[i] = append(rows[i], "")
		}
	}
	return rows
}

// drawMarkdownRow draws the cells of row side by side, in columns of the given widths.
func drawMarkdownRow(row []string, widths []int) (lines []string) {
	left := 0
	for column, cell := range row {
		left += len(markdownColumnGap)
		for i, part := range Wrap(withBreakableSpaces(cell), widths[column]) {
			if i == len(lines) {
				lines = append(lines, "")
			}
			lines[i] = Fit(lines[i], left) + part
		}
		left += widths[column]
	}
	return lines
}

// markdownColumnWidths shares width evenly among the columns of cells. Each column gets space for its
// longest word before any gets space for its longest cell.
func markdownColumnWidths(cells [][]string, width int) []int {
	n := len(cells[0])
	longestWord, longestCell := make([]int, n), make([]int, n)
	for _, row := range cells {
		for column, cell := range row {
			longestCell[column] = max(longestCell[column], Width(cell))
			for word := range strings.FieldsSeq(cell) {
				longestWord[column] = max(longestWord[column], Width(word))
			}
		}
	}

	widths, spare := make([]int, n), width-n*len(markdownColumnGap)
	for _, wanted := range [][]int{longestWord, longestCell} {
		for level := range slices.Max(wanted) {
			for column := range widths {
				if spare > 0 && widths[column] == level && level < wanted[column] {
					widths[column]++
					spare--
				}
			}
		}
	}
	return widths
}

// withBreakableSpaces returns s with code spans that may wrap.
func withBreakableSpaces(s string) string { return strings.ReplaceAll(s, "\u00a0", " ") }
