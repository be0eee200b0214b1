package render

import (
	"image"
	"math"
	"strings"
	"time"

	"thuky/tui/internal/roomview"
	"thuky/tui/internal/roomview/canvas"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

// The grid of a slide, in the pixels of a 1920×1080 projector that also shows the control
// strip. A display of other proportions makes the grid wider or taller.
const (
	gridWidth    = 1920
	gridHeight   = 984
	uprightWidth = 1120 // replaces gridWidth on a phone, which is read from close by
	margin       = 112
	gutter       = 32
	footerHeight = 96
	contentGap   = 40 // above and below the content
	tightGap     = 18 // replaces contentGap around content that would otherwise not fit
)

// The scale of type.
const (
	displaySize = 144
	titleSize   = 104 // only for a name or title that stands alone, and is too long for displaySize
	headingSize = 72
	bodySize    = roomview.PageTypeSize
	captionSize = roomview.TableTypeSize
	footerSize  = 32
)

// smaller returns the size of the scale below the given one, but at least captionSize.
func smaller(size float64) float64 {
	switch size {
	case displaySize, titleSize:
		return headingSize
	case headingSize:
		return bodySize
	}
	return captionSize
}

// An imageLayout places one Picture on the grid, in the ceremonial or the working layout.
// The terminal and the browser both paint its result.
type imageLayout struct {
	roomview.Picture
	frame widget.Frame
	art   Artwork
	shown time.Duration // how long the picture has been shown

	area      canvas.Box // within the frame; its X counts from the left margin
	width     float64    // between the margins
	bottom    float64    // where the footer starts
	cell      float64    // the width of a terminal cell
	pageLabel string     // such as "Page 1/3"; empty unless a list has several pages
}

// layOutImage returns the shapes of p for an image of the given size, and the page number
// if p is a list that turns its pages. A slide that can neither wrap nor turn pages, such as
// a very long motion, is reduced as a whole. ok is false if p still does not fit.
func layOutImage(f widget.Frame, p roomview.Picture, art Artwork, size image.Point, shown time.Duration) (
	d canvas.Drawing, pageLabel string, ok bool,
) {
	const reduction, maxReductions = .9, 12
	w, h := float64(size.X), float64(size.Y)
	scale, side := min(w/gridWidth, h/gridHeight), float64(margin)
	if h > w {
		scale, side = w/uprightWidth, margin/2
	}
	for i := 0; i <= maxReductions && !ok; i, scale = i+1, scale*reduction {
		cell := float64(max(1, size.X/max(1, f.W))) / scale
		left, inset := side, max(10, canvas.SixelHeight/scale)
		if cell < side/2 { // bars end at the edges of cells
			left = math.Floor(side/cell) * cell
		}
		l := &imageLayout{
			Picture: withNamesJoined(p), frame: f, art: art, shown: shown, cell: cell,
			area:  canvas.Box{X: inset - left, Y: inset, W: w/scale - 2*inset, H: h/scale - 2*inset},
			width: w/scale - 2*left, bottom: h/scale - footerHeight,
		}
		d, ok = l.drawing(left)
		d.Scale(scale)
		pageLabel = l.pageLabel
	}
	return d, pageLabel, ok
}

// drawing returns the whole slide with the given left margin, and reports whether it fits.
func (l *imageLayout) drawing(left float64) (d canvas.Drawing, ok bool) {
	layOut := l.working
	if isCeremonial(l.Picture) {
		layOut = l.ceremonial
	}
	slide := layOut()
	if l.Colours == theme.Ceremony {
		slide.outline(l.area, 0, 4)
		slide.outline(l.area, 8, 2)
	}
	d.Add(slide.Drawing, left, 0)
	if l.art.isBehind(l.Picture) {
		d.Background = l.area
		d.Background.X, d.Background.Picture = l.area.X+left, l.art.Background
		d.Veils = veils(d, l.bottom, PanelColour(l.Colours))
	}
	return d, !slide.overflows
}

// roundTo returns the multiple of step that is nearest to x.
func roundTo(x, step float64) float64 { return math.Round(x/step) * step }

// emblem returns the logo in at most the given height. The panel is empty if there
// is no logo.
func (l *imageLayout) emblem(height float64) (p panel) {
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

// putInFooter adds a line to the slide p, on the footer's baseline.
func (l *imageLayout) putInFooter(p *panel, line string, s textStyle, x float64) {
	p.put(line, s, x, l.bottom+contentGap-s.size*baseline)
}

// footerEnd lays out the notice and the given status at the right of the footer. The
// panel's width is the part of the footer that they leave free.
func (l *imageLayout) footerEnd(status string) panel {
	style, badge := regular(footerSize, inkFaint), bold(footerSize, inkOnAccent)
	p := panel{width: l.width}
	if status != "" {
		l.putInFooter(&p, status, style, p.width-style.widthOf(status))
		p.width -= style.widthOf(status) + gutter
	}
	if notice := l.Footer.Notice; notice != "" {
		if 4*badge.widthOf(notice) > l.width {
			notice = l.Footer.ShortNotice
		}
		p.width -= badge.widthOf(notice) + 2*gutter
		p.fill(inkAccent, p.width+gutter, l.bottom+4, badge.widthOf(notice)+gutter, 48)
		l.putInFooter(&p, notice, badge, p.width+1.5*gutter)
	}
	return p
}

// pageAndTime returns the status in the footer of a working slide.
func (l *imageLayout) pageAndTime() string {
	page := l.pageLabel
	if l.Page.Of > 0 {
		page = l.frame.T(text.RoomPage, l.Page.Number, l.Page.Of)
	}
	return strings.Join(roomview.NonBlank(page, l.Footer.Time), strings.Repeat(roomview.NoBreak, 4))
}
