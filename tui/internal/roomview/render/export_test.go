package render

import (
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"thuky/tui/internal/roomview"
	"thuky/tui/internal/roomview/letters"
	"thuky/tui/internal/widget"
)

// ReadSlide returns the text that an audience can read on the first page of p,
// and whether there are more pages. It counts a piece of the layout only if the
// result of Draw contains all its characters, or all its dots.
func ReadSlide(f widget.Frame, p roomview.Picture) (readable string, paged bool) {
	var cells [][]rune
	lines := Draw(f, p, 0)
	for _, s := range lines {
		cells = append(cells, []rune(ansi.Strip(s)))
	}
	plain := ansi.Strip(strings.Join(lines, "\n"))
	l := newLayout(f, p, 0)
	slide := l.arrange()
	for _, piece := range slide.pieces {
		drawn := strings.Contains(plain, piece.text)
		if piece.letters != nil {
			drawn = l.containsDots(cells, *piece.letters)
		}
		if drawn {
			readable += piece.text + " "
		}
	}
	return readable, slide.pageLabel != ""
}

// containsDots reports whether all the dots of text appear somewhere in cells.
func (l layout) containsDots(cells [][]rune, text letters.Line) bool {
	isSet := func(x, y int) bool {
		if x < 0 || y < 0 || y/2 >= len(cells) || x/l.dotsPerCell >= len(cells[y/2]) {
			return false
		}
		dots := max(0, slices.Index(quadrants, cells[y/2][x/l.dotsPerCell]))
		return dots>>(x%l.dotsPerCell*2+y%2)&1 == 1
	}
	isAt := func(left, baseline int) bool {
		for x, y := range text.Dots() {
			if !isSet(left+x, baseline+y) {
				return false
			}
		}
		return true
	}
	for baseline := range 2 * len(cells) {
		for left := range l.W * l.dotsPerCell {
			if isAt(left, baseline) {
				return true
			}
		}
	}
	return false
}
