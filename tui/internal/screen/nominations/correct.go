package nominations

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Subject implements [ui.SubjectScreen].
func (n *Screen) Subject(c *ui.Context) ui.Subject {
	e := ui.OrZero(n.SelectedElection(c.Meeting))
	if n.cursor.Index >= len(e.Nominees) {
		return ui.Subject{Election: e.ID}
	}
	return ui.Subject{Election: e.ID, ID: e.Nominees[n.cursor.Index].ID}
}

// RuleForm returns the form for the election e, starting at its pass mark. It leaves out the
// way of voting, because the entries of a count depend on that.
func RuleForm(c *ui.Context, e *meeting.Election) dialog.Dialog {
	c = c.About(e)
	questions := foldDetails(c, e.NewElection, ElectionQuestions(c, e.NewElection))
	omitted := []text.FieldID{text.SeatsField, text.MethodField, text.MarkingField, text.SealedField}
	for i := range questions {
		questions[i].SkipInitialFocus = i < ui.QuestionIndex(questions, text.ThresholdField)
		if slices.Contains(omitted, questions[i].ID) {
			questions[i].ShowIf = func([]string) bool { return false }
		}
	}
	clearSourceOfChangedRule(questions)
	return dialog.NewForm(e.Name, ui.FormFields(questions), c.Explain, func(values []string) (request.Request, error) {
		changed, err := parseChangedAnswers(questions, values, e.NewElection)
		if err != nil {
			return nil, err
		}
		return c.CheckedRecord(meeting.ElectionChanged{NewElection: changed})
	})
}
