package pdfium

import (
	"image"
	"slices"
	"strings"
	"unicode"

	"github.com/klippa-app/go-pdfium/enums"
	"github.com/klippa-app/go-pdfium/requests"

	"thuky/meeting"
)

func (c *child) inspect(s Source) (summary Summary) {
	const pagesToRead = 3 // the fonts of a file seldom change later
	d := c.open(s)
	switch {
	case d.pages == 0:
		panic(ErrDamaged)
	case d.pages > meeting.MaxFilePages:
		panic(ErrTooLong)
	}

	shapes := []byte(strings.Repeat("0", d.pages))
	for i := range d.pages {
		if c.isPortrait(d, i) {
			shapes[i] = '1'
		}
		if i < pagesToRead {
			summary.LacksFonts = summary.LacksFonts || c.lacksFont(d.page(i))
			c.send(reply{})
		}
	}
	if slices.Contains(shapes, '1') {
		summary.Portrait = string(shapes)
	}

	summary.Pages, summary.HidesLayers = d.pages, !s.IsPicture && c.hidesLayers(d)
	c.close(d)
	return summary
}

// isPortrait reports whether a page is taller than wide, after any rotation.
func (c *child) isPortrait(d *document, page int) bool {
	size := orDamaged(c.FPDF_GetPageSizeByIndex(&requests.FPDF_GetPageSizeByIndex{Document: d.ref, Index: page}))
	return size.Height > size.Width
}

// lacksFont reports whether a page has a letter beyond Latin-1, such as "ế", in a font that is not embedded.
func (c *child) lacksFont(page requests.Page) (lacks bool) {
	const maxCharacters = 20_000
	text := must(c.FPDFText_LoadPage(&requests.FPDFText_LoadPage{Page: page})).TextPage
	count := must(c.FPDFText_CountChars(&requests.FPDFText_CountChars{TextPage: text})).Count

	for i := 0; i < min(count, maxCharacters) && !lacks; i++ {
		code := must(c.FPDFText_GetUnicode(&requests.FPDFText_GetUnicode{TextPage: text, Index: i})).Unicode
		if code <= unicode.MaxLatin1 || code > unicode.MaxRune || !unicode.IsLetter(rune(code)) {
			continue
		}
		object, err := c.FPDFText_GetTextObject(&requests.FPDFText_GetTextObject{TextPage: text, Index: i})
		if err != nil { // PDFium has added the character itself
			continue
		}
		font := must(c.FPDFTextObj_GetFont(&requests.FPDFTextObj_GetFont{PageObject: object.TextObject})).Font
		lacks = !must(c.FPDFFont_GetIsEmbedded(&requests.FPDFFont_GetIsEmbedded{Font: font})).IsEmbedded
	}

	must(c.FPDFText_ClosePage(&requests.FPDFText_ClosePage{TextPage: text}))
	return lacks
}

// draw returns a page on white. It leaves the source open for the next page.
func (c *child) draw(s Source, page int) *image.RGBA {
	if c.shown != nil && (c.shown.path != s.Path || s.Path == "") {
		c.close(c.shown)
		c.shown = nil
	}
	if c.shown == nil {
		c.shown = c.open(s)
	}

	height := screenHeight
	if c.isPortrait(c.shown, page) {
		height = portraitHeight
	}
	// Without both options, the stamps of signatures and the values in forms would vanish.
	drawn := must(c.RenderPageInPixels(&requests.RenderPageInPixels{
		Page: c.shown.page(page), Width: screenWidth, Height: height,
		RenderFlags: enums.FPDF_RENDER_FLAG_ANNOT, RenderForm: true,
	}))
	defer drawn.Cleanup()

	picture, _ := drawn.Result.RenderedImage.(*image.RGBA) // that is the default format
	picture.Pix = slices.Clone(picture.Pix)                // Cleanup frees the original
	if drawn.Result.HasTransparency {
		putOnWhite(picture.Pix)
	}
	return picture
}

// putOnWhite makes opaque the pixels of PDFium, which does not multiply colours by their alpha.
func putOnWhite(pixels []byte) {
	for p := range slices.Chunk(pixels, 4) {
		if alpha := uint32(p[3]); alpha < 0xff {
			for i := range 3 {
				p[i] = 0xff - uint8((0xff-uint32(p[i]))*alpha/0xff) //nolint:gosec // at most 0xff
			}
			p[3] = 0xff
		}
	}
}
