package internal_test

import (
	"encoding/xml"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

func TestDOCX_PrintedSamplesMatchText(t *testing.T) {
	t.Parallel()
	// Cover characters that XML escapes, line breaks, and more signatures than
	// fit in one row.
	signs := paper.Document{
		File: "ky-hieu", Heading: "A & B < C > \"D\"", Body: []document.Block{document.Text("dòng 1\ndòng 2 & 'e' %d ]]>")},
		Signatures: make([]document.Signature, 7), Receivers: []string{"Lưu: VT"},
	}
	for i := range signs.Signatures {
		signs.Signatures[i] = document.Signature{
			Office: fmt.Sprintf("ỦY VIÊN %d", i+1), Name: fmt.Sprintf("Nguyễn Văn %c", 'A'+i),
		}
	}
	checkPrintedText(t, append(exporttest.AllSamples(), signs))
}

func TestDOCX_PrintedDemoMatchesText(t *testing.T) { checkPrintedText(t, exporttest.DemoDocuments()) }

// checkPrintedText prints documents with LibreOffice and compares the result
// with Text.
func checkPrintedText(t *testing.T, documents []paper.Document) {
	t.Helper()
	dir := exporttest.PrintWithLibreOffice(t, documents)
	for _, d := range documents {
		var text strings.Builder
		for _, p := range exporttest.PageBodies(t, d, filepath.Join(dir, d.File+".pdf")) {
			text.WriteString(withoutRepeatedHeader(p, text.String(), d))
		}
		if got, want := text.String(), exporttest.WithoutSpaces(export.Text(d)); got != want {
			t.Errorf("%s is printed as\n%s\nwant\n%s", d.File, got, want)
		}
	}
}

// withoutRepeatedHeader is like exporttest.WithoutTableHeader for the page that follows
// the text before. It keeps the header of a table that starts on this page.
func withoutRepeatedHeader(page, before string, d paper.Document) string {
	if strings.HasPrefix(exporttest.WithoutSpaces(export.Text(d)), before+page) {
		return page
	}
	return exporttest.WithoutTableHeader(page, d)
}

func TestDOCX_PrintedPageFollowsDecree30(t *testing.T) {
	t.Parallel()
	dir := exporttest.PrintWithLibreOffice(t, exporttest.DecreeSamples())
	for _, d := range exporttest.DecreeSamples() {
		var book struct {
			Pages []exporttest.PrintedPage `xml:"body>doc>page"`
		}
		out := exporttest.PDFToText(t, "-bbox-layout", filepath.Join(dir, d.File+".pdf"))
		if err := xml.Unmarshal([]byte(out), &book); err != nil {
			t.Fatal(err)
		}
		for i, s := range book.Pages {
			if d.Unpaged {
				i = 0
			}
			exporttest.CheckMargins(t, i+1, s)
		}
		first := book.Pages[0].Words
		for i, w := range first {
			if w.Text == "Độc" { // the motto ends seven words later
				printedWidth := first[i+7].XMax - w.XMin
				exporttest.CheckRange(t, "the motto's measured width against the printed one",
					typeface.TimesBold.Width(document.StateMotto,
						exporttest.DecreeSize(layout.StyleMotto))/printedWidth,
					.99,
					1.01)
			}
			if w.Text == "CỘNG" && first[i+7].YMin != w.YMin {
				t.Error("the nation's name wraps")
			}
		}
	}
}

func TestDOCX_KeepsClosingWithEndOfBody(t *testing.T) {
	t.Parallel()
	documents, together := exporttest.ClosingCases()
	dir := exporttest.PrintWithLibreOffice(t, documents)
	for _, d := range documents {
		pages := strings.Split(exporttest.PDFToText(t, "-raw", filepath.Join(dir, d.File+".pdf")), "\f")
		exporttest.CheckClosing(t, d, pages, together[d.File])
	}
}

func TestDOCX_KeepsRelatedBlocksTogether(t *testing.T) {
	t.Parallel()
	d, together := exporttest.PaginationCases()
	dir := exporttest.PrintWithLibreOffice(t, []paper.Document{d})
	exporttest.CheckOnSamePage(t, strings.Split(exporttest.PDFToText(t, "-raw", filepath.Join(dir, d.File+".pdf")),
		"\f"), together)
}

// This checks the KeepNext properties directly, so it does not need
// LibreOffice.
func TestDOCX_SetsKeepNext(t *testing.T) {
	t.Parallel()
	row := func(s string) []string { return []string{s} }
	d := paper.Document{Body: []document.Block{
		document.Text("Trước."),
		document.Heading{Level: 2, Text: "1."},
		document.Text("Từ 15 giờ."),
		document.Heading{Level: 3, Text: "a)"},
		document.Text("Giữ."), document.Text("Ý kiến:"), document.Dash("một:"), document.Dash("hai"),
		document.Text("…………"),
		document.Text("…"), document.Text("…a"),
		document.Heading{Level: 2, Text: "2."},
		document.Text("Chỉ thế."),
		document.Heading{Level: 2, Text: "3."},
		document.Text("Bảng:"),
		document.Table{
			Columns: []document.Column{{}}, Rows: [][]string{row("r1"), row("r2"), row("r3")},
		},
		document.Text("Sau:"),
		document.Break{},
		document.Table{
			Columns: []document.Column{{}},
			Rows:    [][]string{row("s1"), row("s2"), row("s3"), row("s4"), row("s5"), row("s6"), row("s7")},
		},
	}}
	var kept []string
	for _, p := range exporttest.ParseDOCXPart(t, d, "word/document.xml").FindAll("p") {
		if len(p.FindAll("keepNext")) > 0 {
			kept = append(kept, textContent(p))
		}
	}
	want := []string{"Từ 15 giờ.", "Giữ.", "Ý kiến:", "- một:", "…………", "…", "Bảng:", "r1", "r2", "s1", "s6"}
	if !slices.Equal(kept, want) {
		t.Errorf("kept: %q", kept)
	}
}

func TestDOCX_PrintsAwkwardTablesInFull(t *testing.T) {
	t.Parallel()
	empty := paper.Document{File: "empty", Signatures: make([]document.Signature, 1), Body: []document.Block{
		document.Table{Columns: make([]document.Column, 1), NoHeader: true},
	}}
	for _, d := range append(exporttest.AwkwardTables(), empty) {
		exporttest.CheckDOCXStrictly(t, d.File, exporttest.DOCXParts(t, d))
	}
	dir := exporttest.PrintWithLibreOffice(t, exporttest.AwkwardTables())
	for _, d := range exporttest.AwkwardTables() {
		exporttest.CheckAllWordsPrinted(t, d, filepath.Join(dir, d.File+".pdf"))
	}
}
