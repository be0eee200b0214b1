package internal_test

import (
	"bytes"
	"testing"

	"github.com/xuri/excelize/v2"

	"thuky/data/export/internal/sheet"
	"thuky/data/fixture"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

func TestWriteXLSX_StoresPaddedCountAsNumber(t *testing.T) {
	t.Parallel()
	votes := document.Table{Columns: []document.Column{{Title: "Số phiếu"}}, Rows: [][]string{{"09"}, {"12"}}}
	var file bytes.Buffer
	fixture.Must(t, sheet.WriteXLSX(&file, paper.Document{Body: []document.Block{votes}}))
	book, err := excelize.OpenReader(&file)
	fixture.Must(t, err)

	for isRaw, want := range map[bool]string{true: "9", false: "09"} {
		got, err := book.GetCellValue(book.GetSheetName(0), "A2", excelize.Options{RawCellValue: isRaw})
		if got != want || err != nil {
			t.Errorf("got %q, %v; want %q", got, err, want)
		}
	}
}
