package render

import (
	"slices"
	"strings"

	"thuky/tui/internal/roomview/canvas"
)

// A slide in real type is built from panels. All their measurements are on the grid.

// A panel is a part of a slide in real type. It grows downwards.
type panel struct {
	canvas.Drawing
	width, height float64
	overflows     bool // a line is wider than the panel
}

// A textStyle says how a panel sets text.
type textStyle struct {
	size    float64
	weight  canvas.Weight
	ink     canvas.Ink
	centred bool
	oneLine bool // the text must not wrap
}

// The height of a line and the position of its baseline, in ems. They leave
// space for the stacked accents of Vietnamese.
const (
	lineHeight = 1.2
	baseline   = .96
)

func (s textStyle) widthOf(text string) float64 { return canvas.Width(text, s.weight) * s.size }

// wrap breaks a paragraph in this style into lines of at most the given width.
func (s textStyle) wrap(paragraph string, width float64) []string {
	setting := canvas.Setting{Size: s.size, Weight: s.weight, Centred: s.centred, OneLine: s.oneLine}
	return setting.Wrap(paragraph, width)
}

func regular(size float64, ink canvas.Ink) textStyle { return textStyle{size: size, ink: ink} }

func bold(size float64, ink canvas.Ink) textStyle {
	return textStyle{size: size, weight: canvas.Bold, ink: ink}
}

func (s textStyle) inCentre() textStyle { s.centred = true; return s }

// steppedDown returns s in the next smaller size of the scale, if one of the texts is
// wider than width.
func (s textStyle) steppedDown(width float64, texts ...string) textStyle {
	if slices.ContainsFunc(texts, func(t string) bool { return s.widthOf(t) > width }) {
		s.size = smaller(s.size)
	}
	return s
}

// fits reports whether the panel's content is within its width and the given height.
func (p *panel) fits(height float64) bool { return !p.overflows && p.height <= height }

// put adds one line of text whose top left corner is at x, y. The panel does not grow.
func (p *panel) put(text string, s textStyle, x, y float64) {
	if text != "" {
		p.Texts = append(p.Texts, canvas.Text{
			Text: text, X: x, Y: y + s.size*baseline, Size: s.size, Weight: s.weight, Ink: s.ink,
		})
	}
}

// putInRow adds one line of text that starts at x, and whose capitals are centred on middle.
func (p *panel) putInRow(text string, s textStyle, x, middle float64) {
	p.put(text, s, x, middle-s.size*lineHeight/2)
}

// add adds text like write, after a gap and one size smaller if it is too wide for a line.
func (p *panel) add(gap float64, text string, s textStyle) {
	if text != "" {
		p.skip(gap)
		p.write(text, s.steppedDown(p.width, text))
	}
}

// write adds text at the bottom of the panel, on as many lines as it needs.
func (p *panel) write(text string, s textStyle) {
	for paragraph := range strings.Lines(text) {
		for _, line := range s.wrap(paragraph, p.width) {
			free := p.width - s.widthOf(line)
			p.overflows = p.overflows || free < 0
			if !s.centred {
				free = 0
			}
			p.put(line, s, free/2, p.height)
			p.height += s.size * lineHeight
		}
	}
}

// setLive notes whether the digits that the panel has so far change often.
func (p *panel) setLive(isLive bool) {
	for i := range p.Texts {
		p.Texts[i].IsLive = isLive
	}
}

// fill adds a rectangle. The panel does not grow.
func (p *panel) fill(ink canvas.Ink, x, y, w, h float64) {
	p.Boxes = append(p.Boxes, canvas.Box{X: x, Y: y, W: w, H: h, Ink: ink})
}

// outline adds a line of the given thickness around area, inset from its edges.
func (p *panel) outline(area canvas.Box, inset, thickness float64) {
	x, y, w, h := area.X+inset, area.Y+inset, area.W-2*inset, area.H-2*inset
	p.fill(inkAccent, x, y, w, thickness)
	p.fill(inkAccent, x, y+h-thickness, w, thickness)
	p.fill(inkAccent, x, y, thickness, h)
	p.fill(inkAccent, x+w-thickness, y, thickness, h)
}

// skip adds a gap at the bottom of the panel, unless the panel is empty.
func (p *panel) skip(gap float64) {
	if p.height > 0 {
		p.height += gap
	}
}

// place adds other with its top left corner at x, y, and grows to hold it.
func (p *panel) place(other panel, x, y float64) {
	p.Add(other.Drawing, x, y)
	p.height, p.overflows = max(p.height, y+other.height), p.overflows || other.overflows
}

// truncate shortens text to the given width, and ends it with an ellipsis if so.
func (s textStyle) truncate(text string, width float64) string {
	for words := strings.Fields(text); len(words) > 0 && s.widthOf(text) > width; {
		words = words[:len(words)-1]
		text = strings.Join(words, " ") + "…"
	}
	return text
}
