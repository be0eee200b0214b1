package review

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
)

// A Piece is a stretch of a text that is compared word by word. Either Same is set,
// or at least one of the other fields.
type Piece struct{ Same, Removed, Added string }

// Diff compares two texts word by word.
func Diff(before, after string) (pieces []Piece) {
	a, b := strings.Fields(before), strings.Fields(after)
	done := 0
	addSame := func(end int) {
		if end > done {
			pieces = append(pieces, Piece{Same: strings.Join(a[done:end], " ")})
		}
	}
	for _, e := range wordEdits(a, b) {
		addSame(e.from)
		pieces, done = append(pieces, Piece{Removed: strings.Join(a[e.from:e.to], " "), Added: e.words}), e.to
	}
	addSame(len(a))
	return pieces
}

// A wordEdit replaces a range of words.
type wordEdit struct {
	span
	words string
}

// wordEdits returns the edits that turn a into b, in order.
func wordEdits(a, b []string) []wordEdit {
	return mapSlice(gapsBetween(matchEqual(a, b), len(a), len(b)), func(g gap) wordEdit {
		return wordEdit{g.a, strings.Join(b[g.b.from:g.b.to], " ")}
	})
}

// mergeWords returns base with the edits of both mine and theirs. ok is false if
// different edits overlap or touch. Whole words are merged, so that two changes to
// one figure never make a third.
func mergeWords(base, mine, theirs string) (merged string, ok bool) {
	words := strings.Fields(base)
	edits := append(wordEdits(words, strings.Fields(mine)), wordEdits(words, strings.Fields(theirs))...)
	slices.SortStableFunc(edits, func(x, y wordEdit) int { return cmp.Compare(x.from, y.from) })
	var out []string
	done := 0
	for i, e := range slices.Compact(edits) {
		if i > 0 && e.from <= done {
			return "", false
		}
		out, done = slices.Concat(out, words[done:e.from], strings.Fields(e.words)), e.to
	}
	return strings.Join(append(out, words[done:]...), " "), true
}

// figures returns the words of text that have a digit, without the punctuation of
// the sentence around them.
func figures(text string) (found []string) {
	for word := range strings.FieldsSeq(text) {
		if strings.ContainsFunc(word, unicode.IsNumber) {
			found = append(found, strings.Trim(word, ",.;:!?*"))
		}
	}
	return found
}
