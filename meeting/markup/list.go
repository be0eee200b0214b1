package markup

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// MaxLevel is the deepest level of a list.
const MaxLevel = 4

// A Marker is the bullet or number in front of a list item. It is a bullet (- +
// * • –), a dotted number such as 8.1, or a label in a form such as "1.", "a)",
// "(iv)" or "2/". A label is a letter, a Roman numeral or up to three digits.
//
// The style of a marker sets its level of nesting. A new style starts a deeper
// level, and a style that is already in use returns to its level.
type Marker string

// bullets are the bullet markers in the order in which deeper levels use them.
var bullets = []Marker{"-", "+", "*", "•", "–"}

// isValid reports whether m has one of the forms that [Marker] lists.
func (m Marker) isValid() bool {
	const longest = len("100.10.10.10.")
	word, last := string(m), len(m)-1
	switch {
	case m.IsBullet():
		return true
	case word == "" || len(word) > longest:
		return false
	case word[0] == '(':
		return word[last] == ')' && isOrdinal(word[1:last])
	}
	return (strings.ContainsAny(word[last:], ".)/") && isOrdinal(word[:last])) || isDottedNumber(word)
}

const decimalDigits = "0123456789"

// isOrdinal reports whether s is a letter, a Roman numeral or up to three digits.
func isOrdinal(s string) bool {
	first, size := utf8.DecodeRuneInString(s)
	isLetter := size == len(s) && unicode.IsLetter(first)
	return isLetter || consistsOf(s, decimalDigits, 3) || consistsOf(s, "ivx", 6) || consistsOf(s, "IVX", 6)
}

// isDottedNumber reports whether s is like "8.1" or "8.1.2.".
func isDottedNumber(s string) bool {
	first, rest, _ := strings.Cut(strings.TrimSuffix(s, "."), ".")
	for part := range strings.SplitSeq(rest, ".") {
		if !consistsOf(part, decimalDigits, 2) {
			return false
		}
	}
	return consistsOf(first, decimalDigits, 3) && strings.Count(rest, ".") < MaxLevel-1
}

// consistsOf reports whether s has from 1 to most bytes, all of which are in set.
func consistsOf(s, set string, most int) bool {
	return s != "" && len(s) <= most && strings.Trim(s, set) == ""
}

// CutMarker splits a list item into its marker and its text. It returns an empty
// marker and the whole line if line is not a list item.
func CutMarker(line string) (marker Marker, text string) {
	if prefix := Scan(line); prefix.Kind == ListItem {
		return prefix.Marker(), line[prefix.End:]
	}
	return "", line
}

// IsBullet reports whether m is a bullet, such as "-", and not a number or
// letter.
func (m Marker) IsBullet() bool { return slices.Contains(bullets, m) }

// numberOrLetter returns the number or letter of the list marker m, such as
// "iv" for "(iv)".
func (m Marker) numberOrLetter() string { return strings.Trim(string(m), "()./") }

// withNumberOrLetter returns the list marker m with its number or letter replaced
// by label. For example, "a)" with the label "b" becomes "b)".
func (m Marker) withNumberOrLetter(label string) Marker {
	return Marker(strings.Replace(string(m), m.numberOrLetter(), label, 1))
}

// An openList is one level of a nested list that has not ended, so that later
// items can still continue it.
type openList struct {
	style Marker // the first marker of such a list: "1.", "(a)", "I)", "-"
	last  Marker // the marker of the list's latest item
}

// nestedLists holds the levels of a nested list that have not ended, outermost
// first.
type nestedLists []openList

// indexOfListWithMarkerStyle returns the index of the nested list whose items
// are bulleted or numbered in the given style, or -1 if there is none. For
// example, the style "a)" matches a list labelled a), b), c) and so on.
func (open nestedLists) indexOfListWithMarkerStyle(style Marker) int {
	return slices.IndexFunc(open, func(l openList) bool { return l.style == style })
}

// addItem adds an item with the given marker to the nested list, and returns
// its level of nesting, from 1. followingLines holds the lines after the item.
// They help to decide whether "i)" is a letter or a Roman numeral.
func (open *nestedLists) addItem(marker Marker, followingLines []string) (level int) {
	style := open.firstMarkerInSameStyle(marker, followingLines)
	depth := open.indexOfListWithMarkerStyle(style)
	if depth < 0 {
		depth = min(len(*open), MaxLevel-1)
	}
	*open = append((*open)[:depth], openList{style, marker})
	return depth + 1
}

// isQuantity reports whether marker is the figure that starts a sentence, as in
// "1.5 million" or "7.30 PM". Only a number with one dot and no closing stop can
// be one, and not if the items around it make it part of a series.
//
// Outside a series, two digits after the dot make a figure, because no list starts
// at its tenth point. "8.3 Budget" and "1.5 million" have the same structure,
// so the number is then a figure only if the sentence continues in lower case.
func (open nestedLists) isQuantity(marker Marker, text string, followingLines []string) bool {
	_, part, hasDot := strings.Cut(string(marker), ".")
	if !hasDot || part == "" || strings.Contains(part, ".") || open.isInSeries(marker, followingLines) {
		return false
	}
	first, _ := utf8.DecodeRuneInString(strings.TrimLeft(text, "*"))
	return len(part) > 1 || unicode.IsLower(first)
}

// isInSeries reports whether the dotted number marker starts a nested list, follows
// on from an earlier item, or is followed by the next number in followingLines.
func (open nestedLists) isInSeries(marker Marker, followingLines []string) bool {
	startsNestedList := len(open) > 0 && strings.HasSuffix(string(marker), ".1")
	isNext := slices.ContainsFunc(open, func(l openList) bool { return l.markerForNextItem() == marker })
	return startsNestedList || isNext || listContinuesWith((openList{last: marker}).markerForNextItem(), followingLines)
}

// listsContinuedBy returns the lists that an item with the given marker can join or nest
// under, below precedingLines. A number does not nest under a bullet after an empty line,
// unless a colon introduces it, nor if it resumes a list that a paragraph interrupted. A
// part such as "II." that resumes its list nests only under capital letters.
func (p *Parser) listsContinuedBy(marker Marker, precedingLines []string) nestedLists {
	if marker == "" || marker.IsBullet() {
		return p.open
	}
	style := p.open.firstMarkerInSameStyle(marker, nil)
	isOpen, resumes := p.open.indexOfListWithMarkerStyle(style) >= 0, p.interrupted[style] == marker
	if isOpen || (!resumes && !endsWithBreak(precedingLines)) {
		return p.open
	}
	isPart := resumes && style.numberOrLetter() == "I"
	for i, l := range slices.Backward(p.open) {
		if !l.style.IsBullet() && (!isPart || l.style.numberOrLetter() == "A") {
			return p.open[:i+1]
		}
	}
	return nil
}

// interruptLists ends the open lists, and remembers how each would go on.
func (p *Parser) interruptLists() {
	for _, l := range p.open {
		if p.interrupted == nil {
			p.interrupted = map[Marker]Marker{}
		}
		p.interrupted[l.style] = l.markerForNextItem()
	}
	p.open = nil
}

// endsWithBreak reports whether lines end with an empty line, below text that does not
// end with a colon.
func endsWithBreak(lines []string) bool {
	for i, line := range slices.Backward(lines) {
		if strings.TrimSpace(line) != "" {
			return i < len(lines)-1 && !strings.HasSuffix(strings.TrimRight(line, "* "), ":")
		}
	}
	return false
}

// firstMarkerInSameStyle returns the marker that would start a list in the same
// style as marker: "a)" for "c)", or "1." for "7.".
//
// A lone i, v or x is normally read as a Roman numeral. Inside a lettered list
// with the same punctuation, such as "a)", "b)", it is read as a letter, with
// two exceptions. It stays a numeral if it continues a Roman list, as "v)" does
// after "iv)". Also, "i)" stays a numeral if followingLines[0] starts with
// "ii)".
func (open nestedLists) firstMarkerInSameStyle(marker Marker, followingLines []string) Marker {
	label := marker.numberOrLetter()
	first, _ := utf8.DecodeRuneInString(label)
	switch {
	case marker.IsBullet():
		return marker
	case strings.Contains(label, "."):
		return Marker("1" + strings.Repeat(".1", strings.Count(label, ".")))
	case unicode.IsDigit(first):
		return marker.withNumberOrLetter("1")
	}

	letters, numerals := marker.withNumberOrLetter("a"), marker.withNumberOrLetter("i")
	if unicode.IsUpper(first) {
		letters, numerals = marker.withNumberOrLetter("A"), marker.withNumberOrLetter("I")
	}
	if !slices.Contains(romanNumerals, strings.ToLower(label)) && utf8.RuneCountInString(label) == 1 {
		return letters
	}
	if len(label) > 1 || open.indexOfListWithMarkerStyle(letters) < 0 {
		return numerals
	}

	if at := open.indexOfListWithMarkerStyle(numerals); at >= 0 && open[at].markerForNextItem() == marker {
		return numerals
	}
	if marker == numerals && len(followingLines) > 0 {
		if next, _ := CutMarker(followingLines[0]); next == (openList{numerals, marker}).markerForNextItem() {
			return numerals
		}
	}
	return letters
}

var romanNumerals = RomanNumerals(30)

// RomanValue returns the value of a Roman numeral in capitals, from I to XXX. It returns 0 for
// any other text.
func RomanValue(numeral string) int {
	if numeral != strings.ToUpper(numeral) {
		return 0
	}
	return 1 + slices.Index(romanNumerals, strings.ToLower(numeral))
}

// markerForNextItem returns the marker for the next item of the list, such as "c)"
// after "b)". It repeats a bullet, or any other marker whose successor it does
// not know.
func (l openList) markerForNextItem() Marker {
	label := l.last.numberOrLetter()
	prefix, digits := "", label
	if parent, last, found := strings.CutLast(label, "."); found {
		prefix, digits = parent+".", last
	}
	if n, err := strconv.Atoi(digits); err == nil && n < 99 {
		return l.last.withNumberOrLetter(prefix + strconv.Itoa(n+1))
	}
	series := strings.Split("abcdefghijklmnopqrstuvwxyz", "")
	if strings.EqualFold(l.style.numberOrLetter(), "i") {
		series = romanNumerals
	}
	at := slices.Index(series[:len(series)-1], strings.ToLower(label))
	switch {
	case at < 0:
		return l.last
	case label == series[at]:
		return l.last.withNumberOrLetter(series[at+1])
	}
	return l.last.withNumberOrLetter(strings.ToUpper(series[at+1]))
}

// parserAfter returns a Parser that has read lines.
func parserAfter(lines []string) *Parser {
	p := new(Parser)
	p.Parse(lines)
	return p
}

// Indent nests the list item on line one level deeper, by changing its bullet
// or number. precedingLines is the text above line, which determines the new
// marker. A paragraph becomes a list item.
//
// An item can be at most one level below the previous item. If line cannot go
// deeper, Indent returns it unchanged.
func Indent(precedingLines []string, line string) string {
	marker, text := CutMarker(line)
	open := parserAfter(precedingLines).listsContinuedBy(marker, precedingLines)
	depth := 0
	if marker != "" {
		depth = new(slices.Clone(open)).addItem(marker, nil)
	}
	if depth < len(open) {
		return string(open[depth].markerForNextItem()) + " " + text
	}
	if depth > len(open) || depth == MaxLevel {
		return line
	}
	unused := slices.IndexFunc(bullets, func(bullet Marker) bool { return open.indexOfListWithMarkerStyle(bullet) < 0 })
	return string(bullets[unused]) + " " + text
}

// Outdent returns line, a list item, with its nesting reduced by one level. It
// does this by changing the item's bullet or number. precedingLines holds the
// lines above the item, which determine the new bullet or number. A top-level
// item becomes a plain paragraph.
func Outdent(precedingLines []string, line string) string {
	marker, text := CutMarker(line)
	open := parserAfter(precedingLines).listsContinuedBy(marker, precedingLines)
	if marker == "" {
		return line
	}
	level := new(slices.Clone(open)).addItem(marker, nil)
	if level == 1 {
		return text
	}
	return string(open[level-2].markerForNextItem()) + " " + text
}

// listContinuesWith reports whether an item with the given marker occurs in lines
// before any line that is neither blank nor a list item.
func listContinuesWith(marker Marker, lines []string) bool {
	for _, line := range lines {
		line = strings.TrimSpace(line)
		switch found, _ := CutMarker(line); {
		case found == marker:
			return true
		case found == "" && line != "":
			return false
		}
	}
	return false
}

// boxes lists the ways to write a tick box.
var boxes = []struct{ empty, ticked string }{
	{"[ ] ", "[x] "}, {"[ ] ", "[X] "}, {"[] ", "[x] "}, {"☐ ", "☒ "}, {"☐ ", "☑ "},
}

// CutBox returns text without the tick box that starts it, such as "[x]". If there is
// none, it returns text, false, false.
func CutBox(text string) (rest string, ticked, found bool) {
	for _, box := range boxes {
		for _, typed := range []string{box.empty, box.ticked} {
			if rest, found := strings.CutPrefix(text, typed); found {
				return strings.TrimLeft(rest, " "), typed == box.ticked, true
			}
		}
	}
	return text, false, false
}

// SetBox ticks or clears the box that starts line, after any list marker. It returns line
// unchanged if there is no box.
func SetBox(line string, ticked bool) string {
	_, item := CutMarker(strings.TrimSpace(line))
	for _, box := range boxes {
		from, to := box.ticked, box.empty
		if ticked {
			from, to = to, from
		}
		if strings.HasPrefix(item, from) {
			return strings.Replace(line, from, to, 1)
		}
	}
	return line
}
