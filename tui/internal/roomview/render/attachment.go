package render

import (
	"context"
	"fmt"
	"image"
	"math"
	"sync"

	tea "charm.land/bubbletea/v2"
	"golang.org/x/image/draw"

	"thuky/meeting"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/roomview/canvas"
	"thuky/tui/internal/widget"
)

// A PageSource draws the page of an attachment that has the given index. It may take seconds.
type PageSource func(ctx context.Context, a meeting.Attachment, page int) (*image.RGBA, error)

// A PageLoader prepares the parts of attachments for one display: the part that is shown, and then the next.
// T is the form in which the display needs a part. Its methods may be called from any goroutine.
type PageLoader[T any] struct {
	Source  PageSource // nil if the display shows only titles
	Prepare func(part image.Image, size image.Point) T

	mu       sync.Mutex
	loads    map[pageOrder]*pageLoad[T]
	shown    pageOrder
	previous pageOrder // the last part that was ready while it was shown
}

// A pageOrder is a part of an attachment, for a display of some size.
type pageOrder struct {
	roomview.PagePart
	size image.Point
}

type pageLoad[T any] struct {
	cancel  context.CancelFunc
	isDone  bool
	wasSeen bool // it was started, or ended, while its part was shown
	value   T
	err     error
}

// Follow notes that the display, which has the given size, shows p. It returns work to run in the background,
// or nil if there is none. Call Follow again after that work, which returns an error only for the part shown.
func (l *PageLoader[T]) Follow(p roomview.Picture, size image.Point) (work func() error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.Source == nil {
		return nil
	}

	shown, next := pageOrder{p.Part, size}, pageOrder{p.NextPart, size}
	if shown != l.shown {
		if last := l.loads[l.shown]; last != nil && last.isDone {
			l.previous, last.wasSeen = l.shown, false
		}
		l.shown = shown
	}
	for order, load := range l.loads {
		isRetried := order == shown && load.err != nil && !load.wasSeen // the file may have been restored
		if isRetried || (order != shown && order != next && order != l.previous) {
			load.cancel()
			delete(l.loads, order)
		}
	}

	for _, order := range []pageOrder{shown, next} {
		switch load := l.loads[order]; {
		case order.IsZero():
		case load == nil:
			return l.start(order)
		case !load.isDone:
			return nil
		}
	}
	return nil
}

// start returns the work that loads a part. The caller must hold l.mu.
func (l *PageLoader[T]) start(order pageOrder) func() error {
	ctx, cancel := context.WithCancel(context.Background())
	load := &pageLoad[T]{cancel: cancel}
	if l.loads == nil {
		l.loads = map[pageOrder]*pageLoad[T]{}
	}
	l.loads[order] = load

	return func() error {
		value, err := l.prepare(ctx, order)
		l.mu.Lock()
		defer l.mu.Unlock()
		load.isDone, load.wasSeen, load.value, load.err = true, order == l.shown, value, err
		if !load.wasSeen || ctx.Err() != nil {
			return nil
		}
		return err
	}
}

// prepare draws a part. It survives a panic, because a browser's parts are drawn inside the main program.
func (l *PageLoader[T]) prepare(ctx context.Context, order pageOrder) (value T, err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("drawing a page: %v", cause)
		}
	}()
	page, err := l.Source(ctx, order.Attachment, order.Page)
	if err != nil {
		return value, err
	}
	return l.Prepare(cropToPart(page, order.PagePart), order.size), nil
}

// Ready returns the given part, if it is the one shown and is ready. While it is being drawn, Ready returns
// the part before it, provided that this is of the same attachment. Otherwise it returns the zero T.
func (l *PageLoader[T]) Ready(part roomview.PagePart) (value T) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if part.IsZero() || part != l.shown.PagePart {
		return value
	}

	if load := l.loads[l.shown]; load != nil && load.isDone {
		return load.value
	}
	if load := l.loads[l.previous]; load != nil && l.previous.Attachment == part.Attachment {
		return load.value
	}
	return value
}

// cropToPart returns the area of a page that a part shows. The parts of a portrait page have the shape of
// a wide screen, unless they must be taller in order to overlap.
func cropToPart(page *image.RGBA, part roomview.PagePart) image.Image {
	if !part.Attachment.File.IsPortrait(part.Page) {
		return page
	}
	w, h := page.Rect.Dx(), page.Rect.Dy()
	height := min(h, max(w*9/16, h*3/8))
	top := (h - height) * part.Step / (roomview.PortraitSteps - 1)
	return page.SubImage(image.Rect(0, top, w, top+height).Add(page.Rect.Min))
}

// fitInto returns the largest area with the proportions of picture, in the middle of a display of the given size.
// A picture that already has about that size keeps it, so that nothing needs scaling.
func fitInto(picture, display image.Point) image.Rectangle {
	scale := min(float64(display.X)/float64(picture.X), float64(display.Y)/float64(picture.Y))
	if scale < 1 || scale > 1.01 {
		scaled := func(n int) int { return max(1, int(math.Floor(float64(n)*scale))) }
		picture = image.Pt(scaled(picture.X), scaled(picture.Y))
	}
	corner := display.Sub(picture).Div(2)
	return image.Rectangle{Min: corner, Max: corner.Add(picture)}
}

// partDrawing returns a slide of the given size that shows only a part of an attachment.
func partDrawing(part image.Image, size image.Point) canvas.Drawing {
	r := fitInto(part.Bounds().Size(), size)
	box := canvas.Box{X: float64(r.Min.X), Y: float64(r.Min.Y), W: float64(r.Dx()), H: float64(r.Dy()), Picture: part}
	return canvas.Drawing{Boxes: []canvas.Box{box}}
}

// scaleForTerminal returns part at the size at which it fits a terminal, or nil if that has no pixels.
func scaleForTerminal(part image.Image, size image.Point) image.Image {
	if size.X <= 0 || size.Y <= 0 {
		return nil
	}
	scaled := image.NewRGBA(image.Rectangle{Max: fitInto(part.Bounds().Size(), size).Size()})
	scaler := draw.ApproxBiLinear
	if scaled.Rect.Dx() < part.Bounds().Dx()*2/3 { // the faster scaler would lose thin lines
		scaler = draw.BiLinear
	}
	scaler.Scale(scaled, scaled.Rect, part, part.Bounds(), draw.Src, nil)
	return scaled
}

// sizeForParts returns the pixels of a grid that a part may cover; see [canvas.SixelHeight].
func sizeForParts(g canvas.Grid) image.Point {
	return g.Bounds().Size().Sub(image.Pt(0, canvas.SixelHeight))
}

// A pageMsg reports that a part of an attachment has been drawn, or why it has not.
type pageMsg struct{ err error }

// LoadPages returns a command that draws any part of an attachment that the slide p needs, or else the next
// part. The slide has the size of f. Call LoadPages after each update.
func (r *Renderer) LoadPages(f widget.Frame, p roomview.Picture) tea.Cmd {
	var size image.Point
	grid := canvas.Grid{Columns: f.W, Rows: f.H, Cell: image.Pt(r.support.CellWidth, r.support.CellHeight)}
	if r.UsesRealType(f) && grid.IsUsable() {
		size = sizeForParts(grid)
	}

	work := r.pages.Follow(p, size)
	if work == nil {
		return nil
	}
	return func() tea.Msg { return pageMsg{work()} }
}
