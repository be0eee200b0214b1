// Package locale detects the user's language from the operating system's
// settings. See [Lang]. It does not read the language chosen in thuky, and
// imports only meeting/lang, meeting/lazy and sandbox from this module.
package locale

import (
	"cmp"
	"os"
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/lazy"
)

// Lang returns Vietnamese if any language, region, keyboard or time zone
// setting of the system refers to Vietnam, and English otherwise.
func Lang() lang.Lang { return languageFromSettings(systemSettings()) }

// NamesEnglish reports whether the locale for messages is explicitly English.
// Unlike [Lang], it does not take a missing locale, or the C locale, to mean
// English.
func NamesEnglish() bool { return englishPattern().MatchString(Name()) }

// Name returns the name of the locale for messages, such as en_GB.UTF-8 or
// en-US. It returns "" if none is set.
func Name() string {
	return cmp.Or(os.Getenv("LC_ALL"), os.Getenv("LC_MESSAGES"), os.Getenv("LANG"), displayLanguage())
}

// englishPattern matches the name of an English locale, such as en_GB.UTF-8 or
// en-US.
var englishPattern = lazy.Regexp(`^en($|[-_.@])`)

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
