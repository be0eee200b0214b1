package paper

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
)

// congressOf has five delegates and one who is admitted late; two preside, and two of three are elected to its committee.
func congressOf(t *testing.T, called string) *hall {
	t.Helper()
	h := newHall(t, func(s *meeting.Setup) {
		s.Info.Title = "Đại hội Công đoàn Công ty Mẫu lần thứ V, nhiệm kỳ 2024 - 2029"
		s.Info.Cluster, s.Info.Symbol = "Công đoàn Công ty Mẫu", "BB-ĐH"
		s.Info.Form, s.Guests = meeting.Form{Persons: true, Member: "đại biểu", Called: called}, nil
		s.Units = people("ông Trần Văn An, Quản đốc", "bà Nguyễn Thị Hạnh, Kế toán", "ông Lê Văn Bình, Thợ in",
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
			seen(8, minute+1, id, agree, against, 0)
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
	h.at(8, 31, meeting.NominationsClosed{Title: "flag"}).ballot(9, "r1", "110", "110", "110", "110", "101", "011").
		declare(9, 30, "r1", "")
	h.at(9, 35, meeting.RoundOpened{ID: "m4", Question: "Thông qua Nghị quyết Đại hội", Rule: &rule})
	return h
}

func TestThePapersOfACongress(t *testing.T) {
	h := congressOf(t, "đại hội công đoàn").seen(9, 36, "m4", 6, 0, 0).
		at(9, 40, meeting.ItemFinished{Item: "vote"}, meeting.Closed{})
	var said []string
	for _, d := range []Document{Minutes(h.m), Resolution(h.m)[0], Delegates(h.m)[0], Counts(h.m)[0]} {
		said = append(said, whole(d))
	}
	goldenText(t, "persons/congress", strings.Join(said, "\n"))
}

func TestAnyCongressHasAPresidium(t *testing.T) {
	h := congressOf(t, "đại hội").seen(9, 36, "m4", 6, 0, 0)
	h.says("Đoàn Chủ tịch: Ông Trần Văn An; Bà Nguyễn Thị Hạnh.", "Đoàn Thư ký: ", "được bổ sung làm đại biểu",
		"Các đồng chí trúng cử Ban Chấp hành nhiệm kỳ 2024 - 2029: ", "làm ủy viên Ban Chấp hành").
		never("cá nhân", "giữ nhiệm vụ", "làm thành viên")
	if s := Minutes(h.m).Signatures; len(s) != 2 || s[1].Office != "TM. ĐOÀN CHỦ TỊCH" {
		t.Errorf("signed by %+v", s)
	}
}

func TestATermIsOnlyThatWhichTheTitleNames(t *testing.T) {
	const board = "Ban Chấp hành"
	h := congressOf(t, "đại hội")
	for _, c := range [][3]string{
		{"Đại hội lần thứ V, Nhiệm kỳ 2024–2029", board, board + " nhiệm kỳ 2024 - 2029"},
		{"Đại hội năm 2024", board, board},
		{"Đại hội nhiệm kỳ 2024 - 2029", "Đoàn Chủ tịch", "Đoàn Chủ tịch"},
		{"Đại hội tổng kết nhiệm kỳ 2019 - 2024", board, board},
		{"Đại hội nhiệm kỳ 2024 - 2029", "Đại biểu dự đại hội cấp trên", "Đại biểu dự đại hội cấp trên"},
		{"Đại hội nhiệm kỳ 2024 - 2029", board + " nhiệm kỳ mới", board + " nhiệm kỳ mới"},
	} {
		if h.m.Info.Title = c[0]; writerOf(h.m).termed(c[1]) != c[2] {
			t.Errorf("%s: %s", c[0], writerOf(h.m).termed(c[1]))
		}
	}
}

func TestACongressResolvesItsOwnTasksAndNotThoseOfItsSuperior(t *testing.T) {
	task := func(id meeting.ID, by, text string) meeting.Body {
		return meeting.DirectiveGiven{NewDirective: meeting.NewDirective{ID: id, By: by, Text: text}}
	}
	h := newHall(t, func(s *meeting.Setup) {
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
	h.says("Chăm lo đoàn viên", "Đổi mới sinh hoạt", "## 4. Nghị quyết", "Giao Ban Chấp hành thực hiện")
	wantIn(t, Resolution(h.m)[0], "Sau khi nghe Báo cáo kiểm điểm, Đại hội") // nothing tells of a discussion yet
	said := whole(Resolution(h.at(8, 31, meeting.ItemNoted{Item: "talk", Note: "Có hai ý kiến"}).m)[0])
	const want = "Sau khi nghe Báo cáo kiểm điểm và ý kiến thảo luận, Đại hội\nQUYẾT NGHỊ:\n1. Giao Ban Chấp hành thực hiện./.\nsign"
	if !strings.Contains(said, want) {
		t.Error(said)
	}
}

func TestAResolutionThatWasLostStaysADraft(t *testing.T) {
	h := congressOf(t, "đại hội").seen(9, 36, "m4", 1, 5, 0).
		at(9, 40, meeting.ItemFinished{Item: "vote"}, meeting.Closed{})
	if d := Resolution(h.m)[0]; !d.Draft || !strings.Contains(whole(d), "Kế toán./.") {
		t.Errorf("it is ready to be signed, or has no end: %s", whole(d))
	}
}

func TestAPledgeHasAWitnessOnlyIfOneCame(t *testing.T) {
	for guests, want := range []int{1, 2} {
		h := newHall(t, func(s *meeting.Setup) {
			s.Info.Pledge, s.Officers = "Hoàn thành kế hoạch.", nil
			s.Guests = []meeting.Guest{{ID: "g1", Person: meeting.Person{Name: "Hồ Văn Khôi"}}}[:guests]
			s.Units[0].Representative = meeting.Person{Honorific: "bà", Name: "Mai Thị Lan"}
		})
		if d := Pledge(h.m)[0]; len(d.Signatures) != want || !strings.Contains(whole(d), " (bà Mai Thị Lan)") {
			t.Errorf("with %d guests: %s", guests, whole(d))
		}
	}
}

func TestTheListOfACongressOfUnitsNamesThem(t *testing.T) {
	h := newHall(t, func(s *meeting.Setup) { s.Info.Form.Called = "đại hội" }).open()
	wantIn(t, one(t, Delegates(h.m)), "1 | Sở A | Lê A")
}

func TestAResolutionHoldsNoTaskFromAfterItsAdoption(t *testing.T) {
	task := func(id meeting.ID, text string) meeting.Body {
		return meeting.DirectiveGiven{NewDirective: meeting.NewDirective{ID: id, Text: text}}
	}
	h := congressOf(t, "đại hội").at(9, 35, task("t1", "Chăm lo đoàn viên")).seen(9, 36, "m4", 6, 0, 0).
		at(9, 50, task("t2", "Gửi hồ sơ"))
	h.says("Gửi hồ sơ")
	if said := whole(Resolution(h.m)[0]); !strings.Contains(said, "Chăm lo đoàn viên") || strings.Contains(said, "Gửi hồ sơ") {
		t.Error(said)
	}
}

func TestWhoStandsForElectionDoesNotRegister(t *testing.T) {
	h := congressOf(t, "đại hội")
	h.m.Titles[0].Nominees[0].By = "Trần Văn An"
	if said := writerOf(h.m).proposer(h.m.Titles[0], h.m.Titles[0].Nominees[0]); said != "tự ứng cử" {
		t.Error(said)
	}
}

func TestTheNoticeAndTheNewsOfACongressLeaveItsPanelsOut(t *testing.T) {
	m := congressOf(t, "đại hội").m
	for _, d := range slices.Concat(Conclusions(m), News(m)) {
		if said := whole(d); strings.Contains(said, "Bầu Đoàn Chủ tịch") || !strings.Contains(said, "Thông qua Báo cáo") {
			t.Error(said)
		}
	}
}

func TestTheLogOfACongressIsFiledWithoutItsTerm(t *testing.T) {
	if file := Logs(congressOf(t, "đại hội").m)[0].File; file != "nhat-ky-nhap-phieu-ban-chap-hanh" {
		t.Error(file)
	}
}

func TestDelegatesAreWelcomedOnce(t *testing.T) {
	h := newHall(t, func(s *meeting.Setup) { s.Items[1].Part, s.Items[2].Part = meeting.Opening, meeting.Opening })
	if said := whole(RunSheet(h.m)[0]); strings.Count(said, "chào mừng") != 1 {
		t.Error(said)
	}
}

func TestSoManyDelegatesAreCountedInStrokes(t *testing.T) {
	h := newHall(t, func(s *meeting.Setup) {
		for i := range 100 {
			s.Units = append(s.Units, meeting.NewUnit{ID: meeting.ID(fmt.Sprint("d", i)), Name: fmt.Sprint("Tổ ", i)})
		}
	})
	wantIn(t, TallySheets(h.m)[0], "thì ghi một vạch")
}

func TestAMotionIsNotReadOutAgainUnderItsOwnHeading(t *testing.T) {
	h := congressOf(t, "đại hội")
	h.m.Item("vote").Name = "Thông qua Báo cáo của Ban Chấp hành khóa IV"
	if said := whole(Reading(h.m)[0]); strings.Count(said, "Ban Chấp hành khóa IV") != 1 || !strings.Contains(said, "Đại hội thông qua.") {
		t.Error(said)
	}
}

func TestAResolutionSaysThatASeatIsLeft(t *testing.T) {
	h := congressOf(t, "đại hội")
	h.m.Titles[0].Rule.Quota = 3
	wantIn(t, Resolution(h.m)[0], "Còn 01 ")
}
