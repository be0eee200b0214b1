// Package canvas paints text and rectangles as images for a terminal.
//
// A [Drawing] holds shapes at pixel positions, and [Width] measures their text.
// [Setting.Wrap] breaks a paragraph into lines.
// A [Painter] paints a Drawing and cuts it into tiles. Bubble Tea sends only the
// tiles that change, so the cost of a frame follows the size of the change.
// [Drawing.SVG] gives the same shapes to a browser.
//
// The package imports no other package of this module.
//
// Its tests are in tui/internal/roomview/render/canvas_*_test.go and
// tui/internal/roomview/render/image_test.go.
package canvas

import (
	"image"
	"image/color"
	"slices"
)

// An Ink is an index into [Palette.Inks].
type Ink uint8

// A Palette holds the colours of a Drawing.
type Palette struct {
	Paper color.RGBA // the colour of the cells under the tiles
	Inks  []Blend    // at most 63
}

// A Blend is the colour of an ink, and the colour on which its text is written.
// The edges of letters are mixed from the two.
type Blend struct{ Front, Back color.RGBA }

// A Text is one line of text that starts at X and has its baseline at Y.
type Text struct {
	Text   string
	X, Y   float64
	Size   float64 // of an em, in pixels
	Weight Weight
	Ink    Ink
	IsLive bool // its digits change often, and so get small tiles
}

// A Box is a rectangle that is filled with its Picture, or else with its Ink.
type Box struct {
	X, Y, W, H float64
	Ink        Ink
	Picture    image.Image // cropped to the proportions of the box
	Rays       int         // if not 0, the ink fills only this many rays from the middle of the bottom edge

	// Reach is the width to which the box may grow, or 0 if it stays as it is. That area
	// gets small tiles, so that a change sends few pixels.
	Reach float64
}

// bounds returns the pixels that b covers. Boxes of equal height cover equally
// many rows of pixels, wherever they are.
func (b Box) bounds() image.Rectangle {
	top := round(b.Y)
	return image.Rect(round(b.X), top, round(b.X+b.W), top+max(1, round(b.H)))
}

func round(x float64) int { return int(x + .5) }

// A Veil is a translucent box that darkens a background picture behind text.
type Veil struct {
	Box
	Opacity float64 // from 0 to 1
}

// A Drawing is a group of shapes. Its texts are painted over its boxes. The zero
// value is empty.
type Drawing struct {
	Boxes []Box
	Texts []Text

	// Background is a picture behind all shapes, if its Picture is not nil. Add ignores it.
	Background Box
	Veils      []Veil // over the Background; Add ignores them too
}

// Add adds the shapes of other to d, moved right by x and down by y.
func (d *Drawing) Add(other Drawing, x, y float64) {
	for _, b := range other.Boxes {
		b.X, b.Y = b.X+x, b.Y+y
		d.Boxes = append(d.Boxes, b)
	}
	for _, t := range other.Texts {
		t.X, t.Y = t.X+x, t.Y+y
		d.Texts = append(d.Texts, t)
	}
}

// Scale multiplies every position and size in d by k.
func (d *Drawing) Scale(k float64) {
	scale := func(b *Box) { b.X, b.Y, b.W, b.H, b.Reach = b.X*k, b.Y*k, b.W*k, b.H*k, b.Reach*k }
	scale(&d.Background)
	for i := range d.Boxes {
		scale(&d.Boxes[i])
	}
	for i := range d.Veils {
		scale(&d.Veils[i].Box)
	}
	for i := range d.Texts {
		t := &d.Texts[i]
		t.X, t.Y, t.Size = t.X*k, t.Y*k, t.Size*k
	}
}

// DeleteTextsBelow removes the texts whose letters may reach below y.
func (d *Drawing) DeleteTextsBelow(y float64) {
	const descent = .25 // in ems
	d.Texts = slices.DeleteFunc(d.Texts, func(t Text) bool { return t.Y+t.Size*descent > y })
}
