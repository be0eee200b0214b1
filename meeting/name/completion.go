package name

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/lazy"
)

// additionPattern matches the punctuation or conjunction before a further name or a remark.
var additionPattern = lazy.Regexp(`[,;:&+/(\[]| (?i:[-–—]|and|và) `)

// MayAddSomebody reports whether updated sets off a further person or a remark that old lacks, as
// "Lou Fern and Tom" and "Lou Fern (acting)" do.
func MayAddSomebody(old, updated string) bool {
	isGained := func(mark string) bool { return strings.Count(updated, mark) > strings.Count(old, mark) }
	return slices.ContainsFunc(additionPattern().FindAllString(updated, -1), isGained)
}

// IsCompletion reports whether full only adds up to three capitalised words to the name short, as
// in Ivo Thorpe for Thorpe. The words of short must be whole, in order and with their accents.
func IsCompletion(short, full string) bool {
	const maxAdded = 3 // Nguyễn Thị Thu Hà for Hà
	missing, words := strings.Fields(short), strings.Fields(full)
	if len(missing) == 0 || len(words) > len(missing)+maxAdded || MayAddSomebody(short, full) {
		return false
	}

	for _, word := range words {
		first, _ := utf8.DecodeRuneInString(word)
		switch {
		case len(missing) > 0 && Equal(word, missing[0]):
			missing = missing[1:]
		case !unicode.IsUpper(first): // "Nam ký thay"
			return false
		}
	}
	return len(missing) == 0
}
