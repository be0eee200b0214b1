package motions

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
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
	type motionList = []*meeting.Submission
	var questions []ui.Question[motionList]
	for _, s := range c.Meeting.MotionsAwaitingVote() {
		words := text.PlainTextOnOneLine(s.Question)
		questions = append(questions, ui.ChoiceQuestion(lang.Same(words), words, ui.BoolChoices, false,
			ui.BoolLabelFunc(c, text.QuestionOnCard, text.QuestionNotNow),
			func(motions *motionList, leftOut bool) {
				if !leftOut {
					*motions = append(*motions, s)
				}
			}))
	}
	usual := defaultMotion(c).under(c, itemOfMotion(c)).rule
	hint := c.T(text.QuestionsHint, text.FormatRuleShort(c, meeting.SecretPapers, usual.Rule))
	further := ui.ParsedQuestion(text.QuestionsTyped, "", hint, func(motions *motionList, lines string) error {
		*motions = append(*motions, motionsFromLines(lines, usual)...)
		return nil
	})
	questions = append(questions, further.WithLines(typedLines))
	submit := func(motions motionList) (request.Request, error) {
		if len(motions) < 2 {
			return nil, lang.Errorf(meeting.ErrRange, text.QuestionsTooFew)
		}
		open := meeting.EventToOpenCombinedBallot(c.NewID, motions...)
		return c.CheckedRecord(open, ui.GoTo{Screen: ui.VoteScreen, Round: open.ID})
	}
	return ui.QuestionForm(c.Explain, name.Capitalise(c.T(text.QuestionsOpen.Label)), questions, nil, submit)
}

// motionsFromLines returns a motion under the given rule for each line of text
// that is not blank.
func motionsFromLines(typed string, rule meeting.Rule) (motions []*meeting.Submission) {
	for _, question := range ui.NonBlankLines(typed) {
		motions = append(motions, &meeting.Submission{
			Question: question, Rule: rule, About: meeting.MatterOf(question),
		})
	}
	return motions
}
