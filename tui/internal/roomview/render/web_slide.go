package render

import (
	"fmt"
	"image"
	"time"

	"thuky/meeting/lang"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/widget"
)

// A WebSlide is a picture as a browser shows it.
type WebSlide struct {
	SVG   string `json:"svg"`
	Paper string `json:"paper"` // the colour behind it, as in CSS
}

// WebOptions hold everything besides a picture that determines a WebSlide.
type WebOptions struct {
	Lang                   lang.Lang
	Artwork                Artwork
	LogoURL, BackgroundURL string
	Part                   image.Image // see [roomview.Picture]; nil to show the title instead
	PartURL                string
	Turn                   int // see [roomview.PageTimer.Turn]
}

// DrawForWeb lays out p as a terminal with real type would, for a window whose height is the
// given percentage of its width.
func DrawForWeb(p roomview.Picture, heightPercent int, opts WebOptions) WebSlide {
	p.Colours, p.Page = opts.Artwork.coloursFor(p), p.PrintedPage()
	size := image.Pt(gridWidth, gridWidth*heightPercent/100)
	f, palette := widget.Frame{Lang: opts.Lang}.WithSize(size.X, size.Y), slidePalette(p.Colours)
	drawing, _, _ := layOutImage(f, p, opts.Artwork, size, time.Duration(opts.Turn)*roomview.PageTime)
	if opts.Part != nil {
		drawing = partDrawing(opts.Part, size)
	}
	address := func(picture image.Image) string {
		switch picture {
		case opts.Part:
			return opts.PartURL
		case opts.Artwork.Logo:
			return opts.LogoURL
		}
		return opts.BackgroundURL
	}
	paper := palette.Paper
	return WebSlide{drawing.SVG(palette, size, address), fmt.Sprintf("#%02x%02x%02x", paper.R, paper.G, paper.B)}
}
