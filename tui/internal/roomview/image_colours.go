package roomview

import (
	"image/color"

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
	inkOnAccent // text in a box of inkAccent
)

// slideColours holds the background of each theme, followed by its inks up to
// inkTint. The backgrounds are those of package theme.
var slideColours = map[theme.Name][]uint32{
	theme.Ceremony: {0x870000, 0xffffff, 0xffd7d7, 0xffd700, 0xffd700, 0xffc4b8, 0x570000, 0x7a0000},
	theme.Dark:     {0x0c1117, 0xffffff, 0xb9c4d6, 0xffd372, 0x8ce28f, 0x6fa3e0, 0x2a3648, 0x182230},
	theme.Light:    {0xffffff, 0x12161f, 0x474d59, 0x9c1016, 0x14691f, 0x4a76ad, 0xdfe2e8, 0xf0f2f5},
	theme.Contrast: {0x000000, 0xffffff, 0xe0e0e0, 0xffe000, 0x4dff6e, 0xffffff, 0x555555, 0x222222},
}

// slidePalette returns the colours of the theme n, which must be one of
// [theme.SlideNames].
func slidePalette(n theme.Name) canvas.Palette {
	rgb := func(c uint32) color.RGBA {
		return color.RGBA{uint8(c >> 16), uint8(c >> 8), uint8(c), 0xff} //nolint:gosec // takes one byte each
	}
	p := canvas.Palette{Paper: rgb(slideColours[n][0])}
	for _, c := range slideColours[n][1:] {
		p.Inks = append(p.Inks, canvas.Blend{Front: rgb(c), Back: p.Paper})
	}
	p.Inks = append(p.Inks, canvas.Blend{Front: p.Paper, Back: p.Inks[inkAccent].Front})
	return p
}

// ink returns the ink for text in the tone t.
func (t Tone) ink() canvas.Ink {
	switch t {
	case Honour:
		return inkAccent
	case Good:
		return inkGood
	case Faint:
		return inkFaint
	}
	return inkText
}
