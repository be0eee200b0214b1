package tui

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/dialog"
	"thuky/tui/screen"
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
	onward := form && slices.Contains(screen.NextKeys, key.String())
	if onward && !a.inMeeting() { // nothing comes next yet that an empty form could be left for
		msg, onward = tea.KeyPressMsg{Code: 's', Mod: tea.ModCtrl}, false
	}
	return a.dialogs.Take(a.frame(), msg, func(answer tea.Msg, left bool) tea.Cmd {
		return a.handle(a.led(top, answer, left, onward))
	})
}
