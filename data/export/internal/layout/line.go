package layout

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper/document"
)

// A Piece is a part of a word that is printed in a single font and style.
type Piece struct {
	Face      *typeface.Face
	Text      string
	Width     float64                // points
	IsTickBox bool                   // the piece is one tick box, which is drawn because the font lacks it
	Glyph     *typeface.ClusterGlyph // if not nil, the piece is this one fallback glyph
	Link      string                 // the address that the piece leads to, or ""
}

// A Word is a stretch of text within which a line cannot break, and the
// spaces after it. The font may change within a word.
type Word struct {
	Pieces   []Piece
	Width    float64 // in points, without the spaces
	Spaces   string
	Gap      float64 // width of the spaces, in points
	endsLine bool    // a line break follows
}

// A Line is a line of words. Its width excludes the gap after the last word.
type Line struct {
	Words     []Word
	Width     float64
	HardBreak bool // ends a paragraph or precedes a line break, so is not justified
}

// TickBoxWidth is the width of a tick box, as a fraction of the font size. It
// equals the width of the font's missing-glyph symbol, which is placed there
// invisibly so that the character can be copied.
const TickBoxWidth = 0.778

// SplitWords splits runs into words at breaking spaces and line breaks, and
// measures them.
func SplitWords(fonts *typeface.FontSet, runs []document.Run, size float64) []Word {
	spaces := 0
	for _, r := range runs {
		spaces += strings.Count(r.Text, " ") + strings.Count(r.Text, "\n")
	}
	b := wordBuilder{
		fonts: fonts, size: size, words: make([]Word, 0, spaces+1), pieces: make([]Piece, 0, spaces+len(runs)),
	}
	for _, r := range runs {
		b.face, b.link = typeface.FaceFor(r), SafeLinkURL(r)
		b.addRun(JoinAmounts(typeface.CleanText(r.Text)))
	}
	return b.finish()
}

// A wordBuilder collects the words of a sequence of runs. A word can
// continue from one run into the next.
type wordBuilder struct {
	fonts  *typeface.FontSet
	face   *typeface.Face
	link   string
	size   float64
	words  []Word
	word   Word    // the word in progress
	pieces []Piece // the pieces of all words, in order
	start  int     // index of the first piece of the word in progress
}

func (b *wordBuilder) addRun(s string) {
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
			if b.word.Spaces != "" {
				b.endWord()
			}
			// The words are now split, so replace no-break spaces with ordinary
			// ones, which a search can match.
			b.addText(strings.ReplaceAll(s[:at], "\u00a0", " "))
			s = s[at:]
		}
	}
}

func (b *wordBuilder) addSpaces(s string) {
	b.word.Spaces += s
	b.word.Gap += b.face.Width(s, b.size)
}

// addText adds s to the word, with a fallback for each character that the main
// font lacks.
func (b *wordBuilder) addText(s string) {
	if typeface.InMainFont(s) {
		b.addMainFontText(s)
		return
	}
	for _, span := range b.fonts.SplitByFont(s) {
		if span.Glyph == nil {
			b.addMainFontText(span.Text)
			continue
		}
		width := float64(span.Glyph.Width) * b.size / typeface.GlyphUnits
		b.addPiece(Piece{Face: b.face, Text: span.Text, Width: width, Glyph: span.Glyph})
	}
}

// addMainFontText adds s, which has no breaking spaces, to the word. Each tick
// box becomes a separate piece.
func (b *wordBuilder) addMainFontText(s string) {
	for s != "" {
		at := strings.IndexAny(s, typeface.TickBoxes)
		switch {
		case at < 0:
			at = len(s)
			fallthrough
		case at > 0:
			b.addPiece(Piece{Face: b.face, Text: s[:at], Width: b.face.Width(s[:at], b.size)})
		default:
			at = len("☐")
			b.addPiece(Piece{Face: b.face, Text: s[:at], Width: TickBoxWidth * b.size, IsTickBox: true})
		}
		s = s[at:]
	}
}

func (b *wordBuilder) addPiece(p Piece) {
	p.Link = b.link
	b.pieces = append(b.pieces, p)
	b.word.Width += p.Width
}

func (b *wordBuilder) endWord() {
	b.word.Pieces = b.pieces[b.start:len(b.pieces):len(b.pieces)]
	b.words = append(b.words, b.word)
	b.word, b.start = Word{}, len(b.pieces)
}

func (b *wordBuilder) finish() []Word {
	if len(b.pieces) > b.start || b.word.Spaces != "" {
		b.endWord()
	}
	return b.words
}

// BreakLines breaks words into lines of at most maxWidth points, and indents
// the first line. A word wider than a line is split when the line is full. If
// there are no words, it returns one empty line.
func BreakLines(words []Word, maxWidth, indent, size float64) []Line {
	var lines []Line
	first, width := 0, 0.0                       // first word and width of the current line
	remaining, gap := maxWidth-indent, 0.0       // a gap counts only once another word follows it
	flush := func(after int, isHardBreak bool) { // ends the line before words[after]
		lines = append(lines, Line{Words: words[first:after], Width: width, HardBreak: isHardBreak})
		first, width, remaining, gap = after, 0, maxWidth, 0
	}

	for i := 0; i < len(words); i++ {
		if gap+unbrokenWidth(words[i:]) > remaining && i > first {
			flush(i, false)
		}
		if words[i].Width > remaining {
			if head, tail := words[i].split(remaining, size); len(tail.Pieces) > 0 {
				words = slices.Concat(words[:i], []Word{head, tail}, words[i+1:])
			}
		}

		w := words[i]
		width += gap + w.Width
		remaining -= gap + w.Width
		gap = w.Gap
		if w.endsLine {
			flush(i+1, true)
		}
	}

	if first < len(words) || len(lines) == 0 {
		flush(len(words), true)
	}
	lines[len(lines)-1].HardBreak = true
	return lines
}

// unbrokenWidth returns the width of the first of the words. If a dash follows that
// word, as in "Kế hoạch - Tài chính", it includes the dash, which would look like
// a bullet at the start of a line.
func unbrokenWidth(words []Word) float64 {
	if w := words[0]; len(words) > 1 && !w.endsLine && words[1].isDash() {
		return w.Width + w.Gap + words[1].Width
	}
	return words[0].Width
}

func (w Word) isDash() bool {
	return len(w.Pieces) == 1 && (w.Pieces[0].Text == "-" || w.Pieces[0].Text == "–")
}

// split divides the word w after as many characters as fit in maxWidth, and at
// least one. The second result reuses and modifies the pieces of w.
func (w Word) split(maxWidth, size float64) (head, tail Word) {
	tail = Word{Spaces: w.Spaces, Gap: w.Gap, endsLine: w.endsLine}
	for i, p := range w.Pieces {
		if head.Width+p.Width <= maxWidth {
			head.add(p)
			continue
		}

		at := 0
		for at < len(p.Text) {
			_, n := utf8.DecodeRuneInString(p.Text[at:])
			if head.Width+p.Face.Width(p.Text[:at+n], size) > maxWidth && (at > 0 || len(head.Pieces) > 0) {
				break
			}
			at += n
		}
		if p.IsTickBox || p.Glyph != nil || p.Text == typeface.Placeholder { // cannot be split
			at = 0
			if len(head.Pieces) == 0 {
				at = len(p.Text)
			}
		}

		// Avoid measuring or copying the rest of a very long word for every
		// line: a Chinese paragraph is one word with a piece for each
		// character.
		before, after := p, p
		before.Text, after.Text = p.Text[:at], p.Text[at:]
		tail.Pieces = w.Pieces[i+1:]
		if at < len(p.Text) {
			before.Width = p.Face.Width(before.Text, size)
			after.Width = p.Width - before.Width
			tail.Pieces = w.Pieces[i:]
			tail.Pieces[0] = after
		}
		if at > 0 {
			head.add(before)
		}
		tail.Width = w.Width - head.Width
		return head, tail
	}
	return w, Word{}
}

func (w *Word) add(p Piece) {
	w.Pieces = append(w.Pieces, p)
	w.Width += p.Width
}

// EndsWithFallbackGlyph reports whether the last piece of w is a fallback glyph
// or a tick box.
func (w Word) EndsWithFallbackGlyph() bool {
	if len(w.Pieces) == 0 {
		return false
	}
	last := w.Pieces[len(w.Pieces)-1]
	return last.Glyph != nil || last.IsTickBox
}

// JoinAmounts returns s with a no-break space in place of each space inside an
// amount, as in "£ 420" or "1 250 000 €".
func JoinAmounts(s string) string {
	var joined strings.Builder
	done := 0
	for i := 1; i < len(s)-1; i++ {
		if s[i] == ' ' && (isDigit(s[i-1]) || isDigit(s[i+1])) && formOneAmount(s[:i], s[i+1:]) {
			joined.WriteString(s[done:i] + "\u00a0")
			done = i + 1
		}
	}
	return joined.String() + s[done:]
}

func isDigit(b byte) bool { return b >= '0' && b <= '9' }

// formOneAmount reports whether the end of before and the start of after, one of
// which is a digit, are a currency sign and a number, groups of thousands, or a
// number and "million" or "billion".
func formOneAmount(before, after string) bool {
	const digits, group = "0123456789", 3
	if strings.HasPrefix(after, "million") || strings.HasPrefix(after, "billion") {
		return true
	}
	last, _ := utf8.DecodeLastRuneInString(before)
	first, size := utf8.DecodeRuneInString(after)
	if unicode.Is(unicode.Sc, first) {
		return size == len(after) || !isDigit(after[size]) // otherwise it starts the next amount
	}
	left, right := len(before)-len(strings.TrimRight(before, digits)), len(after)-len(strings.TrimLeft(after, digits))
	return unicode.Is(unicode.Sc, last) || (left > 0 && left <= group && right == group)
}
