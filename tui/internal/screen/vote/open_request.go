package vote

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/request"
)

// Start returns the request that carries out r. If the vote cannot open, such as without a quorum, it says why.
func Start(c *ui.Context, r ui.StartVote) request.Request {
	e := c.Meeting.Election(r.Election)
	if e == nil { // another machine has removed it
		return nil
	}
	if err := StartAction(c, e).Err(); err != nil {
		return request.Error{Err: err}
	}
	if !r.IsMethodChosen || e.Rule.Method.Secret() {
		return openStartForm(e, startForm(c, e, r.IsMethodChosen))
	}

	answers := startAnswers{NewElection: e.NewElection, round: c.NewID()}
	start, err := answers.start(c, askForHands(answers.round))
	if err != nil {
		return request.Error{Err: err}
	}
	return start
}

// askForHands returns the request that opens the form for the hands in the vote with the given ID. It does
// nothing if that vote has another method.
func askForHands(id meeting.ID) ui.WithContext {
	return func(c *ui.Context) request.Request {
		r := c.Meeting.Round(id)
		if r == nil || r.Method != meeting.ShowOfHands {
			return nil
		}
		return ui.OpenStepDialog{Dialog: showOfHandsForm(c, r), Step: due.Step{Duty: due.CountVotes, Round: r}}
	}
}

// withMethodOfLastRound returns the rule of the choice e, with the method of its last round if that can be repeated.
func withMethodOfLastRound(c *ui.Context, e *meeting.Election) meeting.Rule {
	rule, last := e.Rule, c.Meeting.LastRound(e)
	if last != nil && slices.Contains(possibleMethods(c, e), last.MethodForRepeatVote()) {
		rule.Method = last.MethodForRepeatVote()
	}
	return rule
}
