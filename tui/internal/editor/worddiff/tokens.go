package worddiff

import (
	"strings"

	"thuky/meeting/lazy"
)

// tokenPattern matches a figure with its sign and separators, a word, or a symbol such as £.
var tokenPattern = lazy.Regexp(`(?:\B-)?\pN+(?:[.,:/]\pN+)*|[\pL\pM]+|[%\p{Sc}]`)

// TokenRanges returns the byte ranges of the words, figures and symbols in s.
func TokenRanges(s string) [][]int { return tokenPattern().FindAllStringIndex(s, -1) }

// Tokens returns the words, figures and symbols of lines in lower case. It drops markup and
// punctuation, but not accents.
func Tokens(lines ...string) []string {
	return tokenPattern().FindAllString(strings.ToLower(strings.Join(lines, "\n")), -1)
}
