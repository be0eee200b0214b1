package canvas

import (
	"cmp"
	"image"
	"slices"
	"unicode"
)

// A divider cuts a painted sheet into tiles. Encoding a changed tile costs time for each
// pixel, and every tile costs time in each frame. Tiles are therefore small only where
// the drawing changes often.
type divider struct {
	*Painter
	Grid
	live     []image.Rectangle // the digits of live texts, and the reach of growing boxes
	moving   []image.Rectangle // those digits, and the present ends of those boxes
	filled   []image.Rectangle // the present areas of those boxes
	pictures []image.Rectangle // these are not on the sheet
	tiles    []image.Rectangle
}

// divide returns the untrimmed tiles of d, which must be painted, from top to bottom.
func (p *Painter) divide(g Grid, d Drawing) []image.Rectangle {
	v := divider{Painter: p, Grid: g}
	if !g.FewTiles && d.Background.Picture == nil {
		v.findAreas(d)
	}
	for _, strip := range splitAcross(g.Bounds(), g.tileSize().X) {
		v.addStrip(strip)
	}
	slices.SortFunc(v.tiles, func(a, b image.Rectangle) int { return cmp.Or(a.Min.Y-b.Min.Y, a.Min.X-b.Min.X) })
	return v.tiles
}

// findAreas notes the areas of d that affect its tiles.
func (v *divider) findAreas(d Drawing) {
	const digitHeight = .72 // in ems
	for _, b := range d.Boxes {
		if b.Picture != nil {
			v.pictures = append(v.pictures, b.bounds())
		} else if b.Reach > 0 {
			v.live = append(v.live, Box{X: b.X, Y: b.Y, W: b.Reach, H: b.H}.bounds())
			v.filled = append(v.filled, b.bounds())
			v.moving = append(v.moving, Box{X: b.X + b.W, Y: b.Y, W: 1, H: b.H}.bounds())
		}
	}
	for _, t := range d.Texts {
		if !t.IsLive {
			continue
		}
		letter := Box{X: t.X, Y: t.Y - t.Size*digitHeight, H: t.Size*digitHeight + 1}
		for _, r := range t.Text {
			letter.X, letter.W = letter.X+letter.W, glyphFor(r, t.Weight).advance*t.Size
			if unicode.IsDigit(r) {
				v.live, v.moving = append(v.live, letter.bounds()), append(v.moving, letter.bounds())
			}
		}
	}
}

// addStrip adds the tiles of a strip that is as wide as a tile and as tall as the sheet.
func (v *divider) addStrip(strip image.Rectangle) {
	var live image.Rectangle
	for _, area := range v.live {
		live = live.Union(area.Intersect(strip))
	}
	if live.Empty() {
		v.addStill(strip)
		return
	}
	w, h := v.Cell.X, v.tileSize().Y
	live = image.Rect(live.Min.X/w*w, live.Min.Y/h*h, ceilDiv(live.Max.X, w)*w, ceilDiv(live.Max.Y, h)*h)
	live = live.Intersect(strip)
	v.addLive(live)
	v.addStill(image.Rect(strip.Min.X, strip.Min.Y, strip.Max.X, live.Min.Y)) // above
	v.addStill(image.Rect(strip.Min.X, live.Max.Y, strip.Max.X, strip.Max.Y)) // below
	v.addStill(image.Rect(strip.Min.X, live.Min.Y, live.Min.X, live.Max.Y))   // left
	v.addStill(image.Rect(live.Max.X, live.Min.Y, strip.Max.X, live.Max.Y))   // right
}

// addStill adds area as tiles of the full height.
func (v *divider) addStill(area image.Rectangle) {
	for height := v.tileSize().Y; !area.Empty(); area.Min.Y += height {
		v.tiles = append(v.tiles, image.Rect(area.Min.X, area.Min.Y, area.Max.X, min(area.Max.Y, area.Min.Y+height)))
	}
}

// addLive adds area as the lowest tiles that lose no ink.
func (v *divider) addLive(area image.Rectangle) {
	count := area.Dy() / v.Cell.Y
	rows := func(from, to int) image.Rectangle {
		return image.Rect(area.Min.X, area.Min.Y+from*v.Cell.Y, area.Max.X, area.Min.Y+to*v.Cell.Y)
	}
	ends := make([]int, count) // of the tile that starts in each row; 0 if the rest cannot be tiled from there
	for from := count - 1; from >= 0; from-- {
		for to := from + 1; to <= count && ends[from] == 0; to++ {
			if (to == count || ends[to] > 0) && v.losesNoInk(rows(from, to)) {
				ends[from] = to
			}
		}
	}
	for from := 0; from < count; from = ends[from] {
		v.addColumns(rows(from, ends[from]))
	}
}

// addColumns adds a live tile, in narrow columns if a digit or a box has reached it. The
// columns of a box mostly look alike, and so are encoded once.
func (v *divider) addColumns(tile image.Rectangle) {
	width := tile.Dx()
	if slices.ContainsFunc(v.moving, tile.Overlaps) {
		width = v.Cell.X
	} else if slices.ContainsFunc(v.filled, tile.Overlaps) {
		width = 2 * v.Cell.X
	}
	v.tiles = append(v.tiles, splitAcross(tile, width)...)
}

// losesNoInk reports whether the incomplete stripe at the bottom of tile is empty, and will
// stay so. That is always true at the bottom of the sheet; see [SixelHeight].
func (v *divider) losesNoInk(tile image.Rectangle) bool {
	lost := tile
	lost.Min.Y = tile.Max.Y - tile.Dy()%SixelHeight
	isReserved := slices.ContainsFunc(v.live, lost.Overlaps) || slices.ContainsFunc(v.pictures, lost.Overlaps)
	return lost.Empty() || tile.Max.Y == v.Bounds().Max.Y || (!isReserved && v.inkedArea(lost).Empty())
}

// splitAcross splits area from left to right into parts of at most the given width.
func splitAcross(area image.Rectangle, width int) (parts []image.Rectangle) {
	for x := area.Min.X; x < area.Max.X; x += width {
		parts = append(parts, image.Rect(x, area.Min.Y, min(area.Max.X, x+width), area.Max.Y))
	}
	return parts
}
