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

// addElectionStep returns the step that adds the first election which an item offers.
func addElectionStep(s situation) (lang.Text, handler) {
	rows := s.c.Meeting.BusinessUnder(s.due.Item)
	offer := rows[slices.IndexFunc(rows, func(p meeting.Placement) bool { return p.Offer != "" })]
	return s.c.Literal(text.DueElection, offer.Offer), requestHandler(nominations.AddTitle(s.c, offer))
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
	resume := recordHandler(meeting.ItemBegun{Item: it.ID}, ui.FollowAgenda{}, note)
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

// screenForItem returns the request that shows where the first business of an item is recorded.
func screenForItem(m *meeting.Meeting, it *meeting.Item) request.Request {
	part := m.ItemParts(it)[0]
	show := screenForPart[part]
	if part == meeting.Discussion && !m.ExpectsSpeakers() {
		show = ui.GoTo{Screen: ui.AgendaScreen} // where a letter starts the minutes, not a speaker's name
	}
	show.UnlessEditing = true
	return show
}
