package roster_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting/roster"
	"thuky/meeting/slice"
)

// planPeople returns the plan for list in a meeting of people, which has imported the earlier lists.
func planPeople(t *testing.T, list string, earlier ...string) (*testMeeting, roster.Plan) {
	h := newTestMeeting(t)
	h.m.Info.Settings.Persons = true
	plan := func(list string) roster.Plan {
		return roster.NewPlan(h.m, mustFind(t, splitRows(list)...).SplittingRemarks(), h.newID)
	}
	for _, list := range earlier {
		h.mustRecord(plan(list).Bodies()...)
	}
	return h, plan(list)
}

func repeatedLines(repeats []roster.Repeat) []int {
	return slice.Map(repeats, func(r roster.Repeat) int { return r.Line })
}

// twinList returns a list whose rows 2 and 4 share a name. Each argument follows the name in one line.
func twinList(heading, first, second string) string {
	return "Họ và tên" + heading + "\nVũ Văn Bo" + first + "\nLê Thị Na\nVũ Văn Bo" + second
}

func TestRepeats_DoubtOnePersonWithTwoDuties(t *testing.T) {
	for _, list := range []string{
		twinList(";Chức vụ", ";Chủ tịch Công đoàn", ";Tổ trưởng tổ Toán"),
		twinList(";Chức vụ", ";Chủ tịch Công đoàn cơ sở", ";Tổ trưởng tổ Toán"),
		twinList(";Chức vụ", ";Phó phòng Kế toán", ";Thủ quỹ phòng Kế toán"),
		twinList(";Chức vụ;Nhiệm vụ", ";Giáo viên;Thư ký", ";Giáo viên;Ủy viên"),
		twinList(";Chức vụ;Điện thoại", ";Kế toán;0912000002", ";Thủ quỹ;"),
		twinList(";Ghi chú", ";Phụ trách văn nghệ", ";Phụ trách thể thao"),
		twinList(";Role", ";Chair of Finance Committee", ";Chair of Events Committee"),
		twinList(";Role", ";Board member", ";Club Secretary"),
		twinList(";Chức vụ", ";Tổ trưởng tổ 1", ";Chủ nhiệm lớp 5A"),
		twinList(";Ngày sinh", ";05/03/1980", ";5/3/1980"),
		twinList("", " (Chair)", " (Treasurer)"),
		twinList("", "", " (apologies)"),
		"Name\nMr Sam Lee\nAda Reed\nSam Lee",
	} {
		h, p := planPeople(t, list)
		if repeats := p.Repeats(h.m, false); len(repeats) != 1 || repeats[0].Line != 4 || repeats[0].Twin != 2 {
			t.Errorf("%q: the doubtful rows are %v", list, repeatedLines(repeats))
		}

		p = roster.NewPlan(h.m, mustFind(t, splitRows(list)...).SplittingRemarks().Identifying("", 4), h.newID)
		if p.Repeats(h.m, false) != nil || p.Left() != nil {
			t.Errorf("%q is still doubtful after the answer: %v", list, p.Left())
		}
		h.mustRecord(p.Bodies()...)
		if len(h.m.Units) != 3 {
			t.Errorf("%q gives %d members", list, len(h.m.Units))
		}
	}
}

func TestRepeats_LeaveNamesakesWithTheirOwnDetails(t *testing.T) {
	for _, list := range []string{
		twinList(";Chức vụ;Điện thoại", ";Kế toán;0912000002", ";Thủ quỹ;0912000003"),
		twinList(";Ngày sinh", ";04/05/1980", ";06/07/1991"),
		twinList(";Địa chỉ", ";12 Cầu Tre", ";12 Gò Me"),
		twinList(";Quê quán", ";Hòa Tây", ";Hòa Đông"),
		twinList(";Email", ";bo@example.org", ";vubo@example.org"),
		twinList(";Mã", ";A017", ";A052"),
		twinList(";Flat", ";1A", ";1B"),
		twinList(";Chức vụ", ";Giáo viên lớp 5A", ";Giáo viên lớp 5B"),
		twinList(";Chức vụ", ";Trưởng thôn 3", ";Bí thư chi bộ thôn 7"),
		twinList(";Giới tính", ";Nam", ";Nữ"),
		twinList(";Đơn vị", ";Vụ Gió", ";Cục Nắng"),
		twinList(";Town", ";Oakham", ";Ryde"),
		twinList(";Tổ dân phố", ";3", ";7"),
		twinList(";Chức vụ;Khu phố", ";Kế toán;3", ";Thủ quỹ;7"),
		twinList(";Ghi chú", ";SN 1975", ";SN 1988"),
		twinList(";Chức vụ", ";Trưởng phòng Kế toán", ";Chuyên viên Phòng Hành chính"),
		twinList(";Chức vụ", ";Trưởng phòng kế toán", ";Chuyên viên phòng hành chính"),
		twinList(";Chức vụ", ";Bác sĩ khoa Nội", ";Chuyên viên phòng Kế toán"),
		twinList(";Role", ";Councillor, North Ward", ";Councillor, South Ward"),
		twinList(";Shares;Role", ";10;Chair", ";20;Treasurer"),
		twinList("", " (1975)", " (1988)"),
		twinList("", " (Hòa Tây)", " (Hòa Đông)"),
		twinList("", " (Trưởng thôn 3)", " (Trưởng thôn 7)"),
		twinList("", "", " (B)"),
	} {
		h, p := planPeople(t, list)
		if repeats := p.Repeats(h.m, false); repeats != nil || p.Count(roster.New) != 3 {
			t.Errorf("%q adds %q, and doubts %v", list, newNames(p), repeatedLines(repeats))
		}
		h, p = planPeople(t, list, list)
		if p.Repeats(h.m, false) != nil || p.Count(roster.New) > 0 {
			t.Errorf("%q: a second import adds %q", list, newNames(p))
		}
	}
}

func TestRepeats_OfferMemberWhoseBracketChanged(t *testing.T) {
	const first = "Họ và tên\nLê Thị Na\nVũ Văn Bo (Phòng TCKT)"
	const second = "Họ và tên\nLê Thị Na\nVũ Văn Bo (Phòng Tài chính)"
	h, p := planPeople(t, second, first)
	if repeats := p.Repeats(h.m, false); len(repeats) != 1 || !slices.Equal(repeats[0].Members, []string{"Vũ Văn Bo"}) {
		t.Fatalf("got %+v", repeats)
	}

	r := mustFind(t, splitRows(second)...).SplittingRemarks()
	h.mustRecord(roster.NewPlan(h.m, r.Identifying("Vũ Văn Bo", 3), h.newID).Bodies()...)
	if len(h.m.Units) != 2 || h.m.Units[1].Representative.Office != "Phòng Tài chính" {
		t.Errorf("the last of %d members is %+v", len(h.m.Units), h.m.Units[len(h.m.Units)-1].NewUnit)
	}
	p = roster.NewPlan(h.m, r, h.newID)
	if p.HasChanges() {
		t.Errorf("the same list adds %q", newNames(p))
	}
}

func TestRepeats_LeaveMemberWithAnotherTelephone(t *testing.T) {
	h, p := planPeople(t, "Name;Phone\nAnn Lee (Ryde);07700 900123", "Name;Phone\nAnn Lee (Oakham);07700 900456")
	if p.Repeats(h.m, false) != nil || newNames(p) != "Ann Lee (Ryde)" {
		t.Errorf("the list adds %q, and doubts %v", newNames(p), repeatedLines(p.Repeats(h.m, false)))
	}
}

func TestRepeats_DoubtPlainNameBesideMemberWithBracket(t *testing.T) {
	const first = "Name;Role\nAda Reed;Chair\nDi Frost (Senior);Trustee"
	for list, want := range map[string][]int{
		first + "\nDi Frost;Trustee":                                   {4},
		strings.Replace(first, "\n", "\nDi Frost;Trustee\n", 1):        {2},
		"Name;Role\nAda Reed;Chair\nDi Frost;Trustee\nEd Lake;Trustee": nil, // a list without brackets
	} {
		h, p := planPeople(t, list, first)
		if got := repeatedLines(p.Repeats(h.m, false)); !slices.Equal(got, want) || p.Count(roster.New) != 1 {
			t.Errorf("%q adds %q, and doubts %v", list, newNames(p), got)
		}
	}
}

func TestRepeats_DoubtUnitWithTwoDuties(t *testing.T) {
	for list, want := range map[string][]int{
		"Đơn vị;Nhiệm vụ\nVụ Gió;Viết báo cáo\nVụ Mưa;Đặt phòng\nVụ Gió;Chuẩn bị tài liệu":            {4},
		"Đơn vị;Trực thuộc\nKhoa Dược;Bệnh viện Mây\nKhoa Nội;Bệnh viện Mây\nKhoa Dược;Bệnh viện Gió": nil,
		"Member;Region\nYouth Club;North\nChess Club;North\nYouth Club;South":                         nil,
	} {
		h := newTestMeeting(t)
		if got := repeatedLines(h.planImport(splitRows(list)...).Repeats(h.m, false)); !slices.Equal(got, want) {
			t.Errorf("%q: got %v, want %v", list, got, want)
		}
	}
}
