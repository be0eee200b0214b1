package internal_test

import (
	"archive/zip"
	"bytes"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/sheet"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/seeded"
)

// worksheetOrder is the required order of a worksheet's elements (ECMA-376,
// sml.xsd, CT_Worksheet). Excel repairs a file with a different order.
var worksheetOrder = strings.Fields(`sheetPr dimension sheetViews sheetFormatPr cols sheetData sheetCalcPr
	sheetProtection protectedRanges scenarios autoFilter sortState dataConsolidate customSheetViews mergeCells
	phoneticPr conditionalFormatting dataValidations hyperlinks printOptions pageMargins pageSetup headerFooter
	rowBreaks colBreaks customProperties cellWatches ignoredErrors smartTags drawing`)

// Every demo workbook opens in Excel without repair and has no formulas. It
// prints one page wide, with the column titles frozen and repeated on every
// page.
func TestXLSX_IsValidAndReadyToPrint(t *testing.T) {
	t.Parallel()
	for _, d := range append(exporttest.AllSamples(), seeded.Sample(exporttest.DemoDocuments())...) {
		if len(sheet.Tables(d)) == 0 {
			continue
		}
		f := exporttest.OpenAsWorkbook(t, d)
		for i, worksheet := range f.GetSheetList() {
			if !sheet.Tables(d)[i].NoHeader {
				checkPrintSetup(t, d.File+", "+worksheet, f, worksheet)
			}
		}
		var b bytes.Buffer
		if err := export.XLSX(&b, d); err != nil {
			t.Fatal(err)
		}
		for _, p := range exporttest.Must(exporttest.Unzip(b.Bytes())) {
			if root, err := exporttest.ParseXML(p.Data); err != nil {
				t.Errorf("%s, %s: %v", d.File, p.Name, err)
			} else if strings.HasPrefix(p.Name, "xl/worksheets/") {
				if len(root.FindAll("f")) > 0 {
					t.Errorf("%s, %s: a formula", d.File, p.Name)
				}
				checkChildOrder(t, d.File+", "+p.Name, root, worksheetOrder)
			}
		}
	}
}

func checkChildOrder(t *testing.T, what string, e *exporttest.XMLElement, sequence []string) {
	t.Helper()
	at := 0
	for _, c := range e.Children {
		for at < len(sequence) && sequence[at] != c.Name {
			at++
		}
		if at == len(sequence) {
			t.Errorf("%s: <%s> is out of its place in <%s>", what, c.Name, e.Name)
			return
		}
		at++ // each element occurs once
	}
}

func checkPrintSetup(t *testing.T, what string, f *excelize.File, worksheet string) {
	t.Helper()
	layout, err := f.GetPageLayout(worksheet)
	if err != nil || *layout.Size != 9 || *layout.FitToWidth != 1 || *layout.FitToHeight != 0 {
		t.Errorf("%s: %+v, %v", what, layout, err)
	}
	if props, err := f.GetSheetProps(worksheet); err != nil || props.FitToPage == nil || !*props.FitToPage {
		t.Errorf("%s: %+v, %v", what, props, err)
	}
	if panes, err := f.GetPanes(worksheet); err != nil || !panes.Freeze || panes.YSplit != 1 {
		t.Errorf("%s: %+v, %v", what, panes, err)
	}
	titles, firstRow := 0, "'"+strings.ReplaceAll(worksheet, "'", "''")+"'!$1:$1"
	for _, n := range f.GetDefinedName() {
		if n.Name == "_xlnm.Print_Titles" && n.Scope == worksheet && n.RefersTo == firstRow {
			titles++
		}
	}
	if titles != 1 {
		t.Errorf("%s: its titles are printed %d times", what, titles)
	}
}

func TestXLSX_WideTableIsLandscape(t *testing.T) {
	t.Parallel()
	for columns, want := range map[int]string{3: "portrait", 8: "landscape"} {
		table := document.Table{Columns: make([]document.Column, columns), Rows: [][]string{make([]string, columns)}}
		for i := range columns {
			table.Columns[i].Title, table.Rows[0][i] = "Đơn vị", "Vụ Tổ chức cán bộ"
		}
		f := exporttest.OpenAsWorkbook(t, paper.Document{Body: []document.Block{table}})
		if layout, err := f.GetPageLayout(f.GetSheetName(0)); err != nil || *layout.Orientation != want {
			t.Errorf("%d columns: %v, %v", columns, *layout.Orientation, err)
		}
	}
}

// An apostrophe in a worksheet name must be escaped in the reference to its
// title row.
func TestXLSX_PrintTitlesEscapeApostrophe(t *testing.T) {
	t.Parallel()
	f := exporttest.OpenAsWorkbook(t, paper.Document{Body: []document.Block{document.Table{
		Caption: "L'Oréal's", Columns: []document.Column{{Title: "a"}}, Rows: [][]string{{"x"}},
	}}})
	checkPrintSetup(t, "apostrophe", f, f.GetSheetName(0))
}

// Some readers, such as exceljs, recognise a workbook's properties only by
// their usual namespace prefixes.
func TestXLSX_PropertiesHaveNamespacePrefixes(t *testing.T) {
	t.Parallel()
	var file bytes.Buffer
	if err := export.XLSX(&file, exporttest.SampleScores()); err != nil {
		t.Fatal(err)
	}
	parts := exporttest.Must(exporttest.Unzip(file.Bytes()))
	core := parts[slices.IndexFunc(parts, func(p exporttest.ArchivePart) bool {
		return p.Name == "docProps/core.xml"
	})].Data
	if bare := regexp.MustCompile(`<\w+[ >]`).Find(core); bare != nil || !bytes.Contains(core, []byte("<dc:title>")) {
		t.Errorf("%s in %s", bare, core)
	}
}

// ISO/IEC 29500-2, annex C, lists the ZIP versions that a package may need.
func TestXLSX_StatesZIPVersionTwo(t *testing.T) {
	t.Parallel()
	var file bytes.Buffer
	if err := sheet.WriteXLSX(&file, exporttest.SampleScores()); err != nil {
		t.Fatal(err)
	}

	for _, part := range exporttest.Must(zip.NewReader(bytes.NewReader(file.Bytes()), int64(file.Len()))).File {
		if part.ReaderVersion != 20 {
			t.Errorf("%s needs ZIP version %d", part.Name, part.ReaderVersion)
		}
	}
}
