package render

import (
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/roomview/canvas"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// The measurements of a list on the grid.
const (
	usualRows    = 6
	rowHeight    = 100
	maxRowHeight = 140 // on a tall display
	squareSize   = 64
	barWidth     = 585
	barHeight    = 40
)

// A tableStyle is one way to arrange the rows of a list in real type.
type tableStyle struct {
	size      float64
	columns   int
	wraps     bool // a name may take several lines
	isTight   bool // the rows are as close as their accents allow
	dropBars  bool
	barsBelow bool // each bar is beneath its name, across the table
	fills     bool // the rows share the whole height
}

// lineHeight returns the least height of a row of one line.
func (s tableStyle) lineHeight() float64 {
	switch {
	case s.isTight:
		return s.size * 1.12
	case s.barsBelow:
		return s.size * 1.25
	}
	return s.size + 20
}

// withBarsBelowFirst returns the styles, after a version of each roomy one that has its bars beneath the names.
// It returns styles unchanged if the rows have no bars.
func withBarsBelowFirst(rows []roomview.Row, styles []tableStyle) (all []tableStyle) {
	for _, s := range styles {
		if len(rows) > 0 && rows[0].Bar.Total > 0 && s.columns == 1 && !s.isTight {
			s.barsBelow = true
			all = append(all, s)
		}
	}
	return append(all, styles...)
}

// The arrangements of a list, from the easiest to read.
var (
	fewStyles = []tableStyle{
		{size: titleSize, columns: 1, fills: true},
		{size: headingSize, columns: 1, fills: true},
		{size: headingSize, columns: 1, wraps: true, fills: true},
	}
	roomyStyles = []tableStyle{{size: bodySize, columns: 1}, {size: captionSize, columns: 1}}
	tableStyles = append(slices.Clone(roomyStyles),
		tableStyle{size: bodySize, columns: 1, wraps: true},
		tableStyle{size: captionSize, columns: 1, wraps: true},
		tableStyle{size: captionSize, columns: 2, wraps: true},
		tableStyle{size: captionSize, columns: 1, wraps: true, isTight: true},
		tableStyle{size: captionSize, columns: 1, wraps: true, isTight: true, dropBars: true},
		tableStyle{size: captionSize, columns: 2, wraps: true, dropBars: true},
		tableStyle{size: captionSize, columns: 2, wraps: true, isTight: true, dropBars: true},
	)
)

// list lays out the rows in the given height. If they need several pages, it lays out the
// page that is due.
func (l *imageLayout) list(height float64) panel {
	if l.isFewNames() {
		if p, ok := l.arrange(l.Rows, l.width, height, fewStyles); ok {
			return p
		}
	}
	for each := min(len(l.Rows), 2*int((height+slack)/captionSize)); each > 0; each-- {
		count := (len(l.Rows) + each - 1) / each
		each = (len(l.Rows) + count - 1) / count // gives the pages similar lengths
		var pages []panel
		for rows := range slices.Chunk(l.Rows, each) {
			page, ok := l.arrange(rows, l.width, height, tableStyles)
			if !ok {
				break
			}
			pages = append(pages, page)
		}
		if len(pages) < count {
			continue
		}
		index := (l.FirstRow/each + int(max(0, l.shown)/roomview.PageTime)) % count
		if count > 1 {
			l.pageLabel = l.frame.T(text.RoomPage, index+1, count)
		}
		return pages[index]
	}
	return panel{overflows: len(l.Rows) > 0}
}

// isFewNames reports whether the list has so few rows, as in a tie, that they must grow to fill the slide.
func (l *imageLayout) isFewNames() bool {
	const most = 3
	keepsUsualSize := l.State == "nominees" || l.State == "test" // nominees are added one by one
	return len(l.Rows) > 0 && len(l.Rows) <= most && !keepsUsualSize
}

// arrange lays out rows in the first of the styles that fits the given width and height.
func (l *imageLayout) arrange(rows []roomview.Row, width, height float64, styles []tableStyle) (p panel, ok bool) {
	for _, style := range withBarsBelowFirst(rows, styles) {
		if float64(len(rows))*style.lineHeight() > float64(style.columns)*(height+slack) {
			continue
		}
		t := l.newTable(rows, style, width)
		if style.columns > 1 && (t.bars > 0 || width < uprightWidth) { // bars are compared in one column
			continue
		}
		isTooLarge := func(r roomview.Row) bool {
			return l.fittingNames(t.name, t.width-t.marks-t.bars-t.values, r.Name) != t.name
		}
		if slices.ContainsFunc(rows, isTooLarge) {
			continue
		}

		p = t.panel(height)
		if p.fits(height + slack) {
			return p, true
		}
	}
	return p, false
}

// A table holds the measurements of a list in one style.
type table struct {
	tableStyle
	rows                []roomview.Row
	lang                lang.Lang
	name                textStyle
	width               float64 // of a column
	cell                float64 // the width of a terminal cell
	line                float64 // the height of a row of one line
	marks, bars, values float64 // the width of each, with its gap
	valuesBelow         bool    // each value has a line of its own
}

// markGap is the space between the square of a mark and the name.
const markGap = 20

// newTable measures rows for a table of the given width.
func (l *imageLayout) newTable(rows []roomview.Row, style tableStyle, width float64) table {
	const minBarShare = .2
	t := table{tableStyle: style, rows: rows, lang: l.frame.Lang, cell: l.cell, line: style.lineHeight()}
	t.width = (width+gutter)/float64(style.columns) - gutter
	t.name = textStyle{size: style.size, weight: canvas.Bold, oneLine: !style.wraps}
	if marks := widest(rows, bold(captionSize, 0), 14, func(r roomview.Row) string { return r.Mark }); marks > 0 {
		t.marks = max(marks, squareSize) + markGap
	}
	t.values = max(widest(rows, t.name, t.size, t.value),
		widest(rows, t.name, t.size, func(r roomview.Row) string { return r.Widest }))
	if t.wraps && t.values > t.width/2 {
		t.values, t.valuesBelow = 0, true
	}
	if style.isTight || style.columns > 1 {
		t.name.weight = canvas.Regular
	}
	if len(rows) > 0 && rows[0].Bar.Total > 0 && !style.dropBars && !style.barsBelow {
		free := t.width - t.marks - t.values - widest(rows, t.name, 1, func(r roomview.Row) string { return r.Name })
		t.bars = min(barWidth+gutter, max(free, t.width*minBarShare))
	}
	return t
}

// value returns the figures after the name in r.
func (t table) value(r roomview.Row) string {
	if r.Bar.Total > 0 {
		return roomview.WithLeadingZero(t.lang, r.Value)
	}
	return r.Figures()
}

// widest returns the width of the widest field of rows plus gap, or 0 if all are empty.
func widest(rows []roomview.Row, s textStyle, gap float64, field func(roomview.Row) string) (width float64) {
	for _, r := range rows {
		if words := field(r); words != "" {
			width = max(width, s.widthOf(words)+gap)
		}
	}
	return width
}

// spread returns the gap, up to most, that each of the panels needs to fill the given height.
func spread(panels []panel, height, most float64) float64 {
	return min(most, max(0, height-totalHeight(panels))/float64(max(1, len(panels))))
}

func tallest(panels []panel) (height float64) {
	for _, p := range panels {
		height = max(height, p.height)
	}
	return height
}

// panel lays out the table, and spreads its rows towards the given height.
func (t table) panel(height float64) (p panel) {
	entries := slice.Map(t.rows, t.entry)

	columns, gap := t.split(entries), max(rowHeight, min(height/usualRows, maxRowHeight))-t.line
	if t.fills {
		gap = height
	}
	for _, column := range columns {
		gap = spread(column, height, gap)
	}

	needsGuides := !t.barsBelow && (t.columns == 1 || t.values > 0)
	isStriped := needsGuides && len(t.rows) > 3 // a lone stripe would single out its row
	stripe := t.width
	if t.bars > 0 { // a stripe behind them would enlarge the tiles that each vote repaints
		stripe -= t.bars + t.values
	}

	for i, column := range columns {
		x, y := float64(i)*(t.width+gutter), 0.0
		for j, e := range column {
			if j%2 == 1 && isStriped {
				p.fill(inkTint, x, y, stripe, e.height+gap)
			}
			p.place(e, x, y+gap/2)
			y += e.height + gap
		}
	}

	if len(columns) > 1 && t.values > 0 { // keeps a total apart from the next column's number
		p.fill(inkAccent, t.width+gutter/2-1, 0, 2, p.height)
	}
	return p
}

// split distributes entries over the table's columns, so that the tallest
// column is as short as possible.
func (t table) split(entries []panel) [][]panel {
	if t.columns < 2 || len(entries) < 2 {
		return [][]panel{entries}
	}
	taller := func(at int) float64 { return max(totalHeight(entries[:at]), totalHeight(entries[at:])) }
	best := (len(entries) + 1) / 2
	for at := 1; at < len(entries); at++ {
		if taller(at) < taller(best)-1 {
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
func (t table) entry(r roomview.Row) (p panel) {
	style, figures, middle := t.name, bold(t.size, inkOf(r.Tone)), t.line/2
	switch r.Tone {
	case roomview.Faint:
		style.weight, style.ink = canvas.Regular, inkFaint
	case roomview.Honour:
		style.weight, style.ink = canvas.Bold, inkAccent
	}
	t.drawMark(&p, r)
	name := panel{width: t.width - t.marks - t.bars - t.values}
	name.write(r.Name, style)
	var value panel
	s := t.value(r)
	if t.valuesBelow {
		name.write(s, regular(captionSize, inkFaint))
	} else {
		value.putInRow(s, figures, t.width-figures.widthOf(s)-8, middle)
		value.setLive(r.Bar.Total > 0)
	}
	name.write(r.Note, regular(captionSize, inkFaint))
	p.place(name, t.marks, middle-t.size*lineHeight/2)
	p.place(value, 0, 0)
	p.height = max(t.line, t.line+name.height-t.size*lineHeight)
	if t.bars > 0 && r.Bar.Total > 0 {
		h := min(barHeight, t.line*.6)
		t.drawBar(&p, r.Bar, t.width-t.values-t.bars+gutter, middle-h/2, t.bars-gutter, h, h/5)
	}
	if t.barsBelow && r.Bar.Total > 0 {
		h := t.size * .32
		t.drawBar(&p, r.Bar, t.marks, p.height+h/5, t.width-t.marks, h, h/8)
		p.height += h * 1.5
	}
	return p
}

// drawMark draws the mark of r in its square, which is gold for an honoured row.
func (t table) drawMark(p *panel, r roomview.Row) {
	if r.Mark == "" {
		return
	}
	square, style := inkPanel, bold(captionSize, inkAccentOnPanel)
	if r.Tone == roomview.Honour {
		square, style.ink = inkAccent, inkOnAccent
	}
	w, h := t.marks-markGap, min(squareSize, t.line-4)
	p.fill(square, 0, (t.line-h)/2, w, h)
	p.putInRow(r.Mark, style, (w-style.widthOf(r.Mark))/2, t.line/2)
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
		tick := 5.0
		p.fill(inkText, x+length(b.Need)-tick, y-overhang, tick, h+2*overhang)
	}
}
