package table

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// vietnameseScore rates how much the text looks like Vietnamese. Each non-ASCII
// word adds 1 if it is a possible syllable and subtracts 2 otherwise. Wrongly
// decoded text has many impossible words: invalid letter sequences, capitals
// after lower-case letters, or symbols inside words. A positive score means
// that the decoding is very probably right. The same text always gets the same
// score.
func vietnameseScore(text string) int {
	score, words := 0, map[string]int{} // a cache, since rows repeat the same words
	for word := range strings.FieldsFuncSeq(text, isWordSeparator) {
		if isASCII(word) {
			continue
		}
		counts, seen := words[word]
		if !seen {
			counts = -2
			if isVietnameseSyllable(word) {
				counts = 1
			}
			words[word] = counts
		}
		score += counts
	}
	return score
}

// isWordSeparator reports whether r is an ASCII non-letter or one of the
// non-ASCII symbols that are common in Vietnamese text.
func isWordSeparator(r rune) bool {
	if r < utf8.RuneSelf {
		return !unicode.IsLetter(r)
	}
	return strings.ContainsRune("\u00a0\ufeff–—‘’“”…•°×²³½‰€«»", r)
}

func isASCII(s string) bool {
	for i := range len(s) {
		if s[i] >= utf8.RuneSelf {
			return false
		}
	}
	return true
}

// isVietnameseSyllable reports whether word is spelt like a Vietnamese
// syllable: an optional initial consonant, vowels, an optional final consonant
// and at most one tone.
func isVietnameseSyllable(word string) bool {
	var b strings.Builder
	wordTone, seenLower := toneLevel, false
	for _, r := range word {
		if unicode.IsUpper(r) && seenLower {
			return false // a capital after lower case, as in "nƯớ"
		}
		seenLower = seenLower || unicode.IsLower(r)
		r, t := splitTone(unicode.ToLower(r))
		if t != toneLevel {
			if wordTone != toneLevel {
				return false
			}
			wordTone = t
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
func isSyllableEnding(s string, wordTone tone) bool {
	if openEndings[s] {
		return true
	}
	for vowels, ends := range finalConsonants {
		end, ok := strings.CutPrefix(s, vowels)
		if !ok || !ends[end] {
			continue
		}
		stopped := end == "c" || end == "ch" || end == "p" || end == "t"
		if !stopped || wordTone == toneAcute || wordTone == toneDotBelow {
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
