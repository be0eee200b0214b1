// Package syllable recognises Vietnamese syllables without a dictionary. The
// detection of encodings and the spelling check both use it.
//
// Its tests are in meeting/name/syllable_test.go.
package syllable

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// A tone is identified by its combining mark.
const (
	noTone   rune = 0
	grave    rune = '\u0300'
	acute    rune = '\u0301'
	tilde    rune = '\u0303'
	hook     rune = '\u0309'
	dotBelow rune = '\u0323'
)

// A tonedVowel is a letter split into its base vowel and its tone.
type tonedVowel struct{ vowel, tone rune }

// tonedVowels maps each lower-case vowel with a tone mark to its components.
var tonedVowels = func() map[rune]tonedVowel {
	all := map[rune]tonedVowel{}
	for _, vowel := range "aăâeêioôơuưy" {
		for _, tone := range []rune{grave, acute, tilde, hook, dotBelow} {
			letter, _ := utf8.DecodeRuneInString(norm.NFC.String(string([]rune{vowel, tone})))
			all[letter] = tonedVowel{vowel, tone}
		}
	}
	return all
}()

// IsPossible reports whether word is spelt like a Vietnamese
// syllable: an optional initial consonant, vowels, an optional final consonant
// and at most one tone. It ignores the position of the tone, and accepts any
// initial consonant before any vowel. The word must be in NFC.
func IsPossible(word string) bool {
	var b strings.Builder
	wordTone, seenLower := noTone, false
	for _, r := range word {
		if unicode.IsUpper(r) && seenLower {
			return false // a capital after lower case, as in "nƯớ"
		}
		seenLower = seenLower || unicode.IsLower(r)
		r = unicode.ToLower(r)
		if toned, ok := tonedVowels[r]; ok {
			if wordTone != noTone {
				return false
			}
			r, wordTone = toned.vowel, toned.tone
		}
		b.WriteRune(r)
	}
	s := b.String()
	for n := min(3, len(s)); n >= 0; n-- { // an onset has at most three bytes; đ has two
		if onsets[s[:n]] && isSyllableEnding(s[n:], wordTone) {
			return true
		}
	}
	return false
}

// isSyllableEnding reports whether s is a valid syllable without its initial
// consonant. The finals c, ch, p and t require the acute or dot-below tone.
func isSyllableEnding(s string, wordTone rune) bool {
	if openEndings[s] {
		return true
	}
	for vowels, ends := range finalConsonants {
		end, ok := strings.CutPrefix(s, vowels)
		if !ok || !ends[end] {
			continue
		}
		stopped := end == "c" || end == "ch" || end == "p" || end == "t"
		if !stopped || wordTone == acute || wordTone == dotBelow {
			return true
		}
	}
	return false
}

var (
	// onsets is the set of initial consonants. It includes clusters from highland
	// names, such as the kr of Krông.
	onsets = setOf("b c ch d đ đr g gh gi h k kh kr l m n ng ngh nh p ph pl q qu r s t th tr v x y br", "")

	// openEndings is the set of vowel groups that can end a syllable.
	openEndings = setOf("a e ê i o ô ơ u ư y ai ao au ay âu ây eo êu ia iêu iu oa oai oao oay oe oeo oi ôi ơi " +
		"ua uây uê ui uôi uơ uy uya uyu ưa ưi ươi ươu ưu yêu")

	// finalConsonants maps a vowel group to the consonants that may follow it. The
	// final k occurs in highland names such as Đắk.
	finalConsonants = map[string]map[string]bool{
		"a":   setOf("c ch m n ng nh p t k"),
		"ă":   setOf("c m n ng p t k"),
		"â":   setOf("c m n ng p t"),
		"e":   setOf("c m n ng p t"),
		"ê":   setOf("ch m n nh p t"),
		"i":   setOf("ch m n nh p t"),
		"o":   setOf("c m n ng p t k"),
		"ô":   setOf("c m n ng p t k"),
		"ơ":   setOf("m n p t"),
		"u":   setOf("c m n ng p t k"),
		"ư":   setOf("c m n ng t"),
		"y":   setOf("ch m n nh t"),
		"iê":  setOf("c m n ng p t"),
		"yê":  setOf("m n ng t"),
		"oa":  setOf("c ch m n ng nh p t"),
		"oă":  setOf("c m n ng t"),
		"oe":  setOf("n t"),
		"oo":  setOf("c n ng"),
		"uâ":  setOf("n ng t"),
		"uê":  setOf("ch n nh"),
		"uô":  setOf("c m n ng t"),
		"ươ":  setOf("c m n ng p t"),
		"uy":  setOf("ch n nh p t"),
		"uyê": setOf("n t"),
	}
)

// setOf returns a set that contains each space-separated word of the given
// line. Any further strings are added whole.
func setOf(line string, more ...string) map[string]bool {
	set := map[string]bool{}
	for _, word := range append(strings.Fields(line), more...) {
		set[word] = true
	}
	return set
}
