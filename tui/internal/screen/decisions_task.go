package screen

import (
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
)

// task is what is tried to see whether a decision can be given to somebody, or to another than now.
func (c *Context) task(d *meeting.Decision) meeting.TaskGiven {
	probe := meeting.TaskGiven{ID: "probe", Decision: d.ID, Owner: "?"}
	if t := c.M.Task(d.ID); t != nil {
		probe.ID = t.ID
	}
	return probe
}

// taskForm asks who carries a decision out, with whom and by when.
func taskForm(c *Context, d *meeting.Decision) dialog.Dialog {
	t := meeting.Directive{NewDirective: meeting.NewDirective{ID: c.NewID()}}
	if given := c.M.Task(d.ID); given != nil {
		t = *given
	}
	return c.form(c.T(text.TaskGive), []dialog.Field{
		c.owners(dialog.Field{Label: text.DirectiveOwner, Value: t.Owner, Hint: c.T(text.DirectiveOwnerHint)}),
		c.owners(dialog.Field{Label: text.TaskWith, Value: t.With, Hint: c.T(text.TaskWithHint)}),
		dueField(c, t.Due),
	}, func(v []string) (meeting.Body, error) {
		due, err := text.ReadDue(c.Locale, v[2], c.Now)
		return meeting.TaskGiven{ID: t.ID, Decision: d.ID, Owner: v[0], With: v[1], Due: due}, err
	}).Of(paper.DecisionText(c.M, d))
}
