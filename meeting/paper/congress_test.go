package paper

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
)

// newCongress returns a congress of five delegates and one who joins late. It
// has two chairs, and has elected two of three candidates to its committee. The
// vote on its resolution is open.
func newCongress(t *testing.T, meetingNoun string) *testMeeting {
	t.Helper()
	h := newTestMeeting(t, func(s *meeting.Setup) {
		s.Info.Title = "Đại hội Công đoàn Công ty Mẫu lần thứ V, nhiệm kỳ 2024 - 2029"
		s.Info.Cluster, s.Info.Symbol = "Công đoàn Công ty Mẫu", "BB-ĐH"
		s.Info.Form, s.Guests = meeting.Form{Persons: true, Member: "đại biểu", Called: meetingNoun}, nil
		s.Units = parsePersonMembers("ông Trần Văn An, Quản đốc", "bà Nguyễn Thị Hạnh, Kế toán",
			"ông Lê Văn Bình, Thợ in",
			"bà Đỗ Thị Dung", "ông Vũ Văn Em")
		s.Officers = []meeting.Officer{
			{ID: "chair", Role: meeting.Chair, Person: meeting.Person{Name: "Trần Văn An"}},
			{ID: "second", Role: meeting.Chair, Person: meeting.Person{Name: "Nguyễn Thị Hạnh"}},
			{ID: "secretary", Role: meeting.Secretary, Person: meeting.Person{Name: "Đỗ Thị Dung"}},
			{ID: "teller", Role: meeting.HeadTeller, Person: meeting.Person{Name: "Vũ Văn Em"}},
		}
		s.Titles = s.Titles[:1]
		s.Titles[0].Name, s.Titles[0].Official, s.Titles[0].Office = "Ban Chấp hành", "", meeting.DeputyOffice
		s.Titles[0].Rule.Quota, s.Titles[0].Rule.Marks = 2, 2
	})
	h.at(7, 55, meeting.UnitsMarked{Units: []meeting.ID{"p1", "p2", "p3", "p4", "p5"}, Status: meeting.Present}).
		at(8, 0, meeting.ItemBegun{Item: "roll"}).at(8, 5, meeting.ItemBegun{Item: "vote"})
	rule := meeting.MotionRule()
	move := func(minute int, id meeting.ID, question string, agree, against int) {
		h.at(8, minute, meeting.RoundOpened{ID: id, Question: question, Rule: &rule}).
			countHands(8, minute+1, id, agree, against, 0)
	}
	move(6, "m1", "Bầu Đoàn Chủ tịch gồm Trần Văn An, Nguyễn Thị Hạnh", 5, 0)
	move(8, "m2", "Thông qua Báo cáo của Ban Chấp hành khóa IV", 5, 0)
	move(10, "m3", "Tăng đoàn phí", 1, 4)
	h.at(8, 20, meeting.MembershipChanged{
		Unit: "p6", Name: "Hồ Thị Giang", Status: meeting.Present, How: meeting.CoOpted,
	})
	for _, n := range []meeting.ID{"p1", "p2", "p3"} {
		h.at(8, 30, meeting.Nominated{Title: "flag", NewNominee: meeting.NewNominee{ID: "n" + n, Unit: n}})
	}
	h.at(8, 31, meeting.NominationsClosed{Title: "flag"}).
		enterBallots(9, "r1", "110", "110", "110", "110", "101", "011").
		declare(9, 30, "r1", "")
	h.at(9, 35, meeting.RoundOpened{ID: "m4", Question: "Thông qua Nghị quyết Đại hội", Rule: &rule})
	return h
}

func TestCongress_Golden(t *testing.T) {
	h := newCongress(t, "đại hội công đoàn").countHands(9, 36, "m4", 6, 0, 0).
		at(9, 40, meeting.ItemFinished{Item: "vote"}, meeting.Closed{})
	var texts []string
	for _, d := range []Document{Minutes(h.m), Resolution(h.m)[0], Delegates(h.m)[0], Counts(h.m)[0]} {
		texts = append(texts, dumpDocument(d))
	}
	checkGoldenText(t, "persons/congress", strings.Join(texts, "\n"))
}

func TestCongress_HasPresidium(t *testing.T) {
	h := newCongress(t, "đại hội").countHands(9, 36, "m4", 6, 0, 0)
	h.wantMinutes("Đoàn Chủ tịch: Ông Trần Văn An, Quản đốc; Bà Nguyễn Thị Hạnh, Kế toán.", "Đoàn Thư ký: ",
		"được bổ sung làm đại biểu",
		"Các đồng chí trúng cử Ban Chấp hành nhiệm kỳ 2024 - 2029: ", "làm ủy viên Ban Chấp hành").
		wantNotInMinutes("cá nhân", "giữ nhiệm vụ", "làm thành viên")
	if s := Minutes(h.m).Signatures; len(s) != 2 || s[1].Office != "TM. ĐOÀN CHỦ TỊCH" {
		t.Errorf("signed by %+v", s)
	}
}

func TestWithTermOfOffice(t *testing.T) {
	const board = "Ban Chấp hành"
	h := newCongress(t, "đại hội")
	for _, c := range [][3]string{
		{"Đại hội lần thứ V, Nhiệm kỳ 2024–2029", board, board + " nhiệm kỳ 2024 - 2029"},
		{"Đại hội năm 2024", board, board},
		{"Đại hội nhiệm kỳ 2024 - 2029", "Đoàn Chủ tịch", "Đoàn Chủ tịch"},
		{"Đại hội tổng kết nhiệm kỳ 2019 - 2024", board, board},
		{"Đại hội nhiệm kỳ 2024 - 2029", "Đại biểu dự đại hội cấp trên", "Đại biểu dự đại hội cấp trên"},
		{"Đại hội nhiệm kỳ 2024 - 2029", board + " nhiệm kỳ mới", board + " nhiệm kỳ mới"},
	} {
		h.m.Info.Title = c[0]
		if got := newWriter(h.m).withTermOfOffice(c[1]); got != c[2] {
			t.Errorf("%s: got %q, want %q", c[0], got, c[2])
		}
	}
}

func TestResolution_ExcludesSuperiorsActions(t *testing.T) {
	task := func(id meeting.ID, by, text string) meeting.Body {
		return meeting.DirectiveGiven{NewDirective: meeting.NewDirective{ID: id, By: by, Text: text}}
	}
	h := newTestMeeting(t, func(s *meeting.Setup) {
		s.Info.Form.Called = "đại hội"
		s.Items = []meeting.NewItem{
			{ID: "report", Name: "Báo cáo kiểm điểm", Part: meeting.Report},
			{ID: "talk", Name: "Thảo luận", Part: meeting.Discussion},
			{ID: "above", Name: "Cấp trên phát biểu", Part: meeting.Directing},
			{ID: "last", Name: "Nghị quyết", Part: meeting.Other},
		}
	})
	h.at(8, 0, meeting.ItemBegun{Item: "report"}).at(8, 10, meeting.ItemBegun{Item: "talk"}).
		at(8, 20, meeting.ItemBegun{Item: "above"}, task("t1", "", "Chăm lo đoàn viên")).
		at(8, 30, meeting.ItemBegun{Item: "last"}, task("t2", "", "Giao Ban Chấp hành thực hiện"),
			task("t3", "Hồ Văn Khôi", "Đổi mới sinh hoạt"))
	h.wantMinutes("Chăm lo đoàn viên", "## 4. Nghị quyết", "Giao Ban Chấp hành thực hiện", "Đổi mới sinh hoạt")
	// The discussion item is still empty.
	wantInDocument(t, Resolution(h.m)[0], "Sau khi nghe Báo cáo kiểm điểm, Đại hội")
	got := dumpDocument(Resolution(h.at(8, 31, meeting.ItemNoted{Item: "talk", Note: "Có hai ý kiến"}).m)[0])
	const want = "Sau khi nghe Báo cáo kiểm điểm và ý kiến thảo luận, Đại hội\nQUYẾT NGHỊ:\n1. " +
		"Giao Ban Chấp hành thực hiện./.\nsign"
	if !strings.Contains(got, want) {
		t.Error(got)
	}
}

func TestResolution_StaysDraftIfLost(t *testing.T) {
	h := newCongress(t, "đại hội").countHands(9, 36, "m4", 1, 5, 0).
		at(9, 40, meeting.ItemFinished{Item: "vote"}, meeting.Closed{})
	if d := Resolution(h.m)[0]; !d.Draft || !strings.Contains(dumpDocument(d), "Kế toán./.") {
		t.Errorf("want a draft with an end mark, got: %s", dumpDocument(d))
	}
}

func TestPledge_WitnessOnlyIfGuestAttends(t *testing.T) {
	for guests, want := range []int{1, 2} {
		h := newTestMeeting(t, func(s *meeting.Setup) {
			s.Info.Pledge, s.Officers = "Hoàn thành kế hoạch.", nil
			s.Guests = []meeting.Guest{{ID: "g1", Person: meeting.Person{Name: "Hồ Văn Khôi"}}}[:guests]
			s.Units[0].Representative = meeting.Person{Honorific: "bà", Name: "Mai Thị Lan"}
		})
		if d := Pledge(h.m)[0]; len(d.Signatures) != want || !strings.Contains(dumpDocument(d), " (bà Mai Thị Lan)") {
			t.Errorf("with %d guests: %s", guests, dumpDocument(d))
		}
	}
}

func TestDelegates_NamesMemberOrganisations(t *testing.T) {
	h := newTestMeeting(t, func(s *meeting.Setup) { s.Info.Form.Called = "đại hội" }).callRoll()
	wantInDocument(t, onlyDocument(t, Delegates(h.m)), "1 | Sở A | Lê A")
}

func TestResolution_ExcludesActionsAfterAdoption(t *testing.T) {
	task := func(id meeting.ID, text string) meeting.Body {
		return meeting.DirectiveGiven{NewDirective: meeting.NewDirective{ID: id, Text: text}}
	}
	h := newCongress(t, "đại hội").at(9, 35, task("t1", "Chăm lo đoàn viên")).countHands(9, 36, "m4", 6, 0, 0).
		at(9, 50, task("t2", "Gửi hồ sơ"))
	h.wantMinutes("Gửi hồ sơ")
	got := dumpDocument(Resolution(h.m)[0])
	if !strings.Contains(got, "Chăm lo đoàn viên") || strings.Contains(got, "Gửi hồ sơ") {
		t.Error(got)
	}
}

func TestNominatorClause_SelfNominationForElection(t *testing.T) {
	h := newCongress(t, "đại hội")
	h.m.Titles[0].Nominees[0].By = "Trần Văn An"
	if text := newWriter(h.m).nominatorClause(h.m.Titles[0], h.m.Titles[0].Nominees[0]); text != "tự ứng cử" {
		t.Error(text)
	}
}

func TestCongress_NoticeAndNewsOmitPanels(t *testing.T) {
	m := newCongress(t, "đại hội").m
	for _, d := range slices.Concat(Conclusions(m), News(m)) {
		text := dumpDocument(d)
		if strings.Contains(text, "Bầu Đoàn Chủ tịch") || !strings.Contains(text, "Thông qua Báo cáo") {
			t.Error(text)
		}
	}
}

func TestLogs_FileNameOmitsTermOfOffice(t *testing.T) {
	if file := Logs(newCongress(t, "đại hội").m)[0].File; file != "nhat-ky-nhap-phieu-ban-chap-hanh" {
		t.Error(file)
	}
}

func TestRunSheet_WelcomesOnce(t *testing.T) {
	h := newTestMeeting(t, func(s *meeting.Setup) {
		s.Items[1].Part, s.Items[2].Part = meeting.Opening, meeting.Opening
	})
	if text := dumpDocument(RunSheet(h.m)[0]); strings.Count(text, "chào mừng") != 1 {
		t.Error(text)
	}
}

func TestTallySheets_UseStrokesForManyMembers(t *testing.T) {
	h := newTestMeeting(t, func(s *meeting.Setup) {
		for i := range 100 {
			s.Units = append(s.Units, meeting.NewUnit{ID: meeting.ID(fmt.Sprint("d", i)), Name: fmt.Sprint("Tổ ", i)})
		}
	})
	wantInDocument(t, TallySheets(h.m)[0], "thì ghi một vạch")
}

func TestReading_DoesNotRepeatMotionInHeading(t *testing.T) {
	h := newCongress(t, "đại hội")
	h.m.Item("vote").Name = "Thông qua Báo cáo của Ban Chấp hành khóa IV"
	text := dumpDocument(Reading(h.m)[0])
	if strings.Count(text, "Ban Chấp hành khóa IV") != 1 || !strings.Contains(text, "Đại hội thông qua.") {
		t.Error(text)
	}
}

func TestResolution_ReportsOpenSeat(t *testing.T) {
	h := newCongress(t, "đại hội")
	h.m.Titles[0].Rule.Quota = 3
	wantInDocument(t, Resolution(h.m)[0], "Còn 01 ")
}
