package render

import (
	"image"
	"image/color"
	"math"

	"thuky/tui/internal/roomview"
	"thuky/tui/internal/roomview/canvas"
	"thuky/tui/internal/widget/theme"
)

// Artwork holds the organisation's own pictures for slides. Either may be nil.
type Artwork struct {
	Logo       image.Image
	Background image.Image
}

// An ArtworkSource reads the organisation's pictures. A picture is nil if there is none,
// or if err says why it cannot be used.
type ArtworkSource func() (logo, background image.Image, err error)

// Load reads the pictures. The Artwork is usable even after an error. A nil source has
// no pictures.
func (read ArtworkSource) Load() (art Artwork, err error) {
	if read != nil {
		art.Logo, art.Background, err = read()
	}
	return art, err
}

// isBehind reports whether the slide p has the background picture. A speaker's slide does
// not, because its clock would repaint the picture every second.
func (a Artwork) isBehind(p roomview.Picture) bool {
	isTimed := p.State == "member" || p.State == "time-up"
	isFestive := p.IsBackdrop || (p.Banner != "" && isCeremonial(p))
	return a.Background != nil && isFestive && !isTimed
}

// coloursFor returns the theme in which p is painted. A background picture needs light inks.
func (a Artwork) coloursFor(p roomview.Picture) theme.Name {
	if a.isBehind(p) && p.Colours == theme.Light {
		return theme.Dark
	}
	return p.Colours
}

// veils returns a veil of the colour tint for the texts of d above footerTop, and one for those
// below. The rest of the background keeps its colours.
func veils(d canvas.Drawing, footerTop float64, tint color.RGBA) (all []canvas.Veil) {
	var body, footer image.Rectangle
	for _, t := range d.Texts {
		right := t.X + canvas.Width(t.Text, t.Weight)*t.Size
		area := image.Rect(int(t.X-contentGap), int(t.Y-t.Size-4), int(right+contentGap), int(t.Y+t.Size*.4))
		switch {
		case t.Ink >= inkOnAccent: // the text has a box of its own
		case t.Y < footerTop:
			body = body.Union(area.Inset(-12))
		default:
			footer = footer.Union(area)
		}
	}
	for _, r := range []image.Rectangle{body, footer} {
		box := canvas.Box{X: float64(r.Min.X), Y: float64(r.Min.Y), W: float64(r.Dx()), H: float64(r.Dy())}
		box.Ink = inkPanel
		if opacity := opacityFor(d.Background, r, tint); opacity > 0 {
			all = append(all, canvas.Veil{Box: box, Opacity: opacity})
		}
	}
	return all
}

// opacityFor returns how much of the colour tint must cover an area of the background, for light
// text to have a contrast of 4.5 to 1.
func opacityFor(background canvas.Box, area image.Rectangle, tint color.RGBA) (opacity float64) {
	const step, maxLuminance = 16, .075
	whole := background.Picture.Bounds()
	scale := max(background.W/float64(whole.Dx()), background.H/float64(whole.Dy()))
	light := func(back uint32, front uint8) float64 {
		return math.Pow(float64(back)/0xffff*(1-opacity)+float64(front)/0xff*opacity, 2.2)
	}
	for y := area.Min.Y; y < area.Max.Y; y += step {
		for x := area.Min.X; x < area.Max.X; x += step {
			r, g, b, _ := background.Picture.At(
				whole.Min.X+whole.Dx()/2+int((float64(x)-background.X-background.W/2)/scale),
				whole.Min.Y+whole.Dy()/2+int((float64(y)-background.Y-background.H/2)/scale)).RGBA()
			for opacity < 1 && .2126*light(r, tint.R)+.7152*light(g, tint.G)+.0722*light(b, tint.B) > maxLuminance {
				opacity += 1.0 / 32
			}
		}
	}
	return opacity
}
