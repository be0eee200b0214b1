package widget

import (
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/slice"
)

// TruncateDistinct truncates each of a list of plain-text names to w cells so
// that different names still look different. It normally cuts the end of a
// name. If that would make two names equal, it cuts their common prefix
// instead.
func TruncateDistinct(names []string, w int) []string {
	shown := slice.Map(names, func(n string) string { return Truncate(n, w) })
	// Names that still collide after one cut are cut again at a later point.
	for range names {
		collisions := findCollisions(names, shown)
		if len(collisions) == 0 {
			break
		}
		for _, indexes := range collisions {
			group := slice.Map(indexes, func(i int) string { return names[i] })
			for k, s := range elideCommonPrefix(group, w) {
				shown[indexes[k]] = s
			}
		}
	}
	return shown
}

// findCollisions returns the groups of different names that look the same after
// truncation. shown holds the truncated names. Each group is a list of indexes.
func findCollisions(names, shown []string) [][]int {
	indexesByText := map[string][]int{}
	for i, s := range shown {
		indexesByText[s] = append(indexesByText[s], i)
	}
	var out [][]int
	for i, s := range shown {
		group := indexesByText[s]
		if i == group[0] && slices.ContainsFunc(group, func(j int) bool { return names[j] != names[i] }) {
			out = append(out, group)
		}
	}
	return out
}

// elideCommonPrefix truncates names to w cells by replacing the end of their
// common prefix with an ellipsis. The differing parts all start in the same
// column.
func elideCommonPrefix(names []string, w int) []string {
	from := lastWordsOffset(names[0][:commonPrefixLen(names)], w/4)
	suffixWidth := 0
	for _, n := range names {
		suffixWidth = max(suffixWidth, Width(n[from:]))
	}
	prefix, ellipsis := names[0][:from], ""
	if short := ansi.Truncate(prefix, max(w/3, w-1-suffixWidth), ""); short != prefix {
		prefix, ellipsis = strings.TrimRight(short, " "), "…"
	}
	return slice.Map(names, func(n string) string { return ansi.Truncate(prefix+ellipsis+n[from:], w, "…") })
}

// commonPrefixLen returns the length in bytes of the longest common prefix of
// names. It never splits a grapheme cluster.
func commonPrefixLen(names []string) int {
	n, first := 0, names[0]
	for n < len(first) {
		letter, _ := ansi.FirstGraphemeCluster(first[n:], ansi.GraphemeWidth)
		for _, other := range names {
			if l, _ := ansi.FirstGraphemeCluster(other[n:], ansi.GraphemeWidth); l != letter {
				return n
			}
		}
		n += len(letter)
	}
	return n
}

// lastWordsOffset returns the byte offset of the last one or two words of s
// that fit in maxWidth cells, or len(s) if none does. Those words give context
// to a differing letter or number that follows them.
func lastWordsOffset(s string, maxWidth int) int {
	from := len(s)
	for range 2 {
		at := strings.LastIndexByte(strings.TrimRight(s[:from], " "), ' ') + 1
		if Width(s[at:]) > maxWidth {
			break
		}
		from = at
	}
	return from
}
