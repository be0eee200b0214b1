package pdfium

import (
	"fmt"
	"runtime"

	"github.com/klippa-app/go-pdfium/enums"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"
	"github.com/klippa-app/go-pdfium/structs"
)

// appendPages adds the pages of s to the bound document, which will have total pages. The order of the
// steps matters: flattening before the import can lose text.
func (c *child) appendPages(s Source, total int) {
	const pagesPerCollection = 200
	if c.book == "" {
		c.book = must(c.FPDF_CreateNewDocument(&requests.FPDF_CreateNewDocument{})).Document
	}

	d := c.open(s)
	c.drawFormValues(d)
	orDamaged(c.FPDF_ImportPages(&requests.FPDF_ImportPages{Source: d.ref, Destination: c.book, Index: c.bound}))
	c.close(d)

	for range d.pages {
		ref := orDamaged(c.FPDF_LoadPage(&requests.FPDF_LoadPage{Document: c.book, Index: c.bound})).Page
		page := requests.Page{ByReference: &ref}
		c.bound++
		c.addNumber(page, fmt.Sprintf("%d / %d", c.bound, total))
		must(c.FPDFPage_Flatten(&requests.FPDFPage_Flatten{Page: page}))
		must(c.FPDF_ClosePage(&requests.FPDF_ClosePage{Page: ref}))

		c.send(reply{Bound: c.bound})
		if c.bound%pagesPerCollection == 0 {
			runtime.GC()
		}
	}
}

// drawFormValues loads each page of a form, which gives an appearance to any field that lacks one.
func (c *child) drawFormValues(d *document) {
	if must(c.FPDF_GetFormType(&requests.FPDF_GetFormType{Document: d.ref})).FormType == enums.FPDF_FORMTYPE_NONE {
		return
	}

	form := must(c.FPDFDOC_InitFormFillEnvironment(&requests.FPDFDOC_InitFormFillEnvironment{
		Document: d.ref, FormFillInfo: structs.FPDF_FORMFILLINFO{ // the library requires these callbacks
			FFI_Invalidate:         func(references.FPDF_PAGE, float64, float64, float64, float64) {},
			FFI_SetCursor:          func(enums.FXCT) {},
			FFI_SetTimer:           func(int, func(int)) int { return 0 },
			FFI_KillTimer:          func(int) {},
			FFI_GetLocalTime:       func() structs.FPDF_SYSTEMTIME { return structs.FPDF_SYSTEMTIME{} },
			FFI_GetPage:            func(references.FPDF_DOCUMENT, int) *references.FPDF_PAGE { return nil },
			FFI_GetRotation:        func(references.FPDF_PAGE) enums.FPDF_PAGE_ROTATION { return 0 },
			FFI_ExecuteNamedAction: func(string) {},
		},
	})).FormHandle

	for i := range d.pages {
		ref := orDamaged(c.FPDF_LoadPage(&requests.FPDF_LoadPage{Document: d.ref, Index: i})).Page
		page := requests.Page{ByReference: &ref}
		must(c.FORM_OnAfterLoadPage(&requests.FORM_OnAfterLoadPage{Page: page, FormHandle: form}))
		must(c.FORM_OnBeforeClosePage(&requests.FORM_OnBeforeClosePage{Page: page, FormHandle: form}))
		must(c.FPDF_ClosePage(&requests.FPDF_ClosePage{Page: ref}))
		c.send(reply{})
	}
	must(c.FPDFDOC_ExitFormFillEnvironment(&requests.FPDFDOC_ExitFormFillEnvironment{FormHandle: form}))
}

// The strip below an A4 page, in points.
const stripHeight, numberSize, a4Height = 24, 10, 842

// addNumber adds a white strip with a label below a page, so that the label covers nothing. It is a
// stamp, because rewriting the content of each page takes ten times as long.
func (c *child) addNumber(page requests.Page, label string) {
	const digitWidth, baseline = .5 * numberSize, 9
	box, toPage, width := c.addStrip(page)

	strip := must(c.FPDFPageObj_CreateNewRect(&requests.FPDFPageObj_CreateNewRect{W: width, H: stripHeight})).PageObject
	white := structs.FPDF_COLOR{R: 0xff, G: 0xff, B: 0xff, A: 0xff}
	must(c.FPDFPageObj_SetFillColor(&requests.FPDFPageObj_SetFillColor{PageObject: strip, FillColor: white}))
	must(c.FPDFPath_SetDrawMode(&requests.FPDFPath_SetDrawMode{
		PageObject: strip, FillMode: enums.FPDF_FILLMODE_WINDING,
	}))

	font := &requests.FPDFPageObj_NewTextObj{Document: c.book, Font: "Helvetica", FontSize: numberSize}
	number := must(c.FPDFPageObj_NewTextObj(font)).PageObject
	must(c.FPDFText_SetText(&requests.FPDFText_SetText{PageObject: number, Text: label}))
	centred := structs.FPDF_FS_MATRIX{A: 1, D: 1, E: (width - digitWidth*float32(len(label))) / 2, F: baseline}
	must(c.FPDFPageObj_Transform(&requests.FPDFPageObj_Transform{PageObject: number, Transform: centred}))

	kind := &requests.FPDFPage_CreateAnnot{Page: page, Subtype: enums.FPDF_ANNOT_SUBTYPE_STAMP}
	stamp := must(c.FPDFPage_CreateAnnot(kind)).Annotation
	must(c.FPDFAnnot_SetRect(&requests.FPDFAnnot_SetRect{Annotation: stamp, Rect: box}))
	for _, object := range []references.FPDF_PAGEOBJECT{strip, number} {
		must(c.FPDFPageObj_Transform(&requests.FPDFPageObj_Transform{PageObject: object, Transform: toPage}))
		must(c.FPDFAnnot_AppendObject(&requests.FPDFAnnot_AppendObject{Annotation: stamp, PageObject: object}))
	}
	must(c.FPDFPage_CloseAnnot(&requests.FPDFPage_CloseAnnot{Annotation: stamp}))
}

// addStrip extends a page at the edge that is shown at the bottom. It returns the page's new box, the
// matrix from the strip's coordinates to the page's, and the width of the strip.
func (c *child) addStrip(page requests.Page) (box structs.FPDF_FS_RECTF, m structs.FPDF_FS_MATRIX, width float32) {
	box = must(c.FPDF_GetPageBoundingBox(&requests.FPDF_GetPageBoundingBox{Page: page})).Rect
	w, h := box.Right-box.Left, box.Top-box.Bottom
	k := max(1, w/a4Height, h/a4Height) // some scanners make a point of each pixel

	switch must(c.FPDFPage_GetRotation(&requests.FPDFPage_GetRotation{Page: page})).PageRotation {
	case enums.FPDF_PAGE_ROTATION_90_CW:
		box.Right += k * stripHeight
		m, width = structs.FPDF_FS_MATRIX{B: k, C: -k, E: box.Right, F: box.Bottom}, h
	case enums.FPDF_PAGE_ROTATION_180_CW:
		box.Top += k * stripHeight
		m, width = structs.FPDF_FS_MATRIX{A: -k, D: -k, E: box.Right, F: box.Top}, w
	case enums.FPDF_PAGE_ROTATION_270_CW:
		box.Left -= k * stripHeight
		m, width = structs.FPDF_FS_MATRIX{B: -k, C: k, E: box.Left, F: box.Top}, h
	default:
		box.Bottom -= k * stripHeight
		m, width = structs.FPDF_FS_MATRIX{A: k, D: k, E: box.Left, F: box.Bottom}, w
	}

	media := requests.FPDFPage_SetMediaBox{
		Page: page, Left: box.Left, Bottom: box.Bottom, Right: box.Right, Top: box.Top,
	}
	must(c.FPDFPage_SetMediaBox(&media))
	must(c.FPDFPage_SetCropBox(new(requests.FPDFPage_SetCropBox(media))))
	return box, m, width / k
}
