package export

import (
	"hash"
	"hash/fnv"
	"io"
	"strings"

	"codeberg.org/go-pdf/fpdf"

	"thuky/meeting/paper"
)

// pdfCanvas draws on the pages of a PDF. Lengths are in points from the upper left corner.
type pdfCanvas struct {
	*fpdf.Fpdf

	page page
	face *pdfFace // of the last text, with its size; fpdf would write them again each time
	size float64
	used map[*pdfFace]hash.Hash64 // of what each face shows: see partName
	read []string                 // if not nil, texts are not shown but noted here, page by page: see Pages

	fonts *fontSet // for characters that the main font lacks
	type3 type3Fonts
}

// turn begins a page.
func (s *pdfCanvas) turn() {
	s.AddPage()
	s.face = nil
	if s.read != nil {
		s.read = append(s.read, "")
	}
}

// oneOf is a line of one style, however wide.
func (s *pdfCanvas) oneOf(text string, size float64, bold bool) pdfLine {
	const anything = 1e6
	return pdfLines(pdfWords(s.fonts, []paper.Run{{Text: text, Bold: bold}}, size), anything, 0, size)[0]
}

// line sets a line whose top is at y, in the room right of x. A stretched one fills the room.
func (s *pdfCanvas) line(l pdfLine, x, y, room, size float64, align paper.Align, stretched bool) {
	baseline := y + (pdfLineHeight-1.107)*size + pdfAscent*size
	switch {
	case align == paper.Center:
		x += (room - l.width) / 2
	case align == paper.Right:
		x += room - l.width
	case stretched && !l.ends:
		s.stretch(l, x, baseline, room, size)
		return
	}
	s.words(l.words, x, baseline, size)
}

// stretch shares what is left of the room out among the gaps.
func (s *pdfCanvas) stretch(l pdfLine, x, baseline, room, size float64) {
	gaps := len(l.words) - 1
	if gaps == 0 {
		s.words(l.words, x, baseline, size)
		return
	}
	more := (room - l.width) / float64(gaps)
	for i, w := range l.words {
		s.words(l.words[i:i+1], x, baseline, size)
		x += w.width + w.gap + more
	}
}

// words sets words at their natural widths, as few texts as there are changes of face. Each text has the spaces that
// follow it, by which whoever copies the words keeps them apart.
func (s *pdfCanvas) words(words []pdfWord, x, baseline, size float64) {
	var (
		face  *pdfFace
		text  strings.Builder
		width float64
	)
	flush := func() {
		if text.Len() > 0 {
			s.set(face, size)
			s.text(x, baseline, text.String())
			text.Reset()
		}
		x += width
		width = 0
	}
	for _, w := range words {
		for _, p := range w.pieces {
			fallback := p.glyph != nil && s.read == nil // Pages needs only the text
			if p.drawn || fallback || p.face != face {
				flush()
			}
			face = p.face
			if fallback {
				s.showGlyph(p.glyph, face, x, baseline, size)
				x += p.width
				continue
			}
			if p.drawn {
				s.set(face, size)
				s.box(p.text, x, baseline, size)
				x += p.width
				continue
			}
			text.WriteString(p.text)
			width += p.width
		}
		if text.Len() > 0 || w.endsInFallback() {
			text.WriteString(w.spaces)
		}
		width += w.gap
	}
	flush()
}

// set changes the face and the size of the text that follows.
func (s *pdfCanvas) set(face *pdfFace, size float64) {
	if s.read != nil || s.face == face && s.size == size {
		return
	}
	if _, used := s.used[face]; !used {
		s.used[face] = fnv.New64a()
		s.AddUTF8FontFromBytes(face.family(), "", face.ttf)
	}
	s.SetFont(face.family(), "", size)
	s.face, s.size = face, size
}

// text shows text in the face that is set.
func (s *pdfCanvas) text(x, baseline float64, text string) {
	if s.read != nil {
		s.read[len(s.read)-1] += text + " "
		return
	}
	_, _ = io.WriteString(s.used[s.face], text) // a hash has no errors
	s.Text(x, baseline, text)
}

// box draws a box to tick, ticked (☑), crossed (☒) or empty (☐), and leaves the character there unseen to be copied.
func (s *pdfCanvas) box(sign string, x, baseline, size float64) {
	const unseen, seen = 3, 0
	side, left := 0.62*size, x+(boxWidth-0.62)*size/2
	top := baseline - side
	s.SetLineWidth(size / 20)
	s.Rect(left, top, side, side, "D")
	switch sign {
	case "☑":
		s.Line(left+side*.2, top+side*.5, left+side*.42, top+side*.78)
		s.Line(left+side*.42, top+side*.78, left+side*.82, top+side*.2)
	case "☒":
		s.Line(left+side*.2, top+side*.2, left+side*.8, top+side*.8)
		s.Line(left+side*.2, top+side*.8, left+side*.8, top+side*.2)
	}
	s.SetTextRenderingMode(unseen)
	s.text(x, baseline, sign)
	s.SetTextRenderingMode(seen)
}

// rule draws a line over the middle of the room right of x.
func (s *pdfCanvas) rule(x, y, room, length float64) {
	const thick = 0.75 // as the border of the DOCX's rule
	side := (room - min(length, room)) / 2
	s.SetLineWidth(thick)
	s.Line(x+side, y, x+room-side, y)
}
