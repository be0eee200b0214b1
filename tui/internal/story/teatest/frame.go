package teatest

import (
	"fmt"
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
// but that of a dialog.
func withoutPaneBorders(view string) string {
	plain := ansi.Strip(view)
	if !strings.Contains(plain, "\n╭") {
		return plain
	}
	lines := strings.Split(plain, "\n")
	left, right := -1, -1 // the cells beside the dialog; negative above and below it
	for y, styled := range strings.Split(view, "\n") {
		line := []rune(lines[y])
		if left < 0 {
			left, right = dialogMargins(line, styled)
		}
		if left < 0 {
			blankBorders(line, 0, len(line))
		} else {
			from := utf8.RuneCountInString(ansi.Truncate(lines[y], left, ""))
			blankBorders(line, 0, from)
			blankBorders(line, max(from, len(line)-right), len(line))
			if slices.Index(line, '╰') == from {
				left = -1
			}
		}
		lines[y] = string(line)
	}
	return strings.Join(lines, "\n")
}

// dialogMargins returns the number of cells on each side of a dialog that starts in line,
// or -1 if none does. A dialog is centred, and follows a backdrop even if that is empty.
func dialogMargins(line []rune, styled string) (left, right int) {
	for x, r := range slices.Backward(line) {
		if r == '╮' {
			right = ansi.StringWidth(string(line[x+1:]))
		}
		if r != '╭' {
			continue
		}
		left = ansi.StringWidth(string(line[:x]))
		before, _, _ := strings.Cut(styled, "╭")
		if (right == left || right == left+1) && (x > 0 || strings.Contains(before, ansi.ResetStyle)) {
			return left, right
		}
	}
	return -1, -1
}

// blankBorders replaces the borders of panes in line[from:to] with spaces. The side of a
// pane is at the edge of the window, or touches another pane. Between two panes, one rule remains.
func blankBorders(line []rune, from, to int) {
	hasCorner := slices.ContainsFunc(line[from:to], func(r rune) bool { return '╭' <= r && r <= '╰' })
	for x := from; x < to; x++ {
		switch r := line[x]; {
		case r < '─' || r > '╰':
		case x > 0 && x+1 < to && strings.ContainsRune("│╮╯", r) && strings.ContainsRune("│╭╰", line[x+1]):
			line[x], line[x+1] = '│', ' '
		case r >= '╭', r == '─' && hasCorner, r == '│' && (x == 0 || x == len(line)-1):
			line[x] = ' '
		}
	}
}
