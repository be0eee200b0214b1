package decisions

import (
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/parse/dates"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// assignmentProbe returns a placeholder event payload for checking whether d
// can be assigned, or reassigned, to someone.
func assignmentProbe(c *ui.Context, d *meeting.Decision) meeting.TaskGiven {
	probe := meeting.TaskGiven{ID: "probe", Decision: d.ID, Owner: "?"}
	if t := c.Meeting.Task(d.ID); t != nil {
		probe.ID = t.ID
	}
	return probe
}

// assignDecisionForm returns a form that asks who must carry out d, who helps,
// and by when.
func assignDecisionForm(c *ui.Context, d *meeting.Decision) dialog.Dialog {
	t := meeting.Directive{NewDirective: meeting.NewDirective{ID: c.NewID()}}
	if given := c.Meeting.Task(d.ID); given != nil {
		t = *given
	}
	return c.NewForm(c.T(text.ActionAssign), []dialog.Field{
		people.OwnersField(c,
			dialog.Field{Label: text.DirectiveOwner, Value: t.Owner, Hint: c.T(text.DirectiveOwnerHint)}),
		people.OwnersField(c,
			dialog.Field{Label: text.ActionHelpers, Value: t.With, Hint: c.T(text.ActionHelpersHint)}),
		dueDateField(c, t.Due),
	}, func(v []string) (meeting.Body, error) {
		due, err := dates.ParseDueDate(c.Locale, v[2], c.MeetingTime())
		return meeting.TaskGiven{ID: t.ID, Decision: d.ID, Owner: v[0], With: v[1], Due: due}, err
	}).WithSubject(text.PlainTextOnOneLine(paper.DecisionText(c.Meeting, d)))
}
