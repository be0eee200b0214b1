package tui

import (
	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// receiveKey handles a key press from the terminal. In text, a Backspace that
// follows a combining mark removes only that mark.
func (a *App) receiveKey(key tea.KeyPressMsg) tea.Cmd {
	letter := a.keyboard.composer.LetterToRestore(key)
	cmd := a.receiveUnlessHeld(key)
	if letter == 0 || (a.inMeeting() && !a.isInDialogOrEditor()) {
		return cmd
	}
	return tea.Batch(cmd, a.receiveUnlessHeld(tea.KeyPressMsg{Code: letter, Text: string(letter)}))
}

// isInDialogOrEditor reports whether keys go to a dialog or to the minutes editor.
func (a *App) isInDialogOrEditor() bool { return a.dialogs.Top() != nil || a.isEditingMinutes() }

// receiveInput handles a key press or paste, or queues it if a save is in
// progress. The room view keys are never queued.
func (a *App) receiveInput(msg tea.Msg) tea.Cmd {
	key, pressed := msg.(tea.KeyPressMsg)
	switch {
	case pressed && a.keyboard.filterRepeat(key.String(), a.isInDialogOrEditor(), a.pressedAt()):
		return nil
	case a.handleRoomKey(msg), a.handlePrivacyNoticeInput(msg):
		return a.autosave()
	case a.isWindowTooSmall() && !a.isConsoleCovered() && !a.isTyping(msg): // a command would act unseen
		return nil
	case a.saves.inProgress():
		a.keyboard.enqueue(msg)
		return nil
	}
	return tea.Batch(a.routeInput(msg), a.autosave())
}

// isTyping reports whether msg starts or edits a text, and so is not a command.
func (a *App) isTyping(msg tea.Msg) bool {
	key, _ := msg.(tea.KeyPressMsg)
	switch top := a.dialogs.Top(); {
	case top != nil:
		return dialog.IsTypingIn(top, msg)
	case a.isEditingMinutes():
		return dialog.IsTyping(msg)
	}
	return a.inMeeting() && (ui.StartsNote(key.String()) || a.startsNote(msg))
}

// reportIgnoredKey tells the user that a key press was ignored because it came
// too soon after the last one. It says nothing about a key that is held down.
// A message from the last press stays, after the report, because the footer may cut
// the end of the line.
func (a *App) reportIgnoredKey(key string) {
	if !a.keyboard.held {
		a.status.prepend(a.t(text.PressedTooSoon, keyName(key)))
	}
}

// routeInput passes a key press or paste to the top dialog or the current
// screen.
func (a *App) routeInput(msg tea.Msg) tea.Cmd {
	defer a.recoverInputPanic(msg, a.dialogs.Clone())
	key, pressed := msg.(tea.KeyPressMsg)
	top, now := a.dialogs.Top(), a.pressedAt()
	if a.keyboard.filterUnreadWarning(key.String(), top, now) || a.keyboard.filterHastyStep(key.String(), top, now) {
		a.reportIgnoredKey(key.String())
		return nil
	}
	if a.handleShowTextAndPageDownKeys(key.String()) {
		return nil
	}
	a.intro.visible = false
	if key.String() != helpKey || a.status.isError { // the help repeats a message that the footer may have cut
		a.status.clear()
	}
	if pressed && a.keyboard.filterDialogOpener(key.String(), top, now) {
		a.reportIgnoredKey(key.String())
		return nil
	}
	if a.turnRoomPage(key.String()) {
		return nil
	}
	if key.String() == "ctrl+v" || key.String() == "shift+insert" {
		return a.pasteClipboard()
	}
	if cmd, used := a.sendToMinutesEditor(msg); used {
		a.keyboard.edited, a.keyboard.current.heldBack = true, false
		a.status.retractNotice(a.t(text.Recovered)) // she has found her text
		return cmd
	}
	switch {
	case a.turnTextPage(key.String()):
		return nil
	case a.dialogs.Top() != nil:
		return a.sendToDialog(msg)
	case !a.inMeeting() && a.home.Type(msg):
		return nil
	case a.startsNote(msg):
		return a.takeNote(msg)
	case !pressed:
		return a.pasteOnScreen(msg)
	}
	dispatch := func() tea.Cmd { return a.dispatchKey(key.String()) }
	return tea.Batch(a.trySavingMinutesThen(dispatch), a.refreshMeetingList())
}

// recoverInputPanic recovers from a panic while a key is handled, so that only
// that key press is lost. routeInput defers it. It restores the dialogs that
// were open, with their text, and shows an error message on top. If the key was
// Esc, it also closes the top dialog. Nothing has been recorded, because
// starting a save is the last step in handling a key.
func (a *App) recoverInputPanic(msg tea.Msg, dialogs dialog.Stack) {
	cause := recover()
	if cause == nil {
		return
	}
	if _, ok := cause.(unhandledError); ok { // only in tests, which must fail
		panic(cause)
	}
	if key, _ := msg.(tea.KeyPressMsg); key.Code == tea.KeyEscape {
		dialogs.Close(dialogs.Top())
	}
	a.dialogs, a.saves.pending = dialogs, nil
	a.dialogs.Open(dialog.NewMessage(a.t(text.Failed), a.t(text.CrashInAction, cause)))
}

// dispatchKey runs the current screen's action for key. It builds the global
// actions only if the screen has no such action.
func (a *App) dispatchKey(key string) tea.Cmd {
	a.screens.textPage = 0
	if a.ledger.M == nil {
		return a.runActionForKey(key, a.homeActions())
	}
	c := a.screenContext()
	if a.mayMeanBold(c, key) {
		return a.holdBackClosingStep(c)
	}
	if act, found := ui.FindAction(a.screens.current().Actions(c), key); found {
		return a.runAction(key, act)
	}
	return a.runActionForKey(key, a.globalActions(c))
}

// runActionForKey runs the action that is bound to the key. If no action is, it
// tells the user so.
func (a *App) runActionForKey(key string, actions []ui.Action) tea.Cmd {
	if act, found := ui.FindAction(actions, key); found {
		return a.runAction(key, act)
	}
	a.refuseKey(key)
	return nil
}

// refuseKey shows a message that the key does nothing here. If a ballot paper
// is being entered, it also notifies the voting screen.
func (a *App) refuseKey(key string) {
	a.status.showError(a.t(text.NoSuchKey, keyName(key)))
	if a.isMarkingPaper(a.screenContext()) {
		a.screens.vote.RememberKeyWasRejected(key)
	}
}

// runAction runs the action that the user chose with a key, or tells the user
// why the action is disabled. It ignores the key press if the key's meaning
// changed too recently for the user to notice.
func (a *App) runAction(key string, act ui.Action) tea.Cmd {
	if err := act.Err(); err != nil {
		name, reason := text.Capitalise(a.t(act.Name)), text.Explain(a.consoleFrame(), err)
		if act.TakesText {
			a.dialogs.Open(dialog.NewMessage(name, reason))
		} else {
			a.status.showError(a.t(text.CannotNow, name, reason))
		}
		return nil
	}
	switch {
	case a.keyboard.filterRebound(key, act, a.opts.Now()):
		a.status.showError(a.t(text.KeyTurned, a.peers.lastMessage, keyName(key), a.t(act.Name)))
		return nil
	case a.keyboard.filterDoublePress(act, a.pressedAt()):
		a.reportIgnoredKey(key)
		return nil
	}
	return a.handle(act.Press(key))
}
