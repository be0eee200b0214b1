package vote

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// correctCountActions returns the action that reopens the count of r, so that a
// wrong entry can be corrected. It returns nil unless r has been declared.
func (v *Screen) correctCountActions(c *ui.Context, r *meeting.Round) []ui.Action {
	if r.State != meeting.Declared {
		return nil
	}
	check := c.CheckFunc(meeting.CountReopened{Round: r.ID, Reason: "?"})
	return []ui.Action{ui.DialogAction([]string{"ctrl+k"}, text.CountCorrect, check, func() dialog.Dialog {
		return v.reopenCountForm(c, r)
	})}
}

// reopenCountForm returns the form that asks why the count of r is corrected and,
// if it has ballot papers, which one is wrong.
func (v *Screen) reopenCountForm(c *ui.Context, r *meeting.Round) dialog.Dialog {
	fields := []dialog.Field{
		{Label: text.CountCorrectPaper, Hint: c.T(text.CountPaperHint), Hidden: len(r.Papers) == 0},
		{Label: text.Reason, Hint: c.T(text.CountReasonHint), Private: true},
	}
	title := text.Capitalise(c.T(text.CountCorrect)) + ": " + text.PlainTextOnOneLine(r.Subject)
	return dialog.NewForm(title, fields, c.Explain, func(values []string) (request.Request, error) {
		number, err := parsePaperNumber(r, values[0])
		if err != nil {
			return nil, &dialog.FieldError{Field: 0, Err: err}
		}
		if !ui.LooksLikeReason(values[1]) {
			return nil, &dialog.FieldError{Field: 1, Err: &meeting.Refusal{Why: meeting.ErrReason}}
		}
		return c.CheckedRecord(meeting.CountReopened{Round: r.ID, Reason: values[1]}, v.showEntries(r, number))
	})
}

// parsePaperNumber parses the number of a ballot paper of r. It returns 0 if
// nothing was typed.
func parsePaperNumber(r *meeting.Round, typed string) (int, error) {
	if typed == "" {
		return 0, nil
	}
	number, err := ui.ParseInt(typed)
	if err == nil && (number < 1 || number > len(r.Papers)) {
		err = &meeting.Refusal{Why: text.ErrNoPaper}
	}
	return number, err
}

// showEntries returns a request that shows the entries of the reopened vote r:
// the form for its totals, or the ballot paper with the given number if that is
// not 0.
func (v *Screen) showEntries(r *meeting.Round, paperNumber int) request.Request {
	show := ui.GoTo{Screen: ui.VoteScreen, Round: r.ID}
	if r.Totals != nil {
		show.PressKey = "space"
	}
	if paperNumber == 0 {
		return show
	}
	return request.Batch{show, ui.WithContext(func(c *ui.Context) request.Request {
		v.openEarlierPaper(v.shownRound(c), paperNumber)
		return nil
	})}
}

// reopeningReason returns the reason for which the count of r was reopened, or ""
// if it was not.
func reopeningReason(r *meeting.Round) string {
	for _, part := range r.Parts() {
		if part.Reopened != nil {
			return part.Reopened.Reason
		}
	}
	return ""
}

// undeclaredResultLabel returns the label for the result of the open vote r.
func undeclaredResultLabel(c *ui.Context, r *meeting.Round) string {
	if r.Reopened != nil {
		return text.Capitalise(c.T(text.StateCorrecting))
	}
	return c.T(text.NotDeclared)
}

// declarationWording holds the texts for the step that ends a count.
type declarationWording struct {
	step, action, question lang.Text
}

// wordingOfDeclaration returns the texts for ending the count of r with its
// present result. A correction that leaves the outcome as it was is only
// recorded, not declared.
func wordingOfDeclaration(r *meeting.Round) declarationWording {
	if r.Reopened == nil {
		return declarationWording{text.DueResult, text.Declare, text.DeclareQuestion}
	}
	if v, err := r.Count(); err == nil && r.ChangesOutcome(v) {
		return declarationWording{text.DueNewResult, text.Declare, text.DeclareQuestion}
	}
	return declarationWording{text.DueCorrection, text.CorrectionRecord, text.CorrectionQuestion}
}

// finalWarnings returns the last lines of the question whether to end the count
// of r with the result v. They say what will follow from it.
func finalWarnings(c *ui.Context, r *meeting.Round, v tally.Verdict) []string {
	switch {
	case r.Reopened == nil:
		return []string{c.T(text.DeclareWarning)}
	case !r.ChangesOutcome(v):
		return []string{c.T(text.OutcomeUnchanged)}
	}
	lines, before := []string{c.T(text.OutcomeChanged)}, r.Reopened.Before
	if before.Settlement != nil || len(before.Declined)+len(before.LevelDecisions) > 0 {
		lines = append(lines, c.T(text.LaterDecisionsLapse))
	}
	if warning := unsettledSeatsWarning(c, r, v); warning != "" {
		lines = append(lines, warning)
	}
	if task := c.Meeting.Task(r.ID); task != nil {
		lines = append(lines, c.T(text.TaskLapses, task.Owner))
	}
	return lines
}
