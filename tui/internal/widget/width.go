package widget

import (
	"strings"
	"sync"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"
)

// singleCellRunes returns a table of the runes that take one cell and never
// combine with their neighbours: Latin letters, punctuation, arrows, lines,
// blocks and ticks.
var singleCellRunes = sync.OnceValue(func() *[0x2718]bool {
	var table [0x2718]bool
	for _, span := range [][2]rune{
		{0xa0, 0x24f}, {0x1e00, 0x1eff}, {0x2010, 0x2027}, {0x2190, 0x21ff}, {0x2500, 0x25ff}, {0x2713, 0x2717},
	} {
		for r := span[0]; r <= span[1]; r++ {
			table[r] = ansi.StringWidth(string(r)) == 1
		}
	}
	return &table
})

// Width returns the number of cells that the line s occupies. Almost all lines
// contain only colour sequences and single-cell runes, so it counts those
// directly and falls back to the much slower grapheme segmentation for the
// rest.
func Width(s string) (cells int) {
	singleCell := singleCellRunes()
	for i := 0; i < len(s); {
		if ' ' <= s[i] && s[i] <= '~' {
			cells, i = cells+1, i+1
		} else if r, size := utf8.DecodeRuneInString(s[i:]); int(r) < len(singleCell) && singleCell[r] {
			cells, i = cells+1, i+size
		} else if size := styleSequenceLen(s[i:]); size > 0 {
			i += size
		} else {
			return ansi.StringWidth(s)
		}
	}
	return cells
}

// styleSequenceLen returns the length in bytes of the colour or weight (SGR)
// escape sequence at the start of s, or 0 if there is none.
func styleSequenceLen(s string) int {
	if !strings.HasPrefix(s, "\x1b[") {
		return 0
	}
	for i := 2; i < len(s); i++ {
		if s[i] == 'm' {
			return i + 1
		}
		if s[i] < '0' || s[i] > ';' {
			break
		}
	}
	return 0
}
