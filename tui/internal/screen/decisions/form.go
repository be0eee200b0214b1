package decisions

import (
	"errors"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// addDecisionForm returns a form that records a decision made without a vote.
func addDecisionForm(c *ui.Context) dialog.Dialog {
	id := c.NewID()
	matter := newMatterField(c, id, "", "")
	fields := []dialog.Field{{Label: text.DecisionText, Lines: 5, Markup: true}, matter.Field}
	return newDecisionOrActionForm(c, c.T(text.DecisionAdd), meeting.DecisionKey(id), fields,
		func(v []string) (meeting.Body, error) { return meeting.DecisionMade{ID: id, Text: v[0]}, nil },
		matter.recordAfter)
}

// editDecisionForm returns a form that edits the text and category of d.
func editDecisionForm(c *ui.Context, d *meeting.Decision) dialog.Dialog {
	matter := newMatterField(c, d.ID, d.Text, c.Meeting.Matter(d.ID))
	fields := []dialog.Field{{Label: text.DecisionText, Value: d.Text, Lines: 5, Markup: true}, matter.Field}
	return dialog.NewForm(c.T(text.DecisionEdit), fields, c.Explain, func(v []string) (request.Request, error) {
		record, err := c.CheckedRecord(meeting.DecisionChanged{Decision: d.ID, Text: v[0]})
		if errors.Is(err, meeting.ErrNoChange) && v[1] != matter.Value {
			return c.CheckedRecord(matter.choice(v))
		}
		return matter.recordAfter(record, v), err
	})
}

// matterField is the second field of a decision's form, which holds its category.
type matterField struct {
	ui.Question[meeting.Classified]
	c        *ui.Context
	decision meeting.ID
}

// newMatterField returns the field for the category of a decision with the given
// text. For a new decision, words and current are empty. An assistant's device
// does not show the field.
func newMatterField(c *ui.Context, id meeting.ID, words string, current meeting.Matter) matterField {
	q := ui.MatterQuestion(c, words, current, func(b *meeting.Classified, m meeting.Matter) { b.Matter = m })
	if c.Station != "" {
		q.ShowIf = func([]string) bool { return false }
	}
	return matterField{q, c, id}
}

// choice returns the event payload that stores the category in the form's values.
func (f matterField) choice(values []string) meeting.Classified {
	b := meeting.Classified{Of: f.decision}
	_ = f.Parse(values[1], &b) // every choice is valid
	return b
}

// mustBeStored reports whether the form showed the category, or the record would imply
// another one from the text alone.
func (f matterField) mustBeStored(values []string) bool {
	unclassified := meeting.Meeting{Decisions: []*meeting.Decision{{ID: f.decision, Text: values[0]}}}
	return f.ShowIf(values) || (f.c.Station == "" && unclassified.Matter(f.decision) != meeting.Business)
}

// recordAfter extends req, which records the decision's text, so that it also
// stores the category. It returns req unchanged if the category is already stored,
// or need not be.
func (f matterField) recordAfter(req request.Request, values []string) request.Request {
	record, ok := req.(ui.Record)
	choice := f.choice(values)
	choice.With = true
	switch {
	case !ok, !f.mustBeStored(values), errors.Is(f.c.CheckFunc(choice)(), meeting.ErrNoChange):
		return req
	case record.First == nil:
		record.First, record.Body = record.Body, choice
		return record
	}
	return ui.RecordAll{Bodies: []meeting.Body{record.First, record.Body, choice}, Then: record.Then}
}
