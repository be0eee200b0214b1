package ui

import (
	"strconv"
	"strings"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/markup"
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

// TrimListMarker returns a line of a pasted list of names without its number or bullet. It
// accepts figures that are typed loosely, as in "1.Ann" and "2 - Bo". It keeps letters, which
// may be initials.
func TrimListMarker(line string) string {
	afterFigures := strings.TrimLeft(line, "0123456789")
	figures, rest := strings.TrimSuffix(line, afterFigures), strings.TrimLeft(afterFigures, " ")
	fraction, _, _ := strings.Cut(afterFigures, " ")
	if _, err := strconv.ParseFloat(figures+fraction, 64); err == nil && figures != "" && len(fraction) > 1 {
		return line // "7.30 pm" and "1.5 km"
	}
	if markup.Scan(figures+". ").Kind == markup.ListItem && strings.IndexAny(rest, ".)|/\t-") == 0 {
		return strings.TrimSpace(rest[1:])
	}
	marker, rest := markup.CutPastedMarker(line)
	if strings.ContainsFunc(string(marker), unicode.IsLetter) {
		return line
	}
	return rest
}

// LooksLikeReason reports whether text typed into a field for a reason is
// plausible. It must contain a letter and not start with "+". This rejects keys
// that a fast typist meant for the screen under the dialog, such as the digits
// that mark a ballot paper.
func LooksLikeReason(typed string) bool {
	return strings.ContainsFunc(typed, unicode.IsLetter) && !strings.HasPrefix(typed, "+")
}
