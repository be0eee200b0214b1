package typeface

import (
	"encoding/binary"
	"math"
	"sync"

	"codeberg.org/go-fonts/liberation/liberationserifbold"
	"codeberg.org/go-fonts/liberation/liberationserifbolditalic"
	"codeberg.org/go-fonts/liberation/liberationserifitalic"
	"codeberg.org/go-fonts/liberation/liberationserifregular"

	"thuky/meeting/paper/document"
)

// Metrics of Liberation Serif, as fractions of the font size. The line height
// is for single spacing, and is the sum of the ascent, the descent and the line
// gap.
const (
	Ascent     = 0.891
	LineHeight = 1.149
)

// NoGlyph is the width recorded for a character that a face lacks.
const NoGlyph = -1

// A Face is one variant of the font Liberation Serif, such as bold or
// italic, with the width of each of its characters. The font has all Vietnamese
// letters, and the same widths as Times New Roman.
type Face struct {
	Name   string // PostScript name
	TTF    []byte
	Widths [1 << 16]int16 // by character, in thousandths of the font size, or NoGlyph
}

// faces returns the regular, bold, italic and bold italic faces, in that
// order. It parses them once.
var faces = sync.OnceValue(func() [4]*Face {
	return [4]*Face{
		readFace("LiberationSerif", liberationserifregular.TTF),
		readFace("LiberationSerif-Bold", liberationserifbold.TTF),
		readFace("LiberationSerif-Italic", liberationserifitalic.TTF),
		readFace("LiberationSerif-BoldItalic", liberationserifbolditalic.TTF),
	}
})

// FaceFor returns the variant of the main font for the style of r.
func FaceFor(r document.Run) *Face {
	at := 0
	if r.Bold {
		at |= 1
	}
	if r.Italic {
		at |= 2
	}
	return faces()[at]
}

// hasGlyph reports whether f has a glyph for r.
func (f *Face) hasGlyph(r rune) bool {
	return r >= 0 && int(r) < len(f.Widths) && f.Widths[r] != NoGlyph
}

// Width returns the width of s at the given font size, in points.
func (f *Face) Width(s string, size float64) float64 {
	sum := 0
	for _, r := range s {
		if f.hasGlyph(r) {
			sum += int(f.Widths[r])
		}
	}
	return float64(sum) * size / 1000
}

// An sfnt is a TrueType file, or a table in one. It is used only for the
// built-in fonts, so it does not validate offsets.
type sfnt []byte

func (s sfnt) u16(at int) int { return int(binary.BigEndian.Uint16(s[at:])) }
func (s sfnt) u32(at int) int { return int(binary.BigEndian.Uint32(s[at:])) }

// table returns the data from the start of the table with the given four-letter
// tag. It panics if there is no such table.
func (s sfnt) table(name string) sfnt {
	const directory, entry = 12, 16
	for i := range s.u16(4) {
		at := directory + i*entry
		if string(s[at:at+4]) == name {
			return s[s.u32(at+8):]
		}
	}
	panic("the built-in font has no table " + name)
}

// readFace reads the character widths from a TrueType file, and rounds them as
// fpdf does.
func readFace(name string, ttf []byte) *Face {
	f := &Face{Name: name, TTF: ttf}
	for r := range f.Widths {
		f.Widths[r] = NoGlyph
	}
	perEm := float64(sfnt(ttf).table("head").u16(18))
	metrics, metricCount := sfnt(ttf).table("hmtx"), sfnt(ttf).table("hhea").u16(34)
	eachGlyph(sfnt(ttf).table("cmap"), func(r rune, glyph int) {
		advance := metrics.u16(min(glyph, metricCount-1) * 4) // the last entry applies to all later glyphs
		f.Widths[r] = int16(math.Round(float64(advance) * 1000 / perEm))
	})
	return f
}

// eachGlyph calls yield for each character that has a glyph in an OpenType cmap
// table. It reads only format 4, because fpdf supports only the Basic
// Multilingual Plane.
func eachGlyph(cmap sfnt, yield func(r rune, glyph int)) {
	const windows, unicodes = 3, 1
	var t sfnt
	for i := range cmap.u16(2) {
		if at := 4 + i*8; cmap.u16(at) == windows && cmap.u16(at+2) == unicodes {
			t = cmap[cmap.u32(at+4):]
		}
	}
	segments := t.u16(6) // twice the segment count: the size in bytes of each of the four arrays
	for i := 0; i < segments; i += 2 {
		last, first := t.u16(14+i), t.u16(16+segments+i)
		delta, at := t.u16(16+2*segments+i), 16+3*segments+i
		for c := first; c <= last && c < 0xffff; c++ {
			glyph := c
			if offset := t.u16(at); offset != 0 {
				glyph = t.u16(at + offset + 2*(c-first))
				if glyph == 0 {
					continue
				}
			}
			glyph = (glyph + delta) & 0xffff
			if glyph != 0 {
				yield(rune(c), glyph)
			}
		}
	}
}

// TickBoxes lists the characters that are drawn as shapes, because no face has
// glyphs for them.
const TickBoxes = "☐☑☒"
