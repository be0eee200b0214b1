package name

import (
	"slices"
	"strings"
	"sync"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Search returns the search key of s: lower case, without diacritics or
// apostrophes, and with đ as d. Each run of other characters that are neither
// letters nor digits becomes one space between words. For example, "Bỏ phiếu –
// Kiểm phiếu" becomes "bo phieu kiem phieu", and "Treasurer's report" becomes
// "treasurers report".
func Search(s string) string {
	if !isSimpleText(s) {
		return searchSlow(s)
	}
	var w wordBuilder
	w.Grow(len(s))
	table := searchRunes()
	for _, r := range s {
		r = table[r]
		switch r {
		case dropRune:
		case ' ':
			w.endWord()
		default:
			w.writeLetter(r)
		}
	}
	return w.String()
}

// wordBuilder builds a string of words separated by single spaces.
type wordBuilder struct {
	strings.Builder
	pendingSpace bool // a space must precede the next letter
}

func (w *wordBuilder) endWord() { w.pendingSpace = w.Len() > 0 }

func (w *wordBuilder) writeLetter(r rune) {
	if w.pendingSpace {
		w.WriteByte(' ')
		w.pendingSpace = false
	}
	w.WriteRune(r)
}

// dropRune marks a character in searchRunes that is left out of search keys.
// Apostrophes are dropped because users omit them when they search.
const dropRune = 0

func isApostrophe(r rune) bool { return r == '\'' || r == '’' }

// searchRunes returns a table that maps each simple rune (see isSimpleRune) to
// its form in a search key: a letter, a digit, a space or dropRune.
var searchRunes = sync.OnceValue(func() []rune {
	table := make([]rune, '€'+1) // € is the highest simple rune
	for r := range table {
		table[r] = ' '
		if isApostrophe(rune(r)) {
			table[r] = dropRune
		} else if isSimpleRune(rune(r)) {
			for _, found := range searchSlow(string(rune(r))) {
				table[r] = found
			}
		}
	}
	return table
})

// searchSlow implements Search without the fast path for simple text.
func searchSlow(s string) string {
	var w wordBuilder
	w.Grow(len(s))
	for _, r := range norm.NFD.String(strings.ToLower(Clean(s))) {
		switch {
		case unicode.Is(unicode.M, r), isApostrophe(r), IsZeroWidthJoinControl(r): // NFD has split off the diacritics
			continue
		case r == 'đ':
			r = 'd'
		case !unicode.IsLetter(r) && !unicode.IsDigit(r):
			w.endWord()
			continue
		}
		w.writeLetter(r)
	}
	return w.String()
}

// Match reports whether every word of query occurs in text, in any order. Both
// are first converted by [Search]. An empty query matches everything.
func Match(text, query string) bool { return Rank(text, query) >= 0 }

// Rank returns how well text matches query after both are converted by
// [Search]. Lower is better:
//
//	0  text equals the query, or the query is empty
//	1  text begins with the query
//	2  the query occurs at the start of a later word
//	3  each word of the query begins a word of text
//	4  each word of the query occurs somewhere in text
//
// It returns -1 if text does not match. Use a stable sort, so that texts of
// equal rank keep their order.
func Rank(text, query string) int { return RankSearched(Search(text), Search(query)) }

// Scattered is the weakest match that [Rank] reports: each word of the query
// occurs somewhere in the text.
const Scattered = 4

// RankSearched returns how well text matches query, on the scale of [Rank].
// Both must already be converted by [Search]. Use it for lists that are
// searched on every key press.
func RankSearched(text, query string) int {
	switch {
	case text == query || query == "":
		return 0
	case strings.HasPrefix(text, query):
		return 1
	case strings.Contains(text, " "+query):
		return 2
	}
	rank := 3
	for w := range strings.FieldsSeq(query) {
		if !strings.Contains(text, w) {
			return -1
		}
		if !strings.HasPrefix(text, w) && !strings.Contains(text, " "+w) {
			rank = Scattered
		}
	}
	return rank
}

// Letters returns the words of s in the form of [Fold], with one space between them. Digits and
// punctuation separate words, and are left out.
func Letters(s string) string {
	return strings.Join(strings.FieldsFunc(Fold(s), func(r rune) bool { return !unicode.IsLetter(r) }), " ")
}

// HasPhrase reports whether s has one of phrases as whole words. It compares both in the form that key
// returns: [Search] ignores case, punctuation and diacritics, whereas [Letters] keeps the diacritics.
// Only an s without words has an empty phrase.
func HasPhrase(key func(string) string, s string, phrases ...string) bool {
	words := " " + key(s) + " "
	return slices.ContainsFunc(phrases, func(p string) bool { return strings.Contains(words, " "+key(p)+" ") })
}
