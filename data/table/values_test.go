package table_test

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	data "thuky/data/table"
	"thuky/meeting/lang"
	"thuky/meeting/roster"
)

// dumpSheets formats sheets with one line per row. Text cells are quoted and
// numbers are not.
func dumpSheets(sheets []roster.Sheet) string {
	var b strings.Builder
	for _, s := range sheets {
		if s.Name != "" {
			fmt.Fprintf(&b, "%s%s%s%s\n", s.Name, textIf(s.Open, " open"), textIf(s.Hidden, " hidden"),
				textIf(len(s.HiddenColumns) > 0, fmt.Sprintf(" without %v", s.HiddenColumns)))
		}
		for _, l := range s.Lines {
			fmt.Fprintf(&b, "%d%s", l.Number, textIf(l.Hidden, " hidden"))
			numbers := map[int]bool{}
			for _, c := range l.Numbers {
				numbers[c] = true
			}
			for c, cell := range l.Cells {
				if !numbers[c] {
					cell = "“" + cell + "”"
				}
				b.WriteString(" " + cell)
			}
			b.WriteString(textIf(len(l.Computed) > 0, fmt.Sprintf(" computed %v", l.Computed)) +
				textIf(len(l.Uncomputed) > 0, fmt.Sprintf(" uncomputed %v", l.Uncomputed)) + "\n")
		}
	}
	return b.String()
}

func textIf(cond bool, word string) string {
	if cond {
		return word
	}
	return ""
}

func TestRead_CellsOfSampleLists(t *testing.T) {
	for file, want := range map[string]string{
		"02-trang-an.xlsx": `Năm 2026 open
1 “STT” “Đơn vị” “Người đại diện” “Chức vụ”
2 1 “Sở A” “Lê Mới” “Giám đốc”
Năm 2025 hidden
1 “STT” “Đơn vị” “Người đại diện” “Chức vụ” “Tổng điểm”
2 1 “Sở A (cũ)” “Lê Cũ” “Giám đốc” 80
`,
		"03a-lam-tron.xlsx":   "DS open\n1 “STT” “Đơn vị” “Tổng điểm”\n2 1 “Sở A” 95.4\n3 2 “Sở B” 94.6\n",
		"03e-trung-binh.xlsx": "DS open\n1 “STT” “Đơn vị” “Tổng điểm”\n2 1 “Sở A” 93.6666666666667\n3 2 “Sở B” 94\n",
		"format-rounds.xlsx": `Sheet1 open
1 “STT” “Đơn vị” “Điểm tự chấm” “Điểm chấm chéo”
2 1 “Vụ A” 97.46 97.46
3 2 “Vụ B” 97.54 97.54
4 3 “Vụ C” 98 97.5
`,
		"hidden-rows.xlsx": `Sheet1 open
1 “STT” “Đơn vị” “Họ và tên” “Điểm tự chấm”
2 1 “Vụ A” “Ông Người Một” 97
3 hidden 2 “Vụ B (đã giải thể)” “Ông Người Hai” 95
4 3 “Vụ C” “Ông Người Ba” 93
`,
		"ho-ten-merged.xlsx": `Sheet1 open
1 “STT” “Đơn vị” “Họ và tên” “Họ và tên” “Chức vụ”
2 1 “Vụ A” “Người Văn” “Một” “Vụ trưởng”
3 2 “Vụ B” “Người Thị” “Hai” “Vụ trưởng”
`,
		"05-phay-khong-ngoac.csv": "1 “STT” “Đơn vị” “Điểm tự chấm” “Điểm thẩm định”\n2 “1” “Sở A” “97” “5” “96” “5”\n3 “2” “Sở B” “95” “94”\n",
	} {
		sheets, err := data.Read(filepath.Join("testdata", "lists", file), data.Auto)
		if got := dumpSheets(sheets); err != nil || got != want {
			t.Errorf("%s: %v\n%s\nwant\n%s", file, err, got, want)
		}
	}
}

// A number's format is ignored, except for dates, percentages and leading
// zeros.
func TestParse_NumberFormats(t *testing.T) {
	for _, c := range []struct {
		value  any
		format string // a built-in format ID, or a format code
		want   string
	}{
		{95.4, "1", "95.4"},
		{1000, "3", "1000"},
		{1234567.5, "4", "1234567.5"},
		{97.5, `0.0" điểm"`, "97.5"},
		{97.5, `#,##0.0"đ"`, "97.5"},
		{97.5, `[Red]0`, "97.5"},
		{1e-7, "11", "0.0000001"},
		{1.5e12, "", "1500000000000"},
		{-1.5, `0.0;"âm "0.0`, "-1.5"},
		{0.075, "10", "“7.5%”"},
		{912345678, "0000000000", "“0912345678”"},
		{912345678, "0000 000 000", "“0912 345 678”"},
		{2437331131, "00000000000", "“02437331131”"},
		{912345678, `"0"#########`, "“0912345678”"},
		{912345678, "", "912345678"},
		{9.53, "00.0", "9.53"},
		{9.53, "000", "9.53"},
		{9, "000", "“009”"},
		{44183, "14", "“18/12/2020”"},
		{44183, "dd/mm/yyyy", "“18/12/2020”"},
		{44183, `[$-42A]dd" tháng "mm" năm "yyyy`, "“18 tháng 12 năm 2020”"},
		{0.3125, "20", "“07:30”"},
		{"095,40", "1", "“095,40”"},
		{"a_x000D_\nb", "", "“a b”"},
		{true, "", "“TRUE”"},
	} {
		raw := newWorkbook(t, [][]any{{c.value}}, func(f *excelize.File) error {
			if c.format == "" {
				return nil
			}
			style := excelize.Style{}
			if _, err := fmt.Sscan(c.format, &style.NumFmt); err != nil || len(c.format) > 2 {
				style.NumFmt, style.CustomNumFmt = 0, &c.format
			}
			id, err := f.NewStyle(&style)
			if err != nil {
				return err
			}
			return f.SetCellStyle("Danh sách", "A1", "A1", id)
		})
		sheets, err := data.Parse(raw, data.Auto)
		if got, want := dumpSheets(sheets), "Danh sách open\n1 "+c.want+"\n"; err != nil || got != want {
			t.Errorf("%v in %q: %v\n%s\nwant\n%s", c.value, c.format, err, got, want)
		}
	}
}

func TestParse_RoundsToFifteenDigits(t *testing.T) {
	for in, want := range map[string]string{
		"95.39999999999999":      "95.4",
		"93.666666666666671":     "93.6666666666667",
		"9.7500000000000003E-2":  "0.0975",
		"1.2345678901234567E+18": "1234567890123460000",
		"INF":                    "“INF”",
	} {
		raw := editWorkbookPart(t, newWorkbook(t, [][]any{{1}}), "xl/worksheets/sheet1.xml", func(s string) string {
			return strings.Replace(s, "<v>1</v>", "<v>"+in+"</v>", 1)
		})
		sheets, err := data.Parse(raw, data.Auto)
		if err != nil || dumpSheets(sheets) != "Danh sách open\n1 "+want+"\n" {
			t.Errorf("%s: %v %s", in, err, dumpSheets(sheets))
		}
	}
}

// An empty numeric result, which some programs write, counts as uncomputed. An
// empty string result does not.
func TestParse_MarksUncomputedFormulas(t *testing.T) {
	raw := newWorkbook(t, [][]any{{"a", 1}})
	for cell, want := range map[string]string{
		`<c r="B1"><f>1+1</f></c>`:                      "“a” uncomputed [1]",
		`<c r="B1"><f>1+1</f><v/></c>`:                  "“a” uncomputed [1]",
		`<c r="B1" t="n"><f>1+1</f><v> </v></c>`:        "“a” uncomputed [1]",
		`<c r="B1" t="str"><f>IF(1,"")</f><v/></c>`:     "“a”",
		`<c r="B1" t="str"><f>"b"</f><v>b</v></c>`:      "“a” “b” computed [1]",
		`<c r="B1"><f>1+1</f><v>2</v></c>`:              "“a” 2 computed [1]",
		`<c r="B1"><v/></c>`:                            "“a”",
		`<c r="B1" t="inlineStr"><is><t/></is></c>`:     "“a”",
		`<c r="B1" t="inlineStr"><is><t>b</t></is></c>`: "“a” “b”",
	} {
		sheets, err := data.Parse(editWorkbookPart(t, raw, "xl/worksheets/sheet1.xml", func(s string) string {
			return strings.Replace(s, `<c r="B1"><v>1</v></c>`, cell, 1)
		}), data.Auto)
		if got := dumpSheets(sheets); err != nil || got != "Danh sách open\n1 "+want+"\n" {
			t.Errorf("%s: %v %s", cell, err, got)
		}
	}
}

// In addition, a hidden worksheet is never reported as the active one.
func TestParse_MarksHiddenSheetsRowsAndColumns(t *testing.T) {
	raw := newWorkbook(t, [][]any{{"a", "b", "c", "d"}, {1, 2, 3, 4}, {5, nil, nil, 8}}, func(f *excelize.File) error {
		for _, name := range []string{"rất kín", "kín", "trước"} {
			if _, err := f.NewSheet(name); err != nil {
				return err
			}
		}
		must(t, f.SetRowVisible("Danh sách", 2, false))
		must(t, f.SetColVisible("Danh sách", "B:C", false))
		must(t, f.SetSheetVisible("kín", false))
		must(t, f.SetSheetVisible("rất kín", false, true))
		f.SetActiveSheet(3)
		return f.SetCellFormula("Danh sách", "D3", "D2*2")
	}, withMergedCells("A3:B3"))
	sheets, err := data.Parse(raw, data.Auto)
	want := "Danh sách without [1 2]\n1 “a” “b” “c” “d”\n2 hidden 1 2 3 4\n3 5 5 “” “8” computed [3]\n" +
		"trước open\nrất kín hidden\nkín hidden\n"
	if got := dumpSheets(sheets); err != nil || got != want {
		t.Errorf("%v\n%s\nwant\n%s", err, got, want)
	}
	sheets, err = data.Parse(editWorkbookPart(t, raw, "xl/workbook.xml", func(s string) string {
		return strings.Replace(s, `activeTab="3"`, `activeTab="2"`, 1)
	}), data.Auto)
	if err != nil || !sheets[0].Open || sheets[1].Open {
		t.Errorf("%v\n%s", err, dumpSheets(sheets))
	}
}

func TestParse_FindsRenamedWorkbookFile(t *testing.T) {
	raw := newWorkbook(t, [][]any{{"Đơn vị"}, {"Vụ A"}})
	z, err := zip.NewReader(bytes.NewReader(raw), int64(len(raw)))
	must(t, err)
	var files []string
	for _, f := range z.File {
		part, err := fs.ReadFile(z, f.Name)
		must(t, err)
		files = append(files, strings.Replace(f.Name, "workbook.xml", "workbook22.xml", 1),
			strings.ReplaceAll(string(part), "workbook.xml", "workbook22.xml"))
	}
	sheets, err := data.Parse(zipFiles(t, files...), data.Auto)
	if err != nil || len(sheets) != 1 || len(sheets[0].Lines) != 2 {
		t.Errorf("%+v, %v", sheets, err)
	}
}

func TestParse_DetectsSeparator(t *testing.T) {
	for text, want := range map[string]string{
		"STT;Đơn vị;Điểm\n1;Sở A;97,5\n2;Sở B;96,5\n":                    "1 “STT” “Đơn vị” “Điểm”\n2 “1” “Sở A” “97,5”\n3 “2” “Sở B” “96,5”\n",
		"Đơn vị\tĐiểm\nSở A\t97,5\n":                                     "1 “Đơn vị” “Điểm”\n2 “Sở A” “97,5”\n",
		"Hà Nội, ngày 18\nTT,Đơn vị\n1,Sở A\n":                           "1 “Hà Nội” “ngày 18”\n2 “TT” “Đơn vị”\n3 “1” “Sở A”\n",
		"DANH SÁCH\nNăm 2026\n\nTT,Đơn vị\r\n1,\"Sở \"\"A\"\",\nB\"\r\n": "1 “DANH SÁCH”\n2 “Năm 2026”\n4 “TT” “Đơn vị”\n5 “1” “Sở \"A\", B”\n",
		"TT, Đơn vị, Điểm\n1, \"Sở A, B\", 97\n":                         "1 “TT” “Đơn vị” “Điểm”\n2 “1” “Sở A, B” “97”\n",
		"Đơn vị\nSở Nội vụ\nSở Lao động, Thương binh và Xã hội\n":        "1 “Đơn vị”\n2 “Sở Nội vụ”\n3 “Sở Lao động, Thương binh và Xã hội”\n",
		"Đơn vị (sở,ban,ngành)\nSở Nội vụ\n":                             "1 “Đơn vị (sở,ban,ngành)”\n2 “Sở Nội vụ”\n",
		"Đơn vị,Điện thoại\rSở A,=\"0912345678\"\r":                      "1 “Đơn vị” “Điện thoại”\n2 “Sở A” “0912345678”\n",
		"Đơn vị,Chức vụ\nHội \"X\" tỉnh,a\n,\n \n\x1a":                   "1 “Đơn vị” “Chức vụ”\n2 “Hội \"X\" tỉnh” “a”\n",
	} {
		sheets, err := data.Parse([]byte(text), data.Auto)
		if got := dumpSheets(sheets); err != nil || got != want {
			t.Errorf("%q: %v\n%s\nwant\n%s", text, err, got, want)
		}
	}
}

// Question marks in questions and URLs are not lost letters.
func TestParse_ReportsLostLetters(t *testing.T) {
	_, err := data.Parse([]byte("Don vi,Diem\nThanh tra,97\nS? N?i v?,95\nPh?ng T? ph\xe1p,95\n"), data.Auto)
	const want = "Tệp, dòng 3: chữ có dấu đã bị mất khi lưu tệp, ví dụ “N?i”. "
	message, _ := lang.Sentence(err)
	if !errors.Is(err, data.ErrLostLetters) || !strings.HasPrefix(message[lang.Vietnamese], want) {
		t.Error(err)
	}
	for _, text := range []string{
		"Đơn vị,Câu hỏi\nSở A,Có ý kiến gì không?\nSở B,Khi nào? Ở đâu?\n",
		"Unit,Link\nA,https://x.vn/a?id=1\nB,https://x.vn/a?id=2\nC,https://x.vn/?q\n",
	} {
		if _, err := data.Parse([]byte(text), data.Auto); err != nil {
			t.Error(err)
		}
	}
}
