package motions

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// AbandonForm returns a form that ends the motion r without a vote: it is
// withdrawn, postponed, or cancelled for a given reason.
func AbandonForm(c *ui.Context, r *meeting.Round) dialog.Dialog {
	type answers struct {
		state         meeting.RoundState
		until, reason string
	}
	states := []meeting.RoundState{meeting.Dropped, meeting.PutOff, meeting.Void}
	state := ui.TargetQuestion(text.MotionEnd, "", states, r.State, ui.LabelFunc(c, text.MotionEnds),
		func(a *answers, s meeting.RoundState) { a.state = s }).WithID(text.OutcomeField)
	until := ui.TextQuestion(text.MotionUntil, "", c.T(text.MotionUntilHint),
		func(a *answers) *string { return &a.until })
	until.ShowIf = ui.FromAnswers(func(a answers) bool { return a.state == meeting.PutOff }, state)
	until.Read = until.Read.WithMeaning(func(typed string) string {
		if isIndefinite(typed) {
			return c.T(text.OtherOutcomeHint)
		}
		return ""
	})
	reason := ui.TextQuestion(text.Reason, "", c.T(text.AdaptToVotingMethod(r.Method, text.VoidHint)),
		func(a *answers) *string { return &a.reason })
	reason.Private = true
	reason.ShowIf = ui.FromAnswers(func(a answers) bool { return a.state == meeting.Void }, state)
	submit := func(a answers) (request.Request, error) {
		if a.state == meeting.Void {
			return c.CheckedRecord(meeting.RoundVoided{Round: r.ID, Reason: a.reason})
		}
		return c.RecordTogether(setAsideEvents(c, r, a.state, a.until), nil)
	}
	title := c.T(text.MotionEnd) + ": " + text.PlainTextOnOneLine(r.Subject)
	return ui.QuestionForm(c.Explain, title, []ui.Question[answers]{state, until, reason}, answers{}, submit)
}

// isIndefinite reports whether until, the time to which a motion is postponed, means never.
func isIndefinite(until string) bool {
	return slices.Contains([]string{
		"indefinitely", "indefinite", "sine die", "vo thoi han", "khong thoi han", "khong xac dinh",
	}, name.Search(until))
}

// setAsideEvents returns the event payloads that withdraw or postpone the motion r. Its open
// amendment is postponed with it, or else is not put.
func setAsideEvents(c *ui.Context, r *meeting.Round, state meeting.RoundState, until string) (bodies []meeting.Body) {
	returns := state == meeting.PutOff && !isIndefinite(until)
	switch amendment := OpenAmendment(c.Meeting, r); {
	case amendment == nil:
	case returns:
		bodies = append(bodies, meeting.MotionLeft{Round: amendment.ID, State: state})
	default:
		bodies = append(bodies, meeting.MotionEnded{Round: amendment.ID, State: meeting.NotPut})
	}
	switch {
	case returns:
		return append(bodies, meeting.MotionLeft{Round: r.ID, State: state, Until: until})
	case state == meeting.PutOff:
		words := c.InMeetingLanguage(text.PostponedAs, until)
		return append(bodies, meeting.MotionEnded{Round: r.ID, State: meeting.NoDecision, Words: words})
	}
	return append(bodies, meeting.MotionLeft{Round: r.ID, State: state})
}

// OpenAmendment returns the open amendment to the motion r, or nil if there is none.
func OpenAmendment(m *meeting.Meeting, r *meeting.Round) *meeting.Round {
	for _, amendment := range m.AmendmentsTo(r) {
		if amendment.State == meeting.Open {
			return amendment
		}
	}
	return nil
}
