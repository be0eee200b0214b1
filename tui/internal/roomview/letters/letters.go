// Package letters sets texts in large letters of dots, each half a column wide and half a row high. Their shapes are those of
// Liberation Sans Bold, narrowed, from a table that is made once (see generate): the program holds no font for them.
package letters

//go:generate go run ./generate

import (
	_ "embed" // the table
	"encoding/binary"
	"iter"
	"math/bits"
	"slices"
	"sync"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

//go:embed letters.bin
var table []byte

// Size is one of the sizes in which there are letters.
type Size struct {
	X      int // the height of an x, in dots
	times  int // as large as in the table
	glyphs map[rune]glyph
}

// shape is dots at a place.
type shape struct {
	x, y, width int      // of the first dot, from the baseline downwards
	rows        []uint64 // the lowest bit is the dot at the left
}

// glyph is a letter with the room beside it, in eighths of a dot.
type glyph struct {
	shape
	before, after int
}

// Sizes are all there are, from the smallest up. The largest, for a window that fills a wall, are others doubled.
var Sizes = sync.OnceValue(func() (all []Size) {
	rest := table
	next := func() int {
		v, n := binary.Varint(rest)
		rest = rest[n:]
		return int(v)
	}
	for len(rest) > 0 {
		s := Size{X: next(), times: 1, glyphs: map[rune]glyph{}}
		for range next() {
			r := rune(next()) //nolint:gosec // it was one
			g := glyph{
				before: next(), after: next(), shape: shape{y: next(), width: next(), rows: make([]uint64, next())},
			}
			for i := range g.rows {
				g.rows[i] = uint64(next()) //nolint:gosec // never below zero
			}
			s.glyphs[r] = g
		}
		all = append(all, s)
	}
	for _, s := range all {
		if s.X, s.times = 2*s.X, 2; s.X > all[len(all)-1].X*9/8 {
			all = append(all, s)
		}
	}
	return all
})

// Line is a text that is set. All its measures are dots.
type Line struct {
	Width    int
	Up, Down int // from the baseline
	shapes   []shape
	left     int // of what leans out furthest
	times    int
}

// Set sets a text in one line. It is not ok where a letter has no shape: nothing is ever set with a gap.
func (s Size) Set(text string) (l Line, ok bool) {
	end, reach := 0, 0 // of the last letter, and of its accents
	room, spaced := 0, false
	l.shapes = make([]shape, 0, len(text))
	for base, marks := range spelt(text) {
		if unicode.IsSpace(base) {
			room, spaced = room+5*s.X/s.times, true // a little more than half an x
			continue
		}
		letter, g, ok := s.accented(base, marks)
		if !ok {
			return Line{}, false
		}
		at := 0
		if len(l.shapes) > 0 {
			at = end + max(1, (room+g.before+4)/8)
			if spaced { // an accent that leans over the space leaves some of it
				at = max(at, reach+3)
			}
		}
		for touches(l.shapes, letter, at) {
			at++
		}
		for _, part := range letter {
			part.x += at
			l.shapes, reach = append(l.shapes, part), max(reach, part.x+part.width)
			l.left, l.Up, l.Down = min(l.left, part.x), max(l.Up, -part.y), max(l.Down, part.y+len(part.rows))
		}
		end, room, spaced = at+g.width, g.after, false
	}
	l.times = s.times
	l.Width, l.Up, l.Down = (reach-l.left)*s.times, l.Up*s.times, l.Down*s.times
	return l, true
}

// spelt gives each letter of a text with its accents.
func spelt(text string) iter.Seq2[rune, []rune] {
	return func(yield func(rune, []rune) bool) {
		for runes := []rune(norm.NFD.String(text)); len(runes) > 0; {
			n := 1
			for n < len(runes) && unicode.Is(unicode.Mn, runes[n]) {
				n++
			}
			if !yield(runes[0], runes[1:n]) {
				return
			}
			runes = runes[n:]
		}
	}
}

// touches reports whether a letter at a place would come too near to those before it: a dot stays free, also across a corner.
func touches(before, letter []shape, at int) bool {
	const near = 8 // shapes: two letters with all their accents
	return slices.ContainsFunc(before[max(0, len(before)-near):], func(a shape) bool {
		for _, b := range letter {
			if at+b.x > a.x+a.width {
				continue
			}
			for i, row := range b.rows {
				level := b.y + i - a.y
				for _, other := range a.rows[min(max(0, level-1), len(a.rows)):min(max(0, level+2), len(a.rows))] {
					if row != 0 && other != 0 && at+b.x+bits.TrailingZeros64(row) <= a.x+bits.Len64(other) {
						return true
					}
				}
			}
		}
		return false
	})
}

// Dots gives where each dot stands: right of the line's beginning, and below its baseline.
func (l Line) Dots() iter.Seq2[int, int] {
	return func(yield func(x, y int) bool) {
		for _, s := range l.shapes {
			for i, row := range s.rows {
				for ; row != 0; row &= row - 1 {
					x, y := s.x-l.left+bits.TrailingZeros64(row), s.y+i
					for n := range l.times * l.times {
						if !yield(x*l.times+n%l.times, y*l.times+n/l.times) {
							return
						}
					}
				}
			}
		}
	}
}
