package export

import (
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"thuky/meeting/paper"
)

// fontMetrics estimates the width of text in a face of Times New Roman. It uses
// the widths of Liberation Serif, which differ only for letters with a horn.
// The estimates are good enough for sizing rules and balancing lines, but not
// for typesetting.
type fontMetrics struct {
	bold bool
	horn int // extra width of the horn in Ơ and Ư, in thousandths of the font size
}

var timesRegular, timesBold = fontMetrics{horn: 42}, fontMetrics{bold: true, horn: 50}

// width returns the width of s, in points. A character that is neither ASCII
// nor Vietnamese counts as a digit. A character that needs a fallback counts as
// a placeholder, which is a little wider than a Chinese character.
func (f fontMetrics) width(s string, size float64) float64 {
	sum, widths := 0, &fontFaceForRun(paper.Run{Bold: f.bold}).widths
	// A letter is as wide as its base letter. Of the combining marks, only the
	// horn adds width.
	for _, r := range norm.NFD.String(s) {
		switch {
		case r >= ' ' && r <= '~', strings.ContainsRune("Đđ…—\u00a0", r):
			sum += int(widths[r])
		case r == '\u031b': // horn
			sum += f.horn
		case r >= '\u1160' && r <= '\u11ff': // the rest of a decomposed Korean syllable
		case unicode.IsLetter(r) && inMainFont(string(r)): // such as Greek or Cyrillic
			sum += int(widths[r])
		case r > '\u036f' && !inMainFont(string(r)) && lookalikeRune(r) == r:
			sum += int(fontFaceForRun(paper.Run{Bold: f.bold}).width(Placeholder, 1000))
		case r < '\u0300' || r > '\u036f': // not a combining mark
			sum += int(widths['0'])
		}
	}
	return float64(sum) * size / 1000
}

// isBreakingSpace reports whether a line may break at r.
func isBreakingSpace(r rune) bool { return unicode.IsSpace(r) && r != '\u00a0' }

// measureWrapped wraps s between words in a column of maxWidth points, as a
// word processor would. It returns the number of lines and the width of the
// widest, in points.
func (f fontMetrics) measureWrapped(s string, size, maxWidth float64) (count int, widest float64) {
	return measureWrappedFunc(s, maxWidth, func(word string) float64 { return f.width(word, size) })
}

// measureWrappedFunc is like fontMetrics.measureWrapped, but it calls width to
// measure each word.
func measureWrappedFunc(s string, maxWidth float64, width func(word string) float64) (count int, widest float64) {
	space := width(" ")
	for paragraph := range strings.SplitSeq(s, "\n") {
		line := 0.0
		count++
		for word := range strings.FieldsFuncSeq(paragraph, isBreakingSpace) {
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

// narrowestWidthForSameLineCount returns the smallest width, in points, at
// which s needs no more lines than it does at maxWidth. At that width the lines
// have similar lengths, and no word is stranded on the last.
func (f fontMetrics) narrowestWidthForSameLineCount(s string, size, maxWidth float64) float64 {
	cache := map[string]float64{} // the search wraps the same words about ten times
	width := func(word string) float64 {
		w, ok := cache[word]
		if !ok {
			w = f.width(word, size)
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
