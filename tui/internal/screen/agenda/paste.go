package agenda

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// pastePreview is a dialog that lists the items of a pasted agenda, and asks
// whether they should replace the meeting's agenda.
type pastePreview struct {
	c       *ui.Context
	lines   []string // as Parse reads them
	items   []meeting.NewItem
	outline []meeting.AgendaLine
	cursor  int
	err     error // why the agenda could not be replaced
}

var _ dialog.TextDialog = (*pastePreview)(nil)

// PastePreview returns a dialog that offers to replace the agenda with pasted
// text. It returns an error if the text is too large or has no items.
func PastePreview(c *ui.Context, pasted string) (dialog.Dialog, error) {
	p := &pastePreview{c: c}
	return p, p.paste(pasted)
}

// paste appends the items in pasted. It changes nothing if it returns an error.
func (p *pastePreview) paste(pasted string) error {
	rows, err := dialog.PastedRows(pasted)
	if err != nil {
		return err
	}
	lines := slices.Concat(p.lines, formatPastedLines(rows))
	if len(lines) == 0 {
		return &meeting.Refusal{Why: meeting.ErrEmpty}
	}
	items, outline, err := Parse(lines, p.c.Meeting.Items, p.c.NewID)
	if err == nil {
		p.cursor = min(len(p.lines), len(lines)-1)
		p.lines, p.items, p.outline = lines, items, outline
	}
	return err
}

// Text implements [dialog.TextDialog].
func (p *pastePreview) Text() string { return strings.Join(p.lines, "\n") }

// Update implements [dialog.Dialog].
func (p *pastePreview) Update(f widget.Frame, msg tea.Msg) (bool, request.Request) {
	p.err = nil
	switch msg := msg.(type) {
	case tea.PasteMsg:
		if err := p.paste(msg.Content); err != nil {
			return false, dialog.PasteRejected{Reason: err}
		}
	case tea.KeyPressMsg:
		switch key := msg.String(); key {
		case "esc":
			return true, nil
		case "enter", "ctrl+s":
			var replace request.Request
			replace, p.err = p.replaceAgenda()
			return p.err == nil, replace
		default:
			page := max(1, f.H-6)
			by := map[string]int{"up": -1, "down": 1, "pgup": -page, "pgdown": page}[key]
			p.cursor = min(max(0, p.cursor+by), len(p.items)-1)
		}
	}
	return false, nil
}

// replaceAgenda returns the request that records the pasted items. It asks
// before it drops an item that has text or motions.
func (p *pastePreview) replaceAgenda() (request.Request, error) {
	c := p.c
	bodies := c.Meeting.PlanAgenda(p.items, p.outline)
	if len(bodies) == 0 { // the agenda is already as pasted
		return ui.SaveDraft{Key: ui.AgendaDraftKey}, nil
	}
	record, err := checkedRecords(c, bodies, ui.AgendaDraftKey)
	if err != nil {
		return nil, err
	}
	dropped := slices.DeleteFunc(slices.Clone(c.Meeting.Items), func(it *meeting.Item) bool {
		return slices.ContainsFunc(p.items, func(n meeting.NewItem) bool { return n.ID == it.ID })
	})
	return confirmItemRemoval(c, dropped, record), nil
}

// Keys implements [dialog.Dialog].
func (*pastePreview) Keys() (next dialog.Key, all []dialog.Key) {
	accept := dialog.Key{Name: "enter", Description: text.AgendaPasteAccept}
	return accept, []dialog.Key{accept, dialog.CancelKey, dialog.MoveKey}
}

// View implements [dialog.Dialog].
func (p *pastePreview) View(f widget.Frame) (string, *tea.Cursor) {
	const maxWidth, borderWidth, borderHeight = 84, 4, 2
	w := min(maxWidth, f.W-2)
	remark := widget.Faint.Span(f.T(text.AgendaPasteHint))
	if p.err != nil {
		remark = widget.Bad.Span("! " + text.Explain(f, p.err))
	}
	below := append([]string{""}, widget.StyleLines(f.Style(remark.Tone), widget.Wrap(remark.Text, w-borderWidth))...)
	lines := append(p.table(f).Draw(f.WithSize(w-borderWidth, f.H-borderHeight-len(below))), below...)
	return widget.Box(f.WithSize(w, len(lines)+borderHeight), f.T(text.AgendaPasteTitle), lines), nil
}

// table returns one row for each pasted item, with its lead and duration.
func (p *pastePreview) table(f widget.Frame) widget.Table {
	rows := make([]widget.Row, len(p.items))
	for i, item := range p.items {
		line := p.outline[i]
		heading := strings.Repeat("  ", line.Level-1) + name.Normalize(line.Label+" "+item.Name)
		duration := ""
		if item.Minutes > 0 {
			duration = f.T(text.Minutes, item.Minutes)
		}
		rows[i] = widget.Row{Cells: []string{heading, name.Normalize(item.Who), duration}}
	}
	return widget.NewTable([]widget.Column{{}, leadColumn(rows, 1), durationColumn(rows, 2)}, rows, p.cursor)
}
