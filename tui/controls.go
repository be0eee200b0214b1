package tui

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// Controls describes what the program offers the secretary, in full: the screen
// may truncate the same texts, or hide them from the room. Tests that choose
// their keys as they go read it.
type Controls struct{ app *App }

// Controls returns a view of the program's controls. The view follows later
// changes.
func (a *App) Controls() Controls { return Controls{a} }

// Dialog returns the dialog that receives keys, or nil if none is open.
func (c Controls) Dialog() dialog.Dialog { return c.app.dialogs.Top() }

// Screen returns the index of the current screen.
func (c Controls) Screen() int { return c.app.screens.index }

// Selection returns the ID of the item, election or vote that is selected on the
// current screen, or "" if there is none.
func (c Controls) Selection() meeting.ID {
	if screen, ok := c.app.screens.current().(ui.Selector); ok {
		return screen.Selection(c.app.screenContext())
	}
	return ""
}

// Frame returns the size, language and terms of the secretary's screen.
func (c Controls) Frame() widget.Frame { return c.app.consoleFrame() }

// NextStep returns the label that F4 has while no dialog is open. A meeting
// must be open.
func (c Controls) NextStep() string {
	return c.app.t(c.app.nextStepAction(c.app.screenContext()).Name)
}

// Keys returns the keys that the footer offers if it is wide enough, as Bubble
// Tea names them.
func (c Controls) Keys() (keys []string) {
	_, hints := c.app.footerOffers(c.app.screenContext())
	for _, h := range hints {
		keys = append(keys, h.key)
	}
	return keys
}

// Refusal returns the error on the status line, or "" if there is none.
func (c Controls) Refusal() string {
	if !c.app.status.isError {
		return ""
	}
	return c.app.status.text
}
