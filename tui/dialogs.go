package tui

import (
	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// sendToDialog passes a key press or paste to the top dialog and handles the
// resulting request. F1 opens the dialog's help instead, if it has any, and Ctrl+Q
// asks whether to quit.
func (a *App) sendToDialog(msg tea.Msg) tea.Cmd {
	top := a.dialogs.Top()
	key, _ := msg.(tea.KeyPressMsg)
	if key.String() == "ctrl+q" {
		return a.confirmQuit()
	}
	if name, keys := dialogHelp(top); key.String() == helpKey && keys != nil {
		a.openHelpFor(a.t(name), keys, nil)
		return nil
	}
	if d, ok := top.(dialog.Recorder); ok && d.RecordsAtOnce(key.String()) {
		a.keyboard.current.recorded = true
		if a.keyboard.held || a.isConsoleCovered() {
			return nil
		}
	}
	_, isForm := top.(*dialog.Form)
	viaNextKey := isForm && a.inMeeting() && isNextStepKey(key.String())
	return a.dialogs.Dispatch(a.dialogFrame(), msg, func(answer request.Request, left bool) tea.Cmd {
		return a.handle(a.chainNextStep(top, answer, left, viaNextKey))
	})
}

// forwardKey handles a key again after the dialog that received it has closed.
func (a *App) forwardKey(r request.ForwardKey) tea.Cmd {
	return a.dialogs.WithAnswered(nil, func() tea.Cmd { return a.routeInput(r.Key) })
}
