package widget

import (
	"strings"
	"sync"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"
)

// single has the signs that take one cell and never join those beside them: Latin letters, punctuation, arrows, lines, blocks and ticks.
var single = sync.OnceValue(func() *[0x2718]bool {
	var is [0x2718]bool
	for _, span := range [][2]rune{
		{0xa0, 0x24f}, {0x1e00, 0x1eff}, {0x2010, 0x2027}, {0x2190, 0x21ff}, {0x2500, 0x25ff}, {0x2713, 0x2717},
	} {
		for r := span[0]; r <= span[1]; r++ {
			is[r] = ansi.StringWidth(string(r)) == 1
		}
	}
	return &is
})

// Width is how many cells a line takes. Nearly all lines have only colours and signs of one cell, which are counted much faster than
// it is found out where each letter ends.
func Width(s string) (cells int) {
	single := single()
	for i := 0; i < len(s); {
		if ' ' <= s[i] && s[i] <= '~' {
			cells, i = cells+1, i+1
		} else if r, size := utf8.DecodeRuneInString(s[i:]); int(r) < len(single) && single[r] {
			cells, i = cells+1, i+size
		} else if size := styling(s[i:]); size > 0 {
			i += size
		} else {
			return ansi.StringWidth(s)
		}
	}
	return cells
}

// styling is how many bytes at the beginning of s set a colour or a weight.
func styling(s string) int {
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
