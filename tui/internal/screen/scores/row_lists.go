package scores

import (
	"strconv"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// RowLists implements [ui.RowLister].
func (s *Screen) RowLists(c *ui.Context) []ui.RowList {
	m, entries := c.Meeting, allRegistrations(c.Meeting)
	return []ui.RowList{{
		Question: text.AskWhichOne, Len: len(m.Criteria), Selected: s.criteria.Index,
		Option: func(i int) dialog.Option { return dialog.Option{Label: m.Criteria[i].Name} },
		Actions: func(i int) []ui.Action {
			return ui.RowActions((&Screen{criteria: ui.Cursor{Index: i}}).criteriaActions(c))
		},
	}, {
		Question: text.AskWho, Len: len(entries), Selected: s.register.Index,
		Option:   func(i int) dialog.Option { return dialog.Option{Label: registrationLabel(m, entries[i])} },
		Actions:  func(i int) []ui.Action { return registrationActions(c, entries[i]) },
		State:    func(i int) string { return string(entries[i].Election) + strconv.FormatBool(entries[i].Struck) },
		IsSecret: func(secrets meeting.Secrets, i int) bool { return secrets.IsConfidential(entries[i].Election) },
	}}
}
