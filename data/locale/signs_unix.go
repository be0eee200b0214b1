//go:build !windows && !darwin

package locale

import (
	"os"
	"strings"

	"thuky/meeting/lazy"
)

// layouts are the keyboards in the file where Debian and its kin keep them.
var layouts = lazy.Regexp(`(?m)^XKBLAYOUT=.*$`)

// signs are the languages and formats in the environment, the keyboards, and the time zone, which stands for the region.
func signs() []string {
	var all []string
	for _, variable := range os.Environ() {
		name, value, _ := strings.Cut(variable, "=")
		if name == "LANG" || name == "LANGUAGE" || name == "TZ" || strings.HasPrefix(name, "LC_") {
			all = append(all, value)
		}
	}
	zone, _ := os.Readlink("/etc/localtime") // what cannot be read is no sign
	keyboard, _ := os.ReadFile("/etc/default/keyboard")
	return append(all, zone, layouts().FindString(string(keyboard)))
}
