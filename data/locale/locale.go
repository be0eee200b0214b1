// Package locale finds out which language the user of this system speaks. It knows nothing of what the user has chosen.
package locale

import (
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/lazy"
)

// Lang is the language that the system speaks for.
func Lang() lang.Lang { return decide(signs()) }

// vietnam finds the language vi, the region or keyboard VN, or a place in Vietnam, in whatever form a system names them.
// en_VI is English on the Virgin Islands.
var vietnam = lazy.Regexp(`(?i)(^|[^a-z_-])vi([^a-z]|$)|(^|[^a-z])vn([^a-z]|$)|vietnam|Ho_Chi_Minh|Saigon`)

// decide lets any sign of Vietnam decide for Vietnamese, since many offices run a system in English; else it is English.
func decide(signs []string) lang.Lang {
	if slices.ContainsFunc(signs, vietnam().MatchString) {
		return lang.Vietnamese
	}
	return lang.English
}
