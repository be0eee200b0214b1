// Package dialog holds what opens over a screen: forms, lists to choose from, questions, pages to read.
package dialog

import (
	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Dialog takes all keys while it is open.
type Dialog interface {
	// Update takes a message. When done is true the dialog closes, and out, if not nil, is what was decided.
	Update(f widget.Frame, msg tea.Msg) (done bool, out request.Request)
	// View draws the dialog as a box of at most f.W × f.H cells. The cursor, if any, is relative to the box.
	View(f widget.Frame) (box string, cursor *tea.Cursor)
	// Keys are named at the foot of the screen. Next is the one that the key for what comes next stands for; without a name, it does
	// no more than its words say.
	Keys() (next Key, all []Key)
}

// Key is a key of a dialog, with what it does.
type Key struct {
	Name string // "enter", "ctrl+s"
	Does lang.Text
}

// The keys that many have.
var (
	Cancel = Key{"esc", text.FormEsc}
	Close  = Key{"esc", text.KeyClose}
	Move   = Key{"↑↓", text.KeyMove}
)

// press is a key as if it were pressed.
func (k Key) press() tea.KeyPressMsg {
	return map[string]tea.KeyPressMsg{
		"enter": {Code: tea.KeyEnter}, "esc": {Code: tea.KeyEscape}, "ctrl+s": {Code: 's', Mod: tea.ModCtrl},
	}[k.Name]
}

// TakesText reports whether text can be typed or pasted into d, which may be nil.
func TakesText(d Dialog) bool {
	switch d.(type) {
	case *Grid, *Form, *Pick:
		return true
	}
	return false
}

// TakesRows reports whether rows of a spreadsheet can be pasted as they are into a dialog as it stands: into a table, or into a
// list that stands in a field of several lines.
func TakesRows(d Dialog) bool {
	switch d := d.(type) {
	case *Grid:
		return true
	case *Form:
		return d.fields[d.focus].Lines > 1
	}
	return false
}

// boxed gives the size of a dialog: as large as wanted where there is room.
func boxed(f widget.Frame, w, h int) widget.Frame { return f.WithSize(min(w, f.W-2), min(h, f.H)) }
