package correct

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/tui/internal/screen/ui"
)

// A cursor is the secretary's place in a line of the minutes. The zero cursor is on no words.
type cursor struct {
	line   string // converted by searchable
	column int    // a byte offset in line
}

func cursorOf(s ui.Subject) cursor {
	return cursor{searchable(s.Line), len(searchable(s.Line[:s.Column]))}
}

var markupRemover = strings.NewReplacer("*", "", `\`, "", "\u00a0", " ")

// searchable returns s without the capitals and markup in which a printed value may differ from a
// stored one.
func searchable(s string) string { return strings.ToLower(markupRemover.Replace(s)) }

// lineHas reports whether the cursor's line has any of the values.
func (c cursor) lineHas(values ...string) bool { return c.find(values) != nil }

// isOn reports whether the cursor is on any of the values.
func (c cursor) isOn(values ...string) bool { return c.longestOf(values) > 0 }

// longestOf returns the length of the longest of the values that the cursor is on, or 0.
func (c cursor) longestOf(values []string) (length int) {
	column := min(c.column, len(strings.TrimRight(c.line, "./ "))) // End goes past the last full stop
	for _, s := range c.find(values) {
		if s.from <= column && column <= s.to {
			length = max(length, s.to-s.from)
		}
	}
	return length
}

// A span is a range of bytes in the cursor's line.
type span struct{ from, to int }

// find returns the places in which the line has one of the values as whole words.
func (c cursor) find(values []string) (found []span) {
	for _, v := range values {
		v = strings.Trim(searchable(v), ". ")
		for end := len(c.line); v != "" && strings.Contains(c.line[:end], v); {
			end = strings.LastIndex(c.line[:end], v)
			if s := (span{end, end + len(v)}); c.isWholeWords(s) {
				found = append(found, s)
			}
		}
	}
	return found
}

func (c cursor) isWholeWords(s span) bool {
	previous, _ := utf8.DecodeLastRuneInString(c.line[:s.from])
	next, _ := utf8.DecodeRuneInString(c.line[s.to:])
	return !unicode.In(previous, unicode.L, unicode.N) && !unicode.In(next, unicode.L, unicode.N)
}
