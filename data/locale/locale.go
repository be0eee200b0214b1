// Package locale detects the user's language from the operating system's
// settings. See [Lang]. It does not read the language chosen in thuky, and
// imports only meeting/lang and meeting/lazy from this module.
package locale

import (
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/lazy"
)

// Lang returns Vietnamese if any language, region, keyboard or time zone
// setting of the system refers to Vietnam, and English otherwise.
func Lang() lang.Lang { return languageFromSettings(systemSettings()) }

// vietnamPattern matches the language vi, the region or keyboard VN, or a place
// in Vietnam, as any system writes them. It does not match en_VI, which is
// English in the Virgin Islands.
var vietnamPattern = lazy.Regexp(`(?i)(^|[^a-z_-])vi([^a-z]|$)|(^|[^a-z])vn([^a-z]|$)|vietnam|Ho_Chi_Minh|Saigon`)

// languageFromSettings returns Vietnamese if any of settings refers to Vietnam,
// and English otherwise. One match is enough, because many Vietnamese offices
// run their systems in English.
func languageFromSettings(settings []string) lang.Lang {
	if slices.ContainsFunc(settings, vietnamPattern().MatchString) {
		return lang.Vietnamese
	}
	return lang.English
}
