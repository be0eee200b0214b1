package table_test

import (
	"bytes"
	"encoding/csv"
	"slices"
	"testing"

	"golang.org/x/text/encoding/unicode"
	"pgregory.net/rapid"

	data "thuky/data/table"
	"thuky/meeting/name"
)

// The cells of a table do not depend on the separator, encoding or file type.
func TestParse_SameCellsInEveryFileFormat(t *testing.T) {
	words := []string{
		"", "", "Sở Lao động, Thương binh và Xã hội", "Hội \"Chữ thập đỏ\"", "97,5", "95", "1", "x", "Vụ A; Vụ B",
		"(sở,ban,ngành)", "Ông Nguyễn\nVăn A", "024 3733 1131", "Thanh tra Bộ", "- Ghi chú", "a;b;c",
	}
	encodeCSV := func(comma rune, rows [][]string) []byte {
		var b bytes.Buffer
		w := csv.NewWriter(&b)
		w.Comma = comma
		must(t, w.WriteAll(rows))
		return b.Bytes()
	}
	rapid.Check(t, func(r *rapid.T) {
		wide := rapid.IntRange(1, 6).Draw(r, "columns")
		var rows [][]string
		var grid [][]any
		var want []string
		for i := range 1 + rapid.IntRange(1, 12).Draw(r, "rows") {
			row := append(rapid.SliceOfN(rapid.SampledFrom(words), wide, wide).Draw(r, "row"), "Vụ")
			if i == 0 {
				row = []string{"TT", "Đơn vị", "Họ và tên", "Chức vụ", "Điện thoại", "Điểm", "Ghi chú"}[:wide+1]
			}
			var cells []any
			for _, cell := range row {
				cells, want = append(cells, cell), append(want, name.Clean(cell))
			}
			rows, grid = append(rows, row), append(grid, cells)
		}
		utf16Encoder := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder()
		unicodeText, err := utf16Encoder.Bytes(encodeCSV('\t', rows))
		must(t, err)
		for form, raw := range map[string][]byte{
			"commas":          encodeCSV(',', rows),
			"semicolons":      encodeCSV(';', rows),
			"tabs":            encodeCSV('\t', rows),
			"Unicode text":    unicodeText,
			"CR line endings": bytes.ReplaceAll(encodeCSV(';', rows), []byte("\n"), []byte("\r")),
			"XLSX":            newWorkbook(t, grid),
		} {
			sheets, err := data.Parse(raw, data.Auto)
			if err != nil {
				r.Fatalf("%s: %v\n%s", form, err, raw)
			}
			var got []string
			for _, line := range sheets[0].Lines {
				got = append(got, line.Cells...)
			}
			if !slices.Equal(got, want) {
				r.Fatalf("%s: %q\nwant %q\n%s", form, got, want, raw)
			}
		}
	})
}
