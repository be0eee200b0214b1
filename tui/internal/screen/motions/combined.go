package motions

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// CombinedPaperAction returns the menu command that puts several
// motions to a secret vote on one ballot paper.
func CombinedPaperAction(c *ui.Context) ui.Action {
	probe := defaultMotion(c)
	probe.rule.Method = meeting.SecretPapers
	action := ui.DialogAction(nil, text.QuestionsOpen, c.CheckFunc(probe.openedEvent()),
		func() dialog.Dialog { return combinedBallotPaperForm(c) })
	action.TakesText = true
	return action
}

// combinedBallotPaperForm returns a form that puts several motions on one
// secret ballot paper. The user chooses among the submitted motions, which keep
// their own voting rules. Further motions can be typed, and get the meeting's
// usual rule.
func combinedBallotPaperForm(c *ui.Context) dialog.Dialog {
	const typedLines = 5
	waiting, usual := c.Meeting.MotionsAwaitingVote(), defaultMotion(c).rule
	choices := []string{c.T(text.QuestionOnCard), c.T(text.QuestionNotNow)}
	var fields []dialog.Field
	for _, s := range waiting {
		fields = append(fields, dialog.Field{
			Label:   lang.Same(text.PlainTextOnOneLine(s.Question)),
			Choices: choices,
			Value:   choices[0],
			Hint:    text.PlainTextOnOneLine(s.Question),
		})
	}
	fields = append(fields, dialog.Field{
		Label: text.QuestionsTyped, Lines: typedLines,
		Hint: c.T(text.QuestionsHint, text.FormatRuleShort(c, meeting.SecretPapers, usual.Rule)),
	})
	return dialog.NewForm(text.Capitalise(c.T(text.QuestionsOpen)), fields, c.Explain,
		func(values []string) (request.Request, error) {
			var motions []*meeting.Submission
			for i, s := range waiting {
				if values[i] == choices[0] {
					motions = append(motions, s)
				}
			}
			motions = append(motions, motionsFromLines(values[len(waiting)], usual)...)
			if len(motions) < 2 {
				return nil, lang.Errorf(meeting.ErrRange, text.QuestionsTooFew)
			}
			open := meeting.EventToOpenCombinedBallot(c.NewID, motions...)
			return c.CheckedRecord(open, ui.GoTo{Screen: ui.VoteScreen, Round: open.ID})
		})
}

// motionsFromLines returns a motion under the given rule for each line of text
// that is not blank.
func motionsFromLines(typed string, rule meeting.Rule) (motions []*meeting.Submission) {
	for _, question := range ui.NonBlankLines(typed) {
		motions = append(motions, &meeting.Submission{
			Question: question, Rule: rule, Motion: meeting.Motion{About: meeting.MatterOf(question)},
		})
	}
	return motions
}
