package worddiff

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"thuky/meeting/slice"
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
	return slice.Map(gapsBetween(matchEqual(a, b), len(a), len(b)), func(g gap) wordEdit {
		return wordEdit{g.a, strings.Join(b[g.b.from:g.b.to], " ")}
	})
}

// firstChangedWord returns the index of the word of present, a later version of before,
// at which after first differs from before. It returns -1 if no word shows the place.
func firstChangedWord(before, after, present string) int {
	words := strings.Fields(before)
	edits := wordEdits(words, strings.Fields(after))
	index := -1
	for _, p := range matchEqual(words, strings.Fields(present)) {
		switch {
		case len(edits) == 0:
		case p.a < edits[0].from:
			index = p.b + 1
		case p.a == edits[0].from:
			index = p.b
		}
	}
	return index
}

// lineBreak is the word that separates lines while they are merged. No line contains it.
const lineBreak = "\x00"

// isSplit reports whether e only starts a new line.
func (e wordEdit) isSplit() bool { return e.len() == 0 && e.words == lineBreak }

// parts returns e as up to two edits, so that a split beside replaced words is an edit
// of its own.
func (e wordEdit) parts() []wordEdit {
	if words, ok := strings.CutPrefix(e.words, lineBreak+" "); ok && e.len() > 0 {
		return []wordEdit{{span{e.from, e.from}, lineBreak}, {e.span, words}}
	}
	if words, ok := strings.CutSuffix(e.words, " "+lineBreak); ok && e.len() > 0 {
		return []wordEdit{{e.span, words}, {span{e.to, e.to}, lineBreak}}
	}
	return []wordEdit{e}
}

// clashesWith reports whether e overlaps or touches next, which does not start earlier.
// A split may touch replaced words, since it is clear on which side they belong.
func (e wordEdit) clashesWith(next wordEdit) bool {
	mayTouch := (e.isSplit() && next.len() > 0) || (next.isSplit() && e.len() > 0)
	return next.from < e.to || (next.from == e.to && !mayTouch)
}

// mergeWords returns base with the edits of both mine and theirs. ok is false if
// different edits clash. Whole words are merged, so that two changes to one figure never
// make a third.
func mergeWords(base, mine, theirs string) (merged string, ok bool) {
	words := strings.Fields(base)
	var edits []wordEdit
	for _, e := range append(wordEdits(words, strings.Fields(mine)), wordEdits(words, strings.Fields(theirs))...) {
		edits = append(edits, e.parts()...)
	}
	slices.SortStableFunc(edits, func(x, y wordEdit) int { return cmp.Or(x.from-y.from, x.to-y.to) })
	edits = slices.Compact(edits)
	var out []string
	done := 0
	for i, e := range edits {
		if i > 0 && edits[i-1].clashesWith(e) {
			return "", false
		}
		out, done = slices.Concat(out, words[done:e.from], strings.Fields(e.words)), e.to
	}
	return strings.Join(append(out, words[done:]...), " "), true
}

// mergeLines is like mergeWords, but either side may also have split or joined lines.
func mergeLines(base, mine, theirs []string) (merged []string, ok bool) {
	join := func(lines []string) string { return strings.Join(lines, " "+lineBreak+" ") }
	text, ok := mergeWords(join(base), join(mine), join(theirs))
	merged = slice.Map(strings.Split(text, lineBreak), strings.TrimSpace)
	return merged, ok && !slices.Contains(merged, "")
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
