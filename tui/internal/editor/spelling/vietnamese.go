package spelling

import (
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"thuky/meeting/syllable"
)

// Vietnamese is the language that accepts every well-formed Vietnamese syllable.
// It cannot find a valid syllable in the wrong place, as in "sử lý".
var Vietnamese Language = vietnamese{}

type vietnamese struct{}

const (
	vowels = "aăâeêioôơuưy"
	// toneMarks holds the combining marks of the tones, in the order of telexToneKeys.
	toneMarks     = "\u0301\u0323\u0300\u0309\u0303"
	telexToneKeys = "sjfrx"
)

// loanwords holds common words that break the rules for syllables.
var loanwords = setOf("email fax gas gen inox internet online video website")

// telexLetters replaces the keys that Telex should have turned into letters.
var telexLetters = strings.NewReplacer(
	"dd", "đ", "aa", "â", "ee", "ê", "oo", "ô", "uow", "ươ", "aw", "ă", "ow", "ơ", "uw", "ư", "w", "ư")

func (vietnamese) knows(word string) bool {
	if loanwords[word] {
		return true
	}
	letters, tone := cutTone(word)
	return syllable.IsPossible(word) && hasRightInitial(letters) && slices.Contains(withTone(letters, tone), word)
}

func (v vietnamese) corrections(word string) (found []string) {
	try := func(letters, tone string) {
		if spellings := withTone(letters, tone); len(spellings) > 0 && v.knows(spellings[0]) {
			found = append(found, spellings[0])
		}
	}
	letters, tone := cutTone(word)
	for i, key := range letters {
		if n := strings.IndexRune(telexToneKeys, key); n >= 0 && strings.ContainsAny(letters[:i], vowels+"w") {
			try(telexLetters.Replace(letters[:i]+letters[i+1:]), string([]rune(toneMarks)[n]))
		}
	}
	try(telexLetters.Replace(letters), tone)
	for _, other := range toneMarks {
		try(letters, string(other))
	}
	for _, edited := range slices.Concat(withOtherInitial(letters), oneEditAway(letters, vowels+"bcdđghklmnpqrstvx")) {
		try(edited, tone)
	}
	return append(found, splitInTwo(v, word)...)
}

// cutTone returns word without its tone marks, and the last of those marks.
func cutTone(word string) (letters, tone string) {
	letters = strings.Map(func(r rune) rune {
		if strings.ContainsRune(toneMarks, r) {
			tone = string(r)
			return -1
		}
		return r
	}, norm.NFD.String(word))
	return norm.NFC.String(letters), tone
}

// splitSyllable splits a syllable without a tone into its initial consonant, its
// vowels and its final consonant. The u of qu and the i of gi are part of the
// initial if another vowel follows.
func splitSyllable(letters string) (initial, middle, final string) {
	isVowel := func(r rune) bool { return strings.ContainsRune(vowels, r) }
	rest := strings.TrimLeftFunc(letters, func(r rune) bool { return !isVowel(r) })
	for _, digraph := range []string{"qu", "gi"} {
		if after, ok := strings.CutPrefix(letters, digraph); ok && strings.IndexFunc(after, isVowel) == 0 {
			rest = after
		}
	}
	final = strings.TrimLeftFunc(rest, isVowel)
	return strings.TrimSuffix(letters, rest), strings.TrimSuffix(rest, final), final
}

// rightInitial returns the way to write the sound of initial before the vowels
// middle. It chooses among c, k and qu, between g and gh, and between ng and ngh.
func rightInitial(initial, middle string) string {
	front := strings.IndexAny(middle, "ieêy") == 0
	switch {
	case initial == "q":
		return "qu"
	case initial == "c" && front:
		return "k"
	case initial == "k" && !front:
		return "c"
	case (initial == "gh" || initial == "ngh") && !front:
		return strings.TrimSuffix(initial, "h")
	case initial == "ng" && front, initial == "g" && strings.IndexAny(middle, "eê") == 0:
		return initial + "h"
	}
	return initial
}

// withOtherInitial returns the syllable with its initial corrected, or nil if the
// initial is right.
func withOtherInitial(letters string) []string {
	if hasRightInitial(letters) {
		return nil
	}
	initial, middle, final := splitSyllable(letters)
	return []string{rightInitial(initial, middle) + middle + final}
}

// hasRightInitial reports whether a syllable without a tone obeys rightInitial.
func hasRightInitial(letters string) bool {
	initial, middle, _ := splitSyllable(letters)
	return initial == rightInitial(initial, middle)
}

// withTone returns the correct ways to put the tone mark on a syllable. There are
// two for words such as "hòa" and "hoà", and none if there is no vowel.
func withTone(letters, tone string) (spellings []string) {
	initial, middle, final := splitSyllable(letters)
	group := []rune(middle)
	for _, at := range tonePositions(group, final != "") {
		spellings = append(spellings, norm.NFC.String(initial+string(group[:at+1])+tone+string(group[at+1:])+final))
	}
	return spellings
}

// tonePositions returns the indexes of the vowels in group that may carry the tone.
func tonePositions(group []rune, hasFinal bool) []int {
	for i, vowel := range slices.Backward(group) {
		if strings.ContainsRune("ăâêôơư", vowel) {
			return []int{i}
		}
	}
	switch pair := string(group); {
	case len(group) == 0:
		return nil
	case hasFinal || len(group) == 1:
		return []int{len(group) - 1}
	case pair == "oa" || pair == "oe" || pair == "uy":
		return []int{0, 1}
	}
	return []int{len(group) - 2}
}
