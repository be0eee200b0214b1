package roster_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/roster"
)

// describeLines returns the member names in list, one per line, followed by the
// number and reason of each skipped line.
func describeLines(t *testing.T, list string) string {
	t.Helper()
	r := mustFind(t, splitRows(list)...)
	var out []string
	for _, row := range r.Rows {
		out = append(out, row.Unit)
	}
	for _, l := range r.Left {
		out = append(out, fmt.Sprint("- ", l.Line, " ", l.Why))
	}
	return strings.Join(out, "\n")
}

// Subtotals are skipped, but members whose names begin with the same word are
// not.
func TestFind_SkipsSubtotalRows(t *testing.T) {
	for _, sum := range []string{
		"Cộng khối I", "Cộng I", "Cộng mục I", "Tổng khối I", "Tổng cộng khối I", "Tổng (I+II)", "Cộng nhóm A",
		"Tổng điểm", "CỘNG KHỐI CÁC VỤ", "Tổng cộng (I + II)", "Cộng A",
		"Cộng Cục Hải quan", "Tổng nhóm các Vụ",
	} {
		got := describeLines(t, "STT;Đơn vị;Họ tên;Điểm\n1;Vụ A;Ông A;90\n2;Vụ B;;80\n;"+sum+";;170\n3;Vụ C;;70")
		if got != "Vụ A\nVụ B\nVụ C\n- 4 total" {
			t.Errorf("%s: %s", sum, got)
		}
	}
	// The same applies in a list without row numbers.
	for _, sum := range []string{"Cộng khối I", "Tổng (I+II)", "Tổng điểm", "Tổng cộng: 2 đơn vị"} {
		got := describeLines(t, "Đơn vị;Họ tên;Điểm\nVụ A;Ông A;90\nVụ B;;80\n"+sum+";;170")
		if got != "Vụ A\nVụ B\n- 4 total" {
			t.Errorf("%s: %s", sum, got)
		}
	}
	for _, unit := range []string{
		"Tổng cục Thuế", "Tổng công ty Đường sắt", "Cộng đồng Doanh nghiệp", "TỔNG CỤC THUẾ", "Tổng Liên đoàn Lao động",
		"Công an tỉnh", "Công ty X", "Cộng hòa",
	} {
		for _, row := range []string{"1;" + unit + ";;90", ";" + unit + ";;90"} {
			if got := describeLines(t, "STT;Đơn vị;Họ tên;Điểm\n1;Vụ A;;90\n"+row); got != "Vụ A\n"+unit {
				t.Errorf("%s: %s", row, got)
			}
		}
	}
}

// A member cell merged across several columns is a heading in a numbered list.
// Otherwise it is a member without a representative.
func TestFind_MergedMemberCellHasNoRepresentative(t *testing.T) {
	got := describeLines(t, "STT;Đơn vị;Họ tên;Chức vụ;Điểm\n1;Vụ A;Ông A;;90\n;Các Cục;Các Cục;Các Cục;92")
	if got != "Vụ A\n- 3 heading" {
		t.Error(got)
	}
	r := mustFind(t, splitRows("Đơn vị;Họ tên;Chức vụ;Điểm\nVụ A;Vụ A;Vụ A;92")...)
	if row := r.Rows[0]; row.Unit != "Vụ A" || !row.Representative.IsZero() {
		t.Errorf("%+v", row)
	}
}

func TestFind_ReadsMaximaRow(t *testing.T) {
	for _, label := range []string{"Điểm tối đa", "Thang điểm", "Điểm chuẩn", "ĐIỂM TỐI ĐA", "Mức tối đa"} {
		for _, row := range []string{";" + label + ";60;40", label + ";;60;40"} {
			r := mustFind(t, splitRows("STT;Đơn vị;Tiêu chí I;Tiêu chí II\n"+row+"\n1;Vụ A;50;30")...)
			skipped := len(r.Rows) == 1 && len(r.Left) == 1 && r.Left[0].Why == roster.Maxima
			if !skipped || r.Columns[2].Max != 6000 || r.Columns[3].Max != 4000 {
				t.Errorf("%s: %+v %+v", row, r.Rows, r.Left)
			}
		}
	}
}

// A group heading, which is not merged in a CSV file, is skipped only if the
// members are numbered.
func TestFind_SkipsDotsAndFootnotes(t *testing.T) {
	got := describeLines(t,
		"STT;Đơn vị;Họ tên\n;KHỐI CÁC VỤ;\n1;Vụ A;\n2;Vụ B;Bà B\n;………;\n;...;\n;(*) Đơn vị mới tham gia Cụm;")
	if got != "Vụ A\nVụ B\n- 2 unnumbered\n- 5 blank\n- 6 blank\n- 7 footnote" {
		t.Error(got)
	}
	got = describeLines(t, "Đơn vị;Họ tên\nKHỐI CÁC VỤ;\nVụ A;\nKhối Văn phòng;\nKhối II;")
	if got != "KHỐI CÁC VỤ\nVụ A\nKhối Văn phòng\nKhối II" {
		t.Error(got)
	}
}

func TestNewPlan_BadPhoneSkipsOnlyCell(t *testing.T) {
	h := newTestMeeting(t, "Vụ B")
	h.mustRecord(meeting.RosterImported{
		Units: []meeting.RosterUnit{{ID: h.memberNamed("Vụ B").ID, Name: "Vụ B", Phone: "0912"}},
	})
	const list = "Đơn vị;Họ tên;Điện thoại\nVụ A;Ông A;hỏi văn thư\nVụ B;;=A1+1\nVụ C;Ông C;0912345678"
	p := h.planImport(splitRows(list)...)
	if got := stateSymbols(p); got != "+=+" || p.Left() != nil {
		t.Fatalf("%s %+v", got, p.Left())
	}
	const want = "dòng 2, cột 3: “hỏi văn thư” không phải là số điện thoại: hãy sửa lại hoặc để trống"
	if got := p.Entries[0].Problems; len(got) != 1 || got[0].Refuses() || got[0].Words()[lang.Vietnamese] != want {
		t.Errorf("%+v", got)
	}
	h.mustRecord(p.Bodies()...)
	for member, want := range map[string]string{"Vụ A": "", "Vụ B": "0912", "Vụ C": "0912345678"} {
		if got := h.memberNamed(member).Phone; got != want {
			t.Errorf("%s: %q", member, got)
		}
	}
}

// A former name does not match if the list also has the current name, or if
// another member has or had that name.
func TestNewPlan_MatchesFormerName(t *testing.T) {
	renamed := func() *testMeeting {
		h := newTestMeeting(t, "Văn phòng Bộ", "Vụ A", "Vụ B")
		for unit, former := range map[string]string{"Văn phòng Bộ": "Văn phòng", "Vụ A": "Vụ X", "Vụ B": "Vụ X"} {
			h.mustRecord(meeting.RosterImported{
				Units: []meeting.RosterUnit{{ID: h.memberNamed(unit).ID, Name: unit, Formerly: former}},
			})
		}
		return h
	}
	p := renamed().planImport(splitRows("Đơn vị;Họ tên\nVĂN PHÒNG;Ông A\nVụ A;\nVụ B;")...)
	if got := stateSymbols(p); got != "~==" || p.Entries[0].Held != "Văn phòng Bộ" || len(p.Kept) > 0 || p.Moved {
		t.Errorf("%s %+v", got, p)
	}
	for list, want := range map[string]string{
		"Đơn vị;Họ tên\nVăn phòng;\nVăn phòng Bộ;": "+=",
		"Đơn vị;Họ tên\nVụ X;\nVụ A;":              "+=", // two members had this name
	} {
		if got := stateSymbols(renamed().planImport(splitRows(list)...)); got != want {
			t.Errorf("%s: %s", list, got)
		}
	}
	h := renamed()
	h.mustRecord(meeting.UnitAdded{ID: "new", Name: "Văn phòng"})
	if p := h.planImport(splitRows("Đơn vị;Họ tên\nVăn phòng;Ông A")...); p.Entries[0].Held != "Văn phòng" {
		t.Errorf("%+v", p.Entries)
	}
}

func TestNewPlan_PreservesPunctuationInCriterion(t *testing.T) {
	const want = "Công tác xây dựng Đảng, đoàn thể và đời sống|Kinh tế - xã hội"
	for _, list := range []string{
		"Đơn vị;Công tác xây dựng Đảng, đoàn thể và đời sống (40 điểm);;Kinh tế - xã hội (60 điểm);\n;Tự chấm;Thẩm định;Tự chấm;Thẩm định\nVụ A;30;31;50;51",
		"Đơn vị;Công tác xây dựng Đảng, đoàn thể và đời sống (40 điểm);Kinh tế - xã hội (60 điểm)\nVụ A;31;51",
		"Đơn vị;Điểm tự chấm Công tác xây dựng Đảng, đoàn thể và đời sống (40 điểm);Kinh tế - xã hội: điểm tự chấm (60 điểm)\nVụ A;31;51",
	} {
		h := newTestMeeting(t)
		h.mustRecord(h.planImport(splitRows(list)...).Bodies()...)
		var names []string
		for _, c := range h.m.Criteria {
			names = append(names, c.Name)
		}
		if got := strings.Join(names, "|"); got != want {
			t.Errorf("%s: %s", list, got)
		}
	}
}

func TestNewPlan_SkipsCellWithSeveralPeople(t *testing.T) {
	for cell, several := range map[string]bool{
		"Bà Bùi Thị Ích Ông Lê Văn Tám":                                 true,
		"Ông Bạch Quốc An - Vụ trưởng; Bà Trần Thị Hoa - Phó Vụ trưởng": true,
		"1. Trần B 2. Lê C":     true,
		"Đ/c Trần B, đ/c Lê C":  true,
		"ông Trần B và bà Lê C": true,
		"Ông Nguyễn Văn A":      false,
		"Nguyễn Bà Tòng":        false,
		"bà Lê Thị Ông":         false,
		"Đồng chí Bùi Văn Đồng": false,
		"Mr John 2nd":           false,
	} {
		r := mustFind(t, []string{"Đơn vị", "Họ tên", "Chức vụ"}, []string{"Vụ A", cell, "Vụ trưởng"})
		p := roster.NewPlan(newTestMeeting(t).m, r, func() string { return "new" })
		e := p.Entries[0]
		reported := len(e.Problems) == 1 && e.Problems[0].Kind == roster.SeveralPeople
		if e.State != roster.New || several != reported || several != e.Representative.IsZero() {
			t.Errorf("%s: %+v", cell, e)
		}
	}
}

func TestFind_MemberNamesResemblingNotes(t *testing.T) {
	for _, unit := range []string{
		"KT-HT", "TM-DV", "KT HT", "Nguồn nhân lực", "Khối 10", "Tổng đội Thanh niên", "Cộng tác viên", "TL Sài Gòn",
		"Ghi chú học", "101",
	} {
		for _, who := range []string{"", "Trần Thị B"} {
			got := describeLines(t, "Đơn vị;Họ và tên\nVụ A;Ông A\n"+unit+";"+who+"\nVụ C;")
			if got != "Vụ A\n"+unit+"\nVụ C" {
				t.Errorf("%s, %s: %s", unit, who, got)
			}
		}
	}
	got := describeLines(t, "Đơn vị;Họ và tên\nVụ A;Ông A\nKT. Hạ tầng;Trần Thị B\nVụ C;\nNgười lập biểu;\nLê Văn Ký;")
	if got != "Vụ A\nKT. Hạ tầng\nVụ C\n- 5 signature\n- 6 signature" {
		t.Error(got)
	}
	got = describeLines(t, "STT;Đơn vị;Họ và tên;Chức vụ\n1;Vụ A;Ông A;\n2;Vụ B;;\n;;;TRƯỞNG CỤM\n;;;Trần Văn Ký")
	if got != "Vụ A\nVụ B\n- 4 signature\n- 5 signature" {
		t.Error(got)
	}
	got = describeLines(t, "STT;Đơn vị;Họ và tên;Chức vụ\n1;Vụ A;Ông A;\n;Vụ B;Bà B;Giám đốc\n;Vụ C;;")
	if got != "Vụ A\nVụ B\nVụ C" {
		t.Error(got)
	}
	for _, numbers := range []string{"I II III", "A B C", "1.1 1.2 1.3", "01. 02. 03."} {
		n := strings.Fields(numbers)
		got := describeLines(t, "STT;Đơn vị;Họ và tên\n"+n[0]+";Vụ A;\n"+n[1]+";Vụ B;\n"+n[2]+";Vụ C;")
		if got != "Vụ A\nVụ B\nVụ C" {
			t.Errorf("%s: %s", numbers, got)
		}
	}
}

// If most rows have details, a row with only a name may be a group heading or a
// member. It is imported and flagged, unless it follows an empty row or lacks
// the row number that the others have.
func TestFind_FlagsRowsWithOnlyName(t *testing.T) {
	for _, c := range []struct{ list, bare, left string }{
		{"Đơn vị;Họ tên\nKHỐI SỞ, NGÀNH;\nSở A;Lê A\nSở B;Lê B\nA. KHỐI DOANH NGHIỆP;\nCty C;Lê C", "KHỐI SỞ, NGÀNH|A. KHỐI DOANH NGHIỆP", ""},
		{"Member;Office\nOfficers;\nAnn Lee;Chair\nBob Ray;Treasurer\nHonorary members;\nEd Moe;", "Officers|Honorary members|Ed Moe", ""},
		{"Đơn vị;Họ tên\nSở A;Lê A\nTM. Hải Âu;\nGiám đốc Sở Y tế;\nSở B;Lê B\nSở C;Lê C\nSở D;\n\nTM. BAN TỔ CHỨC;\nLê Ký;", "TM. Hải Âu|Giám đốc Sở Y tế|Sở D", "TM. BAN TỔ CHỨC: apart|Lê Ký: apart"},
		{"STT;Đơn vị;Họ tên\n;KHỐI SỞ;\n1;Sở A;\n2;Sở B;Lê B\n;Sở C;Lê C\n;Trưởng ban;", "", "KHỐI SỞ: unnumbered|Sở C: unnumbered|Trưởng ban: unnumbered"},
		{"STT;Đơn vị;Họ tên\n1;Sở A;Lê A\n2;Sở B;\nA;Sở C;Lê C\nB;KHỐI SỞ;", "", "Sở C: unnumbered|KHỐI SỞ: heading"},
		{"Đơn vị;Điểm\nKhối I;\nSở A;90\nSở B;80\nCộng khối I;170\nKhối II;\nSở C;70\nTổng cộng;240", "Khối I|Khối II", "Cộng khối I: total|Tổng cộng: total"},
		{"STT;Đơn vị;Điểm\n1;Sở A;90\n2;Sở B;80\n;;170", "", "170: total"},
		{"STT;Đơn vị;Điện thoại\n1;Sở A;\n;Sở B;0912345678\n;Sở C;", "", "Sở C: unnumbered"},
		{"Đơn vị;Họ tên\nTM. Hải Âu;\nGiám đốc;\nNgười lập trình trẻ;\n\nSở B;\nSở C;Lê C", "", ""}, // most rows have only a name
		{"Member\nSigned Editions\nTM. Hải Âu\nChair\n\nPrepared Minds\nLast Club", "", ""},
	} {
		r := findInFile(t, c.list)
		var bare, left []string
		for _, row := range r.Rows {
			if row.Bare {
				bare = append(bare, row.Unit)
			}
		}
		for _, l := range r.Left {
			left = append(left, l.Text+": "+string(l.Why))
		}
		if strings.Join(bare, "|") != c.bare || strings.Join(left, "|") != c.left {
			t.Errorf("%s:\nasked about %q, left out %q", c.list, bare, left)
		}
	}
}

func TestDeciding_OverridesOnlyThatLine(t *testing.T) {
	r := findInFile(t,
		"STT;Đơn vị;Họ tên;Điểm\n;KHỐI SỞ;;\n1;Sở A;Lê A;90\n2;Sở B;;80\n;Tổng cộng;;170\n;Người lập;;\n;Hội Luật gia;bà Lê C;70\n;Lê Ký;;")
	for line, unit := range map[int]bool{2: false, 4: false, 7: true, 5: false} {
		var err error
		if r, err = r.Deciding(line, unit); err != nil {
			t.Fatal(err)
		}
	}
	h := newTestMeeting(t)
	h.mustRecord(roster.NewPlan(h.m, r, h.newID).Bodies()...)
	var got []string
	for _, u := range h.m.Units {
		total, _ := h.m.Total(u.ID)
		got = append(got, u.Name+" "+u.Representative.String()+" "+total.String())
	}
	if s := strings.Join(got, "; "); s != "Sở A Lê A 90; Hội Luật gia bà Lê C 70" {
		t.Error(s)
	}
	got = nil
	for _, l := range r.Left {
		got = append(got, l.Text+": "+string(l.Why))
	}
	const want = "KHỐI SỞ: declined; Sở B: declined; Tổng cộng: declined; Người lập: signature; Lê Ký: signature"
	if s := strings.Join(got, "; "); s != want {
		t.Error(s)
	}
}

// findInFile returns the roster in list as if it were read from a CSV file,
// which omits empty lines.
func findInFile(t *testing.T, list string) roster.Roster {
	t.Helper()
	s := newSheet(splitRows(list)...)
	s.File = "a.csv"
	s.Lines = slices.DeleteFunc(s.Lines, func(l roster.Line) bool { return strings.Join(l.Cells, "") == "" })
	r, err := roster.Find([]roster.Sheet{s}, "")
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// A total row is compared with the sum of the scores above it or, in other
// columns, with the number of members.
func TestFind_ReportsMismatchedTotalRow(t *testing.T) {
	const scored = "STT;Đơn vị;Số người;Điểm\n1;Vụ A;5;90\n2;Vụ B;7;80,5\n"
	const subtotals = scored + ";Cộng khối I;;170,5\n3;Vụ C;;70\n;Cộng khối II;;70\n"
	for list, want := range map[string]string{
		scored + ";Tổng cộng;;300":      "row 4, column 4: the total is 300, but the rows above add up to 170.5",
		scored + ";Tổng cộng;12;170,5":  "",
		scored + ";Trung bình;;85,25":   "",
		subtotals + ";Tổng cộng;;240,5": "",
		subtotals + ";Tổng cộng;;250":   "row 7, column 4: the total is 250",
		"Đơn vị;Điểm\nVụ A;33,3333\nVụ B;33,3333\nVụ C;33,3333\nTổng;100":   "",
		"Name;Mobile\nAl Kelly;07700 900001\nAnn Lee;07700 900002\nTotal;5": "row 4, column 2: the total is 5",
		"Name;Mobile\nAl Kelly;07700 900001\nAnn Lee;07700 900002\nTotal;2": "",
	} {
		p, got := newTestMeeting(t).planImport(splitRows(list)...), ""
		for _, l := range p.Roster.Left {
			if l.Differs != nil {
				got += l.Differs.Words()[lang.English]
			}
		}
		if !strings.HasPrefix(got, want) || (got == "") != (want == "") || (p.Left() == nil) != (want == "") {
			t.Errorf("%s: %q, %v", list, got, p.Left())
		}
	}
}

// A row with a mismatched total is imported, so the summary must not count it
// as skipped.
func TestPlanLeft_MismatchedTotalIsNotSkipped(t *testing.T) {
	p := newTestMeeting(t).planImport(splitRows("Đơn vị;Điểm tự chấm;Điểm thưởng;Tổng điểm\nVụ A;91;1;99")...)
	if left := p.Left(); left == nil || !strings.HasPrefix(left.Error(), "Found 1 incorrect total. Review") {
		t.Error(left)
	}
}

// The rows of a second table are doubtful and its header is skipped. A header
// repeated for a new page does not start a table.
func TestFind_DistinguishesSecondTableFromNextPage(t *testing.T) {
	const first = "Name;Mobile\nAl Kelly;07700 900001\n"
	const again = first + ";\nName;Mobile\nIvy Lee;07700 900004\nJoe Lee;07700 900005"
	for list, want := range map[string]string{
		again: "Al Kelly\n- 3 blank\n- 4 heading\n- 5 another\n- 6 another",
		first + "Name;Mobile\nIvy Lee;07700 900004": "Al Kelly\nIvy Lee\n- 3 heading",

		"STT;Đơn vị\n1;Vụ A\nSTT;Đơn vị\n1;Vụ B":                                          "Vụ A\n- 3 heading\n- 4 another",
		"STT;Đơn vị\n1;Vụ A\n;\nSTT;Đơn vị\n2;Vụ B":                                       "Vụ A\nVụ B\n- 3 blank\n- 4 heading",
		"STT;Đơn vị;Đại diện\n1;Vụ A;Lê An\n;;\nSTT;Họ và tên;Cơ quan\n1;Trần Khách;Sở B": "Vụ A\n- 3 blank\n- 4 heading\n- 5 another",
	} {
		if got := describeLines(t, list); got != want {
			t.Errorf("%s:\n%s", list, got)
		}
	}
	if r, err := mustFind(t, splitRows(again)...).Deciding(5, true); err != nil || len(r.Rows) != 3 {
		t.Errorf("after accepting the second table's first row: rows %+v, error %v", r.Rows, err)
	}
}

func TestFind_PointsOutMemberWithoutName(t *testing.T) {
	for list, want := range map[string][]int{
		"Member ID;Email;Name\n101;ada@example.org;Ada Reed\n102;ben@example.org;\n103;cy@example.org;Cy Marsh": {3},
		"Email;Name\nada@example.org;Ada Reed\ncy@example.org;Cy Marsh\nben@example.org;":                       {4},
		"Name;Address;Joined\nAda Reed;1 Elm Lane;2019\n;2 Elm Lane;2020\nCy Marsh;3 Elm Lane;2021":             {3},
		"Name;Email\nAda Reed;ada@example.org\n?;ben@example.org\nCy Marsh;cy@example.org":                      {3},
		"STT;Họ tên;Căn hộ\n1;Lê Thị Na;A-101\n2;;A-102\n3;Đỗ Văn Ổi;A-103":                                     {3},

		"STT;Họ tên;Căn hộ\n1;Lê Thị Na;A-101\n2;Đỗ Văn Ổi;A-103\n3;;\n4;-;-\n5;;0":            nil,
		"STT;Họ tên;Căn hộ\n1;Lê Thị Na;A-101\n2;Đỗ Văn Ổi;A-103\nThư ký;;Chủ tọa":             nil,
		"Email;Name\nada@example.org;Ada Reed\ncy@example.org;Cy Marsh\nAsk al@example.org;":   nil,
		"Name;Address;Joined\nAda Reed;1 Elm Lane;2019\nCy Marsh;3 Elm Lane;2021\n;Note:;paid": nil,
		"ID;Name;Email\n1;Ada Reed;a@x.org\n2;Ben Holt;b@x.org\nUpdated 3 January 2027;;":      nil,
		"Member ID;Name;Email\n1;Ada Reed;a@x.org\n2;Ben Holt;b@x.org\n2 members;;":            nil,
		"No;Name;Paid\n1;Ada Reed;TRUE\n2;Ben Holt;TRUE\n3;;FALSE\n4;;FALSE":                   nil,
	} {
		var got []int
		for _, row := range mustFind(t, splitRows(list)...).Rows {
			if slices.ContainsFunc(row.Problems, func(p roster.Problem) bool { return p.Kind == roster.NoUnit }) {
				got = append(got, row.Line)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("rows %v lack a name, want %v, in:\n%s", got, want, list)
		}
	}
}
