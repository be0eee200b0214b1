package tui

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// This file connects the message that stops the answers to undo and to the menu; see [typing.Stop].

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

// A stoppedPlace is where the answers were stopped when the secretary opened the menu.
type stoppedPlace struct {
	meetingID string
	screen    int
	duty      meeting.Duty
	round     meeting.ID   // the vote of that duty, if any
	covered   dialog.Stack // the dialogs behind the stop
}

// placeOfStop returns the secretary's present place, without its dialogs.
func (a *App) placeOfStop() stoppedPlace {
	due := a.nextDue(a.screenContext())
	return stoppedPlace{meetingID: a.ledger.ID, screen: a.screens.Index, duty: due.Duty, round: ui.OrZero(due.Round).ID}
}

// openMenuInStop opens the main menu in place of the stop, and of any dialogs that it covers.
func (a *App) openMenuInStop() tea.Cmd {
	a.dialogs.Close(a.dialogs.Top())
	covered := a.dialogs.Clone()
	a.dialogs.Clear()

	place := a.placeOfStop()
	place.covered, a.stopped = covered, &place
	return a.openMenu()
}

// returnToStop reopens the stop and its dialogs once the menu's command is over, unless that command
// has changed the next step or led to another screen. A dialog with unsaved input returns on any screen.
func (a *App) returnToStop() {
	before := a.stopped
	if before == nil || a.dialogs.Top() != nil || a.saves.InProgress() || a.keyboard.IsAwaiting() {
		return
	}
	a.stopped = nil
	if !a.screens.IsTakingMinutes() {
		return
	}

	now := a.placeOfStop()
	isSameStep := now.meetingID == before.meetingID && now.duty == before.duty && now.round == before.round
	isSameScreen := now.screen == before.screen && (!a.screens.ShowsEditor() || before.covered.Top() != nil)
	hasInput := slices.ContainsFunc(before.covered.All(), dialog.HasUndraftedInput)
	if !isSameStep || (!isSameScreen && !hasInput) {
		return
	}

	a.dialogs = before.covered
	a.screens.Refresh()
	c := a.screenContext()
	a.handle(typing.Stop(c, lang.Text{}, a.screens.TurnInVote(c)))
}
