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
	f := decisionForm{c: c, id: c.NewID(), oldMatter: meeting.Business}
	payload := func(a decisionAnswers) (meeting.Body, error) {
		return meeting.DecisionMade{ID: f.id, Text: a.wording}, nil
	}
	key := meeting.DecisionKey(f.id)
	return newDecisionOrActionForm(c, c.T(text.DecisionAdd.Label), key, f.questions(""), payload, f.withMatter)
}

// editDecisionForm returns a form that edits the text and category of d.
func editDecisionForm(c *ui.Context, d *meeting.Decision) dialog.Dialog {
	f := decisionForm{c: c, id: d.ID, oldMatter: c.Meeting.Matter(d.ID)}
	submit := func(a decisionAnswers) (request.Request, error) {
		record, err := c.CheckedRecord(meeting.DecisionChanged{Decision: d.ID, Text: a.wording})
		if errors.Is(err, meeting.ErrNoChange) && a.matter != f.oldMatter {
			return c.CheckedRecord(meeting.Classified{Of: d.ID, Matter: a.matter})
		}
		return f.withMatter(record, a), err
	}
	return ui.QuestionForm(c.Explain, c.T(text.DecisionEdit), f.questions(d.Text), decisionAnswers{}, submit)
}

// decisionAnswers holds the text and category that were entered for a decision.
type decisionAnswers struct {
	wording string
	matter  meeting.Matter
}

// decisionForm is the common part of the forms that add and edit a decision.
type decisionForm struct {
	c         *ui.Context
	id        meeting.ID
	oldMatter meeting.Matter // the category when the form opened
}

// questions returns the questions about the decision's text, which starts as words,
// and its category. An assistant's device does not show the category.
func (f decisionForm) questions(words string) []ui.Question[decisionAnswers] {
	wording := ui.TextFieldQuestion(dialog.Field{
		Label: text.DecisionText, Value: words, TextBox: dialog.TextBox{Lines: 5, Markup: true},
	},
		func(a *decisionAnswers) *string { return &a.wording })
	matter := ui.MatterQuestion(f.c, wording, f.oldMatter, func(a *decisionAnswers, m meeting.Matter) { a.matter = m })
	if f.c.Device != "" {
		matter.ShowIf = func([]string) bool { return false }
	}
	return []ui.Question[decisionAnswers]{wording, matter}
}

// mustStoreMatter reports whether the form showed the category, or the record would imply
// another one from the text alone.
func (f decisionForm) mustStoreMatter(words string) bool {
	shown := f.oldMatter != meeting.Business || meeting.MatterOf(words) != meeting.Business
	unclassified := meeting.Meeting{Decisions: []*meeting.Decision{{ID: f.id, Text: words}}}
	return f.c.Device == "" && (shown || unclassified.Matter(f.id) != meeting.Business)
}

// withMatter extends req, which records the decision's text, so that it also
// stores the category. It returns req unchanged if the category is already stored,
// or need not be.
func (f decisionForm) withMatter(req request.Request, a decisionAnswers) request.Request {
	record, ok := req.(ui.Record)
	choice := meeting.Classified{Of: f.id, Matter: a.matter, With: true}
	if !ok || !f.mustStoreMatter(a.wording) || errors.Is(f.c.CheckFunc(choice)(), meeting.ErrNoChange) {
		return req
	}

	record.Bodies = append(record.Bodies, choice)
	return record
}
