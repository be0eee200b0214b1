package papertest_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
)

func TestConclusions_StaffMeetingGolden(t *testing.T) {
	h := papertest.NewStaffMeeting(t)
	info, old := h.M.Info, h.M.Actions[0].NewAction
	info.Title, info.City, info.Authority, info.Signatory = "Họp giao ban", "An Bình", "TL.", "Chánh Văn phòng Sở"
	info.Conclusions.Number = "7"
	old.Due = "2024-12-27"
	h.At(8, 32, meeting.InfoChanged{Info: info}, meeting.ActionChanged{NewAction: old},
		meeting.ItemNoted{Item: "concluding", Note: "Ghi nhận cố gắng của các phòng"},
		meeting.TaskGiven{
			ID:       "t1",
			Decision: "d1",
			Owner:    "chị Dung",
			With:     "Lê Văn Bình, Trưởng phòng Kế hoạch, Sở Văn hóa, Thể thao",
		},
		meeting.ActionGiven{
			ID: "v2", Text: "giữ nghiêm giờ làm việc", By: "Trần Văn An",
		})
	h.At(8, 45, meeting.ItemFinished{Item: "concluding"}, meeting.Closed{Draft: true})
	papertest.CheckGolden(t, "persons/notice", paper.KindNamed("conclusions").Build(h.M)[0])
}

func TestConclusions_ShowsNewDeadline(t *testing.T) {
	h := papertest.NewMeeting(t, func(*meeting.Setup) {})
	task := meeting.NewAction{ID: "old", Text: "Nộp báo cáo", Owner: "Sở A", Due: "2024-12-01"}
	h.At(7, 0, meeting.FollowUpsCarried{
		FollowUps: []meeting.CarriedFollowUp{{NewAction: task, Origin: "Hội nghị năm 2023"}},
	}).
		CallRoll()
	if len(paper.KindNamed("conclusions").Build(h.M)) > 0 {
		t.Error("got a notice although the earlier action is unchanged")
	}
	task.Due = "2024-12-31"
	papertest.WantInDocument(t,
		paper.KindNamed("conclusions").Build(h.At(8, 20, meeting.ActionChanged{NewAction: task}).M)[0],
		"Sở A | 31/12/2024 | Thời hạn mới; hạn cũ: 01/12/2024")
}

func TestConclusions_NameAssistantOfEarlierAction(t *testing.T) {
	for _, c := range []struct{ owner, with, want string }{
		{"Sở A", "Sở B", "Nộp báo cáo | Sở A | Sở B | "},
		// Version 1 of the event has both in Owner, which is printed as it is.
		{"Sở A; phối hợp: Sở B", "", "Nộp báo cáo | Sở A; phối hợp: Sở B | "},
	} {
		task := meeting.NewAction{ID: "late", Text: "Nộp báo cáo", Owner: c.owner}
		h := papertest.NewStaffMeeting(t).Now(meeting.FollowUpsCarried{
			FollowUps: []meeting.CarriedFollowUp{{NewAction: task, With: c.with, Origin: "Giao ban tháng trước"}},
		})
		papertest.WantInDocument(t, paper.KindNamed("conclusions").Build(h.M)[0], c.want)
	}
}

func TestConclusions_StaffMeetingSigner(t *testing.T) {
	for _, c := range []struct{ chair, authority, signatory, want string }{
		{"Giám đốc Sở", "", "", "/GIÁM ĐỐC/Trần Văn An"},
		{"Phó Giám đốc Sở Ngoại vụ", "", "", "KT. GIÁM ĐỐC/PHÓ GIÁM ĐỐC/Trần Văn An"},
		{"Giám đốc", "KT.", "", "KT. GIÁM ĐỐC/PHÓ GIÁM ĐỐC/"},
		{"Giám đốc", "TL. Giám đốc Sở", "Chánh Văn phòng", "TL. GIÁM ĐỐC SỞ/CHÁNH VĂN PHÒNG/Đỗ Thị Dung"},
		{"Giám đốc Trung tâm Lễ tân", "", "", "/GIÁM ĐỐC TRUNG TÂM LỄ TÂN/Trần Văn An"},
	} {
		h := papertest.NewStaffMeeting(t)
		info, chair := h.M.Info, h.M.Officers[0]
		info.City, info.Authority, info.Signatory, chair.Person.Office = "An Bình", c.authority, c.signatory, c.chair
		h.At(8, 40, meeting.InfoChanged{Info: info})
		if chair != h.M.Officers[0] {
			h.At(8, 40, meeting.OfficerChanged{Officer: chair})
		}
		if s := paper.KindNamed("conclusions").
			Build(h.M)[0].Signatures[0]; s.Authority+"/"+s.Office+"/"+s.Name != c.want {
			t.Errorf("%+v: signed by %+v", c, s)
		}
	}
}

func TestProposal_CouncilNamesWinnersOffice(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Organisation, s.Info.Head = "Hội đồng Thi đua - Khen thưởng Sở Ngoại vụ", "Chủ tịch Hội đồng"
		s.Info.Settings = meeting.Settings{Persons: true, Member: "ủy viên", Called: "phiên họp"}
		s.Units = papertest.ParsePersonMembers("ông Trần Văn An, Giám đốc Sở", "bà Đỗ Thị Dung, Chánh Văn phòng")
		s.Officers = []meeting.Officer{
			{ID: "chair", Role: meeting.Chair, Person: meeting.Person{Name: "Trần Văn An", Office: "Giám đốc Sở"}},
		}
		s.Elections[0].Name, s.Elections[0].Official = "Chiến sĩ thi đua cơ sở", "danh hiệu Chiến sĩ thi đua cơ sở"
	})
	h.At(8, 0, meeting.UnitsMarked{Units: []meeting.ID{"p1", "p2"}, Status: meeting.Present},
		meeting.ItemBegun{Item: "vote"},
		meeting.Nominated{Election: "flag", ID: "n", Unit: "p2"},
		meeting.NominationsClosed{Election: "flag"}).
		EnterBallots(9, "r", "1", "1").Declare(9, 30, "r", "").
		WantMinutes("Hội đồng đề nghị tặng danh hiệu Chiến sĩ thi đua cơ sở cho 01 cá nhân")
	papertest.WantInDocument(t, paper.Proposal(h.M)[0], "phiên họp xét tặng danh hiệu Chiến sĩ",
		"1. Tặng danh hiệu Chiến sĩ",
		"- Bà Đỗ Thị Dung, Chánh Văn phòng.",
		"GIÁM ĐỐC /  / Trần Văn An", "\nSỞ NGOẠI VỤ\n", "\nSở Ngoại vụ kính trình")
	s := paper.Minutes(h.M).Signatures[1]
	if s.Office != "CHỦ TỊCH HỘI ĐỒNG" || s.Post != "Giám đốc Sở" || s.Name != "Trần Văn An" {
		t.Errorf("the minutes are signed by %+v", s)
	}
	papertest.WantInDocument(t, paper.KindNamed("list").Build(h.M)[0], "1 | Đỗ Thị Dung | Chánh Văn phòng | ")
}

func TestProposal_ShowsRegisteredOrganisation(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) { s.Elections[0].Name = "Bằng khen" }).
		At(7, 10, meeting.Registered{Registrations: []meeting.NewRegistration{
			{ID: "g1", Election: "flag", Unit: "b", Name: "Vũ Văn Em"},
			{ID: "g2", Election: "flag", Unit: "a", Name: "Hồ Thị Giang"},
			{ID: "g3", Election: "flag", Unit: "c", Name: "Hồ Thị Giang"},
		}}).CallRoll()
	h.At(8, 10, meeting.Nominated{Election: "flag", ID: "n1", Name: "Vũ Văn Em"},
		meeting.Nominated{Election: "flag", ID: "n2", Name: "Hồ Thị Giang"},
		meeting.NominationsClosed{Election: "flag"}).
		EnterBallots(9, "r", "11", "11", "11", "11", "11").Declare(9, 30, "r", "")
	// Two people are called Hồ Thị Giang, so her organisation is unknown.
	papertest.WantInDocument(t, paper.Proposal(h.M)[0], "- Vũ Văn Em, Sở B;", "- Hồ Thị Giang.")
	papertest.WantInDocument(t, paper.KindNamed("list").Build(h.M)[0], "1 | Vũ Văn Em | Sở B |",
		"2 | Hồ Thị Giang |  |")
}

func TestConclusions_ActionOwnersReceiveNoticeAndNobodySignsTwice(t *testing.T) {
	h := papertest.NewStaffMeeting(t)
	info := h.M.Info
	info.Receiver = []string{"Như thành phần dự", "Lưu: VT"}
	info.Authority, info.Signatory, info.Signer = "TL.", "Chánh Văn phòng", "Hồ Thị Giang"
	h.At(8, 40, meeting.InfoChanged{Info: info})
	if to := paper.KindNamed("conclusions").Build(h.M)[0].Receivers; len(to) != 3 ||
		to[1] != "Các tập thể, cá nhân được giao nhiệm vụ" {
		t.Errorf("it goes to %q", to)
	}
	if s := paper.KindNamed("follow-ups").Build(h.M)[0].Signatures; len(s) != 1 || s[0].Office != "CHÁNH VĂN PHÒNG" {
		t.Errorf("signed by %+v", s)
	}
}

func TestReading_OmitsEmptyHeadings(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Items = []meeting.NewItem{
			{ID: "ia", Name: "Khai mạc", Type: meeting.Opening},
			{ID: "ib", Name: "Thảo luận", Type: meeting.Discussion},
			{ID: "ic", Name: "Việc khác", Type: meeting.Other},
		}
	})
	h.At(8, 0, meeting.ItemBegun{Item: "ia"}).
		At(8, 5, meeting.ItemBegun{Item: "ib"}, meeting.ItemNoted{Item: "ib", Note: "Có hai ý kiến"}).
		At(8, 9, meeting.ItemBegun{Item: "ic"})
	text := papertest.DumpDocument(paper.Reading(h.M)[0])
	if strings.Count(text, "\n## ") != 1 || !strings.Contains(text, "## 2. Thảo luận") {
		t.Error(text)
	}
}

func TestConclusions_NamesCommonAssignerOnce(t *testing.T) {
	task := func(id meeting.ID, text string) meeting.Body {
		return meeting.ActionGiven{
			ID: id, By: "Thứ trưởng", Text: text, Owner: "Sở A",
		}
	}
	got := papertest.DumpDocument(paper.KindNamed("conclusions").Build(papertest.NewMeeting(t).CallRoll().
		At(8, 10, task("t1", "Mở lớp"), task("t2", "Xây nhà")).M)[0])
	if !strings.Contains(got, "Nhiệm vụ do Thứ trưởng giao:") || strings.Count(got, "Thứ trưởng giao") != 1 {
		t.Error(got)
	}
}
