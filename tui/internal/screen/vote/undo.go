package vote

import (
	"thuky/meeting"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// LocalUndoAction returns what Ctrl+Z does on this screen before it undoes an
// event: leave an earlier ballot paper, clear the marks on the current one, or
// hide the last winner announced. It reports whether any of these applies.
func (v *Screen) LocalUndoAction(c *ui.Context) (ui.Action, bool) {
	r := v.shownRound(c)
	switch {
	case r != nil && r.State == meeting.Declared:
		return undoRevealAction(c, r)
	case !v.IsMarkingPaper(c):
		return ui.Action{}, false
	}
	p := v.currentPaper(c, r)
	if v.entry.earlier != nil {
		return ui.Action{Name: text.PaperReturn, Do: v.leaveEarlierPaper}, true
	}
	clear := func() request.Request { return ui.SaveDraft{Key: currentDraftKey(r)} }
	return ui.Action{Name: text.UndoOf.With(text.PaperUnmark.With(p.Number)), Do: clear}, !isUnmarked(p)
}

// RoundOfPaperEvent returns the open vote whose ballot papers b enters,
// corrects or recounts, or nil if there is none.
func RoundOfPaperEvent(c *ui.Context, b meeting.Body) *meeting.Round {
	var round meeting.ID
	switch b := b.(type) {
	case meeting.PaperSealed:
		round = b.Round
	case meeting.PaperMended:
		round = b.Round
	case meeting.PaperRecounted:
		round = b.Round
	}
	if r := c.Meeting.Round(round); r != nil && r.State == meeting.Open {
		return r
	}
	return nil
}

// RequireCountInView returns act, which undoes or redoes step, unless step
// changed a ballot paper of a count that is not in view. In that case the
// returned action goes to that count instead. shown reports whether this is the
// current screen.
func (v *Screen) RequireCountInView(c *ui.Context, act ui.Action, step *meeting.Step, shown bool) ui.Action {
	r := RoundOfPaperEvent(c, step.Body)
	if r == nil {
		return act
	}
	if shown && v.isShowing(c.Meeting.Pile(r)) && v.IsMarkingPaper(c) {
		return act
	}
	act.Name, act.DisabledReason = text.PaperReturn, nil
	act.Do = func() request.Request { return ui.GoTo{Screen: ui.VoteScreen, Round: r.ID} }
	return act
}
