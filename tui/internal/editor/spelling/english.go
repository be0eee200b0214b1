package spelling

import (
	"slices"
	"strings"
)

// english is a sorted list of words.
type english []string

// meetingWords holds words that are common in minutes, but not in word lists.
const meetingWords = "actioned annum attendee attendees co etc hoc inquorate minuted minuting nem officio pm pre " +
	"quorate seconder seconders tem unallocated unseconded versa"

// English returns the language that has the words in list, which are separated by
// white space. It sorts them, so call it in the background.
func English(list string) Language {
	words := append(strings.Fields(list), strings.Fields(meetingWords)...)
	slices.Sort(words)
	return english(words)
}

func (e english) knows(word string) bool {
	_, found := slices.BinarySearch(e, word)
	return found
}

func (e english) corrections(word string) []string {
	capitalised := strings.ToUpper(word[:1]) + word[1:]
	candidates := slices.Concat(
		[]string{capitalised}, oneEditAway(word, "abcdefghijklmnopqrstuvwxyz'"), []string{strings.ToUpper(word)})
	known := slices.DeleteFunc(candidates, func(candidate string) bool { return !e.knows(candidate) })
	return append(known, splitInTwo(e, word)...)
}
