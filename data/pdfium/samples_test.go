package pdfium

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"image"
	"image/color"
	"image/jpeg"
	"math"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"testing"

	"thuky/data/fixture"
)

// save writes a file, and returns its Source.
func save(t testing.TB, name string, content []byte) Source {
	t.Helper()
	s := Source{Name: name, Path: filepath.Join(t.TempDir(), name), IsPicture: filepath.Ext(name) != ".pdf"}
	fixture.Write(t, s.Path, content)
	return s
}

// photograph returns a JPEG file with smooth colours and some grain. Its top left corner is black.
func photograph(t testing.TB, w, h int) []byte {
	t.Helper()
	random, picture := rand.New(rand.NewPCG(1, 2)), image.NewRGBA(image.Rect(0, 0, w, h))
	for y := range h {
		for x := range w {
			wave := func(n float64) uint8 { return uint8(170 + 60*math.Sin(n) + 12*random.Float64()) }
			c := color.RGBA{wave(7 * float64(x) / float64(w)), wave(5 * float64(y) / float64(h)), wave(0), 0xff}
			if x < w/4 && y < h/4 {
				c = color.RGBA{A: 0xff}
			}
			picture.SetRGBA(x, y, c)
		}
	}

	var out bytes.Buffer
	fixture.Must(t, jpeg.Encode(&out, picture, nil))
	return out.Bytes()
}

// scan returns a page that is one JPEG picture, as a scanner makes it.
func scan(t testing.TB) []byte {
	entries := "/Type/XObject/Subtype/Image/Width 1240/Height 1754" +
		"/ColorSpace/DeviceRGB/BitsPerComponent 8/Filter/DCTDecode"
	return fixture.OnePagePDF("", "/Resources<</XObject<</I 5 0 R>>>>", "595 0 0 842 0 0 cm/I Do",
		fixture.PDFStream(entries, string(photograph(t, 1240, 1754))))
}

// rotated returns a page with a black corner, whose box does not start at the origin.
func rotated(degrees int) []byte {
	return fixture.OnePagePDF("", fmt.Sprintf("/MediaBox[-100 -200 595 842]/CropBox[0 0 595 842]/Rotate %d", degrees),
		"0 600 200 242 re f BT/F 60 Tf 220 700 Td(Top left)Tj ET 0 0 1 rg -100 -200 695 200 re f 2 0 0 2 0 0 cm")
}

// form returns a page with a filled field, a field without an appearance, and a comment.
func form() []byte {
	const field = "<</Type/Annot/Subtype/Widget/FT/Tx/F 4/P 3 0 R/DA(/F 90 Tf 0 g)"
	return fixture.OnePagePDF("/AcroForm<</Fields[5 0 R 6 0 R]/DR<<"+fixture.PDFFont+">>>>",
		"/Annots[5 0 R 6 0 R 8 0 R]",
		"BT/F 24 Tf 40 790 Td(Claim)Tj ET",
		field+"/T(a)/V(Ada Sample)/Rect[40 620 560 740]/AP<</N 7 0 R>>>>",
		field+"/T(b)/V(1,250.00)/Rect[40 420 560 540]>>",
		fixture.PDFStream("/Type/XObject/Subtype/Form/BBox[0 0 520 120]/Resources<<"+fixture.PDFFont+">>",
			"/Tx BMC BT/F 90 Tf 2 30 Td(Ada Sample)Tj ET EMC"),
		"<</Type/Annot/Subtype/Text/F 4/Rect[560 800 580 820]/Contents(PRIVATECOMMENT)>>")
}

// endless returns a page that would take hours to draw, but little memory. Each cell of its pattern is
// filled with the next pattern.
func endless() []byte {
	const levels = 6
	fill := "/Pattern cs/P scn " + strings.Repeat("0 0 595 842 re f ", 50)
	pattern := func(object int) string { return fmt.Sprintf("/Resources<</Pattern<</P %d 0 R>>>>", object) }

	var patterns []string
	for i := range levels {
		entries := "/PatternType 1/PaintType 1/TilingType 1/BBox[0 0 595 842]/XStep 595/YStep 842"
		if i == levels-1 {
			patterns = append(patterns, fixture.PDFStream(entries+"/Resources<<>>", "0 0 595 842 re f"))
		} else {
			patterns = append(patterns, fixture.PDFStream(entries+pattern(6+i), fill))
		}
	}
	return fixture.OnePagePDF("", pattern(5), fill, patterns...)
}

// hungry returns a small file whose page has a thousand million shapes, in forms that use each other.
func hungry() []byte {
	const levels = 9
	uses := func(object int) string { return fmt.Sprintf("/Resources<</XObject<</X %d 0 R>>>>", object) }
	const entries = "/Type/XObject/Subtype/Form/BBox[0 0 595 842]"

	var forms []string
	for i := range levels {
		forms = append(forms, fixture.PDFStream(entries+uses(6+i), strings.Repeat("/X Do ", 10)))
	}
	path := "0 0 m " + strings.Repeat("1 2 3 4 5 6 c ", 2000) + "S"
	return fixture.OnePagePDF("", uses(5), "/X Do", append(forms, fixture.PDFStream(entries, path))...)
}

// impressSlides returns the PDF that LibreOffice Impress makes of slides with a photograph, text and bars.
func impressSlides(t testing.TB, count int) Source {
	t.Helper()
	var pages strings.Builder
	background := base64.StdEncoding.EncodeToString(photograph(t, 1920, 1080))
	for i := range count {
		fmt.Fprintf(&pages, `<draw:page draw:master-page-name="M"><draw:frame svg:x="0cm" svg:y="0cm" svg:width="28cm"
svg:height="15.75cm"><draw:image><office:binary-data>%s</office:binary-data></draw:image></draw:frame>`, background)
		fmt.Fprintf(&pages, `<draw:frame draw:style-name="t" svg:x="8cm" svg:y="1cm"
svg:width="19cm" svg:height="3cm"><draw:text-box><text:p text:style-name="H">%d. Kết quả phong trào thi đua</text:p>
</draw:text-box></draw:frame>`, i+1)
		for bar := range 5 {
			height := (bar*3+i)%8 + 1
			fmt.Fprintf(&pages, `<draw:rect svg:x="%dcm" svg:y="%dcm" svg:width="2cm" svg:height="%dcm"/>`,
				8+3*bar, 14-height, height)
		}
		pages.WriteString("</draw:page>")
	}

	var namespaces string
	for prefix, name := range map[string]string{
		"office": "office", "style": "style", "text": "text", "draw": "drawing", "fo": "xsl-fo-compatible",
		"svg": "svg-compatible",
	} {
		namespaces += fmt.Sprintf(` xmlns:%s="urn:oasis:names:tc:opendocument:xmlns:%s:1.0"`, prefix, name)
	}
	source := save(t, "slides.fodp", fmt.Appendf(nil, `<?xml version="1.0" encoding="UTF-8"?><office:document%s
office:version="1.2" office:mimetype="application/vnd.oasis.opendocument.presentation"><office:automatic-styles>
<style:page-layout style:name="L"><style:page-layout-properties fo:page-width="28cm" fo:page-height="15.75cm"
fo:margin="0cm"/></style:page-layout><style:style style:name="t" style:family="graphic"><style:graphic-properties
draw:fill="solid" draw:fill-color="#ffffff" draw:opacity="80%%"/></style:style><style:style style:name="H"
style:family="paragraph"><style:text-properties fo:font-size="32pt"/></style:style></office:automatic-styles>
<office:master-styles><style:master-page style:name="M" style:page-layout-name="L"/></office:master-styles>
<office:body><office:presentation>%s</office:presentation></office:body>
</office:document>`, namespaces, &pages))

	dir := filepath.Dir(source.Path)
	fixture.Output(t, "soffice", "--headless", "--convert-to", "pdf", "--outdir", dir, source.Path)
	return Source{Name: "slides.pdf", Path: filepath.Join(dir, "slides.pdf")}
}
