package ballots

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// This file reads ranks in cells and headings.

// newRankParser returns [parseRank] with a memory of the cells that are words, which
// are slow to parse and few in a file.
func newRankParser() func(cell string) (tally.Mark, bool) {
	const maxKnown = 1000
	known := map[string]tally.Mark{}
	return func(cell string) (tally.Mark, bool) {
		if m, ok := parseDigitRank(cell); ok {
			return m, true
		}
		if m, ok := known[cell]; ok {
			return m, true
		}
		m, ok := parseRank(cell)
		if ok && len(known) < maxKnown {
			known[cell] = m
		}
		return m, ok
	}
}

// parseRank parses a voter's rank for a candidate, such as "2", "2nd choice",
// "Second", "Rank #2" or "Ưu tiên 2". A cell that gives no rank, such as "" or
// "-", is tally.None. ok is false if the cell is invalid.
func parseRank(cell string) (m tally.Mark, ok bool) {
	if m, ok := parseDigitRank(trimZeroDecimals(cell)); ok || isUnranked(cell) {
		return m, true
	}
	if strings.HasPrefix(cell, "-") { // a negative number
		return tally.None, false
	}
	words := strings.Fields(name.Search(cell))
	at := slices.IndexFunc(words, func(word string) bool { return !wordsBeforeRank[word] })
	if at < 0 || strings.ContainsAny(strings.Join(words[at+1:], ""), "0123456789") {
		return tally.None, false
	}
	rank := rankOfWord(words, at)
	return rankMark(rank), rank > 0
}

// parseDigitRank parses a cell that is empty or has only digits. 0 means unranked.
func parseDigitRank(cell string) (m tally.Mark, ok bool) {
	rank := 0
	for i := range len(cell) {
		digit := cell[i] - '0'
		rank = 10*rank + int(digit)
		if digit > 9 || rank > tally.MaxNumber {
			return tally.None, false
		}
	}
	return rankMark(rank), true
}

// rankMark returns the mark for a rank, or tally.None for 0. Later ranks have greater
// marks, up to tally.MaxNumber.
func rankMark(rank int) tally.Mark {
	if rank == 0 {
		return tally.None
	}
	return tally.MarkForGradeOrRank(min(rank, tally.MaxNumber))
}

// isUnranked reports whether a cell says that the voter made no choice.
func isUnranked(cell string) bool {
	return isAbstention(cell) ||
		slices.Contains([]string{"0", "-", "n/a", "no opinion", "no preference", "unranked"}, name.Fold(cell))
}

// wordsBeforeRank is the set of words, converted by name.Search, that may precede
// the rank in a cell.
var wordsBeforeRank = map[string]bool{
	"rank": true, "choice": true, "preference": true,
	"lua": true, "chon": true, "uu": true, "tien": true, "thu": true, "hang": true, "so": true,
}

// The ordinal numbers from 1, converted by name.Search. The Vietnamese ones count
// only after "thứ".
var (
	englishOrdinals = []string{
		"first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth",
		"eleventh", "twelfth", "thirteenth", "fourteenth", "fifteenth",
	}
	vietnameseOrdinals = []string{"nhat", "hai", "ba", "tu", "nam", "sau", "bay", "tam", "chin", "muoi"}
)

// rankOfWord returns the rank that words[i] gives, such as 2 for "2", "2nd" or
// "second", or 0 if it gives none.
func rankOfWord(words []string, i int) int {
	word := words[i]
	if i > 0 && words[i-1] == "thu" && slices.Contains(vietnameseOrdinals, word) {
		return 1 + slices.Index(vietnameseOrdinals, word)
	}
	for _, suffix := range []string{"", "st", "nd", "rd", "th"} {
		if rank, err := strconv.Atoi(strings.TrimSuffix(word, suffix)); err == nil && rank <= tally.MaxNumber {
			return rank
		}
	}
	return 1 + slices.Index(englishOrdinals, word)
}

// rankInHeading returns the last rank that a heading mentions, such as 2 in "Your
// second choice for Chair", or 0 if it mentions none.
func rankInHeading(heading string) int {
	words := strings.Fields(name.Search(heading))
	for i := range slices.Backward(words) {
		if rank := rankOfWord(words, i); rank > 0 {
			return rank
		}
	}
	return 0
}

// namesChoice reports whether a heading, such as "Chair [2nd]" or "Your second choice",
// reads like a choice and not like a candidate.
func namesChoice(heading string) bool {
	_, label := splitQuestion(heading)
	mentions := func(word string) bool { return strings.Contains(name.Search(label), word) }
	saysChoice := slices.ContainsFunc([]string{"rank", "choice", "preference", "lua chon", "uu tien"}, mentions)
	return rankInHeading(label) > 0 && (isRank(label) || saysChoice)
}

// isNumberedName reports whether a heading is a number and then a name, such as "1. Ann".
func isNumberedName(heading string) bool {
	_, label := splitQuestion(heading)
	words := strings.Fields(name.Search(label))
	return len(words) > 1 && isNumber(words[0]) && wordsAfterRank(label) != ""
}

// wordsAfterRank returns the words of a cell that follow its rank and may say something
// else, such as "time voting" in "First time voting". It returns "" for "1st choice".
func wordsAfterRank(cell string) string {
	words := slices.DeleteFunc(strings.Fields(name.Search(cell)), func(word string) bool {
		return wordsBeforeRank[word] || isNumber(word)
	})
	if len(words) > 0 && (rankOfWord(words, 0) > 0 || slices.Contains(vietnameseOrdinals, words[0])) {
		words = words[1:]
	}
	return strings.Join(words, " ")
}

// splitQuestion splits the heading of a column in a form's grid, such as "Chair
// [Ann]". Any other heading is a label without a question.
func splitQuestion(heading string) (question, label string) {
	at := strings.LastIndex(heading, "[")
	if at < 0 || !strings.HasSuffix(heading, "]") {
		return "", heading
	}
	return heading[:at+1], heading[at+1 : len(heading)-1]
}
