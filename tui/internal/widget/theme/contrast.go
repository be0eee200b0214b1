package theme

import (
	"image/color"
	"math"

	"github.com/charmbracelet/colorprofile"
)

// LowestContrast returns the lowest WCAG 2.1 contrast ratio of any text in the
// theme n, as a terminal of depth d shows it. The highest WCAG level requires
// 7. If the theme keeps the terminal's background, a typical one is assumed.
// The result is 0 if the terminal defines all the colours.
func LowestContrast(n Name, dark bool, d Depth) float64 {
	if d == Colours16 || d == NoColour {
		return 0
	}
	lowest := math.Inf(1)
	for _, x := range themePalette(n, dark).textColourPairs() {
		lowest = min(lowest, contrastRatio(d.displayedColour(x.fg), d.displayedColour(x.bg)))
	}
	return lowest
}

// displayedColour returns the palette colour c as a terminal of depth d shows
// it.
func (d Depth) displayedColour(c string) color.Color {
	if d == Colours256 {
		return colorprofile.ANSI256.Convert(parseColour(c))
	}
	return parseColour(c)
}

// luminance returns the relative luminance of c, as defined by WCAG 2.1.
func luminance(c color.Color) float64 {
	r, g, b, _ := c.RGBA()
	linear := func(v uint32) float64 {
		s := float64(v) / 0xffff
		if s <= 0.03928 {
			return s / 12.92
		}
		return math.Pow((s+0.055)/1.055, 2.4)
	}
	return 0.2126*linear(r) + 0.7152*linear(g) + 0.0722*linear(b)
}

// contrastRatio returns the WCAG 2.1 contrast ratio of a and b, from 1 to 21.
func contrastRatio(a, b color.Color) float64 {
	x, y := luminance(a), luminance(b)
	return (max(x, y) + 0.05) / (min(x, y) + 0.05)
}

// A colourPair is the foreground and background colour of one text style.
type colourPair struct {
	name   string
	fg, bg string
}

func (p palette) textColourPairs() []colourPair {
	return []colourPair{
		{"text", p.text, p.back},
		{"strong", p.strong, p.back},
		{"dim", p.dim, p.back},
		{"accent", p.accent, p.back},
		{"key", p.key, p.back},
		{"good", p.good, p.back},
		{"bad", p.bad, p.back},
		{"warn", p.warn, p.back},
		{"selected", p.selFg, p.selBg},
		{"badge", p.badgeFg, p.warn},
		{"next", p.badgeFg, p.key},
		{"text on a shade", p.text, p.shade},
		{"dim on the band", p.dim, p.band},
		{"key on the band", p.key, p.band},
	}
}
