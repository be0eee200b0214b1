package agenda

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/agendaedit"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// removeRow returns the request that takes p off the agenda. An election that has no
// candidates goes with the row of its vote.
func removeRow(c *ui.Context, p meeting.PlanRow) request.Request {
	m, e := c.Meeting, c.Meeting.Election(p.Election)
	bodies := m.EventsToReplaceRows([]meeting.PlanRow{p}, nil, nil, c.NewID)
	isBare := p.Type == meeting.Balloting && e != nil && len(e.Nominees) == 0
	if removed := (meeting.ElectionRemoved{Election: p.Election}); isBare && !m.IsSample(e) &&
		c.CheckFunc(removed)() == nil {
		bodies = slices.Insert(bodies, 0, meeting.Body(removed))
	}
	return agendaedit.OrError(c.RecordTogether(bodies, nil))
}

// RemoveRowAction returns the action of Del for the row p; see [removeRow].
func RemoveRowAction(c *ui.Context, p meeting.PlanRow) ui.Action {
	return ui.Action{
		Keys: []string{"delete"}, Command: text.RowRemove, RecordsAtOnce: true, DisabledReason: checkRowChanges(c, p),
		Do: func() request.Request { return removeRow(c, p) },
	}.OnRowOf(text.BusinessRows, text.BusinessName(c, c.Meeting, p))
}

// checkRowChanges returns a check of whether the row p can still be changed.
func checkRowChanges(c *ui.Context, p meeting.PlanRow) func() error {
	if isHeld(c.Meeting, p) {
		return ui.FixedReason(lang.Errorf(nil, text.VoteStaysUnderItem))
	}
	return c.CheckFunc(meeting.BusinessPlaced{})
}

// addRowActions returns the actions that plan a motion and elections under the item. They have
// the keys that start such business in the meeting.
func addRowActions(c *ui.Context, it *meeting.Item) []ui.Action {
	check := c.CheckFunc(meeting.BusinessPlaced{})
	motion := ui.Action{
		Keys: []string{ui.MotionKey}, Command: text.RowMotion, DisabledReason: check, RecordsAtOnce: true,
		Do: func() request.Request { return agendaedit.EditorOf(c, it).AddMotion() },
	}
	elections := ui.DialogAction([]string{ui.ElectionKey}, text.RowElection, check,
		func() dialog.Dialog { return agendaedit.EditorOf(c, it).ElectionsForm() })
	motion.FooterOnly, elections.FooterOnly = true, true
	return []ui.Action{motion, elections}
}
