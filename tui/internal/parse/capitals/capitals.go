// Package capitals rewrites a Vietnamese heading that is in capitals as an ordinary sentence.
//
// Its tests are in tui/internal/story/typing/included_report_test.go.
package capitals

import (
	"slices"
	"strings"
	"unicode"

	"thuky/meeting/markup"
	"thuky/meeting/syllable"
)

// A wordPair is two adjacent words, without punctuation.
type wordPair [2]string

func pairAt(words []string, i int) wordPair {
	return wordPair{strings.TrimFunc(words[i], unicode.IsPunct), strings.TrimFunc(words[i+1], unicode.IsPunct)}
}

// Spellings maps each pair of words in a document, in capitals, to the way in which the document
// writes it in the middle of a sentence.
type Spellings map[wordPair]wordPair

// Add notes the spellings in a paragraph, which must not be in capitals.
func (s Spellings) Add(paragraph string) {
	endsClause := func(r rune) bool { return strings.ContainsRune(".:;!?)“", r) }
	for clause := range strings.FieldsFuncSeq(paragraph, endsClause) {
		words := strings.Fields(clause)
		for i := 1; i+1 < len(words); i++ {
			pair := pairAt(words, i)
			s[wordPair{strings.ToUpper(pair[0]), strings.ToUpper(pair[1])}] = pair
		}
	}
}

// Lower returns a heading in capitals as the middle of a sentence would have it. Names keep the
// spellings that the document gives them. Abbreviations and numerals stay.
func (s Spellings) Lower(heading string) string {
	capitals := strings.Fields(heading)
	words := slices.Clone(capitals)
	for i, word := range capitals {
		bare := strings.TrimFunc(word, unicode.IsPunct)
		if syllable.IsPossible(strings.ToLower(bare)) && markup.RomanValue(bare) == 0 {
			words[i] = strings.ToLower(word)
		}
	}
	for i := range len(capitals) - 1 {
		pair := pairAt(capitals, i)
		if written, ok := s[pair]; ok {
			words[i] = strings.Replace(capitals[i], pair[0], written[0], 1)
			words[i+1] = strings.Replace(capitals[i+1], pair[1], written[1], 1)
		}
	}
	return strings.Join(words, " ")
}
