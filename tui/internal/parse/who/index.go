package who

import (
	"iter"
	"slices"
)

// A proseIndex finds the spellings that an ordinary word of prose may start, so that a long text is not
// compared with every name at every word. It leaves out shared offices, which identify nobody.
type proseIndex struct {
	byKey       map[string][]int    // the spellings that have a word with that key, in order
	abbreviated map[letterSet][]int // those that have a word such as "UBND", by its first letter
}

func newProseIndex(spellings []spelling) *proseIndex {
	x := &proseIndex{map[string][]int{}, map[letterSet][]int{}}
	for i, s := range spellings {
		if s.isShared {
			continue
		}
		for _, w := range s.words {
			x.byKey[w.key] = append(x.byKey[w.key], i)
			if w.isCapitals {
				x.abbreviated[letterOf(w.key)] = append(x.abbreviated[letterOf(w.key)], i)
			}
		}
	}
	return x
}

// candidates returns the spellings that q may match, in order. It must include each one for which
// [query.stepAt] can match the first word of q, apart from shared offices.
func (d *Directory) candidates(q *query) iter.Seq[*spelling] {
	return func(yield func(*spelling) bool) {
		first := q.words[0]
		mayBeInitials := first.isCapitals || !first.hasVowel() || first.isLetter()
		if !q.inProse || mayBeInitials {
			for i := range d.spellings {
				if !yield(&d.spellings[i]) {
					return
				}
			}
			return
		}

		if d.index == nil {
			d.index = newProseIndex(d.spellings)
		}
		found := slices.Concat(d.index.byKey[first.key], d.index.abbreviated[letterOf(first.key)])
		slices.Sort(found)
		for _, i := range slices.Compact(found) {
			if !yield(&d.spellings[i]) {
				return
			}
		}
	}
}
