package who

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/name"
	"thuky/meeting/slice"
)

// A term is the spelling of a word, in the forms in which it is compared.
type term struct {
	text        string // as typed or listed
	folded, key string // the results of name.Fold and name.Search

	isCapitals bool // it has at least two capitals, as "PLQT" and "TTra" do
	isSmall    bool // an abbreviation may leave it out
}

// A word is a run of letters and digits in a line.
type word struct {
	*term
	start, end int    // in bytes
	gap        string // the spaces and marks between the previous word and this one
}

// smallWords are left out of abbreviations, as "và" is in "Sở GDĐT".
var smallWords = []string{"và", "va", "về", "các", "của", "and", "of", "the", "for"}

func newTerm(text string) *term {
	t := &term{text: text, folded: name.Fold(text), key: name.Search(text)}
	t.isCapitals = strings.IndexFunc(text, unicode.IsUpper) < strings.LastIndexFunc(text, unicode.IsUpper)
	t.isSmall = slices.Contains(smallWords, t.folded)
	return t
}

// A vocabulary holds the terms that have been seen, because a long list repeats its words.
type vocabulary map[string]*term

// split returns the words of line.
func split(line string) []word { return vocabulary{}.split(line) }

func (v vocabulary) split(line string) (words []word) {
	for end := 0; ; {
		gap := strings.IndexFunc(line[end:], isLetterOrDigit)
		if gap < 0 {
			return words
		}

		start := end + gap
		length := strings.IndexFunc(line[start:], endsWord)
		if length < 0 {
			length = len(line) - start
		}

		text := line[start : start+length]
		t := v[text]
		if t == nil {
			t = newTerm(text)
			v[text] = t
		}
		if t.key != "" {
			if words == nil {
				words = make([]word, 0, 1+strings.Count(line, " "))
			}
			words = append(words, word{t, start, start + length, line[end:start]})
		}
		end = start + length
	}
}

func isLetterOrDigit(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

func endsWord(r rune) bool {
	isInner := r == '\'' || r == '’' || unicode.IsMark(r) || name.IsZeroWidthJoinControl(r)
	return !isInner && !isLetterOrDigit(r)
}

// is reports whether the typed term t is the listed one, perhaps without its accents.
func (t *term) is(listed *term) bool { return t.key == listed.key && t.starts(listed) }

// starts reports whether the typed term t is the start of the listed one, or all of it.
func (t *term) starts(listed *term) bool {
	if t.folded == t.key {
		return strings.HasPrefix(listed.key, t.key)
	}
	return strings.HasPrefix(listed.folded, t.folded)
}

// hasAccents reports whether t has an accent. The letter đ does not count, because "đ/c" is typed
// with it even in a line that has no accents.
func (t *term) hasAccents() bool { return strings.ReplaceAll(t.folded, "đ", "d") != t.key }

func (t *term) hasCapital() bool { return name.IsCapitalised(t.text) }

// isLetter reports whether t is a single letter, such as an initial.
func (t *term) isLetter() bool {
	first, size := utf8.DecodeRuneInString(t.key)
	return size == len(t.key) && unicode.IsLetter(first)
}

func (t *term) isNumber() bool { return strings.Trim(t.key, "0123456789") == "" }

func (t *term) hasDigit() bool { return strings.ContainsFunc(t.key, unicode.IsDigit) }

func (t *term) hasVowel() bool { return strings.ContainsAny(t.key, "aeiouy") }

// isAfterMark reports whether any punctuation precedes w.
func (w word) isAfterMark() bool { return strings.Trim(w.gap, " ") != "" }

// isApart reports whether the punctuation before w usually ends a name. The hyphens in "Pell-Hartley"
// and "TĐ-KT" do not.
func (w word) isApart() bool {
	isSpacedDash := strings.ContainsAny(w.gap, "-–—") && strings.Contains(w.gap, " ")
	return isSpacedDash || strings.ContainsAny(w.gap, ",;:()[]+")
}

func (w word) isConjunction() bool { return w.folded == "and" || w.folded == "và" || w.folded == "va" }

// phrases holds words and groups of words that are recognised with or without their accents.
type phrases [][]word

// newPhrases returns the phrases in a list with commas.
func newPhrases(list string) (all phrases) {
	for phrase := range strings.SplitSeq(list, ",") {
		all = append(all, split(phrase))
	}
	return all
}

// lengthAtStart returns the number of words in the longest of the phrases that starts typed, or 0.
func (all phrases) lengthAtStart(typed []word) (length int) {
	isSame := func(t, listed word) bool { return t.is(listed.term) }
	for _, phrase := range all {
		if len(phrase) <= len(typed) && slices.EqualFunc(typed[:len(phrase)], phrase, isSame) {
			length = max(length, len(phrase))
		}
	}
	return length
}

// keyOf returns the result of [name.Search] for the text of words.
func keyOf(words []word) string {
	keys := slice.Map(words, func(w word) string { return w.key })
	return strings.Join(keys, " ")
}

// textOf returns words as they were written, with the marks between them.
func textOf(words []word) string {
	parts := slice.Map(words, func(w word) string { return w.gap + w.text })
	return name.Normalize(strings.Join(parts, ""))
}

// withoutAccents returns words as they would be typed without any accents.
func withoutAccents(words []word) []word {
	plain := slices.Clone(words)
	for i, w := range plain {
		t := *w.term
		t.folded, plain[i].term = t.key, &t
	}
	return plain
}
