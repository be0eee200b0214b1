package tui

import (
	"thuky/meeting"
	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// This file connects the message that stops the answers to undo; see [typing.Stop].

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
