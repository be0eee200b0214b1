package ui

import (
	"slices"

	"thuky/meeting"
)

// StartVote is a request to go on to the vote on the election, award or choice with the ID Election. It opens
// the form that starts that vote.
type StartVote struct {
	Election meeting.ID
	// IsMethodChosen is true if the secretary has just saved the method. The form is then skipped,
	// unless it has ballot papers to issue.
	IsMethodChosen bool
}

// IsRequest implements [request.Request].
func (StartVote) IsRequest() {}

// About returns a context whose texts suit e, which may be nil; see [widget.Frame.About].
func (c *Context) About(e *meeting.Election) *Context {
	if e.IsChoice() == c.IsAboutChoice() {
		return c
	}
	about := *c
	about.Frame = c.Frame.About(e)
	return &about
}

// ActionsAbout gives actions the labels that suit e, which may be nil. It returns actions.
func ActionsAbout(e *meeting.Election, actions []Action) []Action {
	for i := range actions {
		actions[i].isAboutChoice = e.IsChoice()
	}
	return actions
}

// IsAtChoice reports whether the current item of m has a choice between options, but no election or award.
func IsAtChoice(m *meeting.Meeting) bool { return hasOnlyChoicesAtHand(m, nil) }

// hasOnlyChoicesAtHand is like [IsAtChoice], but considers otherwise if the item has none of the three.
func hasOnlyChoicesAtHand(m *meeting.Meeting, otherwise []*meeting.Election) bool {
	if !slices.ContainsFunc(m.Elections, (*meeting.Election).IsChoice) {
		return false
	}

	var elections []*meeting.Election
	for _, p := range m.BusinessUnder(m.CurrentItem()) {
		if e := m.Election(p.Election); e != nil {
			elections = append(elections, e)
		}
	}
	if elections == nil {
		elections = otherwise
	}
	return elections != nil && !slices.ContainsFunc(elections, func(e *meeting.Election) bool { return !e.IsChoice() })
}
