package polling

import (
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// pageGrid is the layout of ballot papers on a printed page.
type pageGrid struct {
	across, down int
	rowHeight    float64 // height of a candidate's row, in lines
}

var wholePage = pageGrid{across: 1, down: 1}

const (
	stampWidth, instructionsWidth = 4, 9 // relative widths of the stamp and the instructions
	stampLines                    = 4    // height of the space for the stamp, in lines
)

// columnWidths returns the relative widths of the number and name columns and of
// the boxes. It allows for at least two boxes.
func (s ballotPaper) columnWidths(g pageGrid) []int {
	english := s.M.Info.Locale.Lang() == lang.English // its box titles are shorter
	switch boxes := len(s.form().Boxes); {
	case boxes == 0:
		return []int{7, 40, 0, 0}
	case ballot.TypeForRule(s.rule).KeysForTypingPaper().Amounts: // a handwritten number needs more space than a cross
		return []int{5, 24, 17, 17}
	case boxes > 2:
		return append([]int{7, 21}, slices.Repeat([]int{12}, boxes)...)
	case g.across > 1 && english:
		return []int{6, 21, 10, 10}
	case g.across > 1:
		return []int{7, 17, 10, 13} // keeps "Đồng ý" on one line
	case english:
		return []int{4, 27, 8, 8}
	}
	return []int{4, 28, 6, 9}
}

// choosePageGrid returns the layout with the most ballot papers per page that fits:
// four, two or one. The rows are as tall as space allows. It estimates from the
// dimensions that all renderers share, and from an average letter width.
func (s ballotPaper) choosePageGrid() pageGrid {
	minHeight := 1.0
	if s.hasNoCandidates() {
		minHeight = HandwrittenNameHeight
	}
	for _, g := range []pageGrid{{2, 2, minHeight}, {1, 2, minHeight}, {1, 2, 1}} {
		if g.across > 1 && len(s.form().Boxes) > 2 { // half a page is too narrow for their titles
			continue
		}
		if width, height := s.printableSize(g); s.heightEstimator(g, width)(g.rowHeight) <= height {
			return s.withTallestRows(g)
		}
	}
	return s.withTallestRows(pageGrid{1, 1, minHeight})
}

// HandwrittenNameHeight is the height, in lines, of a row for a handwritten
// name: 8 mm, as on ruled paper. If two ballot papers then do not fit on a
// page, one line (7 mm) is used.
const HandwrittenNameHeight = 1.25

// withTallestRows returns the page layout g with the greatest row height at
// which the ballot paper still fits.
func (s ballotPaper) withTallestRows(g pageGrid) pageGrid {
	const maxHeight, step = 3.0, 0.125 // in lines; taller rows are no easier to mark
	width, height := s.printableSize(g)
	for heightWith := s.heightEstimator(g, width); g.rowHeight < maxHeight && heightWith(g.rowHeight+step) <= height; {
		g.rowHeight += step
	}
	return g
}

// printableSize returns the space for one ballot paper in points: its share of
// the page, less the margins. A ballot paper that fills a page has the normal
// margins of a Document.
func (s ballotPaper) printableSize(g pageGrid) (width, height int) {
	const (
		edges               = 2 * document.SheetEdge * 72 * 10 / 254
		sides, topAndBottom = 142, 166 // includes the draft mark on the first page
	)
	width, height = 595, 841 // A4
	if s.M.Info.Locale.American() {
		width, height = 612, 792 // Letter
	}
	if g.across*g.down == 1 {
		return width - sides, height - topAndBottom
	}
	return width/g.across - edges, height/g.down - edges
}

// heightEstimator returns a function that estimates the height of the ballot
// paper, in points, for a given row height in lines. It measures the text only
// once, because callers try many row heights.
func (s ballotPaper) heightEstimator(g pageGrid, width int) func(rowHeight float64) int {
	const (
		line, edges  = 15, 5  // line height and vertical padding of a table row
		below        = 6      // space below a table or paragraph
		sides        = 9      // horizontal padding of a cell
		letter, wide = 62, 90 // widths of a normal and a heading letter, in tenths of a point
		tenths       = 10
	)
	lines := func(text string, share, total, letter int) int {
		return wrappedLineCount(text, (width*share/total-sides)*tenths/letter)
	}
	row := func(lines int) int { return lines*line + edges }

	h := 0
	if s.isDraft() {
		h += line + 2 + below
	}
	const headerWidth = stampWidth + instructionsWidth
	above, inside := s.stampCaption()
	h += row(max(lines(above, stampWidth, headerWidth, wide),
		lines(s.heading(), instructionsWidth, headerWidth, wide)))
	h += row(max(stampLines, lines(inside, stampWidth, headerWidth, wide),
		lines(s.instructions(), instructionsWidth, headerWidth, letter))) + below

	columns := s.columnWidths(g)
	totalWidth := 0
	for _, share := range columns {
		totalWidth += share
	}
	titleLines := lines(s.Localise(prose.AgainstColumn), columns[3], totalWidth, wide) // the usual longest title
	for i, box := range s.form().Boxes {
		titleLines = max(titleLines, lines(s.Localise(box), columns[2+i], totalWidth, wide))
	}
	h += row(titleLines) + below
	for _, group := range slices.Compact(slices.Clone(s.candidateGroups())) {
		h += row(lines(group.Name, totalWidth-columns[0], totalWidth, wide))
	}

	var names []int
	for _, name := range s.candidateLines() {
		names = append(names, lines(name, columns[1], totalWidth, letter)*line)
	}

	return func(rowHeight float64) int {
		sum := h
		for _, name := range names {
			sum += max(int(math.Ceil(rowHeight*line)), name) + edges
		}
		return sum
	}
}

// wrappedLineCount returns the number of lines that text needs when it is
// wrapped. width is the number of letters per line.
func wrappedLineCount(text string, width int) int {
	lines, remaining := 1, width
	for word := range strings.FieldsSeq(text) {
		n := utf8.RuneCountInString(word)
		if remaining < width && n+1 > remaining { // the word does not fit after the previous one
			lines, remaining = lines+1, width
		} else if remaining < width {
			remaining--
		}
		for ; n > width && width > 0; n -= width {
			lines++
		}
		remaining -= n
	}
	return lines
}
