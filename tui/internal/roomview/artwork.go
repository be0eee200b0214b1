package roomview

import (
	"image"
	"image/draw"
	"math"
)

// Artwork holds the organisation's own pictures for slides. Either may be nil.
type Artwork struct {
	Logo       image.Image
	Background image.Image // for backdrops; dark enough for white and gold text
}

// An ArtworkSource reads the organisation's pictures. A picture is nil if there is none,
// or if err says why it cannot be used.
type ArtworkSource func() (logo, background image.Image, err error)

// Load reads the pictures and prepares them for slides. The Artwork is usable even
// after an error. A nil source has no pictures.
func (read ArtworkSource) Load() (art Artwork, err error) {
	if read == nil {
		return art, nil
	}
	art.Logo, art.Background, err = read()
	if art.Background != nil {
		art.Background = dimmed(art.Background)
	}
	return art, err
}

// dimmed returns an opaque copy of picture on which the text of a backdrop has a contrast
// of at least 4.5 to 1. Colours keep their hue, and dark ones hardly change.
func dimmed(picture image.Image) *image.RGBA {
	const gamma, maxLuminance = 2.2, .105
	var light [256]float64
	for i := range light {
		light[i] = math.Pow(float64(i)/0xff, gamma)
	}
	var factors [1024]float64 // by luminance
	for i := range factors {
		factors[i] = math.Pow(1+float64(i)/float64(len(factors))/maxLuminance, -1/gamma)
	}
	out := image.NewRGBA(picture.Bounds())
	draw.Draw(out, out.Rect, picture, out.Rect.Min, draw.Src)
	for p := out.Pix; len(p) > 0; p = p[4:] {
		luminance := .2126*light[p[0]] + .7152*light[p[1]] + .0722*light[p[2]]
		factor := factors[int(luminance*float64(len(factors)-1))]
		for i, channel := range p[:3] {
			p[i] = uint8(float64(channel) * factor)
		}
		p[3] = 0xff
	}
	return out
}
