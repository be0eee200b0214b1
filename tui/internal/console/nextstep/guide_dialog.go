package nextstep

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/motions"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// A stepDialog is a dialog in which the user performs a suggested step.
type stepDialog struct {
	dialog    dialog.Dialog
	step      string     // the key of the step
	nominates meeting.ID // the election for which the dialog takes nominees, if any
	mandatory bool       // leaving the dialog does not skip the step
	isVote    bool       // Esc does not skip the step, but F4 in an empty dialog does
	repeats   bool       // the dialog opens again after each answer, whichever key saved it
}

// trackStep notes what came of starting the suggested step due. If the step was
// refused, F4 moves past it until the next event, which may be the remedy.
func (g *Guide) trackStep(c *Context, due meeting.Due) {
	switch {
	case c.Dialog != nil:
		g.trackStepDialog(c, c.Dialog, due)
	case c.ShowsError && !isMandatory(due):
		g.markRefused(stepKey(c.Meeting, due), c.Meeting.Head().Seq)
	case due.Duty == meeting.HonourGuest: // if she undoes the speech, F4 must move on
		g.skip(stepKey(c.Meeting, due))
	}
}

// trackStepDialog notes that the dialog d was opened for a suggested step, so
// that answering or cancelling d can complete or skip that step.
func (g *Guide) trackStepDialog(c *Context, d dialog.Dialog, due meeting.Due) {
	dialog.UnselectProse(d)
	g.opened = stepDialog{
		dialog: d, step: stepKey(c.Meeting, due), mandatory: isMandatory(due),
		repeats: due.Duty == meeting.NameTellers, isVote: leadsToVote(due) && needsReminder(c.Meeting, due),
	}
	if due.Duty == meeting.Nominate {
		g.opened.nominates = due.Title.ID
	}
}

// leadsToVote reports whether due puts a motion, or is a stage of an election.
func leadsToVote(due meeting.Due) bool {
	return due.Duty == meeting.PutMotion || due.Duty == meeting.AddElection || due.Title != nil
}

// TrackDialog treats the dialog of req as if F4 had opened it, if it performs the next step.
func (g *Guide) TrackDialog(c *Context, req ui.OpenStepDialog) {
	if due := g.Due(c); ui.MatchesStep(req.Step, due) {
		g.trackStepDialog(c, req.Dialog, due)
	}
}

// AfterDialog returns the request to carry out once d has handled a key and given answer,
// which may be nil. left is true if d was cancelled, and viaNextKey if the key was F4.
//
// After F4, the request asks before it declares anything, and continues a vote
// that was just opened or counted. The form for the tellers
// asks for another name after any key that saves it.
func (g *Guide) AfterDialog(d dialog.Dialog, answer request.Request, left, viaNextKey bool) request.Request {
	_, isForm := d.(*dialog.Form)
	asksForMore := d == g.opened.dialog && g.opened.repeats
	switch {
	case left:
		return g.leaveDialog(d, viaNextKey)
	case answer == nil && viaNextKey && IsIgnoredBy(d):
		return request.Error{Err: lang.Errorf(nil, text.StepNoAnswer)}
	case viaNextKey:
		answer = motions.AskBeforeDeclaring(answer)
	}
	if !isForm || (!viaNextKey && !asksForMore) {
		return answer
	}
	switch r := answer.(type) {
	case ui.Record:
		r.Then = request.Batch{r.Then, g.continueAfter(r.Bodies(), asksForMore)}
		return r
	case ui.RecordAll:
		r.Then = request.Batch{r.Then, g.continueAfter(r.Bodies, asksForMore)}
		return r
	}
	return answer
}

// continueAfter returns a request that takes the next step if that follows directly from one of
// the saved events. If asksForMore is true, it also names another teller.
func (g *Guide) continueAfter(saved []meeting.Body, asksForMore bool) WithContext {
	return func(c *Context) request.Request {
		due := g.Due(c)
		namesTeller := asksForMore && due.Duty == meeting.NameTellers
		if namesTeller || slices.ContainsFunc(saved, func(b meeting.Body) bool { return continuesVote(due, b) }) {
			return g.Action(c).Do()
		}
		return nil
	}
}

// continuesVote reports whether due asks for the totals of the election that b opened, or asks to
// declare the votes that b entered or judges anew.
func continuesVote(due meeting.Due, b meeting.Body) bool {
	r := ui.OrZero(due.Round)
	switch b := b.(type) {
	case meeting.RoundOpened:
		hasForm := r.Method == meeting.ShowOfHands || r.Method == meeting.SecretTotals
		return due.Duty == meeting.CountVotes && r.ID == b.ID && r.Title != "" && hasForm
	case meeting.TotalsEntered, meeting.ConsensusAsked, meeting.PollTotalled, meeting.MajorityChanged:
		return due.Duty == meeting.DeclareResult && r.ID == meeting.FieldID(b, "Round")
	}
	return false
}

// leaveDialog notes that the user closed d without answering. If d belongs to an
// optional step, that step is skipped. Esc never skips a vote. F4 after the last
// nominee also closes the nominations.
func (g *Guide) leaveDialog(d dialog.Dialog, viaNextKey bool) request.Request {
	switch {
	case d != g.opened.dialog, g.opened.mandatory:
		return nil
	case g.opened.isVote && !viaNextKey:
		g.cancelled = g.opened.step
		return WithContext(func(c *Context) request.Request { return ui.Notify{Text: c.T(text.StepCancelled)} })
	}
	g.SkipOpened()
	return WithContext(func(c *Context) request.Request {
		if due := g.Due(c); viaNextKey && due.Duty == meeting.CloseList && due.Title.ID == g.opened.nominates {
			return Action(c.Context, due, c.Screen, c.Voting).Do()
		}
		return ui.FollowNominations{}
	})
}

// IsIgnoredBy reports whether F4 does nothing in d.
func IsIgnoredBy(d dialog.Dialog) bool {
	next, _ := d.Keys()
	_, isText := d.(dialog.TextDialog) // it handles the key itself
	return next.Name == "" && !isText
}
