// Package phrase holds those sentences of a meeting's documents that an
// organisation can override with its own wording, and fills in their
// placeholders. Examples are the titles of documents, the sentences that introduce
// a motion, and the notes on a ballot paper. All other document text, including
// the sentence on how to mark a ballot paper, is in package meeting/paper.
//
// A [Phrase] is a template in each language, found by its key. An organisation
// can reword phrases with a [Set], which the meeting stores in its record, so
// that its documents read the same on every computer. [check] validates a
// custom text, and [Fill] fills in a template.
//
// The package knows nothing about meetings or documents: callers pass in the
// facts. Of this module, it may import only meeting/lang and meeting/name.
package phrase

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"unicode"

	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// Phrase is the template of one standard sentence, or of part of one.
type Phrase struct {
	Key  string    // the document, a dot, and the position in it: "minutes.ended"
	Text lang.Text // has {placeholders} for facts from the meeting record
	Free []string  // placeholders that a custom text may omit
}

// missingPlaceholder returns a required placeholder that a custom wording of p
// omits, or "" if it omits none. The standard text in the same language
// determines which placeholders are required. A wording with non-ASCII letters
// is taken as Vietnamese. Any other wording may match either language.
func (p Phrase) missingPlaceholder(text string) string {
	given := placeholderNames(text)
	firstMissing := func(l lang.Lang) string {
		for _, n := range placeholderNames(p.Text[l]) {
			if !containsPlaceholder(given, n) && !containsPlaceholder(p.Free, n) {
				return n
			}
		}
		return ""
	}
	if !hasNonASCIILetter(text) && firstMissing(lang.English) == "" {
		return ""
	}
	return firstMissing(lang.Vietnamese)
}

// hasNonASCIILetter reports whether text has a non-ASCII letter outside its
// placeholders.
func hasNonASCIILetter(text string) bool {
	return slices.ContainsFunc(parseTemplate(text), func(p segment) bool {
		return strings.ContainsFunc(p.text, func(r rune) bool { return r > unicode.MaxASCII && unicode.IsLetter(r) })
	})
}

// Standard returns all standard phrases, in the order in which they appear in
// documents.
func Standard() []Phrase { return slices.Clone(standardPhrases) }

// phrasesByKey returns the standard phrases, indexed by key.
var phrasesByKey = sync.OnceValue(func() map[string]Phrase {
	all := map[string]Phrase{}
	for _, p := range standardPhrases {
		all[p.Key] = p
	}
	return all
})

// Text returns the standard text of the phrase with the given key, or an empty
// Text if there is no such phrase.
func Text(key string) lang.Text { return phrasesByKey()[key].Text }

// Set maps the keys of phrases to an organisation's custom texts. Phrases that
// it lacks keep their standard text.
type Set map[string]string

// Fill returns a text on one line, with its placeholders replaced. The
// parameter "pairs" holds alternating placeholder names and values. A name
// matches in either language, with or without diacritics. A lang.Text value is
// written in the language l.
//
// A sentence whose placeholders are all empty is omitted, such as "Reason:
// {reason}." if there is no reason. A value's final full stop is not doubled.
func Fill(l lang.Lang, text string, pairs ...any) string {
	var pieces []any
	for _, sentence := range strings.SplitAfter(text, ". ") {
		pieces = append(pieces, fillSentence(l, sentence, pairs)...)
	}
	return name.Normalize(lang.Same(strings.Repeat("%v", len(pieces))).In(l, pieces...))
}

// fillSentence returns the literal text and placeholder values of sentence, in
// order. It returns nil if the sentence has placeholders and all are empty.
func fillSentence(l lang.Lang, sentence string, pairs []any) []any {
	var pieces []any
	hasContent := len(placeholderNames(sentence)) == 0
	for _, p := range parseTemplate(sentence) {
		if p.name == "" {
			var words lang.Text // as a Text, so that "(s)" marks a plural
			words[l] = p.text
			if len(pieces) > 0 && endsWithFullStop(pieces[len(pieces)-1]) {
				words[l] = strings.TrimPrefix(p.text, ".")
			}
			pieces = append(pieces, words)
			continue
		}
		wanted := canonicalName(p.name)
		for i := 0; i+1 < len(pairs); i += 2 {
			if canonicalName(fmt.Sprint(pairs[i])) != wanted {
				continue
			}
			fact := pairs[i+1]
			pieces = append(pieces, fact)
			if fact != "" && fact != (lang.Text{}) {
				hasContent = true
			}
		}
	}
	if !hasContent {
		return nil
	}
	return pieces
}

// endsWithFullStop reports whether the value of a placeholder ends with a full
// stop, as "Acme Ltd." does. A row of dots is not a full stop.
func endsWithFullStop(value any) bool {
	s, _ := value.(string)
	return strings.HasSuffix(s, ".") && !strings.HasSuffix(s, "..")
}

// segment is a piece of a template: either literal text or the name of a
// placeholder.
type segment struct{ text, name string }

// parseTemplate splits text into segments. It treats an unmatched brace as
// literal text, which Check rejects.
func parseTemplate(text string) []segment {
	var out []segment
	for text != "" {
		before, rest, open := strings.Cut(text, "{")
		inside, after, closed := strings.Cut(rest, "}")
		if !open || !closed {
			return append(out, segment{text: text})
		}
		if before != "" {
			out = append(out, segment{text: before})
		}
		out = append(out, segment{name: strings.TrimSpace(inside)})
		text = after
	}
	return out
}

// placeholderNames returns the distinct names of the placeholders in text.
func placeholderNames(text string) []string {
	var out []string
	for _, p := range parseTemplate(text) {
		if p.name != "" && !slices.Contains(out, p.name) {
			out = append(out, p.name)
		}
	}
	return out
}
