package minutes

import (
	"strings"

	"thuky/meeting/paper/document"
	"thuky/meeting/slice"
	"thuky/tui/internal/widget"
)

// A tableCell has everything that decides how a cell of a table is drawn.
type tableCell struct {
	text     string
	width    int
	align    document.Align
	isHeader bool
}

// columnWidths divides the width of f among columns in proportion to their
// relative widths, leaving space for the separators.
func columnWidths(f widget.Frame, columns []document.Column) []int {
	sum := 0
	for _, c := range columns {
		sum += c.Width
	}
	widths := make([]int, len(columns))
	available := f.W - 3*(len(columns)-1)
	for i, c := range columns {
		widths[i] = max(3, available*c.Width/max(1, sum))
	}
	return widths
}

// table returns the lines of table, with the text of its cells wrapped.
func (t typesetter) table(table document.Table) (out []string) {
	widths := columnWidths(t.Frame, table.Columns)
	rule := func(cross string) string {
		parts := make([]string, len(widths))
		for i := range widths {
			parts[i] = strings.Repeat("─", widths[i])
		}
		return t.Theme.Rule.Render(strings.Join(parts, "─"+cross+"─"))
	}

	separator := t.Theme.Rule.Render(" │ ")
	columns, parts := make([][]string, len(widths)), make([]string, len(widths))
	addRow := func(cells []string, isHeader bool, height int) {
		for i, text := range cells {
			columns[i] = t.cell(tableCell{text, widths[i], table.Columns[i].Align, isHeader})
			height = max(height, len(columns[i]))
		}
		for y := range height {
			for i, lines := range columns[:len(cells)] {
				if y < len(lines) {
					parts[i] = lines[y]
				} else {
					parts[i] = strings.Repeat(" ", widths[i])
				}
			}
			out = append(out, strings.Join(parts[:len(cells)], separator))
		}
	}

	if table.Caption != "" {
		out = widget.Center([]string{t.Theme.Strong.Render(table.Caption)}, t.W)
	}
	out = append(out, rule("┬"))
	if !table.NoHeader {
		addRow(slice.Map(table.Columns, func(c document.Column) string { return c.Title }), true, 1)
		out = append(out, rule("┼"))
	}
	for _, row := range table.Rows {
		addRow(row, false, max(1, int(table.Tall)))
	}
	return append(out, rule("┴"))
}

// cell returns the lines of c, each with the width of c. The caller must not modify them.
func (t typesetter) cell(c tableCell) []string {
	if lines, ok := t.drawnCells[c]; ok {
		return lines
	}

	style := t.Theme.Text
	if c.isHeader {
		style = t.Theme.Strong
	}
	lines := widget.Wrap(c.text, c.width)
	for i, s := range lines {
		switch c.align {
		case document.Right:
			s = widget.FitRight(s, c.width)
		case document.Center:
			s = widget.Fit(strings.Repeat(" ", max(0, (c.width-widget.Width(s))/2))+s, c.width)
		default:
			s = widget.Fit(s, c.width)
		}

		if strings.TrimSpace(s) != "" { // blanks look the same in any style
			s = style.Render(s)
		}
		lines[i] = s
	}

	t.drawnCells[c] = lines
	return lines
}
