package templates

import (
	"bytes"
	"encoding/csv"
	"errors"
	"fmt"

	"github.com/xuri/excelize/v2"

	"thuky/meeting/lang"
	"thuky/meeting/roster"
)

// Kind is a kind of file in which there is an empty list of members: its extension.
type Kind string

// The kinds of lists.
const (
	XLSX Kind = "xlsx"
	CSV  Kind = "csv"
)

// Kinds lists them, the one to recommend first.
func Kinds() []Kind { return []Kind{XLSX, CSV} }

// FileName is what the template of that kind is called in a language.
func (k Kind) FileName(l lang.Lang) string { return forms[l].file + "." + string(k) }

// form is the template in a language: what its file and its sheet are called, how wide its columns are, in characters, and its
// rows: the titles, then two examples of what to write.
type form struct {
	file, sheet string
	widths      []float64
	rows        [][]string
}

var forms = [...]form{
	lang.Vietnamese: {"danh-sach-don-vi", "Danh sách đơn vị", []float64{6, 44, 30, 26, 16, 14, 16}, [][]string{
		{"STT", "Đơn vị", "Họ và tên người đại diện", "Chức vụ", "Điện thoại", "Điểm tự chấm", "Điểm chấm chéo"},
		{"1", roster.ExampleMark + " Văn phòng Bộ", "Ông Nguyễn Văn A", "Chánh Văn phòng", "0912 345 678", "97,5", "96"},
		{"2", roster.ExampleMark + " Thanh tra Bộ", "Bà Trần Thị B", "Phó Chánh Thanh tra", "024 3733 1131", "95", "95"},
	}},
	lang.English: {"members", "Members", []float64{6, 44, 30, 26, 20}, [][]string{
		{"No.", "Member", "Representative", "Office", "Phone"},
		{"1", "EXAMPLE Northern Branch", "Mr Ben Jones", "Branch Secretary", "020 7946 0018"},
		{"2", "EXAMPLE Ann Smith", "", "Treasurer", "07700 900123"},
	}},
}

// List is an empty list of members to fill in, with two examples that are not read. The CSV is UTF-8 with a byte-order mark and
// commas, as every table that is exported: the comma is what Windows in Vietnamese parts lists with, and where Excel is
// set otherwise and saves semicolons or tabs, they are read too. The cells of the workbook are text, so that a telephone
// number keeps its zero.
func List(kind Kind, l lang.Lang) ([]byte, error) {
	switch kind {
	case XLSX:
		return forms[l].xlsx()
	case CSV:
		return forms[l].csv()
	}
	return nil, fmt.Errorf("templates: no list of kind %q", kind)
}

func (f form) csv() ([]byte, error) {
	var b bytes.Buffer
	b.WriteString("\ufeff")
	w := csv.NewWriter(&b)
	w.UseCRLF = true
	err := w.WriteAll(f.rows)
	return b.Bytes(), err
}

func (f form) xlsx() (raw []byte, err error) {
	book, sheet := excelize.NewFile(), f.sheet
	defer func() { err = errors.Join(err, book.Close()) }()
	bold, err := book.NewStyle(&excelize.Style{
		Font: &excelize.Font{Bold: true}, Alignment: &excelize.Alignment{WrapText: true, Vertical: "center"},
	})
	if err != nil {
		return nil, err
	}
	text, err := book.NewStyle(&excelize.Style{NumFmt: 49}) // "@"
	if err != nil {
		return nil, err
	}
	if err := book.SetSheetName(book.GetSheetName(0), sheet); err != nil {
		return nil, err
	}
	last := roster.ColumnName(len(f.widths))
	err = errors.Join(
		book.SetColStyle(sheet, "A:"+last, text),
		book.SetCellStyle(sheet, "A1", last+"1", bold),
		book.SetPanes(sheet, &excelize.Panes{Freeze: true, YSplit: 1, TopLeftCell: "A2", ActivePane: "bottomLeft"}),
	)
	for i, width := range f.widths {
		letter := roster.ColumnName(i + 1)
		err = errors.Join(err, book.SetColWidth(sheet, letter, letter, width))
	}
	for i, row := range f.rows {
		err = errors.Join(err, book.SetSheetRow(sheet, fmt.Sprintf("A%d", i+1), &row))
	}
	if err != nil {
		return nil, err
	}
	var b bytes.Buffer
	if _, err := book.WriteTo(&b); err != nil {
		return nil, err
	}
	return b.Bytes(), nil
}
