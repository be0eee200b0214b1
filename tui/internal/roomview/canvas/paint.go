package canvas

import (
	"image"
	"image/color"

	"golang.org/x/image/draw"
)

// shades is the number of strengths of each ink. More would give smoother edges,
// but every colour makes a sixel image longer.
const shades = 4

// A Painter paints drawings. It remembers the letters and the picture that it
// has scaled. The zero value is ready for use.
type Painter struct {
	sheet  image.Paletted // index 0 is transparent
	stamps map[stampKey]*image.Alpha

	original image.Image // the last picture of a box
	scaled   *image.RGBA // original at the size and position of its box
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
		area := b.bounds().Intersect(bounds)
		for y := area.Min.Y; y < area.Max.Y; y++ {
			row := p.row(area, y)
			for x := range row {
				row[x] = b.Ink.shade(shades)
			}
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

// picture returns the picture of b, scaled to cover the pixels of b.
func (p *Painter) picture(b Box) *image.RGBA {
	if p.original != b.Picture || p.scaled.Rect != b.bounds() {
		p.original, p.scaled = b.Picture, image.NewRGBA(b.bounds())
		draw.BiLinear.Scale(p.scaled, p.scaled.Rect, b.Picture, b.Picture.Bounds(), draw.Src, nil)
	}
	return p.scaled
}
