package export

import (
	"bytes"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"thuky/meeting/paper"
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
	for _, d := range append(allSamples(), demoDocuments()...) {
		if len(dataTables(d)) == 0 {
			continue
		}
		f := openAsWorkbook(t, d)
		for i, sheet := range f.GetSheetList() {
			if !dataTables(d)[i].NoHeader {
				checkPrintSetup(t, d.File+", "+sheet, f, sheet)
			}
		}
		var b bytes.Buffer
		if err := XLSX(&b, d); err != nil {
			t.Fatal(err)
		}
		for _, p := range must(unzip(b.Bytes())) {
			if root, err := parseXML(p.data); err != nil {
				t.Errorf("%s, %s: %v", d.File, p.name, err)
			} else if strings.HasPrefix(p.name, "xl/worksheets/") {
				if len(root.findAll("f")) > 0 {
					t.Errorf("%s, %s: a formula", d.File, p.name)
				}
				checkChildOrder(t, d.File+", "+p.name, root, worksheetOrder)
			}
		}
	}
}

func checkChildOrder(t *testing.T, what string, e *xmlElement, sequence []string) {
	t.Helper()
	at := 0
	for _, c := range e.children {
		for at < len(sequence) && sequence[at] != c.name {
			at++
		}
		if at == len(sequence) {
			t.Errorf("%s: <%s> is out of its place in <%s>", what, c.name, e.name)
			return
		}
		at++ // each element occurs once
	}
}

func checkPrintSetup(t *testing.T, what string, f *excelize.File, sheet string) {
	t.Helper()
	layout, err := f.GetPageLayout(sheet)
	if err != nil || *layout.Size != 9 || *layout.FitToWidth != 1 || *layout.FitToHeight != 0 {
		t.Errorf("%s: %+v, %v", what, layout, err)
	}
	if props, err := f.GetSheetProps(sheet); err != nil || props.FitToPage == nil || !*props.FitToPage {
		t.Errorf("%s: %+v, %v", what, props, err)
	}
	if panes, err := f.GetPanes(sheet); err != nil || !panes.Freeze || panes.YSplit != 1 {
		t.Errorf("%s: %+v, %v", what, panes, err)
	}
	titles, firstRow := 0, "'"+strings.ReplaceAll(sheet, "'", "''")+"'!$1:$1"
	for _, n := range f.GetDefinedName() {
		if n.Name == "_xlnm.Print_Titles" && n.Scope == sheet && n.RefersTo == firstRow {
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
		table := paper.Table{Columns: make([]paper.Column, columns), Rows: [][]string{make([]string, columns)}}
		for i := range columns {
			table.Columns[i].Title, table.Rows[0][i] = "Đơn vị", "Vụ Tổ chức cán bộ"
		}
		f := openAsWorkbook(t, paper.Document{Body: []paper.Block{table}})
		if layout, err := f.GetPageLayout(f.GetSheetName(0)); err != nil || *layout.Orientation != want {
			t.Errorf("%d columns: %v, %v", columns, *layout.Orientation, err)
		}
	}
}

// An apostrophe in a worksheet name must be escaped in the reference to its
// title row.
func TestXLSX_PrintTitlesEscapeApostrophe(t *testing.T) {
	t.Parallel()
	f := openAsWorkbook(t, paper.Document{Body: []paper.Block{paper.Table{
		Caption: "L'Oréal's", Columns: []paper.Column{{Title: "a"}}, Rows: [][]string{{"x"}},
	}}})
	checkPrintSetup(t, "apostrophe", f, f.GetSheetName(0))
}
