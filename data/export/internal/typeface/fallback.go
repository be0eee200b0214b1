package typeface

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/clipperhouse/uax29/v3/graphemes"
	"github.com/go-text/typesetting/harfbuzz"
	"github.com/go-text/typesetting/language"
	"golang.org/x/text/unicode/bidi"
	"golang.org/x/text/unicode/norm"

	"thuky/meeting/name"
	"thuky/meeting/paper/document"
)

// Placeholder is printed in a PDF for each character that no font can print.
const Placeholder = "[?]"

// A Span is a piece of text that a PDF prints with a single font. It is either
// text in the main font, Liberation Serif, or one glyph from a fallback font.
type Span struct {
	Text    string
	Glyph   *ClusterGlyph // nil for the main font
	Missing rune          // the character that text replaces if text is the Placeholder, or 0
	Offset  int           // byte offset of the missing character in the original text
}

// SplitByFont splits the clean text s into spans, and chooses the font that
// prints each in a PDF. Layout and the warning about placeholders both call it,
// so they always agree.
//
// Each grapheme cluster (a character with its marks) is printed in the first of
// these ways that works:
//
//  1. in the main font, as it is;
//  2. in the main font, as an equivalent that looks the same;
//  3. in the first fallback font that has the whole cluster;
//  4. in the main font, as the plain form of a decorated letter;
//  5. with a Placeholder for each character that the main font lacks.
func (fonts *FontSet) SplitByFont(s string) []Span {
	var (
		spans []Span
		run   fallbackRun
	)
	flush := func() {
		spans = fonts.appendFallbackGlyphs(spans, s[run.start:run.end], run)
		run = fallbackRun{}
	}

	eachGraphemeCluster(s, func(cluster string, offset int) {
		if text, ok := textForMainFont(cluster, lookalikeRune); ok {
			flush()
			spans = append(spans, Span{Text: text})
			return
		}

		if font := fonts.cachedFontFor(cluster); font != nil {
			if script := scriptOf(cluster); font != run.font || script != run.script {
				flush()
				run = fallbackRun{font: font, script: script, start: offset}
			}
			run.end = offset + len(cluster)
			return
		}

		flush()
		if text, ok := textForMainFont(cluster, undecoratedRune); ok {
			spans = append(spans, Span{Text: text})
		} else {
			spans = appendPlaceholders(spans, cluster, offset)
		}
	})
	flush()
	return spans
}

// A fallbackRun is a range of text that the main font cannot print, and that is
// converted to glyphs in one go with a single fallback font.
type fallbackRun struct {
	font       *fallbackFont // nil if the run is empty
	script     language.Script
	start, end int
}

// appendFallbackGlyphs converts text to glyphs of the run's fallback font, and
// appends a span for each. It appends placeholders instead if the font fails.
func (fonts *FontSet) appendFallbackGlyphs(spans []Span, text string, run fallbackRun) []Span {
	if run.font == nil {
		return spans
	}
	glyphs := fonts.shapeText(run.font, text, run.script)
	if glyphs == nil {
		return appendPlaceholders(spans, text, run.start)
	}
	for _, glyph := range glyphs {
		spans = append(spans, Span{Text: glyph.Text, Glyph: glyph})
	}
	return spans
}

// appendPlaceholders appends spans that print s in the main font, with a
// Placeholder for each character that the font lacks. offset is the position of
// s in the original text.
func appendPlaceholders(spans []Span, s string, offset int) []Span {
	for i, r := range s {
		if text, ok := textForMainFont(string(r), lookalikeRune); ok {
			spans = append(spans, Span{Text: text})
		} else {
			spans = append(spans, Span{Text: Placeholder, Missing: r, Offset: offset + i})
		}
	}
	return spans
}

// eachGraphemeCluster calls yield with each grapheme cluster of s and its byte offset.
// Spaces and tick boxes never take marks, because layout splits text there.
func eachGraphemeCluster(s string, yield func(cluster string, offset int)) {
	for offset := 0; offset < len(s); {
		part := s[offset:]
		if end := strings.IndexAny(part, " \n\u00a0"+TickBoxes); end >= 0 {
			_, size := utf8.DecodeRuneInString(part)
			part = part[:max(end, size)]
		}
		for clusters := graphemes.FromString(part); clusters.Next(); {
			yield(clusters.Value(), offset+clusters.Start())
		}
		offset += len(part)
	}
}

// textForMainFont converts a grapheme cluster (a character with its marks) to a
// form that the PDF's main font can print. It tries the cluster unchanged, and
// then composed and with each character mapped by the given function. It
// reports false if the font can print neither.
func textForMainFont(cluster string, replace func(rune) rune) (string, bool) {
	if InMainFont(cluster) {
		return cluster, true
	}
	text := strings.Map(replace, norm.NFC.String(cluster))
	return text, InMainFont(text)
}

// InMainFont reports whether a PDF can print s without any fallback. All faces
// have the same characters, so the regular face represents them. Joiners do not
// count, because the font draws them as visible marks.
func InMainFont(s string) bool {
	face := FaceFor(document.Run{})
	for _, r := range s {
		hasGlyph := face.hasGlyph(r) && !isRightToLeft(r) && !name.IsZeroWidthJoinControl(r)
		if !hasGlyph && r != '\n' && !strings.ContainsRune(TickBoxes, r) {
			return false
		}
	}
	return true
}

// lookalikeRune returns a common character that looks like r, or r if there is
// none. It returns -1 if r is invisible.
func lookalikeRune(r rune) rune {
	switch r {
	case '\u2010', '\u2011', '\ufe63': // hyphen, non-breaking hyphen, small hyphen-minus
		return '-'
	case '\u2012': // figure dash
		return '–'
	case '\u2e3a', '\u2e3b', '\ufe58': // two-em, three-em and small em dashes
		return '—'
	}
	switch {
	case harfbuzz.IsDefaultIgnorable(r), unicode.Is(unicode.Other_Default_Ignorable_Code_Point, r):
		return -1
	case unicode.Is(unicode.Zs, r):
		return ' '
	}
	return r
}

// undecoratedRune returns a common character that looks like r, as
// lookalikeRune does. It also maps full-width forms and mathematical letters to
// ordinary ones. It leaves other compatibility forms alone, because their
// meaning can change: 10⁵ is not 105.
func undecoratedRune(r rune) rune {
	fullWidth, mathematical := r >= 0xff01 && r <= 0xff5e, r >= 0x1d400 && r <= 0x1d7ff
	if fullWidth || mathematical {
		r, _ = utf8.DecodeRuneInString(norm.NFKC.String(string(r)))
	}
	return lookalikeRune(r)
}

// isRightToLeft reports whether r belongs to a script that runs from right to
// left. Layout does not reorder words, so it must not print such text.
func isRightToLeft(r rune) bool {
	if r < '\u0590' || harfbuzz.IsDefaultIgnorable(r) {
		return false
	}
	properties, _ := bidi.LookupRune(r)
	return properties.Class() == bidi.R || properties.Class() == bidi.AL ||
		unicode.In(r, unicode.Hebrew, unicode.Arabic, unicode.Syriac, unicode.Thaana)
}

// maxClusterBytes limits the text of one fallback glyph. A PDF maps a glyph to
// at most 512 bytes of UTF-16, and no real cluster comes near that.
const maxClusterBytes = 256

// mayUseFallback reports whether it is safe to print a character and its marks
// with a fallback font. It returns false for a private-use or unassigned
// character, which means something different in each font.
func mayUseFallback(cluster string) bool {
	return len(cluster) <= maxClusterBytes && !strings.ContainsFunc(cluster, func(r rune) bool {
		fontSpecific := !unicode.IsGraphic(r) && !harfbuzz.IsDefaultIgnorable(r)
		return isRightToLeft(r) || fontSpecific
	})
}

// scriptOf returns the writing system, such as Latin or Thai, of a character
// and its marks. It returns language.Common if there is none.
func scriptOf(cluster string) language.Script {
	for _, r := range cluster {
		if script := language.LookupScript(r); script.Strong() {
			return script
		}
	}
	return language.Common
}

// needsShaping reports whether a writing system can be printed correctly only
// with a font's own rules for joining, reordering and stacking letters. It is
// true for any writing system that it does not know.
func needsShaping(script language.Script) bool {
	return !slices.Contains([]language.Script{
		language.Common, language.Latin, language.Greek, language.Cyrillic, language.Armenian, language.Georgian,
		language.Han, language.Hiragana, language.Katakana, language.Hangul, language.Bopomofo, language.Yi,
		language.Ethiopic, language.Cherokee, language.Canadian_Aboriginal, language.Tifinagh, language.Braille,
	}, script)
}
