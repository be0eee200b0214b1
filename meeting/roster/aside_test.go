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

// TestWhatLooksLikePointsIsTold where it is not taken, by its whole name and with why; what is no points is not.
func TestWhatLooksLikePointsIsTold(t *testing.T) {
	for _, c := range []struct{ name, list, want string }{
		{"by the name above it", "STT;Đơn vị;Khối A;;Khối B;;\n;;Điểm;Ghi chú;Điểm;Ghi chú;Tổng\n1;Vụ A;9;;8;;17\n2;Vụ B;7;;6;;13", ""},
		{"two who checked", "Đơn vị;Điểm tự chấm;Điểm thẩm định;Điểm Hội đồng\nVụ A;90;91;92\nVụ B;80;81;82", ""},
		{"two years", "STT;Đơn vị;Năm 2025;;Năm 2026;\n;;Tự chấm;Thẩm định;Tự chấm;Thẩm định\n1;Vụ A;70;71;90;91\n2;Vụ B;60;61;80;81", "Năm 2025 Tự chấm: earlier, Năm 2025 Thẩm định: earlier"},
		{"nobody knows what", "Đơn vị;Tự chấm;Kết quả bình xét;Năm 2025;;Ghi chú\nVụ A;90;91;77;9,5;\nVụ B;80;81;79;;vắng", "Kết quả bình xét: unknown, Năm 2025: unknown, E: untitled"},
		{"no points", "STT;Đơn vị;SĐT;Số ĐT 2;Năm;Năm thành lập;Số người;Tổng số đảng viên;Mã;Xếp hạng;Điểm chuẩn;Điểm tối đa;Tỷ lệ;TT;Điểm\n1;Vụ A;0912345678;0912345679;2020;1998;12;34;7;1;100;100;5;1;90\n2;Vụ B;;0912345670;2020;2001;15;36;9;2;100;100;6;2;91", "Điểm chuẩn: unknown"},
		{"no points by what they are", "Đơn vị;Thứ;Thành lập;Liên hệ;Nhận xét;Điểm\nVụ A;1;1998;0912345679;tốt;90\nVụ B;2;2001;0912345670;5;91\nVụ C;3;2001;;khá;91\nVụ D;4;;;;\nVụ E;5;;;;\nVụ G;6;;;;", ""},
		{"few and small", "Đơn vị;Điểm;Điểm khác\nVụ A;50;1\nVụ B;40;2", "Điểm khác: unknown"},
		{"names, where nobody is known to represent", "Đơn vị;Người đi họp;Phòng\nVụ A;Nguyễn Văn A;2\nVụ B;Trần Thị B;1002", "Người đi họp: unknown"},
		{"telephones", "Đơn vị;Gọi;Lập lúc\nVụ A;0912 345 678;01.02.2026\nVụ B;+84 24 3733 1131;03.02.2026", "Gọi: unknown"},
		{"other telephones", "Đơn vị;Điện thoại;Fax\nVụ A;0912 345 678;024 3733 1131", ""},
		{"other names", "Đơn vị;Họ tên;Quê quán\nVụ A;Nguyễn Văn A;Hà Nội\nVụ B;Trần Thị B;Nam Định", ""},
		{"nothing in it", "Đơn vị;Điểm;Điểm phúc tra\nVụ A;50;\nVụ B;40;", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			var left []string
			for _, l := range newHall(t).plan(csv(c.list)...).LeftOut {
				left = append(left, l.Title+": "+string(l.Why))
			}
			if got := strings.Join(left, ", "); got != c.want {
				t.Errorf("%s, want %s", got, c.want)
			}
		})
	}
}

// TestTheMeetingsOwnPartsLeaveATotalOut, and the list says so.
func TestTheMeetingsOwnPartsLeaveATotalOut(t *testing.T) {
	p := scoringHall(t).plan(csv("Đơn vị;Tổng điểm\nVụ A;50\nVụ B;40")...)
	if len(p.LeftOut) != 1 || p.LeftOut[0].Why != roster.Twice || p.Left() == nil || p.Left().Error() != "Not taken: columns: 1. Look at them, or mend the file and read it again." || len(p.Bodies()) != 0 {
		t.Errorf("%+v", p.LeftOut)
	}
}

// TestNoPointsAreLeftOutWithoutASign: whatever the headings, each column is named, as taken or as left out; where the list has
// another total than what is taken adds up to, its row says so.
func TestNoPointsAreLeftOutWithoutASign(t *testing.T) {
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
				row = append(row,
					meeting.Points(rapid.OneOf(rapid.IntRange(1_01, 19_99),
						rapid.Map(rapid.IntRange(0, 9), func(n int) int { return n * 100 })).
						Draw(t, "points")).
						String())
			}
			rows = append(rows, row)
		}
		r, err := roster.Find([]roster.Sheet{sheet(rows...)}, "")
		if err != nil {
			return
		}
		h := newHall(t)
		p := roster.NewPlan(h.m, r, h.id)
		for at := 2; at < n+2; at++ {
			said := slices.ContainsFunc(p.Roster.Columns, func(c roster.Column) bool {
				return c.At == at && c.Title != ""
			}) ||
				slices.ContainsFunc(p.LeftOut, func(c roster.LeftColumn) bool { return c.At == at })
			if !said {
				t.Fatalf("nothing is said of column %d: %v", at, rows)
			}
		}
		h.do(p.Bodies()...)
		for _, e := range p.Entries {
			if e.State == roster.Refused {
				continue
			}
			total, _ := h.m.Total(h.unit(e.Unit).ID)
			for _, sum := range e.Sums {
				c := p.Roster.Columns[sum.Column]
				told := slices.ContainsFunc(e.Problems, func(p roster.Problem) bool {
					return p.Kind == roster.OtherSum && p.Column == c.At+1
				})
				if c.Stage == meeting.CrossChecked && len(e.Scores) > 0 && told == (sum.Points == total) {
					t.Fatalf("the total is %v, that of the list %v, told %t: %v", total, sum.Points, told, rows)
				}
			}
		}
	})
}

// TestWhatIsSaidOfAColumnHolds before what is known of the others, in the list in which it is said and in the next one.
func TestWhatIsSaidOfAColumnHolds(t *testing.T) {
	said := roster.Named{"khoa": "unit", "chuyên môn": "criterion", "sáng kiến": "bonus", "đơn vị": "nothing"}
	raw, err := said.With("Điểm nóng năm 2025", "crossed").Encode()
	if err != nil {
		t.Fatal(err)
	}
	for list, want := range map[string]string{
		"Đơn vị;Khoa;Điểm nóng (năm 2026);Điểm thẩm định\nBệnh viện;Khoa Nội;91;90":      "Khoa Nội 91",
		"KHOA;Chuyên môn;Sáng kiến;Tổng điểm\nKhoa Nội;91;2;93":                          "Khoa Nội 93",
		"Thành viên;Khoa;Điểm thẩm định\nBệnh viện;Khoa Nội;90\nBệnh viện;Khoa Ngoại;80": "Khoa Nội 90, Khoa Ngoại 80",
	} {
		r, _ := roster.Find([]roster.Sheet{sheet(csv(list)...)}, "") // without a column of units it is an error, and can be told all the same
		r, err := r.Knowing(roster.ParseNamed(raw))
		if err != nil {
			t.Fatal(err)
		}
		h, got := newHall(t), []string{}
		h.do(roster.NewPlan(h.m, r, h.id).Bodies()...)
		for _, u := range h.m.Units {
			total, _ := h.m.Total(u.ID)
			got = append(got, u.Name+" "+total.String())
		}
		if s := strings.Join(got, ", "); s != want {
			t.Errorf("%s: %s", list, s)
		}
	}
	// Who gave the points stands above what they are for.
	named := roster.Named{}
	for _, heading := range []string{
		"Điểm tự chấm Chuyên môn", "Điểm tự chấm Xây dựng", "Điểm thẩm định Chuyên môn", "Điểm thẩm định Xây dựng",
	} {
		named = named.With(heading, "criterion")
	}
	r, err := roster.Find([]roster.Sheet{
		sheet(csv("Đơn vị;Điểm tự chấm;;Điểm thẩm định;\n;Chuyên môn;Xây dựng;Chuyên môn;Xây dựng\nSở A;60;40;50;30\nSở B;55;35;55;35")...),
	},
		"")
	if err == nil {
		r, err = r.Knowing(named)
	}
	if err != nil {
		t.Fatal(err)
	}
	h := newHall(t)
	h.do(roster.NewPlan(h.m, r, h.id).Bodies()...)
	for i, want := range []meeting.Points{80_00, 90_00} {
		if got, _ := h.m.Total(h.m.Units[i].ID); got != want {
			t.Errorf("%s has %s", h.m.Units[i].Name, got)
		}
	}
	if got := roster.ParseNamed([]byte("{")); len(got) != 0 {
		t.Errorf("%v", got)
	}
}

// Where no column is called a unit's, the members are what the list is of.
func TestAMemberIsCalledByItsKind(t *testing.T) {
	for _, heading := range []string{"Phòng", "Khoa", "Ban", "Tổ", "Tỉnh"} {
		if p := newHall(t).plan(csv("STT;" + heading + ";Điểm\n1;Một;90\n2;Hai;80")...); p.Count(roster.New) != 2 || p.Left() != nil {
			t.Errorf("%s: %+v", heading, p.Entries)
		}
	}
}
