package meeting

import (
	"slices"
	"strings"
	"unicode"

	"thuky/meeting/lazy"
	"thuky/meeting/markup"
)

// An AgendaLine is one item of a typed or pasted agenda.
type AgendaLine struct {
	Level int    // from 1 to MaxItemLevel
	Label string // such as "3.1", "a)" or "IV."; empty for a bullet or a plain line
	Name  string // the rest of the line
}

// AgendaLine returns the item's level, label and name, as they appear in a
// typed agenda.
func (it *Item) AgendaLine() AgendaLine { return AgendaLine{it.Level, it.Label, it.Name} }

// String returns the line in the form that [ParseAgenda] reads. A sub-item
// without a label gets a bullet.
func (l AgendaLine) String() string {
	switch {
	case l.Label != "":
		return l.Label + " " + l.Name
	case l.Level == 2:
		return "- " + l.Name
	case l.Level == MaxItemLevel:
		return "+ " + l.Name
	}
	return l.Name
}

// ParseAgenda returns the items of a typed or pasted agenda, and skips blank
// lines. The first item is on level 1. Each later item is at most one level
// deeper than the previous one.
//
// A line's level depends on the style of its numbering, as in package markup.
// For example, lines that start with "1.", "a)" and "2." are on levels 1, 2 and
// 1. A new style goes one level deeper, and an earlier style returns to its
// level.
//
// There are three special cases. An indented line that starts again from "1."
// or "a)" is a sub-item. A line with no number or bullet is on level 1, unless
// it is indented. In "- 1. Chair", the bullet sets the level and "1." is kept
// as the label.
func ParseAgenda(lines []string) []AgendaLine {
	var (
		items   []AgendaLine
		markers []markup.Marker
		indents []string
	)
	for _, line := range lines {
		text := strings.TrimSpace(line)
		if text == "" {
			continue
		}

		marker, name := markup.CutPastedMarker(text)
		item := AgendaLine{Name: name}
		if !marker.IsBullet() {
			item.Label = string(marker)
		} else if label, rest := markup.CutPastedMarker(name); !label.IsBullet() {
			item.Label, item.Name = string(label), rest
		}
		items, markers = append(items, item), append(markers, marker)
		indents = append(indents, line[:strings.Index(line, text)])
	}

	treatRomanNumeralsAsSameList(markers, indents)
	for i, block := range markup.Parse(placeholderListLinesForAgenda(markers, indents)) {
		items[i].Level = block.Level
	}
	nestRestartedLists(items, indents)

	previous := 0
	for i := range items {
		items[i].Level = min(items[i].Level, previous+1, MaxItemLevel)
		previous = items[i].Level
	}
	return items
}

var romanNumeralPattern = lazy.Regexp(`^[IVX]+$`)

// treatRomanNumeralsAsSameList corrects an agenda whose numbering slips into
// Roman numerals, as in "1., 2., 3., IV.". It replaces "IV." in markers with
// the agenda's first marker, "1.", so that all four items get the same level.
// It does not replace numerals that are indented further, or that belong to a
// sub-list starting from I.
func treatRomanNumeralsAsSameList(markers []markup.Marker, indents []string) {
	first := slices.IndexFunc(markers, func(m markup.Marker) bool { return m != "" })
	style := func(m markup.Marker) string { return strings.TrimLeft(string(m), "0123456789") }
	if first < 0 || len(style(markers[first])) != 1 || markers[first].IsBullet() {
		return
	}
	inSubList := false
	for i := first; i < len(markers); i++ {
		switch label := trimLabelPunctuation(string(markers[i])); {
		case style(markers[i]) == style(markers[first]):
			inSubList = false
		case label == "I", label == "U", label == "W": // after U and W, V and X are letters
			inSubList = true
		case !inSubList && romanNumeralPattern().MatchString(label) && len(indents[i]) <= len(indents[first]):
			markers[i] = markers[first]
		}
	}
}

// nestRestartedLists finds indented agenda lines where the numbering starts
// again, as with "1." or "a)". It makes each such list a sub-list of the line
// above, even if both use the same style of number. Indentation alone does not
// make a sub-list, because the spaces may only be there to right-align the
// numbers.
func nestRestartedLists(items []AgendaLine, indents []string) {
	firstLabels := []string{"1", "a", "A", "i", "I"}
	for i := 1; i < len(items); i++ {
		restarts := slices.Contains(firstLabels, trimLabelPunctuation(items[i].Label))
		shift := items[i-1].Level + 1 - items[i].Level
		if !restarts || shift <= 0 || len(indents[i]) <= len(indents[i-1]) {
			continue
		}
		for j := i; j < len(items) && len(indents[j]) > len(indents[i-1]); j++ {
			items[j].Level += shift
		}
	}
}

// placeholderListLinesForAgenda returns a dummy list line, such as "1. Item",
// for each line of an agenda. Each keeps the original's bullet or number and
// its nesting, so that package markup can work out the levels. A line without a
// bullet or number is given one.
func placeholderListLinesForAgenda(markers []markup.Marker, indents []string) []string {
	list, topLevel := make([]string, len(markers)), topLevelMarker(markers, indents)
	for i, marker := range markers {
		switch {
		case marker != "":
		case len(indents[i]) > len(indents[0]):
			marker = "–"
		default:
			marker = topLevel
		}
		if strings.Contains(trimLabelPunctuation(string(marker)), ".") { // without a stop, "7.20" would be a quantity
			marker = markup.Marker(trimLabelPunctuation(string(marker)) + ".")
		}
		list[i] = indents[i] + string(marker) + " Item"
	}
	return strings.Split(markup.ConvertPastedText(strings.Join(list, "\n")), "\n")
}

// topLevelMarker returns a list marker, such as "1.", for the lines of a pasted
// agenda that have no bullet or number. With this marker, those lines become
// top-level items.
//
// For example, suppose that the agenda starts with the plain line "Welcome". If
// the first marker after it is "1." or "I.", that item is on the same level as
// "Welcome". If it is "a)", "1.1" or "-", that item is a sub-item of "Welcome".
func topLevelMarker(markers []markup.Marker, indents []string) markup.Marker {
	for i, marker := range markers {
		if marker == "" {
			continue
		}
		label := trimLabelPunctuation(string(marker))
		isMinor := marker.IsBullet() || strings.Contains(label, ".") || strings.ContainsFunc(label, unicode.IsLower)
		if i == 0 || (!isMinor && indents[i] == indents[0]) {
			return marker
		}
		break
	}
	return "(XX)" // a style that agendas do not use
}
