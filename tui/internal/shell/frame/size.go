package frame

import (
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/terminal"
)

// The usual number of lines above and below a screen's body. Warnings and long
// messages add to them. The start screen has one line fewer above.
const (
	HeaderHeight = 2
	FooterHeight = 2
)

// Body returns the usual area between the header and the footer of the console f.
func Body(f widget.Frame) widget.Frame { return f.WithSize(f.W-2, f.H-HeaderHeight-FooterHeight) }

// SlidePaneHeight is the height of the small copy of the room view, with its border.
const SlidePaneHeight = 8

// IsTooSmall reports whether a terminal of the given size is below the minimum.
func IsTooSmall(width, height int) bool {
	return width < terminal.MinWidth || height < terminal.MinHeight
}
