package motions

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// SubmitAction returns the shortcut that adds or edits the motions submitted in advance for an
// agenda item. In the menu, the command that adds business leads to it.
func SubmitAction(c *ui.Context, item *meeting.Item) ui.Action {
	x := defaultMotion(c)
	return ui.Action{
		Keys: []string{"ctrl+o"}, Command: text.MotionSubmit, HideFromHelp: true, TakesText: true,
		DisabledReason: c.CheckFunc(x.submittedEvent(item)),
		Do:             func() request.Request { return ui.OpenDialog{Dialog: submissionDialog(c, item, x)} },
	}
}

// SubmissionActions returns the actions that add and edit motions submitted in
// advance for an agenda item, and that put them to the vote together.
func SubmissionActions(c *ui.Context, item *meeting.Item) []ui.Action {
	submit := SubmitAction(c, item)
	combinable := c.Meeting.Combinable(item)
	if len(combinable) < 2 || len(item.Spans) == 0 {
		return []ui.Action{submit}
	}
	together := meeting.Put(c.NewID(), combinable...)
	return []ui.Action{
		submit,
		{
			Command:        text.MotionsTogether.With(len(combinable)),
			DisabledReason: c.CheckFunc(together),
			Do:             func() request.Request { return openMotionVote(together) },
		},
	}
}

// submissionDialog returns the form that submits the motion x in advance for an
// agenda item. If the item already has motions waiting, it returns a list that
// also offers to edit them.
func submissionDialog(c *ui.Context, item *meeting.Item, x motionInput) dialog.Dialog {
	x = x.under(c, item)
	x.Question = ""
	waiting := c.Meeting.Waiting(item)
	if len(waiting) == 0 {
		return submitMotionForm(c, item, x)
	}
	options := []dialog.Option{
		{Label: c.T(text.MotionAnother), Result: ui.OpenDialog{Dialog: submitMotionForm(c, item, x)}},
	}
	for _, s := range waiting {
		edit := submitMotionForm(c, item, motionFromEvent(meeting.Put(s.ID, s)))
		options = append(options, dialog.Option{
			Label:  text.PlainTextOnOneLine(s.Question),
			Note:   c.T(text.MotionChange),
			Result: ui.OpenDialog{Dialog: edit},
		})
	}
	return dialog.NewPick(item.Name, options, func(typed string) request.Request {
		x.Question = typed // typed text starts a new motion
		return ui.OpenDialog{Dialog: submitMotionForm(c, item, x)}
	})
}

// motionFromEvent converts the event payload b, which opens a vote on a motion,
// to the values of the motion form. b.Rule must not be nil.
func motionFromEvent(b meeting.RoundOpened) motionInput {
	return motionInput{RoundOpened: b, rule: *b.Rule}
}

// submittedEvent returns the event payload that submits the motion x in advance
// for the given agenda item.
func (x motionInput) submittedEvent(item *meeting.Item) meeting.MotionSubmitted {
	b := x.openedEvent()
	return meeting.MotionSubmitted{
		Item: item.ID, ID: b.ID, Question: b.Question, Rule: x.rule, Motion: b.Motion,
	}
}

// submitMotionForm returns a form, filled in from x, that submits a motion in
// advance for the given agenda item.
func submitMotionForm(c *ui.Context, item *meeting.Item, x motionInput) dialog.Dialog {
	wording := wordingQuestion(c, x)
	questions := slices.Concat([]motionQuestion{wording}, moverAndSeconderQuestions(c, x.Motion),
		votingRuleQuestions(c, x), []motionQuestion{matterQuestion(c, wording, x)})
	return ui.EventForm(c, name.Capitalise(c.T(text.MotionSubmit.Label))+": "+item.Name, questions, x,
		func(answered motionInput) (meeting.Body, error) { return answered.submittedEvent(item), nil })
}

// PutSubmission returns a request that opens the vote on a motion that was
// submitted in advance for an agenda item. Before the first of several such
// motions, it asks whether to vote on them together.
func PutSubmission(c *ui.Context, item *meeting.Item, next *meeting.Submission) request.Request {
	x, usual := motionFromEvent(meeting.Put(c.NewID(), next)), defaultMotion(c)
	if x.rule.Method == usual.rule.Method { // nobody planned another method for it
		x.rule.Method = usual.withLastMotionRule(c).rule.Method
	}
	putAlone := putMotionAskingMover(c, x)
	combinable := c.Meeting.Combinable(item)
	isItemVote := func(r *meeting.Round) bool { return r.IsMotion() && r.Item == item.ID && r.State != meeting.Void }
	if len(combinable) < 2 || slices.ContainsFunc(c.Meeting.Rounds, isItemVote) {
		return putAlone
	}
	options := []dialog.Option{
		{Label: c.T(text.MotionsInTurn), Result: putAlone},
		{
			Label:  name.Capitalise(c.T(text.MotionsTogether.Label, len(combinable))),
			Note:   c.T(text.MotionsTogetherHint),
			Result: openMotionVote(meeting.Put(c.NewID(), combinable...)),
		},
	}
	if c.Meeting.IsWeighted() {
		options = append(options, dialog.Option{
			Label: name.Capitalise(c.T(text.QuestionsOpen.Label)), Note: c.T(text.QuestionsNote),
			Result: ui.BuildDialog(func() dialog.Dialog { return combinedBallotPaperForm(c) }),
		})
	}
	if strings.Contains(name.Search(item.Name), "consent") { // a consent agenda is usually voted on as a whole
		slices.Reverse(options)
	}
	return ui.OpenDialog{Dialog: dialog.NewPick(item.Name, options, nil)}
}

// SubmissionsPassage returns a block of text that lists an agenda item's
// submitted motions that have not yet been put to the vote.
func SubmissionsPassage(c *ui.Context, item *meeting.Item) widget.Passage {
	p := widget.Passage{Title: c.T(text.MotionsWaiting)}
	for _, s := range c.Meeting.Waiting(item) {
		p.Lines = append(p.Lines, widget.Plain.Span(text.WithoutMarkup(s.Question)),
			widget.Faint.Span(FormatMovers(c, s.Motion)))
	}
	return p
}
