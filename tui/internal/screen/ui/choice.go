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

// About returns a context whose texts suit t, which may be nil; see [widget.Frame.About].
func (c *Context) About(t *meeting.Election) *Context {
	if t.IsChoice() == c.IsAboutChoice() {
		return c
	}
	about := *c
	about.Frame = c.Frame.About(t)
	return &about
}

// ActionsAbout gives actions the labels that suit t, which may be nil. It returns actions.
func ActionsAbout(t *meeting.Election, actions []Action) []Action {
	for i := range actions {
		actions[i].isAboutChoice = t.IsChoice()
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
		if t := m.Election(p.Election); t != nil {
			elections = append(elections, t)
		}
	}
	if elections == nil {
		elections = otherwise
	}
	return elections != nil && !slices.ContainsFunc(elections, func(t *meeting.Election) bool { return !t.IsChoice() })
}
