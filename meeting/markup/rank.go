package markup

import (
	"cmp"
	"slices"
	"strings"
)

// Vietnamese documents descend I., 1., a) and then dashes (NĐ 30/2020/NĐ-CP, Phụ lục I).
// An agenda item has the rank of 1., which leaves letters and dashes for a report within it.

// RankBelowItem returns a copy of a Vietnamese report whose parts are a), b) and so on. The
// next rank of headings loses its numbers. Lower headings and numbered points become dashes.
// A report without numbered parts, or with more parts than there are letters, is
// returned unchanged.
func RankBelowItem(lines []string) []string {
	blocks, letters := Parse(lines), []rune("abcdđeghiklmnopqrstu")
	start := indexOfFirstPart(blocks)
	if start < 0 {
		return lines
	}

	ranked, first, part := slices.Clone(lines), blocks[start], 0
	var open pointStyles
	var subheadings Marker // the series of the first numbered heading within the part
	for _, b := range blocks[start:] {
		marker := b.LeadingMarker()
		relabel := func(label string) { ranked[b.Line] = strings.Replace(lines[b.Line], string(marker), label, 1) }
		switch {
		case isPartLike(first, b):
			if marker == first.LeadingMarker() { // an annex counts afresh
				part = 0
			}
			if part == len(letters) {
				return lines
			}
			relabel(string(letters[part]) + ")")
			part, open, subheadings = part+1, nil, ""
		case b.Kind == Heading:
			number, words := CutMarker(Text(b.Spans))
			subheadings = cmp.Or(subheadings, seriesOf(number))
			switch {
			case number == "":
				open = nil
			case seriesOf(number) == subheadings, number.IsBullet():
				depth := max(len("###"), len(Scan(lines[b.Line]).Mark))
				open, ranked[b.Line] = nil, HeadingMark(depth)+" "+words
			default:
				ranked[b.Line] = open.dashFor(b) + " *" + Escape(words) + "*"
			}
		case b.Kind == ListItem:
			relabel(open.dashFor(b))
		}
	}
	return ranked
}

// indexOfFirstPart returns the index of the block that opens the first numbered part of a
// report, or -1 if there is none. Lines that are not headings count only in a series.
func indexOfFirstPart(blocks []Block) int {
	hasSeries := slices.ContainsFunc(blocks, func(b Block) bool {
		return slices.Contains([]string{"II", "B"}, labelOf(b.LeadingMarker()))
	})
	return slices.IndexFunc(blocks, func(b Block) bool {
		opensSeries := hasSeries && b.Kind != Quotation && hasCapitalLabel(b)
		return opensSeries || (b.Kind == Heading && b.IsNumbered())
	})
}

// isPartLike reports whether b opens a part of the same rank as first.
func isPartLike(first, b Block) bool {
	isSetOffAlike := b.Kind == first.Kind || (hasCapitalLabel(b) && b.Kind != Quotation)
	return isSetOffAlike && seriesOf(b.LeadingMarker()) == seriesOf(first.LeadingMarker())
}

func hasCapitalLabel(b Block) bool {
	series := seriesOf(b.LeadingMarker())
	return series == "I" || series == "A"
}

// labelOf returns the number or letter of a marker, without what follows it.
func labelOf(marker Marker) string { return strings.TrimRight(string(marker), ".)/") }

// seriesOf returns the first label of the series that marker belongs to, such as "1.1"
// for "2.3.". It returns a bullet unchanged.
func seriesOf(marker Marker) Marker {
	label := labelOf(marker)
	switch {
	case marker == "" || marker.IsBullet():
		return marker
	case label[0] == '(':
		return "(" + seriesOf(marker[1:])
	case RomanValue(label) > 0:
		return "I"
	case label != strings.ToLower(label):
		return "A"
	case label != strings.ToUpper(label):
		return "a"
	}
	return Marker("1" + strings.Repeat(".1", strings.Count(label, ".")))
}

// pointStyles holds the style of each open level of points below a heading, outermost
// first. Unlike a list, a level stays open across paragraphs.
type pointStyles []Marker

// dashFor adds the list item b, and returns the bullet for its level. A bullet that
// is below no numbered point stays as it is.
func (open *pointStyles) dashFor(b Block) string {
	dashes, marker, levels := []string{"-", "+", "*", "•"}, b.LeadingMarker(), *open
	series := seriesOf(marker) + marker[len(labelOf(marker)):]
	if b.Level == 1 && !marker.IsBullet() {
		levels = slices.DeleteFunc(levels, Marker.IsBullet)
	}
	if at := slices.Index(levels, series); at >= 0 {
		levels = levels[:at]
	}
	*open = append(levels, series)
	if !slices.ContainsFunc(*open, func(m Marker) bool { return !m.IsBullet() }) {
		return b.Marker
	}
	return dashes[min(len(levels), len(dashes)-1)]
}

// LeadingMarker returns the bullet or number that starts b, even if b is a heading or a
// paragraph in bold. It returns "" if there is none.
func (b Block) LeadingMarker() Marker {
	if b.Marker != "" {
		return Marker(b.Marker)
	}
	marker, _ := CutMarker(Text(b.Spans))
	return marker
}

// IsNumbered reports whether the leading marker of b is a number or a letter.
func (b Block) IsNumbered() bool {
	marker := b.LeadingMarker()
	return marker != "" && !marker.IsBullet()
}
