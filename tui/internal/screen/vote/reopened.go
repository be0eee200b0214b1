package vote

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// This file finishes a count that a [meeting.CountReopened] left open. The screens record no
// such event, but a stored meeting may have one.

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
		return declarationWording{text.DueResult, text.Declare.Label, text.DeclareQuestion}
	}
	if v, err := r.Count(); err == nil && r.ChangesOutcome(v) {
		return declarationWording{text.DueNewResult, text.Declare.Label, text.DeclareQuestion}
	}
	return declarationWording{text.DueCorrection, text.CorrectionRecord, text.CorrectionQuestion}
}

// finalWarnings returns the last lines of the question whether to end the count
// of r with the result v. They say what will follow from it.
func finalWarnings(c *ui.Context, r *meeting.Round, v tally.Verdict) []string {
	switch {
	case r.Reopened == nil && c.VisibleToRoom: // the warning would cast doubt on the result
		return nil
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
