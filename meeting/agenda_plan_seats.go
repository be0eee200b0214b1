package meeting

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting/name"
)

const (
	numberWords = "one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|thirteen|fourteen|fifteen|" +
		"sixteen|seventeen|eighteen|nineteen|twenty"

	// smallNumber matches a number below 100, in figures or in an English word.
	smallNumber = `(?:\d\d?|` + numberWords + `)`
)

// shareWords holds the words that make a share of the number before them.
var shareWords = []string{"thirds", "quarters", "fourths", "fifths", "per", "percent", "%"}

// ProposeSeats returns the seats that title gives for an election, or 0 if it gives none. That is
// the first separate number below 100 in the clause that names the election. If the clause also
// names any of others, only the words that lead up to the election count. An election that title
// does not name has no number there.
func ProposeSeats(title, election string, others []string) int {
	for clause := range strings.SplitSeq(title, ";") {
		words := strings.Fields(clause)
		start, _ := findWords(words, election)
		if start < 0 {
			continue
		}
		from, to := 0, len(words)
		for _, other := range others {
			at, end := findWords(words, other)
			if at >= 0 && end <= start {
				from = max(from, end)
			}
			if at >= 0 && at != start {
				to = start
			}
		}
		return firstSmallNumber(words[from:to])
	}
	return 0
}

// findWords returns the range of the first of words that spell phrase. start is -1 if there are none.
func findWords(words []string, phrase string) (start, end int) {
	wanted := name.Search(phrase)
	for start := range words {
		found := ""
		for end := start; end < len(words) && strings.HasPrefix(wanted, found); end++ {
			found = strings.TrimSpace(found + " " + name.Search(words[end]))
			if found == wanted {
				return start, end + 1
			}
		}
	}
	return -1, -1
}

// firstSmallNumber returns the first of words that is a number from 1 to 99, or 0 if there is none. It
// passes over a share, such as "two thirds".
func firstSmallNumber(words []string) int {
	for i, word := range words {
		if i+1 < len(words) && slices.Contains(shareWords, strings.ToLower(strings.Trim(words[i+1], "),."))) {
			continue
		}

		word = strings.ToLower(strings.Trim(word, "(),.:"))
		if n, err := strconv.ParseUint(word, 10, 0); err == nil && n > 0 && len(word) <= 2 {
			return int(n)
		}
		if at := slices.Index(strings.Split(numberWords, "|"), word); at >= 0 {
			return at + 1
		}
	}
	return 0
}
