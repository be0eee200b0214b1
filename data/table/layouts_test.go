package table_test

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
	"pgregory.net/rapid"

	data "thuky/data/table"
	"thuky/meeting"
	"thuky/meeting/roster"
)

// columnLayout describes a column of a list: its heading, an optional upper
// heading, and its cells.
type columnLayout struct {
	above, heading string
	cells          func(unit listedMember) []string // a heading may span several columns
}

// listedMember is a member of a random list.
type listedMember struct {
	unit, family, given, office, phone string
	self, checked                      meeting.Points
}

func singleCell(value func(listedMember) string) func(listedMember) []string {
	return func(u listedMember) []string { return []string{value(u)} }
}

// columnLayouts lists, for each part of a list (member, representative,
// telephone and scores), the alternative sets of columns that can express it.
var columnLayouts = func() [][][]columnLayout {
	unit := singleCell(func(u listedMember) string { return u.unit })
	office := singleCell(func(u listedMember) string { return u.office })
	phone := singleCell(func(u listedMember) string { return u.phone })
	whole := singleCell(func(u listedMember) string { return u.family + " " + u.given })
	family := singleCell(func(u listedMember) string { return u.family })
	given := singleCell(func(u listedMember) string { return u.given })
	self := singleCell(func(u listedMember) string { return u.self.String() })
	checked := singleCell(func(u listedMember) string { return u.checked.String() })
	return [][][]columnLayout{
		{{{"", "Đơn vị", unit}}, {{"", "TÊN ĐƠN VỊ", unit}}, {{"", "Co quan, don vi", unit}}, {{"", "Member", unit}}},
		{
			{{"", "Họ và tên", whole}, {"", "Chức vụ", office}},
			{{"", "Họ và tên đệm", family}, {"", "Tên", given}, {"", "Chức danh", office}},
			{{"", "Đại biểu tham dự", whole}, {"", "Office", office}},
			{{"Người đại diện", "Họ tên", whole}, {"Người đại diện", "Chức vụ", office}},
			{
				{"", "Họ và tên", func(u listedMember) []string { return []string{u.family, u.given} }},
				{"", "Chức vụ", office},
			},
		},
		{{{"", "Điện thoại", phone}}, {{"", "SĐT", phone}}, {{"", "Mobile phone", phone}}},
		{
			{{"", "Điểm tự chấm", self}, {"", "Khối chấm", checked}},
			{{"", "Tự chấm (tối đa 100)", self}, {"", "Điểm phúc tra", checked}},
			{{"Điểm năm 2026", "Tự chấm", self}, {"Điểm năm 2026", "Thẩm định", checked}},
			{{"Thi đua (tối đa 100)", "Tự chấm", self}, {"Thi đua (tối đa 100)", "Thẩm định", checked}},
			{{"", "Self-score", self}, {"", "Score", checked}},
			{{"", "Điểm tự chấm", self}, {"", "Tổng điểm", checked}},
		},
	}
}()

// drawListRows lays out units with random columns and an optional title, row
// numbers, total and signatures.
func drawListRows(t *rapid.T, units []listedMember) [][]string {
	var columns []columnLayout
	for _, ways := range rapid.Permutation(columnLayouts).Draw(t, "order") {
		columns = append(columns, rapid.SampledFrom(ways).Draw(t, "shape")...)
	}
	yes := func(what string) bool { return rapid.Bool().Draw(t, what) }
	number := yes("numbers")
	rows := [][]string{{"BẢNG TỔNG HỢP NĂM 2026"}, {}}[:2*rapid.IntRange(0, 1).Draw(t, "titles")]
	above, heads, two := []string{}, []string{}, false
	if number {
		above, heads = []string{"STT"}, []string{""}
	}
	for _, c := range columns {
		two = two || c.above != ""
		if c.above == "" {
			c.above, c.heading = c.heading, ""
		} else if n := len(heads); n > 0 && heads[n-1] != "" {
			c.above = "" // merged
		}
		above, heads = append(above, c.above), append(heads, c.heading)
		for range c.cells(listedMember{})[1:] {
			above, heads = append(above, ""), append(heads, "")
		}
	}
	rows = append(rows, above)
	if two {
		rows = append(rows, heads)
	}
	for i, u := range units {
		var row []string
		if number {
			row = append(row, fmt.Sprint(i+1))
		}
		for _, c := range columns {
			row = append(row, c.cells(u)...)
		}
		rows = append(rows, row)
	}
	if yes("total") {
		rows = append(rows, []string{"Tổng cộng"})
	}
	if yes("signatures") {
		rows = append(rows, nil, []string{"", "", "", "Hà Nội, ngày 18 tháng 12 năm 2026"},
			[]string{"Người lập biểu", "", "", "TRƯỞNG CỤM"}, []string{"Nguyễn Thị Lập", "", "", "Trần Văn Ký"})
	}
	for i := range rows { // spreadsheets pad rows to equal width
		rows[i] = append(rows[i], make([]string, max(0, len(above)-len(rows[i])))...)
	}
	return rows
}

// encodeInRandomFormat returns rows as an XLSX file or as CSV with a random
// separator.
func encodeInRandomFormat(t *rapid.T, rows [][]string) []byte {
	var b bytes.Buffer
	if comma := rapid.SampledFrom([]rune{',', ';', '\t', 0}).Draw(t, "separator"); comma != 0 {
		w := csv.NewWriter(&b)
		w.Comma = comma
		if err := w.WriteAll(rows); err != nil {
			t.Fatal(err)
		}
		return b.Bytes()
	}
	f := excelize.NewFile()
	for i, row := range rows {
		for j, cell := range row {
			at, _ := excelize.CoordinatesToCellName(j+1, i+1)
			var value any = cell
			if p, err := meeting.ParsePoints(cell); err == nil && len(cell) < 7 {
				value = float64(p) / 100
			}
			if err := f.SetCellValue("Sheet1", at, value); err != nil {
				t.Fatal(err)
			}
		}
	}
	if _, err := f.WriteTo(&b); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func TestParse_RandomLayoutsRoundTrip(t *testing.T) {
	word := func(words ...string) *rapid.Generator[string] { return rapid.SampledFrom(words) }
	rapid.Check(t, func(t *rapid.T) {
		var units []listedMember
		var want []string
		for i := range rapid.IntRange(1, 6).Draw(t, "units") {
			prefix := word("KT-HT", "TM-DV", "Khối", "Nguồn nhân lực", "Tổng cục", "Cộng đồng", "Sở Đà Nẵng",
				"Phòng A, B")
			u := listedMember{
				unit:    prefix.Draw(t, "unit") + fmt.Sprint(" ", i+10),
				family:  word("Nguyễn Văn", "Trần Thị", "Lê").Draw(t, "family"),
				given:   word("Một", "Hai", "Ích").Draw(t, "given"),
				office:  word("Giám đốc", "Phó Chánh Văn phòng").Draw(t, "office"),
				phone:   word("0912 345 678", "024 3733 1131").Draw(t, "phone"),
				self:    meeting.Points(rapid.IntRange(0, 10000).Draw(t, "self")),
				checked: meeting.Points(rapid.IntRange(0, 10000).Draw(t, "checked")),
			}
			units = append(units, u)
			want = append(want,
				fmt.Sprint(u.unit, " · ", u.family, " ", u.given, ", ", u.office, " · ", u.phone, " · ", u.self, " ",
					u.checked))
		}
		rows := drawListRows(t, units)
		sheets, err := data.Parse(encodeInRandomFormat(t, rows), data.Auto)
		if err != nil {
			t.Fatal(err)
		}
		r, err := roster.Find(sheets, "")
		if err != nil {
			t.Fatalf("%v\n%q", err, rows)
		}
		var got []string
		for _, row := range r.Rows {
			summary := fmt.Sprint(row.Unit, " · ", row.Representative, " · ", row.Phone, " · ")
			for _, stage := range []meeting.Stage{meeting.SelfScored, meeting.CrossChecked} {
				for _, p := range row.Scores {
					if r.Columns[p.Column].Stage == stage {
						summary += p.Points.String() + " "
					}
				}
			}
			got = append(got, strings.TrimSpace(summary))
			if len(row.Problems) > 0 {
				t.Fatalf("%+v\n%q", row, rows)
			}
		}
		if strings.Join(got, "\n") != strings.Join(want, "\n") || len(r.LeftOut) > 0 {
			t.Fatalf("%s\nwant\n%s\nof %q, left out %+v", strings.Join(got, "\n"), strings.Join(want, "\n"), rows,
				r.LeftOut)
		}
	})
}
