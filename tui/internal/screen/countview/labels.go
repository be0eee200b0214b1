package countview

import (
	"slices"

	"thuky/tui/internal/widget"
)

// wrapNames wraps each name to w cells.
func wrapNames(names []string, w int) [][]string {
	out := make([][]string, len(names))
	for i, n := range names {
		out[i] = widget.Wrap(n, w)
	}
	return out
}

// fitNames wraps each name to w cells, keeping all of them within the given
// total number of lines. Earlier names get the spare lines first. The other
// names are cut to one line each, in a way that keeps them distinguishable.
func fitNames(names []string, w, lines int) [][]string {
	out := wrapNames(names, w)
	spare := lines - len(names)
	for i, cut := range widget.TruncateDistinct(names, w) {
		if more := len(out[i]) - 1; more <= spare {
			spare -= more
		} else {
			out[i] = []string{cut}
		}
	}
	return out
}

func flatten(entries [][]string) []string { return slices.Concat(entries...) }

// compactDigits draws s in big digits, like [widget.BigDigits], but without
// their blank bottom line, so that other content can follow directly.
func compactDigits(s string, scale int) []string {
	return widget.BigDigits(s, scale)[:digitHeight(scale)]
}

// digitHeight returns the number of lines that compactDigits uses at scale.
func digitHeight(scale int) int { return (5*scale + 1) / 2 }
