package teatest

import (
	"fmt"
	"strings"
	"unicode"

	"github.com/charmbracelet/x/ansi"
	"golang.org/x/text/unicode/norm"
)

// orphan tells whether a line has a combining mark whose letter was cut away.
func orphan(line string) bool {
	before := ' '
	for _, r := range line {
		if unicode.Is(unicode.Mn, r) && strings.ContainsRune(" …─│", before) {
			return true
		}
		before = r
	}
	return false
}

// WellFormed says what is wrong with a frame: its lines are as many as the window's, each is as wide as it, and no letter has lost a
// part.
func WellFormed(lines []string, w, h int) error {
	if len(lines) != h {
		return fmt.Errorf("%d lines", len(lines))
	}
	for i, l := range lines {
		plain := ansi.Strip(l)
		switch {
		case ansi.StringWidth(l) > w:
			return fmt.Errorf("line %d has %d cells: %q", i, ansi.StringWidth(l), plain)
		case orphan(plain) || !norm.NFC.IsNormalString(plain):
			return fmt.Errorf("line %d has torn letters: %q", i, plain)
		}
	}
	return nil
}
