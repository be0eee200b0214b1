package nextstep

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/motions"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// A rowDialog is the dialog in which the user performs the next stage of a row.
type rowDialog struct {
	dialog dialog.Dialog
	row
}

// HasOpened reports whether d is the dialog that F4 opened last.
func (g *Guide) HasOpened(d dialog.Dialog) bool { return d == g.opened.dialog }

// MotionBeingPut returns the words of the planned motion for which F4 has opened d. It returns "" for any
// other dialog, and once the secretary has changed the words.
func (g *Guide) MotionBeingPut(d dialog.Dialog) string {
	form := dialog.FormIn(d)
	if form == nil || !g.HasOpened(d) || g.opened.business.Part != meeting.Moving {
		return ""
	}
	words := text.Capitalise(g.opened.business.MotionWords())
	if !strings.HasPrefix(form.AllText(), words+"\n") {
		return ""
	}
	return words
}

// isMandatory reports whether due cannot be passed. An open vote and the attendance
// must be finished.
func isMandatory(due meeting.Due) bool {
	isOpenVote := due.Round != nil && due.Title == nil && due.Duty != meeting.PutMotion
	return isOpenVote || due.Duty == meeting.MarkAttendance
}

// isVote reports whether due puts a motion, or is a stage of an election. Esc never passes such a row.
func isVote(due meeting.Due) bool {
	return due.Duty == meeting.PutMotion || due.Duty == meeting.AddElection || (due.Title != nil && due.Officer == nil)
}

// track notes what came of performing the next stage of r.
func (g *Guide) track(c *Context, r row) {
	if c.Screen == ui.AttendanceScreen && c.Meeting.Phase() == meeting.Running {
		g.isDone.set(membersShownKey, true)
	}
	switch {
	case c.Dialog != nil:
		g.trackDialog(c, c.Dialog, r)
	case c.ShowsError && !isMandatory(r.due):
		if g.wasRefused == nil {
			g.wasRefused = map[rowKey]uint64{}
		}
		g.wasRefused[r.key] = ui.LastEventButText(c.Meeting)
	case r.due.Duty == "":
		g.isDone.set(r.key, true)
	}
}

// trackDialog notes that the dialog d performs the next stage of r. Until the user touches d, F4 then
// passes r, unless it would open a vote with its proposed values or leave the item.
func (g *Guide) trackDialog(c *Context, d dialog.Dialog, r row) {
	g.opened = rowDialog{d, r}
	dialog.UnselectProse(d)
	keepsF4 := []meeting.Duty{meeting.OpenVote, meeting.DeclareElected, meeting.BeginItem, meeting.CloseMeeting}
	isOpen := c.Meeting.Phase() == meeting.Running
	if isOpen && !isMandatory(r.due) && !r.due.Another && !slices.Contains(keepsF4, r.due.Duty) {
		dialog.PassUntilTouched(d, r.due.Duty == meeting.PutMotion)
	}
}

// TrackDialog treats the dialog of req as if F4 had opened it, if it performs the next step.
func (g *Guide) TrackDialog(c *Context, req ui.OpenStepDialog) {
	if r := g.firstReady(c, func(r row) bool { return r.due.Duty != "" }); ui.MatchesStep(req.Step, r.due) {
		g.trackDialog(c, req.Dialog, r)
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
	asksForMore := d == g.opened.dialog && g.opened.due.Duty == meeting.NameTellers
	switch {
	case left:
		return g.leaveDialog(d, viaNextKey)
	case answer == nil && viaNextKey && IsIgnoredBy(d):
		return request.Error{Err: lang.Errorf(nil, text.StepNoAnswer)}
	case viaNextKey:
		answer = motions.AskBeforeDeclaring(answer)
	}
	if answer != nil && d == g.opened.dialog && g.opened.due.Duty == meeting.NoteItem {
		return request.Batch{answer, later(g.followApproval)}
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
// the saved events. If asksForMore is true, it asks for another teller instead.
func (g *Guide) continueAfter(saved []meeting.Body, asksForMore bool) WithContext {
	return func(c *Context) request.Request {
		if asksForMore {
			form := attendance.NewOfficerForm(c.Context, meeting.Teller).AsksForAnother()
			g.opened = rowDialog{form, row{due: meeting.Due{Duty: meeting.NameTellers, Another: true}}}
			return ui.OpenDialog{Dialog: form}
		}
		due := g.Due(c)
		if slices.ContainsFunc(saved, func(b meeting.Body) bool { return continuesVote(due, b) }) {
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

// followApproval follows an answer to the approval of the last minutes. The row is then done, even if the
// secretary words the approval herself or changes it later.
func (g *Guide) followApproval(c *Context) {
	if c.Dialog != nil {
		g.opened.dialog = c.Dialog
		return
	}
	g.isDone.set(g.opened.key, true)
}

// leaveDialog notes that the user closed d without answering. That passes the row of d, but Esc never
// passes a vote. F4 after the last nominee also closes the nominations.
func (g *Guide) leaveDialog(d dialog.Dialog, viaNextKey bool) request.Request {
	r := g.opened.row
	switch {
	case d != g.opened.dialog, r.key == "", isMandatory(r.due), r.due.Duty == meeting.BeginItem:
		return nil
	case isOptionalStage(r.due):
		g.isDone.set(r.key, true)
	case isVote(r.due) && !viaNextKey:
		g.cancelled = r.key
		return WithContext(func(c *Context) request.Request { return ui.Notify{Text: c.T(text.StepCancelled)} })
	default:
		return g.pass(r)
	}
	return WithContext(func(c *Context) request.Request {
		if next := g.next(c); viaNextKey && next.due.Duty == meeting.CloseList && next.due.Title.ID == r.due.Title.ID {
			return g.actionFor(next).Do()
		}
		return ui.FollowNominations{}
	})
}

// pass returns the request that makes F4 move past r, and says so.
func (g *Guide) pass(r row) request.Request {
	return WithContext(func(c *Context) request.Request {
		if isOptionalStage(r.due) {
			g.isDone.set(r.key, true)
			return ui.FollowNominations{}
		}
		g.isPassed.set(r.key, true)
		g.lastPass = pass{r.key, c.Meeting.Head().Seq}
		if c.Meeting.Phase() != meeting.Running || r.due.Leaves() || r.stage == nil {
			return nil
		}
		return request.Batch{ui.FollowNominations{}, ui.Notify{Text: c.T(text.StepPassed)}}
	})
}

// A pass is the passing of a row.
type pass struct {
	key   rowKey
	after uint64 // the last event at that time
}

// UndoPassAction returns the action that reopens the row which was passed last. It reports false if
// there is none, or if anything has been recorded since.
func (g *Guide) UndoPassAction(m *meeting.Meeting) (_ ui.Action, ok bool) {
	last := g.lastPass
	if !g.isPassed[last.key] || last.after != m.Head().Seq {
		return ui.Action{}, false
	}
	return ui.Action{Keys: []string{"ctrl+z"}, Name: text.UndoPass, Do: func() request.Request {
		delete(g.isPassed, last.key)
		return ui.FollowNominations{}
	}}, true
}

// IsIgnoredBy reports whether F4 does nothing in d.
func IsIgnoredBy(d dialog.Dialog) bool {
	next, _ := d.Keys()
	_, isText := d.(dialog.TextDialog) // it handles the key itself
	return next.Name == "" && !isText
}
