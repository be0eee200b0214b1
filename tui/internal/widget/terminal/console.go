package terminal

import (
	"os"
	"strings"
)

// Unlike Windows Terminal, the Windows 10 console lacks many symbols and has no
// bracketed paste.

// consoleVariable names the environment variable that overrides detection of
// the Windows 10 console. Its value is "windows" or "none".
const consoleVariable = "THUKY_CONSOLE"

// isWindowsConsole reports whether the program runs in the Windows 10 console.
func isWindowsConsole() bool {
	switch os.Getenv(consoleVariable) {
	case "windows":
		return true
	case "":
		return hasConsoleWindow()
	}
	return false
}

// consoleSymbols replaces the symbols that the Windows console's fonts lack
// with symbols from WGL4, which they all have. Each replacement is one cell
// wide, and different vote marks stay different. The end of a bar is rounded
// down to half a cell.
var consoleSymbols = strings.NewReplacer(
	"✓", "√", "✗", "×", "✱", "*", "✎", "…",
	"▸", "►", "◂", "◄", "▶", "»", "⌫", "◄", "↵", "┘",
	"╭", "┌", "╮", "┐", "╰", "└", "╯", "┘",
	"▉", "▌", "▊", "▌", "▋", "▌", "▍", "·", "▎", "·", "▏", "·", "▖", "▪",
)
