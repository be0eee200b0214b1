package export

import (
	"math"
	"strings"

	"thuky/meeting/markup"
	"thuky/meeting/paper"
)

// Measurements of a list, in points.
const (
	listStep  = 24.0 // indent of each level, and least width of a hanging number
	markerGap = 5.0  // least space between a hanging number and its text
)

// An itemLayout holds the marker (bullet or number) of a list item and its
// indents. Lengths are in points.
type itemLayout struct {
	marker    string  // includes the space before the text, unless tabbed is set
	tabbed    bool    // the text starts at the indent left, whatever the width of the marker
	left      float64 // indent of the lines after the first
	firstLine float64 // indent of the first line from left; negative if it hangs
}

// listItemLevel returns the nesting level of a list item, from 1 to
// markup.MaxLevel.
func listItemLevel(it paper.Item) int { return min(max(it.Level, 1), markup.MaxLevel) }

// listItemMarker returns the bullet or number of a list item, as clean text on
// one line.
func listItemMarker(it paper.Item) string { return strings.TrimSpace(oneLine(it.Marker)) }

// isBulletItem reports whether a list item has a bullet, as opposed to a number
// or letter.
func isBulletItem(it paper.Item) bool {
	marker := listItemMarker(it)
	return marker == "" || markup.Marker(marker).IsBullet()
}

// layOutListItem returns the marker and indents of a list item. In English, the
// marker hangs to the left of the text. In Vietnamese, an item is set like a
// paragraph, so only the indent of its first line shows its level.
func (t *typography) layOutListItem(it paper.Item) itemLayout {
	marker, level := listItemMarker(it), listItemLevel(it)
	indent := float64(level-1) * listStep
	if t.followsDecree30 {
		l := itemLayout{marker: t.bullet, firstLine: mmToPoints(firstLineIndent) + indent*3/4}
		if marker != "" {
			l.marker = marker + " "
		}
		return l
	}
	width := func(s string) float64 { return fontFaceForRun(paper.Run{}).width(s, float64(t.style(styleItem).size)) }
	if !isBulletItem(it) {
		const widest = 4 * listStep // a longer marker pushes its text along
		hang := max(listStep, math.Ceil(width(marker)+markerGap))
		if hang > widest {
			return itemLayout{marker: marker + " ", left: indent + listStep, firstLine: -listStep}
		}
		return itemLayout{marker: marker, tabbed: true, left: indent + hang, firstLine: -hang}
	}
	marker = t.bullet
	if level%2 == 0 {
		marker = t.evenBullet
	}
	return itemLayout{marker: marker, left: indent + width(marker), firstLine: -width(marker)}
}

// hasDefaultListIndents reports whether the paragraph style for list items
// already has the indents of l.
func (t *typography) hasDefaultListIndents(l itemLayout) bool {
	plain := t.layOutListItem(paper.Item{})
	return l.left == plain.left && l.firstLine == plain.firstLine
}

// markerWithSpace returns the list item's bullet or number, followed by a
// space.
func (l itemLayout) markerWithSpace() string {
	if l.tabbed {
		return l.marker + " "
	}
	return l.marker
}
