package prose

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// linkingSyllables stand between the words of a Vietnamese organisation's name.
var linkingSyllables = []string{"-", "–", "các", "của", "phía", "tại", "thuộc", "và", "về"}

// KeepSyllablesTogether puts no-break spaces into the Vietnamese name of an organisation, so that a
// narrow column does not break it within a word such as "cán bộ". It needs no dictionary: capitals and
// linking words divide the name into parts, and the words of a part nearly always have two syllables.
func KeepSyllablesTogether(organisation string) string {
	var words, part []string
	syllables := strings.Fields(organisation)
	for i, syllable := range syllables {
		if i > 0 && startsPartOfName(syllables, i) {
			words, part = append(words, wordsOfPart(part)...), nil
		}
		part = append(part, syllable)
	}
	return strings.Join(append(words, wordsOfPart(part)...), " ")
}

// startsPartOfName reports whether the syllable with index i, which is not the first, starts a part of
// the name. The capitals of a proper noun, such as "Hà Nội", stay in one part.
func startsPartOfName(syllables []string, i int) bool {
	isCapital := func(i int) bool { first, _ := utf8.DecodeRuneInString(syllables[i]); return unicode.IsUpper(first) }
	isLinking := func(i int) bool { return slices.Contains(linkingSyllables, strings.ToLower(syllables[i])) }
	switch {
	case syllables[i-1] == "phía": // it belongs to the direction that follows
		return false
	case isLinking(i), isLinking(i - 1):
		return true
	}
	startsWord := i+1 < len(syllables) && !isCapital(i+1) && !isLinking(i+1)
	return isCapital(i) && (!isCapital(i-1) || startsWord)
}

// wordsOfPart joins the syllables of part in pairs. If their number is odd, the last word has three.
func wordsOfPart(part []string) (words []string) {
	for len(part) > 3 {
		words, part = append(words, part[0]+NoBreakSpace+part[1]), part[2:]
	}
	return append(words, strings.Join(part, NoBreakSpace))
}
