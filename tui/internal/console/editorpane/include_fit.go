package editorpane

import (
	"slices"
	"strings"

	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/capitals"
)

// This file fits a report that was written as a document of its own into an item of
// the minutes. It goes mainly by the layout of the report.

// titleLength returns the number of lines at the start of a report that form its
// title, after any letterhead. outline holds the same lines with the depth of their headings.
// The result is 0 if the report has no title, or has nothing else.
func titleLength(lines, outline []string) int {
	blocks := markup.Parse(lines)
	end := 0
	for end < len(blocks) && isUnnumberedHeading(blocks[end]) {
		end++
	}
	if end == 0 || end == len(blocks) {
		return 0
	}
	// The last line opens the first section instead, if later sections open alike.
	last := blocks[end-1]
	isPeer := func(b markup.Block) bool {
		return isUnnumberedHeading(b) && headingStyle(b, outline) == headingStyle(last, outline)
	}
	if !blocks[end].IsNumbered() && slices.ContainsFunc(blocks[end:len(blocks)-1], isPeer) {
		end--
	}
	if end == 0 {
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

// endMark replaces the last full stop of a Vietnamese document.
const endMark = "./."

// cutClosingBlock returns a report without its end mark, recipients and signer, and the
// lines that it left out. An annex after them stays. Without an end mark, only a report
// with a letterhead has a closing block: a last table of one row in the same shape.
func cutClosingBlock(lines []string, hasLetterhead bool) (body, closing []string) {
	blocks := markup.Parse(lines)
	hasEndMark := func(b markup.Block) bool { return strings.HasSuffix(markup.Text(b.Spans), endMark) }
	last := slices.IndexFunc(blocks, hasEndMark)
	if last < 0 {
		n := len(blocks) - 1
		if !hasLetterhead || n < 1 || !isLetterhead(blocks[n]) || len(markup.PlainLines(lines[blocks[n].Line:])) > 1 {
			return lines, nil
		}
		return lines[:blocks[n].Line], lines[blocks[n].Line:]
	}
	from, to := blocks[last].Line+1, len(lines)
	if next := last + 1 + closingLength(blocks[last+1:]); next < len(blocks) {
		to = blocks[next].Line
	}
	body = slices.Concat(lines[:from], lines[to:])
	body[from-1] = strings.ReplaceAll(body[from-1], endMark, ".")
	return body, append([]string{endMark}, lines[from:to]...)
}

// cutClosingFormula returns a report without a last paragraph that only says that the
// report ends there, and that paragraph. An annex may follow it.
func cutClosingFormula(lines []string) (body, formula []string) {
	blocks := markup.Parse(lines)
	for i, b := range slices.Backward(blocks) {
		isLast := i == len(blocks)-1 || strings.HasPrefix(name.Fold(markup.Text(blocks[i+1].Spans)), "phụ lục")
		if i > 0 && isLast && b.Kind == markup.Paragraph && strings.HasPrefix(markup.Text(b.Spans), "Trên đây là") {
			return slices.Concat(lines[:b.Line], lines[b.Line+1:]), []string{lines[b.Line]}
		}
	}
	return lines, nil
}

// closingLength returns how many of the blocks after a report's end mark hold its
// recipients and signer. They are one table, or a few short lines that end the file.
func closingLength(blocks []markup.Block) int {
	const maxLines, maxWords = 12, 12
	isContent := func(b markup.Block) bool {
		return b.Table != nil || b.Kind == markup.Heading || b.IsNumbered() ||
			len(strings.Fields(markup.Text(b.Spans))) > maxWords
	}
	switch {
	case len(blocks) > 0 && isLetterhead(blocks[0]):
		return 1
	case len(blocks) > maxLines || slices.ContainsFunc(blocks, isContent):
		return 0
	}
	return len(blocks)
}

// headingDepth returns the number of signs that start a heading, or 0 for any other line.
func headingDepth(line string) int {
	if !markup.IsHeading(line) {
		return 0
	}
	return len(markup.Scan(line).Mark)
}

// withHeadingDepths returns a copy of lines that has the headings of outline.
func withHeadingDepths(lines, outline []string) []string {
	lines = slices.Clone(lines)
	for i, line := range outline {
		if markup.IsHeading(line) {
			lines[i] = line
		}
	}
	return lines
}

// rankHeadings returns a copy of a report whose highest headings start with "#". The lower
// ranks continue from "###", because the minutes print "##" like "#".
func rankHeadings(lines []string) []string {
	var depths []int
	for _, line := range lines {
		if depth := headingDepth(line); depth > 0 && !slices.Contains(depths, depth) {
			depths = append(depths, depth)
		}
	}
	slices.Sort(depths)
	ranked := slices.Clone(lines)
	for i, line := range lines {
		switch rank := slices.Index(depths, headingDepth(line)); {
		case rank == 0:
			ranked[i] = "#" + strings.TrimLeft(line, "#")
		case rank > 0:
			ranked[i] = markup.HeadingMark(len("##")+rank) + strings.TrimLeft(line, "#")
		}
	}
	return ranked
}

// demoteHeadings returns a copy of a Vietnamese report in which the numbered lines in bold
// are sub-headings, and no heading is in capitals. Either would look at least as
// important as the heading of the agenda item.
func demoteHeadings(lines []string) []string {
	demoted, blocks := slices.Clone(lines), markup.Parse(lines)
	spellings := capitals.Spellings{}
	for _, b := range slices.DeleteFunc(slices.Clone(blocks), isInCapitals) {
		spellings.Add(markup.Text(b.Spans))
	}
	for _, b := range blocks {
		isSetOff := b.Kind != markup.Quotation && b.Kind != markup.Heading && b.IsNumbered() && isBold(b)
		if !isSetOff && (b.Kind != markup.Heading || !isInCapitals(b)) {
			continue
		}
		marker, words := markup.CutMarker(strings.TrimSpace(b.Marker + " " + markup.Text(b.Spans)))
		if isInCapitals(b) {
			words = name.Capitalise(spellings.Lower(words))
		}
		mark := markup.HeadingMark(headingDepth(lines[b.Line]))
		demoted[b.Line] = mark + " " + strings.TrimSpace(string(marker)+" "+words)
	}
	return demoted
}

// isUnnumberedHeading reports whether b is a heading without a number, or a paragraph
// that is set off like one, in bold or in capitals.
func isUnnumberedHeading(b markup.Block) bool {
	if b.LeadingMarker() != "" {
		return false
	}
	return b.Kind == markup.Heading || (b.Kind == markup.Paragraph && (isBold(b) || isInCapitals(b)))
}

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
	return style{depth: headingDepth(outline[b.Line])}
}

func isBold(b markup.Block) bool {
	return !slices.ContainsFunc(b.Spans, func(s markup.Span) bool { return !s.Bold && strings.TrimSpace(s.Text) != "" })
}

func isInCapitals(b markup.Block) bool {
	words := markup.Text(b.Spans)
	return words == strings.ToUpper(words) && words != strings.ToLower(words)
}
