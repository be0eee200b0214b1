package dialog

import "thuky/tui/internal/text"

// passKey is what the next-step key does in a dialog that it passes.
var passKey = Key{"esc", text.KeyPass}

// PassUntilTouched makes the next-step key leave d unanswered until the user types in it or moves its
// cursor. It does nothing to a form that starts at a proposed value, unless that is a name or
// evenIfFilled is true.
func PassUntilTouched(d Dialog, evenIfFilled bool) {
	switch d := d.(type) {
	case *Form:
		_, fd := d.Focused()
		if evenIfFilled || fd.IsName || d.values()[d.focus] == "" {
			d.skipLabel, d.required = passKey.Description, false
		}
	case *Pick:
		d.isPassable = true
	case *Confirm:
		d.isPassable = true
	}
}
