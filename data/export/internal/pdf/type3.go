package pdf

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"unicode/utf16"

	"github.com/go-text/typesetting/font"
	"github.com/go-text/typesetting/font/opentype"

	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper/document"
)

// Fallback glyphs are embedded as Type 3 fonts, in which each glyph is a small
// drawing (ISO 32000-1, 9.6.5). Unlike the fonts of fpdf, these take outlines
// from any font format, and map a glyph to any text for searching and copying.
// fpdf cannot write them, so they are added to its finished file.

// Each font has type3Codes glyphs, numbered from type3FirstCode. Lower codes
// are not shown, because readers treat some of them as spaces or letters.
const type3FirstCode, type3Codes = 128, 128

// A styledGlyph is a glyph from a fallback font, with flags that say whether to
// draw it bold or italic to match the surrounding text.
type styledGlyph struct {
	*typeface.ClusterGlyph
	bold, italic bool
}

// type3Fonts collects the fallback glyphs that one PDF uses.
type type3Fonts struct {
	glyphs []styledGlyph // in order of first use
	index  map[styledGlyph]int
}

// drawFallbackGlyph draws a glyph from a fallback font. It makes the glyph bold
// or italic if the given face of the main font is.
func (s *canvas) drawFallbackGlyph(glyph *typeface.ClusterGlyph, face *typeface.Face, x, baseline, size float64) {
	both := face == typeface.FaceFor(document.Run{Bold: true, Italic: true})
	styled := styledGlyph{
		ClusterGlyph: glyph,
		bold:         both || face == typeface.FaceFor(document.Run{Bold: true}),
		italic:       both || face == typeface.FaceFor(document.Run{Italic: true}),
	}
	n := s.type3.add(styled)
	_, pageHeight := s.GetPageSize()
	// The operators q and Q save and restore the graphics state, so the font
	// that fpdf believes to be current stays selected.
	s.RawWriteStr(fmt.Sprintf("q BT /T%d %.2f Tf %.2f %.2f Td <%02X> Tj ET Q",
		n/type3Codes, size, x, pageHeight-baseline, type3FirstCode+n%type3Codes))
}

// add adds a glyph to the collection unless it is already there, and returns
// its index.
func (t *type3Fonts) add(glyph styledGlyph) int {
	n, known := t.index[glyph]
	if !known {
		if t.index == nil {
			t.index = map[styledGlyph]int{}
		}
		n = len(t.glyphs)
		t.glyphs, t.index[glyph] = append(t.glyphs, glyph), n
	}
	return n
}

// embedIn adds the collected fallback glyphs, as fonts, to f.
func (t *type3Fonts) embedIn(f *objectList) error {
	var fontList strings.Builder
	for i, glyphs := range slices.Collect(slices.Chunk(t.glyphs, type3Codes)) {
		fmt.Fprintf(&fontList, "/T%d %d 0 R\n", i, f.addType3Font(glyphs))
	}
	return f.insertAfter(resourcesObject, "/Font <<\n", fontList.String())
}

// addType3Font appends a font of at most type3Codes glyphs and returns its object number.
func (f *objectList) addType3Font(glyphs []styledGlyph) int {
	// Poppler derives the size of Type 3 text from the width of a glyph named m.
	// Without this blank one, it takes wide glyphs for large text, and loses
	// spaces and the order of words when text is copied.
	names, widths := []byte("/m"), []byte("600 ")
	procedures := fmt.Appendf(nil, "/m %d 0 R\n", f.addStream([]byte("600 0 0 0 0 0 d1")))
	var bounds glyphBounds
	var toUnicode []byte
	for i, glyph := range glyphs {
		procedure, box := glyph.drawingProcedure()
		bounds = bounds.union(box)
		names = fmt.Appendf(names, "/g%d", i)
		procedures = fmt.Appendf(procedures, "/g%d %d 0 R\n", i, f.addStream(procedure))
		widths = fmt.Appendf(widths, "%d ", glyph.Width)
		toUnicode = fmt.Appendf(toUnicode, "1 beginbfchar <%02X> <", type3FirstCode+i)
		for _, unit := range utf16.Encode([]rune(glyph.Text)) {
			toUnicode = fmt.Appendf(toUnicode, "%04X", unit)
		}
		toUnicode = append(toUnicode, "> endbfchar\n"...)
	}
	return f.addObject("<</Type /Font /Subtype /Type3 /FontBBox [%s] /FontMatrix [0.001 0 0 0.001 0 0]\n"+
		"/Resources <<>> /FirstChar %d /LastChar %d /Widths [%s] /ToUnicode %d 0 R\n"+
		"/Encoding <</Type /Encoding /Differences [%d %s]>>\n/CharProcs <<%s>>\n>>",
		bounds, type3FirstCode-1, type3FirstCode+len(glyphs)-1, widths, f.addStream(unicodeMap("<00> <FF>", toUnicode)),
		type3FirstCode-1, names, procedures)
}

// Fallback fonts have one face. A stroke around the outline makes it bold, and
// a slant makes it italic.
const (
	boldStroke  = 24 // in typeface.GlyphUnits
	italicSlant = 0.2
)

// transformPoint converts a point of the glyph's outline to the position at
// which it is drawn, which is slanted if g is italic.
func (g styledGlyph) transformPoint(p font.SegmentPoint) (x, y int) {
	if g.italic {
		p.X += italicSlant * p.Y
	}
	return int(math.Round(float64(p.X))), int(math.Round(float64(p.Y)))
}

// glyphBounds is the bounding box of one or more glyphs. It always includes the
// point (0, 0).
type glyphBounds struct{ left, bottom, right, top int }

func (b glyphBounds) union(c glyphBounds) glyphBounds {
	return glyphBounds{min(b.left, c.left), min(b.bottom, c.bottom), max(b.right, c.right), max(b.top, c.top)}
}

func (b glyphBounds) String() string { return fmt.Sprint(b.left, b.bottom, b.right, b.top) }

func (g styledGlyph) bounds(outline []font.Segment) (b glyphBounds) {
	for _, segment := range outline {
		for _, point := range segment.ArgsSlice() {
			x, y := g.transformPoint(point)
			b = b.union(glyphBounds{x - boldStroke, y - boldStroke, x + boldStroke, y + boldStroke})
		}
	}
	return b
}

// drawingProcedure returns the PDF operators that draw g, and the bounds of the drawing.
func (g styledGlyph) drawingProcedure() ([]byte, glyphBounds) {
	outline := g.Outline()
	bounds := g.bounds(outline)
	out, paint := fmt.Appendf(nil, "%d 0 %s d1\n", g.Width, bounds), "f"
	if len(outline) == 0 {
		return out, bounds
	}
	if g.bold {
		out, paint = fmt.Appendf(out, "%d w 1 j 1 J [] 0 d\n", boldStroke), "B"
	}

	var pen font.SegmentPoint
	for _, segment := range outline {
		points, operator := segment.ArgsSlice(), "c\n"
		switch segment.Op {
		case opentype.SegmentOpMoveTo:
			operator = "m\n"
		case opentype.SegmentOpLineTo:
			operator = "l\n"
		case opentype.SegmentOpQuadTo: // PDF has only cubic curves
			points = []font.SegmentPoint{
				pointTwoThirdsAlong(pen, points[0]), pointTwoThirdsAlong(points[1], points[0]), points[1],
			}
		}

		for _, point := range points {
			x, y := g.transformPoint(point)
			out, pen = fmt.Appendf(out, "%d %d ", x, y), point
		}
		out = append(out, operator...)
	}
	return append(out, paint...), bounds
}

// pointTwoThirdsAlong returns the point two thirds of the way from a to b.
func pointTwoThirdsAlong(a, b font.SegmentPoint) font.SegmentPoint {
	return font.SegmentPoint{X: (a.X + 2*b.X) / 3, Y: (a.Y + 2*b.Y) / 3}
}
