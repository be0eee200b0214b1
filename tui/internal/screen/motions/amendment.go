package motions

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// amendKey proposes an amendment.
const amendKey = "ctrl+e"

// amendmentTo returns a new amendment to the motion r, with placeholder text.
func amendmentTo(c *ui.Context, r *meeting.Round) motionInput {
	x, isWeighted := defaultMotion(c), UnderCurrentWeighting(c.Meeting, r).Rule.Weighted
	x.rule.Method, x.rule.Weighted, x.Amends = r.MethodForRepeatVote(), isWeighted, r.ID
	return x
}

// motionToAmend returns the latest motion that can be amended now, or nil if there is none.
func motionToAmend(c *ui.Context) *meeting.Round {
	for _, r := range slices.Backward(c.Meeting.Rounds) {
		if IsAmendable(r) && len(r.Together) == 0 && amendAction(c, r).Err() == nil {
			return r
		}
	}
	return nil
}

// offerAmendment lets the amendKey turn form, which is for the new motion x, into that for any
// [motionToAmend]. The answers to wording and movers go with it.
func offerAmendment(c *ui.Context, form *dialog.Form, x motionInput, wording motionQuestion, movers []motionQuestion) {
	if motionToAmend(c) == nil {
		return
	}

	form.WithFooterKey(amendKey, text.AmendmentOpen.Label)
	form.WithHandover(amendKey, func(values []string) request.Request {
		return ui.WithContext(func(c *ui.Context) request.Request {
			r := motionToAmend(c)
			if r == nil { // a command of the menu has ended the motion
				return ui.OpenDialog{Dialog: form}
			}

			amendment := amendmentTo(c, r)
			amendment.Mover, amendment.Seconder = movers[0].Text(values), movers[1].Text(values)
			next := amendmentForm(c, r, amendment)
			if words := wording.Text(values); words != wording.Value {
				next.Fill(text.MotionField, words)
			}
			return request.Batch{ui.SaveDraft{Key: x.draftKey}, ui.OpenDialog{Dialog: next}}
		})
	})
}

// amendAction returns the action that proposes an amendment to the motion r.
func amendAction(c *ui.Context, r *meeting.Round) ui.Action {
	x := amendmentTo(c, r)
	action := ui.DialogAction([]string{amendKey}, text.AmendmentOpen, c.CheckFunc(x.openedEvent()),
		func() dialog.Dialog { return amendmentForm(c, r, x) })
	action.TakesText = true
	return action
}

// amendmentForm returns the form that moves the amendment x to the motion r. It takes the words of
// the amendment, the motion's new text, or both.
func amendmentForm(c *ui.Context, r *meeting.Round, x motionInput) *dialog.Form {
	newText := ui.ParsedQuestion(text.AmendedText, r.Subject, c.T(text.AmendedHint),
		func(x *motionInput, typed string) error {
			if name.Normalize(typed) != name.Normalize(r.Subject) {
				x.Reads = typed
			}
			return nil
		}).WithNotPrinted(text.PrintedIfDecisive)
	words := ui.ParsedQuestion(text.AmendmentLabel, "", c.T(text.AmendmentHint),
		func(x *motionInput, typed string) error {
			x.Question = cmp.Or(typed, x.Reads)
			return nil
		}).WithID(text.MotionField)
	newText.TextBox.Markup, newText.SkipInitialFocus, words.TextBox.Markup = true, true, true
	return motionForm(c, c.T(text.AmendmentOpen.Label), words, x, newText)
}

// resumedAmendment returns the event payload that reopens the amendment with which an earlier
// meeting postponed the new motion x. It returns nil if there is none.
func (x motionInput) resumedAmendment(c *ui.Context) []meeting.Body {
	words := c.Meeting.AmendmentToResume(x.Question)
	if words == "" || x.isMoved || x.Amends != "" {
		return nil
	}
	amendment := motionInput{rule: defaultMotion(c).rule}
	amendment.ID, amendment.Question, amendment.Amends = x.ID+"-a", words, x.ID
	return amendment.move(c)
}

// finalWordsQuestion returns the question for the words in which the open motion x is decided.
func finalWordsQuestion(c *ui.Context, x motionInput) motionQuestion {
	q := ui.ParsedQuestion(text.FinalWords, x.Question, c.T(text.FinalWordsHint),
		func(answered *motionInput, typed string) error {
			if name.Normalize(typed) == name.Normalize(x.Question) {
				return nil
			}
			if typed == "" {
				return &meeting.Refusal{Why: meeting.ErrEmpty}
			}
			if r, err := parseResult(c, typed); err == nil && !r.mayBeWords() {
				return errResultAsWords
			}
			answered.finalWords = typed
			return nil
		})
	q.TextBox.Markup, q.TextBox.ValueIsDefault = true, true
	return q
}
