// Package capital writes and recognises the capital letter at the start of a word.
package capital

import (
	"unicode"
	"unicode/utf8"
)

// First returns s with its first letter in upper case. It returns "" for "".
func First(s string) string {
	r, n := utf8.DecodeRuneInString(s)
	if n == 0 {
		return s
	}
	return string(unicode.ToUpper(r)) + s[n:]
}

// Starts reports whether s starts with a capital.
func Starts(s string) bool {
	r, _ := utf8.DecodeRuneInString(s)
	return unicode.IsUpper(r)
}

// StartsEach reports whether each of words starts with a capital, as in the name "Ada Quill". It
// returns true if there are no words.
func StartsEach(words []string) bool {
	for _, word := range words {
		if !Starts(word) {
			return false
		}
	}
	return true
}
