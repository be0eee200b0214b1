package tui

import "thuky/tui/dialog"

// TopDialog returns the dialog that receives keys, or nil if none is open.
func (a *App) TopDialog() dialog.Dialog { return a.dialogs.Top() }
