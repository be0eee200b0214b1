package decisions

import (
	"fmt"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/paper/votes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// RowLists implements [ui.RowLister].
func (d *Screen) RowLists(c *ui.Context) []ui.RowList {
	lists := []ui.RowList{d.decisionList(c), d.actionList(c)}
	if c.Meeting.About(meeting.Pledging) {
		lists = append(lists, d.pledgeList(c))
	}
	return lists
}

func (d *Screen) decisionList(c *ui.Context) ui.RowList {
	decisions := c.Meeting.Decisions
	return ui.RowList{
		Question: text.AskWhichOne, Len: len(decisions), Selected: d.decisions.Index,
		Option: func(i int) dialog.Option { return dialog.Option{Label: votes.DecisionText(c.Meeting, decisions[i])} },
		Actions: func(i int) []ui.Action {
			return ui.RowActions((&Screen{decisions: ui.Cursor{Index: i}}).decisionActions(c))
		},
		State:    func(i int) string { return fmt.Sprint(decisions[i].Round == "", decisions[i].Struck == "") },
		IsSecret: func(s meeting.Secrets, i int) bool { return s.IsConfidential(decisions[i].ID) },
	}
}

func (d *Screen) actionList(c *ui.Context) ui.RowList {
	actions := c.Meeting.Actions
	return ui.RowList{
		Question: text.AskWhichOne, Len: len(actions), Selected: d.actionCursor.Index,
		Option: func(i int) dialog.Option {
			a := actions[i]
			return dialog.Option{Label: a.Text, Keywords: a.Owner, PrivateDetail: a.Owner}
		},
		Actions: func(i int) []ui.Action {
			return ui.RowActions((&Screen{actionCursor: ui.Cursor{Index: i}}).actionCommands(c))
		},
		State:    func(i int) string { return fmt.Sprint(actions[i].Done, actions[i].Origin == "") },
		IsSecret: func(s meeting.Secrets, i int) bool { return s.IsConfidential(actions[i].ID) },
	}
}

func (d *Screen) pledgeList(c *ui.Context) ui.RowList {
	units := c.Meeting.Units
	return ui.RowList{
		Question: text.AskWho, Len: len(units), Selected: d.pledge.Index,
		Option:  func(i int) dialog.Option { return dialog.Option{Label: units[i].Label()} },
		Actions: func(i int) []ui.Action { return []ui.Action{signatureAction(c, units[i])} },
		State:   func(i int) string { return strconv.FormatBool(units[i].Signed) + string(units[i].Status) },
	}
}
