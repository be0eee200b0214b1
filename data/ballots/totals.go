package ballots

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// This file recognises the rows and columns of totals that tellers add to a table.

// sumHeadingPattern matches the case-folded heading of a column that adds up a
// ballot paper. It does not match the names "Công" and "Tổng công ty …".
var sumHeadingPattern = lazy.Regexp(`^(?:cộng|tong cong|còn lại|sum|remaining|unused|` +
	`tổng(?: cộng| điểm| (?:số|phiếu)(?: .*)?)?|totals?(?: votes.*| points| score)?)$`)

// totalPrefixes lists the words that begin the label of a totals row.
var totalPrefixes = []string{
	"tổng", "cộng", "tong cong", "tong so", "total", "totals", "grand total", "grand totals", "subtotal", "sum",
}

// These patterns match labels that begin with a word in totalPrefixes, as
// converted by name.Fold.
var (
	organisationPattern = lazy.Regexp(`^(?:tổng (?:công ty|cty|cục|liên đoàn|hội)|cộng đồng)(?: |$)`)
	// Without diacritics, "Tong Cong" may also begin a person's name.
	unaccentedTotalPattern = lazy.Regexp(`^tong (?:cong|so)(?: phieu\b.*|\PL*)$`)
)

// isTotalLabel reports whether label begins with a word in totalPrefixes,
// ignoring case, and is not a name. It runs for every ballot paper, so a regular
// expression alone would be too slow.
func isTotalLabel(label string) bool {
	if len(label) < 2 {
		return false
	}
	// Comparing two bytes with caseBit set rejects nearly all labels cheaply.
	const caseBit = 'a' - 'A'
	first, second := label[0]|caseBit, label[1]|caseBit
	for _, word := range totalPrefixes {
		if first != word[0] || second != word[1]|caseBit {
			continue
		}
		if len(label) >= len(word) && strings.EqualFold(label[:len(word)], word) {
			if next, _ := utf8.DecodeRuneInString(label[len(word):]); !unicode.IsLetter(next) {
				return !isNameLikeTotal(name.Fold(label))
			}
		}
	}
	return false
}

// isNameLikeTotal reports whether a case-folded label that begins like a total is
// the name of a voter, such as "tổng cục thuế" or "tong cong minh".
func isNameLikeTotal(label string) bool {
	if strings.HasPrefix(label, "tong ") {
		return !unaccentedTotalPattern().MatchString(label)
	}
	return organisationPattern().MatchString(label)
}
