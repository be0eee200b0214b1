package input

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/widget/dialog"
)

// movingKeys move a cursor or a row, whichever modifiers they have.
var movingKeys = []rune{
	tea.KeyUp, tea.KeyDown, tea.KeyLeft, tea.KeyRight, tea.KeyPgUp, tea.KeyPgDown, tea.KeyHome, tea.KeyEnd,
}

// mayRepeat reports whether key types or deletes text, moves, or undoes typing in focus.
// Any other key acts once, however long it is held.
func mayRepeat(key tea.KeyPressMsg, focus Focus) bool {
	switch name := key.String(); {
	case key.Code == tea.KeyTab:
		return !dialog.TraitsOf(focus.Dialog).IsList
	case key.Code == tea.KeyEnter, name == "ctrl+j":
		return focus.TakesLines
	case name == "ctrl+z", name == "ctrl+y":
		return focus.UndoesTyping
	case key.Text != "", key.Code == tea.KeyBackspace, key.Code == tea.KeyDelete, name == "ctrl+w":
		return focus.EditsText
	}
	return slices.Contains(movingKeys, key.Code)
}

// actsOnce reports whether key must be dropped if it is a repeat. A key that began as a
// command does not go on to type in the dialog or editor to which it led.
func (k *Keyboard) actsOnce(key tea.KeyPressMsg, focus Focus) bool {
	wasCommand := !k.current.mayRepeat || k.current.dialog != focus.Dialog
	return !mayRepeat(key, focus) || (k.current.name == key.String() && wasCommand)
}
