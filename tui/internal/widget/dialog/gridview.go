package dialog

import (
	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/markup"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Column widths, in terminal cells.
const (
	gridLabelWidth     = 26
	gridColumnWidth    = 8
	minGridColumnWidth = 6
)

// View implements [Dialog]. It scrolls to keep the cursor's cell visible and
// names its row and column below the table.
func (g *Grid) View(f widget.Frame) (string, *tea.Cursor) {
	sumWidth := 0
	if g.spec.Sum != nil {
		sumWidth = gridColumnWidth + 1
	}
	fixedWidth := 2 + sumWidth + 4 // with the cursor's mark and the border
	columnWidth := g.columnWidth(f.W - fixedWidth)
	otherWidth := fixedWidth + (columnWidth+1)*len(g.spec.Cols)
	labelWidth := g.labelWidth(f.W, otherWidth)
	visibleCols := max(1, (f.W-labelWidth-fixedWidth)/(columnWidth+1))
	left := min(max(0, g.col-visibleCols/2), max(0, len(g.spec.Cols)-visibleCols))
	right := min(left+visibleCols, len(g.spec.Cols))

	header := widget.Fit("", labelWidth+2)
	for j := left; j < right; j++ {
		name := widget.FitRight(g.spec.Cols[j].ShortName, columnWidth)
		if j == g.col {
			header += " " + f.Theme.Strong.Render(name)
		} else {
			header += " " + f.Theme.Dim.Render(name)
		}
	}
	if sumWidth > 0 {
		header += " " + f.Theme.Title.Render(widget.FitRight(f.T(g.spec.SumHeading), gridColumnWidth))
	}
	footer := g.footerLines(f)
	height := max(1, f.H-2-1-len(footer))
	from := min(max(0, g.row-height/2), max(0, len(g.spec.Rows)-height))
	lines := []string{header}
	var names []string
	for _, r := range g.spec.Rows[from:min(from+height, len(g.spec.Rows))] {
		names = append(names, r.Name)
	}
	for i, name := range widget.TruncateDistinct(names, labelWidth) {
		lines = append(lines, g.drawRow(f, from+i, widget.Fit(name, labelWidth), left, right, columnWidth))
	}
	cursor := g.editorCursor(labelWidth, columnWidth, g.col-left, g.row-from)
	return widget.Box(f.WithSize(f.W, len(lines)+len(footer)+2), g.title, append(lines, footer...)), cursor
}

// labelWidth returns the width of the rows' names in a window of w cells, of
// which the rest of the grid needs otherWidth. Long names take any spare cells.
func (g *Grid) labelWidth(w, otherWidth int) int {
	usual := min(gridLabelWidth, max(8, w/3))
	return min(max(usual, g.longestName()), max(usual, w/4, w-otherWidth))
}

// longestName returns the width of the longest name of a row.
func (g *Grid) longestName() (width int) {
	for _, r := range g.spec.Rows {
		width = max(width, widget.Width(r.Name))
	}
	return width
}

// columnWidth returns the width of each column, if the columns and the rows' names
// share w cells. The columns give up the cells that they do not use to long names.
func (g *Grid) columnWidth(w int) int {
	needed := minGridColumnWidth
	for j, column := range g.spec.Cols {
		needed = max(needed, widget.Width(column.ShortName))
		for _, row := range g.cells {
			needed = max(needed, widget.Width(row[j]))
		}
	}
	return min(gridColumnWidth, max(needed, (w-g.longestName())/max(1, len(g.spec.Cols))-1))
}

// drawRow draws row i of the grid: its name, its visible cells and optionally
// its sum. The visible columns are the half-open range [left, right).
func (g *Grid) drawRow(f widget.Frame, i int, name string, left, right, columnWidth int) string {
	mark, style := "  ", f.Theme.Text
	if i == g.row {
		mark, style = "▸ ", f.Theme.Strong
	}
	line := style.Render(mark + name)
	for j := left; j < right; j++ {
		value, style := g.cells[i][j], f.Theme.Text
		if value == "" {
			value, style = "·", f.Theme.Dim
		}
		if i == g.row && j == g.col {
			style = f.Theme.Selected
			if g.editor != nil {
				typed := g.editor.value()
				if f.HidesNotes && markup.HasNote(typed) {
					typed = hiddenNote
				}
				value = ansi.TruncateLeft(typed, max(0, widget.Width(typed)-columnWidth+1), "") + " "
			}
		}
		line += " " + f.Clickable(ClickTarget(i, j), style.Render(widget.FitRight(value, columnWidth)))
	}
	if g.spec.Sum != nil {
		line += " " + f.Theme.Title.Render(widget.FitRight(g.spec.Sum(i, g.cells[i]), gridColumnWidth))
	}
	return line
}

// editorCursor returns the terminal cursor at the end of the value being typed,
// which is where an input method opens its window. It returns nil if no cell is
// being edited.
func (g *Grid) editorCursor(labelWidth, columnWidth, column, line int) *tea.Cursor {
	if g.editor == nil {
		return nil
	}
	return tea.NewCursor(2+labelWidth+2+(column+1)*(columnWidth+1)-1, line+2)
}

// footerLines returns the names of the cursor's row and column, followed by any
// error or prompt.
func (g *Grid) footerLines(f widget.Frame) []string {
	position := g.spec.Rows[g.row].Name + " · " + g.spec.Cols[g.col].Name
	footer := append([]string{""}, widget.StyleLines(f.Theme.Title, widget.Wrap(position, f.W-4))...)
	if g.errText != "" {
		footer = append(footer, widget.StyleLines(f.Theme.Bad, widget.WrapHanging("! ", g.errText, f.W-4))...)
	}
	if g.cancelPending {
		footer = append(footer, f.Theme.Warn.Render(f.T(text.FormLeave)))
	}
	return footer
}

// Keys implements [Dialog].
func (g *Grid) Keys() (next Key, all []Key) {
	next = Key{Name: "ctrl+s", Description: text.KeySave}
	if g.enterHasEffect() {
		all = []Key{{Name: "enter", Description: text.Down.Label}}
	}
	return next, append(all, []Key{
		CancelKey,
		next,
		{Name: "tab", Description: text.KeyRight},
		{Name: "ctrl+v", Description: text.KeyPaste},
		{Name: "delete", Description: text.KeyEmpty},
	}...)
}

// enterHasEffect reports whether Enter would end a value or move to another cell.
func (g *Grid) enterHasEffect() bool {
	isLastCell := g.row == len(g.spec.Rows)-1 && g.col == len(g.spec.Cols)-1
	return g.editor != nil || !isLastCell || g.startCol < g.col
}
