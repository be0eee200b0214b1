package writing

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting/markup"
)

// Vietnamese documents descend I., 1., a) and then dashes (NĐ 30/2020/NĐ-CP, Phụ lục I).
// An agenda item has the rank of 1., which leaves letters and dashes for a report within it.

// rankBelowItem returns a copy of a Vietnamese report whose parts are a), b) and so on. The
// next rank of headings loses its numbers. Lower headings and numbered points become dashes.
// A report without numbered parts, or with more parts than there are letters, is
// returned unchanged.
func rankBelowItem(lines []string) []string {
	blocks, letters := markup.Parse(lines), []rune("abcdđeghiklmnopqrstu")
	start := indexOfFirstPart(blocks)
	if start < 0 {
		return lines
	}
	ranked, first, part := slices.Clone(lines), blocks[start], 0
	var open pointStyles
	var subheadings markup.Marker // the series of the first numbered heading within the part
	for _, b := range blocks[start:] {
		marker := markerOf(b)
		relabel := func(label string) { ranked[b.Line] = strings.Replace(lines[b.Line], string(marker), label, 1) }
		switch {
		case isPartLike(first, b):
			if marker == markerOf(first) { // an annex counts afresh
				part = 0
			}
			if part == len(letters) {
				return lines
			}
			relabel(string(letters[part]) + ")")
			part, open, subheadings = part+1, nil, ""
		case b.Kind == markup.Heading:
			number, words := markup.CutMarker(markup.Text(b.Spans))
			subheadings = cmp.Or(subheadings, seriesOf(number))
			switch {
			case number == "":
				open = nil
			case seriesOf(number) == subheadings, number.IsBullet():
				depth := max(len("###"), headingDepth(lines[b.Line]))
				open, ranked[b.Line] = nil, markup.HeadingMark(depth)+" "+words
			default:
				ranked[b.Line] = open.dashFor(b) + " *" + markup.Escape(words) + "*"
			}
		case b.Kind == markup.ListItem:
			relabel(open.dashFor(b))
		}
	}
	return ranked
}

// indexOfFirstPart returns the index of the block that opens the first numbered part of a
// report, or -1 if there is none. Lines that are not headings count only in a series.
func indexOfFirstPart(blocks []markup.Block) int {
	hasSeries := slices.ContainsFunc(blocks, func(b markup.Block) bool {
		return slices.Contains([]string{"II", "B"}, labelOf(markerOf(b)))
	})
	return slices.IndexFunc(blocks, func(b markup.Block) bool {
		opensSeries := hasSeries && b.Kind != markup.Quotation && hasCapitalLabel(b)
		return opensSeries || (b.Kind == markup.Heading && opensNumberedPart(b))
	})
}

// isPartLike reports whether b opens a part of the same rank as first.
func isPartLike(first, b markup.Block) bool {
	isSetOffAlike := b.Kind == first.Kind || (hasCapitalLabel(b) && b.Kind != markup.Quotation)
	return isSetOffAlike && seriesOf(markerOf(b)) == seriesOf(markerOf(first))
}

func hasCapitalLabel(b markup.Block) bool {
	series := seriesOf(markerOf(b))
	return series == "I" || series == "A"
}

// labelOf returns the number or letter of a marker, without what follows it.
func labelOf(marker markup.Marker) string { return strings.TrimRight(string(marker), ".)/") }

// seriesOf returns the first label of the series that marker belongs to, such as "1.1"
// for "2.3.". It returns a bullet unchanged.
func seriesOf(marker markup.Marker) markup.Marker {
	label := labelOf(marker)
	switch {
	case marker == "" || marker.IsBullet():
		return marker
	case label[0] == '(':
		return "(" + seriesOf(marker[1:])
	case markup.RomanValue(label) > 0:
		return "I"
	case label != strings.ToLower(label):
		return "A"
	case label != strings.ToUpper(label):
		return "a"
	}
	return markup.Marker("1" + strings.Repeat(".1", strings.Count(label, ".")))
}

// pointStyles holds the style of each open level of points below a heading, outermost
// first. Unlike a list, a level stays open across paragraphs.
type pointStyles []markup.Marker

// dashFor adds the list item b, and returns the bullet for its level. A bullet that
// is below no numbered point stays as it is.
func (open *pointStyles) dashFor(b markup.Block) string {
	dashes, marker, levels := []string{"-", "+", "*", "•"}, markerOf(b), *open
	series := seriesOf(marker) + marker[len(labelOf(marker)):]
	if b.Level == 1 && !marker.IsBullet() {
		levels = slices.DeleteFunc(levels, markup.Marker.IsBullet)
	}
	if at := slices.Index(levels, series); at >= 0 {
		levels = levels[:at]
	}
	*open = append(levels, series)
	if !slices.ContainsFunc(*open, func(m markup.Marker) bool { return !m.IsBullet() }) {
		return b.Marker
	}
	return dashes[min(len(levels), len(dashes)-1)]
}
