package tui

import (
	"slices"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/dialog"
	"thuky/tui/internal/screen/nextstep"
)

// answer gives a key or a paste to the dialog on top, and does what comes of it.
func (a *App) answer(msg tea.Msg) tea.Cmd {
	top := a.dialogs.Top()
	key, _ := msg.(tea.KeyPressMsg)
	if name, keys := dialogKeys(top); key.String() == "f1" && keys != nil {
		a.helpWith(a.t(name), keys, nil)
		return nil
	}
	_, form := top.(*dialog.Form)
	onward := form && a.inMeeting() && slices.Contains(nextstep.Keys, key.String())
	return a.dialogs.Take(a.dialogFrame(), msg, func(answer request.Request, left bool) tea.Cmd {
		return a.handle(a.afterAnswer(top, answer, left, onward))
	})
}
