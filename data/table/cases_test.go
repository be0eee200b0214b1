package table_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/exp/golden"
	"github.com/xuri/excelize/v2"

	data "thuky/data/table"
	"thuky/meeting/lang"
	"thuky/meeting/roster"
)

// describeRoster reads the file at path and returns one line per member and
// problem, or the error message in the language l.
func describeRoster(t testing.TB, path string, encoding data.Encoding, l lang.Lang) string {
	t.Helper()
	sheets, err := data.Read(path, encoding)
	var r roster.Roster
	if err == nil {
		r, err = roster.Find(sheets, "")
	}
	if err != nil {
		message, ok := lang.Sentence(err)
		if !ok || !errors.Is(err, data.ErrInput) {
			t.Fatalf("%v is not an ErrInput with a message for the user", err)
		}
		return strings.ReplaceAll(message[l], path, "FILE")
	}
	var out []string
	for _, row := range r.Rows {
		s := fmt.Sprintf("%d %s | %s | %s", row.Line, row.Unit, row.Representative.String(), row.Phone)
		for _, p := range row.Scores {
			c := r.Columns[p.Column]
			s += fmt.Sprintf(" | %s %s%s/%s %s", p.Points, c.Criterion, c.Kind, c.Max, c.Stage)
		}
		for _, p := range row.Problems {
			s += "\n! " + p.Words()[l]
		}
		out = append(out, s)
	}
	return strings.Join(out, "\n")
}

// fileCases returns valid and invalid files. Their names appear in the golden
// file.
func fileCases(t testing.TB) []fileCase {
	return []fileCase{
		{
			"titles merged above, names in two rows, totals and signatures below", "a.xlsx", newWorkbook(t, [][]any{
				{"CỤM THI ĐUA SỐ 1", nil, nil, nil, "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM"},
				{},
				{"DANH SÁCH ĐƠN VỊ VÀ BẢNG ĐIỂM NĂM 2020"},
				{"STT", "Đơn vị", "Người đại diện", nil, "Tiêu chí I (60 điểm)", nil, "Điểm thưởng", "Tổng điểm"},
				{nil, nil, "Họ và tên", "Chức vụ", "Tự chấm", "Chấm chéo"},
				{"(1)", "(2)", "(3)", "(4)", "(5)", "(6)", "(7)", "(8)=(6)+(7)"},
				{"I", "Khối tham mưu"},
				{1, "Văn phòng Bộ", "Ông Nguyễn Văn A", "Chánh Văn phòng", 59.5, 58, 2, 60},
				{2, "Thanh tra Bộ", "Đ/c Trần Thị B", "Chánh Thanh tra", 60, 57.25, nil, 57.25},
				{"Tổng cộng", nil, nil, nil, 119.5, 115.25, 2, 117.25},
				{nil, nil, nil, nil, "Hà Nội, ngày 18 tháng 12 năm 2020"},
				{nil, "NGƯỜI LẬP BIỂU"},
			},
				withMergedCells("A1:C1", "E1:H1", "A3:H3", "A4:A5", "B4:B5", "C4:D4", "E4:F4", "G4:G5", "H4:H5",
					"B7:H7",
					"A10:D10")),
			"",
		},
		{
			"scores under merged names, a subtotal over several columns and the most that may be given", "a.xlsx",
			newWorkbook(t, [][]any{
				{"BẢNG ĐIỂM NĂM 2026"},
				{"TT", "Tên đơn vị", "Đại diện", nil, "Điểm thi đua năm 2026", nil, nil, nil, "Tổng cộng"},
				{nil, nil, "Họ tên", "Điện thoại", "Tự chấm", "Cụm chấm", "Điểm thưởng", "Bị trừ"},
				{nil, "Điểm tối đa", nil, nil, 100, 100, 5},
				{"I", "KHỐI CÁC VỤ"},
				{1, "Vụ A", "Ông A", "(024) 3733 1132, máy lẻ 12", 97.5, 96.25, 2, 0, 98.25},
				{2, "Vụ B", nil, "0912345678", 95, 95, nil, 1.5, 93.5},
				{"Cộng khối các Vụ", nil, nil, nil, 192.5, 191.25, 2, 1.5, 191.75},
				{nil, "(*) Đơn vị mới"},
			}, withMergedCells("A1:I1", "A2:A3", "B2:B3", "C2:D2", "E2:H2", "I2:I3", "B5:I5", "A8:D8")), "",
		},
		{"criteria in two rows of merged names", "a.xlsx", newWorkbook(t, [][]any{
			{"TT", "Tên đơn vị", "Nội dung thi đua", nil, nil, nil, "Tổng điểm", "Xếp thứ"},
			{nil, nil, "Kinh tế - xã hội", nil, "Xây dựng Đảng, đoàn thể"},
			{nil, nil, "Tự chấm", "Thẩm định", "Tự chấm", "Thẩm định"},
			{1, "Sở Nội vụ", 58, 57.5, 39, 38, 95.5, 1},
			{"Bình quân", nil, 58, 57.5, 39, 38, 95.5},
		}, withMergedCells("A1:A3", "B1:B3", "C1:F1", "C2:D2", "E2:F2", "G1:G3", "H1:H3", "A5:B5")), ""},
		{"formulas have their values, and those without are told", "a.xlsx", newWorkbook(t, [][]any{
			{"Đơn vị", "Điểm tự chấm", "Điểm chấm chéo"},
			{"Vụ A", 97.5, 96},
			{"Vụ B"},
			{"Vụ C", "#REF!"},
			{"=cmd|' /C calc'!A0"},
			{"+Vụ E"},
			{"@Vụ F"},
			{"-Vụ G"},
		}, withFormula("B2", "SUM(D2:E2)"), withFormula("C3", "D3+E3")), ""},
		{"two rows of one unit", "a.csv", []byte("STT;Đơn vị;Điện thoại\n1;Vụ Hình sự - Hành chính;abc\n2;VỤ HÌNH SỰ – HÀNH CHÍNH;12\n;;0912345678\n"), ""},
		{"points", "a.csv", []byte("Unit\tScore (max 20)\nA\t21\nB\tmười\nC\t1.234\nD\t19,5\n"), ""},
		{"semicolons in a list of one row, and an office on two lines", "a.csv", []byte("Đơn vị,Chức vụ\nVụ A; Vụ B,\"Vụ trưởng\nỦy viên; Tổ trưởng\"\n"), ""},
		{"a separator at the end of each row, and none after the headings", "a.csv", []byte("Đơn vị;Điểm\nVụ A;90;\nVụ B;80;\n"), ""},
		{"a file of one column, its separators text", "a.csv", []byte("sep=|\nĐơn vị\nVụ A, B; C\n"), ""},
		{"the separator that Excel is told", "a.csv", []byte("SEP=;\r\nĐơn vị;Chức vụ\r\n\"Vụ \"\"A\"\"\r\nB\";Vụ trưởng\r\n"), ""},
		{"English", "a.csv", []byte("No,Unit,Representative,Position,Phone,Self score,Cross-checked score\n1,Office,Mr John,Chief,024 1234 567,9,8\n"), ""},
		{
			"a document of Word called .xlsx", "a.xlsx",
			zipFiles(t, "[Content_Types].xml", "<Types/>", "word/document.xml",
				"<document/>"), "",
		},
		{"a quote never closed", "a.csv", []byte("Đơn vị,Chức vụ\nVụ A,\"Vụ trưởng\nVụ B,\n"), ""},
		{"not the encoding chosen", "a.csv", []byte("Unit\nA\nN\xe9i\n"), data.UTF8},
		{"an encoding that cannot be told", "a.csv", []byte("Unit\n\xcf\xf0\xe8\xe2\xe5\xf2\n"), ""},
		{"nothing", "a.csv", []byte(" \r\n"), ""},
		{"no names of columns", "a.csv", []byte("một,hai\nba,bốn\n"), ""},
		{"no units", "a.csv", []byte("STT,Đơn vị\n,\n"), ""},
		{"an old workbook", "a.xls", []byte("\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1Workbook"), ""},
		{"a workbook with a password", "a.xlsx", []byte("\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1E\x00n\x00c\x00r\x00y\x00p\x00t\x00e\x00d\x00P\x00a\x00c\x00k\x00a\x00g\x00e\x00"), ""},
		{"a workbook cut off", "a.xlsx", newWorkbook(t, [][]any{{"Đơn vị"}, {"Vụ A"}})[:3000], ""},
		{
			"a sheet whose XML breaks off", "a.xlsx",
			editWorkbookPart(t, newWorkbook(t, [][]any{{"Đơn vị"}, {"Vụ A"}, {"Vụ B"}}), "xl/worksheets/sheet1.xml",
				func(s string) string {
					return s[:strings.LastIndex(s, "<row")]
				}), "",
		},
		{"a page", "a.xls", []byte("<html><table><tr><td>Đơn vị</td></tr></table></html>"), ""},
		{"a PDF", "a.csv", []byte("%PDF-1.7\n"), ""},
		{"a picture", "a.csv", []byte("\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR"), ""},
		{
			"formulas in a CSV, which has no values of them", "a.csv",
			[]byte("Đơn vị,Họ và tên,Điện thoại,Điểm\n" +
				"\"=HYPERLINK(\"\"http://x\"\",\"\"Vụ A\"\")\",=1+2,\"=\"\"0912345678\"\"\",97\n" +
				"+cmd|' /C calc'!A0,@SUM(A1),+84 912 345 678,=D2\n- Vụ B (mới),Lê C,-SUM(A1),98\n"), "",
		},
		{"letters that were lost", "a.csv", []byte("Đơn vị,Họ và tên\nVụ A,Nguy\ufffdn\n"), ""},
		{"a font of TCVN3 in a workbook", "a.xlsx", newWorkbook(t,
			[][]any{{"§¬n vÞ", "Hä vµ tªn"}, {"V¨n phßng Bé", "NguyÔn ThÞ ¸nh TuyÕt"}}), ""},
	}
}

type fileCase struct {
	name, file string
	raw        []byte
	encoding   data.Encoding
}

// An error message must name the location and the remedy.
func TestRead_FileYieldsRosterOrMessage(t *testing.T) {
	var all strings.Builder
	for _, c := range fileCases(t) {
		path := filepath.Join(t.TempDir(), c.file)
		must(t, os.WriteFile(path, c.raw, 0o600))
		fmt.Fprintf(&all, "== %s\n", c.name)
		for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
			fmt.Fprintf(&all, "-- %s\n%s\n", l, describeRoster(t, path, c.encoding, l))
		}
	}
	golden.RequireEqual(t, all.String())
}

// Each file is read correctly with its encoding either detected or specified.
func TestRead_SameListInEveryEncoding(t *testing.T) {
	const want = "3 Văn phòng Bộ | Nguyễn Thị Ánh Tuyết, Phó Chánh Văn phòng | 0912 345 678\n" +
		"4 Vụ Pháp luật hình sự - hành chính | Trần Quốc Khánh, Vụ trưởng | \n" +
		"5 Cục Kế hoạch - Tài chính | Phan Anh Tuấn, Cục trưởng | 024 3733 1131\n" +
		"6 Vụ Tổ chức cán bộ | Lê Thị Mỹ Dung, Quyền Vụ trưởng, Bí thư Chi bộ | \n" +
		"7 Sở Tư pháp tỉnh Đắk Lắk | Y Biêr Niê, Giám đốc | "
	for _, enc := range []data.Encoding{data.TCVN3, data.VNI, data.Windows1258, data.UTF16} {
		path := filepath.Join("testdata", string(enc)+".csv")
		for _, chosen := range []data.Encoding{"", data.Auto, enc} {
			if got := describeRoster(t, path, chosen, lang.Vietnamese); got != want {
				t.Errorf("%s chosen %q:\n%s", enc, chosen, got)
			}
		}
		sheets, err := data.Read(path, data.Auto)
		must(t, err)
		if sheets[0].Encoding != string(enc) {
			t.Errorf("%s was detected as %s", enc, sheets[0].Encoding)
		}
		if got, want := sheets[0].Lines[0].Cells[0], "DANH SÁCH ĐƠN VỊ THÀNH VIÊN CỤM THI ĐUA SỐ 1"; got != want {
			t.Errorf("%s: %q", enc, got)
		}
	}
}

func TestRead_MissingPathOrWorksheet(t *testing.T) {
	dir := t.TempDir()
	for path, want := range map[string]lang.Text{
		filepath.Join(dir, "không có.xlsx"): {
			"Không có tệp FILE. Hãy kiểm tra tên tệp và thư mục.", "The file FILE does not exist. Check its name and folder.",
		},
		dir: {"FILE là một thư mục. Hãy chọn một tệp trong đó.", "FILE is a folder. Choose a file in it."},
	} {
		for l, want := range want {
			if got := describeRoster(t, path, "", lang.Lang(l)); got != want {
				t.Errorf("%s: %s", lang.Lang(l), got)
			}
		}
	}
	sheets, err := data.Parse(newWorkbook(t, [][]any{{"Đơn vị"}, {"Vụ A"}}), "")
	must(t, err)
	if _, err := roster.Find(sheets, "danh SÁCH"); err != nil {
		t.Error(err)
	}
	_, err = roster.Find(sheets, "Bảng 2")
	const want = "Không có trang nào tên “Bảng 2”. Hãy chọn một trong các trang Danh sách."
	if message, ok := lang.Sentence(err); !ok || message[lang.Vietnamese] != want {
		t.Error(err)
	}
}

// The first member list of a workbook is read by default, and the other
// worksheets are reported by name.
func TestParse_ListsOtherWorksheets(t *testing.T) {
	raw := newWorkbook(t, [][]any{{"Đơn vị"}, {"Vụ A"}}, func(f *excelize.File) error {
		for name, rows := range map[string][][]any{
			"Năm 2021": {{"Đơn vị", "Chức vụ"}, {"Vụ B", "Vụ trưởng"}},
			"Ghi chép": {{"gọi lại", "chiều"}},
			"Trống":    nil,
		} {
			if _, err := f.NewSheet(name); err != nil {
				return err
			}
			for i, row := range rows {
				if err := f.SetSheetRow(name, fmt.Sprintf("A%d", i+1), &row); err != nil {
					return err
				}
			}
		}
		return nil
	})
	sheets, err := data.Parse(raw, data.Auto)
	must(t, err)
	for asked, want := range map[string]string{"": "Danh sách", "danh sách": "Danh sách", "nam 2021": "Năm 2021"} {
		r, err := roster.Find(sheets, asked)
		must(t, err)
		hasBoth := slices.Contains(r.Sheets, "Danh sách") && slices.Contains(r.Sheets, "Năm 2021") && len(r.Sheets) == 2
		if r.Sheet != want || !hasBoth || !slices.Equal(r.Unread, []string{"Ghi chép"}) {
			t.Errorf("requested %q: Sheet %q, Sheets %q, Unread %q", asked, r.Sheet, r.Sheets, r.Unread)
		}
	}
	if _, err := roster.Find(sheets, "Ghi chép"); !errors.Is(err, roster.ErrNoHeader) {
		t.Error(err)
	}
}
