package factedit

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/tui/internal/editor/worddiff"
)

var wordPattern = lazy.Regexp(`\pN+|[\pL\pM]+`)

// words returns the words and numbers of s, without capitals, leading zeros and honorifics.
func words(s string) (all []string) {
	const anyHonorific = name.VietnameseHonorifics | name.EnglishHonorifics | name.OfficeHonorifics
	for _, word := range wordPattern().FindAllString(strings.ToLower(s), -1) {
		if n, err := strconv.Atoi(word); err == nil {
			word = strconv.Itoa(n)
		}
		if honorific, _ := anyHonorific.Cut(word); honorific == "" {
			all = append(all, word)
		}
	}
	return all
}

func hasDigit(word string) bool { return strings.ContainsAny(word, "0123456789") }

// differences returns the stretches of words that differ between two texts.
func differences(was, now []string) []worddiff.Piece {
	pieces := worddiff.Diff(strings.Join(was, " "), strings.Join(now, " "))
	return slices.DeleteFunc(pieces, func(p worddiff.Piece) bool { return p.Same != "" })
}

// surplus returns the words of a that b has less often.
func surplus(a, b string) []string {
	counts := map[string]int{}
	for _, word := range words(b) {
		counts[word]++
	}
	return slices.DeleteFunc(words(a), func(word string) bool {
		counts[word]--
		return counts[word] >= 0
	})
}

// wordsAmong returns the words of s that are in list.
func wordsAmong(s string, list []string) []string {
	return slices.DeleteFunc(words(s), func(word string) bool { return !slices.Contains(list, word) })
}
