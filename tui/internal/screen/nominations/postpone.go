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

// PostponeOptions returns the option that postpones the selected election, another, or all that
// are still to be decided. It returns nil if there are none.
func PostponeOptions(c *ui.Context, selected *meeting.Election) []dialog.Option {
	pending := slices.DeleteFunc(c.Meeting.ElectionsInUse(), func(e *meeting.Election) bool {
		return checkPostponable(c, e) != nil || c.Meeting.IsPostponedOrSkipped(e)
	})
	if len(pending) == 0 {
		return nil
	}
	return []dialog.Option{{
		Label: name.Capitalise(c.T(text.ElectionPostpone)), Note: c.T(text.PrintsPostponement),
		Result: ui.BuildDialog(func() dialog.Dialog { return postponeForm(c, pending, selected) }),
	}}
}

// checkPostponable returns the reason why e cannot be postponed, or nil if it can.
func checkPostponable(c *ui.Context, e *meeting.Election) error {
	return c.CheckFunc(meeting.ElectionsPostponed{ID: "probe", Elections: []meeting.ID{e.ID}})()
}

// postponementActions returns the command that cancels the postponement of e, or nil if it has none.
func postponementActions(c *ui.Context, e *meeting.Election) []ui.Action {
	if e.Postponement == nil || !c.Meeting.Signing.IsZero() {
		return nil
	}
	label := c.Literal(text.ElectionResume.Label, e.Name)
	return []ui.Action{c.RecordAction(nil, text.AdHoc(label), meeting.PostponementRemoved{Election: e.ID})}
}

// postponeForm returns a form that asks which of the pending elections is
// postponed, and why. It starts at selected, which must not be nil. If that is not
// pending, the form says why and chooses none.
func postponeForm(c *ui.Context, pending []*meeting.Election, selected *meeting.Election) dialog.Dialog {
	type answers struct {
		election *meeting.Election // nil for all pending elections
		reason   string
	}

	choices := slices.Clone(pending)
	if len(pending) > 1 {
		choices = append(choices, nil)
	}
	label := func(e *meeting.Election) string {
		if e == nil {
			return c.T(text.AllRemainingElections)
		}
		return e.Name
	}

	hint := ""
	if err := checkPostponable(c, selected); err != nil {
		hint = c.Explain(err)
	}
	questions := []ui.Question[answers]{
		ui.TargetQuestion(text.PostponedElection, hint, choices, selected, label,
			func(a *answers, e *meeting.Election) { a.election = e }),
		ui.TextFieldQuestion(dialog.Field{Label: text.Reason, Hint: c.T(text.PostponementHint), Private: true},
			func(a *answers) *string { return &a.reason }),
	}

	id, title := c.NewID(), name.Capitalise(c.T(text.ElectionPostpone))
	return ui.EventForm(c, title, questions, answers{}, func(a answers) (meeting.Body, error) {
		chosen := pending
		if a.election != nil {
			chosen = []*meeting.Election{a.election}
		}
		b := meeting.ElectionsPostponed{
			ID: id, Item: c.Meeting.SectionForPostponement(chosen[0]).AgendaItemID(), Reason: a.reason,
		}
		for _, e := range chosen {
			b.Elections = append(b.Elections, e.ID)
		}
		return b, nil
	}, reportPostponement(id))
}

// reportPostponement returns the request that says where the minutes report the
// postponement with the given ID, once it is recorded.
func reportPostponement(id meeting.ID) ui.WithContext {
	return func(c *ui.Context) request.Request {
		at := slices.IndexFunc(c.Meeting.Elections, func(e *meeting.Election) bool {
			return ui.OrZero(e.Postponement).ID == id
		})
		if at < 0 { // another computer has cancelled it
			return nil
		}
		item := c.Meeting.Item(c.Meeting.PostponedUnder(c.Meeting.Elections[at].Postponement))
		if item == nil {
			return ui.Notify{Text: c.T(text.PostponementMinuted)}
		}
		return ui.Notify{Text: c.T(text.PostponementRecorded, item.Heading())}
	}
}
