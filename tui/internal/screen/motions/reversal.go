package motions

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/votes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// reconsiderKey is the key that declares a repeated motion in place of the earlier decision.
const reconsiderKey = "ctrl+r"

// ReverseAction returns the menu command with which the meeting reconsiders or rescinds one of its
// own decisions. Its list starts at the motion that selected returns, even if only to say
// that it is not among them.
func ReverseAction(c *ui.Context, selected func() *meeting.Round) ui.Action {
	reason := func() error {
		if len(reversibleMotions(c)) == 0 {
			return lang.Errorf(nil, text.ReverseNothing)
		}
		return c.CheckFunc(defaultMotion(c).move(c)[0])()
	}
	action := ui.DialogAction(nil, text.ReverseName, reason, func() dialog.Dialog {
		var options []dialog.Option
		start, wanted := -1, ui.OrZero(selected()).ID
		for _, r := range slices.Backward(reversibleMotions(c)) {
			if r.ID == wanted {
				start = len(options)
			}
			options = append(options, dialog.Option{
				Label:  text.PlainTextOnOneLine(votes.DecisionText(c.Meeting, c.Meeting.Decision(r.ID))),
				Result: ui.BuildDialog(func() dialog.Dialog { return reversalChoice(c, r) }),
			})
		}
		if start < 0 && wanted != "" && selected().IsMotion() {
			refused := dialog.Option{Label: c.T(text.ReverseSelected), DisabledReason: c.T(text.ReverseNotThis)}
			options = slices.Insert(options, 0, refused)
		}
		return dialog.NewPick(name.Capitalise(c.T(text.ReverseName.Label)), options, nil).StartAt(max(0, start))
	})
	action.SearchOnly = len(c.Meeting.ReversibleMotions()) == 0
	return action
}

// reversibleMotions returns the decided motions that a new motion may quote.
func reversibleMotions(c *ui.Context) []*meeting.Round {
	if c.Meeting.InClosedSession() {
		return c.Meeting.ReversibleMotions()
	}
	return c.Meeting.Public().ReversibleMotions()
}

// reversalChoice returns the list of the ways to go back on the decision on r: by a new motion, or
// by the meeting's last one.
func reversalChoice(c *ui.Context, r *meeting.Round) dialog.Dialog {
	again := repeatedMotion(c, r)
	again.reverses = meeting.ReversalMoved{Of: r.ID, How: meeting.Reconsidered}
	putAgain := again.put(c, debated(again.openedEvent()))
	options := []dialog.Option{{Label: c.T(text.Reconsider), Note: c.T(text.ReconsiderNote), Result: putAgain}}
	if r.Carried() {
		options = append(options, dialog.Option{
			Label: c.T(text.Rescind), Note: c.T(text.RescindNote),
			Result: ui.BuildDialog(func() dialog.Dialog { return rescindForm(c, r) }),
		})
	}
	last := lastMainMotion(c.Meeting)
	for _, how := range []meeting.Reversal{meeting.Reconsidered, meeting.Rescinded} {
		if record, err := c.CheckedRecord(meeting.ReversalMoved{Round: last.ID, Of: r.ID, How: how}); err == nil {
			options = append(options, dialog.Option{
				Label: c.T(text.ReversedByLast, how.Name()), Note: text.PlainTextOnOneLine(last.Subject),
				Result: record,
			})
		}
	}
	return dialog.NewPick(text.PlainTextOnOneLine(r.Subject), options, nil)
}

// lastMainMotion returns the last motion of m that is not an amendment, or nil if there is none.
func lastMainMotion(m *meeting.Meeting) *meeting.Round {
	for _, r := range slices.Backward(m.Rounds) {
		if r.IsMotion() && r.Amends == "" {
			return r
		}
	}
	return nil
}

// rescindForm returns the form for a motion that rescinds the resolution r.
func rescindForm(c *ui.Context, r *meeting.Round) dialog.Dialog {
	x := defaultMotion(c).withLastMotionRule(c).under(c, itemOfMotion(c))
	x.Question = c.InMeetingLanguage(text.RescindMotion, strings.TrimRight(text.PlainTextOnOneLine(r.Subject), "."))
	x.reverses = meeting.ReversalMoved{Of: r.ID, How: meeting.Rescinded}
	return motionForm(c, c.T(text.MotionOpen.Label), wordingQuestion(c, x), x)
}

// A repetition is a motion in the words of an earlier one, whose decision is in force.
type repetition struct{ motion, earlier *meeting.Round }

// findRepetition returns the motion r of m with the motion that it repeats. It reports false if
// there is none, or if r is being corrected.
func findRepetition(c *ui.Context, m *meeting.Meeting, r *meeting.Round) (repetition, bool) {
	x := repetition{r, m.RepeatedBy(r)}
	return x, x.earlier != nil && !c.IsPast && r.Reopened == nil
}

// findStatedRepetition is like findRepetition, for the motion whose result ends bodies.
func findStatedRepetition(c *ui.Context, bodies []meeting.Body) (repetition, bool) {
	stated, ok := bodies[len(bodies)-1].(meeting.ResultStated)
	if !ok || len(c.Meeting.ReversibleMotions()) == 0 {
		return repetition{}, false
	}
	m, err := c.PreviewAtCursor(bodies...)
	if err != nil { // recording reports it
		return repetition{}, false
	}
	return findRepetition(c, m, m.Round(stated.VoteID()))
}

// sharesItem reports whether both motions were put under one agenda item. Under another item, the
// same words are usually another motion, such as "that the report be received".
func (x repetition) sharesItem() bool { return x.motion.Item == x.earlier.Item }

// addAnswers adds to question, which asks whether to record bodies, the answer that also records the
// motion as a reconsideration. If the motions share an item, the user must say which it is.
func (x repetition) addAnswers(c *ui.Context, question *dialog.Confirm, bodies []meeting.Body) {
	b := meeting.ReversalMoved{Round: x.motion.ID, Of: x.earlier.ID, How: meeting.Reconsidered}
	// An answer that is shown alone would look like a default, so the footer names its alternative too.
	instead := dialog.Key{Name: reconsiderKey, Description: text.DeclareInstead, InFooter: true}
	question.WithOption(instead, ui.Record{
		Bodies: slices.Concat(bodies, []meeting.Body{meeting.EventsJoined{}, b}),
		Then:   ui.GoTo{Screen: ui.VoteScreen, Round: b.Round},
	})
	if x.sharesItem() {
		question.WithoutDefault(c.T(text.RepeatedQuestion), text.DeclareSeparate)
	}
}
