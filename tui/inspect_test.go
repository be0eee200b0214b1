package tui

import "thuky/tui/internal/dialog"

// TopDialog returns the dialog that receives keys, or nil if none is open.
func (a *App) TopDialog() dialog.Dialog { return a.dialogs.Top() }
