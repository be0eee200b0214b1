package roomview

import (
	"slices"

	"thuky/tui/internal/roomview/letters"
)

// arrangePoints lays out a page of text in the largest letters that fit, or else as
// ordinary text. The heading has the size of the points, and stands out by its colour.
func (l *layout) arrangePoints() []block {
	largest := min(len(l.sizes), l.captionSizeIndex()+2) // so that a short page looks like the others
	for _, size := range slices.Backward(l.sizes[:largest]) {
		points := block{slices.Concat(l.typesetPoints(size)...), true}
		heading := block{lines: l.wrap(size, l.Heading, Honour, l.width)}
		if !points.hasLargeLetters() || (l.Heading != "" && len(heading.lines) == 0) {
			continue
		}
		blocks := l.aroundPoints(heading, points)
		if _, end := stackBlocks(blocks, 0); end <= l.height {
			return blocks
		}
	}
	return l.arrangePlainPoints()
}

// arrangePlainPoints spreads the points of a page over the slide as ordinary text. The
// heading gets large letters if there are rows to spare. In a window that is too low for
// the page, its parts appear in turn.
func (l *layout) arrangePlainPoints() []block {
	heightBelow := func(heading block) int {
		_, used := stackBlocks(l.aroundPoints(heading, block{}), 0)
		return max(2, l.height-used-used%2)
	}
	entries, heading := l.typesetPoints(plainSize), block{lines: l.wrap(plainSize, l.Heading, Honour, l.width)}
	heading = l.enlargeHeading(heading, Honour, heightBelow(heading)-block{lines: slices.Concat(entries...)}.height())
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
	return slices.DeleteFunc(blocks, func(b block) bool { return len(b.lines) == 0 })
}

// typesetPoints returns the lines of each point, with its mark hanging before them. It
// returns nil if a word is too wide in letters of the given size.
func (l *layout) typesetPoints(size letters.Size) (entries [][]line) {
	gap := max(size.XHeight*3/4, l.dotsPerCell)
	for _, point := range l.Points {
		mark := l.typesetRun(size, point.Mark, Honour)
		if size.XHeight > 0 && !mark.large { // the large letters have no bullet
			mark = l.typesetRun(size, "-", Honour)
		}
		left := 3 * gap * point.Level
		indent := left
		if point.Mark != "" {
			indent += mark.Width + gap
		}
		lines := l.wrap(size, point.Text, point.tone(), max(1, l.width-indent))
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
