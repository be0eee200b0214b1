package screen

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// submissions are the keys for the motions that are handed in for an item.
func (c *Context) submissions(it *meeting.Item) []Action {
	x := c.motion()
	hand := open([]string{"ctrl+o"}, text.MotionSubmit, c.May(x.submission(it)), func() dialog.Dialog {
		waiting := c.M.Waiting(it)
		if x.Question = ""; len(waiting) == 0 {
			return c.submit(it, x)
		}
		options := []dialog.Option{{Label: c.T(text.MotionAnother), Out: Open{c.submit(it, x)}}}
		for _, s := range waiting {
			edit := c.submit(it, motionOf(meeting.Put(s.ID, s)))
			options = append(options, dialog.Option{Label: s.Question, Note: c.T(text.MotionChange), Out: Open{edit}})
		}
		return dialog.NewPick(it.Name, options, func(typed string) tea.Msg { // who types on has another one
			x.Question = typed
			return Open{c.submit(it, x)}
		})
	})
	if hand.Typed = true; len(it.Submissions) == 0 { // found by its name, and not in the foot of a meeting that has none
		return []Action{
			{Name: hand.Name, Why: hand.Why, Do: hand.Do},
			{Keys: hand.Keys, Name: hand.Name, Why: hand.Why, Do: hand.Do, Quiet: true},
		}
	}
	all := c.M.Combinable(it)
	if len(all) < 2 || len(it.Spans) == 0 {
		return []Action{hand}
	}
	together := meeting.Put(c.NewID(), all...)
	return []Action{
		hand,
		{Name: text.MotionsTogether.With(len(all)), Why: c.May(together), Do: func() tea.Msg { return vote(together) }},
	}
}

func motionOf(b meeting.RoundOpened) motion { return motion{RoundOpened: b, rule: *b.Rule} }

func (x motion) submission(it *meeting.Item) meeting.MotionSubmitted {
	b := x.body()
	return meeting.MotionSubmitted{
		Item: it.ID, Submission: meeting.Submission{ID: b.ID, Question: b.Question, Rule: x.rule, Motion: b.Motion},
	}
}

func (c *Context) submit(it *meeting.Item, x motion) dialog.Dialog {
	asks := c.motionQuestions(x, c.T(text.QuestionHint, c.Own(text.QuestionExample)), c.moved(x.Motion))
	return c.form(text.Capital(c.T(text.MotionSubmit))+": "+it.Name, asked(asks),
		func(v []string) (meeting.Body, error) {
			said, err := answered(asks, v, x)
			return said.submission(it), err
		})
}

// vote opens one on a motion, and what its hands are entered in.
func vote(b meeting.RoundOpened) tea.Msg {
	return Record{Body: b, Then: Go{Screen: VoteScreen, Round: b.ID, Count: true}}
}

// putWaiting puts the next motion that was handed in for an item. Before the first of several it asks whether one vote is for all.
func (c *Context) putWaiting(it *meeting.Item, next *meeting.Submission) tea.Msg {
	one, all := c.putMoved(motionOf(meeting.Put(c.NewID(), next))), c.M.Combinable(it)
	begun := func(r *meeting.Round) bool { return r.Title == "" && r.Item == it.ID && r.State != meeting.Void }
	if len(all) < 2 || slices.ContainsFunc(c.M.Rounds, begun) {
		return one
	}
	options := []dialog.Option{
		{Label: c.T(text.MotionsInTurn), Out: one},
		{
			Label: text.Capital(c.T(text.MotionsTogether, len(all))),
			Note:  c.T(text.MotionsTogetherHint),
			Out:   vote(meeting.Put(c.NewID(), all...)),
		},
	}
	if strings.Contains(name.Search(it.Name), "consent") {
		slices.Reverse(options)
	}
	return Open{dialog.NewPick(it.Name, options, nil)}
}

// divide has the clauses of a motion voted on one by one, or takes one out of several that were put together. The next vote opens at once.
func (c *Context) divide(r *meeting.Round) []Action {
	if _, parts := r.Lines(); len(parts) == 0 || r.State != meeting.Open || r.Counted() {
		return nil
	}
	b, called := meeting.MotionDivided{Round: r.ID}, text.MotionDivide
	by := word(text.DivideBy, "", "", func(b *meeting.MotionDivided) *string { return &b.By })
	by.Field, by.Aside = c.member(by.Field), len(r.Together) > 0
	asks := []question[meeting.MotionDivided]{by}
	if len(r.Together) > 0 {
		b.Out, called = r.Together[0].ID, text.MotionTakeOut
		words := func(s *meeting.Submission) string { return s.Question }
		out := choice(text.Question, "", r.Together, r.Together[0], words,
			func(b *meeting.MotionDivided, s *meeting.Submission) { b.Out = s.ID })
		asks = slices.Insert(asks, 0, out)
	}
	next := func(c *Context) tea.Msg {
		done := c.M.Round(r.ID)
		left := slices.DeleteFunc(slices.Clone(done.Together), func(s *meeting.Submission) bool {
			return s.ID == done.Division.Out
		})
		if len(left) == 0 {
			left = append(left, &done.Division.Clauses[0])
		}
		return vote(meeting.Put(c.NewID(), left...))
	}
	return []Action{open([]string{"ctrl+d"}, called, c.May(b), func() dialog.Dialog {
		return c.form(text.Capital(c.T(called)), asked(asks),
			func(v []string) (meeting.Body, error) { return answered(asks, v, b) }, next)
	})}
}

// waiting are the motions that were handed in for an item, and are still to be put.
func (c *Context) waiting(it *meeting.Item) widget.Passage {
	p := widget.Passage{Title: c.T(text.MotionsWaiting)}
	for _, s := range c.M.Waiting(it) {
		p.Lines = append(p.Lines, widget.Plain.Say(s.Question), widget.Faint.Say(c.movedBy(s.Motion)))
	}
	return p
}
