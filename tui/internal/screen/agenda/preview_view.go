package agenda

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/agendatext"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/sheetview"
	"thuky/tui/internal/widget/theme"
)

// A previewColumn is a column that follows the text of the items.
type previewColumn struct {
	label    lang.Text
	maxWidth int
	minText  int // the column appears only if it leaves this width for the text
	cell     func(item int) string
}

// View implements [dialog.Dialog]. It draws each line after its role, and then
// the selected line as it was written.
func (p *preview) View(f widget.Frame) (string, *tea.Cursor) {
	const roleWidth = 11
	inner := sheetview.Inner(f)
	label := func(t lang.Text) sheetview.Cell { return sheetview.Cell{Text: f.T(t), Style: f.Theme.Key} }
	sheet := sheetview.Sheet{
		Title: f.T(text.AgendaPasteTitle), Notes: []string{f.T(text.AgendaPasteHint)},
		Widths: []int{roleWidth, inner.W - sheetview.Margin - roleWidth - sheetview.Gap},
		Labels: []sheetview.Cell{label(text.AgendaRoleColumn), label(text.AgendaTextColumn)},
		Len:    len(p.lines), Cursor: p.cursor, Footer: p.footerLines(inner),
	}
	var columns []previewColumn
	for _, c := range p.columns(f) {
		width := 0
		for i := range p.agenda.Items {
			width = max(width, widget.Width(c.cell(i)))
		}
		isEmpty := width == 0
		width = min(max(width, widget.Width(f.T(c.label))), c.maxWidth)
		if isEmpty || sheet.Widths[1]-width-sheetview.Gap < c.minText {
			continue
		}
		sheet.Widths[1] -= width + sheetview.Gap
		sheet.Widths, sheet.Labels = append(sheet.Widths, width), append(sheet.Labels, label(c.label))
		columns = append(columns, c)
	}
	sheet.Row = func(index int) (int, []sheetview.Cell) { return p.lines[index].Number, p.cells(f, index, columns) }
	return sheet.Draw(f), nil
}

// columns returns the columns that can follow the text of the items.
func (p *preview) columns(f widget.Frame) []previewColumn {
	items := p.agenda.Items
	return []previewColumn{
		{text.AgendaLeadColumn, max(12, f.W/8), 20, func(i int) string { return items[i].Lead }},
		{text.AgendaMinutesColumn, 9, 20, func(i int) string {
			if items[i].Minutes == 0 {
				return ""
			}
			return f.T(text.Minutes, items[i].Minutes)
		}},
		{text.AgendaTypeColumn, max(12, f.W/8), 28, func(i int) string { return p.typeName(f, i) }},
		{text.AgendaSourceColumn, f.W / 4, 50, func(i int) string {
			if source := p.lines[items[i].Line].Source; source != ItemHeading(items[i]) {
				return source
			}
			return ""
		}},
	}
}

// typeName returns the type of the item with the given index, or "" for an ordinary item.
func (p *preview) typeName(f widget.Frame, item int) string {
	if p.types[item] == meeting.Other {
		return ""
	}
	return f.T(p.types[item].Name())
}

// itemAt returns the index of the item that the line belongs to or follows, or
// -1 if there is none.
func (p *preview) itemAt(line int) int {
	next, _ := slices.BinarySearchFunc(p.agenda.Items, line+1, func(it agendatext.Item, line int) int {
		return it.Line - line
	})
	return next - 1
}

// cells returns the row for the line with the given index.
func (p *preview) cells(f widget.Frame, index int, columns []previewColumn) []sheetview.Cell {
	line, item := p.lines[index], p.itemAt(index)
	role, style, mark := f.Theme.Key, f.Theme.Text, "  "
	if line.Role == agendatext.LeftOut || line.Role == agendatext.AsColumns {
		role, style = f.Theme.Dim, f.Theme.Dim
	}
	if line.Doubt != agendatext.NoDoubt {
		role, mark = f.Theme.Warn, "? "
	}
	if first, last := p.selection(); index >= first && index <= last {
		role, style = f.Theme.Selected, style.Underline(true)
	}
	cells := []sheetview.Cell{{Text: mark + f.T(text.AgendaRole(line)), Style: role}, {Text: line.Source, Style: style}}
	switch line.Role {
	case agendatext.AsText:
		cells[1].Text = strings.Repeat("  ", p.agenda.Items[item].Level) + "¶ " + line.Source
	case agendatext.AsItem:
		cells[1].Text = strings.Repeat("  ", line.Level-1) + ItemHeading(p.agenda.Items[item])
		for _, c := range columns {
			cells = append(cells, sheetview.Cell{Text: c.cell(item), Style: style})
		}
	}
	return cells
}

// ItemHeading returns the label and name of an item that was read, and then the
// text that its own row adds.
func ItemHeading(it agendatext.Item) string {
	return strings.Join(append([]string{name.Normalize(it.Label + " " + it.Name)}, it.Text[:it.RowText]...), " ¶ ")
}

// footerLines returns the lines below the rows. They quote the selected line,
// give any warning, count the roles, and list the keys that change a role.
func (p *preview) footerLines(f widget.Frame) (footer []string) {
	add := func(style theme.Style, s string, maxLines int) {
		if s != "" {
			footer = append(footer, widget.StyleLines(style, widget.FirstLines(s, f.W, maxLines))...)
		}
	}
	line, prefix := p.lines[p.cursor], text.AgendaLineIs
	about, remark := f.T(text.AgendaLine, line.Number, line.Source), ""
	if line.Role == agendatext.AsItem && p.typeName(f, p.itemAt(p.cursor)) != "" {
		remark = f.T(text.AgendaItemType, p.typeName(f, p.itemAt(p.cursor)))
	}
	if first, last := p.selection(); last > first {
		about, prefix = f.T(text.AgendaSelected, last-first+1), text.AgendaLinesAre
	}
	add(f.Theme.Text, about, 2)
	if line.Doubt != agendatext.NoDoubt {
		add(f.Theme.Warn, "? "+f.T(text.AgendaDoubt[line.Doubt]), 2)
	} else {
		add(f.Theme.Dim, remark, 1)
	}
	const steadyHeight = 3 // so that the rows stay in place as the cursor moves
	footer = append(footer, make([]string, max(0, steadyHeight-len(footer)))...)
	add(f.Theme.Strong, text.AgendaTally(f, p.lines), 2)
	add(f.Theme.Warn, p.dropped[f.Lang], 2)
	if p.err != nil {
		add(f.Theme.Bad, "! "+text.Explain(f, p.err), 3)
	}
	var hints []string
	for _, hint := range text.AgendaRoleHints {
		hints = append(hints, f.T(hint))
	}
	return append(footer, sheetview.KeyHints(f, f.T(prefix), hints)...)
}
