package render

import (
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/terminal"
)

// Advice returns the sentences that say how to make slides legible on a terminal. f must
// have the size of its whole window.
func (r *Renderer) Advice(f widget.Frame) string {
	switch {
	case r.UsesRealType(f):
		return f.T(text.InRealType)
	case r.CanUseRealType(f):
		return f.T(text.InBlockLetters) + " " + fontAdvice(f)
	}
	return fontAdvice(f)
}

// fontAdvice returns the sentences that lead to a font in which the window f has about 68 columns,
// and at least 18 rows.
func fontAdvice(f widget.Frame) string {
	const maxWidth = 72
	enlarge, reduce := text.FontEnlargeKeys, text.FontReduceKeys
	if f.NoQuadrants { // the Windows 10 console has no such keys
		enlarge, reduce = text.FontSetting, text.FontSetting
	}

	switch {
	case f.W < terminal.MinWidth, f.H < terminal.MinHeight:
		return f.T(text.FontReduce, reduce)
	case f.W <= maxWidth, f.H <= terminal.MinHeight+1: // a wide screen runs out of rows first
		return f.T(text.FontIsRight)
	}
	return f.T(text.FontEnlarge, enlarge)
}
