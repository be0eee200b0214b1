package agenda

import (
	"fmt"
	"slices"

	"thuky/meeting"
	"thuky/meeting/search"
	"thuky/tui/internal/screen/agendaedit"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// RowLists implements [ui.RowLister].
func (a *Screen) RowLists(c *ui.Context) []ui.RowList {
	return []ui.RowList{a.itemList(c), a.businessList(c)}
}

// itemList returns the list of the agenda's items.
func (a *Screen) itemList(c *ui.Context) ui.RowList {
	m, items := c.Meeting, c.Meeting.Items
	return ui.RowList{
		Question: text.AskWhichItem, Len: len(items), Selected: slices.Index(items, a.SelectedItem(m)),
		Option:  func(i int) dialog.Option { return dialog.Option{Label: items[i].Heading()} },
		Actions: func(i int) []ui.Action { return a.itemMenuActions(c, items[i]) },
		State: func(i int) string {
			return fmt.Sprint(items[i].State(), items[i].Level, m.IsOmittedFromMinutes(items[i]))
		},
		IsSecret: func(s meeting.Secrets, i int) bool { return s.IsConfidential(items[i].ID) },
	}
}

// itemMenuActions returns the actions that concern it. Starting the item also selects it.
func (a *Screen) itemMenuActions(c *ui.Context, it *meeting.Item) []ui.Action {
	start := beginOrFinishAction(c, it)
	begin := start.Do
	start.Do = func() request.Request {
		a.Seek(c.Meeting, search.Finding{ID: it.ID})
		return begin()
	}

	actions := []ui.Action{start, removeOrOmitItemAction(c, it), editItemAction(c, it)}
	return ui.RowActions(append(actions, actionsToRearrangeAgenda(c, it)...))
}

// businessList returns the list of the motions, elections and other business of all items.
func (a *Screen) businessList(c *ui.Context) ui.RowList {
	rows := slices.DeleteFunc(slices.Clone(a.rows(c.Meeting)), func(r row) bool { return !r.isBusiness() })
	selected := a.selected(c.Meeting).id()
	return ui.RowList{
		Question: text.AskWhichOne, Len: len(rows),
		Selected: slices.IndexFunc(rows, func(r row) bool { return r.id() == selected }),
		Option: func(i int) dialog.Option {
			option := dialog.Option{Label: text.BusinessLabel(c, c.Meeting, rows[i].business)}
			if agendaedit.IsTypeRow(rows[i].business) {
				option.Label = rows[i].name(c)
			}
			if it := rows[i].item; it != nil {
				option.PrivateDetail = it.Heading()
			}
			return option
		},
		Actions: func(i int) []ui.Action { return ui.RowActions(rowActions(c, rows[i])) },
		State:   func(i int) string { return string(rows[i].business.Type) },
		IsSecret: func(s meeting.Secrets, i int) bool {
			return s.HasItem(rows[i].business.Item) || s.IsConfidential(rows[i].business.Election)
		},
	}
}
