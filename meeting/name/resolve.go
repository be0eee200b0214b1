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

// Meant returns the indexes of the names in known that text may refer to.
// searched[i] must be Search(known[i]). The result is the first of these that
// is not empty:
//
//  1. the first name that is [Equal] to text;
//  2. all names that equal text apart from omitted diacritics;
//  3. all names in which each word of text begins a word, best match first.
//
// Several results mean that text is ambiguous, and none that it is unknown.
func Meant(known, searched []string, text string) []int {
	query, matchesDiacritics := Search(text), Marked(text)
	if query == "" {
		return nil
	}
	var ranked [Scattered][]int
	for i, s := range searched {
		if r := RankSearched(s, query); r >= 0 && r < Scattered && matchesDiacritics(known[i]) {
			ranked[r] = append(ranked[r], i)
		}
	}
	exact := ranked[0]
	if at := slices.IndexFunc(exact, func(i int) bool { return Equal(known[i], text) }); at >= 0 {
		return exact[at : at+1]
	}
	if len(exact) > 0 {
		return exact
	}
	return slices.Concat(ranked[1:]...)
}
