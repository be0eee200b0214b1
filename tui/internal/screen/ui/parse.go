package ui

import (
	"strconv"
	"strings"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/tui/internal/text"
)

// ParseInt parses a whole number that the user typed. Its error can be shown in
// a form.
func ParseInt(s string) (int, error) {
	n, err := strconv.Atoi(s)
	if err != nil {
		return 0, &meeting.Refusal{Why: text.ErrNumber, Details: []any{s}}
	}
	return n, nil
}

// ColumnSeparator matches the "|" or tab, with any surrounding space, between
// the cells of a typed or pasted line.
var ColumnSeparator = lazy.Regexp(`\s*[|\t]\s*`)

// ListPrefix matches the number or bullet at the start of a line of a pasted
// list.
var ListPrefix = lazy.Regexp(`^(\d{1,3}\s*[.)|/\t-]\s*|[-•*+]\s+)`)

// LooksLikeReason reports whether text typed into a field for a reason is
// plausible. It must contain a letter and not start with "+". This rejects keys
// that a fast typist meant for the screen under the dialog, such as the digits
// that mark a ballot paper.
func LooksLikeReason(typed string) bool {
	return strings.ContainsFunc(typed, unicode.IsLetter) && !strings.HasPrefix(typed, "+")
}
