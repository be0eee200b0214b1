package nextstep

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/agenda"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// addElectionStep returns the step that completes the first election which an item offers.
func addElectionStep(s situation) (lang.Text, handler) {
	offer, _ := rowOf(s.c.Meeting, s.due)
	return agenda.OfferStep(s.c, offer), requestHandler(agenda.CompleteOffer(s.c, offer))
}

// rowOf returns the row of the agenda that due starts to carry out. ok is false if due has none.
func rowOf(m *meeting.Meeting, due meeting.Due) (row meeting.Placement, ok bool) {
	rows, part := m.BusinessUnder(m.RunningItem()), partForDuty[due.Duty]
	matches := func(p meeting.Placement) bool { return p.Part == part }
	switch {
	case due.Another, due.Round != nil, due.Motion != nil:
		return row, false
	case due.Duty == meeting.AddElection:
		rows = m.BusinessUnder(due.Item)
		rows = rows[slices.IndexFunc(rows, meeting.Placement.OffersElection):]
		return nominations.VoteOf(m, rows[0]), true
	case due.Duty == meeting.Nominate:
		row = nominations.VoteOf(m, meeting.Placement{Title: due.Title.ID})
		return row, row.Item != "" && len(due.Title.Nominees) == 0
	case due.Duty == meeting.PutMotion && !m.HasOpenAgenda():
		rows = m.WaitingMotions(due.Item)
	}
	at := slices.IndexFunc(rows, matches)
	if at < 0 {
		return row, false
	}
	return rows[at], true
}

// partForDuty holds the type of row for the steps that no election has.
var partForDuty = map[meeting.Duty]meeting.Part{
	meeting.PutMotion: meeting.Moving, meeting.NameTellers: meeting.Tellers,
	meeting.NameHeads: meeting.NewHeads, meeting.WritePledge: meeting.Pledging,
}

// placeElectionStep returns the step that asks under which item an election is held.
func placeElectionStep(s situation) (lang.Text, handler) {
	return s.c.Literal(text.DuePlaceVote, s.due.Title.Name),
		dialogHandler(func() dialog.Dialog { return agenda.HoldingItemPicker(s.c, s.due.Title, nil) })
}

// resumeKey returns the key under which a [Guide] notes that F4 has returned to the item of due.
func resumeKey(m *meeting.Meeting, due meeting.Due) string { return "resume " + stepKey(m, due) }

// resumeItemAction returns the action that begins the item of an unfinished election again.
// It reports false if due needs no such step.
func (g *Guide) resumeItemAction(c *Context, due meeting.Due) (ui.Action, bool) {
	it := c.Meeting.ItemToResume(due)
	if it == nil {
		return ui.Action{}, false
	}
	step := Action(c.Context, due, c.Screen, c.Voting).Name
	note := later(func(c *Context) { g.skip(resumeKey(c.Meeting, due)) })
	resume := recordHandler(meeting.ItemBegun{Item: it.ID}, ui.FollowAgenda{}, screenForItem(c.Meeting, it), note)
	return ui.Action{
		Keys: Keys, Name: c.Literal(text.DueResumeItem, it.Heading(), c.T(step)),
		Do: func() request.Request { return askIfClosedSessionIsEmpty(c.Context, it, resume()) },
	}, true
}

// hasResumedInVain reports whether F4 has returned to the item of due twice, and the meeting
// has left it again. Two steps that are refused would otherwise alternate for ever.
func (g *Guide) hasResumedInVain(m *meeting.Meeting, due meeting.Due) bool {
	return g.skips[resumeKey(m, due)] > 1 && m.ItemToResume(due) != nil
}

// screenForItem returns the request that puts the cursor in the minutes of an item that has
// begun. Only an item that starts with the roll call shows the members instead.
func screenForItem(m *meeting.Meeting, it *meeting.Item) request.Request {
	if m.ItemParts(it)[0] == meeting.RollCall {
		show := showMembers
		show.UnlessEditing = true
		return show
	}
	write := ui.EditMinutes{Section: meeting.ItemSection(it.ID), NewLine: true}
	return request.Batch{ui.GoTo{Screen: ui.AgendaScreen, UnlessEditing: true}, write}
}
