package canvas

import (
	"math"
	"slices"
	"strings"
)

// A Setting says how a paragraph is set, as far as that decides where its lines break.
type Setting struct {
	Size    float64
	Weight  Weight
	Centred bool
	OneLine bool // the text must not wrap
}

func (s Setting) widthOf(text string) float64 { return Width(text, s.Weight) * s.Size }

// Wrap breaks a paragraph into the fewest lines that fit the given width.
// The lines get similar lengths, or end at a dash if that needs no
// further line. A word that is too wide is split at its no-break spaces, and
// then anywhere.
func (s Setting) Wrap(paragraph string, width float64) []string {
	var words []string
	for _, word := range strings.FieldsFunc(paragraph, func(r rune) bool { return r <= ' ' }) {
		if s.widthOf(word) > width && !s.OneLine {
			words = append(words, s.splitWord(word, width)...)
		} else {
			words = append(words, word)
		}
	}

	if s.OneLine {
		width = math.Inf(1)
	}
	lines := s.fillLines(words, width)
	if len(lines) < 2 {
		return lines
	}

	if at := slices.IndexFunc(words, endsWithDash) + 1; at > 0 && s.Weight == Bold {
		parts := slices.Concat(s.fillLines(words[:at], width), s.fillLines(words[at:], width))
		if len(parts) == len(lines) {
			return parts
		}
	}

	for narrower := width; narrower > width/2; {
		narrower *= .95
		next := s.fillLines(words, narrower)
		isBottomHeavy := !s.Centred && s.widthOf(next[len(next)-1]) > s.widthOf(next[0])
		if len(next) > len(lines) {
			break
		}
		if !isBottomHeavy || strings.TrimRight(next[0], ",;:.") != next[0] {
			lines = next
		}
	}
	return s.withoutLoneWord(lines, width)
}

// withoutLoneWord moves a word down if the last of several lines has only one, and both
// fit the given width. It modifies lines.
func (s Setting) withoutLoneWord(lines []string, width float64) []string {
	last := len(lines) - 1
	at := strings.LastIndex(lines[last-1], " ")
	longer := lines[last-1][at+1:] + " " + lines[last]
	if at > 0 && len(strings.Fields(lines[last])) == 1 && s.widthOf(longer) <= width {
		lines[last-1], lines[last] = lines[last-1][:at], longer
	}
	return lines
}

// splitWord divides word into parts of at most the given width.
func (s Setting) splitWord(word string, width float64) (parts []string) {
	for part := range strings.FieldsSeq(word) {
		start, used := 0, 0.0
		for i, r := range part {
			letter := s.widthOf(string(r))
			if used+letter > width && i > start {
				parts, start, used = append(parts, part[start:i]), i, 0
			}
			used += letter
		}
		parts = append(parts, part[start:])
	}
	return parts
}

func endsWithDash(word string) bool { return strings.TrimRight(word, "-–—") != word }

// fillLines puts as many words on each line as fit the given width.
func (s Setting) fillLines(words []string, width float64) (lines []string) {
	first, used, space := 0, 0.0, s.widthOf(" ")
	for i, word := range words {
		if i > first && used+s.widthOf(word) > width {
			lines, first, used = append(lines, strings.Join(words[first:i], " ")), i, 0
		}
		used += s.widthOf(word) + space
	}
	if first < len(words) {
		lines = append(lines, strings.Join(words[first:], " "))
	}
	return lines
}
