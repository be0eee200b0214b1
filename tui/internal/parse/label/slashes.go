package label

import (
	"strings"
	"unicode"

	"thuky/meeting/lazy"
)

// These patterns match the end of the text in front of two slashes.
var (
	schemePattern = lazy.Regexp(`(?i)\b(https?|s?ftps?|file|smb|ssh|webcal|zoommtg|msteams):/?$`)
	// A word is an address or a path if it has a scheme, or starts with www, a drive or a root.
	addressPattern = lazy.Regexp(`(?i)(://|(^|[\s("“])(www\.|[a-z]:|[~.]{0,2}/[^\s/]|\\\\))\S*$`)
)

// StartsNoteAfter reports whether typing "//" after the given part of a line starts a private
// note. It does not in a web address or a file path, or straight after a digit, as in a mistyped date.
func StartsNoteAfter(before string) bool {
	words := strings.TrimRight(before, "/")
	followsDigit := strings.TrimRightFunc(words, unicode.IsDigit) != words
	return !followsDigit && !schemePattern().MatchString(before) && !addressPattern().MatchString(before)
}

// PrintsSlashes reports whether line has a "//" that could be taken for the start of a private
// note, but is printed. The slashes after the scheme of a web address do not count.
func PrintsSlashes(line string) bool {
	parts := strings.Split(line, "//")
	for _, before := range parts[:len(parts)-1] {
		if !schemePattern().MatchString(before) {
			return !IsPrivate(line)
		}
	}
	return false
}
