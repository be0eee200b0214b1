package typeface

import (
	"fmt"
	"strings"

	"github.com/go-text/typesetting/font"
	"github.com/go-text/typesetting/font/opentype"
	"github.com/go-text/typesetting/harfbuzz"
	"github.com/go-text/typesetting/language"
)

// GlyphUnits is the number of units in the em square of a ClusterGlyph.
const GlyphUnits = 1000

// A ClusterGlyph is the drawn shape of a few characters that cannot be
// separated, such as a Thai consonant with its vowel and tone mark. It combines
// one or more glyphs of a fallback font. Lengths are in GlyphUnits, and y
// points up.
type ClusterGlyph struct {
	Text  string
	Width int
	face  *font.Face
	parts []glyphPart
}

// A glyphPart is a glyph of a font and its position, in that font's units.
type glyphPart struct {
	id   font.GID
	x, y float32
}

// Outline returns the contours of g, or nil if the font lacks any of them. They
// are not stored: thousands of Chinese characters would take too much memory.
func (g *ClusterGlyph) Outline() []font.Segment {
	var segments []font.Segment
	for _, part := range g.parts {
		scale := GlyphUnits / float32(g.face.Upem())
		outline, ok := g.face.GlyphDataOutline(part.id)
		if !ok || part.id == 0 { // glyph 0 is the font's own placeholder
			return nil
		}
		for _, segment := range outline.Segments {
			for i, point := range segment.ArgsSlice() {
				segment.Args[i] = font.SegmentPoint{X: (point.X + part.x) * scale, Y: (point.Y + part.y) * scale}
			}
			segments = append(segments, segment)
		}
	}
	return segments
}

// A glyphKey is the map key for a ClusterGlyph. The text alone is not enough,
// because a font may draw the same characters differently in different words.
type glyphKey struct {
	font         *fallbackFont
	text, layout string
}

// shapeText converts text to glyphs of the font f, which must be loaded. The
// text must be in a single writing system. It returns nil if f cannot print all
// of it correctly.
func (fonts *FontSet) shapeText(f *fallbackFont, text string, script language.Script) []*ClusterGlyph {
	defer f.disableOnPanic()
	if needsShaping(script) && !hasShapingRules(f.shaper.Face().Font, script) {
		return nil
	}
	if fonts.buffer == nil {
		fonts.buffer = harfbuzz.NewBuffer()
	}
	buffer := fonts.buffer
	buffer.Clear()
	for offset, r := range text {
		buffer.AddRune(r, offset)
	}
	// A fixed language keeps the result independent of the user's locale.
	buffer.Props = harfbuzz.SegmentProperties{Script: script, Direction: harfbuzz.LeftToRight, Language: "und"}
	buffer.Shape(f.shaper, nil)

	var glyphs []*ClusterGlyph
	for first, start := 0, 0; first < len(buffer.Info); {
		next, end := first+1, len(text)
		for next < len(buffer.Info) && buffer.Info[next].Cluster == buffer.Info[first].Cluster {
			next++
		}
		if next < len(buffer.Info) {
			end = buffer.Info[next].Cluster
		}
		glyph := fonts.combineGlyphs(f, text[start:end], buffer.Info[first:next], buffer.Pos[first:next])
		if glyph == nil {
			return nil
		}
		glyphs = append(glyphs, glyph)
		first, start = next, end
	}
	return glyphs
}

// combineGlyphs joins the glyphs of a character and its marks into one
// ClusterGlyph. It returns nil if a glyph is missing or nothing would be
// visible, as with a font of colour pictures.
func (fonts *FontSet) combineGlyphs(
	f *fallbackFont, text string, parts []harfbuzz.GlyphInfo, positions []harfbuzz.GlyphPosition,
) *ClusterGlyph {
	var layout []byte
	for i, at := range positions {
		layout = fmt.Appendln(layout, parts[i].Glyph, at.XOffset, at.YOffset, at.XAdvance)
	}
	key := glyphKey{f, text, string(layout)}
	if glyph := fonts.glyphs[key]; glyph != nil {
		return glyph
	}
	glyph, pen := &ClusterGlyph{Text: text, face: f.shaper.Face()}, 0
	for i, at := range positions {
		x, y := float32(pen+int(at.XOffset)), float32(at.YOffset)
		glyph.parts = append(glyph.parts, glyphPart{parts[i].Glyph, x, y})
		pen += int(at.XAdvance)
	}
	if len(text) > maxClusterBytes || len(glyph.Outline()) == 0 {
		return nil
	}
	glyph.Width = max(0, pen*GlyphUnits/int(glyph.face.Upem()))
	fonts.glyphs[key] = glyph
	return glyph
}

// otherScriptTags lists the OpenType tags that are not a script's ISO 15924
// code in lower case.
var otherScriptTags = map[language.Script]string{
	language.Bengali: "bng2", language.Devanagari: "dev2", language.Gujarati: "gjr2", language.Gurmukhi: "gur2",
	language.Kannada: "knd2", language.Malayalam: "mlm2", language.Oriya: "ory2", language.Tamil: "tml2",
	language.Telugu: "tel2", language.Myanmar: "mym2", language.Lao: "lao ", language.Vai: "vai ",
}

// hasShapingRules reports whether the font f has rules for joining and
// positioning the letters of a writing system. Some fonts have the letters of
// many writing systems but cannot arrange them.
func hasShapingRules(f *font.Font, script language.Script) bool {
	for _, name := range []string{strings.ToLower(script.String()), otherScriptTags[script]} {
		if name == "" {
			continue
		}
		if tag := opentype.MustNewTag(name); f.GSUB.FindScript(tag) >= 0 || f.GPOS.FindScript(tag) >= 0 {
			return true
		}
	}
	return len(f.Morx) > 0 // Apple's rules do not name their scripts
}
