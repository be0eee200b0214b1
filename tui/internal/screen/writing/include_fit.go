package writing

import (
	"slices"
	"strings"

	"thuky/meeting/markup"
)

// This file fits a report that was written as a document of its own into an item of
// the minutes. It goes by the layout of the report, and not by its words.

// titleLength returns the number of lines at the start of a report that form its
// letterhead and title. outline holds the same lines with the depth of their headings.
// The result is 0 if the report has no title, or has nothing else.
func titleLength(lines, outline []string) int {
	blocks := markup.Parse(lines)
	start := 0
	if len(blocks) > 0 && isLetterhead(blocks[0]) {
		start = 1
	}
	end := start
	for end < len(blocks) && isUnnumberedHeading(blocks[end]) {
		end++
	}
	if end == start || end == len(blocks) {
		return 0
	}
	// The last line opens the first section instead, if later sections open alike.
	last := blocks[end-1]
	isPeer := func(b markup.Block) bool {
		return isUnnumberedHeading(b) && headingStyle(b, outline) == headingStyle(last, outline)
	}
	if !opensNumberedPart(blocks[end]) && slices.ContainsFunc(blocks[end:len(blocks)-1], isPeer) {
		end--
	}
	if end == start {
		return 0
	}
	return blocks[end].Line
}

// isLetterhead reports whether b is a table of the shape that sets an organisation's
// name beside a motto or date: two columns and a few rows, without figures.
func isLetterhead(b markup.Block) bool {
	const maxRows = 2
	return b.Table != nil && slices.Equal(b.Table.Numeric, []bool{false, false}) && len(b.Table.Rows) <= maxRows
}

// isUnnumberedHeading reports whether b is a heading without a number, or a paragraph
// that is set off like one, in bold or in capitals.
func isUnnumberedHeading(b markup.Block) bool {
	if markerOf(b) != "" {
		return false
	}
	return b.Kind == markup.Heading || (b.Kind == markup.Paragraph && (isBold(b) || isInCapitals(b)))
}

// opensNumberedPart reports whether b starts with a number or letter.
func opensNumberedPart(b markup.Block) bool { return markerOf(b) != "" && !markerOf(b).IsBullet() }

// A style is the look of a heading, which is the same for headings of equal rank.
type style struct {
	depth          int // 0 for a paragraph
	bold, capitals bool
}

// headingStyle returns the look of the heading b, whose depth is in outline.
func headingStyle(b markup.Block, outline []string) style {
	if b.Kind != markup.Heading {
		return style{bold: isBold(b), capitals: isInCapitals(b)}
	}
	line := outline[b.Line]
	return style{depth: len(line) - len(strings.TrimLeft(line, "#"))}
}

func isBold(b markup.Block) bool {
	return !slices.ContainsFunc(b.Spans, func(s markup.Span) bool { return !s.Bold && strings.TrimSpace(s.Text) != "" })
}

func isInCapitals(b markup.Block) bool {
	words := markup.Text(b.Spans)
	return words == strings.ToUpper(words) && words != strings.ToLower(words)
}

// markerOf returns the bullet or number that starts b, even if b is a heading or a
// paragraph in bold. It returns "" if there is none.
func markerOf(b markup.Block) markup.Marker {
	if b.Marker != "" {
		return markup.Marker(b.Marker)
	}
	marker, _ := markup.CutMarker(markup.Text(b.Spans))
	return marker
}

// labelOf returns the number or letter of a marker, without what follows it.
func labelOf(marker markup.Marker) string { return strings.TrimRight(string(marker), ".)/") }

// romanNumerals holds the numbers that the parts of a report can have.
var romanNumerals = strings.Fields("I II III IV V VI VII VIII IX X XI XII XIII XIV XV XVI XVII XVIII XIX XX")

// relabelRomanParts returns a copy of lines in which the parts I, II and so on are
// A, B and so on. If the report already uses capital letters, they are (I), (II)
// instead. newLabel returns the label for the part with a given index. It is nil if
// the report has no such parts.
func relabelRomanParts(lines []string) (relabelled []string, newLabel func(part int) string) {
	blocks := markup.Parse(lines)
	hasLabel := func(label string) bool {
		return slices.ContainsFunc(blocks, func(b markup.Block) bool { return labelOf(markerOf(b)) == label })
	}
	if !hasLabel("I") || !hasLabel("II") {
		return lines, nil
	}
	newLabel = func(part int) string { return string(rune('A' + part)) }
	suffix := "."
	if hasLabel("A") {
		newLabel, suffix = func(part int) string { return "(" + romanNumerals[part] + ")" }, ""
	}
	relabelled = slices.Clone(lines)
	for _, b := range blocks {
		marker := markerOf(b)
		if part := slices.Index(romanNumerals, labelOf(marker)); part >= 0 && b.Kind != markup.Quotation {
			relabelled[b.Line] = strings.Replace(lines[b.Line], string(marker), newLabel(part)+suffix, 1)
		}
	}
	return relabelled, newLabel
}
