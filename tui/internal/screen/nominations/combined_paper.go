package nominations

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// CombinedPaperActions returns the palette action that chooses which elections
// share a combined ballot paper. It returns nil if fewer than two could, or the
// meeting has closed.
func CombinedPaperActions(c *ui.Context) []ui.Action {
	titles := slices.DeleteFunc(slices.Clone(c.Meeting.Titles), func(t *meeting.Title) bool {
		return !c.Meeting.MayShare(t)
	})
	if len(titles) < 2 || c.Meeting.Phase() == meeting.Ended {
		return nil
	}
	return []ui.Action{ui.DialogAction(nil, text.CombinedPaperChoose, nil, func() dialog.Dialog {
		group, chosen := dialog.Group{Name: text.CombinedPaperWhich}, slices.ContainsFunc(titles,
			func(t *meeting.Title) bool {
				return t.Shared
			})
		for _, t := range titles {
			group.Items, group.On = append(group.Items, t.Name), append(group.On, t.Shared || !chosen)
		}
		return dialog.NewChecks(text.Capitalise(c.T(text.CombinedPaperChoose)), []dialog.Group{group},
			func(ticked []dialog.Group) request.Request {
				return share(c, titles, ticked[0].On)
			})
	})}
}

// share records which titles are on the sheet: one alone is on none.
func share(c *ui.Context, titles []*meeting.Title, on []bool) request.Request {
	n := len(slices.DeleteFunc(slices.Clone(on), func(ticked bool) bool { return !ticked }))
	said := ui.Notify{Text: c.T(text.CombinedPaperHeading, n) + "."}
	if n < 2 {
		said.Text = text.Capitalise(c.T(text.CombinedPaperOrOwn[false])) + "."
	}
	var bodies []meeting.Body
	for i, t := range titles {
		changed := t.NewTitle
		if changed.Shared = on[i] && n > 1; changed.Shared != t.Shared {
			bodies = append(bodies, meeting.TitleChanged{NewTitle: changed})
		}
	}
	if bodies == nil {
		return said
	}
	return ui.RecordAll{Bodies: bodies, Then: said}
}
