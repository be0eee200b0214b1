// Package phrase holds the standard sentences of the papers. An office may put its own words in their place: a Set,
// which a meeting keeps in its record, so that its papers read the same wherever they are made.
//
// It knows no meeting and no paper: the facts of a sentence are given to it.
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

// Phrase is one standard sentence, or a part of one.
type Phrase struct {
	Key  string    // where it stands: the paper, a dot, the place in it
	Text lang.Text // with {placeholders} for what the record tells
	Free []string  // the placeholders that an office may leave out
}

// missing is a fact that a text leaves out; empty where it tells, but for the free ones, all that the standard text of its
// language does. Vietnamese is known by its letters; of a text without any either language will do.
func (p Phrase) missing(text string) string {
	given := placeholders(text)
	lacks := func(l lang.Lang) string {
		for _, n := range placeholders(p.Text[l]) {
			if !holds(given, n) && !holds(p.Free, n) {
				return n
			}
		}
		return ""
	}
	if !accented(text) && lacks(lang.English) == "" {
		return ""
	}
	return lacks(lang.Vietnamese)
}

// accented reports whether there is a letter in the words of a text that English has not.
func accented(text string) bool {
	return slices.ContainsFunc(parts(text), func(p part) bool {
		return strings.ContainsFunc(p.text, func(r rune) bool { return r > unicode.MaxASCII && unicode.IsLetter(r) })
	})
}

// Standard lists all phrases, in the order of a paper.
func Standard() []Phrase { return slices.Clone(standard) }

// byKey finds a phrase.
var byKey = sync.OnceValue(func() map[string]Phrase {
	all := map[string]Phrase{}
	for _, p := range standard {
		all[p.Key] = p
	}
	return all
})

// Text gives the standard text of a phrase.
func Text(key string) lang.Text { return byKey()[key].Text }

// Set is an office's own words by the keys of the phrases they stand for. What it does not have is standard.
type Set map[string]string

// Say gives the words of a phrase in a language, filled in as by Fill.
func (s Set) Say(l lang.Lang, key string, pairs ...any) string {
	text, own := s[key]
	if !own {
		text = byKey()[key].Text[l]
	}
	return Fill(l, text, pairs...)
}

// Fill gives a text on one line with what stands in it, which is named in pairs: a placeholder, and its value. A placeholder
// is found by its name in either language, with or without diacritics; a value that is a lang.Text is given in that language.
// A sentence that has nothing to tell is left out: "Lý do: {lý do}." where there is none.
func Fill(l lang.Lang, text string, pairs ...any) string {
	var said []any
	for _, sentence := range strings.SplitAfter(text, ". ") {
		said = append(said, filled(l, sentence, pairs)...)
	}
	return name.Normalize(lang.Same(strings.Repeat("%v", len(said))).In(l, said...))
}

// filled gives the words of a sentence and the values in it; nothing where all of those are empty.
func filled(l lang.Lang, sentence string, pairs []any) []any {
	var said []any
	told := len(placeholders(sentence)) == 0
	for _, p := range parts(sentence) {
		if p.name == "" {
			var words lang.Text // in which an “(s)” is a plural
			words[l] = p.text
			said = append(said, words)
			continue
		}
		wanted := searched(p.name)
		for i := 0; i+1 < len(pairs); i += 2 {
			if fact := pairs[i+1]; searched(fmt.Sprint(pairs[i])) == wanted {
				said = append(said, fact)
				told = told || fact != "" && fact != lang.Text{}
			}
		}
	}
	if !told {
		return nil
	}
	return said
}

// part is a piece of a text: words, or a placeholder.
type part struct{ text, name string }

// parts takes a text apart. A brace without its other half is kept as it is: Check has refused it.
func parts(text string) []part {
	var out []part
	for text != "" {
		before, rest, open := strings.Cut(text, "{")
		inside, after, closed := strings.Cut(rest, "}")
		if !open || !closed {
			return append(out, part{text: text})
		}
		if before != "" {
			out = append(out, part{text: before})
		}
		out = append(out, part{name: strings.TrimSpace(inside)})
		text = after
	}
	return out
}

// placeholders are the names in a text, each once.
func placeholders(text string) []string {
	var out []string
	for _, p := range parts(text) {
		if p.name != "" && !slices.Contains(out, p.name) {
			out = append(out, p.name)
		}
	}
	return out
}
