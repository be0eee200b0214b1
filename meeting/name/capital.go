package name

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Capitalise returns s with its first letter in upper case. It returns "" for "".
func Capitalise(s string) string {
	r, n := utf8.DecodeRuneInString(s)
	if n == 0 {
		return s
	}
	return string(unicode.ToUpper(r)) + s[n:]
}

// IsCapitalised reports whether s starts with a capital.
func IsCapitalised(s string) bool {
	r, _ := utf8.DecodeRuneInString(s)
	return unicode.IsUpper(r)
}

// IsUpper reports whether s has no letter that [unicode.ToUpper] would change. It stops at the first such
// letter, so it is quick for a long paragraph.
func IsUpper(s string) bool {
	return !strings.ContainsFunc(s, func(r rune) bool { return unicode.ToUpper(r) != r })
}

// AreCapitalised reports whether each of words starts with a capital, as in the name "Ada Quill". It
// returns true if there are no words.
func AreCapitalised(words []string) bool {
	for _, word := range words {
		if !IsCapitalised(word) {
			return false
		}
	}
	return true
}
