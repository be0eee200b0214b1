package widget

import "strings"

// eighthBlocks holds the characters that end a bar, indexed by eighths of a
// cell.
var eighthBlocks = []string{"", "▏", "▎", "▍", "▌", "▋", "▊", "▉"}

// ThickBar draws the fraction value/total as a bar of w cells, accurate to an
// eighth of a cell. The unfilled part is dotted.
func ThickBar(value, total, w int) string {
	if w <= 0 {
		return ""
	}
	n := 0
	if total > 0 {
		n = min(value, total) * w * 8 / total
	}
	bar := strings.Repeat("█", n/8) + eighthBlocks[n%8]
	filled := n / 8
	if n%8 > 0 {
		filled++
	}
	return bar + strings.Repeat("·", w-filled)
}

// ThinBar is like ThickBar, but half a line high and accurate to half a cell.
func ThinBar(value, total, w int) string {
	if w <= 0 {
		return ""
	}
	n := 0
	if total > 0 {
		n = min(value, total) * w * 2 / total
	}
	return strings.Repeat("▄", n/2) + strings.Repeat("▖", n%2) + strings.Repeat("·", w-n/2-n%2)
}

// A Bar is a progress bar for a number of votes, with a marker at the number
// needed.
type Bar struct {
	Votes int  `json:"votes"`          // length of the filled part
	Need  int  `json:"need,omitempty"` // position of the marker; 0 for none
	Total int  `json:"of"`             // length of the whole bar
	Good  bool `json:"-"`              // use the theme's Good style
}

// Draw draws b as a thin bar of w cells.
func (b Bar) Draw(f Frame, w int) string {
	votes, need, total, style := b.Votes, b.Need, b.Total, f.Theme.Bar
	if b.Good {
		style = f.Theme.Good
	}
	cells := []rune(ThinBar(votes, total, w))
	renderSegment := func(cells []rune) string {
		filled := strings.TrimRight(string(cells), "·")
		return style.Render(filled) + f.Theme.Rule.Render(string(cells)[len(filled):])
	}
	at := (min(need, total)*w+total-1)/total - 1
	if at < 0 {
		return renderSegment(cells)
	}
	mark := "│"
	if votes >= need {
		mark = "█"
	}
	return renderSegment(cells[:at]) + f.Theme.Strong.Render(mark) + renderSegment(cells[at+1:])
}
