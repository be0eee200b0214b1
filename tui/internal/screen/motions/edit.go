package motions

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// EditActions returns the actions that change the motion r. They correct its
// movers, qualifiers and category. Before the vote, they also amend or divide
// it. It returns nil if r is nil or an election.
func EditActions(c *ui.Context, r *meeting.Round) []ui.Action {
	if r == nil || !r.IsMotion() || len(r.Parts()) > 1 {
		return nil
	}
	probe := meeting.MoversCorrected{Round: r.ID, Mover: r.Mover + "x", Seconder: r.Seconder}
	edit := ui.DialogAction(nil, text.MoversEdit, c.CheckFunc(probe),
		func() dialog.Dialog { return MoversForm(c, r).StartAt(text.ProposerField) })
	actions := []ui.Action{edit, c.ChangeMatterAction(r.ID)}
	if motion := c.Meeting.Round(r.Amends); r.State != meeting.Open && IsAmendable(motion) {
		another := amendAction(c, motion)
		another.Keys = nil
		actions = append(actions, another)
	}
	if !c.IsPast && c.Device == "" && !r.IsSetAside() {
		form := func() dialog.Dialog { return namedVoteForm(c, r) }
		actions = append(actions, ui.DialogAction(nil, text.NamedVote, c.CheckMinutesEditable, form))
	}
	switch {
	case !IsAmendable(r):
		actions[0].Keys = []string{"ctrl+e"}
	case len(r.Together) == 0: // a motion must leave a joint vote before it is amended
		actions = slices.Insert(actions, 0, amendAction(c, r))
	}
	return append(DivideActions(c, r), actions...)
}

// MoversForm returns a form that changes who proposed and seconded the motion r, and its qualifiers.
func MoversForm(c *ui.Context, r *meeting.Round) *dialog.Form {
	x := openMotion(c, r)
	questions := append(moverAndSeconderQuestions(c, r.Motion), ui.UnderMore(qualifierQuestions(c, x))...)
	title := name.Capitalise(c.T(text.MoversEdit.Label)) + ": " + text.PlainTextOnOneLine(r.Subject)
	return ui.QuestionForm(c.Explain, title, questions, x, func(x motionInput) (request.Request, error) {
		bodies := x.qualifierEvents(c)
		if x.Mover != r.Mover || x.Seconder != r.Seconder {
			bodies = append(bodies, meeting.MoversCorrected{Round: r.ID, Mover: x.Mover, Seconder: x.Seconder})
		}
		return c.RecordTogether(bodies, nil)
	})
}

// IsAmendable reports whether r is an open main motion for which no votes have
// been entered and no poll has been demanded. r may be nil.
func IsAmendable(r *meeting.Round) bool {
	isMainMotion := r != nil && r.IsMotion() && r.Amends == "" && !r.IsMotionOnCombinedPaper()
	return isMainMotion && r.State == meeting.Open && !r.Counted() && r.Demand == nil
}

// DivideActions returns the action that splits the motion r into clauses,
// each with its own vote. If r is a joint vote on several motions, the action
// takes one of them out instead. Either way, it then opens the next vote. The
// result is nil if r cannot be divided.
func DivideActions(c *ui.Context, r *meeting.Round) []ui.Action {
	if _, parts := r.Lines(); len(parts) == 0 || !IsAmendable(r) {
		return nil
	}
	b, label := meeting.MotionDivided{Round: r.ID}, text.MotionDivide
	by := ui.TextQuestion(text.DivideBy, "", "", func(b *meeting.MotionDivided) *string { return &b.By })
	by.Field, by.SkipInitialFocus = people.PresentMemberField(c, by.Field), len(r.Together) > 0
	questions := []ui.Question[meeting.MotionDivided]{by}
	if len(r.Together) > 0 {
		b.Out, label = r.Together[0].ID, text.MotionTakeOut
		words := func(s *meeting.Submission) string { return text.PlainTextOnOneLine(s.Question) }
		out := ui.ChoiceQuestion(text.Question, "", r.Together, r.Together[0], words,
			func(b *meeting.MotionDivided, s *meeting.Submission) { b.Out = s.ID }).WithID(text.MotionField)
		questions = slices.Insert(questions, 0, out)
	}
	openNext := func(c *ui.Context) request.Request {
		divided := c.Meeting.Round(r.ID)
		remaining := slices.DeleteFunc(slices.Clone(divided.Together), func(s *meeting.Submission) bool {
			return s.ID == divided.Division.Out
		})
		if len(remaining) == 0 {
			remaining = append(remaining, &divided.Division.Clauses[0])
		}
		return openMotionVote(meeting.Put(c.NewID(), remaining...))
	}
	return []ui.Action{ui.DialogAction([]string{"ctrl+d"}, label, c.CheckFunc(b), func() dialog.Dialog {
		return ui.EventForm(c, name.Capitalise(c.T(label.Label)), questions, b, ui.AsPayload, ui.WithContext(openNext))
	})}
}
