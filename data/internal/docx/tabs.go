package docx

import "slices"

// A TabStop is a position that a paragraph or its style sets for the text after a tab.
type TabStop struct {
	At    int // from the left margin, in twentieths of a point
	Align TabAlign
}

// A TabAlign says which part of the text is at a tab stop.
type TabAlign int

// The alignments of a tab stop.
const (
	TabLeft TabAlign = iota
	TabCentre
	TabRight // also at a decimal point

	noTab // the stop is cleared, or only draws a line
)

// maxTabStops is the most tab stops that Word allows in a paragraph.
const maxTabStops = 64

var tabAligns = map[string]TabAlign{
	"center": TabCentre, "right": TabRight, "end": TabRight, "decimal": TabRight, "clear": noTab, "bar": noTab,
}

// tabStopsOf returns the stops in a w:tabs XML element, which may be nil.
func tabStopsOf(tabs *element) (stops []TabStop) {
	if tabs == nil {
		return nil
	}
	for _, tab := range tabs.children[:min(len(tabs.children), maxTabStops)] {
		stops = append(stops, TabStop{parseClampedInt(tab.attr("pos"), 0, widestPage), tabAligns[tab.attr("val")]})
	}
	return stops
}

// inheritTabStops returns own with the stops of base at other positions.
func inheritTabStops(own, base []TabStop) []TabStop {
	own = slices.Clip(own)
	for _, stop := range base {
		if len(own) < maxTabStops && !slices.ContainsFunc(own, func(s TabStop) bool { return s.At == stop.At }) {
			own = append(own, stop)
		}
	}
	return own
}

// tabStops returns the stops of a paragraph with the format f, from left to right. If it has any,
// a hanging indent is a stop too.
func (f paragraphFormat) tabStops() []TabStop {
	stops := slices.DeleteFunc(slices.Clone(f.tabs), func(s TabStop) bool { return s.Align == noTab })
	if len(stops) == 0 {
		return nil
	}
	if left := parseClampedInt(f.left, 0, widestPage); left > max(0, f.firstLineIndent()) {
		stops = inheritTabStops(stops, []TabStop{{At: left}})
	}
	slices.SortFunc(stops, func(a, b TabStop) int { return a.At - b.At })
	return stops
}
