package tui

import (
	"slices"

	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// A command that interrupts a dialog may change what that dialog lists, such as the members who are
// present. This file opens the dialog again as it was first opened, and moves the input to it.

// A dialogOpener says how a dialog was opened.
type dialogOpener struct {
	dialog     dialog.Dialog
	action     ui.Action // zero if it is not known
	isNextStep bool
}

// noteOpener notes that act has just run, and has opened the top dialog unless that is still before.
func (a *App) noteOpener(act ui.Action, before dialog.Dialog) {
	if top := a.dialogs.Top(); top != before && !dialog.TraitsOf(top).IsMenu {
		a.opener = dialogOpener{dialog: top, action: act}
	}
}

// openerOf returns what is known about the opening of d, which may be nil.
func (a *App) openerOf(d dialog.Dialog) dialogOpener {
	opener := dialogOpener{dialog: d, isNextStep: d != nil && a.nextStep.HasOpened(d)}
	if a.opener.dialog == d {
		opener.action = a.opener.action
	}
	return opener
}

// rebuild opens an up-to-date copy of the only dialog in aside, with its input, and reports whether it
// could. No dialog may be open. isSameStep is true if F4 still offers the step that it did before.
func (a *App) rebuild(aside dialog.Stack, opener dialogOpener, isSameStep bool) bool {
	if len(aside.AllWithSuspended()) != 1 {
		return false
	}

	a.handle(a.requestToReopen(opener, isSameStep))
	if !dialog.MoveInput(opener.dialog, a.dialogs.Top()) {
		a.dialogs.Restore(dialog.Stack{})
		return false
	}
	a.noteOpener(opener.action, nil)
	return true
}

// requestToReopen returns the request that does nothing but open the dialog of opener again, or nil if
// there is none.
func (a *App) requestToReopen(opener dialogOpener, isSameStep bool) request.Request {
	if reopen := dialog.Describe(opener.dialog).Reopen; reopen != nil {
		return reopen
	}

	c, act := a.screenContext(), ui.Action{}
	switch {
	case opener.isNextStep && isSameStep:
		act = a.nextStepAction(c)
	case opener.isNextStep, opener.action.Command == nil:
	case !opener.action.NeedsRow: // another row may have come under the cursor
		actions := slices.Concat(a.screens.Current().Actions(c), a.globalActions(c))
		act, _ = ui.FindCommand(actions, opener.action.Command)
	}
	if act.Do == nil || act.Err() != nil {
		return nil
	}

	req := act.Do()
	if opens, records := effectsOf(req); !opens || records {
		return nil
	}
	return req
}

// effectsOf reports whether req is sure to open a dialog, and whether it is sure to record an event.
func effectsOf(req request.Request) (opens, records bool) {
	switch req := req.(type) {
	case ui.OpenDialog, ui.OpenStepDialog, ui.BuildDialog:
		return true, false
	case ui.Record:
		return false, true
	case request.Batch:
		for _, part := range req {
			partOpens, partRecords := effectsOf(part)
			opens, records = opens || partOpens, records || partRecords
		}
	}
	return opens, records
}
