package roster_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting"
	"thuky/meeting/roster"
	_ "thuky/meeting/seeded"
)

// A skipped column that looks like scores is reported with its full heading and
// the reason. Other skipped columns are not reported.
func TestNewPlan_ReportsSkippedColumns(t *testing.T) {
	for _, c := range []struct{ name, list, want string }{
		{"groups in upper heading", "STT;Đơn vị;Khối A;;Khối B;;\n;;Điểm;Ghi chú;Điểm;Ghi chú;Tổng\n1;Vụ A;9;;8;;17\n2;Vụ B;7;;6;;13", ""},
		{"two reviewers", "Đơn vị;Điểm tự chấm;Điểm thẩm định;Điểm Hội đồng\nVụ A;90;91;92\nVụ B;80;81;82", ""},
		{"two years", "STT;Đơn vị;Năm 2025;;Năm 2026;\n;;Tự chấm;Thẩm định;Tự chấm;Thẩm định\n1;Vụ A;70;71;90;91\n2;Vụ B;60;61;80;81", "Năm 2025 Tự chấm: earlier, Năm 2025 Thẩm định: earlier"},
		{"unknown headings", "Đơn vị;Tự chấm;Kết quả bình xét;Năm 2025;;Ghi chú\nVụ A;90;91;77;9,5;\nVụ B;80;81;79;;vắng", "Kết quả bình xét: unknown, Năm 2025: unknown, E: untitled"},
		{"non-score headings", "STT;Đơn vị;SĐT;Số ĐT 2;Năm;Năm thành lập;Số người;Tổng số đảng viên;Mã;Xếp hạng;Điểm chuẩn;Điểm tối đa;Tỷ lệ;TT;Điểm\n1;Vụ A;0912345678;0912345679;2020;1998;12;34;7;1;100;100;5;1;90\n2;Vụ B;;0912345670;2020;2001;15;36;9;2;100;100;6;2;91", "Điểm chuẩn: unknown"},
		{"non-score values", "Đơn vị;Thứ;Thành lập;Liên hệ;Nhận xét;Điểm\nVụ A;1;1998;0912345679;tốt;90\nVụ B;2;2001;0912345670;5;91\nVụ C;3;2001;;khá;91\nVụ D;4;;;;\nVụ E;5;;;;\nVụ G;6;;;;", ""},
		{"small unknown scores", "Đơn vị;Điểm;Điểm khác\nVụ A;50;1\nVụ B;40;2", "Điểm khác: unknown"},
		{"names without a representative column", "Đơn vị;Người đi họp;Phòng\nVụ A;Nguyễn Văn A;2\nVụ B;Trần Thị B;1002", "Người đi họp: unknown"},
		{"telephones", "Đơn vị;Gọi;Lập lúc\nVụ A;0912 345 678;01.02.2026\nVụ B;+84 24 3733 1131;03.02.2026", ""},
		{"second telephone column", "Đơn vị;Điện thoại;Fax\nVụ A;0912 345 678;024 3733 1131", ""},
		{"second column of names", "Đơn vị;Họ tên;Quê quán\nVụ A;Nguyễn Văn A;Hà Nội\nVụ B;Trần Thị B;Nam Định", ""},
		{"empty column", "Đơn vị;Điểm;Điểm phúc tra\nVụ A;50;\nVụ B;40;", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			var left []string
			for _, l := range newTestMeeting(t).planImport(splitRows(c.list)...).LeftOut {
				left = append(left, l.Title+": "+string(l.Why))
			}
			if got := strings.Join(left, ", "); got != c.want {
				t.Errorf("%s, want %s", got, c.want)
			}
		})
	}
}

func TestNewPlan_SkipsTotalIfMeetingHasCriteria(t *testing.T) {
	p := newScoringMeeting(t).planImport(splitRows("Đơn vị;Tổng điểm\nVụ A;50\nVụ B;40")...)
	const want = "Not imported: 1 column. Review the list, or correct the file and import it again."
	skipped := len(p.LeftOut) == 1 && p.LeftOut[0].Why == roster.Twice
	reported := p.Left() != nil && p.Left().Error() == want
	if !skipped || !reported || len(p.Bodies()) != 0 {
		t.Errorf("%+v", p.LeftOut)
	}
}

// For any headings, every column is reported as imported or skipped. A row
// reports a stated total that differs from the sum of its imported scores.
func TestNewPlan_NeverDropsScoresSilently(t *testing.T) {
	words := slices.Concat(aboveWords, partWords, selfWords, crossedWords, bonusWords, penaltyWords, totalWords,
		[]string{"Điểm phúc tra", "Kết quả", "Năm 2025", "Bình xét", "Chuyển đổi số (20 điểm)", "Khối A", "Điểm I"})
	title := rapid.OneOf(rapid.SampledFrom(words), rapid.SampledFrom(words),
		rapid.StringMatching(`Q[a-zăâđêôơư]{3,12}( [a-zăâđêôơư]{2,8})?`))
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(1, 7).Draw(t, "columns")
		head := [][]string{{"STT", "Đơn vị"}, {"", ""}}[:rapid.IntRange(1, 2).Draw(t, "lines")]
		for i := range head {
			for range n {
				head[i] = append(head[i], title.Draw(t, "title"))
			}
		}
		if len(head) == 2 && rapid.Bool().Draw(t, "merged") {
			for i := 3; i < n+2; i += 2 {
				head[0][i] = ""
			}
		}
		rows := head
		for i := range rapid.IntRange(2, 5).Draw(t, "rows") {
			row := []string{fmt.Sprint(i + 1), fmt.Sprintf("Vụ số %d", i+1)}
			for range n {
				wholePoints := rapid.Map(rapid.IntRange(0, 9), func(n int) int { return n * 100 })
				points := rapid.OneOf(rapid.IntRange(1_01, 19_99), wholePoints).Draw(t, "points")
				row = append(row, meeting.Points(points).String())
			}
			rows = append(rows, row)
		}
		r, err := roster.Find([]roster.Sheet{newSheet(rows...)}, "")
		if err != nil {
			return
		}
		h := newTestMeeting(t)
		p := roster.NewPlan(h.m, r, h.newID)
		for at := 2; at < n+2; at++ {
			titled := slices.ContainsFunc(p.Roster.Columns, func(c roster.Column) bool {
				return c.At == at && c.Title != ""
			})
			skipped := slices.ContainsFunc(p.LeftOut, func(c roster.LeftColumn) bool { return c.At == at })
			if !titled && !skipped {
				t.Fatalf("column %d is not reported: %v", at, rows)
			}
		}
		h.mustRecord(p.Bodies()...)
		for _, e := range p.Entries {
			if e.State == roster.Refused {
				continue
			}
			total, _ := h.m.Total(h.memberNamed(e.Unit).ID)
			for _, sum := range e.Sums {
				c := p.Roster.Columns[sum.Column]
				reported := slices.ContainsFunc(e.Problems, func(p roster.Problem) bool {
					return p.Kind == roster.OtherSum && p.Column == c.At+1
				})
				if c.Stage == meeting.CrossChecked && len(e.Scores) > 0 && reported == (sum.Points == total) {
					t.Fatalf("computed total %v, stated total %v, reported %t: %v", total, sum.Points, reported, rows)
				}
			}
		}
	})
}

// Assignments survive encoding and apply to later lists with similar headings.
func TestKnowing_SavedAssignmentsOverrideVocabulary(t *testing.T) {
	assigned := roster.Named{"khoa": "unit", "chuyên môn": "criterion", "sáng kiến": "bonus", "đơn vị": "nothing"}
	raw, err := assigned.With("Điểm nóng năm 2025", "crossed").Encode()
	if err != nil {
		t.Fatal(err)
	}
	for list, want := range map[string]string{
		"Đơn vị;Khoa;Điểm nóng (năm 2026);Điểm thẩm định\nBệnh viện;Khoa Nội;91;90":      "Khoa Nội 91",
		"KHOA;Chuyên môn;Sáng kiến;Tổng điểm\nKhoa Nội;91;2;93":                          "Khoa Nội 93",
		"Thành viên;Khoa;Điểm thẩm định\nBệnh viện;Khoa Nội;90\nBệnh viện;Khoa Ngoại;80": "Khoa Nội 90, Khoa Ngoại 80",
	} {
		// Find may fail for lack of a member column, but Knowing can still supply it.
		r, _ := roster.Find([]roster.Sheet{newSheet(splitRows(list)...)}, "")
		r, err := r.Knowing(roster.ParseNamed(raw))
		if err != nil {
			t.Fatal(err)
		}
		h, got := newTestMeeting(t), []string{}
		h.mustRecord(roster.NewPlan(h.m, r, h.newID).Bodies()...)
		for _, u := range h.m.Units {
			total, _ := h.m.Total(u.ID)
			got = append(got, u.Name+" "+total.String())
		}
		if s := strings.Join(got, ", "); s != want {
			t.Errorf("%s: %s", list, s)
		}
	}
	// The stage heading is above the criterion heading.
	named := roster.Named{}
	for _, heading := range []string{
		"Điểm tự chấm Chuyên môn", "Điểm tự chấm Xây dựng", "Điểm thẩm định Chuyên môn", "Điểm thẩm định Xây dựng",
	} {
		named = named.With(heading, "criterion")
	}
	const list = "Đơn vị;Điểm tự chấm;;Điểm thẩm định;\n;Chuyên môn;Xây dựng;Chuyên môn;Xây dựng\n" +
		"Sở A;60;40;50;30\nSở B;55;35;55;35"
	r, err := roster.Find([]roster.Sheet{newSheet(splitRows(list)...)}, "")
	if err == nil {
		r, err = r.Knowing(named)
	}
	if err != nil {
		t.Fatal(err)
	}
	h := newTestMeeting(t)
	h.mustRecord(roster.NewPlan(h.m, r, h.newID).Bodies()...)
	for i, want := range []meeting.Points{80_00, 90_00} {
		if got, _ := h.m.Total(h.m.Units[i].ID); got != want {
			t.Errorf("%s has %s", h.m.Units[i].Name, got)
		}
	}
	if got := roster.ParseNamed([]byte("{")); len(got) != 0 {
		t.Errorf("%v", got)
	}
}

func TestFind_GroupColumnBecomesMemberColumn(t *testing.T) {
	for _, heading := range []string{"Phòng", "Khoa", "Ban", "Tổ", "Tỉnh"} {
		p := newTestMeeting(t).planImport(splitRows("STT;" + heading + ";Điểm\n1;Một;90\n2;Hai;80")...)
		if p.Count(roster.New) != 2 || p.Left() != nil {
			t.Errorf("%s: %+v", heading, p.Entries)
		}
	}
}
