package prose

import (
	"fmt"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/markup"
	"thuky/meeting/paper/document"
)

// FormatWithNamesOrCount inserts the members' names into a format string, or
// their number if there are many. It returns "" if there are no names.
func (w *Writer) FormatWithNamesOrCount(names []string, format lang.Text) string {
	switch {
	case len(names) == 0:
		return ""
	case len(names) > MaxNameLines:
		return w.Localise(format, w.FormatMemberCount(len(names)))
	}
	return w.Localise(format, w.JoinNames(names))
}

// letterMarkers are the letters that label the points of a Vietnamese document.
var letterMarkers = []rune("abcdđeghiklmnopqrstuvxy")

// VietnameseListLetter returns the letter, such as "đ)", that labels the item with the
// given index in a Vietnamese list. It returns "" if the list has only one
// item, or more items than the alphabet has letters.
func VietnameseListLetter(index, itemCount int) string {
	if itemCount < 2 || itemCount > len(letterMarkers) {
		return ""
	}
	return string(letterMarkers[index]) + ")"
}

// MaxNameLines is the largest number of names that get a line each.
const MaxNameLines = 10

// MaxInlineListBytes is the length of the longest list that is written as one
// paragraph.
const MaxInlineListBytes = 240

// WriteList writes a list whose items end with semicolons, except for the last,
// which ends with a full stop.
func (w *BlockWriter) WriteList(lines []string) {
	for i, s := range lines {
		first, _, _ := strings.Cut(s, "\n")
		w.WriteMarkedListItem("", UpperFirst(w.NormaliseProse(first))+s[len(first):], i == len(lines)-1)
	}
}

// WriteNumberedList is like WriteList, but numbers the items from 1. Each has one line.
func (w *BlockWriter) WriteNumberedList(lines []string) {
	for i, s := range lines {
		w.WriteMarkedListItem(fmt.Sprintf("%d.", i+1), UpperFirst(w.NormaliseProse(s)), i == len(lines)-1)
	}
}

// WriteListWithoutCapitals is like WriteList, but leaves the first letter of
// each item unchanged.
func (w *BlockWriter) WriteListWithoutCapitals(lines []string) {
	for i, s := range lines {
		w.WriteMarkedListItem("", s, i == len(lines)-1)
	}
}

// WriteMarkedListItem writes s as a list item that ends with a semicolon, or with a full stop if
// isLast is set. It has the given marker, such as "a)", unless that is empty. If s has several
// lines, those after the first are nested below it, as typed.
func (w *BlockWriter) WriteMarkedListItem(marker, s string, isLast bool) {
	s, more, _ := strings.Cut(s, "\n")
	s = AsClause(w.NormaliseProse(s))
	switch {
	case more != "":
		w.WriteBlocks(document.Item{Runs: runsFromSpans(markup.ParseInline(s + ":")), Marker: marker})
		w.WriteBlocks(IndentListItems(BlocksFromMarkup(SplitLines(ReplacePastedBullets(more))))...)
		return
	case !isLast && !endsWithAddress(s):
		s += ";"
	}
	w.WriteBlocks(document.Item{Runs: []document.Run{{Text: AsSentence(s)}}, Marker: marker})
}

// BulletPattern matches the marker at the start of a list line. A dash or a
// plus is a marker only if a space follows, so that -£120 keeps its sign.
// Word's bullets are code points of its symbol fonts, U+F020 to U+F0FF, and "o"
// on the second level.
var BulletPattern = lazy.Regexp(`^(?:[•·▪◦\x{f020}-\x{f0ff}]+ ?|[-–—+]+(?: |$)|o )`)

// RomanNumeral formats n, which must be positive, as a Roman numeral. Unlike
// [markup.RomanNumeral], it uses no letter above X. List markers have no other letters,
// and a document has few groups or annexes.
func RomanNumeral(n int) string {
	return strings.Repeat("X", n/10) + strings.ToUpper(markup.RomanNumeral(n%10))
}
