package nominations

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// A nomination is a place in the list of an election or award.
type nomination struct {
	election *meeting.Election
	index    int
}

func (n nomination) nominee() *meeting.Nominee { return n.election.Nominees[n.index] }

// RowLists implements [ui.RowLister]. Its list has the nominees of every election, starting with
// the selected one.
func (n *Screen) RowLists(c *ui.Context) []ui.RowList {
	m, selected := c.Meeting, n.SelectedElection(c.Meeting)
	if selected == nil {
		return nil
	}

	var rows []nomination
	others := slices.DeleteFunc(slices.Clone(n.elections(m)), func(e *meeting.Election) bool { return e == selected })
	for _, e := range slices.Insert(others, 0, selected) {
		for i := range e.Nominees {
			rows = append(rows, nomination{e, i})
		}
	}

	list := ui.RowList{
		Question: text.AskWho, Len: len(rows), Selected: -1,
		Option: func(i int) dialog.Option {
			label := m.NomineeName(rows[i].nominee())
			if len(m.Elections) > 1 {
				label = ui.JoinParts(label, rows[i].election.Name)
			}
			return dialog.Option{Label: label}
		},
		Actions: func(i int) []ui.Action { return actionsOnNominee(c, rows[i]) },
		State:   func(i int) string { return string(rows[i].election.ID) + string(rows[i].nominee().Standing) },
		IsSecret: func(s meeting.Secrets, i int) bool {
			return s.IsConfidential(rows[i].election.ID) || s.IsConfidential(rows[i].nominee().ID)
		},
	}
	if len(selected.Nominees) > 0 {
		list.Selected = n.cursor.Index
	}
	return []ui.RowList{list}
}

// actionsOnNominee returns the actions that concern only the nomination n.
func actionsOnNominee(c *ui.Context, n nomination) []ui.Action {
	e, nominee := n.election, n.nominee()
	eligibility := eligibilityActions(c, e, nominee)
	if slices.ContainsFunc(c.Meeting.Winners(e), func(w meeting.Candidate) bool { return w.ID == nominee.ID }) {
		// A winner can only decline, for which each election has a command.
		withdraws := func(a ui.Action) bool { return a.Command == text.NomineeWithdraw }
		eligibility = slices.DeleteFunc(eligibility, withdraws)
	}
	return ui.ActionsAbout(e, slices.Concat(
		[]ui.Action{editNominationAction(c, e, nominee), removeNominationAction(c, e, nominee)},
		eligibility,
		ui.RowActions((&Screen{cursor: ui.Cursor{Index: n.index}}).orderActions(c, e)),
	))
}
