package vote

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// SubmissionActions returns the actions that add and edit motions submitted in
// advance for the agenda item it.
func SubmissionActions(c *ui.Context, it *meeting.Item) []ui.Action {
	x := newMotion(c)
	hand := ui.DialogAction([]string{"ctrl+o"}, text.MotionSubmit, c.CheckFunc(x.submission(it)), func() dialog.Dialog {
		waiting := c.Meeting.Waiting(it)
		if x.Question = ""; len(waiting) == 0 {
			return submit(c, it, x)
		}
		options := []dialog.Option{{Label: c.T(text.MotionAnother), Out: ui.OpenDialog{Dialog: submit(c, it, x)}}}
		for _, s := range waiting {
			edit := submit(c, it, motionOf(meeting.Put(s.ID, s)))
			options = append(options, dialog.Option{
				Label: s.Question, Note: c.T(text.MotionChange), Out: ui.OpenDialog{Dialog: edit},
			})
		}
		return dialog.NewPick(it.Name, options, func(typed string) request.Request { // who types on has another one
			x.Question = typed
			return ui.OpenDialog{Dialog: submit(c, it, x)}
		})
	})
	if hand.TakesText = true; len(it.Submissions) == 0 { // found by its name, and not in the foot of a meeting that has none
		return []ui.Action{
			{Name: hand.Name, DisabledReason: hand.DisabledReason, Do: hand.Do},
			{Keys: hand.Keys, Name: hand.Name, DisabledReason: hand.DisabledReason, Do: hand.Do, HideFromHelp: true},
		}
	}
	all := c.Meeting.Combinable(it)
	if len(all) < 2 || len(it.Spans) == 0 {
		return []ui.Action{hand}
	}
	together := meeting.Put(c.NewID(), all...)
	return []ui.Action{
		hand,
		{
			Name:           text.MotionsTogether.With(len(all)),
			DisabledReason: c.CheckFunc(together),
			Do:             func() request.Request { return openMotionVote(together) },
		},
	}
}

func motionOf(b meeting.RoundOpened) motion { return motion{RoundOpened: b, rule: *b.Rule} }

func (x motion) submission(it *meeting.Item) meeting.MotionSubmitted {
	b := x.body()
	return meeting.MotionSubmitted{
		Item: it.ID, Submission: meeting.Submission{ID: b.ID, Question: b.Question, Rule: x.rule, Motion: b.Motion},
	}
}

func submit(c *ui.Context, it *meeting.Item, x motion) dialog.Dialog {
	asks := motionQuestions(c, x, c.T(text.QuestionHint, c.InMeetingLanguage(text.QuestionExample)), moved(c, x.Motion))
	return c.NewForm(text.Capitalise(c.T(text.MotionSubmit))+": "+it.Name, ui.Fields(asks),
		func(v []string) (meeting.Body, error) {
			said, err := ui.ParseAnswers(asks, v, x)
			return said.submission(it), err
		})
}

// openMotionVote opens one on a motion, and what its hands are entered in.
func openMotionVote(b meeting.RoundOpened) request.Request {
	return ui.Record{Body: b, Then: ui.GoTo{Screen: ui.VoteScreen, Round: b.ID, EnterHands: true}}
}

// PutSubmission returns a request that puts next, a motion submitted for the
// item it, to the vote. Before the first of several, it asks whether to vote on
// them together.
func PutSubmission(c *ui.Context, it *meeting.Item, next *meeting.Submission) request.Request {
	one, all := putMoved(c, motionOf(meeting.Put(c.NewID(), next))), c.Meeting.Combinable(it)
	begun := func(r *meeting.Round) bool { return r.Title == "" && r.Item == it.ID && r.State != meeting.Void }
	if len(all) < 2 || slices.ContainsFunc(c.Meeting.Rounds, begun) {
		return one
	}
	options := []dialog.Option{
		{Label: c.T(text.MotionsInTurn), Out: one},
		{
			Label: text.Capitalise(c.T(text.MotionsTogether, len(all))),
			Note:  c.T(text.MotionsTogetherHint),
			Out:   openMotionVote(meeting.Put(c.NewID(), all...)),
		},
	}
	if strings.Contains(name.Search(it.Name), "consent") {
		slices.Reverse(options)
	}
	return ui.OpenDialog{Dialog: dialog.NewPick(it.Name, options, nil)}
}

// divide has the clauses of a motion voted on one by one, or takes one out of several that were put together. The next vote opens at once.
func divide(c *ui.Context, r *meeting.Round) []ui.Action {
	if _, parts := r.Lines(); len(parts) == 0 || r.State != meeting.Open || r.Counted() {
		return nil
	}
	b, called := meeting.MotionDivided{Round: r.ID}, text.MotionDivide
	by := ui.TextQuestion(text.DivideBy, "", "", func(b *meeting.MotionDivided) *string { return &b.By })
	by.Field, by.Aside = people.PresentMemberField(c, by.Field), len(r.Together) > 0
	asks := []ui.Question[meeting.MotionDivided]{by}
	if len(r.Together) > 0 {
		b.Out, called = r.Together[0].ID, text.MotionTakeOut
		words := func(s *meeting.Submission) string { return s.Question }
		out := ui.ChoiceQuestion(text.Question, "", r.Together, r.Together[0], words,
			func(b *meeting.MotionDivided, s *meeting.Submission) { b.Out = s.ID })
		asks = slices.Insert(asks, 0, out)
	}
	next := func(c *ui.Context) request.Request {
		done := c.Meeting.Round(r.ID)
		left := slices.DeleteFunc(slices.Clone(done.Together), func(s *meeting.Submission) bool {
			return s.ID == done.Division.Out
		})
		if len(left) == 0 {
			left = append(left, &done.Division.Clauses[0])
		}
		return openMotionVote(meeting.Put(c.NewID(), left...))
	}
	return []ui.Action{ui.DialogAction([]string{"ctrl+d"}, called, c.CheckFunc(b), func() dialog.Dialog {
		return c.NewForm(text.Capitalise(c.T(called)), ui.Fields(asks),
			func(v []string) (meeting.Body, error) { return ui.ParseAnswers(asks, v, b) }, ui.WithContext(next))
	})}
}

// SubmissionsPassage returns a passage that lists the motions submitted for the
// item it that have not yet been put to the vote.
func SubmissionsPassage(c *ui.Context, it *meeting.Item) widget.Passage {
	p := widget.Passage{Title: c.T(text.MotionsWaiting)}
	for _, s := range c.Meeting.Waiting(it) {
		p.Lines = append(p.Lines, widget.Plain.Span(s.Question), widget.Faint.Span(movedBy(c, s.Motion)))
	}
	return p
}
