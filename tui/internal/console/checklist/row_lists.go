package checklist

import (
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// RowLists implements [ui.RowLister].
func (s *Screen) RowLists(c *ui.Context) []ui.RowList {
	rows := rowsOf(c)
	return []ui.RowList{{
		Question: text.AskWhichOne, Len: len(rows), Selected: s.cursor.Index,
		Option: func(i int) dialog.Option {
			return dialog.Option{Label: ui.JoinParts(c.T(rows[i].label), rows[i].value)}
		},
		Actions: func(i int) []ui.Action { return rows[i].remove },
		State:   func(i int) string { return string(rows[i].id()) },
	}}
}
