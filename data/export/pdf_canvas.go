package export

import (
	"hash"
	"hash/fnv"
	"io"
	"strings"

	"codeberg.org/go-pdf/fpdf"

	"thuky/meeting/paper"
)

// A pdfCanvas draws on the pages of a PDF. Lengths are in points, from the top
// left corner.
type pdfCanvas struct {
	*fpdf.Fpdf

	page pageLayout

	// face and size are the current font. They are cached because fpdf writes
	// them to the file on every call, even if they have not changed.
	face *pdfFace
	size float64

	// usedFaces holds a hash of the text drawn in each face. See subsetName.
	usedFaces map[*pdfFace]hash.Hash64

	// capturedText, if not nil, collects the text of each page, which is then
	// not drawn. See Pages.
	capturedText []string

	fonts *fontSet // for characters that the main font lacks
	type3 type3Fonts
}

// newPage starts a page.
func (s *pdfCanvas) newPage() {
	s.AddPage()
	s.face = nil
	if s.capturedText != nil {
		s.capturedText = append(s.capturedText, "")
	}
}

// unwrappedLine lays out text as a single line, however wide it is.
func (s *pdfCanvas) unwrappedLine(text string, size float64, bold bool) pdfLine {
	const unlimited = 1e6
	return breakLines(splitWords(s.fonts, []paper.Run{{Text: text, Bold: bold}}, size), unlimited, 0, size)[0]
}

// drawLine draws l in a column that starts at x and is maxWidth wide, with its
// top at y. If justified is true, the line fills the column unless it ends its
// paragraph.
func (s *pdfCanvas) drawLine(l pdfLine, x, y, maxWidth, size float64, align paper.Align, justified bool) {
	baseline := y + (pdfLineHeight-1.107)*size + pdfAscent*size
	switch {
	case align == paper.Center:
		x += (maxWidth - l.width) / 2
	case align == paper.Right:
		x += maxWidth - l.width
	case justified && !l.hardBreak && len(l.words) > 1:
		s.drawJustified(l, x, baseline, maxWidth, size)
		return
	}
	s.drawWords(l.words, x, baseline, size)
	s.drawLinks(l.words, x, baseline, 0, size)
}

// drawLinks underlines the words that are links and makes them clickable. The
// parameter "extra" is the width that justification adds to each gap.
func (s *pdfCanvas) drawLinks(words []pdfWord, x, baseline, extra, size float64) {
	link, start, end := "", x, x
	flush := func() {
		if link != "" {
			s.SetLineWidth(size / 20)
			s.Line(start, baseline+size/8, end, baseline+size/8)
			s.LinkString(start, baseline-pdfAscent*size, end-start, pdfLineHeight*size, link)
		}
	}
	for _, w := range words {
		for _, p := range w.pieces {
			if p.link != link {
				flush()
				link, start = p.link, x
			}
			x += p.width
			end = x
		}
		x += w.gap + extra
	}
	flush()
}

// drawJustified draws l with its spare width divided among the gaps between
// words.
func (s *pdfCanvas) drawJustified(l pdfLine, x, baseline, maxWidth, size float64) {
	extra := (maxWidth - l.width) / float64(len(l.words)-1)
	s.drawLinks(l.words, x, baseline, extra, size)
	for i, w := range l.words {
		s.drawWords(l.words[i:i+1], x, baseline, size)
		x += w.width + w.gap + extra
	}
}

// drawWords draws words at their natural widths, with one PDF text operation
// for each stretch in the same font. It includes the spaces, so that the words
// stay separate when they are copied.
func (s *pdfCanvas) drawWords(words []pdfWord, x, baseline, size float64) {
	var (
		face  *pdfFace
		text  strings.Builder
		width float64
	)
	flush := func() {
		if text.Len() > 0 {
			s.setFont(face, size)
			s.drawText(x, baseline, text.String())
			text.Reset()
		}
		x += width
		width = 0
	}
	for _, w := range words {
		for _, p := range w.pieces {
			fallback := p.glyph != nil && s.capturedText == nil // Pages needs only the text
			if p.isTickBox || fallback || p.face != face {
				flush()
			}
			face = p.face
			if fallback {
				s.drawFallbackGlyph(p.glyph, face, x, baseline, size)
				x += p.width
				continue
			}
			if p.isTickBox {
				s.drawTickBox(p.text, x, baseline, size)
				x += p.width
				continue
			}
			text.WriteString(p.text)
			width += p.width
		}
		if text.Len() > 0 || w.endsWithFallbackGlyph() {
			text.WriteString(w.spaces)
		}
		width += w.gap
	}
	flush()
}

// setFont sets the face and size for the text that follows.
func (s *pdfCanvas) setFont(face *pdfFace, size float64) {
	unchanged := s.face == face && s.size == size
	if s.capturedText != nil || unchanged {
		return
	}
	if _, used := s.usedFaces[face]; !used {
		s.usedFaces[face] = fnv.New64a()
		s.AddUTF8FontFromBytes(face.fpdfFamily(), "", face.ttf)
	}
	s.SetFont(face.fpdfFamily(), "", size)
	s.face, s.size = face, size
}

// drawText draws text in the current font, or only records it if the canvas is
// capturing text.
func (s *pdfCanvas) drawText(x, baseline float64, text string) {
	if s.capturedText != nil {
		s.capturedText[len(s.capturedText)-1] += text + " "
		return
	}
	_, _ = io.WriteString(s.usedFaces[s.face], text) // writing to a hash cannot fail
	s.Text(x, baseline, text)
}

// drawTickBox draws a box that is ticked (☑), crossed (☒) or empty (☐). It adds
// the character as invisible text, so that it can be copied.
func (s *pdfCanvas) drawTickBox(char string, x, baseline, size float64) {
	side, left := 0.62*size, x+(tickBoxWidth-0.62)*size/2
	top := baseline - side
	s.SetLineWidth(size / 20)
	s.Rect(left, top, side, side, "D")
	switch char {
	case "☑":
		s.Line(left+side*.2, top+side*.5, left+side*.42, top+side*.78)
		s.Line(left+side*.42, top+side*.78, left+side*.82, top+side*.2)
	case "☒":
		s.Line(left+side*.2, top+side*.2, left+side*.8, top+side*.8)
		s.Line(left+side*.2, top+side*.8, left+side*.8, top+side*.2)
	}
	if s.capturedText != nil {
		s.drawText(x, baseline, char)
	} else {
		s.drawFallbackGlyph(blankTickBoxes[char], fontFaceForRun(paper.Run{}), x, baseline, size)
	}
}

// blankTickBoxes holds a glyph without an outline for each tick box. PDF/A
// forbids a character that its font lacks, even in invisible text.
var blankTickBoxes = func() map[string]*clusterGlyph {
	glyphs := map[string]*clusterGlyph{}
	for _, box := range tickBoxes {
		glyphs[string(box)] = &clusterGlyph{text: string(box), width: tickBoxWidth * glyphUnits}
	}
	return glyphs
}()

// drawHorizontalRule draws a horizontal rule, centred in a column that starts at x and is
// maxWidth wide.
func (s *pdfCanvas) drawHorizontalRule(x, y, maxWidth, length float64) {
	const thickness = 0.75 // same as the rule in the DOCX
	side := (maxWidth - min(length, maxWidth)) / 2
	s.SetLineWidth(thickness)
	s.Line(x+side, y, x+maxWidth-side, y)
}
