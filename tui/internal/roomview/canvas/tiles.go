package canvas

import (
	"bytes"
	"fmt"
	"hash/maphash"
	"image"
	"image/color"
	"image/draw"
	"slices"
	"strconv"

	tea "charm.land/bubbletea/v2"
)

// A Grid describes the cells that a Drawing covers.
type Grid struct {
	Columns, Rows int
	Cell          image.Point // the size of a cell in pixels
	// FewTiles is true if the terminal keeps only about ten images, as tmux does.
	// A tile is then as wide as the grid.
	FewTiles bool
}

// SixelHeight is the height in pixels of a stripe of a sixel image. The format leaves it to the
// terminal how to draw an incomplete stripe, so tiles keep their ink out of one. A Drawing must
// therefore leave its last SixelHeight-1 rows of pixels empty.
const SixelHeight = 6

// Bounds returns the pixels of g.
func (g Grid) Bounds() image.Rectangle { return image.Rect(0, 0, g.Columns*g.Cell.X, g.Rows*g.Cell.Y) }

// IsUsable reports whether g has some pixels, and no more than a large screen. A
// terminal may report any size for its cells.
func (g Grid) IsUsable() bool {
	const maxSide, maxPixels = 8192, 16 << 20
	w, h := float64(g.Columns)*float64(g.Cell.X), float64(g.Rows)*float64(g.Cell.Y)
	return min(g.Columns, g.Rows, g.Cell.X, g.Cell.Y) > 0 && max(w, h) <= maxSide && w*h <= maxPixels
}

// tileSize returns the size in pixels of a tile before it is trimmed. Its height
// is a whole number of cells and of sixel stripes.
func (g Grid) tileSize() image.Point {
	const maxFewTiles = 9
	columns, rows := 6, 2
	if g.FewTiles {
		columns, rows = g.Columns, ceilDiv(g.Rows, maxFewTiles)
	}
	for rows*g.Cell.Y%SixelHeight != 0 {
		rows++
	}
	return image.Pt(columns*g.Cell.X, rows*g.Cell.Y)
}

// cellsAround returns the pixels of the fewest cells of tile that show all of
// the area inked, even without an incomplete stripe.
func (g Grid) cellsAround(inked, tile image.Rectangle) image.Rectangle {
	cells := image.Rect(
		inked.Min.X/g.Cell.X*g.Cell.X, inked.Min.Y/g.Cell.Y*g.Cell.Y,
		ceilDiv(inked.Max.X, g.Cell.X)*g.Cell.X, ceilDiv(inked.Max.Y, g.Cell.Y)*g.Cell.Y)
	for cells.Max.Y-cells.Dy()%SixelHeight < inked.Max.Y && cells.Dy() < tile.Dy() {
		if cells.Max.Y < tile.Max.Y {
			cells.Max.Y += g.Cell.Y
		} else {
			cells.Min.Y -= g.Cell.Y
		}
	}
	return cells
}

func ceilDiv(a, b int) int { return (a + b - 1) / b }

// Tiles paints d and returns it as images that do not overlap, from top to bottom.
// They cover only the inked cells of g. Images that look alike have the same Key.
// [Drawing.CanPaint] and [Grid.IsUsable] must be true.
func (p *Painter) Tiles(d Drawing, palette Palette, g Grid) (tiles []tea.Image) {
	p.paint(d, palette, g.Bounds())
	colours := maphash.String(tileSeed, fmt.Sprint(palette))
	pictures := slices.DeleteFunc(append([]Box{d.Background}, d.Boxes...), func(b Box) bool { return b.Picture == nil })

	images := make(map[string]image.Image, len(p.images))
	for _, tile := range p.divide(g, d) {
		var pictured image.Rectangle
		for _, b := range pictures {
			pictured = pictured.Union(b.bounds().Intersect(tile))
		}
		inked := p.inkedArea(tile).Union(pictured)
		if inked.Empty() {
			continue
		}

		area := g.cellsAround(inked, tile)
		part := p.cut(area)
		key := tileKey(colours, area.Dx(), part.Pix)
		img := p.images[key]
		if !pictured.Empty() {
			full := p.withPictures(&part, d, palette)
			img, key = full, tileKey(colours, area.Dx(), full.Pix)
		} else if img == nil {
			part.Pix = slices.Clone(part.Pix)
			img = new(part)
		}

		images[key] = img
		tiles = append(tiles, tea.Image{
			Image: img, Key: key, Fit: tea.FitStretch,
			X: area.Min.X / g.Cell.X, Y: area.Min.Y / g.Cell.Y,
			Width: area.Dx() / g.Cell.X, Height: area.Dy() / g.Cell.Y,
		})
	}

	p.images = images
	return tiles
}

// inkedArea returns the smallest rectangle that holds the ink within tile.
func (p *Painter) inkedArea(tile image.Rectangle) image.Rectangle {
	const transparent = "\x00"
	isBlank := func(y int) bool { return bytes.Count(p.row(tile, y), []byte(transparent)) == tile.Dx() }
	for tile.Dy() > 0 && isBlank(tile.Min.Y) {
		tile.Min.Y++
	}
	for tile.Dy() > 0 && isBlank(tile.Max.Y-1) {
		tile.Max.Y--
	}
	left, right := tile.Dx(), 0
	for y := tile.Min.Y; y < tile.Max.Y && right-left < tile.Dx(); y++ {
		row := p.row(tile, y)
		left -= len(bytes.TrimLeft(row[:left], transparent))
		right += len(bytes.TrimRight(row[right:], transparent))
	}
	return image.Rect(tile.Min.X+left, tile.Min.Y, tile.Min.X+right, tile.Max.Y)
}

// cut returns a copy of an area of the sheet. Its pixels are valid until the next call.
func (p *Painter) cut(area image.Rectangle) image.Paletted {
	p.scratch = p.scratch[:0]
	for y := area.Min.Y; y < area.Max.Y; y++ {
		p.scratch = append(p.scratch, p.row(area, y)...)
	}
	return image.Paletted{Pix: p.scratch, Stride: area.Dx(), Rect: area, Palette: p.sheet.Palette}
}

// withPictures returns a part of the sheet between the background of d and its other
// pictures. The result is opaque, because reducing its colours could mix up
// transparent and dark pixels.
func (p *Painter) withPictures(part *image.Paletted, d Drawing, palette Palette) *image.RGBA {
	full, inks := image.NewRGBA(part.Rect), *part
	add := func(layer image.Image) { draw.Draw(full, full.Rect, layer, full.Rect.Min, draw.Over) }
	add(image.NewUniform(palette.Paper))
	if d.Background.Picture != nil {
		add(p.picture(d.Background))
		for _, v := range d.Veils {
			c := palette.Inks[v.Ink].Front
			tint := image.NewUniform(color.NRGBA{c.R, c.G, c.B, uint8(v.Opacity * 0xff)})
			draw.Draw(full, v.bounds(), tint, image.Point{}, draw.Over)
		}
		inks.Palette = palette.coloursOverPicture()
	}
	if bytes.Count(inks.Pix, []byte{0}) < len(inks.Pix) { // blending is slow, and a page of an attachment has no ink
		add(&inks)
	}
	for _, b := range d.Boxes {
		if b.Picture == nil {
			continue
		}
		picture, _ := p.picture(b).SubImage(full.Rect).(*image.RGBA) // it is always of that type
		if picture.Opaque() {
			draw.Draw(full, picture.Rect, picture, picture.Rect.Min, draw.Src)
		} else {
			add(picture)
		}
	}
	return full
}

var tileSeed = maphash.MakeSeed()

// tileKey returns a text that identifies the appearance of a tile.
func tileKey(colours uint64, width int, pixels []uint8) string {
	return strconv.FormatUint(colours^maphash.Bytes(tileSeed, pixels), 16) + " " + strconv.Itoa(width)
}
