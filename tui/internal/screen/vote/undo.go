package vote

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// LocalUndoAction returns the action for Ctrl+Z if this screen has something
// unrecorded to undo, and reports whether it has. The action stops reviewing an
// earlier ballot paper, clears the marks on the current one, or hides the last
// winner announced.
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
		return ui.Action{Command: text.BackToEntry, Do: v.leaveEarlierPaper}, true
	}
	startAgain := func() request.Request {
		// Forget the selected line and any half-typed number too, or the next key
		// would continue from them.
		v.entry = paperEntry{identity: v.entry.identity}
		return ui.SaveDraft{Key: currentDraftKey(r)}
	}
	hasInput := v.entry.keptBlank || v.entry.typedCard != "" || v.unfinishedAmounts(c, r) != nil
	begun := !isUntouched(p) || hasInput
	return ui.Action{Command: text.UndoOf.With(text.PaperUnmark.With(p.Number)), Do: startAgain}, begun
}

// RoundOfPaperEvent returns the open vote whose ballot papers b enters,
// corrects or recounts, or nil if there is none.
func RoundOfPaperEvent(c *ui.Context, b meeting.Body) *meeting.Round {
	var round meeting.ID
	switch b := b.(type) {
	case meeting.PaperSealed:
		round = b.Round
	case meeting.PaperCorrected:
		round = b.Round
	case meeting.PaperRecounted:
		round = b.Round
	}
	if r := c.Meeting.Round(round); r != nil && r.State == meeting.Open {
		return r
	}
	return nil
}

// RequireCountInView prevents the user from undoing or redoing a ballot paper
// that they cannot see. If the given event changed a ballot paper whose count
// is not on screen, it returns an action that shows that count. Otherwise it
// returns the given undo or redo action unchanged. The shown flag says that the
// voting screen is the current one.
func (v *Screen) RequireCountInView(c *ui.Context, act ui.Action, step *meeting.Step, shown bool) ui.Action {
	r := RoundOfPaperEvent(c, step.Body)
	if r == nil {
		return act
	}
	if shown && v.isShowing(c.Meeting.Pile(r)) && v.IsMarkingPaper(c) {
		return act
	}
	act.Command, act.DisabledReason = text.BackToEntry, nil
	act.Do = func() request.Request { return ui.GoTo{Screen: ui.VoteScreen, Round: r.ID} }
	return act
}
