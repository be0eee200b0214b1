// Package spelling finds typing errors and proposes corrections. It looks up
// English words in a list, and checks Vietnamese by the rules for syllables.
//
// Names cause most false alarms, so only words in lower case are checked. The
// package does no I/O, and imports no other package of the UI.
//
// Its tests are in tui/internal/editor/spelling_test.go.
package spelling

import (
	"maps"
	"slices"
	"strings"
)

// AddedWordsSetting is the key of the setting with the words that the user has added,
// one on each line.
const AddedWordsSetting = "words"

const (
	maxCorrections = 6
	// maxCachedLines is several times the number of lines that fit on a screen.
	maxCachedLines = 512
)

// A Language knows which words are spelt correctly.
type Language interface {
	// knows reports whether word, which is in lower case, is spelt correctly.
	knows(word string) bool
	// corrections returns known words that are near word, the most likely first.
	// It may repeat words.
	corrections(word string) []string
}

// A Checker checks text against a language and the words that the user has added.
// Without a language it accepts every word. The zero value is ready to use. A
// Checker is not safe for concurrent use.
type Checker struct {
	language Language
	added    map[string]bool
	cache    map[string]Ranges // the results of Unknown, by line
	isKnown  map[string]bool   // the results of knows for the lines in cache, by word
}

// SetLanguage sets the language, which may be nil.
func (c *Checker) SetLanguage(l Language) { c.language, c.cache = l, nil }

// HasLanguage reports whether c can check anything. c may be nil.
func (c *Checker) HasLanguage() bool { return c != nil && c.language != nil }

// Add makes c accept word.
func (c *Checker) Add(word string) {
	if c.added == nil {
		c.added = map[string]bool{}
	}
	c.added[straighten(word)], c.cache = true, nil
}

// Remove reverses Add.
func (c *Checker) Remove(word string) {
	delete(c.added, straighten(word))
	c.cache = nil
}

// Added returns the words that were added, in sorted order.
func (c *Checker) Added() []string { return slices.Sorted(maps.Keys(c.added)) }

// Unknown returns the places of the unknown words in line, in order. The caller
// must not modify the result. c may be nil.
func (c *Checker) Unknown(line string) Ranges {
	if !c.HasLanguage() {
		return nil
	}
	if found, ok := c.cache[line]; ok {
		return found
	}
	if c.cache == nil || len(c.cache) >= maxCachedLines {
		c.cache, c.isKnown = map[string]Ranges{}, map[string]bool{}
	}

	var found Ranges
	for r := range wordsToCheck(line) {
		word := straighten(line[r.From:r.To])
		if _, isChecked := c.isKnown[word]; !isChecked {
			c.isKnown[word] = c.knows(word)
		}
		if !c.isKnown[word] {
			found = append(found, r)
		}
	}
	c.cache[line] = found
	return found
}

// knows reports whether word, or the word of which it is the possessive, is known.
func (c *Checker) knows(word string) bool {
	if units[word] || c.added[word] || c.language.knows(word) {
		return true
	}
	owner, isPossessive := strings.CutSuffix(word, "'s")
	return isPossessive && c.knows(owner)
}

// Corrections returns a few words that the user may have meant by word, the most
// likely first. c must have a language.
func (c *Checker) Corrections(word string) (best []string) {
	for _, correction := range c.language.corrections(straighten(word)) {
		if len(best) < maxCorrections && !slices.Contains(best, correction) {
			best = append(best, correction)
		}
	}
	return best
}

// straighten replaces the curly apostrophes in word, which word lists do not use.
func straighten(word string) string { return strings.ReplaceAll(word, "’", "'") }

// units holds the symbols and Roman numerals that every language accepts.
var units = setOf("kg km cm mm ml mg ha kw kwh ii iii iv vi vii viii ix xi xii xiii xiv xv")

// setOf returns the set of the space-separated words.
func setOf(words string) map[string]bool {
	set := map[string]bool{}
	for word := range strings.FieldsSeq(words) {
		set[word] = true
	}
	return set
}
