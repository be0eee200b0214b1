// Package numbering works out the numbers and letters of list items in lines of
// markup, in the alphabet of the meeting's language.
//
// Its tests are in tui/internal/parse/numbering_*_test.go.
package numbering

import (
	"slices"
	"strings"
	"unicode"

	"thuky/meeting/lang"
	"thuky/meeting/markup"
)

// Next returns the marker of an item that follows the last of lines in its list, such
// as "3." after "2.". It returns "" if that line is no list item, or if the next number
// cannot be worked out. The last line must not be empty.
func Next(l lang.Lang, lines []string) markup.Marker {
	blocks, line := markup.Parse(lines), ""
	last := blocks[len(blocks)-1]
	for range last.Level {
		line = markup.Indent(lines, line)
	}
	next, _ := markup.CutMarker(InOwnAlphabet(l, lines, line))
	if string(next) == last.Marker && !next.IsBullet() {
		return ""
	}
	return next
}

// vietnameseLetters label the points of a Vietnamese list.
var vietnameseLetters = []rune("abcdđeghiklmnopqrstuvxy")

// InOwnAlphabet returns line with the letter that continues its list in the language
// l. Package markup chose the marker of line to follow the lines before.
func InOwnAlphabet(l lang.Lang, before []string, line string) string {
	marker, _ := markup.CutMarker(line)
	letter := letterOf(marker)
	if l != lang.Vietnamese || letter == 0 {
		return line
	}
	previous := letterOf(previousMarkerOnSameLevel(before, marker))
	at := slices.Index(vietnameseLetters[:len(vietnameseLetters)-1], unicode.ToLower(previous))
	if at < 0 {
		return line
	}
	next := vietnameseLetters[at+1]
	if unicode.IsUpper(previous) {
		next = unicode.ToUpper(next)
	}
	return strings.Replace(line, string(letter), string(next), 1)
}

// letterOf returns the letter of a marker such as "(a)", or 0 if m has no single letter.
func letterOf(m markup.Marker) rune {
	if label := []rune(strings.Trim(string(m), "()./")); len(label) == 1 && unicode.IsLetter(label[0]) {
		return label[0]
	}
	return 0
}

// previousMarkerOnSameLevel returns the marker of the item that an item with the marker m
// would follow in its list, below the lines before. It returns "" if m would start a list.
func previousMarkerOnSameLevel(before []string, m markup.Marker) markup.Marker {
	blocks := markup.Parse(append(slices.Clip(before), string(m)+" …"))
	level := blocks[len(blocks)-1].Level
	for _, block := range slices.Backward(blocks[:len(blocks)-1]) {
		switch {
		case block.Kind == markup.Quotation, block.Kind == markup.TableBlock, block.Level > level:
		case block.Level == level:
			return markup.Marker(block.Marker)
		default:
			return ""
		}
	}
	return ""
}
