package tui

import (
	"thuky/meeting"
	"thuky/tui/internal/console/history"
	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// undoAction returns the action for Ctrl+Z when the secretary is not typing in
// the minutes editor. The action first clears the marks of an unrecorded ballot paper. Without
// any, it undoes a pass or her typing if that was her last change, or else the meeting's last event.
func (a *App) undoAction(c *ui.Context) ui.Action {
	if s := a.screens.Correction; s != nil {
		return s.UndoAction()
	}
	if a.screens.UndoClearsPaper(c) {
		return a.undo.Action(c, a.screens.Vote, true)
	}
	if act, ok := a.nextStep.UndoPassAction(c.Meeting); ok {
		return act
	}
	undoTyping := a.minutes.UndoInBackgroundAction
	if a.screens.EditorScreen() != nil {
		undoTyping = a.minutes.UndoSavedTypingAction
	}
	if act, ok := undoTyping(c); ok {
		return a.stoppingAnswers(c, act, true)
	}

	act := a.undo.Action(c, a.screens.Vote, a.screens.Shows(ui.VoteScreen))
	return a.stoppingAnswers(c, a.secrets.WarnIfWritingTurnsPublic(act), false)
}

// followRecordInEditor gives a hidden editor the events that decide what [App.undoAction] undoes.
func (a *App) followRecordInEditor() {
	if a.screens.IsOpen() && a.screens.Correction == nil {
		a.minutes.FollowRecord(a.screenContext())
	}
}

// redoAction returns the action that reverses [App.undoAction].
func (a *App) redoAction(c *ui.Context) ui.Action {
	if act, ok := a.minutes.RedoInBackgroundAction(c); ok {
		return act
	}
	return history.RedoAction(c, a.screens.Vote, a.screens.Shows(ui.VoteScreen))
}

// stoppingAnswers returns undo so that, if it undoes a sentence, it also stops any answers that are given
// in turn. The secretary may have meant to undo the last of those. isTyping is true if undo reverses
// typing in the editor's buffer, instead of the latest event.
func (a *App) stoppingAnswers(c *ui.Context, undo ui.Action, isTyping bool) ui.Action {
	do := undo.Do
	if do == nil {
		return undo
	}

	undo.Do = func() request.Request {
		isInTurn := a.screens.IsTakingMinutes() && a.screens.TakesAnswersInTurn(c)
		if isInTurn && (isTyping || undoesText(c)) {
			return request.Batch{do(), typing.Stop(c, text.LineStopUndo, a.screens.TurnInVote(c))}
		}
		return do()
	}
	return undo
}

// undoesText reports whether this machine's latest change is text of the minutes or of a speech.
func undoesText(c *ui.Context) bool {
	step, err := c.Meeting.LastActionAt(c.Machine)
	if err != nil {
		return false
	}
	switch step.Body.(type) {
	case meeting.MinutesEdited, meeting.SpeechNoted:
		return true
	}
	return false
}
