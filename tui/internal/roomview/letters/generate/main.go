// Command generate draws the table of package letters from a font: go generate ./tui/internal/roomview/letters.
package main

import (
	"encoding/binary"
	"image"
	"log"
	"math"
	"math/bits"
	"os"
	"slices"
	"unicode"

	"codeberg.org/go-fonts/liberation/liberationsansbold"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"
	"golang.org/x/image/vector"
)

// letters are what Vietnamese and the Latin alphabets of Europe are written with, but for accents.
var letters = []rune("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789ĐđƠơƯưıßæÆøØœŒłŁðÐþÞ" +
	".,:;-–—'‘’\"“”()[]/&!?%+=·…£$€#*✓@½§°")

const (
	narrow = 0.72 // of the font's own width: names are long
	inked  = 0.47 // of a dot that is covered: from here on it is set
	margin = 4    // dots around a letter, for what leans out of its own room
)

// outline is a letter in the font's units, y upwards.
type outline struct {
	segments     []sfnt.Segment
	advance, top float64
}

// The table is a row of varints: for each size its x-height and the number of letters, and for each letter what glyph returns.
func main() {
	font, err := sfnt.Parse(liberationsansbold.TTF)
	if err != nil {
		log.Fatal(err)
	}
	xHeight, capital := load(font, 'x').top, load(font, 'H').top
	var table []byte
	put := func(numbers ...int) {
		for _, n := range numbers {
			table = binary.AppendVarint(table, int64(n))
		}
	}
	for _, x := range []float64{5, 6, 7, 8, 9, 10, 12, 14, 18} { // an e needs five dots
		put(int(x), len(letters))
		tall := math.Round(capital * x / xHeight)
		for _, r := range letters {
			o := load(font, r)
			put(glyph(r, o, x/xHeight, int(tall), func(y float64) float64 { // baseline, x-height and capitals lie on the dots' edges
				switch {
				case y > 0 && o.top > 1.1*xHeight && !unicode.IsLower(r):
					return y * tall / capital
				case y <= xHeight:
					return y * x / xHeight
				}
				return x + (y-xHeight)*(tall-x)/(max(o.top, capital)-xHeight)
			})...)
		}
	}
	if err := os.WriteFile("letters.bin", table, 0o644); err != nil { //nolint:gosec // a part of the source
		log.Fatal(err)
	}
}

func load(font *sfnt.Font, r rune) (o outline) {
	if r == '✓' { // which the font lacks
		for i, p := range [][2]int{{100, 560}, {330, 760}, {600, 420}, {1300, 1400}, {1560, 1220}, {610, 0}} {
			o.segments = append(o.segments,
				sfnt.Segment{Op: sfnt.SegmentOp(min(i, 1)), Args: [3]fixed.Point26_6{fixed.P(p[0], p[1])}})
		}
		return outline{o.segments, 1660, 1400}
	}
	var b sfnt.Buffer
	em := fixed.I(int(font.UnitsPerEm()))
	i, err := font.GlyphIndex(&b, r)
	if err != nil || i == 0 {
		log.Fatalf("the font has no %q: %v", r, err)
	}
	advance, _ := font.GlyphAdvance(&b, i, em, 0) // of a letter that is there
	o.segments, _ = font.LoadGlyph(&b, i, em, nil)
	for _, s := range o.segments {
		for _, p := range s.Args {
			o.top = max(o.top, float64(-p.Y)/64)
		}
	}
	for i := range o.segments {
		for a := range o.segments[i].Args {
			o.segments[i].Args[a].Y *= -1
		}
	}
	o.advance = float64(advance) / 64
	return o
}

// glyph tries a letter at seven widths and eight offsets, and keeps the one that leaves the fewest dots half covered. It gives the letter,
// the room before and after it in eighths of a dot, where its first row stands, its width, its height, and its rows.
func glyph(r rune, o outline, scale float64, tall int, height func(float64) float64) (best []int) {
	least, up := math.Inf(1), tall+margin
	for step := -3.0; step <= 3; step++ {
		wide := scale * 2 * narrow * (1 + 0.02*step) // a dot is twice as high as wide
		for offset := 0.0; offset < 1; offset += 0.125 {
			rows, blur := cover(o, 2*up, func(p fixed.Point26_6) (x, y float32) {
				return float32(float64(p.X)/64*wide + offset + margin), float32(float64(up) - height(float64(p.Y)/64))
			})
			if (r == '!' || r == '?') && tall < 10 { // too low for the gap over its point
				rows[up-2] = 0
			}
			if r == '9' && tall < 8 { // its tail would close it to an 8
				for _, y := range []int{up - 3, up - 2} {
					rows[y] &= 0b11 << (bits.Len64(rows[y]) - 2)
				}
			}
			if blur += 0.05 * math.Abs(step); blur >= least {
				continue
			}
			var all uint64
			for _, row := range rows {
				all |= row
			}
			left, right, top := bits.TrailingZeros64(all), bits.Len64(all), slices.IndexFunc(rows,
				func(row uint64) bool { return row != 0 })
			for rows = rows[top:]; rows[len(rows)-1] == 0; {
				rows = rows[:len(rows)-1]
			}
			before, after := float64(left-margin)-offset, o.advance*wide-float64(right-margin)+offset
			least, best = blur, []int{
				int(r), int(math.Round(8 * before)), int(math.Round(8 * after)), top - up, right - left, len(rows),
			}
			for _, row := range rows {
				best = append(best, int(row>>left)) //nolint:gosec // no letter is 63 dots wide
			}
		}
	}
	return best
}

// cover draws a letter, and says how much of its dots is neither full nor empty.
func cover(o outline, height int, at func(fixed.Point26_6) (x, y float32)) (rows []uint64, blur float64) {
	const width = 63
	v := vector.NewRasterizer(width, height)
	for _, s := range o.segments {
		x0, y0 := at(s.Args[0])
		x1, y1 := at(s.Args[1])
		switch s.Op {
		case sfnt.SegmentOpMoveTo:
			v.ClosePath()
			v.MoveTo(x0, y0)
		case sfnt.SegmentOpLineTo:
			v.LineTo(x0, y0)
		default: // TrueType has no other curves
			v.QuadTo(x0, y0, x1, y1)
		}
	}
	v.ClosePath()
	mask := image.NewAlpha(v.Bounds())
	v.Draw(mask, mask.Rect, image.Opaque, image.Point{})
	rows = make([]uint64, height)
	for i, alpha := range mask.Pix {
		covered := float64(alpha) / 255
		if blur += min(covered, 1-covered); covered >= inked {
			rows[i/width] |= 1 << (i % width)
		}
	}
	return rows, blur
}
