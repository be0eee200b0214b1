package ui

import "thuky/tui/internal/widget"

// ControlStripOf returns the control strip of the screen with the given number. Unless it is a
// [StripScreen], that is the selected row of its page.
func ControlStripOf(c *Context, screen Screen, number int) widget.ControlStrip {
	if own, ok := screen.(StripScreen); ok {
		return own.ToControlStrip(c)
	}
	return screen.Page(c).ToControlStrip(c.Frame, c.T(ScreenNames[number]))
}
