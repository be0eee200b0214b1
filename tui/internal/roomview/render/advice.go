package render

import (
	"cmp"
	"os"
	"runtime"
	"slices"
	"strings"

	"thuky/meeting/lang"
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
		return f.T(text.InBlockLetters) + " " + r.fontAdvice(f)
	}
	return r.fontAdvice(f)
}

// fontAdvice returns the sentences that lead to a font in which the window f has about 68 columns,
// and at least 18 rows.
func (r *Renderer) fontAdvice(f widget.Frame) string {
	const maxWidth = 72
	name := cmp.Or(r.name, os.Getenv("TERM_PROGRAM"))
	if name == "" && os.Getenv("WT_SESSION") != "" {
		name = "WindowsTerminal"
	}

	keys := fontKeys(name, runtime.GOOS)
	enlarge, reduce := keys.With("+"), keys.With("−")
	if f.NoQuadrants && os.Getenv("TERM") != "linux" { // the Windows 10 console has no such keys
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

// fontKeys returns the keys that resize the font of the terminal with the given name, such as "XTerm(379)",
// on the system goos. The result takes the plus or minus sign. For an unknown terminal it is only a guess.
func fontKeys(terminalName, goos string) lang.Text {
	isAnyOf := func(names ...string) bool {
		return slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(terminalName, name) })
	}
	switch {
	case isAnyOf("XTerm"):
		return text.FontKeysShift
	case isAnyOf("Apple_Terminal", "iTerm"), goos == "darwin" && isAnyOf("kitty", "WezTerm", "ghostty"):
		return text.FontKeysCmd
	case isAnyOf("kitty"):
		return text.FontKeysCtrlShift
	case isAnyOf("WindowsTerminal", "Konsole", "foot", "WezTerm", "ghostty"):
		return text.FontKeysCtrl
	case goos == "darwin":
		return text.FontKeysLikelyCmd
	}
	return text.FontKeysLikelyCtrl
}
