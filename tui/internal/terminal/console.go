package terminal

import (
	"os"
	"strings"
)

// The console of Windows 10 is no terminal as others are: it lacks signs and brackets no paste. Windows Terminal has both.

// consoleVariable makes any terminal be taken for that console, or none, whatever the system says: "windows" or "none".
const consoleVariable = "THUKY_CONSOLE"

// isConsole reports whether this program is shown by that console.
func isConsole() bool {
	switch os.Getenv(consoleVariable) {
	case "windows":
		return true
	case "":
		return hasConsoleWindow()
	}
	return false
}

// consoleSigns puts in the place of each sign that the console's fonts lack one of WGL4, which they all have. Each is one cell
// wide, and what marks votes stays different. The end of a bar is rounded down to half a cell.
var consoleSigns = strings.NewReplacer(
	"✓", "√", "✗", "×", "✱", "*", "✎", "…",
	"▸", "►", "◂", "◄", "▶", "»", "⌫", "◄", "↵", "┘",
	"╭", "┌", "╮", "┐", "╰", "└", "╯", "┘",
	"▉", "▌", "▊", "▌", "▋", "▌", "▍", "·", "▎", "·", "▏", "·", "▖", "▪",
)
