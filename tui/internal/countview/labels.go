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

// fitNames wraps names to w cells, using at most the given total of lines.
// Earlier names get the spare lines first. The rest are truncated to one line
// each, so that they still look different.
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

// compactDigits draws s in big digits without their blank bottom line, so that
// other content can follow directly.
func compactDigits(s string, scale int) []string {
	return widget.BigDigits(s, scale)[:digitHeight(scale)]
}

// digitHeight returns the number of lines that compactDigits uses at scale.
func digitHeight(scale int) int { return (5*scale + 1) / 2 }
