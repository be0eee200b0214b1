package worddiff

import (
	"slices"
	"sort"
)

// A pair holds the index of an element in each of two sequences.
type pair struct{ a, b int }

// A span is a half-open range of indexes.
type span struct{ from, to int }

func (s span) len() int { return s.to - s.from }

// maxTable is the most combinations of elements that are compared at once.
const maxTable = 40_000

// matchEqual returns pairs of equal elements of a and b, in the order of both.
func matchEqual(a, b []string) []pair {
	return appendEqual(nil, a, b, span{0, len(a)}, span{0, len(b)})
}

// appendEqual appends the result of matchEqual for a[x] and b[y] to pairs. It
// divides long sequences at the elements that occur once in each.
func appendEqual(pairs []pair, a, b []string, x, y span) []pair {
	for x.len() > 0 && y.len() > 0 && a[x.from] == b[y.from] {
		pairs = append(pairs, pair{x.from, y.from})
		x.from, y.from = x.from+1, y.from+1
	}
	suffix := 0
	for x.len() > 0 && y.len() > 0 && a[x.to-1] == b[y.to-1] {
		x.to, y.to, suffix = x.to-1, y.to-1, suffix+1
	}

	var anchors []pair
	if x.len()*y.len() > maxTable {
		anchors = longestRising(uniquePairs(a, b, x, y))
	}
	for _, p := range anchors {
		pairs = append(appendEqual(pairs, a, b, span{x.from, p.a}, span{y.from, p.b}), p)
		x.from, y.from = p.a+1, p.b+1
	}
	if anchors != nil {
		pairs = appendEqual(pairs, a, b, x, y)
	} else {
		pairs = appendHeaviest(pairs, x, y, func(i, j int) int {
			if a[i] == b[j] {
				return 1 + len(a[i])
			}
			return 0
		})
	}

	for i := range suffix {
		pairs = append(pairs, pair{x.to + i, y.to + i})
	}
	return pairs
}

// uniquePairs returns the elements that occur once in a[x] and once in b[y], in
// the order of a.
func uniquePairs(a, b []string, x, y span) (pairs []pair) {
	const repeated = -1
	index := func(s []string, within span) map[string]int {
		at := make(map[string]int, within.len())
		for i := within.from; i < within.to; i++ {
			if _, seen := at[s[i]]; seen {
				at[s[i]] = repeated
			} else {
				at[s[i]] = i
			}
		}
		return at
	}
	inA, inB := index(a, x), index(b, y)
	for i := x.from; i < x.to; i++ {
		if j, ok := inB[a[i]]; ok && j != repeated && inA[a[i]] == i {
			pairs = append(pairs, pair{i, j})
		}
	}
	return pairs
}

// longestRising returns a longest subsequence of pairs in which b rises, or nil if
// pairs is empty.
func longestRising(pairs []pair) (rising []pair) {
	ends := []int{-1} // by length, the index of the pair with the lowest b that ends such a subsequence
	previous := make([]int, len(pairs))
	for i, p := range pairs {
		n := 1 + sort.Search(len(ends)-1, func(k int) bool { return pairs[ends[k+1]].b > p.b })
		previous[i] = ends[n-1]
		if n == len(ends) {
			ends = append(ends, i)
		}
		ends[n] = i
	}
	for i := ends[len(ends)-1]; i >= 0; i = previous[i] {
		rising = append(rising, pairs[i])
	}
	slices.Reverse(rising)
	return rising
}

// appendHeaviest appends the rising pairs from x and y that have the greatest total
// weight. It leaves out pairs that weigh nothing. Ranges that are too long are
// halved, which may miss some pairs near the cut.
func appendHeaviest(pairs []pair, x, y span, weight func(i, j int) int) []pair {
	n, m := x.len(), y.len()
	if n == 0 || m == 0 {
		return pairs
	}
	if n*m > maxTable {
		midX, midY := x.from+n/2, y.from+m/2
		pairs = appendHeaviest(pairs, span{x.from, midX}, span{y.from, midY}, weight)
		return appendHeaviest(pairs, span{midX, x.to}, span{midY, y.to}, weight)
	}
	table := make([]int, (n+1)*(m+1))
	best := func(i, j int) int { return table[i*(m+1)+j] } // for the elements from i and j on
	for i := n - 1; i >= 0; i-- {
		for j := m - 1; j >= 0; j-- {
			table[i*(m+1)+j] = max(best(i+1, j), best(i, j+1), best(i+1, j+1)+weight(x.from+i, y.from+j))
		}
	}
	for i, j := 0, 0; i < n && j < m; {
		switch w := weight(x.from+i, y.from+j); {
		case w > 0 && best(i, j) == best(i+1, j+1)+w:
			pairs = append(pairs, pair{x.from + i, y.from + j})
			i, j = i+1, j+1
		case best(i, j) == best(i+1, j):
			i++
		default:
			j++
		}
	}
	return pairs
}

// A gap holds the elements between two pairs in each sequence.
type gap struct{ a, b span }

// gapsBetween returns the gaps that rising pairs leave in sequences of n and m
// elements. At least one side of each has elements.
func gapsBetween(pairs []pair, n, m int) (gaps []gap) {
	var next pair
	for _, p := range append(slices.Clip(pairs), pair{n, m}) {
		if p != next {
			gaps = append(gaps, gap{span{next.a, p.a}, span{next.b, p.b}})
		}
		next = pair{p.a + 1, p.b + 1}
	}
	return gaps
}
