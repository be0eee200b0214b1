package roomview

import (
	"image"
	"math"
	"slices"
	"strings"
	"time"

	"thuky/tui/internal/roomview/canvas"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// An imageLayout fits one Picture into a rectangle of pixels, in real type.
//
// A name or sentence is centred, with its captions. A list or a page of text
// appears below a heading that is aligned left.
type imageLayout struct {
	Picture
	frame widget.Frame
	logo  image.Image   // may be nil
	shown time.Duration // how long the picture has been shown

	width, height float64 // within the margins
	unit          float64 // a hundredth of the height of a slide of ordinary proportions
	pageLabel     string  // such as "Page 1/3"; empty unless a list has several pages
}

// The sizes of type, in units. The main content is as large as fits, within these limits.
const (
	headingSize     = 8.2
	lowHeadingSize  = 6.6 // above a long list
	cornerLogoSize  = 11
	footerSize      = 3.2
	maxNameSize     = 17
	maxSentenceSize = 14
	maxRowSize      = 8.2
	maxPointSize    = 7.6
	minListSize     = 4.2 // a list turns pages instead of going below it
	minSize         = 2.4
)

// The sizes of other captions, as fractions of the size of the heading.
const (
	firstDetailScale = .8
	smallScale       = .68
)

// layOutImage returns the shapes of p for an image of the given size, and the
// page number if p is a list that turns its pages. ok is false if p does not fit.
func layOutImage(f widget.Frame, p Picture, logo image.Image, size image.Point, shown time.Duration) (
	_ canvas.Drawing, pageLabel string, ok bool,
) {
	w, h := float64(size.X), float64(size.Y)
	// A low, wide slide keeps larger type than its height alone would give it.
	unit := min(max(h, min(w*.4, h*1.6)), w*.6) / 100
	left, top := w*.04, max(h*.03, canvas.SixelHeight)
	l := &imageLayout{Picture: p, frame: f, logo: logo, shown: shown, width: w - 2*left, height: h - 2*top, unit: unit}
	hasFooter := p.Footer != Footer{}
	if hasFooter {
		l.height -= l.size(footerSize) * lineHeight * 1.4
	}
	slide, ok := l.content()
	if hasFooter {
		footer := l.footer()
		slide.place(footer, 0, h-2*top-footer.height)
	}
	var d canvas.Drawing
	d.Add(slide.Drawing, left, top)
	return d, l.pageLabel, ok
}

// size returns the given number of units in whole pixels.
func (l *imageLayout) size(units float64) float64 { return max(1, math.Round(units*l.unit)) }

// content lays out everything except the footer. Names that are too many to be
// centred legibly become a list.
func (l *imageLayout) content() (_ panel, ok bool) {
	switch {
	case len(l.Points) > 0:
		return l.underHeading(l.points)
	case l.isList():
		return l.underHeading(l.list)
	}
	slide, size := l.statement()
	if len(l.Names) < 2 || size >= l.size(lowHeadingSize) {
		return slide, size > 0
	}
	var rows []Row
	for _, name := range l.Names {
		rows = append(rows, Row{Mark: "✓", Name: name})
	}
	l.Rows = append(rows, l.Rows...)
	return l.underHeading(l.list)
}

// statement centres the names or the sentence between their captions. It also
// returns their size, which is 0 if they do not fit. Names stay on one line each,
// unless wrapping makes them much larger.
func (l *imageLayout) statement() (slide panel, size float64) {
	largest := l.size(maxSentenceSize)
	if len(l.Names) > 0 {
		largest = l.size(maxNameSize)
	}
	fit := func(oneLine bool) (panel, float64) {
		return largestFit(l.size(minSize), largest, l.height*.94, func(size float64) panel {
			return l.stackStatement(textStyle{size, canvas.Bold, l.Tone.ink(), true, oneLine})
		})
	}
	stack, size := fit(len(l.Names) > 0)
	if len(l.Names) == 1 && size < l.size(headingSize)*1.2 {
		stack, size = fit(false)
	}
	slide.place(stack, 0, (l.height-stack.height)*.48)
	if !l.isCover() {
		logo := l.logoPanel(l.size(cornerLogoSize))
		slide.place(logo, l.width-logo.width, 0)
	}
	return slide, size
}

// isCover reports whether the slide opens or closes the meeting, and so has a
// large logo.
func (l *imageLayout) isCover() bool { return l.State == "title" || l.State == "closed" }

// captionSize returns the size of the heading above a statement whose main text has
// the given size. A cover's heading, or one too long for a line, is smaller.
func (l *imageLayout) captionSize(main float64) float64 {
	switch size := l.size(headingSize); {
	case l.isCover():
		return min(size, math.Round(main*.6))
	case canvas.Width(l.Heading, canvas.Bold)*size > l.width*.85:
		return min(l.size(lowHeadingSize), math.Round(main*.75))
	default:
		return min(size, math.Round(main*.75))
	}
}

// statementHeader lays out the part above a statement: the logo of a cover, the
// overline, the heading in the given size, and a short rule. It keeps clear of a
// logo in the corner.
func (l *imageLayout) statementHeader(size float64) panel {
	p, words := panel{width: l.width}, panel{width: l.width}
	if l.isCover() {
		logo := l.logoPanel(min(l.height*.22, size*3))
		p.place(logo, (l.width-logo.width)/2, 0)
		p.skip(size * .5)
	} else if logo := l.logoPanel(l.size(cornerLogoSize)); logo.height > 0 {
		words.width -= 2 * (logo.width + size/2)
		if l.Heading == "" {
			p.height = logo.height
		}
	}
	heading := textStyle{size: size, weight: canvas.Bold, centred: true}
	if l.Tone.ink() == inkText { // either the heading or the main text has colour
		heading.ink = inkAccent
	}
	words.write(l.Overline, textStyle{size: math.Round(size * firstDetailScale), ink: inkFaint, centred: true})
	words.write(l.Heading, heading)
	p.place(words, (l.width-words.width)/2, p.height)
	if words.height > 0 {
		p.fill(inkAccent, l.width/2-size*1.5, p.height+size*.45, size*3, size*.09)
		p.skip(size)
	}
	return p
}

// stackStatement stacks the captions, and the names or sentence in the style main.
func (l *imageLayout) stackStatement(main textStyle) panel {
	caption := l.captionSize(main.size)
	stack := l.statementHeader(caption)
	for _, s := range nonBlank(append(slices.Clone(l.Names), l.Sentence)...) {
		stack.write(s, main)
		stack.skip(main.size * .1)
	}
	if len(l.Rows) > 0 {
		rows := newTable(l.Rows, tableStyle{columns: 1}, math.Round(caption*smallScale), l.width).panel(0)
		stack.place(rows, (l.width-rows.width)/2, stack.height+caption*.3)
	}
	if details := l.details(caption, true); details.height > 0 {
		stack.place(details, 0, stack.height+caption*.5)
	}
	return stack
}

// details lays out the lines below the main content, for a heading of the given size.
func (l *imageLayout) details(heading float64, centred bool) panel {
	p := panel{width: l.width}
	for i, line := range nonBlank(append(slices.Clone(l.Details), l.Clock)...) {
		style := textStyle{size: math.Round(heading * firstDetailScale), centred: centred}
		switch {
		case i == 0 && l.Tone == Urgent:
			style = textStyle{math.Round(heading * 1.5), canvas.Bold, inkOnAccent, true, true}
			width := min(p.width, style.widthOf(line)+style.size)
			p.fill(inkAccent, (p.width-width)/2, 0, width, style.size*(lineHeight+.3))
			p.height = style.size * .15
		case line == l.Clock:
			style.size, style.weight, style.ink = heading, canvas.Bold, inkAccent
		case i > 0:
			style.size, style.ink = math.Round(heading*smallScale), inkFaint
		}
		if i > 0 && centred {
			p.skip(heading * .25)
		}
		p.write(line, style)
		if style.ink == inkOnAccent {
			p.skip(style.size * .25)
		}
	}
	return p
}

// underHeading lays out the heading at the top, the details at the bottom, and the
// result of body in the height between them. Long captions shrink until they
// leave most of the slide to the body.
func (l *imageLayout) underHeading(body func(height float64) (panel, bool)) (slide panel, ok bool) {
	const maxShortList = 6
	var top, bottom panel
	size := l.size(headingSize)
	if len(l.Rows) > maxShortList {
		size = l.size(lowHeadingSize)
	}
	for ; size > l.size(minSize); size-- {
		oneLine := size > l.size(lowHeadingSize)*.9 // the heading shrinks a little before it wraps
		top, bottom = l.header(size, oneLine), l.details(size*.95, false)
		if top.fits(l.height*.42-bottom.height) && !bottom.overflows {
			break
		}
	}
	gap := size * .25
	free := l.height - top.height - gap - bottom.height - min(gap, bottom.height)
	middle, ok := body(free)
	slide.place(top, 0, 0)
	slide.place(middle, 0, top.height+gap)
	slide.place(bottom, 0, l.height-bottom.height)
	return slide, ok && !slide.overflows
}

// header lays out the heading in the given size, with the overline, the page
// number, the logo and a rule below them.
func (l *imageLayout) header(size float64, oneLine bool) panel {
	small := textStyle{size: math.Round(size * smallScale * .9), ink: inkFaint}
	corner := l.logoPanel(size * lineHeight)
	number := ""
	if l.Page.Of > 1 {
		number = l.frame.T(text.RoomPage, l.Page.Number, l.Page.Of)
	}
	right := l.width - corner.width - min(corner.width, size/2)
	words := panel{width: right - small.widthOf(number) - min(small.widthOf(number), size/2)}
	words.write(l.Overline, small)
	words.write(l.Heading, textStyle{size: size, weight: canvas.Bold, ink: inkAccent, oneLine: oneLine})

	var p panel
	p.place(words, 0, 0)
	p.place(corner, l.width-corner.width, max(0, words.height-corner.height)/2)
	if number != "" {
		p.height = max(p.height, small.size*lineHeight)
		p.put(number, small, right-small.widthOf(number), (p.height-small.size*lineHeight)/2)
	}
	if p.height > 0 {
		p.fill(inkAccent, 0, p.height+size*.14, l.width, size*.05)
		p.skip(size * .2)
	}
	return p
}

// points lays out a page of text in the given height.
func (l *imageLayout) points(height float64) (_ panel, ok bool) {
	page, size := largestFit(l.size(minSize), l.size(maxPointSize), height, func(size float64) panel {
		p, style := panel{width: l.width, height: size * .3}, textStyle{size: size}
		mark := textStyle{size: size, weight: canvas.Bold, ink: inkAccent}
		hang := map[int]float64{} // the width of the marks of each level
		for _, point := range l.Points {
			hang[point.Level] = max(hang[point.Level], mark.widthOf(point.Mark)+size*.45)
		}
		for i, point := range l.Points {
			if i > 0 {
				p.skip(size * .4)
			}
			x := float64(point.Level) * size * 1.2
			if point.Mark != "" {
				p.put(point.Mark, mark, x, p.height)
				x += hang[point.Level]
			}
			words := panel{width: l.width - x}
			if point.IsHeading {
				words.write(point.Text, mark)
			} else {
				words.write(point.Text, style)
			}
			p.place(words, x, p.height)
		}
		return p
	})
	return page, size > 0
}

// logoPanel returns the logo on a white plate of at most the given height. The
// panel is empty if there is no logo.
func (l *imageLayout) logoPanel(height float64) (p panel) {
	const maxAspect, border = 3, .06
	if l.logo == nil {
		return p
	}
	pad, size := math.Round(height*border), l.logo.Bounds().Size()
	scale := (height - 2*pad) / max(float64(size.Y), float64(size.X)/maxAspect)
	w, h := float64(size.X)*scale, float64(size.Y)*scale
	p.width, p.height = w+2*pad, h+2*pad
	p.fill(inkPlate, 0, 0, p.width, p.height)
	p.Boxes = append(p.Boxes, canvas.Box{X: pad, Y: pad, W: w, H: h, Ink: inkPlate, Picture: l.logo})
	return p
}

// footer lays out the meeting's name on the left, and the notice, page number
// and time on the right.
func (l *imageLayout) footer() panel {
	style := textStyle{size: l.size(footerSize), ink: inkFaint}
	p := panel{height: style.size * lineHeight}
	status := strings.Join(nonBlank(l.pageLabel, l.Footer.Time), "    ")
	right := l.width - style.widthOf(status)
	p.put(status, style, right, 0)
	if notice := l.Footer.Notice; notice != "" {
		badge := textStyle{size: style.size, weight: canvas.Bold, ink: inkOnAccent}
		if 3*badge.widthOf(notice) > l.width {
			notice = l.Footer.ShortNotice
		}
		right -= badge.widthOf(notice) + 2*style.size
		p.fill(inkAccent, right, -style.size*.1, badge.widthOf(notice)+style.size, p.height+style.size*.1)
		p.put(notice, badge, right+style.size/2, 0)
	}
	meeting, free := l.Footer.Meeting, right-style.size
	if style.widthOf(meeting) > free { // the title alone is better than half of the organisation's name
		meeting, _, _ = strings.Cut(meeting, " · ")
	}
	p.put(style.truncate(meeting, free), style, 0, 0)
	return p
}
