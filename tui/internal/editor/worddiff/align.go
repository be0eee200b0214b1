package worddiff

import (
	"cmp"
	"hash/fnv"
	"slices"
	"strings"
	"unicode"

	"thuky/meeting/slice"
)

// The least percentage of shared words for each relation between two passages.
const (
	minEdited = 40 // one is an edit of the other
	minPart   = 70 // one was split from the other, or joined to it
	minMoved  = 70 // one is the other, in another place
)

// A passage is a paragraph, row or line, as far as alignment is concerned.
type passage struct {
	key   string // equal for passages that are the same
	text  string
	group string // only passages of one group can be edits of each other

	words   bag  // set by align, only for passages that have no equal
	isMoved bool // its equal is in another place
}

// A relation says how the two sides of a block correspond.
type relation int

const (
	same     relation = iota // one passage on each side, unchanged
	edited                   // similar passages, perhaps split or joined
	unpaired                 // passages without a counterpart; one side may be empty
)

// A block is a range of passages in each of two versions.
type block struct {
	gap
	relation relation
}

// align divides a and b into corresponding blocks, in order. It also returns the
// unpaired passages that are in both, but in different places.
func align(a, b []passage) (blocks []block, moves []pair) {
	keyOf := func(p passage) string { return p.key }
	equal := matchEqual(slice.Map(a, keyOf), slice.Map(b, keyOf))
	gaps := gapsBetween(equal, len(a), len(b))
	moves = markExactMoves(a, b, gaps)
	for _, p := range equal {
		blocks = append(blocks, block{gap{span{p.a, p.a + 1}, span{p.b, p.b + 1}}, same})
	}
	for _, g := range gaps {
		blocks = append(blocks, alignGap(a, b, g)...)
	}
	slices.SortFunc(blocks, func(x, y block) int { return cmp.Compare(x.a.from+x.b.from, y.a.from+y.b.from) })
	return blocks, append(moves, markEditedMoves(a, b, blocks)...)
}

// markExactMoves finds and marks the equal passages in gaps.
func markExactMoves(a, b []passage, gaps []gap) (moves []pair) {
	left := map[string][]int{}
	for _, g := range gaps {
		for i := g.a.from; i < g.a.to; i++ {
			left[a[i].key] = append(left[a[i].key], i)
		}
	}
	for _, g := range gaps {
		for j := g.b.from; j < g.b.to; j++ {
			if from := left[b[j].key]; len(from) > 0 {
				a[from[0]].isMoved, b[j].isMoved = true, true
				moves, left[b[j].key] = append(moves, pair{from[0], j}), from[1:]
			}
		}
	}
	return moves
}

// markEditedMoves finds and marks the similar passages in unpaired blocks.
func markEditedMoves(a, b []passage, blocks []block) (moves []pair) {
	var gone, added []int
	for _, k := range blocks {
		if k.relation == unpaired {
			gone, added = append(gone, unmoved(a, k.a)...), append(added, unmoved(b, k.b)...)
		}
	}
	if len(gone)*len(added) > maxTable {
		return nil
	}
	for _, j := range added {
		at := slices.IndexFunc(gone, func(i int) bool { return likeness(a[i], b[j], minMoved) > 0 })
		if at >= 0 {
			a[gone[at]].isMoved, b[j].isMoved = true, true
			moves = append(moves, pair{gone[at], j})
		}
	}
	return moves
}

// unmoved returns the indexes in s of the passages that were not moved.
func unmoved(passages []passage, s span) (indexes []int) {
	for i := s.from; i < s.to; i++ {
		if !passages[i].isMoved {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// alignGap divides g, which has no passages in common, into blocks.
func alignGap(a, b []passage, g gap) (blocks []block) {
	for _, side := range [][]passage{a[g.a.from:g.a.to], b[g.b.from:g.b.to]} {
		for i := range side {
			side[i].words = bagOf(side[i].text)
		}
	}
	pairs := appendHeaviest(nil, g.a, g.b, func(i, j int) int { return likeness(a[i], b[j], minEdited) })
	done := pair{g.a.from, g.b.from}
	addUnpaired := func(end pair) {
		if end != done {
			blocks = append(blocks, block{gap{span{done.a, end.a}, span{done.b, end.b}}, unpaired})
		}
	}
	for n, p := range pairs {
		next := pair{g.a.to, g.b.to}
		if n+1 < len(pairs) {
			next = pairs[n+1]
		}
		k := gap{span{p.a, p.a + 1}, span{p.b, p.b + 1}}
		k.b = withParts(b, k.b, span{done.b, next.b}, wordsIn(a, k.a))
		k.a = withParts(a, k.a, span{done.a, next.a}, wordsIn(b, k.b))
		addUnpaired(pair{k.a.from, k.b.from})
		blocks, done = append(blocks, block{k, edited}), pair{k.a.to, k.b.to}
	}
	addUnpaired(pair{g.a.to, g.b.to})
	return blocks
}

// withParts extends s, within limits, over the neighbouring passages that have
// those words of whole which s lacks. They are the other parts of a split or join.
func withParts(passages []passage, s, limits span, whole bag) span {
	group, lacking := passages[s.from].group, whole.without(wordsIn(passages, s))
	take := func(p passage) bool {
		rest := lacking.without(p.words)
		isPart := !p.isMoved && p.group == group && 100*(len(lacking)-len(rest)) >= minPart*max(1, len(p.words))
		if isPart {
			lacking = rest
		}
		return isPart
	}
	for s.to < limits.to && take(passages[s.to]) {
		s.to++
	}
	for s.from > limits.from && take(passages[s.from-1]) {
		s.from--
	}
	return s
}

// likeness returns the number of words that p and q share. It returns 0 if that
// is under the given percentage, or if they cannot be versions of one passage.
func likeness(p, q passage, percent int) int {
	if p.isMoved || q.isMoved || p.group != q.group {
		return 0
	}
	shared := p.words.countShared(q.words)
	if 200*shared < percent*(len(p.words)+len(q.words)) {
		return 0
	}
	return shared
}

// A bag holds the sorted hashes of the words of a text, with repetitions.
type bag []uint32

// bagOf returns the words of text, without case or punctuation.
func bagOf(text string) (words bag) {
	isSeparator := func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.N) }
	h := fnv.New32a()
	for word := range strings.FieldsFuncSeq(strings.ToLower(text), isSeparator) {
		h.Reset()
		_, _ = h.Write([]byte(word)) // a hash returns no error
		words = append(words, h.Sum32())
	}
	slices.Sort(words)
	return words
}

// wordsIn returns the words of the passages in s.
func wordsIn(passages []passage, s span) (words bag) {
	for _, p := range passages[s.from:s.to] {
		words = append(words, p.words...)
	}
	slices.Sort(words)
	return words
}

// countShared returns the number of words that are in both x and y.
func (x bag) countShared(y bag) (n int) {
	for len(x) > 0 && len(y) > 0 {
		switch {
		case x[0] < y[0]:
			x = x[1:]
		case x[0] > y[0]:
			y = y[1:]
		default:
			x, y, n = x[1:], y[1:], n+1
		}
	}
	return n
}

// without returns the words of x that are left once those of y are removed.
func (x bag) without(y bag) (rest bag) {
	for _, word := range x {
		for len(y) > 0 && y[0] < word {
			y = y[1:]
		}
		if len(y) > 0 && y[0] == word {
			y = y[1:]
		} else {
			rest = append(rest, word)
		}
	}
	return rest
}
