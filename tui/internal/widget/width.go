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
	const spaces, rule = "        ", "────" // most of a screen is padding and borders
	singleCell := singleCellRunes()
	for rest := s; rest != ""; {
		switch c := rest[0]; {
		case c == ' ' && len(rest) >= len(spaces) && rest[:len(spaces)] == spaces:
			cells, rest = cells+len(spaces), rest[len(spaces):]
		case ' ' <= c && c <= '~':
			cells, rest = cells+1, rest[1:]
		case c == ansi.ESC:
			size := styleSequenceLen(rest)
			if size == 0 {
				return ansi.StringWidth(s)
			}
			rest = rest[size:]
		case len(rest) >= len(rule) && rest[:len(rule)] == rule && singleCell['─']:
			cells, rest = cells+len(rule)/len("─"), rest[len(rule):]
		default:
			r, size := utf8.DecodeRuneInString(rest)
			if int(r) >= len(singleCell) || !singleCell[r] {
				return ansi.StringWidth(s)
			}
			cells, rest = cells+1, rest[size:]
		}
	}
	return cells
}

// Strip returns s without escape sequences. It is faster than [ansi.Strip] if they only
// set styles.
func Strip(s string) string {
	var plain strings.Builder
	plain.Grow(len(s))
	for {
		at := strings.IndexByte(s, ansi.ESC)
		if at < 0 {
			plain.WriteString(s)
			return plain.String()
		}
		size := styleSequenceLen(s[at:])
		if size == 0 {
			return plain.String() + ansi.Strip(s)
		}
		plain.WriteString(s[:at])
		s = s[at+size:]
	}
}

// styleSequenceLen returns the length in bytes of the colour or weight (SGR)
// escape sequence at the start of s, or 0 if there is none.
func styleSequenceLen(s string) int {
	if len(s) < 2 || s[:2] != "\x1b[" {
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
