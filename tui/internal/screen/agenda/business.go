package agenda

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/agendaedit"
	"thuky/tui/internal/screen/decisions"
	"thuky/tui/internal/screen/motions"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// businessActions returns the actions that edit, move and remove the business p. They have
// the same keys as those for an item.
func businessActions(c *ui.Context, p meeting.PlanRow) []ui.Action {
	m, e, canChange := c.Meeting, c.Meeting.Election(p.Election), checkRowChanges(c, p)
	actions := append(editRowActions(c, p), ui.DialogAction(nil, text.BusinessMove, canChange, func() dialog.Dialog {
		return ItemPicker(c, p, func(it *meeting.Item) request.Request { return place(p, p.Under(it.ID)) })
	}).OnSelection())
	if actions[0].Keys == nil {
		actions[0].Keys = []string{"enter", "ctrl+e"}
	}
	switch {
	case p.Item != "":
		actions = append(actions, RemoveRowAction(c, p))
	case e != nil:
		actions = append(actions, nominations.RemoveElectionAction(c, e, "delete").OnRow(e.Name))
	}
	move := func(direction string, name *text.Command, by int) ui.Action {
		rows := movedBy(m, p, by)
		action := arrowAction(c, direction, name, meeting.BusinessPlaced{}).
			OnRowOf(text.BusinessRows, text.BusinessName(c, m, p))
		action.Do = func() request.Request { return place(p, rows...) }
		if rows == nil {
			action.DisabledReason = ui.FixedReason(text.ErrEdge)
		}
		action.DisabledReason = ui.FirstReason(canChange, action.DisabledReason)
		return action
	}
	return append(actions, move("up", text.MoveUp, -1), move("down", text.MoveDown, +1))
}

// editRowActions returns the actions that edit the business p, or nil if it only needs an item.
func editRowActions(c *ui.Context, p meeting.PlanRow) []ui.Action {
	m, canChange := c.Meeting, checkRowChanges(c, p)
	switch {
	case p.Item == "", p.Type == meeting.Announcing:
		return nil
	case p.Type == meeting.Moving:
		form := func() dialog.Dialog { return agendaedit.EditorOf(c, m.Item(p.Item)).MotionForm(c, p) }
		edit := ui.DialogAction(nil, text.RowEdit, canChange, form)
		return []ui.Action{edit.OnRowOf(text.BusinessRows, text.BusinessName(c, m, p))}
	case p.OffersElection():
		list := func() dialog.Dialog { return agendaedit.EditorOfOffer(c, p).ElectionsForm() }
		return []ui.Action{
			ui.DialogAction([]string{"enter"}, text.ElectionEdit, canChange, agendaedit.CompleteOffer(c, p)),
			ui.DialogAction([]string{"ctrl+e"}, text.RowEdit, canChange, list).
				OnRowOf(text.BusinessRows, text.BusinessName(c, m, p)),
		}
	case p.Type == meeting.Balloting:
		return []ui.Action{
			ui.DialogAction(nil, text.ElectionEdit, canChange, nominations.EditElection(c, m.Election(p.Election))),
		}
	}
	return []ui.Action{{Command: text.HomeOpen, Do: func() request.Request { return openBusiness(c, p) }}}
}

// openBusiness returns the request that shows the form or list in which p is entered.
func openBusiness(c *ui.Context, p meeting.PlanRow) request.Request {
	switch {
	case p.Type == meeting.Nomination:
		return ui.GoTo{Screen: ui.NominationsScreen, Election: p.Election}
	case p.Type == meeting.Scores:
		return ui.GoTo{Screen: ui.ScoresScreen}
	case p.Type == meeting.Tellers:
		return ui.GoTo{Screen: ui.AttendanceScreen, Tab: 3}
	case p.Type == meeting.Pledging:
		return ui.OpenDialog{Dialog: setup.PledgeForm(c)}
	case decisions.AwaitsHeads(c.Meeting):
		return ui.OpenDialog{Dialog: decisions.PrepareHeadsForm(c)}
	}
	return ui.GoTo{Screen: ui.DecisionsScreen, Tab: 1}
}

// place returns a request that records rows, one of which is p under its new item.
func place(p meeting.PlanRow, rows ...meeting.PlanRow) ui.WithContext {
	return func(c *ui.Context) request.Request {
		if p.IsBoundToItem() {
			bodies := c.Meeting.EventsToReplaceRows([]meeting.PlanRow{p}, rows, nil, c.NewID)
			return agendaedit.OrError(c.RecordTogether(bodies, nil))
		}
		moved := []meeting.Body{c.Meeting.EventToPlace(rows...)}
		return ui.Record{Bodies: agendaedit.WithMethodsOfHeadings(c.Meeting, moved)}
	}
}

// movedBy returns the rows to record if p moves up (by is -1) or down (1). It changes places
// with business of its own type, or else goes to the neighbouring item. The result is nil if
// p cannot go further.
func movedBy(m *meeting.Meeting, p meeting.PlanRow, by int) []meeting.PlanRow {
	peersUnder := func(it *meeting.Item) []meeting.PlanRow {
		return slices.DeleteFunc(m.BusinessUnder(it), func(x meeting.PlanRow) bool { return x.Type != p.Type })
	}
	peers := peersUnder(m.Item(p.Item))
	if at := slices.Index(peers, p); at >= 0 && at+by >= 0 && at+by < len(peers) {
		peers[at], peers[at+by] = peers[at+by], peers[at]
		return peers
	}
	at := slices.Index(m.Items, m.Item(p.Item))
	if at < 0 {
		at = len(m.Items)
	}
	if at+by < 0 || at+by >= len(itemsOpenTo(m, p)) {
		return nil
	}
	moved := p.Under(m.Items[at+by].ID)
	if by < 0 {
		return []meeting.PlanRow{moved}
	}
	return slices.Insert(peersUnder(m.Items[at+by]), 0, moved)
}

// itemsOpenTo returns the items that can take p, which are the first ones of the agenda.
// Nominations cannot follow their vote.
func itemsOpenTo(m *meeting.Meeting, p meeting.PlanRow) []*meeting.Item {
	if p.Type != meeting.Nomination {
		return m.Items
	}
	return m.Items[:1+slices.Index(m.Items, m.Item(nominations.VoteOf(m, p).Item))]
}

// ItemPicker returns a dialog that asks for the agenda item of p, and passes it to choose.
func ItemPicker(c *ui.Context, p meeting.PlanRow, choose func(*meeting.Item) request.Request) dialog.Dialog {
	m, start := c.Meeting, 0
	var options []dialog.Option
	for i, it := range itemsOpenTo(m, p) {
		option := dialog.Option{Label: text.ItemHeadingWithParents(m, it), Result: choose(it)}
		if p.Item != "" {
			option.DisabledReason = refusalToPlace(c, p, it)
		}
		options = append(options, option)
		if it.ID == p.Item || (p.Item == "" && it == m.RunningItem()) {
			start = i
		}
	}
	return dialog.NewPick(c.T(text.BusinessMoveAsk, text.BusinessLabel(c, m, p)), options, nil).StartAt(start)
}

// refusalToPlace returns the reason why p cannot move to the item it, or "" if it can. For example, an
// award cannot follow one that depends on its result.
func refusalToPlace(c *ui.Context, p meeting.PlanRow, it *meeting.Item) string {
	if p.IsBoundToItem() {
		return ""
	}
	return c.RefusalText(c.Meeting.EventToPlace(p.Under(it.ID)))
}

// addBusinessAction returns the action that adds a row under the item.
func addBusinessAction(c *ui.Context, it *meeting.Item, keys ...string) ui.Action {
	return ui.DialogAction(keys, text.BusinessAdd, c.CheckFunc(meeting.BusinessPlaced{}), func() dialog.Dialog {
		return businessPicker(c, it)
	})
}

// businessPicker returns a dialog that lists the business which the item could take, whether it
// is new or under another item.
func businessPicker(c *ui.Context, it *meeting.Item) dialog.Dialog {
	m, plan := c.Meeting, c.Meeting.Plan()
	options := []dialog.Option{{
		Label:  name.Capitalise(c.T(text.ElectionAdd.Label)),
		Result: nominations.AddElection(c, it.ID),
	}}
	for _, p := range agendaedit.PossibleBusiness(m) {
		if isHeld(m, p) || slices.Contains(plan, p.Under(it.ID)) || !slices.Contains(itemsOpenTo(m, p), it) {
			continue
		}
		option := dialog.Option{Label: text.BusinessLabel(c, m, p), Result: place(p, p.Under(it.ID))}
		option.DisabledReason = refusalToPlace(c, p, it)
		if at := slices.IndexFunc(plan, func(x meeting.PlanRow) bool { return x.Under("") == p }); at >= 0 {
			option.Detail = c.T(text.BusinessMovedFrom, m.ItemNumberOrQuotedName(m.Item(plan[at].Item)))
		}
		options = append(options, option)
	}
	for _, p := range agendaedit.TypeRowsToAdd(m, it.NewItem, m.BusinessUnder(it)) {
		options = append(options, dialog.Option{Label: text.BusinessLabel(c, m, p), Result: retype(it, p.Type)})
	}
	if submit := motions.SubmitAction(c, it); submit.Err() == nil {
		options = append(options, dialog.Option{
			ID: text.LaterMotionOption, Label: name.Capitalise(c.T(text.MotionSubmit.Label)), Result: submit.Do(),
		})
	}
	addMotion := ui.WithContext(func(c *ui.Context) request.Request { return agendaedit.EditorOf(c, it).AddMotion() })
	options = append(options, dialog.Option{Label: name.Capitalise(c.T(text.RowMotion.Label)), Result: addMotion})
	return dialog.NewPick(c.T(text.BusinessAddAsk, it.Name), options, nil)
}
