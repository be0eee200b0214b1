package layout

import (
	"math"
	"strings"

	"thuky/data/export/internal/typeface"
	"thuky/meeting/markup"
	"thuky/meeting/paper/document"
)

// Measurements of a list, in points.
const (
	listStep  = 24.0 // indent of each level, and least width of a hanging number
	markerGap = 5.0  // least space between a hanging number and its text
)

// An ListItem holds the marker (bullet or number) of a list item and its
// indents. Lengths are in points.
type ListItem struct {
	Marker    string  // may end with the space before the text
	Tabbed    bool    // the text starts at the indent left, whatever the width of the marker
	Left      float64 // indent of the lines after the first
	FirstLine float64 // indent of the first line from left; negative if it hangs
}

// ListItemLevel returns the nesting level of a list item, from 1 to
// markup.MaxLevel.
func ListItemLevel(it document.Item) int { return min(max(it.Level, 1), markup.MaxLevel) }

// ListItemMarker returns the bullet or number of a list item, as clean text on
// one line.
func ListItemMarker(it document.Item) string { return strings.TrimSpace(typeface.OneLine(it.Marker)) }

// IsBulletItem reports whether a list item has a bullet, as opposed to a number
// or letter.
func IsBulletItem(it document.Item) bool {
	marker := ListItemMarker(it)
	return marker == "" || markup.Marker(marker).IsBullet()
}

// LayOutListItem returns the marker and indents of a list item. In English, the
// marker hangs to the left of the text. In Vietnamese, an item is set like a
// paragraph, so only the indent of its first line shows its level.
func (t *Typography) LayOutListItem(it document.Item) ListItem {
	marker, level := ListItemMarker(it), ListItemLevel(it)
	indent := float64(level-1) * listStep
	if t.FollowsDecree30 {
		l := ListItem{Marker: t.Bullet, FirstLine: MMToPoints(FirstLineIndent) + indent*3/4}
		if marker != "" {
			l.Marker = marker + " "
		}
		return l
	}
	width := func(s string) float64 {
		return typeface.FaceFor(document.Run{}).Width(s, float64(t.Style(StyleItem).Size))
	}
	if !IsBulletItem(it) {
		const widest = 4 * listStep // a longer marker pushes its text along
		hang := max(listStep, math.Ceil(width(marker)+markerGap))
		if hang > widest {
			return ListItem{Marker: marker + " ", Left: indent + listStep, FirstLine: -listStep}
		}
		return ListItem{Marker: marker, Tabbed: true, Left: indent + hang, FirstLine: -hang}
	}
	marker = t.Bullet
	if level%2 == 0 {
		marker = t.evenBullet
	}
	return ListItem{Marker: marker, Tabbed: true, Left: indent + listStep, FirstLine: -listStep}
}

// HasDefaultListIndents reports whether the paragraph style for list items
// already has the indents of l.
func (t *Typography) HasDefaultListIndents(l ListItem) bool {
	plain := t.LayOutListItem(document.Item{})
	return l.Left == plain.Left && l.FirstLine == plain.FirstLine
}

// MarkerWithSpace returns the list item's bullet or number, followed by a
// space.
func (l ListItem) MarkerWithSpace() string {
	if l.Marker == strings.TrimSpace(l.Marker) {
		return l.Marker + " "
	}
	return l.Marker
}

// ParagraphIndent returns the left indent, in points, that puts p below the text
// of its list item. It is 0 for a paragraph that belongs to no item.
func ParagraphIndent(p document.Paragraph) float64 {
	return float64(min(max(p.Level, 0), markup.MaxLevel)) * listStep
}
