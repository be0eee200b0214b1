package editorpane

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// OfferOwners carries out r. The secretary can accept the name that begins each action, or make the action
// ordinary text. Her answers are saved as one edit.
func (e *Editor) OfferOwners(c *ui.Context, r ui.OfferOwners) request.Request {
	actions := minutes.ActionsWithoutOwner(c)
	g := dialog.Group{
		Name: text.OwnersGroup, Optional: true, StrikeName: text.OwnersNoAction,
		Checked: make([]bool, len(actions)), Struck: make([]bool, len(actions)),
	}
	var owners []string
	for _, a := range actions {
		owner := proposedOwner(c.Meeting, a.Text)
		owners, g.Untickable = append(owners, owner), append(g.Untickable, owner == "")
		g.Items = append(g.Items, text.PlainTextOnOneLine(a.Text))
		g.Details = append(g.Details, []string{ui.DescribeOwners(c, owner)})
	}

	submit := func(groups []dialog.Group) request.Request {
		ticked, struck := groups[0].Checked, groups[0].Struck
		if !slices.Contains(ticked, true) && !slices.Contains(struck, true) {
			return r.Answered
		}

		then := request.Batch{ui.Notify{Text: c.T(text.OwnersDone)}, r.Answered}
		return e.editAsAnswer(then, func(m *meeting.Meeting) {
			for i, a := range actions {
				if ticked[i] {
					e.buffer.SetOwner(m, meeting.ActionKey(a.ID), owners[i])
				} else if struck[i] {
					e.buffer.UnmarkAction(meeting.ActionKey(a.ID))
				}
			}
		})
	}
	return ui.OpenDialog{Dialog: dialog.NewChecks(c.T(text.OwnersTitle), []dialog.Group{g}, submit).Private()}
}

// proposedOwner returns whoever the text of an action of m names or hints at, or "".
func proposedOwner(m *meeting.Meeting, action string) string {
	first, _, _ := strings.Cut(action, "\n")
	named := editor.NewActionReader(m).Revise(meeting.Fact{Text: first}, "").Owner
	return cmp.Or(named, label.PossibleOwner(m, label.Read(first).Words))
}

// editAsAnswer returns a request that calls edit as one step of undo, saves the minutes and handles then.
// It asks first if edit makes confidential text public.
func (e *Editor) editAsAnswer(then request.Request, edit func(*meeting.Meeting)) ui.WithContext {
	save := ui.WithContext(func(c *ui.Context) request.Request { return e.saveAnswer(c, then) })
	return func(c *ui.Context) request.Request {
		e.loadBuffer(&c.Snapshot)
		return e.editAskingToPublish(c, func() request.Request {
			e.buffer.AsOneUndoStep(func() { edit(c.Meeting) })
			return save
		})
	}
}
