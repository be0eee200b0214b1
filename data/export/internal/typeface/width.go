package typeface

import (
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"thuky/meeting/paper/document"
)

// Metrics estimates the width of text in a face of Times New Roman. It uses
// the widths of Liberation Serif, which differ only for letters with a horn.
// The estimates are good enough for sizing rules and balancing lines, but not
// for typesetting.
type Metrics struct {
	bold bool
	horn int // extra width of the horn in Ơ and Ư, in thousandths of the font size
}

// TimesRegular and TimesBold measure text in those faces of Times New Roman.
var (
	TimesRegular = Metrics{horn: 42}
	TimesBold    = Metrics{bold: true, horn: 50}
)

// Width returns the width of s, in points. A character that is neither ASCII
// nor Vietnamese counts as a digit. A character that needs a fallback counts as
// a placeholder, which is a little wider than a Chinese character.
func (f Metrics) Width(s string, size float64) float64 {
	sum, widths := 0, &FaceFor(document.Run{Bold: f.bold}).Widths
	// A letter is as wide as its base letter. Of the combining marks, only the
	// horn adds width.
	for _, r := range norm.NFD.String(s) {
		switch {
		case r >= ' ' && r <= '~', strings.ContainsRune("Đđ…—\u00a0", r):
			sum += int(widths[r])
		case r == '\u031b': // horn
			sum += f.horn
		case r >= '\u1160' && r <= '\u11ff': // the rest of a decomposed Korean syllable
		case unicode.IsLetter(r) && InMainFont(string(r)): // such as Greek or Cyrillic
			sum += int(widths[r])
		case r > '\u036f' && !InMainFont(string(r)) && lookalikeRune(r) == r:
			sum += int(FaceFor(document.Run{Bold: f.bold}).Width(Placeholder, 1000))
		case r < '\u0300' || r > '\u036f': // not a combining mark
			sum += int(widths['0'])
		}
	}
	return float64(sum) * size / 1000
}

// IsBreakingSpace reports whether a line may break at r.
func IsBreakingSpace(r rune) bool { return unicode.IsSpace(r) && r != '\u00a0' }

// MeasureWrapped wraps s between words in a column of maxWidth points, as a
// word processor would. It returns the number of lines and the width of the
// widest, in points.
func (f Metrics) MeasureWrapped(s string, size, maxWidth float64) (count int, widest float64) {
	return measureWrappedFunc(s, maxWidth, func(word string) float64 { return f.Width(word, size) })
}

// measureWrappedFunc is like Metrics.MeasureWrapped, but it calls width to
// measure each word.
func measureWrappedFunc(s string, maxWidth float64, width func(word string) float64) (count int, widest float64) {
	space := width(" ")
	for paragraph := range strings.SplitSeq(s, "\n") {
		line := 0.0
		count++
		for word := range strings.FieldsFuncSeq(paragraph, IsBreakingSpace) {
			w := width(word)
			switch {
			case line == 0:
				line = w
			case line+space+w <= maxWidth:
				line += space + w
			default:
				line = w
				count++
			}
			widest = max(widest, line)
		}
	}
	return count, min(widest, maxWidth)
}

// NarrowestWidthForSameLineCount returns the smallest width, in points, at
// which s needs no more lines than it does at maxWidth. At that width the lines
// have similar lengths, and no word is stranded on the last.
func (f Metrics) NarrowestWidthForSameLineCount(s string, size, maxWidth float64) float64 {
	cache := map[string]float64{} // the search wraps the same words about ten times
	width := func(word string) float64 {
		w, ok := cache[word]
		if !ok {
			w = f.Width(word, size)
			cache[word] = w
		}
		return w
	}
	count, widest := measureWrappedFunc(s, maxWidth, width)
	if count == 1 {
		return widest
	}
	for low := 0.0; maxWidth-low > 1; {
		middle := (low + maxWidth) / 2
		if n, w := measureWrappedFunc(s, middle, width); n <= count && w < middle {
			maxWidth, widest = middle, w
		} else {
			low = middle
		}
	}
	return widest
}
