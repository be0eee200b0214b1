package pdf

import (
	"hash"
	"hash/fnv"
	"io"
	"strings"

	"codeberg.org/go-pdf/fpdf"

	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper/document"
)

// A canvas draws on the pages of a PDF. Lengths are in points, from the top
// left corner.
type canvas struct {
	*fpdf.Fpdf

	page layout.Page

	// face and size are the current font. They are cached because fpdf writes
	// them to the file on every call, even if they have not changed.
	face *typeface.Face
	size float64

	// usedFaces holds a hash of the text drawn in each face. See subsetName.
	usedFaces map[*typeface.Face]hash.Hash64

	// capturedText, if not nil, collects the text of each page, which is then
	// not drawn. See Pages.
	capturedText []string

	fonts *typeface.FontSet // for characters that the main font lacks
	type3 type3Fonts

	lastBand       band
	lastBandBottom float64
}

// newPage starts a page.
func (s *canvas) newPage() {
	s.AddPage()
	s.face = nil
	if s.capturedText != nil {
		s.capturedText = append(s.capturedText, "")
	}
}

// unwrappedLine lays out text as a single line, however wide it is.
func (s *canvas) unwrappedLine(text string, size float64, bold bool) layout.Line {
	const unlimited = 1e6
	return layout.BreakLines(layout.SplitWords(s.fonts, []document.Run{{Text: text, Bold: bold}}, size), unlimited, 0,
		size)[0]
}

// drawLine draws l in a column that starts at x and is maxWidth wide, with its
// top at y. If justified is true, the line fills the column unless it ends its
// paragraph.
func (s *canvas) drawLine(l layout.Line, x, y, maxWidth, size float64, align document.Align, justified bool) {
	baseline := y + (typeface.LineHeight-1.107)*size + typeface.Ascent*size
	switch {
	case align == document.Center:
		x += (maxWidth - l.Width) / 2
	case align == document.Right:
		x += maxWidth - l.Width
	case justified && !l.HardBreak && len(l.Words) > 1:
		s.drawJustified(l, x, baseline, maxWidth, size)
		return
	}
	s.drawWords(l.Words, x, baseline, size)
	s.drawLinks(l.Words, x, baseline, 0, size)
}

// drawLinks underlines the words that are links and makes them clickable. The
// parameter "extra" is the width that justification adds to each gap.
func (s *canvas) drawLinks(words []layout.Word, x, baseline, extra, size float64) {
	link, start, end := "", x, x
	flush := func() {
		if link != "" {
			s.SetLineWidth(size / 20)
			s.Line(start, baseline+size/8, end, baseline+size/8)
			s.LinkString(start, baseline-typeface.Ascent*size, end-start, typeface.LineHeight*size, link)
		}
	}
	for _, w := range words {
		for _, p := range w.Pieces {
			if p.Link != link {
				flush()
				link, start = p.Link, x
			}
			x += p.Width
			end = x
		}
		x += w.Gap + extra
	}
	flush()
}

// drawJustified draws l with its spare width divided among the gaps between
// words.
func (s *canvas) drawJustified(l layout.Line, x, baseline, maxWidth, size float64) {
	extra := (maxWidth - l.Width) / float64(len(l.Words)-1)
	s.drawLinks(l.Words, x, baseline, extra, size)
	for i, w := range l.Words {
		s.drawWords(l.Words[i:i+1], x, baseline, size)
		x += w.Width + w.Gap + extra
	}
}

// drawWords draws words at their natural widths, with one PDF text operation
// for each stretch in the same font. It includes the spaces, so that the words
// stay separate when they are copied.
func (s *canvas) drawWords(words []layout.Word, x, baseline, size float64) {
	var (
		face  *typeface.Face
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
		for _, p := range w.Pieces {
			fallback := p.Glyph != nil && s.capturedText == nil // Pages needs only the text
			if p.IsTickBox || fallback || p.Face != face {
				flush()
			}
			face = p.Face

			if fallback {
				s.drawFallbackGlyph(p.Glyph, face, x, baseline, size)
				x += p.Width
				continue
			}
			if p.IsTickBox {
				s.drawTickBox(p.Text, x, baseline, size)
				x += p.Width
				continue
			}
			text.WriteString(p.Text)
			width += p.Width
		}

		if text.Len() > 0 || w.EndsWithFallbackGlyph() {
			text.WriteString(w.Spaces)
		}
		width += w.Gap
	}
	flush()
}

// setFont sets the face and size for the text that follows.
func (s *canvas) setFont(face *typeface.Face, size float64) {
	unchanged := s.face == face && s.size == size
	if s.capturedText != nil || unchanged {
		return
	}
	if _, used := s.usedFaces[face]; !used {
		s.usedFaces[face] = fnv.New64a()
		s.AddUTF8FontFromBytes(fpdfFamily(face), "", face.TTF)
	}
	s.SetFont(fpdfFamily(face), "", size)
	s.face, s.size = face, size
}

// drawText draws text in the current font, or only records it if the canvas is
// capturing text.
func (s *canvas) drawText(x, baseline float64, text string) {
	if s.capturedText != nil {
		s.capturedText[len(s.capturedText)-1] += text + " "
		return
	}
	_, _ = io.WriteString(s.usedFaces[s.face], text) // writing to a hash cannot fail
	s.Text(x, baseline, text)
}

// drawTickBox draws a box that is ticked (☑), crossed (☒) or empty (☐). It adds
// the character as invisible text, so that it can be copied.
func (s *canvas) drawTickBox(char string, x, baseline, size float64) {
	side, left := 0.62*size, x+(layout.TickBoxWidth-0.62)*size/2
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
		s.drawFallbackGlyph(blankTickBoxes[char], typeface.FaceFor(document.Run{}), x, baseline, size)
	}
}

// blankTickBoxes holds a glyph without an outline for each tick box. PDF/A
// forbids a character that its font lacks, even in invisible text.
var blankTickBoxes = func() map[string]*typeface.ClusterGlyph {
	glyphs := map[string]*typeface.ClusterGlyph{}
	for _, box := range typeface.TickBoxes {
		glyphs[string(box)] = &typeface.ClusterGlyph{Text: string(box), Width: layout.TickBoxWidth *
			typeface.GlyphUnits}
	}
	return glyphs
}()

// drawHorizontalRule draws a horizontal rule, centred in a column that starts at x and is
// maxWidth wide.
func (s *canvas) drawHorizontalRule(x, y, maxWidth, length float64) {
	const thickness = 0.75 // same as the rule in the DOCX
	side := (maxWidth - min(length, maxWidth)) / 2
	s.SetLineWidth(thickness)
	s.Line(x+side, y, x+maxWidth-side, y)
}

// A band is the bar and the background of a decision or an action.
type band struct {
	bar, shade  layout.Grey
	left, right float64 // of the text
	page        int
}

// drawBand draws b behind one line of text. It continues an equal band that ends
// just above, as Word does between paragraphs of one style.
func (s *canvas) drawBand(b band, top, bottom float64) {
	const padding, overlap = 1.5, 0.5 // the overlap hides the seams that viewers draw
	top -= padding
	if b == s.lastBand && top-s.lastBandBottom < layout.ParagraphGap {
		top = s.lastBandBottom - overlap
	}
	s.lastBand, s.lastBandBottom = b, bottom+padding
	fill := func(grey layout.Grey, left, right float64) {
		s.SetFillColor(int(grey), int(grey), int(grey))
		s.Rect(left, top, right-left, s.lastBandBottom-top, "F")
	}
	edge := b.left - layout.BarGap
	if b.shade != 0 {
		fill(b.shade, edge, b.right)
	}
	fill(b.bar, edge-layout.BarWidth, edge)
	s.SetFillColor(0, 0, 0)
}
