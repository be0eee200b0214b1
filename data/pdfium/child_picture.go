package pdfium

import (
	"bytes"
	"image"
	"image/color"
	"image/draw"
	_ "image/gif" // the formats of meeting.File.IsPicture
	_ "image/jpeg"
	"image/png"

	"codeberg.org/go-pdf/fpdf"
	_ "golang.org/x/image/bmp"
	_ "golang.org/x/image/webp"

	"thuky/data/internal/exif"
)

// maxPixels limits a picture, so that decoding it stays within maxMemory.
const maxPixels = 64 << 20

// orientations maps each EXIF orientation to the matrix that turns the unit square the right way up.
var orientations = [...]fpdf.TransformMatrix{
	1: {A: 1, D: 1},
	2: {A: -1, D: 1, E: 1},
	3: {A: -1, D: -1, E: 1, F: 1},
	4: {A: 1, D: -1, F: 1},
	5: {B: -1, C: -1, E: 1, F: 1},
	6: {B: -1, C: 1, F: 1},
	7: {B: 1, C: 1},
	8: {B: 1, C: -1, E: 1},
}

// pictureAsPDF returns a PDF with one page, which the picture in file fills.
func pictureAsPDF(file []byte) []byte {
	const longSide = 842 // that of A4, in points
	config, format, err := image.DecodeConfig(bytes.NewReader(file))
	switch {
	case err != nil || config.Width < 1 || config.Height < 1:
		panic(ErrDamaged)
	case int64(config.Width)*int64(config.Height) > maxPixels:
		panic(ErrTooHeavy)
	}

	m := orientations[exif.Orientation(file)]
	scale := longSide / float64(max(config.Width, config.Height))
	w, h := max(1, float64(config.Width)*scale), max(1, float64(config.Height)*scale)
	if m.A == 0 { // it lies on its side
		w, h = h, w
	}

	picture, _, err := image.Decode(bytes.NewReader(file)) // PDFium would show half of a truncated one
	must(0, damagedIf(err))
	if format != "jpeg" || config.ColorModel == color.RGBAModel { // a PDF can hold other JPEGs as they are
		file, format = opaquePNG(picture), "png"
	}

	pdf := fpdf.NewCustom(&fpdf.InitType{UnitStr: "pt", Size: fpdf.SizeType{Wd: w, Ht: h}})
	options := fpdf.ImageOptions{ImageType: format}
	pdf.AddPage()
	pdf.RegisterImageOptionsReader("picture", options, bytes.NewReader(file))
	pdf.TransformBegin()
	pdf.Transform(fpdf.TransformMatrix{A: m.A * w, B: m.B * h, C: m.C * w, D: m.D * h, E: m.E * w, F: m.F * h})
	pdf.ImageOptions("picture", 0, h-1, 1, 1, false, options, 0, "")
	pdf.TransformEnd()

	var out bytes.Buffer
	must(0, damagedIf(pdf.Output(&out)))
	return out.Bytes()
}

func damagedIf(err error) error {
	if err != nil {
		return ErrDamaged
	}
	return nil
}

// opaquePNG returns a picture on white, in the only form of PNG that fpdf takes quickly.
func opaquePNG(picture image.Image) []byte {
	flat := image.NewRGBA(picture.Bounds())
	draw.Draw(flat, flat.Rect, image.White, image.Point{}, draw.Src)
	draw.Draw(flat, flat.Rect, picture, flat.Rect.Min, draw.Over)

	var out bytes.Buffer
	must(0, (&png.Encoder{CompressionLevel: png.BestSpeed}).Encode(&out, flat))
	return out.Bytes()
}
