package roomview

import (
	"math"
	"slices"

	"thuky/tui/internal/roomview/canvas"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// A tableStyle is one way to arrange the rows of a list in real type.
type tableStyle struct {
	columns int
	// wraps is true if a name may take several lines. Its bar is then below it
	// instead of beside it.
	wraps bool
}

// tableStyles returns the arrangements that the rows may take, from the easiest to read.
func (l *imageLayout) tableStyles() (styles []tableStyle) {
	for i := range l.MaxColumns() {
		styles = append(styles, tableStyle{i + 1, false}, tableStyle{i + 1, true})
	}
	return styles
}

// list lays out the page of the rows that is due, in the given height. It takes
// the first arrangement, unless a later one gives clearly larger type.
func (l *imageLayout) list(height float64) (p panel, ok bool) {
	rows, clearlyLarger := l.Rows, 1.1
	if len(rows) > 0 && rows[0].Bar.Total > 0 { // bars are easiest to compare in one column
		clearlyLarger = 1.25
	}
	if pages := l.listPages(height); len(pages) > 1 {
		index := int(max(0, l.shown)/pageTime) % len(pages)
		rows, l.pageLabel = pages[index], l.frame.T(text.RoomPage, index+1, len(pages))
	}
	var best table
	for _, style := range l.tableStyles() {
		least := max(l.size(minSize), best.size*clearlyLarger)
		_, size := largestFit(least, l.size(maxRowSize), height, func(size float64) panel {
			return l.newTable(rows, style, size).panel(0)
		})
		if size > 0 {
			best = l.newTable(rows, style, size)
		}
	}
	body, left, top := best.panel(height), 0.0, 0.0
	if l.State != "nominees" { // a list that grows keeps its place
		top = (height - body.height) * .4
		if best.columns == 1 && best.values == 0 && !best.valuesBelow {
			left = (l.width - body.width) / 2
		}
	}
	p.place(body, left, top)
	return p, best.size > 0
}

// listPages splits the rows into the fewest pages that are legible in the given
// height.
func (l *imageLayout) listPages(height float64) (pages [][]Row) {
	size := l.size(minListSize)
	if l.MaxColumns() == 1 { // a short list is better small than divided
		size = l.size(footerSize)
	}
	tooLong := func(rows []Row) bool {
		return !slices.ContainsFunc(l.tableStyles(), func(style tableStyle) bool {
			p := l.newTable(rows, style, size).panel(0)
			return p.fits(height)
		})
	}
	for each := min(len(l.Rows), 2*int(height/size/lineHeight)); each > 0; each-- {
		count := (len(l.Rows) + each - 1) / each
		each = (len(l.Rows) + count - 1) / count // gives the pages similar lengths
		pages = slices.Collect(slices.Chunk(l.Rows, each))
		if !slices.ContainsFunc(pages, tooLong) {
			break
		}
	}
	return pages
}

// A table holds the measurements of a list in one style and size.
type table struct {
	tableStyle
	rows                 []Row
	size                 float64
	width                float64 // of a column
	cell                 float64 // the width of a terminal cell
	marks, names, values float64 // the widest of each, with the gap beside a mark or value
	valuesBelow          bool    // each value has a line of its own
}

// columnGap is the space between two columns, in ems.
const columnGap = 1.3

// newTable measures rows for a table of at most the slide's width.
func (l *imageLayout) newTable(rows []Row, style tableStyle, size float64) table {
	t := table{tableStyle: style, rows: rows, size: size, cell: l.cell}
	t.width = (l.width+size*columnGap)/float64(style.columns) - size*columnGap
	bold := textStyle{size: size, weight: canvas.Bold}
	for _, r := range rows {
		t.marks, t.names = max(t.marks, bold.widthOf(r.Mark)), max(t.names, bold.widthOf(r.Name))
		t.names = max(t.names, t.noteStyle().widthOf(r.Note))
		t.values = max(t.values, bold.widthOf(r.Value), bold.widthOf(r.Widest))
	}
	t.marks, t.values = t.marks+min(t.marks, size*.5), t.values+min(t.values, size*.5)
	if t.wraps && t.values > t.width/3 {
		t.values, t.valuesBelow = 0, true
	}
	return t
}

func (t table) noteStyle() textStyle { return textStyle{size: math.Round(t.size * .72), ink: inkFaint} }

// panel lays out the table. It spreads the rows towards the given height, which
// may be 0.
func (t table) panel(height float64) panel {
	const maxGap = .9 // in ems
	var entries []panel
	for _, r := range t.rows {
		entries = append(entries, t.entry(r))
	}
	columns, gap := t.split(entries), t.size*maxGap
	for _, column := range columns {
		gap = min(gap, max(0, height-totalHeight(column))/float64(len(column)))
	}
	p := panel{width: min(t.width, t.marks+t.names+t.values)}
	for i, column := range columns {
		y := gap / 2
		for _, e := range column {
			p.place(e, float64(i)*(t.width+t.size*columnGap), y)
			y += e.height + gap
		}
	}
	return p
}

// split distributes entries over the table's columns, so that the tallest
// column is as short as possible.
func (t table) split(entries []panel) [][]panel {
	if t.columns < 2 || len(entries) < 2 {
		return [][]panel{entries}
	}
	tallest := func(at int) float64 { return max(totalHeight(entries[:at]), totalHeight(entries[at:])) }
	best := (len(entries) + 1) / 2
	for at := 1; at < len(entries); at++ {
		if tallest(at) < tallest(best)-1 {
			best = at
		}
	}
	return [][]panel{entries[:best], entries[best:]}
}

func totalHeight(panels []panel) (height float64) {
	for _, p := range panels {
		height += p.height
	}
	return height
}

// entry lays out one row: its mark, name, bar and value.
func (t table) entry(r Row) (p panel) {
	const (
		minBarShare     = .25  // of the column's width
		tightLineHeight = 1.12 // the least at which accents clear the line above
	)
	style := textStyle{size: t.size, weight: canvas.Bold, ink: r.Tone.ink(), oneLine: !t.wraps}
	if r.Tone == Faint {
		style.weight = canvas.Regular
	}
	mark := style
	if r.Tone == "" {
		mark.ink = inkFaint
	}
	name := panel{width: t.width - t.marks - t.values}
	name.write(r.Name, style)
	if t.valuesBelow {
		name.write(r.Value, textStyle{size: t.size * .8, ink: inkFaint})
	} else {
		p.put(r.Value, style, t.width-style.widthOf(r.Value), 0)
		p.setLive(r.Bar.Total > 0)
	}
	p.put(r.Mark, mark, t.marks-t.size*.5-mark.widthOf(r.Mark), 0)
	name.write(r.Note, t.noteStyle())
	p.place(name, t.marks, 0)
	if !t.wraps && r.Note == "" {
		p.height = t.size * tightLineHeight
	}
	switch {
	case r.Bar.Total > 0 && t.wraps:
		above, bar, below := .1, .48, .3 // in ems
		if t.columns > 1 {               // a long list has little height to spare
			above, bar, below = .08, .32, .12
		}
		t.drawBar(&p, r.Bar, t.marks, p.height+t.size*above, t.width-t.marks, t.size*bar, 0)
		p.height += t.size * (above + bar + below)
	case r.Bar.Total > 0:
		x := t.marks + t.names + t.size*.6
		t.drawBar(&p, r.Bar, x, t.size*.3, t.width-t.values-x, t.size*.66, t.size*.11)
		p.overflows = p.overflows || t.width-t.values-x < t.width*minBarShare
	case t.wraps:
		p.height += t.size * .25 // sets a wrapped name apart from the next
	}
	return p
}

// drawBar draws b on p in the given rectangle, with a tick at the votes needed. The tick
// extends beyond the bar by overhang, above and below.
//
// If each vote is at least two cells wide, the bar ends at the nearest edge of a cell. Its
// tiles then look alike, so that a vote sends few new pixels.
func (t table) drawBar(p *panel, b widget.Bar, x, y, w, h, overhang float64) {
	length := func(votes int) float64 {
		exact := w * min(1, float64(votes)/float64(b.Total))
		if votes > 0 && votes < b.Total && w/float64(b.Total) >= 2*t.cell {
			return roundTo(x+exact, t.cell) - x
		}
		return exact
	}
	ink := inkBar
	if b.Good {
		ink = inkGood
	}
	p.fill(inkTrack, x, y, w, h)
	p.Boxes = append(p.Boxes, canvas.Box{X: x, Y: y, W: length(b.Votes), H: h, Ink: ink, Reach: w})
	if b.Need > 0 {
		tick := max(3, h/6)
		p.fill(inkText, x+length(b.Need)-tick, y-overhang, tick, h+2*overhang)
	}
}
