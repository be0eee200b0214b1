package roomview

import (
	"math"
	"strings"

	"thuky/tui/internal/roomview/canvas"
)

// The measurements of a page of text, in ems of its points.
const (
	pageHeadingScale         = 1.1
	minPointGap, maxPointGap = .14, .6
	// fullPageHeight holds an overline, a heading and as many points as a page can have.
	fullPageHeight = 2.4 + pageLines*(lineHeight+minPointGap)
)

// page lays out a page of text in the size at which a full page fits, so that all pages
// look alike. It is smaller only if an endless word or heading needs that.
func (l *imageLayout) page() (_ panel, ok bool) {
	usual := min(l.width/pageEms, l.height/fullPageHeight)
	slide, size := largestFit(l.size(minSize), usual, l.height, func(size float64) panel {
		p, details := l.header(math.Floor(size*pageHeadingScale), false), l.listDetails(math.Round(size*smallScale))
		spare := math.Floor(l.height - p.height - details.height - l.points(size, 0).height - 1)
		gap := min(size*maxPointGap, max(0, spare)/(float64(len(l.Points))+.5))
		p.place(l.points(size, gap), 0, p.height+gap/2)
		p.place(details, 0, p.height)
		return p
	})
	return slide, size > 0
}

// points lays out the points in the given size, with half the gap above and below each.
func (l *imageLayout) points(size, gap float64) (p panel) {
	mark := textStyle{size: size, weight: canvas.Bold, ink: inkAccent}
	hang := map[int]float64{} // the width of the marks of each level
	for _, point := range l.Points {
		hang[point.Level] = max(hang[point.Level], mark.widthOf(point.Mark)+size*.45)
	}
	for i, point := range l.Points {
		if point.Cells != nil {
			p.place(l.cells(point, size, gap, i%2 == 0), 0, p.height)
			continue
		}
		x, style := float64(point.Level)*size*1.2, textStyle{size: size}
		if point.Mark != "" {
			p.put(point.Mark, mark, x, p.height+gap/2)
			x += hang[point.Level]
		}
		if point.IsHeading {
			style = mark
		}
		words := panel{width: l.width - x, height: gap / 2}
		words.write(preventBadBreaks(point.Text), style)
		words.skip(gap / 2)
		p.place(words, x, p.height)
	}
	return p
}

// cells lays out a row of a table, with half the gap above and below its text.
func (l *imageLayout) cells(row Point, size, gap float64, isTinted bool) panel {
	p, style := panel{height: float64(lineCount(row))*size*lineHeight + gap}, textStyle{size: size}
	switch {
	case row.IsHeading:
		style.weight, style.ink = canvas.Bold, inkOnAccent
		p.fill(inkAccent, 0, 0, l.width, p.height)
	case isTinted:
		p.fill(inkTint, 0, 0, l.width, p.height)
	}
	p.fill(inkTrack, 0, p.height-size/20, l.width, size/20)
	left := 0.0
	for _, cell := range row.Cells {
		right := left + cell.Share*l.width
		for i, line := range strings.Split(cell.Text, "\n") {
			x := left + size/2
			if cell.IsNumber {
				x = right - size/2 - style.widthOf(line)
			}
			p.put(line, style, x, gap/2+float64(i)*size*lineHeight)
		}
		left = right
	}
	return p
}
