package export

import (
	"bytes"
	"encoding/csv"
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting/paper"
)

// hostileCells lists values that a spreadsheet would evaluate or misinterpret.
var hostileCells = []string{
	"=1+1", "+1+1", "-1+1", "@SUM(A1)", "=cmd|' /C calc'!A0", "=HYPERLINK(\"http://x\")", "＝1+1", "\t=1", "\r=1", "-",
	"- Như trên", "'=1",
	"a\n=1", "a,b", "\"q\"", "05", "1/2", "_x0041_",
}

func hostileTable() paper.Table {
	t := paper.Table{Columns: []paper.Column{{Title: "=Tên"}, {Title: "Số"}}}
	for i, s := range hostileCells {
		t.Rows = append(t.Rows, []string{s, strconv.Itoa(i)})
	}
	return t
}

func TestCSV_RoundTripsAndEscapesFormulas(t *testing.T) {
	t.Parallel()
	var b bytes.Buffer
	if err := CSV(&b, hostileTable()); err != nil {
		t.Fatal(err)
	}
	text, marked := strings.CutPrefix(b.String(), byteOrderMark)
	if !marked || !strings.HasPrefix(text, "'=Tên,Số\r\n") {
		t.Errorf("it begins %.20q", b.String())
	}
	rows, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	if err != nil || len(rows) != len(hostileCells)+1 {
		t.Fatalf("%d rows, %v", len(rows), err)
	}
	for i, row := range rows[1:] {
		want := cleanText(hostileCells[i])
		if row[0] != want && row[0] != "'"+want {
			t.Errorf("%q is read as %q", hostileCells[i], row[0])
		}
		if strings.ContainsAny(row[0][:1], "=+-@\t\r＝") {
			t.Errorf("%q would run", row[0])
		}
	}
}

func TestLooksLikeFormula_IgnoresNegativeNumbers(t *testing.T) {
	t.Parallel()
	for _, s := range []string{"-2,5", "-1.000", "-5%", "1", ""} {
		if looksLikeFormula(s) {
			t.Errorf("%q is taken for a formula", s)
		}
	}
}

func TestParseCommaDecimal_AcceptsOnlyPrintedForms(t *testing.T) {
	t.Parallel()
	for s, want := range map[string]float64{
		"0":            0,
		"13":           13,
		"1.234":        1234,
		"1.234.567,25": 1234567.25,
		"982,5":        982.5,
		"-2,5":         -2.5,
		"−2,5":         -2.5,
		"92,31%":       .9231,
		"100%":         1,
		"0,5":          .5,
	} {
		f, ok := parseCommaDecimal(s)
		if !ok || f.value() != want {
			t.Errorf("%q is %v, %v", s, f, ok)
		}
	}
	for _, s := range []string{
		"", "-", "%", "05", "1,2,3", "1.23", "1.2345", "12345.678", "1,", ",5", "1 000", "1e3", "0x1", "Inf", "NaN",
		"12/13", "1234567890123456", "١",
	} {
		if f, ok := parseCommaDecimal(s); ok {
			t.Errorf("%q is the number %v", s, f)
		}
	}
}

func TestDataTables_SkipsEmptyTables(t *testing.T) {
	t.Parallel()
	if got := dataTables(sampleBallots()); len(got) != 1 || got[0].name != "Bảng 1" {
		t.Errorf("%+v", got)
	}
	if got := dataTables(sampleProposal()); len(got) != 0 {
		t.Errorf("%+v", got)
	}
	same := paper.Table{Caption: "A", Columns: make([]paper.Column, 1), Rows: [][]string{{"1"}}}
	other := same
	other.Rows = [][]string{{"2"}}
	var names []string
	empty := paper.Table{Columns: make([]paper.Column, 1), Rows: [][]string{{""}, {" "}}}
	noRows := paper.Table{Columns: make([]paper.Column, 1)}
	for _, got := range dataTables(paper.Document{Body: []paper.Block{same, noRows, empty, other, same}}) {
		names = append(names, got.name)
	}
	if !slices.Equal(names, []string{"A", "A Bảng 2", "A Bảng 3"}) { // two votes can have the same answers
		t.Errorf("%q", names)
	}
}

// Two roll calls with the same answers are separate tables, each named after
// its motion.
func TestDataTables_KeepsIdenticalVotesSeparate(t *testing.T) {
	t.Parallel()
	answers := paper.Table{
		Columns: []paper.Column{{Title: "Đơn vị"}, {Title: "Ý kiến"}}, Rows: [][]string{{"Vụ An", "Đồng ý"}},
	}
	d := paper.Document{File: "bien-ban"}
	for _, motion := range []string{"Nội dung một", "Nội dung hai", "Nội dung hai"} {
		answers.Name = motion
		d.Body = append(d.Body, answers)
	}
	var files []string
	for _, f := range csvFiles(d, Office{}) {
		files = append(files, f.name)
	}
	want := []string{"bien-ban-noi-dung-mot.csv", "bien-ban-noi-dung-hai.csv", "bien-ban-noi-dung-hai-bang-3.csv"}
	if !slices.Equal(files, want) {
		t.Errorf("%q", files)
	}
	want = []string{"Nội dung một", "Nội dung hai", "Nội dung hai (2)"}
	if sheets := openAsWorkbook(t, d).GetSheetList(); !slices.Equal(sheets, want) {
		t.Errorf("%q", sheets)
	}
}

func TestCSV_ReportsErrors(t *testing.T) {
	t.Parallel()
	var b bytes.Buffer
	if err := CSV(&b, paper.Table{}); !errors.Is(err, ErrColumns) || b.Len() > 0 {
		t.Errorf("%v", err)
	}
	if err := CSV(&limitedWriter{capacity: 10_000}, ballotLogTable(10_000)); !errors.Is(err, errFull) {
		t.Errorf("%v", err)
	}
	if err := CSV(&limitedWriter{}, ballotLogTable(1)); !errors.Is(err, errFull) {
		t.Errorf("%v", err)
	}
}

// ballotLogTable returns an eight-column log of n ballot papers.
func ballotLogTable(n int) paper.Table {
	t := paper.Table{Caption: "Nhật ký nhập phiếu", Columns: []paper.Column{
		{Title: "Phiếu"},
		{Title: "Giờ"},
		{Title: "Đơn vị"},
		{Title: "Đồng ý"},
		{Title: "Không đồng ý"},
		{Title: "Tỷ lệ"},
		{Title: "Hợp lệ"},
		{Title: "Ghi chú"},
	}}
	for i := range n {
		t.Rows = append(t.Rows, []string{
			strconv.Itoa(i + 1), "14:05:" + strconv.Itoa(10+i%50), memberNames[i%len(memberNames)],
			strconv.Itoa(i % 14), strconv.Itoa(13 - i%14), voteShares[i%len(voteShares)], "x", "",
		})
	}
	return t
}

func BenchmarkCSV100000Rows(b *testing.B) {
	t := ballotLogTable(100_000)
	b.ReportAllocs()
	for b.Loop() {
		if err := CSV(io.Discard, t); err != nil {
			b.Fatal(err)
		}
	}
}

func TestDataTables_PrefersDataToPrintedTable(t *testing.T) {
	data := paper.Table{Columns: []paper.Column{{Title: "Tên", Width: 1}}, Rows: [][]string{{"An"}}}
	printed := paper.Table{Columns: data.Columns, Rows: [][]string{{"CÁ NHÂN: 01"}, {"An"}}, Data: &data}
	if got := dataTables(paper.Document{Body: []paper.Block{printed}}); len(got) != 1 || len(got[0].Rows) != 1 {
		t.Errorf("%+v", got)
	}
}
