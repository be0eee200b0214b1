package agendaimport

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/agendatext"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// change makes a change to the lines or rows of the preview, which Ctrl+Z can then reverse.
func (p *preview) change(do func()) {
	p.undo, p.IsSelecting = append(p.undo, p.checkpoint()), false
	do()
	p.refresh()
}

// checkpoint returns a function that restores the present lines, rows and cursor.
func (p *preview) checkpoint() func() {
	restoreDraft, edits, line, onRow := p.draft.Checkpoint(), slices.Clip(p.agenda.edits), p.Cursor, p.onRow
	return func() {
		restoreDraft()
		p.MoveTo(line)
		p.agenda.edits, p.onRow = edits, onRow
	}
}

// undoChange reverses the latest change, if there is one.
func (p *preview) undoChange() {
	if last := len(p.undo) - 1; last >= 0 {
		p.undo[last]()
		p.undo = p.undo[:last]
		p.refresh()
	}
}

// editItems returns the request for the dialog with which key changes the words of items. ok is
// false for any other key.
func (p *preview) editItems(f widget.Frame, key string) (_ request.Request, ok bool) {
	switch {
	case key == "ctrl+e" && p.itemToEdit() >= 0:
		return ui.BuildDialog(func() dialog.Dialog { return p.itemForm(f, p.agenda.Items[p.itemToEdit()]) }), true
	case key == endingsKey && p.endings != nil:
		return ui.BuildDialog(func() dialog.Dialog { return p.endingsList(f) }), true
	}
	return nil, false
}

// itemToEdit returns the index of the item that the selected line belongs to. It returns -1 if
// there is none, or if a row of business is selected.
func (p *preview) itemToEdit() int {
	line, item := p.lines[p.Cursor], p.itemAt(p.Cursor)
	switch {
	case p.onRow > 0:
	case line.Role == agendatext.AsItem, line.Role == agendatext.AsText:
		return item
	case line.Role == agendatext.AsPresenter:
		for p.agenda.Items[item].Level > line.Level {
			item--
		}
		return item
	}
	return -1
}

// itemForm returns the form for the title, the presenter and the time of an item.
func (p *preview) itemForm(f widget.Frame, it agendatext.Item) dialog.Dialog {
	type answers struct {
		title, lead string
		time        *agendatext.Time // nil if it is unchanged
	}
	shown := formatPeriod(f, it)
	questions := []ui.Question[answers]{
		ui.ParsedQuestion(text.AgendaItemTitle, it.Name, "", func(a *answers, title string) error {
			if title == "" {
				return &meeting.Refusal{Why: meeting.ErrEmpty}
			}
			a.title = title
			return nil
		}),
		ui.TextQuestion(text.AgendaItemLead, it.Lead, "", func(a *answers) *string { return &a.lead }),
		ui.ParsedQuestion(text.AgendaItemTime, shown, f.T(text.AgendaItemTimeHint), func(a *answers, s string) error {
			if s == shown {
				return nil
			}
			t, err := agendatext.ParseTime(s)
			a.time = &t
			return err
		}),
	}

	save := func(a answers) (request.Request, error) {
		return p.requestChange(func() {
			p.draft.SetWords(it, a.title, a.lead)
			if a.time != nil {
				p.draft.SetTime(it, *a.time)
			}
		}), nil
	}
	explain := func(err error) string { return text.Explain(f, err) }
	return ui.QuestionForm(explain, f.T(text.AgendaItemEdit), questions, answers{}, save)
}

// requestChange returns a request that calls [preview.change].
func (p *preview) requestChange(do func()) request.Request {
	return request.Call(func() { p.change(do) })
}

// endingsList returns the dialog in which the user ticks the ends of titles that name presenters.
func (p *preview) endingsList(f widget.Frame) dialog.Dialog {
	endings, group := p.agenda.Endings(p.Cursor), dialog.Group{Name: text.AgendaEndingsTick, Optional: true}
	for _, e := range endings {
		group.Items = append(group.Items, widget.Fit(e.Title, f.W/3)+" → "+e.Words)
		group.Checked = append(group.Checked, e.IsLikely)
	}

	move := func(groups []dialog.Group) request.Request {
		return p.requestChange(func() {
			for i, e := range endings {
				if groups[0].Checked[i] {
					p.draft.MoveToLead(e)
				}
			}
		})
	}

	return dialog.NewChecks(name.Capitalise(f.T(text.AgendaMoveEndings)), []dialog.Group{group}, move)
}
