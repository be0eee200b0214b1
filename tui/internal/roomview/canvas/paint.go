package canvas

import (
	"image"
	"image/color"
	"math"

	"golang.org/x/image/draw"
)

// shades is the number of strengths of each ink. More would give smoother edges,
// but every colour makes a sixel image longer.
const shades = 4

// A Painter paints drawings. It remembers the letters and the pictures that it
// has scaled. The zero value is ready for use.
type Painter struct {
	sheet   image.Paletted // index 0 is transparent
	stamps  map[stampKey]*image.Alpha
	scaled  map[Box]*image.RGBA
	images  map[string]image.Image // the tiles of the last drawing, by key
	scratch []uint8
}

// colours returns a transparent colour, followed by the shades of each ink.
func (p Palette) colours() color.Palette {
	all := color.Palette{color.RGBA{}}
	for _, ink := range p.Inks {
		for n := 1; n <= shades; n++ {
			mix := func(back, front uint8) uint8 {
				return uint8((int(back)*(shades-n) + int(front)*n) / shades) //nolint:gosec // between the two
			}
			back, front := ink.Back, ink.Front
			all = append(all, color.RGBA{mix(back.R, front.R), mix(back.G, front.G), mix(back.B, front.B), 0xff})
		}
	}
	return all
}

// coloursOverPicture is like colours, but the shades that are mixed with the paper are
// translucent instead.
func (p Palette) coloursOverPicture() color.Palette {
	all := p.colours()
	for i, ink := range p.Inks {
		for n := uint8(1); n < shades && ink.Back == p.Paper; n++ {
			all[i*shades+int(n)] = color.NRGBA{ink.Front.R, ink.Front.G, ink.Front.B, 0xff / shades * n}
		}
	}
	return all
}

// shade returns the index in [Palette.colours] of the nth shade of the ink.
func (i Ink) shade(n uint8) uint8 { return uint8(i)*shades + n }

// paint paints d on an empty sheet with the given bounds.
func (p *Painter) paint(d Drawing, palette Palette, bounds image.Rectangle) {
	if p.sheet.Rect != bounds {
		p.sheet = *image.NewPaletted(bounds, nil)
	}
	clear(p.sheet.Pix)
	p.sheet.Palette = palette.colours()
	for _, b := range d.Boxes {
		switch {
		case b.Rays > 0:
			p.fillRays(b)
		case b.Picture == nil:
			p.fill(b.bounds(), b.Ink)
		}
	}
	for _, t := range d.Texts {
		x := t.X
		for _, r := range t.Text {
			p.press(p.stamp(stampKey{r, t.Weight, t.Size}), image.Pt(round(x), round(t.Y)), t.Ink)
			x += glyphFor(r, t.Weight).advance * t.Size
		}
	}
}

func (p *Painter) fill(area image.Rectangle, ink Ink) {
	area = area.Intersect(p.sheet.Rect)
	if area.Empty() {
		return
	}
	first := p.row(area, area.Min.Y)
	for x := range first {
		first[x] = ink.shade(shades)
	}
	for y := area.Min.Y + 1; y < area.Max.Y; y++ {
		copy(p.row(area, y), first)
	}
}

// fillRays paints the rays of b, with gaps of the same angle between them.
func (p *Painter) fillRays(b Box) {
	area, angle := b.bounds(), math.Pi/float64(2*b.Rays+1)
	for ray := range b.Rays {
		from, to := 1/math.Tan(angle*float64(2*ray+1)), 1/math.Tan(angle*float64(2*ray+2))
		for y := area.Min.Y; y < area.Max.Y; y++ {
			middle, rise := b.X+b.W/2, float64(area.Max.Y-y)
			p.fill(image.Rect(round(middle+rise*from), y, round(middle+rise*to), y+1).Intersect(area), b.Ink)
		}
	}
}

// row returns the pixels of the sheet's row y that lie within area.
func (p *Painter) row(area image.Rectangle, y int) []uint8 {
	return p.sheet.Pix[p.sheet.PixOffset(area.Min.X, y):][:area.Dx()]
}

// stamp is like newStamp, but remembers its results.
func (p *Painter) stamp(k stampKey) *image.Alpha {
	const maxStamps = 1000 // the letters of several slides
	if stamp, ok := p.stamps[k]; ok {
		return stamp
	}
	if p.stamps == nil || len(p.stamps) == maxStamps {
		p.stamps = map[stampKey]*image.Alpha{}
	}
	p.stamps[k] = newStamp(k)
	return p.stamps[k]
}

// press paints stamp on the sheet, with its origin at the given point.
func (p *Painter) press(stamp *image.Alpha, origin image.Point, ink Ink) {
	area := stamp.Rect.Add(origin).Intersect(p.sheet.Rect)
	for y := area.Min.Y; y < area.Max.Y; y++ {
		row, from := p.row(area, y), stamp.Pix[stamp.PixOffset(area.Min.X-origin.X, y-origin.Y):]
		for x := range row {
			if from[x] > 0 {
				row[x] = ink.shade(from[x])
			}
		}
	}
}

// picture returns the middle of the picture of b, scaled to cover the pixels of b.
func (p *Painter) picture(b Box) *image.RGBA {
	const maxScaled = 8 // the background and the logo, in a few sizes
	if scaled, ok := p.scaled[b]; ok {
		return scaled
	}
	if p.scaled == nil || len(p.scaled) == maxScaled {
		p.scaled = map[Box]*image.RGBA{}
	}
	whole := b.Picture.Bounds()
	if fitted, ok := b.Picture.(*image.RGBA); ok && whole.Size() == b.bounds().Size() { // it was scaled in advance
		return &image.RGBA{Pix: fitted.Pix, Stride: fitted.Stride, Rect: b.bounds()}
	}
	w, h := float64(whole.Dx()), float64(whole.Dy())
	scale := max(b.W/w, b.H/h)
	margin := image.Pt(int((w-b.W/scale)/2), int((h-b.H/scale)/2))
	middle := image.Rectangle{Min: whole.Min.Add(margin), Max: whole.Max.Sub(margin)}
	p.scaled[b] = image.NewRGBA(b.bounds())
	draw.BiLinear.Scale(p.scaled[b], b.bounds(), b.Picture, middle, draw.Src, nil)
	return p.scaled[b]
}
