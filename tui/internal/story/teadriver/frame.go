package teadriver

import (
	"fmt"
	"image"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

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

// withoutPaneBorders returns view without colours, and with spaces in place of all borders
// but those within the bounds of a dialog.
func withoutPaneBorders(view string, dialog image.Rectangle) string {
	plain := ansi.Strip(view)
	if !strings.Contains(plain, "\n╭") {
		return plain
	}
	lines := strings.Split(plain, "\n")
	for y := range lines {
		line := []rune(lines[y])
		if y < dialog.Min.Y || y >= dialog.Max.Y {
			blankBorders(line)
		} else {
			runesBefore := func(x int) int { return utf8.RuneCountInString(ansi.Truncate(lines[y], x, "")) }
			left, right := line[:runesBefore(dialog.Min.X)], line[runesBefore(dialog.Max.X):]
			blankBorders(left)
			blankBorders(right)
		}
		lines[y] = string(line)
	}
	return strings.Join(lines, "\n")
}

// blankBorders replaces the borders of panes in line with spaces. The side of a
// pane is at the edge of the window, or touches another pane. Between two panes, one rule remains.
func blankBorders(line []rune) {
	hasCorner := slices.ContainsFunc(line, func(r rune) bool { return '╭' <= r && r <= '╰' })
	for x := range line {
		switch r := line[x]; {
		case r < '─' || r > '╰':
		case x > 0 && x+1 < len(line) && strings.ContainsRune("│╮╯", r) && strings.ContainsRune("│╭╰", line[x+1]):
			line[x], line[x+1] = '│', ' '
		case r >= '╭', r == '─' && hasCorner, r == '│' && (x == 0 || x == len(line)-1):
			line[x] = ' '
		}
	}
}
