package speakers

import (
	"fmt"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// RowLists implements [ui.RowLister].
func (s *Screen) RowLists(c *ui.Context) []ui.RowList {
	speeches := c.Meeting.Speeches
	return []ui.RowList{{
		Question: text.AskWho, Len: len(speeches), Selected: s.cursor.Index,
		Option: func(i int) dialog.Option {
			return dialog.Option{Label: speeches[i].Speaker, PrivateDetail: speeches[i].Topic}
		},
		Actions:  func(i int) []ui.Action { return ui.RowActions((&Screen{cursor: ui.Cursor{Index: i}}).Actions(c)) },
		State:    func(i int) string { return fmt.Sprint(speeches[i].State()) },
		IsSecret: func(secrets meeting.Secrets, i int) bool { return secrets.IsConfidential(speeches[i].ID) },
	}}
}
