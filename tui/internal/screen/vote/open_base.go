package vote

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// A congress's sample elections count every delegate, present or not. This file lets the secretary
// choose another total for all of them, in the form that starts the first.

// hasSampleBase reports whether e needs a simple majority of all the members only because its meeting
// type proposed that.
func hasSampleBase(c *ui.Context, e *meeting.Election) bool {
	isSimple := e.Rule.Threshold.Num > 0 && 2*e.Rule.Threshold.Num <= e.Rule.Threshold.Den
	return e.Rule.Base == tally.Members && isSimple && !c.Meeting.HasOwnRule(e) && canChangeRule(c, e)
}

// baseQuestions returns the question for the total of e and of the elections like it. It returns nil if
// nobody is absent, or an election has already been counted out of all the members.
func baseQuestions(c *ui.Context, e *meeting.Election) []startQuestion {
	turnout := c.AtCursor().TurnoutIfVoteOpenedNow()
	hasAbsentees := !turnout.Unknown.Any() && turnout.Present < turnout.Members
	keptBase := func(r *meeting.Round) bool { return !r.IsMotion() && !r.Uncounted() && r.Rule.Base == tally.Members }
	if !c.Settings.Persons || !hasAbsentees || !hasSampleBase(c, e) || slices.ContainsFunc(c.Meeting.Rounds, keptBase) {
		return nil
	}

	bases := []tally.Base{tally.Members, tally.Present, tally.Voters, tally.Valid}
	q := ui.ChoiceQuestion(text.BaseLabel, c.T(text.BaseForAllHint, turnout.Present, turnout.Members), bases,
		tally.Members, ui.LabelFunc(c, text.Bases), func(a *startAnswers, b tally.Base) { a.base = b })
	q.RarelyChanged, q.SkipInitialFocus = true, true
	return []startQuestion{q}
}

// withChosenBase returns e with the total that the form gives it.
func (a startAnswers) withChosenBase(c *ui.Context, e *meeting.Election) meeting.NewElection {
	n := e.NewElection
	if a.base != "" && a.base != tally.Members && hasSampleBase(c, e) {
		n.Rule.Base, n.Rule.Source = a.base, ""
	}
	return n
}
