package export

import (
	"bytes"
	"encoding/base64"
	"image/png"

	"codeberg.org/go-pdf/fpdf"

	"thuky/meeting/paper"
)

// logoSize returns the printed size of the logo of d, in points. The logo is 14
// mm high, or less if it would then be wider than 55 mm.
func logoSize(d paper.Document) (width, height float64) {
	c, _ := png.DecodeConfig(bytes.NewReader(d.Logo)) // checkDocument has validated it
	scale := min(mmToPoints(14)/float64(c.Height), mmToPoints(55)/float64(c.Width))
	return float64(c.Width) * scale, float64(c.Height) * scale
}

// logoRightIndent returns the right indent, in points, that centres the logo
// above the organisation's name.
func (p pageLayout) logoRightIndent() float64 {
	if !p.typography.followsDecree30 {
		return 0
	}
	_, nation := p.letterheadWidths()
	return mmToPoints(nation)
}

// logoGap is the space below a logo, in points.
const logoGap = 4

func (p *pdfRenderer) addLogo() {
	if p.doc.Logo == nil {
		return
	}
	width, height := logoSize(p.doc)
	left := mmToPoints(p.page.left) + (mmToPoints(p.page.textWidth())-p.page.logoRightIndent()-width)/2
	p.flow.add(pdfBox{height: height, after: logoGap, keepNext: true, draw: func(top float64) {
		options := fpdf.ImageOptions{ImageType: "PNG"}
		p.canvas.RegisterImageOptionsReader("logo", options, bytes.NewReader(p.doc.Logo))
		p.canvas.ImageOptions("logo", left, top, width, height, false, options, 0, "")
	}})
}

// logoID is the ID by which the main XML file in a DOCX archive refers to the
// logo image.
const logoID = "rId5"

func (x *docxWriter) writeLogo() {
	if x.doc.Logo == nil {
		return
	}
	const (
		perPoint = 12700 // DrawingML measures in English Metric Units
		drawing  = "http://schemas.openxmlformats.org/drawingml/2006/"
	)
	width, height := logoSize(x.doc)
	cx, cy := int(width*perPoint), int(height*perPoint)
	x.writeRawf(`<w:p><w:pPr><w:pStyle w:val="%s"/><w:keepNext/>`, styleCentred)
	x.writeRawf(`<w:spacing w:after="%d"/><w:ind w:left="0" w:right="%d"/></w:pPr>`,
		logoGap*twipsPerPoint, int(x.page.logoRightIndent()*twipsPerPoint))
	x.writeRawf(`<w:r><w:drawing><wp:inline xmlns:wp="%swordprocessingDrawing">`, drawing)
	x.writeRawf(`<wp:extent cx="%d" cy="%d"/>`, cx, cy)
	x.writeRaw(`<wp:docPr id="1" name="Logo" descr="Logo"/>`)
	x.writeRawf(`<a:graphic xmlns:a="%smain"><a:graphicData uri="%[1]spicture">`, drawing)
	x.writeRawf(`<pic:pic xmlns:pic="%spicture">`, drawing)
	x.writeRaw(`<pic:nvPicPr><pic:cNvPr id="1" name="logo.png"/><pic:cNvPicPr/></pic:nvPicPr>`)
	x.writeRawf(`<pic:blipFill><a:blip r:embed="%s"/><a:stretch><a:fillRect/></a:stretch></pic:blipFill>`, logoID)
	x.writeRawf(`<pic:spPr><a:xfrm><a:off x="0" y="0"/><a:ext cx="%d" cy="%d"/></a:xfrm>`, cx, cy)
	x.writeRaw(`<a:prstGeom prst="rect"><a:avLst/></a:prstGeom></pic:spPr></pic:pic></a:graphicData></a:graphic>`)
	x.writeRaw("</wp:inline></w:drawing></w:r></w:p>\n")
}

func (h htmlWriter) writeLogo(d paper.Document) {
	if d.Logo == nil {
		return
	}
	width, _ := logoSize(d)
	h.writeRawf(`<div style="margin: 0 %.0fpt %dpt 0; text-align: center">`+
		`<img alt="Logo" style="width: %.0fpt" src="data:image/png;base64,%s"></div>`+"\n",
		pageLayoutOf(d).logoRightIndent(), logoGap, width, base64.StdEncoding.EncodeToString(d.Logo))
}
