package countview

import (
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

const (
	minBarWidth         = 8
	minNameWidth        = 20
	minLabelledBarWidth = 4 // narrowest bar that gets a label with the votes needed
)

// DrawTally draws the candidates in ballot paper order, each with a bar and a
// total. The rows are as tall as the frame allows, and at least one line. If
// there is a spare line, it shows the number of votes needed, above the
// threshold marker on the bars. entry is nil unless a ballot paper is being
// entered.
func DrawTally(f widget.Frame, r *meeting.Round, v tally.Verdict, entry *PaperEntry, transition Transition) []string {
	v = roomview.DisplayVerdict(r, v, false)
	t := newTallyLayout(f, r, v, entry)
	lines := t.draw(v, transition)
	if len(lines) > f.H {
		cursorLine := 0 // first line of the cursor row
		if entry != nil {
			cursorLine = len(lines) - len(flatten(t.drawRows(v, transition)[entry.Cursor:]))
		}
		from := min(max(0, cursorLine-f.H/2), len(lines)-f.H)
		lines = lines[from : from+f.H]
	}
	return lines
}

// A tallyLayout holds the dimensions of the rows that DrawTally draws.
type tallyLayout struct {
	widget.Frame
	round                                        *meeting.Round
	entry                                        *PaperEntry
	fullScale                                    int        // votes that fill a bar
	digits                                       int        // in the largest possible total
	scale                                        int        // of the big digits; 0 for ordinary ones
	height, gap                                  int        // minimum lines per row, and lines between rows
	prefixWidth, nameWidth, barWidth, totalWidth int        // in cells
	labels                                       [][]string // the lines of each name
}

// newTallyLayout chooses the largest layout that fits f. Names that do not fit
// are truncated so that they still look different.
func newTallyLayout(f widget.Frame, r *meeting.Round, v tally.Verdict, entry *PaperEntry) tallyLayout {
	t := tallyLayout{Frame: f, round: r, entry: entry, fullScale: 1, height: 1, prefixWidth: 4}
	var names []string
	for _, x := range v.Names {
		t.fullScale = max(t.fullScale, x.Base, x.Agree+x.Uncounted)
		names = append(names, x.Name)
	}
	if entry != nil {
		t.prefixWidth = entry.PrefixWidth()
	}
	maxTotal := t.fullScale
	if v.Issued != nil { // a base that counts ballot papers grows as they are entered
		maxTotal = max(maxTotal, *v.Issued)
	}
	t.digits = len(r.FormatVotes(f.Lang, maxTotal))
	for _, x := range v.Names { // a smaller total may have more decimals
		t.digits = max(t.digits, len(r.FormatVotes(f.Lang, x.Agree)))
	}
	t.totalWidth = max(2, t.digits)
	t.allocateWidths(names)
	n, free := len(names), f.H
	_, same := roomview.CommonThreshold(v)
	if same {
		free-- // for the label with the votes needed
	}
	large := t.withBigDigits(names, 1)
	for !r.Rule.Weighted && large.fits(free) {
		t, large = large, large.withBigDigits(names, large.scale+1)
	}
	if t.scale > 0 {
		return t
	}
	t.labels = fitNames(names, t.nameWidth, f.H)
	if same && t.barWidth < minLabelledBarWidth { // the label is not shown
		free++
	}
	if t.totalHeight()+n-1 <= free {
		t.gap = 1
	}
	return t
}

// withBigDigits returns a copy of t that draws the totals in big digits at
// scale.
func (t tallyLayout) withBigDigits(names []string, scale int) tallyLayout {
	t.scale, t.height, t.gap, t.totalWidth = scale, digitHeight(scale), scale, 4*scale*t.digits+1
	t.allocateWidths(names)
	t.labels = wrapNames(names, t.nameWidth)
	return t
}

// fits reports whether the totals leave enough width for the names and bars,
// and the rows fit in the given number of lines.
func (t tallyLayout) fits(lines int) bool {
	return t.totalWidth <= t.W/3 && t.totalHeight()+(len(t.labels)-1)*t.gap <= lines
}

// allocateWidths divides the width of a row between the name and the bar. If
// there is too little for both, the bar is dropped.
func (t *tallyLayout) allocateWidths(names []string) {
	longest := 0
	for _, n := range names {
		longest = max(longest, widget.Width(n))
	}
	// Cells around the bar and its tick, with and without a bar.
	const paddingWithBar, paddingWithoutBar = 4, 3
	available := t.W - t.prefixWidth - t.totalWidth - paddingWithBar - minBarWidth
	if available >= min(minNameWidth, longest+1) {
		t.nameWidth = min(longest+1, available)
		t.barWidth = t.W - t.prefixWidth - t.nameWidth - t.totalWidth - paddingWithBar
		return
	}
	t.nameWidth = max(1, t.W-t.prefixWidth-t.totalWidth-paddingWithoutBar)
}

// draw draws all rows and, if a line is spare, the label with the votes needed.
func (t tallyLayout) draw(v tally.Verdict, transition Transition) []string {
	lines := flatten(t.drawRows(v, transition))
	hasSpace := t.barWidth >= minLabelledBarWidth && len(lines) < t.H
	if needed, same := roomview.CommonThreshold(v); same && needed > 0 && hasSpace {
		before := t.prefixWidth + t.nameWidth + 1
		label := t.T(text.RoomNeeded, t.round.FormatVotes(t.Lang, needed))
		x := before + thresholdCell(needed, t.fullScale, t.barWidth) - widget.Width(label)/2
		indent := strings.Repeat(" ", max(0, min(x, t.W-widget.Width(label))))
		lines = append([]string{indent + t.Theme.Dim.Render(label)}, lines...)
	}
	return lines
}

// drawRows returns the lines of each row, including the gap above it.
func (t tallyLayout) drawRows(v tally.Verdict, transition Transition) [][]string {
	var out [][]string
	for i, x := range v.Names {
		row := t.drawRow(i, x, transition.barLength(i, x.Agree))
		if i > 0 {
			row = append(make([]string, t.gap), row...)
		}
		out = append(out, row)
	}
	return out
}

// totalHeight returns the number of lines in all rows, without the gaps.
func (t tallyLayout) totalHeight() int {
	n := 0
	for i := range t.labels {
		n += t.rowHeight(i)
	}
	return n
}

// rowHeight returns the number of lines in row i, which grows with a wrapped
// name.
func (t tallyLayout) rowHeight(i int) int { return max(t.height, len(t.labels[i])) }

// drawRow draws candidate i with a bar of the given length, in thousandths of a
// vote.
func (t tallyLayout) drawRow(i int, x tally.NameResult, length int) []string {
	style := t.Theme.Text // a tick, not the style, shows whether the candidate passes
	prefix := style.Render(widget.FitRight(strconv.Itoa(i+1)+".", 3) + " ")
	if t.entry != nil { // the cursor row is highlighted up to its bar
		prefix, style = t.entry.RowPrefix(t.Frame, i, style)
	}
	label, height := t.labels[i], t.rowHeight(i)
	total := []string{t.round.FormatVotes(t.Lang, x.Agree)}
	barHeight := 1
	if t.scale > 0 {
		const maxBarHeight = 3
		total = compactDigits(total[0], t.scale)
		barHeight = min(maxBarHeight, t.height)
	}
	barTop := (height - barHeight) / 2 // first line of the bar
	nameTop := max(0, min(barTop+(barHeight-1)/2, height-len(label)))
	bar := drawBar(t.Frame, x, length, t.fullScale, t.barWidth, barHeight == 1)
	out := make([]string, height)
	for j := range out {
		start, name, b := widget.Fit("", t.prefixWidth), widget.Fit("", t.nameWidth), widget.Fit("", t.barWidth)
		digits, tick := "", "  "
		if i := j - nameTop; i >= 0 && i < len(label) {
			name = style.Render(widget.Fit(label[i], t.nameWidth))
		}
		if j == nameTop {
			start = prefix
			if x.Passes {
				tick = t.Theme.Good.Render(" ✓")
			}
		}
		if j >= barTop && j < barTop+barHeight {
			b = bar
		}
		if j < len(total) {
			digits = total[j]
		}
		out[j] = start + name + " " + b + tick + " " + t.Theme.Strong.Render(widget.FitRight(digits, t.totalWidth))
	}
	return out
}

// drawBar draws a candidate's vote bar, w cells wide. length is in thousandths
// of a vote, and fullScale is the number of votes that fills the bar. A marker
// shows the votes needed, and stays visible when the bar passes it. The bar is
// green if the candidate has enough votes. A thin bar is half a line high, so
// that bars on adjacent lines do not merge.
func drawBar(f widget.Frame, x tally.NameResult, length, fullScale, w int, thin bool) string {
	if w < 4 {
		return widget.Fit("", w)
	}
	style, draw, crossedMarker := f.Theme.Bar, widget.ThickBar, "│"
	if x.Passes {
		style = f.Theme.Good
	}
	crossed := style.Reverse(true)
	if thin {
		draw, crossedMarker, crossed = widget.ThinBar, "█", f.Theme.Strong
	}
	at := thresholdCell(x.Needed, fullScale, w)
	cells := []rune(draw(length, fullScale*1000, w))
	if at < 0 || at >= len(cells) {
		return renderBarSegment(f, style, string(cells))
	}
	marker := f.Theme.Strong.Render("│")
	if length >= x.Needed*1000 {
		marker = crossed.Render(crossedMarker)
	}
	return renderBarSegment(f, style, string(cells[:at])) + marker + renderBarSegment(f, style, string(cells[at+1:]))
}

// renderBarSegment styles a part of a bar: the filled cells in style, and the
// empty ones dimly.
func renderBarSegment(f widget.Frame, style theme.Style, cells string) string {
	filled := strings.TrimRight(cells, "·")
	return style.Render(filled) + f.Theme.Rule.Render(cells[len(filled):])
}

// thresholdCell returns the index of the cell that marks the number of votes
// needed in a bar of w cells. It is negative if that number is 0.
func thresholdCell(needed, fullScale, w int) int {
	return (min(needed, fullScale)*w+fullScale-1)/fullScale - 1
}
