//go:build !windows && !darwin

package locale

import (
	"os"
	"strings"

	"thuky/data/internal/sandbox"
	"thuky/meeting/lazy"
)

// keyboardLayoutLine matches the keyboard layouts in /etc/default/keyboard,
// which Debian and its derivatives use.
var keyboardLayoutLine = lazy.Regexp(`(?m)^XKBLAYOUT=.*$`)

// systemSettings returns the locale variables of the environment, the keyboard
// layouts, and the time zone as a hint of the region.
func systemSettings() []string {
	var settings []string
	for _, variable := range os.Environ() {
		name, value, _ := strings.Cut(variable, "=")
		if name == "LANG" || name == "LANGUAGE" || name == "TZ" || strings.HasPrefix(name, "LC_") {
			settings = append(settings, value)
		}
	}
	if sandbox.Active() {
		return settings
	}

	zone, _ := os.Readlink("/etc/localtime") // an unreadable setting counts as empty
	keyboard, _ := os.ReadFile("/etc/default/keyboard")
	return append(settings, zone, keyboardLayoutLine().FindString(string(keyboard)))
}

// displayLanguage returns "", because the environment names the locale here.
func displayLanguage() string { return "" }
