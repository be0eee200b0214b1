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

// hasSampleBase reports whether t needs a simple majority of all the members only because its meeting
// type proposed that.
func hasSampleBase(c *ui.Context, t *meeting.Election) bool {
	isSimple := t.Rule.Threshold.Num > 0 && 2*t.Rule.Threshold.Num <= t.Rule.Threshold.Den
	return t.Rule.Base == tally.Members && isSimple && !c.Meeting.HasOwnRule(t) && canChangeRule(c, t)
}

// baseQuestions returns the question for the total of t and of the elections like it. It returns nil if
// nobody is absent, or an election has already been counted out of all the members.
func baseQuestions(c *ui.Context, t *meeting.Election) []startQuestion {
	turnout := c.AtCursor().TurnoutIfVoteOpenedNow()
	hasAbsentees := !turnout.Unknown.Any() && turnout.Present < turnout.Members
	keptBase := func(r *meeting.Round) bool { return !r.IsMotion() && !r.Uncounted() && r.Rule.Base == tally.Members }
	if !c.Settings.Persons || !hasAbsentees || !hasSampleBase(c, t) || slices.ContainsFunc(c.Meeting.Rounds, keptBase) {
		return nil
	}

	bases := []tally.Base{tally.Members, tally.Present, tally.Voters, tally.Valid}
	q := ui.ChoiceQuestion(text.BaseLabel, c.T(text.BaseForAllHint, turnout.Present, turnout.Members), bases,
		tally.Members, ui.LabelFunc(c, text.Bases), func(a *startAnswers, b tally.Base) { a.base = b })
	q.RarelyChanged, q.SkipInitialFocus = true, true
	return []startQuestion{q}
}

// withChosenBase returns t with the total that the form gives it.
func (a startAnswers) withChosenBase(c *ui.Context, t *meeting.Election) meeting.NewElection {
	n := t.NewElection
	if a.base != "" && a.base != tally.Members && hasSampleBase(c, t) {
		n.Rule.Base, n.Rule.Source = a.base, ""
	}
	return n
}
