package agenda

import (
	"thuky/meeting"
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
	end := func() request.Request { return ui.Record{Body: meeting.ConfidentialitySet{Item: it.ID}} }
	return append(actions, ui.Action{Name: text.ConfidentialEnd, DisabledReason: allowed, Do: end})
}

// confidentialItemForm returns a form that makes an item confidential, and asks
// what the public minutes say about it.
func confidentialItemForm(c *ui.Context, it *meeting.Item) dialog.Dialog {
	session, _ := c.Meeting.ClosedSession(it.ID)
	fields := []dialog.Field{
		{Label: text.GroundLabel, Value: session.Ground, Hint: c.T(text.GroundHint)},
		{Label: text.ReportedOutcomeLabel, Value: session.Outcome, Hint: c.T(text.ReportedOutcomeHint)},
	}
	title := text.Capitalise(c.T(text.ClosedSessionName)) + ": " + it.Name
	return c.NewForm(title, fields, func(v []string) (meeting.Body, error) {
		typed := meeting.ClosedSession{Ground: v[0], Outcome: v[1]}
		return meeting.ConfidentialitySet{Item: it.ID, Confidential: true, ClosedSession: typed}, nil
	}, ui.Notify{Text: c.T(text.ConfidentialSaved)})
}
