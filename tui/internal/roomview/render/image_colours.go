package render

import (
	"image/color"

	"thuky/tui/internal/roomview"
	"thuky/tui/internal/roomview/canvas"
	"thuky/tui/internal/widget/theme"
)

// The inks of a slide in real type.
const (
	inkText canvas.Ink = iota
	inkFaint
	inkAccent // headings, rules and honours
	inkGood
	inkBar
	inkTrack    // the empty part of a bar
	inkTint     // close to the paper: the rays of a backdrop, and every other row of a table
	inkPanel    // the band behind a heading, cards and the squares behind numbers
	inkOnAccent // text in a box of inkAccent
	inkTextOnPanel
	inkFaintOnPanel
	inkAccentOnPanel
)

// slideColours holds the background of each theme, followed by its inks up to
// inkPanel. The backgrounds are those of package theme.
var slideColours = map[theme.Name][]uint32{
	theme.Ceremony: {0x870000, 0xffffff, 0xffd7d7, 0xffd700, 0xffd700, 0xffc4b8, 0x570000, 0x7a0000, 0x570000},
	theme.Dark:     {0x0c1117, 0xffffff, 0xb9c4d6, 0xffd372, 0x8ce28f, 0x6fa3e0, 0x2a3648, 0x151b22, 0x1e252e},
	theme.Light:    {0xffffff, 0x12161f, 0x474d59, 0x9c1016, 0x14591f, 0x4a76ad, 0xdfe2e8, 0xf6f7f9, 0xeceef2},
	theme.Contrast: {0x000000, 0xffffff, 0xe0e0e0, 0xffe000, 0x4dff6e, 0xffffff, 0x555555, 0x161616, 0x262626},
}

// slidePalette returns the colours of the theme n, or of the dark theme if n is not one of
// [theme.SlideNames].
func slidePalette(n theme.Name) canvas.Palette {
	if slideColours[n] == nil {
		n = theme.Dark
	}
	rgb := func(c uint32) color.RGBA {
		return color.RGBA{uint8(c >> 16), uint8(c >> 8), uint8(c), 0xff} //nolint:gosec // takes one byte each
	}
	p := canvas.Palette{Paper: rgb(slideColours[n][0])}
	for _, c := range slideColours[n][1:] {
		p.Inks = append(p.Inks, canvas.Blend{Front: rgb(c), Back: p.Paper})
	}
	p.Inks = append(p.Inks, canvas.Blend{Front: p.Paper, Back: p.Inks[inkAccent].Front})
	for _, ink := range []canvas.Ink{inkText, inkFaint, inkAccent} {
		p.Inks = append(p.Inks, canvas.Blend{Front: p.Inks[ink].Front, Back: p.Inks[inkPanel].Front})
	}
	return p
}

// inkOf returns the ink for text in the tone t.
func inkOf(t roomview.Tone) canvas.Ink {
	switch t {
	case roomview.Honour:
		return inkAccent
	case roomview.Good:
		return inkGood
	case roomview.Faint:
		return inkFaint
	}
	return inkText
}

// PanelColour returns the colour of the band on slides in the theme n.
// The control strip has it too.
func PanelColour(n theme.Name) color.RGBA { return slidePalette(n).Inks[inkPanel].Front }
