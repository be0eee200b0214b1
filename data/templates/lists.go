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

// Kind is the file format of a blank member list. Its value is the file
// extension.
type Kind string

// The formats of member lists.
const (
	XLSX Kind = "xlsx"
	CSV  Kind = "csv"
)

// Kinds returns the formats of member lists, the recommended one first.
func Kinds() []Kind { return []Kind{XLSX, CSV} }

// FileName returns the name of the blank member list in format k and language
// l.
func (k Kind) FileName(l lang.Lang) string { return memberLists[l].file + "." + string(k) }

// A memberList is the content of the blank member list in one language.
type memberList struct {
	file, sheet string     // names of the file and the worksheet
	widths      []float64  // column widths, in characters
	rows        [][]string // the column titles, then two examples
}

var memberLists = [...]memberList{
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

// List returns a blank member list for the user to fill in. Its two example
// rows are ignored on import.
//
// The CSV is UTF-8 with a byte order mark and commas, like exported tables. The
// comma is the list separator of Vietnamese Windows. If Excel saves the file
// with semicolons or tabs instead, it can still be imported. The workbook's
// cells have the Text format, so that phone numbers keep their leading zero.
func List(kind Kind, l lang.Lang) ([]byte, error) {
	switch kind {
	case XLSX:
		return memberLists[l].encodeXLSX()
	case CSV:
		return memberLists[l].encodeCSV()
	}
	return nil, fmt.Errorf("templates: no list of kind %q", kind)
}

func (f memberList) encodeCSV() ([]byte, error) {
	var b bytes.Buffer
	b.WriteString("\ufeff")
	w := csv.NewWriter(&b)
	w.UseCRLF = true
	err := w.WriteAll(f.rows)
	return b.Bytes(), err
}

func (f memberList) encodeXLSX() (raw []byte, err error) {
	book, sheet := excelize.NewFile(), f.sheet
	defer func() { err = errors.Join(err, book.Close()) }()

	bold, err := book.NewStyle(&excelize.Style{
		Font: &excelize.Font{Bold: true}, Alignment: &excelize.Alignment{WrapText: true, Vertical: "center"},
	})
	if err != nil {
		return nil, err
	}
	text, err := book.NewStyle(&excelize.Style{NumFmt: 49}) // the Text format, "@"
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
