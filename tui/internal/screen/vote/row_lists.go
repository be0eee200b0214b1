package vote

import (
	"fmt"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// RowLists implements [ui.RowLister].
func (v *Screen) RowLists(c *ui.Context) []ui.RowList {
	rows := voteListRows(c)
	list := ui.RowList{
		Question: text.AskWhichOne, Len: len(rows), Selected: -1,
		Option: func(i int) dialog.Option {
			label, _, _ := describeListItem(c, rows[i])
			return dialog.Option{Label: label}
		},
		Actions: func(i int) []ui.Action { return rows[i].actions(c) },
		State: func(i int) string {
			r := ui.OrZero(rows[i].round)
			return fmt.Sprint(rows[i].election == nil, r.State, r.Method)
		},
		IsSecret: func(s meeting.Secrets, i int) bool {
			return s.IsConfidential(ui.OrZero(rows[i].round).ID) || s.IsConfidential(ui.OrZero(rows[i].election).ID)
		},
	}
	if v.shownRound(c) == nil {
		list.Selected = v.cursor.Index
	}
	return []ui.RowList{list}
}
