package vote

import (
	"cmp"
	"reflect"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// This file turns the answers of the start form into events.

// errNoBallotPapers refuses to export the ballot papers of a vote that has none.
var errNoBallotPapers = lang.Errorf(meeting.ErrWrongMethod, text.BallotsNeedSecret)

func (a startAnswers) usesCombinedPaper() bool { return a.combined && a.Rule.Method.Secret() }

// start returns the request that starts the vote, or that asks for the result if no vote is held. The
// requests in then are handled once the vote has opened.
func (a startAnswers) start(c *ui.Context, then ...request.Request) (request.Request, error) {
	e := c.Meeting.Election(a.ID)
	show := ui.GoTo{Screen: ui.VoteScreen, Round: a.round}
	switch {
	case e == nil: // another machine has removed it
		return nil, &meeting.Refusal{Why: meeting.ErrUnknown, Details: []any{a.Name}}
	case a.Rule.Method == winnersOnly:
		winners := nominations.RecordWinnersWithoutCountAction(c, e)
		return winners.Do(), winners.Err()
	case a.Rule.Method == unopposed:
		return c.CheckedRecord(meeting.UnopposedDeclared{ID: a.round, Election: e.ID}, show)
	}
	changes, notice := a.ruleEvents(c, e)
	if a.Rule.Method.Secret() {
		changes = append(changes, a.tellerEvents(c)...)
	}
	opening, err := a.openingEvents(c, e, changes)
	if err != nil {
		return nil, err
	}
	next := request.Batch{show, notice, request.Batch(then)}
	isForThisVoteOnly := a.visibility == roomview.PaperCountOnly && proposesHiddenCount(c, e)
	if a.Rule.Method.Secret() && !isForThisVoteOnly {
		next = append(next, ui.SetCountVisibility{Visibility: a.visibility})
	}
	if !a.Rule.Method.Secret() || a.issued+a.votes == "" {
		return c.RecordTogether(append(changes, opening...), next)
	}
	return a.recordWithPapersIssued(c, append(changes, opening...), next)
}

// tellerEvents returns the event payload, if any, for the head teller whom the form names.
func (a startAnswers) tellerEvents(c *ui.Context) []meeting.Body {
	if a.teller.Name == "" {
		return nil
	}
	teller := meeting.Officer{ID: c.NewID(), Role: meeting.HeadTeller, Person: a.teller}
	return []meeting.Body{meeting.OfficerAdded{Officer: teller}}
}

// elections returns the elections on the ballot paper of e.
func (a startAnswers) elections(c *ui.Context, e *meeting.Election) []*meeting.Election {
	if combined := c.Meeting.SheetOf(e); combined != nil && a.usesCombinedPaper() {
		return combined
	}
	return []*meeting.Election{e}
}

// ruleEvents returns the event payloads that make the ballot paper of e final. They close a list
// that came from another vote, and store the choices in the rule, unless the method needs another
// base than the rule's. notice reports a change by
// [meeting.Rule.Contested], and is otherwise nil.
func (a startAnswers) ruleEvents(c *ui.Context, e *meeting.Election) (bodies []meeting.Body, notice request.Request) {
	for _, e := range c.Meeting.Elections {
		if n := a.withChosenBase(c, e); n.Rule.Base != e.Rule.Base {
			bodies = append(bodies, meeting.ElectionChanged{NewElection: n})
		}
	}

	for _, e := range a.elections(c, e) {
		if !e.Closed && e.From != "" {
			bodies = append(bodies, meeting.NominationsClosed{Election: e.ID})
		}
		changed := a.withChosenBase(c, e)
		before := changed.Rule
		if !a.usesCombinedPaper() {
			changed.Rule.Nobody = ""
			if allowsNobody(e.Rule, a.Rule.Method) {
				changed.Rule.Nobody = a.Rule.Nobody
			}
			if planned := nominations.WithMethod(changed.Rule, a.Rule.Method); isValid(planned) {
				changed.Rule = planned
			}
		}
		changed.Rule = changed.Rule.Contested()
		if reflect.DeepEqual(changed.Rule, before) || !canChangeRule(c, e) {
			continue
		}
		bodies = append(bodies, meeting.ElectionChanged{NewElection: changed})
		if changed.Rule.Base != before.Base {
			notice = ui.Notify{Text: c.T(text.RuleContested, e.Name)}
		}
	}
	return bodies, notice
}

// isValid reports whether an election can have the given rule.
func isValid(rule meeting.Rule) bool { _, err := rule.Fault(); return err == nil }

// openingEvents returns the event payloads that open the vote on e, after the given changes.
func (a startAnswers) openingEvents(
	c *ui.Context, e *meeting.Election, changes []meeting.Body,
) ([]meeting.Body, error) {
	m := c.Meeting
	if len(changes) > 0 {
		var err error
		if m, err = c.Preview(changes...); err != nil {
			return nil, err
		}
	}
	opened := combinedPaperOpenedEvent(c, a.round, a.elections(c, e))
	opened.Reason = a.reason
	if len(opened.With) == 0 {
		opened = opened.By(m, a.Rule.Method)
	}
	if a.visibility != roomview.EveryPaper && a.Rule.Method.Secret() {
		opened = opened.Sealed(m)
	}
	written, err := a.writtenVoteEvents(c)
	bodies := append([]meeting.Body{opened}, written...)
	if len(opened.With) > 0 && a.Rule.Method == meeting.SecretTotals { // a combined paper opens under its own rules
		bodies = append(bodies, meeting.TotalsChosen{Round: a.round})
	}
	return bodies, err
}

// writtenVoteEvents returns the event payload, if any, for the absent members who vote in writing.
func (a startAnswers) writtenVoteEvents(c *ui.Context) ([]meeting.Body, error) {
	written, err := ui.ParseInt(cmp.Or(a.written, "0"))
	if err != nil || written == 0 {
		return nil, err
	}
	q := c.AtCursor().TurnoutIfVoteOpenedNow()
	if absent := q.Members - q.Present; written < 0 || written > absent {
		return nil, &meeting.Refusal{Why: text.ErrWritten, Details: []any{written, absent}}
	}
	return []meeting.Body{meeting.HoldingGiven{
		With: true,
		ID:   c.NewID(), Route: meeting.ByPost, Round: a.round,
		People: meeting.People(written), Votes: meeting.Votes(written),
	}}, nil
}

// recordWithPapersIssued returns the request that records opening and the ballot papers issued.
func (a startAnswers) recordWithPapersIssued(
	c *ui.Context, opening []meeting.Body, then request.Request,
) (request.Request, error) {
	m, err := c.PreviewAtCursor(opening...)
	if err != nil {
		return nil, err
	}
	r := m.Round(a.round)
	issued, err := a.papersIssued(c, r)
	if err != nil {
		return nil, err
	}
	if warning := identifiableVotersWarning(c, r); warning != "" {
		then = request.Batch{then, ui.Notify{Text: warning}}
	}
	record, err := c.RecordTogether(append(opening, issued), then)
	if err != nil {
		return nil, err
	}
	retry := func(c *ui.Context) (request.Request, error) { return a.recordWithPapersIssued(c, opening, then) }
	return confirmExcessPapers(c, r, text.IssuedAgainst, issued.Issued, record, retry)
}

// papersIssued parses the ballot papers issued for r and, under a weighted rule, the votes on them.
func (a startAnswers) papersIssued(c *ui.Context, r *meeting.Round) (b meeting.PapersIssued, err error) {
	b.Round = r.ID
	if r.Rule.Weighted && (a.issued == "" || a.votes == "") {
		return b, &meeting.Refusal{Why: meeting.ErrEmpty}
	}
	if b.Issued, err = ui.ParseInt(a.issued); err == nil && r.Rule.Weighted {
		b.Votes, err = parseVotes(c, r, a.votes)
	}
	return b, err
}

// export returns the request that saves the choices, exports the ballot papers and returns to
// form. A further round has a ballot paper only once it has opened, so it is opened first.
func (a startAnswers) export(c *ui.Context, form dialog.Dialog) request.Request {
	e, export := c.Meeting.Election(a.ID), ui.ExportBallotPaper{Vote: a.ID}
	var req request.Request
	var err error
	switch {
	case e == nil || !a.Rule.Method.Secret():
		err = errNoBallotPapers
	case c.Meeting.LastRound(e) != nil, c.Meeting.SheetOf(e) != nil && !a.combined:
		req, err = a.start(c, export)
	default:
		req = request.Batch{reopen(form), export}
		if changes, _ := a.ruleEvents(c, e); len(changes) > 0 {
			req, err = c.RecordTogether(changes, req)
		}
	}
	if err != nil {
		return request.Batch{reopen(form), request.Error{Err: err}}
	}
	return req
}

// reopen returns a request that opens d again, with its input.
func reopen(d dialog.Dialog) ui.BuildDialog { return func() dialog.Dialog { return d } }
