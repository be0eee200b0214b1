package numbering

import (
	"slices"
	"strings"
	"unicode"

	"thuky/meeting/lang"
	"thuky/meeting/markup"
)

// Of returns the number or letter that starts line, such as "b)". It returns "" if line
// has a bullet or no marker.
func Of(line string) markup.Marker {
	if marker, _ := markup.CutMarker(line); !marker.IsBullet() {
		return marker
	}
	return ""
}

// With returns line, a numbered item, with the marker m instead of its own.
func With(line string, m markup.Marker) string { return string(m) + line[len(Of(line)):] }

// Ignore returns line in a form that is the same whatever its position in its list.
func Ignore(line string) string { return With(line, styleOf(Of(line))) }

// styleOf returns the form that all markers of one series share: "a)" for "c)", or "1.1"
// for "2.10". Roman numerals count as letters.
func styleOf(m markup.Marker) markup.Marker {
	return markup.Marker(slices.Compact([]rune(strings.Map(func(r rune) rune {
		switch {
		case unicode.IsDigit(r):
			return '1'
		case unicode.IsUpper(r):
			return 'A'
		case unicode.IsLetter(r):
			return 'a'
		}
		return r
	}, string(m)))))
}

// isFirst reports whether m can start a series.
func isFirst(m markup.Marker) bool {
	label := strings.Trim(strings.ToLower(string(m)), "()./")
	return slices.Contains([]string{"1", "a", "i"}, label[strings.LastIndex(label, ".")+1:])
}

// Replace returns lines with those from index from up to to replaced by added. If that
// changes the length of a numbered list, the added items and the following ones are
// renumbered. A number that was out of sequence stays, and so do those after it. ok is
// false if a number cannot be worked out.
func Replace(l lang.Lang, lines []string, from, to int, added []string) (_ []string, ok bool) {
	x := replacement{
		language: l, above: lines[:from], removed: lines[from:to],
		added: slices.Clone(added), below: slices.Clone(lines[to:]),
	}
	seen := map[markup.Marker]bool{"": true}
	for _, line := range slices.Concat(x.removed, added) {
		style := styleOf(Of(line))
		if !seen[style] && !x.renumber(style) {
			return nil, false
		}
		seen[style] = true
	}
	return slices.Concat(x.above, x.added, x.below), true
}

// A replacement holds the lines of a call of Replace. It renumbers added and below in
// place.
type replacement struct {
	language                     lang.Lang
	above, removed, added, below []string
	levels                       []int // of above, removed and below; 0 outside a list
}

// A series is a numbered list, read up to some item.
type series struct {
	language lang.Lang
	lines    []string      // ends with that item; they tell a letter from a Roman numeral
	next     markup.Marker // empty if it is unknown
}

// advance returns the marker of the next item, and moves past it.
func (s *series) advance() markup.Marker {
	marker := s.next
	s.lines = append(slices.Clip(s.lines), string(marker)+" X")
	s.next = Next(s.language, s.lines)
	return marker
}

// withStyle returns the indexes of the lines whose markers have the given style.
func withStyle(lines []string, style markup.Marker) (indexes []int) {
	for i, line := range lines {
		if styleOf(Of(line)) == style {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// renumber renumbers the list with the given style, if its length changes. It returns
// false if a number cannot be worked out.
func (x *replacement) renumber(style markup.Marker) bool {
	removed, added := withStyle(x.removed, style), withStyle(x.added, style)
	if len(removed) == len(added) {
		return true
	}

	x.readLevels()
	lines, first := x.added, added
	if len(removed) > 0 {
		lines, first = x.removed, removed
	}
	head := slices.Concat(x.above, lines[:first[0]+1])
	blocks, marker := markup.Parse(head), Of(lines[first[0]])
	list := siblings{style: style, level: blocks[len(blocks)-1].Level}
	if list.level == 0 { // a figure that starts a sentence
		return true
	}

	now := x.seriesAbove(list)
	list.startsHere = isFirst(marker) && now.next != marker
	if list.startsHere || now.lines == nil || len(removed) > 0 {
		now = series{x.language, head[:len(head)-1], marker}
	}
	was := now
	for range removed {
		was.advance()
	}

	for _, i := range added {
		if now.next == "" {
			return false
		}
		x.added[i] = With(x.added[i], now.advance())
	}
	return x.renumberBelow(list, was, now)
}

// readLevels sets x.levels. Most replacements do not need them.
func (x *replacement) readLevels() {
	lines := slices.Concat(x.above, x.removed, x.below)
	x.levels = make([]int, len(lines))
	for _, b := range markup.Parse(lines) {
		x.levels[b.Line] = b.Level
	}
}

// siblings describes the items of one list.
type siblings struct {
	style      markup.Marker
	level      int
	startsHere bool // the list has no items above the replacement
}

// include reports whether line, which has the given level, can be one of s. A deeper
// item with a letter cannot, because it has a Roman numeral where s has letters.
func (s siblings) include(line string, level int) bool {
	isDeeper := level > s.level && strings.ContainsFunc(string(s.style), unicode.IsLetter)
	return level > 0 && styleOf(Of(line)) == s.style && !isDeeper
}

// seriesAbove returns list as far as it goes above the replacement. The result has no
// lines if it has no item there.
func (x *replacement) seriesAbove(list siblings) series {
	for i, line := range slices.Backward(x.above) {
		if list.include(line, x.levels[i]) {
			return series{x.language, x.above[:i+1], Next(x.language, x.above[:i+1])}
		}
	}
	return series{}
}

// renumberBelow moves the following items of list from the series was to the series now.
// Sub-points such as 2.1 follow their item. It returns false if a number cannot be
// worked out.
func (x *replacement) renumberBelow(list siblings, was, now series) bool {
	stem := func(m markup.Marker) string { return strings.TrimSuffix(string(m), ".") + "." }
	var oldStem, newStem string
	hasItems := len(withStyle(x.removed, list.style)) > 0 // before the replacement
	for i, line := range x.below {
		level := x.levels[len(x.above)+len(x.removed)+i]
		switch isItem := list.include(line, level); {
		case isItem && Of(line) != was.next:
			return true
		case isItem && now.next == "":
			return false
		case isItem:
			x.below[i], hasItems = With(line, now.next), true
			oldStem, newStem = stem(was.advance()), stem(now.advance())
		case level > 0 && oldStem != "" && strings.HasPrefix(string(Of(line)), oldStem):
			x.below[i] = newStem + line[len(oldStem):]
		case list.startsHere && !hasItems && level <= list.level: // the added items are a list of their own
			return true
		}
	}
	return true
}
