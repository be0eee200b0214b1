package export

import (
	"bytes"
	"encoding/base64"
	"image/png"

	"codeberg.org/go-pdf/fpdf"

	"thuky/meeting/paper"
)

// logoSize is how large the logo of a paper is printed, in points: 14 mm high, unless it would then be wider than 55 mm.
func logoSize(d paper.Document) (width, height float64) {
	c, _ := png.DecodeConfig(bytes.NewReader(d.Logo)) // check has read it
	scale := min(points(14)/float64(c.Height), points(55)/float64(c.Width))
	return float64(c.Width) * scale, float64(c.Height) * scale
}

// besideLogo is the room in points to the right of the column in whose middle the logo stands: that of the body's name.
func (p page) besideLogo() float64 {
	if !p.look.decree {
		return 0
	}
	_, nation := p.letterhead()
	return points(nation)
}

// logoGap is the room in points below a logo.
const logoGap = 4

func (p *pdf) logo() {
	if p.doc.Logo == nil {
		return
	}
	width, height := logoSize(p.doc)
	left := points(p.page.left) + (points(p.page.room())-p.page.besideLogo()-width)/2
	p.flow.add(pdfBox{height: height, after: logoGap, stay: true, draw: func(top float64) {
		options := fpdf.ImageOptions{ImageType: "PNG"}
		p.canvas.RegisterImageOptionsReader("logo", options, bytes.NewReader(p.doc.Logo))
		p.canvas.ImageOptions("logo", left, top, width, height, false, options, 0, "")
	}})
}

// logoID is the relation of the main part of a DOCX to its logo.
const logoID = "rId5"

func (x *docx) logo() {
	if x.doc.Logo == nil {
		return
	}
	const perPoint, drawing = 12700, "http://schemas.openxmlformats.org/drawingml/2006/" // a drawing's unit of length, and its names
	width, height := logoSize(x.doc)
	cx, cy := int(width*perPoint), int(height*perPoint)
	x.putf(`<w:p><w:pPr><w:pStyle w:val="%s"/><w:keepNext/><w:spacing w:after="%d"/><w:ind w:left="0" w:right="%d"/></w:pPr>`,
		styleCentred, logoGap*twipsPerPoint, int(x.page.besideLogo()*twipsPerPoint))
	x.putf(`<w:r><w:drawing><wp:inline xmlns:wp="%swordprocessingDrawing"><wp:extent cx="%d" cy="%d"/>`, drawing, cx,
		cy)
	x.putf(`<wp:docPr id="1" name="Logo" descr="Logo"/><a:graphic xmlns:a="%smain"><a:graphicData uri="%[1]spicture">`,
		drawing)
	x.putf(`<pic:pic xmlns:pic="%spicture"><pic:nvPicPr><pic:cNvPr id="1" name="logo.png"/><pic:cNvPicPr/></pic:nvPicPr>`,
		drawing)
	x.putf(`<pic:blipFill><a:blip r:embed="%s"/><a:stretch><a:fillRect/></a:stretch></pic:blipFill>`, logoID)
	x.putf(`<pic:spPr><a:xfrm><a:off x="0" y="0"/><a:ext cx="%d" cy="%d"/></a:xfrm>`, cx, cy)
	x.put(`<a:prstGeom prst="rect"><a:avLst/></a:prstGeom></pic:spPr></pic:pic></a:graphicData></a:graphic>`)
	x.put("</wp:inline></w:drawing></w:r></w:p>\n")
}

func (h hypertext) logo(d paper.Document) {
	if d.Logo == nil {
		return
	}
	width, _ := logoSize(d)
	h.putf(`<div style="margin: 0 %.0fpt %dpt 0; text-align: center"><img alt="Logo" style="width: %.0fpt" src="data:image/png;base64,%s"></div>`+"\n",
		pageOf(d).besideLogo(), logoGap, width, base64.StdEncoding.EncodeToString(d.Logo))
}
