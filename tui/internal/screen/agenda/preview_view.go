package agenda

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/agendatext"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/screen/motions"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/sheetview"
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
	sheet := p.Sheet(f, len(p.lines))
	sheet.Title, sheet.Notes = f.T(text.AgendaPasteTitle), []string{f.T(text.AgendaPasteHint)}
	if p.isNew {
		sheet.Title = f.T(text.AgendaBoxTitle)
	}
	sheet.Footer = p.footer(f)
	var columns []previewColumn
	textWidth := sheet.Widths[1] // of a row without further columns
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
		sheet.AddColumn(f, c.label, width)
		columns = append(columns, c)
	}
	rows := p.rows()
	sheet.Len, sheet.Cursor = len(rows), p.cursorIn(rows)
	sheet.Row = func(index int) (int, []sheetview.Cell) {
		r := rows[index]
		if r.business.Part != "" {
			return 0, p.businessCells(f, r, index == sheet.Cursor, textWidth)
		}
		return p.lines[r.line].Number, p.cells(f, r.line, columns)
	}
	return sheet.Draw(f), nil
}

// footer returns the lines below the rows. They offer the roles only while the cursor is on a line.
func (p *preview) footer(f widget.Frame) []string {
	line, summary := p.describe(f, p.Cursor), sheetview.Summary{
		Counts:  ui.JoinParts(text.AgendaTally(f, p.lines, p.agenda.DetailLines), text.AgendaTextNotice(f, p.lines)),
		Warning: p.warning(f), Err: p.err, Hints: text.AgendaRoleHints,
	}
	if p.onRow > 0 {
		line.Doubt, line.Remark, summary.Hints = "", "", nil
	}
	b := p.selectedRow()
	switch _, isProposed := p.plan.proposed[b.Offer]; {
	case isTypeRow(b):
		line.Remark = f.T(text.TypeRowHints[b.Part])
	case p.asksForSeats(b) && isProposed:
		line.Remark = f.T(text.ProposedSeatsHint)
	case p.asksForSeats(b):
		line.Remark = f.T(text.SeatsRowHint)
	}
	return p.Footer(f, line, summary)
}

// businessCells returns the row for a piece of business, which ends with its [preview.terms]. width
// is that of the text.
func (p *preview) businessCells(f widget.Frame, r previewRow, isSelected bool, width int) []sheetview.Cell {
	b, mark, style := r.business, "· ", f.Theme.Dim
	if p.isQuestion(b) {
		mark, style = "? ", f.Theme.Warn
	}
	label := strings.Repeat("  ", p.lines[r.line].Level) + mark + text.BusinessLabel(f, p.meeting, b)
	if terms := p.terms(f, b); terms != "" {
		label = widget.Truncate(label, max(width/3, width-widget.Width(" · "+terms))) + " · " + terms
	}
	cursor := sheetview.Cell{Style: style}
	if isSelected {
		cursor, style = sheetview.Cell{Text: "▸", Style: f.Theme.Selected}, style.Underline(true)
	}
	return []sheetview.Cell{cursor, {Text: label, Style: style}}
}

// terms returns the majority of a motion, or the seats and candidates of an election, or the
// question about those. It returns "" for other business.
func (p *preview) terms(f widget.Frame, b meeting.Placement) string {
	seats, hasSeats := p.plan.seats[b.Offer]
	switch proposed, isProposed := p.plan.proposed[b.Offer]; {
	case b.Part == meeting.Moving:
		return motions.PlannedMajority(f, p.meeting, p.plan.submitted[b])
	case b.Part != meeting.Balloting, b.Offer == meeting.UnnamedElection:
		return ""
	case isProposed:
		return f.T(text.ProposedSeats, text.FormatSeats(f, proposed))
	case !hasSeats:
		return f.T(text.HowManySeats)
	case p.plan.unsourced[b.Offer]:
		return ui.JoinParts(text.FormatSeats(f, seats), f.T(text.WhichCandidates))
	case p.plan.sources[b.Offer] != "":
		return ui.JoinParts(text.FormatSeats(f, seats), text.SourceName(f, p.plan.sources[b.Offer]))
	}
	return text.FormatSeats(f, seats)
}

// warning returns the sentences about what was lost in reading a file, about business that will
// have no item, and about an agenda without the usual elections. It returns "" if there are none.
func (p *preview) warning(f widget.Frame) string {
	votes := slices.ContainsFunc(p.plan.rows, func(b meeting.Placement) bool { return b.Part == meeting.Balloting })
	warning := ""
	switch {
	case p.after == nil:
	case p.after.Unplaced() != nil:
		warning = " ! " + f.T(text.DueUnplaced, UnplacedNames(f, p.after))
	case !votes && p.after.TypicalElections() != nil && !p.after.HasOpenAgenda():
		warning = " " + f.T(text.NoElectionRow)
	}
	return strings.TrimSpace(p.dropped[f.Lang] + warning)
}

// columns returns the columns that can follow the text of the items.
func (p *preview) columns(f widget.Frame) []previewColumn {
	items := p.agenda.Items
	return []previewColumn{
		{text.AgendaLeadColumn, max(12, f.W/8), 20, func(i int) string { return items[i].Lead }},
		{text.AgendaMinutesColumn, 21, 20, func(i int) string { return FormatTiming(f, items[i]) }},
		{text.AgendaTypeColumn, max(16, f.W/8), 28, func(i int) string { return p.typeName(f, i) }},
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
	if p.agenda.Items[item].Slot.ProgrammeOnly {
		return f.T(text.ProgrammeOnly)
	}
	if ownType(p.plan.items[item].Part) == meeting.Other {
		return ""
	}
	return f.T(p.plan.items[item].Part.Name())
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
	roles := p.Roles
	if p.onRow > 0 { // no line is selected
		roles.MoveTo(-1)
	}
	cells := roles.Cells(f, index, p.describe(f, index))
	switch line.Role {
	case agendatext.AsText:
		cells[1].Text = strings.Repeat("  ", p.agenda.Items[item].Level) + "¶ " + line.Source
	case agendatext.AsPresenter:
		cells[1].Text = strings.Repeat("  ", line.Level) + line.Source
	case agendatext.AsItem:
		cells[1].Text = strings.Repeat("  ", line.Level-1) + ItemHeading(p.agenda.Items[item])
		for _, c := range columns {
			cells = append(cells, sheetview.Cell{Text: c.cell(item), Style: cells[1].Style})
		}
	}
	return cells
}

// FormatTiming returns the day, the clock time and the duration of an item that was read. Any may be missing.
func FormatTiming(l lang.Speaker, it agendatext.Item) string {
	timing := string(it.Slot.At)
	if it.Slot.Day > 0 {
		timing = l.T(text.AgendaDay, it.Slot.Day+1) + " " + timing
	}
	if it.Minutes > 0 {
		timing += " " + l.T(text.Minutes, it.Minutes)
	}
	return name.Normalize(timing)
}

// ItemHeading returns the label and name of an item that was read, and then the
// text that its own row adds.
func ItemHeading(it agendatext.Item) string {
	heading := name.Normalize(it.Label + " " + it.Name)
	return strings.Join(append([]string{heading}, it.Slot.Lines[:it.RowText]...), " ¶ ")
}

// describe returns the line with the given index as it was written, with any doubt or type.
func (p *preview) describe(f widget.Frame, index int) sheetview.RoleLine {
	l, isDetail := p.lines[index], slices.Contains(p.agenda.DetailLines, index)
	line := sheetview.RoleLine{
		Number: l.Number, Role: text.AgendaRole(l, isDetail), Text: l.Source, Doubt: f.T(text.AgendaDoubt[l.Doubt]),
		Faint: (l.Role == agendatext.LeftOut && !isDetail) || l.Role == agendatext.AsColumns,
	}
	switch item := p.itemAt(index); {
	case l.Doubt == agendatext.MayStartDay:
		line.Doubt += " " + f.T(text.AgendaDayHint)
	case l.Role == agendatext.AsItem && p.typeName(f, item) != "":
		line.Remark = f.T(text.AgendaItemType, p.typeName(f, item))
	case l.Role == agendatext.AsText && !l.InMinutes:
		line.Remark = f.T(text.AgendaTextHint)
	case l.Role == agendatext.AsPresenter:
		for p.agenda.Items[item].Level > l.Level {
			item--
		}
		line.Remark = f.T(text.AgendaLeadHint, p.agenda.Items[item].Name)
	}
	return line
}

// HasPrivateText reports whether the agenda has a private note or a confidential heading. It
// implements ui.FilePreview.
func (p *preview) HasPrivateText() bool {
	return slices.ContainsFunc(p.lines, func(l agendatext.Line) bool {
		return label.IsPrivate(l.Source) || label.SaysConfidential(l.Source)
	})
}
