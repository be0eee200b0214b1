package who

import (
	"slices"
)

// A proseIndex finds the spellings that words of prose may match, so that a long text is not compared
// with every name at every word. It leaves out shared offices, which identify nobody. Each of its lists
// has indexes of spellings, in order.
type proseIndex struct {
	byKey       map[string][]int    // the spellings that have a word with that key
	byLetter    map[letterSet][]int // those that have a word with that first letter
	abbreviated map[letterSet][]int // those that have a word such as "UBND", by its first letter
}

func newProseIndex(spellings []spelling) *proseIndex {
	x := &proseIndex{map[string][]int{}, map[letterSet][]int{}, map[letterSet][]int{}}
	add := func(list []int, i int) []int {
		if len(list) > 0 && list[len(list)-1] == i {
			return list
		}
		return append(list, i)
	}

	for i, s := range spellings {
		if s.isShared {
			continue
		}
		for _, w := range s.words {
			letter := letterOf(w.key)
			x.byKey[w.key], x.byLetter[letter] = add(x.byKey[w.key], i), add(x.byLetter[letter], i)
			if w.isCapitals {
				x.abbreviated[letter] = add(x.abbreviated[letter], i)
			}
		}
	}
	return x
}

// matchesOnlyItself reports whether w, a word of prose, can be neither initials nor a conjunction that
// the name lacks.
func (w word) matchesOnlyItself() bool {
	return !w.isCapitals && w.hasVowel() && !w.isLetter() && !w.isConjunction()
}

// proseCandidates returns lists of the spellings that q, which is in prose, may match. The list at index i has
// every spelling that [query.covers] can match to more than i words of q, apart from shared offices. No list is
// empty.
func (d *Directory) proseCandidates(q *query) (lists [][]int) {
	if d.index == nil {
		d.index = newProseIndex(d.spellings)
	}

	first := q.words[0]
	list := d.index.byLetter[letterOf(first.key)]
	if first.matchesOnlyItself() {
		list = d.index.byKey[first.key]
		if others := d.index.abbreviated[letterOf(first.key)]; others != nil {
			list = slices.Compact(slices.Sorted(slices.Values(slices.Concat(list, others))))
		}
	}

	for next := 1; len(list) > 0; next++ {
		lists = append(lists, list)
		if next == len(q.words) || !q.words[next].matchesOnlyItself() {
			break
		}
		list = d.narrow(list, q.words[next])
	}
	return lists
}

// narrow returns the spellings in list that have the word w, or an abbreviation that may stand for it.
func (d *Directory) narrow(list []int, w word) (narrowed []int) {
	having := d.index.byKey[w.key]
	for _, i := range list {
		for len(having) > 0 && having[0] < i {
			having = having[1:]
		}
		if (len(having) > 0 && having[0] == i) || d.spellings[i].hasAbbreviation {
			narrowed = append(narrowed, i)
		}
	}
	return narrowed
}

// longestHitsInProse returns hits of q, which is in prose. It leaves out only hits that [longestHits] would
// remove. hitOn returns the best hit on one spelling.
func (d *Directory) longestHitsInProse(q *query, hitOn func(*spelling) hit) (found []hit) {
	for shorter, list := range slices.Backward(d.proseCandidates(q)) {
		found = found[:0]
		for _, i := range list {
			if h := hitOn(&d.spellings[i]); h.fit != None {
				found = append(found, h)
			}
		}
		if slices.ContainsFunc(found, func(h hit) bool { return h.typed > shorter && !h.entry.IsOutsider }) {
			break
		}
	}
	return found
}
