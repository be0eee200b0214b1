package export

import (
	"slices"
	"strings"
	"unicode/utf8"

	"thuky/meeting/paper"
)

// A pdfPiece is a part of a word that is printed in a single font and style.
type pdfPiece struct {
	face      *pdfFace
	text      string
	width     float64       // points
	isTickBox bool          // the piece is one tick box, which is drawn because the font lacks it
	glyph     *clusterGlyph // if not nil, the piece is this one fallback glyph
	link      string        // the address that the piece leads to, or ""
}

// A pdfWord is a stretch of text within which a line cannot break, and the
// spaces after it. The font may change within a word.
type pdfWord struct {
	pieces   []pdfPiece
	width    float64 // in points, without the spaces
	spaces   string
	gap      float64 // width of the spaces, in points
	endsLine bool    // a line break follows
}

// A pdfLine is a line of words. Its width excludes the gap after the last word.
type pdfLine struct {
	words     []pdfWord
	width     float64
	hardBreak bool // ends a paragraph or precedes a line break, so is not justified
}

// tickBoxes lists the characters that are drawn as shapes, because no face has
// glyphs for them.
const tickBoxes = "☐☑☒"

// tickBoxWidth is the width of a tick box, as a fraction of the font size. It
// equals the width of the font's missing-glyph symbol, which is placed there
// invisibly so that the character can be copied.
const tickBoxWidth = 0.778

// splitWords splits runs into words at breaking spaces and line breaks, and
// measures them.
func splitWords(fonts *fontSet, runs []paper.Run, size float64) []pdfWord {
	spaces := 0
	for _, r := range runs {
		spaces += strings.Count(r.Text, " ") + strings.Count(r.Text, "\n")
	}
	b := pdfWordBuilder{
		fonts: fonts, size: size, words: make([]pdfWord, 0, spaces+1), pieces: make([]pdfPiece, 0, spaces+len(runs)),
	}
	for _, r := range runs {
		b.face, b.link = fontFaceForRun(r), safeLinkURL(r)
		b.addRun(cleanText(r.Text))
	}
	return b.finish()
}

// A pdfWordBuilder collects the words of a sequence of runs. A word can
// continue from one run into the next.
type pdfWordBuilder struct {
	fonts  *fontSet
	face   *pdfFace
	link   string
	size   float64
	words  []pdfWord
	word   pdfWord    // the word in progress
	pieces []pdfPiece // the pieces of all words, in order
	start  int        // index of the first piece of the word in progress
}

func (b *pdfWordBuilder) addRun(s string) {
	for s != "" {
		switch s[0] {
		case '\n':
			b.word.endsLine = true
			b.endWord()
			s = s[1:]
		case ' ':
			rest := strings.TrimLeft(s, " ")
			b.addSpaces(s[:len(s)-len(rest)])
			s = rest
		default:
			at := strings.IndexAny(s, " \n")
			if at < 0 {
				at = len(s)
			}
			if b.word.spaces != "" {
				b.endWord()
			}
			// The words are now split, so replace no-break spaces with ordinary
			// ones, which a search can match.
			b.addText(strings.ReplaceAll(s[:at], "\u00a0", " "))
			s = s[at:]
		}
	}
}

func (b *pdfWordBuilder) addSpaces(s string) {
	b.word.spaces += s
	b.word.gap += b.face.width(s, b.size)
}

// addText adds s to the word, with a fallback for each character that the main
// font lacks.
func (b *pdfWordBuilder) addText(s string) {
	if inMainFont(s) {
		b.addMainFontText(s)
		return
	}
	for _, span := range b.fonts.splitByFont(s) {
		if span.glyph == nil {
			b.addMainFontText(span.text)
			continue
		}
		width := float64(span.glyph.width) * b.size / glyphUnits
		b.addPiece(pdfPiece{face: b.face, text: span.text, width: width, glyph: span.glyph})
	}
}

// addMainFontText adds s, which has no breaking spaces, to the word. Each tick
// box becomes a separate piece.
func (b *pdfWordBuilder) addMainFontText(s string) {
	for s != "" {
		at := strings.IndexAny(s, tickBoxes)
		switch {
		case at < 0:
			at = len(s)
			fallthrough
		case at > 0:
			b.addPiece(pdfPiece{face: b.face, text: s[:at], width: b.face.width(s[:at], b.size)})
		default:
			at = len("☐")
			b.addPiece(pdfPiece{face: b.face, text: s[:at], width: tickBoxWidth * b.size, isTickBox: true})
		}
		s = s[at:]
	}
}

func (b *pdfWordBuilder) addPiece(p pdfPiece) {
	p.link = b.link
	b.pieces = append(b.pieces, p)
	b.word.width += p.width
}

func (b *pdfWordBuilder) endWord() {
	b.word.pieces = b.pieces[b.start:len(b.pieces):len(b.pieces)]
	b.words = append(b.words, b.word)
	b.word, b.start = pdfWord{}, len(b.pieces)
}

func (b *pdfWordBuilder) finish() []pdfWord {
	if len(b.pieces) > b.start || b.word.spaces != "" {
		b.endWord()
	}
	return b.words
}

// breakLines breaks words into lines of at most maxWidth points, and indents
// the first line. A word wider than a line is split when the line is full. If
// there are no words, it returns one empty line.
func breakLines(words []pdfWord, maxWidth, indent, size float64) []pdfLine {
	var lines []pdfLine
	first, width := 0, 0.0                       // first word and width of the current line
	remaining, gap := maxWidth-indent, 0.0       // a gap counts only once another word follows it
	flush := func(after int, isHardBreak bool) { // ends the line before words[after]
		lines = append(lines, pdfLine{words: words[first:after], width: width, hardBreak: isHardBreak})
		first, width, remaining, gap = after, 0, maxWidth, 0
	}
	for i := 0; i < len(words); i++ {
		if gap+unbrokenWidth(words[i:]) > remaining && i > first {
			flush(i, false)
		}
		if words[i].width > remaining {
			if head, tail := words[i].split(remaining, size); len(tail.pieces) > 0 {
				words = slices.Concat(words[:i], []pdfWord{head, tail}, words[i+1:])
			}
		}
		w := words[i]
		width += gap + w.width
		remaining -= gap + w.width
		gap = w.gap
		if w.endsLine {
			flush(i+1, true)
		}
	}
	if first < len(words) || len(lines) == 0 {
		flush(len(words), true)
	}
	lines[len(lines)-1].hardBreak = true
	return lines
}

// unbrokenWidth returns the width of the first of the words. If a dash follows that
// word, as in "Kế hoạch - Tài chính", it includes the dash, which would look like
// a bullet at the start of a line.
func unbrokenWidth(words []pdfWord) float64 {
	if w := words[0]; len(words) > 1 && !w.endsLine && words[1].isDash() {
		return w.width + w.gap + words[1].width
	}
	return words[0].width
}

func (w pdfWord) isDash() bool {
	return len(w.pieces) == 1 && (w.pieces[0].text == "-" || w.pieces[0].text == "–")
}

// split divides the word w after as many characters as fit in maxWidth, and at
// least one. The second result reuses and modifies the pieces of w.
func (w pdfWord) split(maxWidth, size float64) (head, tail pdfWord) {
	tail = pdfWord{spaces: w.spaces, gap: w.gap, endsLine: w.endsLine}
	for i, p := range w.pieces {
		if head.width+p.width <= maxWidth {
			head.add(p)
			continue
		}
		at := 0
		for at < len(p.text) {
			_, n := utf8.DecodeRuneInString(p.text[at:])
			if head.width+p.face.width(p.text[:at+n], size) > maxWidth && (at > 0 || len(head.pieces) > 0) {
				break
			}
			at += n
		}
		if p.isTickBox || p.glyph != nil || p.text == Placeholder { // cannot be split
			at = 0
			if len(head.pieces) == 0 {
				at = len(p.text)
			}
		}
		// Avoid measuring or copying the rest of a very long word for every
		// line: a Chinese paragraph is one word with a piece for each
		// character.
		before, after := p, p
		before.text, after.text = p.text[:at], p.text[at:]
		tail.pieces = w.pieces[i+1:]
		if at < len(p.text) {
			before.width = p.face.width(before.text, size)
			after.width = p.width - before.width
			tail.pieces = w.pieces[i:]
			tail.pieces[0] = after
		}
		if at > 0 {
			head.add(before)
		}
		tail.width = w.width - head.width
		return head, tail
	}
	return w, pdfWord{}
}

func (w *pdfWord) add(p pdfPiece) {
	w.pieces = append(w.pieces, p)
	w.width += p.width
}

// endsWithFallbackGlyph reports whether the last piece of w is a fallback glyph
// or a tick box.
func (w pdfWord) endsWithFallbackGlyph() bool {
	if len(w.pieces) == 0 {
		return false
	}
	last := w.pieces[len(w.pieces)-1]
	return last.glyph != nil || last.isTickBox
}
