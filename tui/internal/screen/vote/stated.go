package vote

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// uncountedResultPayload returns the event payload that records the motion
// x together with its outcome, such as "agreed", without a count of votes.
func (x motionInput) uncountedResultPayload() meeting.ResultStated {
	b := x.openedEvent()
	return meeting.ResultStated{
		ID: b.ID, Question: b.Question, Motion: b.Motion, Statement: x.statement, Seconded: x.seconded,
	}
}

// RecordResultWithoutCountAction returns the palette command that records a
// motion's outcome, such as "agreed", without counting votes. If the vote
// screen v is showing an open motion, the command applies to that motion.
// Otherwise it asks for a new one. onVoteScreen is true if v is the current
// screen.
func RecordResultWithoutCountAction(c *ui.Context, v *Screen, onVoteScreen bool) ui.Action {
	r := c.Meeting.Round(v.CurrentOpenRound(c.Meeting))
	if !onVoteScreen || r == nil || r.Title != "" {
		action := motionFormAction(c, text.StateResult, true)
		action.Keys = nil
		return action
	}
	action := endMotionWithoutCountAction(c, r)
	action.Keys, action.HideFromHelp = nil, v.shownRound(c) != nil && !r.Counted() // the screen lists it
	return action
}

// endMotionWithoutCountAction returns the action that ends the open motion r
// by recording its outcome, such as "agreed", without counting votes.
func endMotionWithoutCountAction(c *ui.Context, r *meeting.Round) ui.Action {
	probe := meeting.ResultStated{Round: r.ID, Statement: meeting.Statement{Word: meeting.WordAgreed}}
	keys := []string{nominations.ResultWithoutCountKey}
	return ui.DialogAction(keys, text.StateResult, c.CheckFunc(probe), func() dialog.Dialog {
		questions := uncountedResultQuestions(c)
		submit := func(v []string) (request.Request, error) {
			x, err := ui.ParseAnswers(questions, v, motionInput{})
			switch {
			case err != nil:
				return nil, err
			case x.setAside != "":
				x.seconded = x.seconded && !r.Seconded
				return ui.RecordAll{Bodies: x.postponeOrWithdrawPayloads(r.ID)}, nil
			}
			return c.CheckedRecord(meeting.ResultStated{Round: r.ID, Statement: x.statement, Seconded: x.seconded})
		}
		return dialog.NewForm(text.PlainTextOnOneLine(r.Subject), ui.Fields(questions), c.Explain, submit)
	})
}

// uncountedResultQuestions returns the form questions for the outcome of a
// motion whose votes were not counted. They do not default to the answers for
// an earlier motion, so that the minutes never say "unanimously" by accident.
func uncountedResultQuestions(c *ui.Context) []ui.Question[motionInput] {
	assents := []meeting.Assent{"", meeting.NobodyAgainst, meeting.Unanimous}
	methods := []meeting.StatedMethod{"", meeting.ByHands, meeting.ByVote}
	return []ui.Question[motionInput]{
		uncountedOutcomeQuestion(c),
		ui.ChoiceQuestion(text.StatedAssent, "", assents, "", ui.LabelFunc(c, text.Assents),
			func(x *motionInput, a meeting.Assent) { x.statement.Assent = a }),
		ui.ChoiceQuestion(text.SecondedLabel, "", ui.BoolChoices, false,
			ui.BoolLabelFunc(c, text.NotStated, text.SecondedNote),
			func(x *motionInput, seconded bool) { x.seconded = seconded }),
		ui.ChoiceQuestion(text.StatedBy, "", methods, "", ui.LabelFunc(c, text.StatedMethods),
			func(x *motionInput, by meeting.StatedMethod) { x.statement.By = by }),
	}
}

// uncountedOutcomeQuestion returns the form question for the outcome of a
// motion whose votes were not counted. The choices are words such as "agreed",
// followed by "postponed" and "withdrawn".
func uncountedOutcomeQuestion(c *ui.Context) ui.Question[motionInput] {
	words, endings := meeting.ResultWords(), []meeting.RoundState{meeting.PutOff, meeting.Dropped}
	labels := append(ui.Labels(words, func(w meeting.ResultWord) string { return c.T(w.Name()) }),
		ui.Labels(endings, ui.LabelFunc(c, text.MotionEnds))...)
	return ui.Question[motionInput]{
		Field: dialog.Field{Label: text.StatedWord, Hint: c.T(text.StatedHint), Choices: labels, Value: labels[0]},
		Parse: func(s string, x *motionInput) error {
			if i := ui.ChoiceIndex(labels, s); i < len(words) {
				x.statement.Word = words[i]
			} else {
				x.setAside = endings[i-len(words)]
			}
			return nil
		},
	}
}

// recordPostponedOrWithdrawnMotion returns a request that records that the
// motion x was proposed, and then postponed or withdrawn without a vote.
func recordPostponedOrWithdrawnMotion(c *ui.Context, x motionInput) (request.Request, error) {
	x.rule = defaultMotion(c).rule
	bodies := []meeting.Body{x.openedEvent()}
	if _, err := c.CheckedRecord(bodies[0]); err != nil {
		return nil, err
	}
	return ui.RecordAll{
		Bodies: append(bodies, x.postponeOrWithdrawPayloads(x.ID)...),
		Then:   ui.GoTo{Screen: ui.VoteScreen, Round: x.ID},
	}, nil
}

// postponeOrWithdrawPayloads returns the event payloads that postpone or withdraw an open
// motion, as the answers in x say.
func (x motionInput) postponeOrWithdrawPayloads(round meeting.ID) (bodies []meeting.Body) {
	if x.seconded {
		bodies = append(bodies, meeting.SecondingNoted{Round: round, Seconded: true})
	}
	return append(bodies, meeting.MotionLeft{Round: round, State: x.setAside})
}

// newMotionForm returns the full form for a new motion, with x as the initial
// answers. Besides the voting methods it offers "result only", which F5
// selects. The form then asks for the outcome, such as "agreed", instead of the
// majority needed.
func newMotionForm(c *ui.Context, x motionInput, hint string) dialog.Dialog {
	questions := motionQuestions(c, x, hint, moverQuestionsIfUsed(c, x.Motion))
	at := slices.IndexFunc(questions, func(q ui.Question[motionInput]) bool { return q.Label == text.MethodLabel })
	resultOnly, method := c.T(text.StatedMethod), &questions[at]
	method.Choices, method.Hint = append(method.Choices, resultOnly), c.T(text.StatedKeyHint)
	if x.resultOnly {
		method.Value = resultOnly
	}
	parseMethod := method.Parse
	method.Parse = func(s string, into *motionInput) error {
		into.resultOnly = s == resultOnly
		if into.resultOnly {
			return nil
		}
		return parseMethod(s, into)
	}
	for i := at + 1; i < len(questions)-1; i++ { // the last question is the type of motion
		asked := questions[i].ShowIf
		questions[i].ShowIf = func(v []string) bool { return v[at] != resultOnly && (asked == nil || asked(v)) }
	}
	result := len(questions)
	for _, q := range uncountedResultQuestions(c) {
		q.ShowIf = func(v []string) bool { return v[at] == resultOnly }
		questions = append(questions, q)
	}
	title := func(v []string) string {
		if v[at] == resultOnly {
			return text.Capitalise(c.T(text.StateResult))
		}
		return c.T(text.MotionOpen)
	}
	return putMotionForm(c, text.MotionOpen, questions, x).
		WithChoiceKey("f5", at, resultOnly, result).
		WithTitleFunc(title)
}

// resultDetailActions returns the actions that add details to the vote r. For a
// motion, they mark it as seconded or record its outcome without counting
// votes. For a declared election, they remove its winners from other lists of
// nominees. It returns nil if r is nil.
func resultDetailActions(c *ui.Context, r *meeting.Round) []ui.Action {
	switch {
	case r == nil:
		return nil
	case r.Title == "":
		seconding := nominations.MarkAsSecondedAction(c, meeting.SecondingNoted{Round: r.ID, Seconded: !r.Seconded})
		if r.State == meeting.Open && !r.Counted() {
			return []ui.Action{endMotionWithoutCountAction(c, r), seconding}
		}
		return []ui.Action{seconding}
	case r.State != meeting.Declared:
		return nil
	}
	return nominations.DropWinnersFromNomineesActions(c, text.DropWinners,
		c.Meeting.EventToWithdrawWinnersOf(c.Meeting.Title(r.Title)))
}

// motionFormAction returns an action with the given name that opens the form
// for a new motion. The form suggests the voting method and majority of the
// last motion. If resultOnly is true, it asks for an outcome, such as "agreed",
// instead.
func motionFormAction(c *ui.Context, name lang.Text, resultOnly bool) ui.Action {
	x := defaultMotion(c)
	var probe meeting.Body = x.openedEvent()
	if c.Meeting.IsWrittenUpWithoutAttendance() { // only a result without figures is possible
		x.statement.Word = meeting.WordAgreed
		probe = x.uncountedResultPayload()
	}
	action := ui.DialogAction([]string{"f5"}, name, c.CheckFunc(probe), func() dialog.Dialog {
		x := x.withLastMotionRule(c)
		x.Question, x.resultOnly = "", x.resultOnly || resultOnly
		if item := c.Meeting.RunningItem(); item != nil {
			x.Question = ItemMotionText(c, item)
		}
		hint := c.T(text.QuestionHint, c.InMeetingLanguage(text.QuestionExample))
		if !x.resultOnly {
			hint += " " + c.T(text.StatedWordingTip)
		}
		if slices.ContainsFunc(c.Meeting.Rounds, isAmendable) { // the user may mean to move an amendment
			hint = c.T(text.AmendmentKey)
		}
		return newMotionForm(c, x, hint)
	})
	action.TakesText = true
	return action
}

// withLastMotionRule returns x with the voting method of the meeting's last
// motion, ignoring amendments. It also copies the last majority that was
// required, unless the meeting has a default rule for motions.
//
// In a meeting that is entered after it took place, the first motion defaults
// to an outcome without a count, such as "agreed".
func (x motionInput) withLastMotionRule(c *ui.Context) motionInput {
	x.resultOnly = c.Meeting.IsWrittenUp()
	for _, r := range c.Meeting.Rounds {
		hadNoVote := r.State == meeting.PutOff || r.State == meeting.Dropped
		if r.Title != "" || r.Amends != "" || (hadNoVote && x.resultOnly) {
			continue
		}
		x.resultOnly = r.Stated != nil
		switch {
		case x.resultOnly:
		case c.Meeting.MotionRule != nil:
			x.rule.Method = r.MethodForRepeatVote()
		default:
			x.rule.Method, x.rule.Rule, x.rule.Ties = r.MethodForRepeatVote(), r.RuleAsOpened(), r.Ties
			x.rule.Weighted = x.rule.Weighted && r.Demand == nil // a poll is demanded for one motion only
			x.customRule = !slices.ContainsFunc(motionRules(c), x.hasSameMajorityRule)
		}
	}
	return x
}

// hasSameMajorityRule reports whether x needs the same majority as the rule p, and
// settles a tie in the same way.
func (x motionInput) hasSameMajorityRule(p meeting.Profile) bool {
	p.Rule.Weighted = x.rule.Weighted
	return slices.Equal(p.Rule.Ties, x.rule.Ties) && p.Rule.Rule == x.rule.Rule
}

// reopenUncountedResultForm returns a request that opens the motion form,
// filled in from x, to ask for an outcome such as "agreed" without counting
// votes. It is used after the motion's previous outcome was declared void.
func reopenUncountedResultForm(c *ui.Context, x motionInput) request.Request {
	x.resultOnly = true
	return ui.OpenDialog{Dialog: newMotionForm(c, x, "")}
}
