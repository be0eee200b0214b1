package internal_test

import (
	"bytes"
	"errors"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/sheet"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

func TestXLSX_OneWorksheetPerTable(t *testing.T) {
	t.Parallel()
	f := exporttest.OpenAsWorkbook(t, exporttest.SampleMinutes())
	want := []string{"…tham dự có quyền biểu quyết", "…tặng Cờ thi đua Ngành Tư pháp"}
	if got := f.GetSheetList(); !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
	for i, worksheet := range f.GetSheetList() {
		table := sheet.Tables(exporttest.SampleMinutes())[i]
		rows, err := f.GetRows(worksheet, excelize.Options{RawCellValue: true})
		if err != nil || len(rows) != len(table.Rows)+1 {
			t.Fatalf("%d rows, %v", len(rows), err)
		}
		if !slices.Equal(rows[0], layout.ColumnTitles(table.Table)) || rows[1][1] != table.Rows[0][1] {
			t.Errorf("%q", rows[:2])
		}
		panes, err := f.GetPanes(worksheet)
		if err != nil || !panes.Freeze || panes.YSplit != 1 {
			t.Errorf("%+v, %v", panes, err)
		}
		if width, err := f.GetColWidth(worksheet, "B"); err != nil || width < 30 {
			t.Errorf("the names have %v characters, %v", width, err)
		}
	}
	// Numbers are stored as numbers, and formatted as in the document.
	for cell, want := range map[string]string{"A2": "1", "C2": "13", "E3": "0.9231"} {
		got, err := f.GetCellValue(f.GetSheetName(1), cell, excelize.Options{RawCellValue: true})
		kind, err2 := f.GetCellType(f.GetSheetName(1), cell)
		numeric := kind == excelize.CellTypeNumber || kind == excelize.CellTypeUnset
		if err := errors.Join(err, err2); err != nil || got != want || !numeric {
			t.Errorf("%s is %q of type %v, %v", cell, got, kind, err)
		}
	}
	if shown, err := f.GetCellValue(f.GetSheetName(1), "E3"); err != nil || shown != "92.31%" {
		t.Errorf("a share is shown as %q, %v", shown, err)
	}
}

func TestXLSX_StoresFormulasAsText(t *testing.T) {
	t.Parallel()
	f := exporttest.OpenAsWorkbook(t, paper.Document{Body: []document.Block{hostileTable()}})
	worksheet := f.GetSheetName(0)
	for i, s := range hostileCells {
		cell, err := excelize.CoordinatesToCellName(1, i+2)
		if err != nil {
			t.Fatal(err)
		}
		formula, err := f.GetCellFormula(worksheet, cell)
		value, err2 := f.GetCellValue(worksheet, cell)
		if err := errors.Join(err, err2); err != nil || formula != "" || value != typeface.CleanText(s) {
			t.Errorf("%q is %q, formula %q, %v", s, value, formula, err)
		}
		id, err := f.GetCellStyle(worksheet, cell)
		if err != nil {
			t.Fatal(err)
		}
		style, err := f.GetStyle(id)
		if err != nil {
			t.Fatal(err)
		}
		customText := style.CustomNumFmt != nil && *style.CustomNumFmt == "@"
		if style.NumFmt != 49 && !customText {
			t.Errorf("%q does not have the Text format: %+v", s, style)
		}
	}
}

func TestXLSX_WorksheetNamesAreValid(t *testing.T) {
	t.Parallel()
	var body []document.Block
	for i, caption := range []string{
		"", "a/b:c*[d]?\\", strings.Repeat("Ư", 40), strings.Repeat("ư", 40), "'x'", "'", strings.Repeat("😀", 40),
		"Bảng",
	} {
		body = append(body, document.Table{
			Caption: caption, Columns: make([]document.Column, 1), Rows: [][]string{{strings.Repeat("1", i+1)}},
		})
	}
	if got := exporttest.OpenAsWorkbook(t, paper.Document{Body: body}).GetSheetList(); len(got) != len(body) {
		t.Errorf("%q", got)
	}
}

func TestXLSX_NamesWorksheetsAfterContent(t *testing.T) {
	t.Parallel()
	rows := 0
	table := func(caption string) document.Table {
		rows++
		return document.Table{
			Caption: caption, Columns: make([]document.Column, 1), Rows: [][]string{{strings.Repeat("1", rows)}},
		}
	}
	for _, c := range []struct {
		d    paper.Document
		want []string
	}{
		{
			paper.Document{
				Heading: "BẢNG ĐIỂM", Body: []document.Block{document.Heading{Text: "I. Các điểm:"}, table("")},
			},
			[]string{"Bảng điểm"},
		},
		{paper.Document{Name: "Chương trình", Body: []document.Block{table("Bảng 3. Nội dung")}}, []string{"Nội dung"}},
		{
			paper.Document{Heading: "BIÊN BẢN", Body: []document.Block{
				table(""), table(""),
				document.Heading{Text: "I. Thành phần tham dự:"},
				table(""),
				document.Heading{Level: 3, Text: "Bỏ phiếu kín đề nghị tặng Cờ thi đua Ngành Tư pháp"},
				table(""),
				document.Heading{Text: "a) Ai?/Gì*"},
				table(""),
				document.Heading{Text: strings.Repeat("Ư", 50)},
				table(""),
			}},
			[]string{
				"Biên bản", "Biên bản (2)", "Thành phần tham dự", "…tặng Cờ thi đua Ngành Tư pháp", "Ai--Gì-",
				strings.Repeat("Ư", 31),
			},
		},
	} {
		f := exporttest.OpenAsWorkbook(t, c.d)
		if got := f.GetSheetList(); !slices.Equal(got, c.want) {
			t.Errorf("%q", got)
		}
		if p, err := f.GetDocProps(); err != nil || p.Created != "" || p.Modified != "" {
			t.Errorf("%+v, %v", p, err)
		}
	}
}

func TestXLSX_IsReproducible(t *testing.T) {
	t.Parallel()
	var one, two bytes.Buffer
	if err := errors.Join(export.XLSX(&one, exporttest.SampleMinutes()),
		export.XLSX(&two, exporttest.SampleMinutes())); err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(one.Bytes(), two.Bytes()) {
		t.Error("two renderings differ")
	}
}

func TestXLSX_ReportsErrorsAndTruncatesLongCell(t *testing.T) {
	t.Parallel()
	var b bytes.Buffer
	if err := export.XLSX(&b, exporttest.SampleProposal()); !errors.Is(err, export.ErrNoTable) || b.Len() > 0 {
		t.Errorf("%v", err)
	}
	err := export.XLSX(&b, paper.Document{Body: []document.Block{document.Table{}}})
	if !errors.Is(err, export.ErrColumns) || b.Len() > 0 {
		t.Errorf("%v", err)
	}
	if err := export.XLSX(&exporttest.LimitedWriter{Capacity: 100}, exporttest.SampleMinutes()); !errors.Is(err,
		exporttest.ErrFull) {
		t.Errorf("%v", err)
	}
	long := document.Table{Columns: make([]document.Column, 1), Rows: [][]string{{strings.Repeat("ư", 40_000)}}}
	got, err := exporttest.OpenAsWorkbook(t, paper.Document{Body: []document.Block{long}}).GetCellValue("Bảng 1", "A2")
	if err != nil || !strings.HasSuffix(got, "ư…") {
		t.Errorf("%v", err)
	}
}

func TestXLSX_OpensInLibreOffice(t *testing.T) {
	t.Parallel()
	var b bytes.Buffer
	if err := export.XLSX(&b, exporttest.SampleMinutes()); err != nil {
		t.Fatal(err)
	}
	got := exporttest.ConvertWithLibreOffice(t, "bang.xlsx", b.Bytes(), "csv")
	if !strings.Contains(got, "STT,Đơn vị,Đại diện,Có mặt\n1,Văn phòng Bộ,Nguyễn Trần Phương Thảo Nguyên,x\n") {
		t.Errorf("LibreOffice reads\n%.500s", got)
	}
}

func BenchmarkXLSX100000Rows(b *testing.B) {
	d := paper.Document{Body: []document.Block{ballotLogTable(100_000)}}
	b.ReportAllocs()
	for b.Loop() {
		if err := export.XLSX(io.Discard, d); err != nil {
			b.Fatal(err)
		}
	}
}

// BenchmarkXLSX100000RowsPeak reports the peak heap growth during rendering,
// excluding the Document itself.
func BenchmarkXLSX100000RowsPeak(b *testing.B) {
	d := paper.Document{Body: []document.Block{ballotLogTable(100_000)}}
	var rise float64
	for b.Loop() {
		rise = max(rise, exporttest.PeakHeapGrowthMB(func() {
			if err := export.XLSX(io.Discard, d); err != nil {
				b.Fatal(err)
			}
		}))
	}
	b.ReportMetric(rise, "peak-MB")
}
