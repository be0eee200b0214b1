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
	"thuky/tui/internal/widget/theme"
)

// An imageLayout fits one Picture into a rectangle of pixels, in real type.
//
// A name or sentence is centred, with its captions. A list or a page of text
// appears below its heading.
type imageLayout struct {
	Picture
	frame widget.Frame
	art   Artwork
	shown time.Duration // how long the picture has been shown

	width, height float64 // within the margins
	unit          float64 // a hundredth of the height of a slide of ordinary proportions
	cell          float64 // the width of a terminal cell
	pageLabel     string  // such as "Page 1/3"; empty unless a list has several pages
}

// The sizes of type, in units. The main content is as large as fits, within these limits.
const (
	headingSize     = 8.2
	lowHeadingSize  = 6.2 // above a long list
	footerLogoSize  = 5
	footerSize      = 3
	maxNameSize     = 17
	maxSentenceSize = 14
	maxRowSize      = 8.2
	minListSize     = 4.2 // a list turns pages instead of going below it
	minSize         = 2.4
)

// The sizes of other captions, as fractions of the size of the heading.
const (
	firstDetailScale = .8
	smallScale       = .68
)

// leadScale is the size of a lead, as a multiple of that of its sentence.
const leadScale = 1.7

// layOutImage returns the shapes of p for an image of the given size, and the
// page number if p is a list that turns its pages. ok is false if p does not fit.
func layOutImage(f widget.Frame, p Picture, art Artwork, size image.Point, shown time.Duration) (
	_ canvas.Drawing, pageLabel string, ok bool,
) {
	w, h := float64(size.X), float64(size.Y)
	// A low, wide slide keeps larger type than its height alone would give it.
	unit := min(max(h, min(w*.4, h*1.6)), w*.6) / 100
	inset := max(math.Round(unit), canvas.SixelHeight)
	cell := float64(max(1, size.X/max(1, f.W)))
	left, top := roundTo(inset+w*.035, cell), inset+unit*2
	l := &imageLayout{Picture: p, frame: f, art: art, shown: shown, width: w - 2*left, unit: unit, cell: cell}
	l.height = h - 2*top - l.size(footerLogoSize)*.9
	slide, ok := l.content()
	slide.place(l.footer(), 0, l.height)
	d := l.decoration(canvas.Box{X: inset, Y: inset, W: w - 2*inset, H: h - 2*inset})
	d.Add(slide.Drawing, left, top)
	return d, l.pageLabel, ok
}

// decoration returns the shapes behind the text, within area: the picture or rays of a
// backdrop, and the double frame of a ceremony.
func (l *imageLayout) decoration(area canvas.Box) canvas.Drawing {
	var p panel
	if l.IsBackdrop {
		p.Background = area
		p.Background.Picture = l.art.Background
	}
	if l.Colours != theme.Ceremony {
		return p.Drawing
	}
	if l.IsBackdrop && l.art.Background == nil {
		area.Ink, area.Rays = inkTint, 12
		p.Boxes = append(p.Boxes, area)
	}
	p.outline(area, 0, l.size(.35))
	p.outline(area, l.size(.35)*2, l.size(.15))
	return p.Drawing
}

// roundTo returns the multiple of step that is nearest to x.
func roundTo(x, step float64) float64 { return math.Round(x/step) * step }

// size returns the given number of units in whole pixels.
func (l *imageLayout) size(units float64) float64 { return max(1, math.Round(units*l.unit)) }

// content lays out everything except the footer.
func (l *imageLayout) content() (_ panel, ok bool) {
	switch l.Layout() {
	case PageLayout:
		return l.page()
	case ListLayout:
		return l.listWithCaptions()
	default:
		return l.statement()
	}
}

// statement centres the names or the sentence between their captions. Names stay
// on one line each, unless wrapping makes them much larger.
func (l *imageLayout) statement() (slide panel, ok bool) {
	largest := l.size(maxSentenceSize)
	if len(l.Names) > 0 {
		largest = l.size(maxNameSize)
	}
	if l.Lead != "" {
		largest = l.size(maxNameSize / leadScale)
	}
	fit := func(oneLine bool) (panel, float64) {
		return largestFit(l.size(minSize), largest, l.height*.94, func(size float64) panel {
			return l.stackStatement(textStyle{size, canvas.Bold, l.Tone.ink(), true, oneLine})
		})
	}
	stack, size := fit(l.Sentence == "")
	if size < l.size(minListSize) || (len(l.Names) == 1 && size < l.size(headingSize)*1.2) {
		stack, size = fit(false)
	}
	slide.place(stack, 0, (l.height-stack.height)*.6)
	return slide, size > 0
}

// captionSize returns the size of the heading above a statement whose main text has
// the given size. A backdrop's heading, or one too long for a line, is smaller.
func (l *imageLayout) captionSize(main float64) float64 {
	switch size := l.size(headingSize); {
	case l.IsBackdrop, len(l.People) > 0:
		return min(l.size(lowHeadingSize), math.Round(main*.7))
	case canvas.Width(l.Heading, canvas.Bold)*size > l.width*.85:
		return min(l.size(lowHeadingSize), math.Round(main*.75))
	default:
		return min(size, math.Round(main*.75))
	}
}

// statementHeader lays out the part above a statement: the logo of a backdrop, the
// overline, the heading in the given size, and a short rule.
func (l *imageLayout) statementHeader(size float64) panel {
	p, words := panel{width: l.width}, panel{width: l.width}
	if l.IsBackdrop {
		logo := l.logoPanel(min(l.height*.22, size*3.4))
		p.place(logo, (l.width-logo.width)/2, 0)
		p.skip(size * .3)
	}
	heading := textStyle{size: size, weight: canvas.Bold, centred: true}
	if l.Tone.ink() == inkText { // either the heading or the main text has colour
		heading.ink = inkAccent
	}
	words.write(l.Overline, textStyle{size: math.Round(size * firstDetailScale), ink: inkFaint, centred: true})
	words.write(l.Heading, heading)
	p.place(words, 0, p.height)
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
	if l.Lead != "" {
		lead := main
		lead.size, lead.oneLine = math.Round(main.size*leadScale), true
		stack.skip(main.size * .15) // capitals carry their accents higher
		stack.write(l.Lead, lead)
		stack.skip(main.size * .1)
	}
	for i, person := range l.People {
		if i > 0 {
			stack.skip(main.size * .55)
		}
		stack.write(person.Mark, textStyle{size: math.Round(main.size * .52), weight: canvas.Bold, centred: true})
		stack.skip(main.size * .08)
		stack.write(person.Name, main)
		stack.write(person.Note, textStyle{size: math.Round(main.size * .48), centred: true})
	}
	for _, s := range nonBlank(append(slices.Clone(l.Names), l.Sentence)...) {
		stack.write(s, main)
		stack.skip(main.size * .1)
	}
	if len(l.Rows) > 0 {
		rows := l.newTable(l.Rows, tableStyle{columns: 1}, math.Round(caption*smallScale)).panel(0)
		stack.place(rows, (l.width-rows.width)/2, stack.height+caption*.3)
	}
	if details := l.details(caption); details.height > 0 {
		stack.place(details, 0, stack.height+caption*.5)
	}
	return stack
}

// details lays out the lines below the main content, for a heading of the given size.
func (l *imageLayout) details(heading float64) panel {
	p := panel{width: l.width}
	for i, line := range nonBlank(append(slices.Clone(l.Details), l.Clock)...) {
		style := textStyle{size: math.Round(heading * firstDetailScale), centred: true}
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
		if i > 0 {
			p.skip(heading * .25)
		}
		p.write(line, style)
		if style.ink == inkOnAccent {
			p.skip(style.size * .25)
		}
	}
	return p
}

// listWithCaptions lays out the heading at the top, the details at the bottom, and the
// rows between them. Long captions shrink until they leave most of the slide to the rows.
func (l *imageLayout) listWithCaptions() (slide panel, ok bool) {
	const maxShortList = 5
	var top, bottom panel
	size := l.size(headingSize)
	if len(l.Rows) > maxShortList {
		size = l.size(lowHeadingSize)
	}
	for ; size > l.size(minSize); size-- {
		oneLine := size > l.size(lowHeadingSize)*.9 // the heading shrinks a little before it wraps
		top, bottom = l.header(size, oneLine), l.listDetails(math.Round(size*.72))
		if top.fits(l.height*.42-bottom.height) && !bottom.overflows {
			break
		}
	}
	gap := size * .1
	middle, ok := l.list(l.height - top.height - bottom.height - 2*gap)
	slide.place(top, 0, 0)
	slide.place(middle, 0, top.height+gap)
	slide.place(bottom, 0, l.height-bottom.height)
	return slide, ok && !slide.overflows
}

// listDetails lays out the details of a list, on one line if they fit.
func (l *imageLayout) listDetails(size float64) panel {
	p, style := panel{width: l.width}, textStyle{size: size, centred: true}
	details := strings.Join(l.Details, " – ")
	if style.widthOf(details) > l.width || l.State == "counting" { // the details of a count grow
		details = strings.Join(l.Details, "\n")
	}
	p.write(details, style)
	p.setLive(l.State == "counting")
	return p
}

// header lays out the overline, the heading in the given size and a rule below them.
func (l *imageLayout) header(size float64, oneLine bool) panel {
	p := panel{width: l.width}
	p.write(l.Overline, textStyle{size: math.Round(size * .56), ink: inkFaint, centred: true})
	p.write(l.Heading, textStyle{size, canvas.Bold, inkAccent, true, oneLine})
	if p.height > 0 {
		p.fill(inkAccent, 0, p.height+size*.14, l.width, size*.04)
		p.skip(size * .2)
	}
	return p
}

// logoPanel returns the logo in at most the given height. The panel is empty if there
// is no logo.
func (l *imageLayout) logoPanel(height float64) (p panel) {
	const maxAspect = 3
	if l.art.Logo == nil {
		return p
	}
	size := l.art.Logo.Bounds().Size()
	scale := height / max(float64(size.Y), float64(size.X)/maxAspect)
	p.width, p.height = float64(size.X)*scale, float64(size.Y)*scale
	p.Boxes = []canvas.Box{{W: p.width, H: p.height, Picture: l.art.Logo}}
	return p
}

// footer lays out the logo, unless the slide has a large one, and a line of small text.
func (l *imageLayout) footer() (p panel) {
	height, left := l.size(footerLogoSize), 0.0
	if logo := l.logoPanel(height); logo.height > 0 && !l.IsBackdrop {
		p.place(logo, 0, (height-logo.height)/2)
		left = logo.width + height/3
	}
	words := l.footerLine(l.width - left)
	p.place(words, left, (height-words.height)/2)
	return p
}

// footerLine lays out the meeting's name on the left, and the notice, page number
// and time on the right.
func (l *imageLayout) footerLine(width float64) panel {
	style := textStyle{size: l.size(footerSize), ink: inkFaint}
	p := panel{height: style.size * lineHeight}
	page := l.pageLabel
	if l.Page.Of > 0 && !l.IsBackdrop {
		page = l.frame.T(text.RoomPage, l.Page.Number, l.Page.Of)
	}
	status := strings.Join(nonBlank(page, l.Footer.Time), "    ")
	right := width - style.widthOf(status)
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
