package teatest

import (
	"fmt"
	"strings"
	"unicode"

	"github.com/charmbracelet/x/ansi"
	"golang.org/x/text/unicode/norm"
)

// hasOrphanedMark reports whether line has a combining mark whose base letter
// was cut off.
func hasOrphanedMark(line string) bool {
	before := ' '
	for _, r := range line {
		if unicode.Is(unicode.Mn, r) && strings.ContainsRune(" …─│", before) {
			return true
		}
		before = r
	}
	return false
}

// CheckFrame returns an error unless there are exactly h lines, none is wider
// than w cells, and no letter is separated from its combining marks.
func CheckFrame(lines []string, w, h int) error {
	if len(lines) != h {
		return fmt.Errorf("%d lines", len(lines))
	}
	for i, l := range lines {
		plain := ansi.Strip(l)
		switch {
		case ansi.StringWidth(l) > w:
			return fmt.Errorf("line %d has %d cells: %q", i, ansi.StringWidth(l), plain)
		case hasOrphanedMark(plain) || !norm.NFC.IsNormalString(plain):
			return fmt.Errorf("line %d has torn letters: %q", i, plain)
		}
	}
	return nil
}
