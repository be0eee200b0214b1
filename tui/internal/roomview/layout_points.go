package roomview

import (
	"slices"

	"thuky/tui/internal/roomview/letters"
)

// arrangePoints lays out a page of text in the largest letters in which every page of
// that text fits, or else as ordinary text.
func (l *layout) arrangePoints() []block {
	largest := min(len(l.sizes), l.captionSizeIndex()+2)
	for _, size := range slices.Backward(l.sizes[:largest]) {
		isTooFull := func(page textPage) bool {
			other := *l
			other.Picture = page.picture(l.State)
			return len(page.points) > 0 && other.arrangeLargePoints(size) == nil
		}
		if blocks := l.arrangeLargePoints(size); blocks != nil && !slices.ContainsFunc(l.allPages, isTooFull) {
			return blocks
		}
	}
	return l.arrangePlainPoints()
}

// arrangeLargePoints lays out a page in the given size, or returns nil if it does not fit.
// The heading has the size of the points, and stands out by its colour.
func (l *layout) arrangeLargePoints(size letters.Size) []block {
	points := block{slices.Concat(l.typesetPoints(size)...), true}
	heading := block{lines: l.wrap(size, l.Heading, Honour, l.width)}
	if !points.hasLargeLetters() || (l.Heading != "" && len(heading.lines) == 0) {
		return nil
	}
	blocks := l.aroundPoints(heading, points)
	if _, end := stackBlocks(blocks, 0); end > l.height {
		return nil
	}
	return blocks
}

// arrangePlainPoints spreads the points of a page over the slide as ordinary text. In a
// window that is too low for the page, its parts appear in turn.
func (l *layout) arrangePlainPoints() []block {
	heightBelow := func(heading block) int {
		_, used := stackBlocks(l.aroundPoints(heading, block{}), 0)
		return max(2, l.height-used-used%2)
	}
	entries, heading := l.typesetPoints(plainSize), block{lines: l.wrap(plainSize, l.Heading, Honour, l.width)}
	height := heightBelow(heading)
	points := block{lines: l.spreadOut(entries, height-rulesHeight)}
	if points.height() > height {
		points = l.currentPage(paginate(splitTallEntries(entries, height), height))
	}
	points.alignLeft = true
	return l.aroundPoints(heading, l.betweenRules(points, height))
}

// aroundPoints returns the blocks of a page of text that are not empty, from top to bottom.
func (l *layout) aroundPoints(heading, points block) []block {
	var details block
	for _, s := range l.Details {
		details.lines = append(details.lines, l.wrap(plainSize, s, "", l.width)...)
	}
	blocks := []block{{lines: l.wrap(plainSize, l.Overline, Faint, l.width)}, heading, points, details}
	return withoutEmptyBlocks(blocks)
}

// typesetPoints returns the lines of each point, with its mark hanging before them. It
// returns nil if a word is too wide in letters of the given size.
func (l *layout) typesetPoints(size letters.Size) (entries [][]line) {
	gap := max(size.XHeight*3/4, l.dotsPerCell)
	for _, point := range l.Points {
		if point.Cells != nil {
			lines := l.typesetCells(size, point)
			if lines == nil && size.XHeight > 0 {
				return nil
			}
			entries = append(entries, lines)
			continue
		}
		mark := l.typesetRun(size, point.Mark, Honour)
		if size.XHeight > 0 && !mark.large { // the large letters have no bullet
			mark = l.typesetRun(size, "-", Honour)
		}
		left := 3 * gap * point.Level
		indent := left
		if point.Mark != "" {
			indent += mark.Width + gap
		}
		lines := l.wrap(size, preventBadBreaks(point.Text), point.tone(), max(1, l.width-indent))
		if len(lines) == 0 || (size.XHeight > 0 && !lines[0].runs[0].large) {
			return nil
		}
		for i, unindented := range lines {
			lines[i] = line{}
			lines[i].addRun(unindented.runs[0], indent)
		}
		if point.Mark != "" {
			lines[0].addRun(mark, left)
		}
		entries = append(entries, lines)
	}
	return entries
}

// typesetCells returns the lines of a row of a table. It returns nil if a cell cannot be set
// in letters of the given size.
func (l *layout) typesetCells(size letters.Size, row Point) (lines []line) {
	cells, left := l.width/l.dotsPerCell, 0
	if size.XHeight == 0 { // the eye cannot follow a row of small text across a wide window
		cells = min(cells, pageWidth*5/4)
	}
	for _, cell := range row.Cells {
		width := max(1, int(cell.Share*float64(cells))-cellPadding) * l.dotsPerCell
		wrapped := l.wrap(size, cell.Text, row.tone(), width)
		if wrapped == nil && cell.Text != "" {
			return nil
		}
		for i, ln := range wrapped {
			if ln.runs[0].large != (size.XHeight > 0) {
				return nil
			}
			if i == len(lines) {
				lines = append(lines, line{})
			}
			x := left
			if cell.IsNumber {
				x += width - ln.width
			}
			lines[i].addRun(ln.runs[0], x)
		}
		left += width + cellPadding*l.dotsPerCell
	}
	return lines
}
