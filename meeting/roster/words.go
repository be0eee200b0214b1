package roster

import (
	_ "embed"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/name"
)

// A wordClass is a category of words, such as job titles or common given names.
// The file words.txt lists the words in each category, except those of package givenname.
type wordClass string

const (
	givenWord         wordClass = "given"
	familyWord        wordClass = "family"
	particleWord      wordClass = "particle"
	suffixWord        wordClass = "suffix"
	honorificWord     wordClass = "honorific"
	statusWord        wordClass = "status"
	headingWord       wordClass = "heading"
	totalStart        wordClass = "total start"
	officeWord        wordClass = "office"
	officeStart       wordClass = "office start"
	organisationWord  wordClass = "organisation"
	organisationStart wordClass = "organisation start"
)

//go:embed words.txt
var wordList string

// wordSets returns the words and phrases of each class in words.txt.
var wordSets = sync.OnceValue(func() map[wordClass]map[string]bool {
	sets := map[wordClass]map[string]bool{}
	for line := range strings.Lines(wordList) {
		label, list, _ := strings.Cut(strings.TrimSpace(line), ": ")
		class := wordClass(label)
		if strings.HasPrefix(label, "#") {
			continue
		}
		if sets[class] == nil {
			sets[class] = map[string]bool{}
		}
		for word := range strings.SplitSeq(list, ", ") {
			sets[class][word] = true
			if class == familyWord {
				sets[class][name.Search(word)] = true
			}
		}
	}
	return sets
})

// A phrase is a short text split into words. Each word keeps its original
// spelling and case.
type phrase []string

// splitIntoWords splits text at spaces and punctuation. Hyphens and apostrophes
// stay within a word.
func splitIntoWords(text string) phrase {
	words := strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune(` ,.:;/"“”()_`, r) })
	return slices.DeleteFunc(words, func(word string) bool { return strings.Trim(word, "-–—*") == "" })
}

// includes reports whether word belongs to the class.
func (class wordClass) includes(word string) bool {
	return wordSets()[class][strings.ToLower(word)] || (class == givenWord && isCommonGivenName(word))
}

// hasWordOfClass reports whether any word of p belongs to the class.
func (p phrase) hasWordOfClass(class wordClass) bool { return slices.ContainsFunc(p, class.includes) }

// startsWith reports whether p begins with a term from the given category, such
// as job titles. A term may be up to three words long.
func (p phrase) startsWith(class wordClass) bool {
	const maxWords = 3
	for n := range min(len(p), maxWords) {
		if class.includes(strings.Join(p[:n+1], " ")) {
			return true
		}
	}
	return false
}

// mentionsJobTitle reports whether p has a word for a position, such as "Treasurer".
func (p phrase) mentionsJobTitle() bool {
	return p.hasWordOfClass(officeWord) || p.startsWith(officeStart)
}

// mentionsOrganisationOrPlace reports whether the phrase p contains a word that
// suggests an organisation or a place.
func (p phrase) mentionsOrganisationOrPlace() bool {
	return p.hasWordOfClass(organisationWord) || p.startsWith(organisationStart)
}

// hasCommonPersonalName reports whether p contains a common given name, or has
// several words and starts with a common Vietnamese family name.
func (p phrase) hasCommonPersonalName() bool {
	isVietnamese := len(p) > 1 && familyWord.includes(p[0])
	return isVietnamese || p.hasWordOfClass(givenWord)
}

// isCapitalised reports whether p has words and each has a capital, like the
// words of a name. It also accepts particles such as "van", and scripts that
// have no capitals. Unlike name.AreCapitalised, it must pass every name in a
// list of members.
func (p phrase) isCapitalised() bool {
	for _, word := range p {
		first, _ := utf8.DecodeRuneInString(word)
		lowerCase := !strings.ContainsFunc(word, unicode.IsUpper) && unicode.IsLower(first)
		isOrdinary := lowerCase && !particleWord.includes(word)
		if !hasLetter(word) || isOrdinary {
			return false
		}
	}
	return len(p) > 0
}
