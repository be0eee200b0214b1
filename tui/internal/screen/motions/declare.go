package motions

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// AskBeforeDeclaring returns req behind a question, if it records a decision that needs no count.
// It returns any other request unchanged.
func AskBeforeDeclaring(req request.Request) request.Request {
	bodies := ui.RecordedBy(req)
	if len(bodies) == 0 {
		return req
	}
	outcome := describeOutcome(bodies[len(bodies)-1])
	if outcome == (lang.Text{}) {
		return req
	}
	return ui.WithContext(func(c *ui.Context) request.Request {
		lines := append([]string{text.Capitalise(c.T(outcome)) + "."}, ignoredInstructions(c, bodies)...)
		if subject := subjectOf(c, bodies); subject != "" {
			lines = slices.Insert(lines, 0, text.PlainTextOnOneLine(subject))
		}
		return ui.OpenDialog{Dialog: dialog.NewConfirm(c.T(text.DeclareQuestion), lines, c.T(text.Declare), req)}
	})
}

// subjectOf returns the motion or the names on which bodies decide, or "" if there are none.
func subjectOf(c *ui.Context, bodies []meeting.Body) string {
	for _, b := range bodies {
		switch b := b.(type) {
		case meeting.HeadsAnnounced:
			return ui.JoinNames(append([]meeting.Person{b.Head}, b.Deputies...), meeting.Person.String)
		case meeting.RoundOpened:
			return b.Question
		case meeting.ResultStated:
			return cmp.Or(b.Question, ui.OrZero(c.Meeting.Round(b.Round)).Subject)
		case meeting.MotionLeft:
			return ui.OrZero(c.Meeting.Round(b.Round)).Subject
		}
	}
	return ""
}

// describeOutcome returns the outcome that b declares without a count, or the zero text.
func describeOutcome(b meeting.Body) (outcome lang.Text) {
	switch b := b.(type) {
	case meeting.ResultStated:
		if b.Winners != nil {
			return text.StatedMethod
		}
		for l := range outcome {
			outcome[l] = paper.DescribeUncountedOutcome(lang.Lang(l), b.Statement)
		}
	case meeting.MotionLeft:
		return text.MotionEnds[b.State]
	case meeting.HeadsAnnounced:
		if b.Agreed {
			return text.HeadsAgreed
		}
	}
	return outcome
}

// ignoredInstructions returns the remarks that the minutes would make on the instructions to
// proxies, if bodies end with a stated result.
func ignoredInstructions(c *ui.Context, bodies []meeting.Body) []string {
	stated, ok := bodies[len(bodies)-1].(meeting.ResultStated)
	isInstructed := func(h *meeting.TimedHolding) bool { return len(h.Instructed) > 0 }
	if !ok || !slices.ContainsFunc(c.Meeting.Holdings, isInstructed) {
		return nil
	}
	m, err := c.PreviewAtCursor(bodies...)
	if err != nil { // recording reports it
		return nil
	}
	return paper.IgnoredProxyInstructionSentences(c, m, m.Round(stated.VoteID()))
}
