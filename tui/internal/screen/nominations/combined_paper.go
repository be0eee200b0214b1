package nominations

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// CombinedPaperActions returns the menu action that chooses which
// elections share a combined ballot paper. It returns nil if fewer than two
// could, or the meeting has closed.
func CombinedPaperActions(c *ui.Context) []ui.Action {
	elections := slices.DeleteFunc(slices.Clone(c.Meeting.Elections), func(e *meeting.Election) bool {
		return !c.Meeting.MayShare(e)
	})
	if len(elections) < 2 || c.Meeting.Phase() == meeting.Ended {
		return nil
	}
	return []ui.Action{ui.DialogAction(nil, text.CombinedPaperChoose, nil, func() dialog.Dialog {
		// Until the user has chosen, all elections are ticked.
		anyShared := slices.ContainsFunc(elections, func(e *meeting.Election) bool { return e.Shared })
		group := dialog.Group{Name: text.CombinedPaperWhich}
		for _, e := range elections {
			group.Items = append(group.Items, e.Name)
			group.Checked = append(group.Checked, e.Shared || !anyShared)
		}
		return dialog.NewChecks(name.Capitalise(c.T(text.CombinedPaperChoose.Label)), []dialog.Group{group},
			func(ticked []dialog.Group) request.Request {
				return combinedPaperRequest(c, elections, ticked[0].Checked)
			})
	})}
}

// combinedPaperRequest returns the request that puts the selected elections on
// a combined ballot paper and takes the others off it. If fewer than two are
// selected, every election gets its own ballot paper.
func combinedPaperRequest(c *ui.Context, elections []*meeting.Election, selected []bool) request.Request {
	n := len(slices.DeleteFunc(slices.Clone(selected), func(ticked bool) bool { return !ticked }))
	notice := ui.Notify{Text: c.T(text.CombinedPaperHeading, n) + "."}
	if n < 2 {
		notice.Text = name.Capitalise(c.T(text.CombinedPaperOrOwn[false])) + "."
	}
	var bodies []meeting.Body
	for i, e := range elections {
		changed := e.NewElection
		changed.Shared = selected[i] && n > 1
		if changed.Shared != e.Shared {
			bodies = append(bodies, meeting.ElectionChanged{NewElection: changed})
		}
	}
	if bodies == nil {
		return notice
	}
	return ui.Record{Bodies: bodies, Then: notice}
}
