package agenda

import (
	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// ConfidentialActions returns the menu actions that make the agenda
// item with the given ID confidential, or public again. For a sub-item of a
// confidential item, they act on that item. It returns nil for an unknown ID.
func ConfidentialActions(c *ui.Context, item meeting.ID) []ui.Action {
	it, name := c.Meeting.OutermostConfidentialItem(item), text.ConfidentialEdit
	confidential := it != nil
	if !confidential {
		it, name = c.Meeting.Item(item), text.ConfidentialName
	}
	if it == nil {
		return nil
	}
	allowed := c.CheckFunc(meeting.ConfidentialitySet{Item: it.ID, Confidential: !confidential})
	actions := []ui.Action{
		ui.DialogAction(nil, name, allowed, func() dialog.Dialog { return confidentialItemForm(c, it) }),
	}
	if !confidential {
		return actions
	}
	// The application asks first, as it does before anything becomes public.
	end := func() request.Request { return ui.RecordOf(meeting.ConfidentialitySet{Item: it.ID}) }
	return append(actions, ui.Action{Command: text.ConfidentialEnd, DisabledReason: allowed, Do: end})
}

// confidentialItemForm returns a form that makes an item confidential, and asks
// what the public minutes say about it.
func confidentialItemForm(c *ui.Context, it *meeting.Item) dialog.Dialog {
	session, _ := c.Meeting.ClosedSession(it.ID)
	questions := []ui.Question[meeting.ClosedSession]{
		ui.TextQuestion(text.GroundLabel, session.Ground, c.T(text.GroundHint),
			func(s *meeting.ClosedSession) *string { return &s.Ground }),
		ui.TextQuestion(text.ReportedOutcomeLabel, session.Outcome, c.T(text.ReportedOutcomeHint),
			func(s *meeting.ClosedSession) *string { return &s.Outcome }),
	}
	title := name.Capitalise(c.T(text.ClosedSessionName)) + ": " + it.Name
	submit := func(s meeting.ClosedSession) (request.Request, error) {
		return recordConfidentiality(c, it, s)
	}
	return ui.QuestionForm(c.Explain, title, questions, session, submit)
}

// recordConfidentiality returns the request that makes an item confidential. It first gathers there the
// results that the minutes print apart from their ballots, so that none of their text stays public.
func recordConfidentiality(c *ui.Context, it *meeting.Item, session meeting.ClosedSession) (request.Request, error) {
	set := meeting.ConfidentialitySet{Item: it.ID, Confidential: true, ClosedSession: session}
	record, err := c.CheckedRecord(set, ui.Notify{Text: c.T(text.ConfidentialSaved)})
	if err != nil {
		return nil, err
	}

	move := minutes.MoveResultsIntoConfidentialItem(c.Meeting, c.Entries(), it)
	if c.CheckFunc(move)() != nil { // nothing needs to move, or the minutes are signed
		return record, nil
	}
	return ui.Record{Bodies: []meeting.Body{move, set}, Then: ui.Notify{Text: c.T(text.ConfidentialTakesResult)}}, nil
}
