package ballots

import (
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"thuky/meeting/name"
)

// findTwins returns the indexes of the first two names that are equal, or differ
// only by letters that look alike.
func findTwins(names []string) (first, second int, found bool) {
	type key struct {
		text        string
		isLookAlike bool
	}
	seen := map[key]int{}
	for i, n := range names {
		for _, k := range []key{{name.Fold(n), false}, {name.Fold(toLatinLookAlikes(n)), true}} {
			if earlier, ok := seen[k]; ok {
				return earlier, i, true
			}
			seen[k] = i
		}
	}
	return 0, 0, false
}

// The Cyrillic and Greek letters in foreignLetters are drawn like the Latin letters
// at the same positions in latinLetters.
var (
	foreignLetters = []rune("АВЕКМНОРСТХІЈЅаеорсухіјѕ" + "ΑΒΕΖΗΙΚΜΝΟΡΤΥΧο")
	latinLetters   = []rune("ABEKMHOPCTXIJSaeopcyxijs" + "ABEZHIKMNOPTYXo")
)

// toLatinLookAlikes replaces each letter of s that looks like a Latin letter, such
// as a Cyrillic or full-width A, with that letter.
func toLatinLookAlikes(s string) string {
	return strings.Map(func(r rune) rune {
		if i := slices.Index(foreignLetters, r); i >= 0 {
			return latinLetters[i]
		}
		return r
	}, norm.NFKD.String(s))
}
