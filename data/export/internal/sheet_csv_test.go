package internal_test

import (
	"bytes"
	"encoding/csv"
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/sheet"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// hostileCells lists values that a spreadsheet would evaluate or misinterpret.
var hostileCells = []string{
	"=1+1", "+1+1", "-1+1", "@SUM(A1)", "=cmd|' /C calc'!A0", "=HYPERLINK(\"http://x\")", "＝1+1", "\t=1", "\r=1", "-",
	"- Như trên", "'=1",
	"a\n=1", "a,b", "\"q\"", "05", "1/2", "_x0041_",
}

func hostileTable() document.Table {
	t := document.Table{Columns: []document.Column{{Title: "=Tên"}, {Title: "Số"}}}
	for i, s := range hostileCells {
		t.Rows = append(t.Rows, []string{s, strconv.Itoa(i)})
	}
	return t
}

func TestCSV_RoundTripsAndEscapesFormulas(t *testing.T) {
	t.Parallel()
	var b bytes.Buffer
	if err := export.CSV(&b, hostileTable()); err != nil {
		t.Fatal(err)
	}
	text, marked := strings.CutPrefix(b.String(), "\ufeff")
	if !marked || !strings.HasPrefix(text, "'=Tên,Số\r\n") {
		t.Errorf("it begins %.20q", b.String())
	}
	rows, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	if err != nil || len(rows) != len(hostileCells)+1 {
		t.Fatalf("%d rows, %v", len(rows), err)
	}
	for i, row := range rows[1:] {
		want := typeface.CleanText(hostileCells[i])
		if row[0] != want && row[0] != "'"+want {
			t.Errorf("%q is read as %q", hostileCells[i], row[0])
		}
		if strings.ContainsAny(row[0][:1], "=+-@\t\r＝") {
			t.Errorf("%q would run", row[0])
		}
	}
}

func TestDataTables_SkipsEmptyTables(t *testing.T) {
	t.Parallel()
	if got := sheet.Tables(exporttest.SampleBallots()); len(got) != 1 || got[0].UniqueName != "Bảng 1" {
		t.Errorf("%+v", got)
	}
	if got := sheet.Tables(exporttest.SampleProposal()); len(got) != 0 {
		t.Errorf("%+v", got)
	}
	same := document.Table{Caption: "A", Columns: make([]document.Column, 1), Rows: [][]string{{"1"}}}
	other := same
	other.Rows = [][]string{{"2"}}
	var names []string
	empty := document.Table{Columns: make([]document.Column, 1), Rows: [][]string{{""}, {" "}}}
	noRows := document.Table{Columns: make([]document.Column, 1)}
	for _, got := range sheet.Tables(paper.Document{Body: []document.Block{same, noRows, empty, other, same}}) {
		names = append(names, got.UniqueName)
	}
	if !slices.Equal(names, []string{"A", "A Bảng 2", "A Bảng 3"}) { // two votes can have the same answers
		t.Errorf("%q", names)
	}
}

func TestCSV_ReportsErrors(t *testing.T) {
	t.Parallel()
	var b bytes.Buffer
	if err := export.CSV(&b, document.Table{}); !errors.Is(err, export.ErrColumns) || b.Len() > 0 {
		t.Errorf("%v", err)
	}
	if err := export.CSV(&exporttest.LimitedWriter{Capacity: 10_000}, ballotLogTable(10_000)); !errors.Is(err,
		exporttest.ErrFull) {
		t.Errorf("%v", err)
	}
	if err := export.CSV(&exporttest.LimitedWriter{}, ballotLogTable(1)); !errors.Is(err, exporttest.ErrFull) {
		t.Errorf("%v", err)
	}
}

// ballotLogTable returns an eight-column log of n ballot papers.
func ballotLogTable(n int) document.Table {
	t := document.Table{Caption: "Nhật ký nhập phiếu", Columns: []document.Column{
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
			strconv.Itoa(i + 1), "14:05:" + strconv.Itoa(10+i%50),
			exporttest.MemberNames[i%len(exporttest.MemberNames)],
			strconv.Itoa(i % 14), strconv.Itoa(13 - i%14), exporttest.VoteShares[i%len(exporttest.VoteShares)], "x", "",
		})
	}
	return t
}

func BenchmarkCSV100000Rows(b *testing.B) {
	t := ballotLogTable(100_000)
	b.ReportAllocs()
	for b.Loop() {
		if err := export.CSV(io.Discard, t); err != nil {
			b.Fatal(err)
		}
	}
}

func TestDataTables_PrefersDataToPrintedTable(t *testing.T) {
	data := document.Table{Columns: []document.Column{{Title: "Tên", Width: 1}}, Rows: [][]string{{"An"}}}
	printed := document.Table{Columns: data.Columns, Rows: [][]string{{"CÁ NHÂN: 01"}, {"An"}}, Data: &data}
	if got := sheet.Tables(paper.Document{Body: []document.Block{printed}}); len(got) != 1 || len(got[0].Rows) != 1 {
		t.Errorf("%+v", got)
	}
}

func TestCSV_KeepsEnglishSeparators(t *testing.T) {
	t.Parallel()
	var b bytes.Buffer
	err := export.CSV(&b, exporttest.EnglishScores().Body[0].(document.Table))
	if err != nil || !strings.Contains(b.String(), `,"1,000",982.5,975,10,-2.5,`) {
		t.Errorf("%v: %s", err, b.String())
	}
}
