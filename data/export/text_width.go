package export

import (
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"thuky/meeting/paper"
)

// face measures text in a face of Times New Roman: Liberation Serif has its widths, but for letters with a horn. That is for rules
// and for breaking lines well, which have some play, not for setting type.
type face struct {
	bold bool
	horn int // what the horn of Ơ and Ư adds, in thousandths of the size
}

var timesRegular, timesBold = face{horn: 42}, face{bold: true, horn: 50}

// width is the width of s in points. Signs that are neither ASCII nor Vietnamese count as a digit.
// A character that needs a fallback counts as a placeholder, which is a little wider than a Chinese character.
func (f face) width(s string, size float64) float64 {
	sum, widths := 0, &faceOf(paper.Run{Bold: f.bold}).widths
	// A letter is as wide as its base, and its tone marks take no room; only the horn widens it.
	for _, r := range norm.NFD.String(s) {
		switch {
		case r >= ' ' && r <= '~', strings.ContainsRune("Đđ…—\u00a0", r):
			sum += int(widths[r])
		case r == '\u031b': // horn
			sum += f.horn
		case r >= '\u1160' && r <= '\u11ff': // the rest of a decomposed Korean syllable
		case r > '\u036f' && !inMainFont(string(r)) && equivalent(r) == r:
			sum += int(faceOf(paper.Run{Bold: f.bold}).width(Placeholder, 1000))
		case r < '\u0300' || r > '\u036f': // no tone mark
			sum += int(widths['0'])
		}
	}
	return float64(sum) * size / 1000
}

// breaks says whether a line may end at r.
func breaks(r rune) bool { return unicode.IsSpace(r) && r != '\u00a0' }

// wrap breaks s between words as a word processor does in a column of room points. It gives the number of lines and
// the width in points of the widest.
func (f face) wrap(s string, size, room float64) (count int, widest float64) {
	return wrapped(s, room, func(word string) float64 { return f.width(word, size) })
}

// wrapped is wrap with words of these widths.
func wrapped(s string, room float64, width func(word string) float64) (count int, widest float64) {
	space := width(" ")
	for paragraph := range strings.SplitSeq(s, "\n") {
		line := 0.0
		count++
		for word := range strings.FieldsFuncSeq(paragraph, breaks) {
			w := width(word)
			switch {
			case line == 0:
				line = w
			case line+space+w <= room:
				line += space + w
			default:
				line = w
				count++
			}
			widest = max(widest, line)
		}
	}
	return count, min(widest, room)
}

// balance gives the narrowest width, in points, in which s takes no more lines than in room: centred lines of about
// one length, no single word left over on the last.
func (f face) balance(s string, size, room float64) float64 {
	known := map[string]float64{} // the same words are broken some ten times
	width := func(word string) float64 {
		w, ok := known[word]
		if !ok {
			w = f.width(word, size)
			known[word] = w
		}
		return w
	}
	count, widest := wrapped(s, room, width)
	if count == 1 {
		return widest
	}
	for low := 0.0; room-low > 1; {
		middle := (low + room) / 2
		if n, w := wrapped(s, middle, width); n <= count && w < middle {
			room, widest = middle, w
		} else {
			low = middle
		}
	}
	return widest
}
