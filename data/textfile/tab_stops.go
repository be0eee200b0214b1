package textfile

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/data/internal/docx"
)

// The width of a character in a report's font, in twentieths of a point.
const narrowCharacter, usualCharacter, wideCharacter, wideCapital = 70, 100, 140, 200

// wordLine returns text, a line of the Word paragraph p, as a sourceLine. add
// appends the line if it is not a table row. If each tab is known to reach a tab
// stop of p, the tabs are replaced with padding that puts the text at those stops.
func wordLine(p docx.Paragraph, text string, add func()) sourceLine {
	const padding, narrowestGap = "\u2007", 3 // unlike spaces, figure spaces never pass for prose
	unmeasured := sourceLine{text: text, add: add, isProportional: true}
	parts := strings.Split(strings.TrimRightFunc(text, unicode.IsSpace), "\t")
	if len(parts) < 2 || len(p.Tabs) == 0 {
		return unmeasured
	}

	var line strings.Builder
	stop, column := docx.TabStop{At: max(0, p.Indent)}, 0
	for i, part := range parts {
		if i > 0 {
			next, isKnown := nextTabStop(p.Tabs, stop, parts[i-1])
			if !isKnown {
				return unmeasured
			}
			stop = next
		}

		if strings.Contains(part, "   ") { // it is lined up with spaces too
			return unmeasured
		}
		part = strings.TrimSpace(part)
		if part == "" {
			continue
		}

		length := utf8.RuneCountInString(part)
		gap := max(0, endAt(stop, length*usualCharacter)/usualCharacter-length-column)
		if column > 0 {
			gap = max(gap, narrowestGap)
		}
		line.WriteString(strings.Repeat(padding, gap) + part)
		column += gap + length
	}
	return sourceLine{text: line.String(), add: add}
}

// nextTabStop returns the stop that a tab reaches after text, which is at the stop from. isKnown is
// false if that depends on the font, or if no stop is left.
func nextTabStop(stops []docx.TabStop, from docx.TabStop, text string) (_ docx.TabStop, isKnown bool) {
	narrow, wide := 0, 0
	for _, c := range text {
		narrow += narrowCharacter
		if unicode.IsUpper(c) {
			wide += wideCapital
		} else {
			wide += wideCharacter
		}
	}
	next := slices.IndexFunc(stops, func(s docx.TabStop) bool { return s.At > endAt(from, narrow) })
	if next < 0 || stops[next].At <= endAt(from, wide) {
		return docx.TabStop{}, false
	}
	return stops[next], true
}

// endAt returns the position at which a text of the given width ends, if it is at stop.
func endAt(stop docx.TabStop, width int) int {
	switch stop.Align {
	case docx.TabRight:
		return stop.At
	case docx.TabCentre:
		return stop.At + width/2
	}
	return stop.At + width
}
