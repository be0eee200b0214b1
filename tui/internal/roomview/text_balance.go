package roomview

import (
	"math"
	"slices"
	"strings"
)

// fullPageLines is the number of lines from which a page looks filled.
const fullPageLines = 5

// A pageUnit is a part of a page that moves as a whole: a point, or the rows of a table. It has
// no points if its section is only a heading.
type pageUnit struct {
	source TextPage // the page that it came from, for its headings
	points []Point
	// startsPage is true if it continues a point or a table from the previous page.
	startsPage bool
}

// balancePages redistributes the points of pages, so that no page is much emptier than the
// others. Short sections under one heading may then share a page. The order stays.
func balancePages(pages []TextPage) (balanced []TextPage) {
	for len(pages) > 0 {
		count := 1
		for count < len(pages) && mayShareRun(pages[:count+1]) {
			count++
		}
		balanced, pages = append(balanced, divideEvenly(unitsOf(pages[:count]))...), pages[count:]
	}
	return balanced
}

// mayShareRun reports whether the last of pages may exchange points with those before it. It may
// if it belongs to the same section as the first, to a sibling of it, or to a part of it.
func mayShareRun(pages []TextPage) bool {
	first, previous, last := pages[0], pages[len(pages)-2], pages[len(pages)-1]
	switch {
	case last.isInSectionOf(previous):
		return true
	case last.overline == "":
		return false
	case last.overline == first.heading: // a page without points is a cover
		return len(first.points) > 0 && (previous.isInSectionOf(first) || previous.overline == first.heading)
	}
	return last.overline == first.overline && previous.overline == first.overline
}

func (p TextPage) isInSectionOf(other TextPage) bool {
	return p.heading == other.heading && p.overline == other.overline
}

// isBelow reports whether u is a sub-point of the unit before it, which then serves as its heading.
func (u pageUnit) isBelow(previous pageUnit) bool {
	hasPoints := len(u.points) > 0 && len(previous.points) > 0
	return hasPoints && u.source.isInSectionOf(previous.source) && u.points[0].Level > lastOf(previous.points).Level
}

// unitsOf returns the units of pages, in order.
func unitsOf(pages []TextPage) (units []pageUnit) {
	for i, page := range pages {
		if len(page.points) == 0 {
			units = append(units, pageUnit{source: page})
		}
		for j, point := range page.points {
			if j > 0 && point.Cells != nil && page.points[j-1].Cells != nil {
				last := &units[len(units)-1]
				last.points = append(last.points, point)
				continue
			}
			followsTable := i > 0 && len(pages[i-1].points) > 0 && lastOf(pages[i-1].points).Cells != nil
			continues := point.Mark == continuationMark || (point.Cells != nil && followsTable)
			units = append(units, pageUnit{page, []Point{point}, j == 0 && continues})
		}
	}
	return units
}

func lastOf[T any](list []T) T { return list[len(list)-1] }

// divideEvenly returns the pages for units that have the least total of [pageCost].
func divideEvenly(units []pageUnit) (pages []TextPage) {
	costs, ends := make([]int, len(units)+1), make([]int, len(units)) // of the best pages from each unit on
	for from := len(units) - 1; from >= 0; from-- {
		costs[from] = math.MaxInt
		for to := from + 1; to <= len(units); to++ {
			page := pageOf(units[from:to])
			if to > from+1 && (units[to-1].startsPage || !page.fits()) {
				break
			}
			if cost := pageCost(page, units[to-1:]) + costs[to]; cost <= costs[from] {
				costs[from], ends[from] = cost, to
			}
		}
	}
	for from := 0; from < len(units); from = ends[from] {
		pages = append(pages, pageOf(units[from:ends[from]]))
	}
	return pages
}

// pageOf returns the page that has the units. If they come from several sections, it has their
// common heading, and their own headings stay above their points.
func pageOf(units []pageUnit) TextPage {
	page := units[0].source
	page.points = nil
	if last := lastOf(units).source; !last.isInSectionOf(page) && last.overline != page.heading {
		page = TextPage{heading: page.overline}
	}
	section := page
	for _, u := range units {
		if !u.source.isInSectionOf(section) {
			page.points, section = append(page.points, Point{Text: u.source.heading, IsHeading: true}), u.source
		}
		page.points = append(page.points, u.points...)
	}
	return page
}

func (p TextPage) fits() bool { return totalLines(p.points) <= linesBelow(Point{Text: p.heading}) }

// pageCost returns how much a page would spoil a text. rest holds the page's last unit, and the
// units after it.
func pageCost(page TextPage, rest []pageUnit) int {
	const perPage, mixesSections, dividesSection, strandsHeading, strandsIntroduction = 1, 3, 2, 8, 100
	empty := max(0, fullPageLines-totalLines(page.points))
	cost := perPage + empty*empty
	if slices.ContainsFunc(page.points, func(p Point) bool { return p.IsHeading && p.Cells == nil }) {
		cost += mixesSections
	}
	if len(rest) == 1 {
		return cost
	}
	last, next := rest[0], rest[1]
	if len(last.points) == 0 || next.isBelow(last) {
		cost += strandsHeading
	}
	if len(last.points) == 0 && len(page.points) > 0 { // the page ends with a heading
		cost += strandsIntroduction
	}
	if next.source.isInSectionOf(last.source) {
		cost += dividesSection
		if len(last.points) > 0 && strings.HasSuffix(lastOf(last.points).Text, ":") {
			cost += strandsIntroduction
		}
	}
	return cost
}
