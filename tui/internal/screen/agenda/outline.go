package agenda

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/agendaedit"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// actionsToRearrangeAgenda returns the actions that move an agenda item
// or change its nesting level, together with its sub-items. It includes the
// actions that change the numbering of the agenda.
func actionsToRearrangeAgenda(c *ui.Context, it *meeting.Item) []ui.Action {
	m := c.Meeting
	siblings := m.SubItems(m.Parent(it))
	move := func(direction string, name *text.Command, b meeting.Body, edge *meeting.Item) ui.Action {
		action := arrowAction(c, direction, name, b).OnRowOf(text.ItemRows, it.Name)
		switch {
		case it == edge && it.Level > 1:
			action.DisabledReason = ui.FixedReason(text.ErrSubItemEdge)
		case it == edge:
			action.DisabledReason = ui.FixedReason(text.ErrEdge)
		}
		return action
	}
	return []ui.Action{
		move("up", text.MoveUp, m.EventToMoveItemUp(it), siblings[0]),
		move("down", text.MoveDown, m.EventToMoveItemDown(it), siblings[len(siblings)-1]),
		arrowAction(c, "right", text.ItemIndent, m.IndentItem(it)).OnSelection(),
		arrowAction(c, "left", text.ItemOutdent, m.OutdentItem(it)).OnSelection(),
		addSubItemAction(c, it),
		numberingAction(c),
	}
}

// arrowAction returns the action that records b if Ctrl or Shift is pressed with an arrow key.
func arrowAction(c *ui.Context, direction string, name *text.Command, b meeting.Body) ui.Action {
	return c.RecordAction([]string{"ctrl+" + direction, "shift+" + direction}, name, b)
}

// numberingAction returns the command that sets how the items are numbered.
func numberingAction(c *ui.Context) ui.Action {
	canChange := func() error {
		toggled := c.Meeting.CurrentOutlinePayload()
		toggled.Unnumbered = !toggled.Unnumbered
		return c.CheckFunc(toggled)()
	}
	return ui.DialogAction(nil, text.NumberingName, canChange, func() dialog.Dialog { return numberingForm(c) })
}

// numberingForm returns a form that turns automatic numbers on or off. If any item has a
// typed label, it also offers to clear all labels.
func numberingForm(c *ui.Context) dialog.Dialog {
	type answers struct{ isUnnumbered, clearsLabels bool }
	numbers := ui.ChoiceQuestion(text.NumberingLabel, "", ui.BoolChoices, c.Meeting.CurrentOutlinePayload().Unnumbered,
		ui.BoolLabelFunc(c, text.NumberingOn, text.NumberingOff), func(a *answers, off bool) { a.isUnnumbered = off }).
		WithID(text.NumberingField)
	labels := ui.ChoiceQuestion(text.OwnLabels, "", ui.BoolChoices, false,
		ui.BoolLabelFunc(c, text.LabelsKeep, text.LabelsClear), func(a *answers, yes bool) { a.clearsLabels = yes }).
		WithID(text.OwnLabelsField)
	labels.Hidden = !slices.ContainsFunc(c.Meeting.Items, func(it *meeting.Item) bool { return it.Label != "" })
	questions := []ui.Question[answers]{numbers, labels}
	return ui.EventForm(c, c.T(text.NumberingName.Label), questions, answers{}, func(a answers) (meeting.Body, error) {
		outline := c.Meeting.CurrentOutlinePayload()
		outline.Unnumbered = a.isUnnumbered
		if a.clearsLabels {
			for i := range outline.Items {
				outline.Items[i].Label = ""
			}
		}
		return outline, nil
	})
}

// removeOrOmitItemAction returns the Delete key's action for an agenda item.
// Before the meeting begins, the action removes the item. Afterwards, it only
// leaves the item out of the minutes. If the item is already left out, the
// action restores it.
func removeOrOmitItemAction(c *ui.Context, it *meeting.Item) ui.Action {
	keys := []string{"delete"}
	heading := meeting.HeadingKey(meeting.ItemSection(it.ID))
	toggled := meeting.EntryEdit{Key: heading, EntryWording: c.Meeting.Wording(heading)}
	toggled.Omit = !toggled.Omit
	edit := meeting.MinutesEdited{Entries: []meeting.EntryEdit{toggled}}
	switch {
	case c.Meeting.IsOmittedFromMinutes(it):
		return c.RecordAction(keys, text.ItemPutBack, edit).OnSelection()
	case c.Meeting.Phase() != meeting.Planned: // ask, because Ctrl+Z does not undo an edit of the minutes
		action := ui.DialogAction(keys, text.RowRemove, c.CheckFunc(edit), func() dialog.Dialog {
			lines := []string{c.T(text.ItemLeaveOutEffect, it.Heading()), "", c.T(text.ItemLeaveOutAdvice)}
			return dialog.NewConfirm(c.T(text.ItemLeaveOutTitle), lines, c.T(text.ItemLeaveOut),
				ui.RecordOf(edit))
		})
		action.Rare = true
		return action.OnRowOf(text.ItemRows, it.Name)
	}
	removed := meeting.ItemRemoved{Item: it.ID}
	action := c.RecordAction(keys, text.RowRemove, removed).OnRowOf(text.ItemRows, it.Name)
	action.Do = func() request.Request {
		return agendaedit.ConfirmItemRemoval(c, []*meeting.Item{it}, ui.RecordOf(removed))
	}
	return action
}
