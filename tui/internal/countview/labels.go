package countview

import (
	"slices"

	"thuky/tui/internal/widget"
)

// wrapped are names in lines of w cells.
func wrapped(names []string, w int) [][]string {
	out := make([][]string, len(names))
	for i, n := range names {
		out[i] = widget.Wrap(n, w)
	}
	return out
}

// fitted wraps names into w cells and so many lines altogether. Where they need more, the others are cut to one line and
// told apart when the first have taken what lines there are.
func fitted(names []string, w, lines int) [][]string {
	out := wrapped(names, w)
	spare := lines - len(names)
	for i, cut := range widget.Distinguish(names, w) {
		if more := len(out[i]) - 1; more <= spare {
			spare -= more
		} else {
			out[i] = []string{cut}
		}
	}
	return out
}

func flat(entries [][]string) []string { return slices.Concat(entries...) }

// figures draws figures at a scale, without the empty line at their feet: what belongs to them stands right under them.
func figures(s string, scale int) []string { return widget.Digits(s, scale)[:tall(scale)] }

// tall is how many lines figures of a scale take.
func tall(scale int) int { return (5*scale + 1) / 2 }
