package papertest_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
)

func TestCongress_Golden(t *testing.T) {
	h := papertest.NewCongress(t, "đại hội công đoàn").CountHands(9, 36, "m4", 6, 0, 0).
		At(9, 40, meeting.ItemFinished{Item: "vote"}, meeting.Closed{Draft: true})
	var texts []string
	for _, d := range []paper.Document{
		paper.Minutes(h.M), paper.KindNamed("resolution").Build(h.M)[0], paper.KindNamed("delegates").Build(h.M)[0],
		paper.Counts(h.M)[0],
	} {
		texts = append(texts, papertest.DumpDocument(d))
	}
	papertest.CheckGoldenText(t, "persons/congress", strings.Join(texts, "\n"))
}

func TestCongress_HasPresidium(t *testing.T) {
	h := papertest.NewCongress(t, "đại hội").CountHands(9, 36, "m4", 6, 0, 0)
	h.WantMinutes("Đoàn Chủ tịch: Ông Trần Văn An, Quản đốc; Bà Nguyễn Thị Hạnh, Kế toán.", "Thư ký: ",
		"được bổ sung làm đại biểu",
		"Trúng cử Ban Chấp hành: ", "Bầu Ban Chấp hành gồm 02 người").
		WantNotInMinutes("Đoàn Thư ký", "cá nhân", "giữ nhiệm vụ", "làm thành viên")
	if s := paper.Minutes(h.M).Signatures; len(s) != 2 || s[1].Office != "TM. ĐOÀN CHỦ TỊCH" {
		t.Errorf("signed by %+v", s)
	}
}

func TestResolution_ExcludesSuperiorsActions(t *testing.T) {
	task := func(id meeting.ID, by, text string) meeting.Body {
		return meeting.ActionGiven{ID: id, By: by, Text: text}
	}
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Settings.Called = "đại hội"
		s.Items = []meeting.NewItem{
			{ID: "report", Name: "Báo cáo kiểm điểm", Type: meeting.Report},
			{ID: "talk", Name: "Thảo luận", Type: meeting.Discussion},
			{ID: "above", Name: "Cấp trên phát biểu", Type: meeting.Directing},
			{ID: "last", Name: "Nghị quyết", Type: meeting.Other},
		}
	})
	h.At(8, 0, meeting.ItemBegun{Item: "report"}).At(8, 10, meeting.ItemBegun{Item: "talk"}).
		At(8, 20, meeting.ItemBegun{Item: "above"}, task("t1", "", "Chăm lo đoàn viên")).
		At(8, 30, meeting.ItemBegun{Item: "last"}, task("t2", "", "Giao Ban Chấp hành thực hiện"),
			task("t3", "Hồ Văn Khôi", "Đổi mới sinh hoạt"))
	h.WantMinutes("Chăm lo đoàn viên", "## 4. Nghị quyết", "Giao Ban Chấp hành thực hiện", "Đổi mới sinh hoạt")
	// The discussion item is still empty.
	papertest.WantInDocument(t, paper.KindNamed("resolution").Build(h.M)[0],
		"Sau khi nghe “Báo cáo kiểm điểm”, Đại hội")
	got := papertest.DumpDocument(paper.KindNamed("resolution").
		Build(h.At(8, 31, meeting.ItemNoted{Item: "talk", Note: "Có hai ý kiến"}).
			M)[0])
	const want = "Sau khi nghe “Báo cáo kiểm điểm” và ý kiến thảo luận, Đại hội\nQUYẾT NGHỊ:\n1. " +
		"Giao Ban Chấp hành thực hiện./.\nsign"
	if !strings.Contains(got, want) {
		t.Error(got)
	}
}

func TestResolution_NamesMentionedOwnerOnce(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Settings.Called = "đại hội"
		s.Items = []meeting.NewItem{{ID: "last", Name: "Nghị quyết", Type: meeting.Other}}
	})
	action := meeting.NewAction{ID: "t1", Text: "Ban Chấp hành lập kế hoạch", Owner: "Ban Chấp hành"}
	h.At(8, 0, meeting.ItemBegun{Item: "last"}, meeting.ActionGiven{NewAction: action})
	h.M.Actions[0].Mentions.Owner = true // as the editor records for a typed line
	if got := papertest.DumpDocument(paper.KindNamed("resolution").Build(h.M)[0]); strings.Count(got,
		action.Owner) != 1 {
		t.Errorf("the resolution does not name the owner once:\n%s", got)
	}
}

func TestResolution_StaysDraftIfLost(t *testing.T) {
	h := papertest.NewCongress(t, "đại hội").CountHands(9, 36, "m4", 1, 5, 0).
		At(9, 40, meeting.ItemFinished{Item: "vote"}, meeting.Closed{Draft: true})
	if d := paper.KindNamed("resolution").Build(h.M)[0]; !d.Draft ||
		!strings.Contains(papertest.DumpDocument(d), "Kế toán./.") {
		t.Errorf("want a draft with an end mark, got: %s", papertest.DumpDocument(d))
	}
}

func TestPledge_WitnessOnlyIfGuestAttends(t *testing.T) {
	for guests, want := range []int{6, 7} {
		h := papertest.NewMeeting(t, func(s *meeting.Setup) {
			s.Info.Pledge, s.Officers = "Hoàn thành kế hoạch.", nil
			s.Guests = []meeting.Guest{{ID: "g1", Person: meeting.Person{Name: "Hồ Văn Khôi"}}}[:guests]
			s.Units[0].Representative = meeting.Person{Honorific: "bà", Name: "Mai Thị Lan"}
		})
		if d := paper.KindNamed("pledge").Build(h.M)[0]; len(d.Signatures) != want ||
			!strings.Contains(papertest.DumpDocument(d), "Mai Thị Lan") {
			t.Errorf("with %d guests: %s", guests, papertest.DumpDocument(d))
		}
	}
}

func TestDelegates_NamesMemberOrganisations(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) { s.Info.Settings.Called = "đại hội" }).CallRoll()
	papertest.WantInDocument(t, papertest.OnlyDocument(t, paper.KindNamed("delegates").Build(h.M)), "1 | Sở A | Lê A")
}

func TestNominatorClause_SelfNominationForElection(t *testing.T) {
	h := papertest.NewCongress(t, "đại hội")
	h.M.Elections[0].Nominees[0].By = "Trần Văn An"
	h.WantMinutes("Trần Văn An (tự ứng cử)")
}

func TestCongress_NoticeAndNewsOmitPanels(t *testing.T) {
	m := papertest.NewCongress(t, "đại hội").M
	for _, d := range slices.Concat(paper.KindNamed("conclusions").Build(m), paper.KindNamed("news").Build(m)) {
		text := papertest.DumpDocument(d)
		if strings.Contains(text, "Bầu Đoàn Chủ tịch") || !strings.Contains(text, "Thông qua Báo cáo") {
			t.Error(text)
		}
	}
}

func TestLogs_FileNameOmitsTermOfOffice(t *testing.T) {
	if file := paper.KindNamed("log").Build(papertest.NewCongress(t, "đại hội").
		M)[0].File; file != "nhat-ky-nhap-phieu-ban-chap-hanh" {
		t.Error(file)
	}
}

func TestRunSheet_WelcomesOnce(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Items[1].Type, s.Items[2].Type = meeting.Opening, meeting.Opening
	})
	if text := papertest.DumpDocument(paper.KindNamed("runsheet").Build(h.M)[0]); strings.Count(text,
		"Thưa các đại biểu") != 1 {
		t.Error(text)
	}
}

func TestTallySheets_UseStrokesForManyMembers(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		for i := range 100 {
			s.Units = append(s.Units, meeting.NewUnit{ID: meeting.ID(fmt.Sprint("d", i)), Name: fmt.Sprint("Tổ ", i)})
		}
	})
	papertest.WantInDocument(t, paper.KindNamed("tally").Build(h.M)[0], "thì ghi một vạch")
}

func TestResolution_ReportsOpenSeat(t *testing.T) {
	h := papertest.NewCongress(t, "đại hội")
	h.M.Elections[0].Rule.Quota = 3
	papertest.WantInDocument(t, paper.KindNamed("resolution").Build(h.M)[0], "Còn 01 ")
}
