package name

import (
	"slices"
	"strings"
	"unicode"
)

// Marked returns a function that reports whether a name has the diacritics that
// the user typed. Each typed word that has diacritics must be a prefix of a
// word of the name; words without diacritics are not checked. So "hoa" accepts
// both Hoa and Hòa, but "hòa" accepts only Hòa.
func Marked(text string) func(known string) bool {
	accented := slices.DeleteFunc(foldedWords(text), func(w string) bool { return Search(w) == w })
	return func(known string) bool {
		if len(accented) == 0 {
			return true
		}
		words := foldedWords(known)
		return !slices.ContainsFunc(accented, func(typed string) bool {
			return !slices.ContainsFunc(words, func(w string) bool { return strings.HasPrefix(w, typed) })
		})
	}
}

// foldedWords returns the words of Fold(text), with their diacritics.
func foldedWords(text string) []string {
	return strings.FieldsFunc(Fold(text), func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.Nd) })
}
