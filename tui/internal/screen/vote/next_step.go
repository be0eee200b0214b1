package vote

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/request"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// CountingStep returns the label and the function of the next step in an open
// vote. at is the number of the current screen.
func CountingStep(c *ui.Context, due meeting.Due, at int, v *Screen) (lang.Text, func() request.Request) {
	duty, pile := due.Duty, c.Meeting.Pile(due.Round)
	if duty == meeting.DeclareResult && v.CheckNoPartialPaper(c, due.Round) != nil {
		duty = meeting.CountVotes
	}
	words := map[meeting.Duty]lang.Text{
		meeting.IssuePapers:   text.DueIssue,
		meeting.CountVotes:    text.DueCount,
		meeting.CompareCounts: text.DueCompare,
		meeting.DeclareResult: text.DueResult,
	}[duty]
	if duty == meeting.CountVotes && !due.Round.Method.Secret() {
		words = text.DueVotes
	}
	about := pile
	if duty == meeting.DeclareResult { // title by title
		about = due.Round
	}
	return c.Literal(words, roomview.VoteHeading(c.Frame, about)), func() request.Request {
		var ask ui.Action
		switch duty {
		case meeting.IssuePapers:
			ask = v.issue(c, due.Round)
		case meeting.DeclareResult:
			ask = v.declare(c, due.Round)
		}
		if ask.Do != nil && ask.Err() == nil {
			return request.Batch{ui.GoTo{Screen: ui.VoteScreen, Round: due.Round.ID}, ask.Do()}
		}
		return v.ContinueRound(at, pile)
	}
}

// ContinueRound returns a request that shows the vote r. If r is already shown,
// the request does what Enter does, unless that would enter a vote that the
// user must first read or hear: then it explains how to enter it. at is the
// number of the current screen.
func (v *Screen) ContinueRound(at int, r *meeting.Round) request.Request {
	there := ui.GoTo{Screen: ui.VoteScreen, Round: r.ID}
	if at != ui.VoteScreen || !v.shows(r) {
		return there
	}
	press := func(c *ui.Context) request.Request {
		if how := v.how(c, r); how != "" {
			return ui.Notify{Text: how}
		}
		actions := v.Actions(c)
		act, found := ui.FindAction(actions, "enter")
		if !found { // nobody is left to be called
			act = actions[0]
		}
		if why := act.Err(); why != nil {
			return request.Error{Err: why}
		}
		return act.Do()
	}
	if v.changed(r) { // what was marked on an earlier paper would be lost
		return ui.WithContext(press)
	}
	return request.Batch{there, ui.WithContext(press)}
}

// how says how the next vote is entered; empty where none is waited for.
func (v *Screen) how(c *ui.Context, r *meeting.Round) string {
	switch {
	case r.State != meeting.Open:
	case r.Method == meeting.Consensus && r.Consensus == nil:
		return c.T(text.AskWait)
	case r.Method == meeting.RollCallVote:
		if units := v.called(c, r); slices.ContainsFunc(units, v.roll.waits(r)) {
			return c.T(text.RollWait, units[v.roll.Index].Name)
		}
	case v.IsMarkingPaper(c):
		switch p := v.inHand(c, r); {
		case !untouched(p), allIn(r, p), recounted(r, p):
		case r.Rule.Strike && len(p.Marks) > len(digits):
			return c.T(text.StrikeNumbers, p.Number)
		case r.Rule.Strike:
			return c.T(text.StrikeMark, p.Number)
		case len(p.Marks) > len(digits):
			return c.T(text.PaperNumbers, p.Number)
		default:
			return c.T(text.PaperMark, p.Number)
		}
	}
	return ""
}
