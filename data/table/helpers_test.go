package table_test

import (
	"archive/zip"
	"bytes"
	"io"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

// newWorkbook returns an XLSX file with rows on the worksheet "Danh sách",
// after applying edits.
func newWorkbook(t testing.TB, rows [][]any, edits ...func(f *excelize.File) error) []byte {
	t.Helper()
	f := excelize.NewFile()
	defer func() { must(t, f.Close()) }()
	must(t, f.SetSheetName("Sheet1", "Danh sách"))
	for i, row := range rows {
		cell, err := excelize.CoordinatesToCellName(1, i+1)
		must(t, err)
		must(t, f.SetSheetRow("Danh sách", cell, &row))
	}
	for _, m := range edits {
		must(t, m(f))
	}
	var b bytes.Buffer
	_, err := f.WriteTo(&b)
	must(t, err)
	return b.Bytes()
}

// withMergedCells returns an edit that merges ranges such as "A1:C1".
func withMergedCells(areas ...string) func(f *excelize.File) error {
	return func(f *excelize.File) error {
		for _, a := range areas {
			from, to, _ := strings.Cut(a, ":")
			if err := f.MergeCell("Danh sách", from, to); err != nil {
				return err
			}
		}
		return nil
	}
}

// withFormula returns an edit that sets a cell's formula. The cell's value
// becomes the cached result.
func withFormula(cell, text string) func(f *excelize.File) error {
	return func(f *excelize.File) error { return f.SetCellFormula("Danh sách", cell, text) }
}

// zipFiles returns a zip archive. files alternates between names and contents.
func zipFiles(t testing.TB, files ...string) []byte {
	t.Helper()
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for i := 0; i < len(files); i += 2 {
		part, err := w.Create(files[i])
		must(t, err)
		_, err = io.WriteString(part, files[i+1])
		must(t, err)
	}
	must(t, w.Close())
	return b.Bytes()
}

// editWorkbookPart returns a copy of the workbook raw with change applied to
// the named part.
func editWorkbookPart(t testing.TB, raw []byte, part string, change func(string) string) []byte {
	t.Helper()
	z, err := zip.NewReader(bytes.NewReader(raw), int64(len(raw)))
	must(t, err)
	var files []string
	for _, f := range z.File {
		in, err := f.Open()
		must(t, err)
		text, err := io.ReadAll(in)
		must(t, err)
		if f.Name == part {
			text = []byte(change(string(text)))
		}
		files = append(files, f.Name, string(text))
	}
	return zipFiles(t, files...)
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
