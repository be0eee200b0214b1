package papertest_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/prose"
	"thuky/meeting/phrase"
	"thuky/meeting/tally"
)

func TestMinutes_BlankFormBeforeMeeting(t *testing.T) {
	h := papertest.NewMeeting(t)
	h.WantMinutes("Thời gian bắt đầu: …… giờ ……, ngày 05 tháng 12 năm 2024.", "Địa điểm: ……", "triệu tập 05 đơn vị.",
		"1 | Sở A | Bà Lê A |  | ", "cần 04 trên 05 đơn vị.", "Chủ trì (chủ tọa): ……",
		"Thư ký (người ghi biên bản): ……").
		WantNotInMinutes("kết thúc", "Khi điểm danh", "Các quyết định", "Đính chính", "đã ký giao ước")
	d := paper.Minutes(h.M)
	hasAllBlocks := len(d.Subject) == 2 && len(d.Receivers) == 2 && len(d.Signatures) == 2
	if !d.Draft || d.Heading != "BIÊN BẢN" || !hasAllBlocks {
		t.Errorf("%+v", d)
	}
	if want := (document.Letterhead{Agency: "CỤM THI ĐUA SỐ 5", Number: "Số: ……/BB-CTĐ5"}); d.Letterhead != want {
		t.Errorf("%+v", d.Letterhead)
	}
	paper.Minutes(&meeting.Meeting{}) // must not panic
}

func TestMinutes_Attendance(t *testing.T) {
	h := papertest.NewMeeting(t)
	h.At(7, 50, meeting.UnitsMarked{Units: []meeting.ID{"a", "c"}, Status: meeting.Present}).
		At(8, 0, meeting.ItemBegun{Item: "roll"}).
		// Arriving during the roll call is not late.
		At(8, 3, meeting.UnitsMarked{Units: []meeting.ID{"b"}, Status: meeting.Present},
			meeting.SubstituteNamed{
				Unit:      "b",
				Person:    meeting.Person{Honorific: "ông", Name: "Vũ F", Office: "Phó Giám đốc"},
				Authority: "Giấy ủy quyền số 12",
			}).
		At(8, 4, meeting.UnitsMarked{Units: []meeting.ID{"e"}, Status: meeting.Absent}).
		WantMinutes("có mặt 03; vắng có lý do 0; vắng không lý do 01").
		At(8, 5, meeting.ItemBegun{Item: "talk"}).
		At(8, 20, meeting.UnitsMarked{Units: []meeting.ID{"d"}, Status: meeting.Present}).
		At(9, 0, meeting.UnitsMarked{Units: []meeting.ID{"c"}, Status: meeting.Left}).
		At(9, 30, meeting.UnitsMarked{Units: []meeting.ID{"c"}, Status: meeting.Present}).
		At(10, 0, meeting.UnitsMarked{Units: []meeting.ID{"a"}, Status: meeting.Left})
	h.WantMinutes("triệu tập 05 đơn vị; có mặt 04; vắng có lý do 0; vắng không lý do 01.",
		"1 | Sở A | Bà Lê A | Có mặt | Ra về lúc 10 giờ 00",
		"2 | Sở B | Ông Vũ F, Phó Giám đốc | Có mặt | Dự thay bà Lê B, được ủy quyền, văn bản: Giấy ủy quyền số 12",
		"3 | Sở C | Bà Lê C | Có mặt | Ra về lúc 09 giờ 00, trong mục 2; trở lại lúc 09 giờ 30, trong mục 2",
		"4 | Sở D | Bà Lê D | Có mặt | Đến lúc 08 giờ 20",
		"5 | Sở E |  | Vắng không lý do | ",
		"cần 04 trên 05 đơn vị. Khi điểm danh có mặt 03 đơn vị. Từ 08 giờ 20 có mặt 04 đơn vị. Đủ điều kiện tiến hành từ 08 giờ 20, khi",
		"Từ 09 giờ 00 có mặt 03 đơn vị. Không đủ điều kiện", "Từ 09 giờ 30 có mặt 04 đơn vị.",
		"Từ 10 giờ 00 có mặt 03 đơn vị.",
		"Kết quả điểm danh: có mặt 03 trên 05 đơn vị thành viên, chưa đủ điều kiện tiến hành Hội nghị.")
}

func TestMinutes_RollCallCountsMemberWhoLeavesDuringIt(t *testing.T) {
	papertest.NewMeeting(t).At(8, 0, meeting.ItemBegun{Item: "roll"}).
		At(8, 1, meeting.UnitsMarked{Units: []meeting.ID{"a", "b", "c", "d", "e"}, Status: meeting.Present}).
		At(8, 20, meeting.UnitsMarked{Units: []meeting.ID{"a", "b"}, Status: meeting.Left}).
		At(8, 25, meeting.UnitsMarked{Units: []meeting.ID{"a"}, Status: meeting.Present}).
		At(8, 30, meeting.ItemFinished{Item: "roll"}).
		WantMinutes("Khi điểm danh có mặt 05 đơn vị. Từ 08 giờ 20 có mặt 03 đơn vị. Không đủ điều kiện",
			"Từ 08 giờ 25 có mặt 04 đơn vị.",
			"Kết quả điểm danh: có mặt 05 trên 05 đơn vị thành viên, đủ điều kiện tiến hành Hội nghị.")
}

// TestMinutes_CorrectedAttendance checks that a member who was marked present
// by mistake counts as never having come.
func TestMinutes_CorrectedAttendance(t *testing.T) {
	papertest.NewMeeting(t).CallRoll().
		At(8, 10, meeting.UnitsMarked{Units: []meeting.ID{"a", "b"}, Status: meeting.Excused}).
		At(8, 30, meeting.UnitsMarked{Units: []meeting.ID{"b"}, Status: meeting.Present}).
		WantMinutes("có mặt 04; vắng có lý do 01", "1 | Sở A |  | Vắng có lý do | ",
			"2 | Sở B | Bà Lê B | Có mặt | Đến lúc 08 giờ 30",
			"Khi điểm danh có mặt 03 đơn vị. Từ 08 giờ 30 có mặt 04 đơn vị.")
}

func TestMinutes_OfficersAndGuests(t *testing.T) {
	officer := func(role meeting.Role, id meeting.ID, who string) meeting.Officer {
		return meeting.Officer{
			ID: id, Role: role, Person: meeting.Person{Honorific: "ông", Name: who, Office: "Giám đốc"},
		}
	}
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Officers = append(s.Officers, officer(meeting.Chair, "c1", "Hồ X"), officer(meeting.Chair, "c2", "Hồ Y"),
			officer(meeting.Secretary, "s1", "Hồ Z"), officer(meeting.HeadTeller, "t1", "Hồ V"))
		s.Guests = []meeting.Guest{
			{ID: "g1", Person: meeting.Person{Honorific: "đồng chí", Name: "Đỗ M", Office: "Phó Chủ tịch"}},
			{ID: "g2", Person: meeting.Person{Office: "Đại diện Ban Thi đua"}},
		}
	})
	h.WantMinutes("Đại biểu: Đồng chí Đỗ M, Phó Chủ tịch; Đại diện Ban Thi đua.",
		"Chủ trì (chủ tọa): Các ông Hồ X, Giám đốc; Hồ Y, Giám đốc.",
		"Thư ký (người ghi biên bản): Ông Hồ Z, Giám đốc.",
		"Tổ kiểm phiếu: Ông Hồ V, Giám đốc (Tổ trưởng); Đại diện Sở E.")
	got := paper.Minutes(h.M).Signatures
	if len(got) != 3 {
		t.Fatalf("got signatures %+v, want 3", got)
	}
	if got[0].Office != "THƯ KÝ" || got[0].Name != "Hồ Z" || got[1].Name != "Hồ X" || got[2].Office != "CHỦ TỌA" {
		t.Errorf("%+v", got)
	}
	h.At(7, 1, meeting.OfficerAdded{Officer: officer(meeting.Chair, "c3", "Hồ W")})
	if got := paper.Minutes(h.M).Signatures; len(got) != 2 || got[1].Office != "TM. ĐOÀN CHỦ TỌA" ||
		got[1].Name != "Hồ X" {
		t.Errorf("%+v", got)
	}
}

func TestMinutes_ItemsInOrderTaken(t *testing.T) {
	papertest.NewMeeting(t).CallRoll().
		At(8, 10, meeting.ItemBegun{Item: "vote"}). // ahead of its position on the agenda
		At(8, 30, meeting.ItemBegun{Item: "talk"},
			meeting.ItemNoted{Item: "talk", Note: "hai việc:\n- việc thứ nhất;\n• việc thứ hai"}).
		At(8, 40, meeting.ItemBegun{Item: "vote"}).
		At(8, 50, meeting.ItemFinished{Item: "vote"}, meeting.ItemInserted{
			ID: "tea", Name: "Giải lao", Type: meeting.Other, Before: "rest",
		}).
		At(8, 51, meeting.ItemSkipped{Item: "tea", Reason: "hết giờ."}).
		At(8, 52, meeting.DecisionMade{ID: "d1", Text: "giao Sở A tổng hợp"}).
		At(9, 0, meeting.Closed{Draft: true}).
		WantMinutes("## 1. Điểm danh", "Từ 08 giờ 00 đến 08 giờ 05.",
			"Kết quả điểm danh: có mặt 05 trên 05 đơn vị thành viên, đủ điều kiện",
			"## 3. Bỏ phiếu", "Từ 08 giờ 10 đến 08 giờ 30; tiếp tục từ 08 giờ 40 đến 08 giờ 50.",
			"Được đưa lên trước nội dung 2.",
			"Giao Sở A tổng hợp.", // decided between items, so it appears under the previous one
			"## 3a. Giải lao", "Không tiến hành. Lý do: hết giờ.",
			"## 2. Thảo luận", "Hai việc:", "- việc thứ nhất;", "- việc thứ hai.",
			"Các nội dung trong chương trình chưa tiến hành: Việc khác.",
			"1. Giao Sở A tổng hợp.", "Hội nghị kết thúc vào 09 giờ 00, ngày 05 tháng 12 năm 2024./.")
}

func TestMinutes_NotesDeferredItemOnce(t *testing.T) {
	h := papertest.NewMeeting(t).CallRoll().At(8, 10, meeting.ItemBegun{Item: "vote"}).
		At(8, 20, meeting.ItemBegun{Item: "rest"}).
		At(8, 30, meeting.ItemBegun{Item: "talk"})
	for _, item := range []meeting.ID{"vote", "rest", "talk"} {
		h.At(8, 40, meeting.ItemNoted{Item: item, Note: "Có ý kiến"})
	}
	n := strings.Count(strings.Join(papertest.BodyLines(paper.Minutes(h.M)), "\n"), "Được đưa lên trước nội dung 2.")
	if n != 1 {
		t.Errorf("the note appears %d times, want 1", n)
	}
}

// TestMinutes_BusinessDoneWithoutItsItem checks that an item that never began
// is not listed as not reached if its business was recorded anyway.
func TestMinutes_BusinessDoneWithoutItsItem(t *testing.T) {
	papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Items = append(s.Items, meeting.NewItem{ID: "direct", Name: "Phát biểu chỉ đạo", Type: meeting.Directing},
			meeting.NewItem{ID: "heads", Name: "Công bố Trưởng Cụm", Type: meeting.NewHeads})
	}).CallRoll().At(8, 10, meeting.ActionGiven{ID: "k", Text: "Giữ kỷ luật"}).
		At(9, 0, meeting.Closed{Draft: true}).
		WantMinutes("Giữ kỷ luật", "chưa tiến hành: Thảo luận; Bỏ phiếu; Việc khác; Công bố Trưởng Cụm.")
}

// TestMinutes_ListPastedFromWord checks that a pasted list keeps its markers
// and capitalisation.
func TestMinutes_ListPastedFromWord(t *testing.T) {
	const list = "Các ý kiến:\n• Thống nhất với báo cáo\n1. Giao Vụ An chủ trì,\na) báo cáo trước ngày 20/12\n" +
		"\uf0b7 Hoàn thành trong quý I\no mở lớp;\n\uf0a7"
	const want = "Các ý kiến:\n- Thống nhất với báo cáo.\n1. Giao Vụ An chủ trì.\na) báo cáo trước ngày 20/12.\n" +
		"- Hoàn thành trong quý I.\n- mở lớp;\n"
	const asTyped = "Các ý kiến:\n• Thống nhất với báo cáo\n  1. Giao Vụ An chủ trì,\n" +
		"    a) báo cáo trước ngày 20/12\n      - Hoàn thành trong quý I\n      + mở lớp;\n"
	papertest.NewMeeting(t).CallRoll().At(8, 10, meeting.ItemBegun{Item: "talk"},
		meeting.ItemNoted{Item: "talk", Note: list + "\n."},
		meeting.DecisionMade{ID: "free", Text: list},
		meeting.ActionGiven{ID: "v", Text: list, Owner: "Vụ An"},
		meeting.ActionGiven{ID: "w", Text: "a) gửi báo cáo,"}).
		WantMinutes(want, asTyped, "- Vụ An: Các ý kiến:\n  • Thống nhất với báo cáo\n    1. Giao",
			"- a) gửi báo cáo.",
			"1. "+strings.Replace(asTyped, "1. Giao", "1.1. Giao", 1)).WantNotInMinutes("\n.", "\uf0a7")
}

func TestMinutes_LeavesPunctuatedTextUnchanged(t *testing.T) {
	papertest.NewMeeting(t).CallRoll().At(8, 10, meeting.ItemBegun{Item: "talk"}, meeting.ItemNoted{
		Item: "talk", Note: "e-Office dùng chung (từ 01/01.)\n“hẹn gặp lại!”\nthống nhất",
	}).
		WantMinutes("\ne-Office dùng chung (từ 01/01.)\n“hẹn gặp lại!”\nThống nhất.\n")
}

func TestMinutes_PreservesBrandNamesAndAddresses(t *testing.T) {
	const typed = "1. Về phong trào thi đua,\n+ iPhone và e-Office\nhttps://hue.gov.vn\niPhone dùng chung\n" +
		"xem hue.gov.vn"
	const want = "1. Về phong trào thi đua.\n- iPhone và e-Office.\nhttps://hue.gov.vn\niPhone dùng chung.\n" +
		"Xem hue.gov.vn\n"
	h := papertest.NewMeeting(t, func(s *meeting.Setup) { s.Info.Pledge = typed }).CallRoll().
		At(8, 10, meeting.ItemBegun{Item: "talk"}, meeting.ItemNoted{Item: "talk", Note: typed},
			meeting.ActionGiven{ID: "v", Text: "https://hue.gov.vn"},
			meeting.ActionGiven{ID: "w", Text: "e-Office"}).
		WantMinutes(want, "- https://hue.gov.vn\n- e-Office.\n")
	papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.KindNamed("pledge").Build(h.M)),
		strings.Split(strings.TrimSpace(want), "\n")...)
}

func TestMinutes_Speeches(t *testing.T) {
	speech := func(id, unit meeting.ID, who, topic string) meeting.SpeechQueued {
		return meeting.SpeechQueued{
			ID: id, Unit: unit, Speaker: who, Topic: topic, Seconds: 60,
		}
	}
	h := papertest.NewMeeting(t).CallRoll().At(8, 10, meeting.ItemBegun{Item: "talk"},
		speech("s1", "a", "bà Lê A", "thi đua"), speech("s2", "", "đồng chí Đỗ M, Phó Chủ tịch", "Phát biểu chỉ đạo"),
		speech("s3", "b", "Đại diện Sở B", ""),
		speech("s4", "c", "bà Lê C", "")).
		At(8, 11, meeting.SpeechBegun{Speech: "s1"}).
		At(8, 16, meeting.SpeechEnded{Speech: "s1"}, meeting.SpeechNoted{Speech: "s1", Note: "Đồng ý"}).
		At(8, 17, meeting.SpeechBegun{Speech: "s2"}).At(8, 18, meeting.SpeechPaused{Speech: "s2"}).
		At(8, 20, meeting.SpeechBegun{Speech: "s2"}).
		At(8, 21, meeting.SpeechEnded{Speech: "s2"}, meeting.SpeechNoted{Speech: "s2", Note: "Một.\nHai."}).
		At(8, 22, meeting.SpeechBegun{Speech: "s3"}, meeting.SpeechWithdrawn{Speech: "s4"})
	h.WantMinutes("- Bà Lê A, Sở A, phát biểu trong 05 phút về “thi đua”: Đồng ý.",
		"- Đồng chí Đỗ M, Phó Chủ tịch, phát biểu trong 02 phút về “Phát biểu chỉ đạo”:", "Một.", "Hai.",
		"- Đại diện Sở B đang phát biểu.").
		WantNotInMinutes("Lê C, Sở C, phát biểu", "01 phút") // a withdrawn speech, and the time limit
	// A speech under a member's name also names its attendee, unless that would
	// only repeat the member.
	papertest.NewMeeting(t).CallRoll().At(8, 10,
		meeting.SubstituteNamed{Unit: "e", Person: meeting.Person{Name: "Đại diện Sở E"}},
		meeting.ItemBegun{Item: "talk"}).
		At(8, 10, speech("s1", "a", "Sở A", "thi đua"), speech("s2", "e", "Sở E", "")).
		At(8, 11, meeting.SpeechBegun{Speech: "s1"}).
		At(8, 16, meeting.SpeechEnded{Speech: "s1"}, meeting.SpeechBegun{Speech: "s2"}).
		WantMinutes("- Bà Lê A, Sở A, phát biểu trong 05 phút về “thi đua”.", "- Sở E đang phát biểu.").
		// These are stray key presses, not a speech.
		At(8, 16, meeting.SpeechEnded{Speech: "s2"}, meeting.SpeechNoted{Speech: "s2", Note: "."}).
		WantMinutes("\nBà Lê A, Sở A, phát biểu").WantNotInMinutes("Sở E phát biểu").
		At(8, 17, meeting.SpeechNoted{Speech: "s2", Note: "nhất trí"}).WantMinutes("- Sở E phát biểu: nhất trí.\n")
}

// TestMinutes_NominationsBeforeTheirItem checks that nominations and votes
// before the nominations item appear where they happened.
func TestMinutes_NominationsBeforeTheirItem(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Items = append(s.Items, meeting.NewItem{ID: "names", Name: "Đề cử", Type: meeting.Nomination})
	}).CallRoll().At(8, 6, meeting.ItemBegun{Item: "talk"}).NominateFour().
		EnterBallots(9, "r", "1111", "1110", "1100", "1100", "1000").
		WantMinutes("## 2. Thảo luận", "có 04 đơn vị được giới thiệu", "chốt danh sách gồm 04 đơn vị", "bỏ phiếu").
		Declare(9, 30, "r", "").
		At(9, 40, meeting.ItemBegun{Item: "names"}).
		WantMinutes("## 2. Thảo luận", "có 04 đơn vị được giới thiệu", "chốt danh sách gồm 04 đơn vị", "Kết luận",
			"## 5. Đề cử")
	if got := strings.Count(strings.Join(papertest.BodyLines(paper.Minutes(h.M)), "\n"), "được giới thiệu"); got != 1 {
		t.Errorf("the nominations appear %d times, want 1", got)
	}
}

func TestMinutes_Actions(t *testing.T) {
	give := func(id meeting.ID, by, text, owner, due string) meeting.ActionGiven {
		return meeting.ActionGiven{
			ID: id, By: by, Text: text, Owner: owner, Due: due,
		}
	}
	papertest.NewMeeting(t).CallRoll().At(8, 10, meeting.ItemBegun{Item: "rest"},
		give("1", "đồng chí Đỗ M", "kiện toàn Hội đồng.", "Sở A", "2025-01-31"),
		give("2", "đồng chí Đỗ M", "mở lớp", "", ""),
		give("3", "Trưởng Cụm", "gửi báo cáo", "các đơn vị", ""),
		give("4", "Trưởng Cụm", "gửi biểu mẫu", "các đơn vị", "")).
		WantMinutes("Ý kiến chỉ đạo của đồng chí Đỗ M:",
			"- Sở A: kiện toàn Hội đồng (thời hạn: ngày 31 tháng 01 năm 2025).", "- Mở lớp.",
			"Ý kiến chỉ đạo của Trưởng Cụm:", "- Gửi báo cáo.", "- Gửi biểu mẫu.",
			"Giao thực hiện các nội dung trên: các đơn vị.")
}

// TestMinutes_OmitsEarlierActionsAndCommitments checks that neither is listed
// among this meeting's own actions.
func TestMinutes_OmitsEarlierActionsAndCommitments(t *testing.T) {
	papertest.NewMeeting(t).At(7, 1, meeting.FollowUpsCarried{FollowUps: []meeting.CarriedFollowUp{
		{ID: "f1", By: "Trưởng Cụm", Text: "Mở lớp", Origin: "Hội nghị năm 2023"},
	}}, meeting.PledgeGiven{ID: "f2", Text: "Xây nhà"}).
		CallRoll().At(8, 10, meeting.DecisionMade{ID: "d1", Text: "Nghỉ sớm"}).
		WantNotInMinutes("Ý kiến chỉ đạo", "Mở lớp", "Xây nhà", "Nội dung khác").
		At(8, 11, meeting.ActionGiven{ID: "v", Text: "Giữ kỷ luật"}).
		WantMinutes("Ý kiến chỉ đạo:", "- Giữ kỷ luật.").WantNotInMinutes("Mở lớp", "Xây nhà")
}

func TestMinutes_PledgeSigners(t *testing.T) {
	papertest.NewMeeting(t).CallRoll().At(8, 10, meeting.PledgeSigned{Units: []meeting.ID{"a", "b"}},
		meeting.PledgeSigned{Units: []meeting.ID{"c"}, By: "ông Vũ F"}).
		WantMinutes("## Nội dung khác",
			"Đại diện 03 trên 05 đơn vị đã ký giao ước thi đua năm 2025: Sở A; Sở B; Sở C (ông Vũ F ký).",
			"Chưa ký: Sở D; Sở E.")
}

func TestMinutes_Corrections(t *testing.T) {
	amend := func(text string) meeting.FormallyCorrected {
		return meeting.FormallyCorrected{
			Text: text, Reason: "ghi nhầm.", By: "Thư ký",
		}
	}
	papertest.NewMeeting(t).CallRoll().At(8, 10, amend("sửa tên")).At(9, 0, meeting.Closed{Draft: true}).
		At(10, 0, amend("sửa số")).
		WantMinutes("# Đính chính:",
			"Lúc 08 giờ 10, ngày 05 tháng 12 năm 2024, Thư ký đính chính: sửa tên. Lý do: ghi nhầm.",
			"Lúc 10 giờ 00, ngày 05 tháng 12 năm 2024 (sau khi Hội nghị kết thúc), Thư ký đính chính: sửa số. Lý do: ghi nhầm.")
}

func TestMinutes_HeadsAnnouncedTwice(t *testing.T) {
	heads := func(id meeting.ID, who string) meeting.HeadsAnnounced {
		return meeting.HeadsAnnounced{
			ID:     id,
			Year:   2025,
			Head:   meeting.Person{Honorific: "bà", Name: who},
			Number: "12/QĐ",
			Date:   "ngày 01 tháng 12 năm 2024",
		}
	}
	papertest.NewMeeting(t).CallRoll().At(8, 10, heads("h1", "Lê A"), heads("h2", "Lê B"),
		meeting.DecisionMade{ID: "free", Text: "nghỉ sớm"}).
		At(8, 11, meeting.DecisionStruck{Decision: "free", Reason: "ghi nhầm"}).
		WantMinutes("## 1. Điểm danh",
			"Hội nghị nghe công bố Quyết định số 12/QĐ ngày 01 tháng 12 năm 2024 cử bà Lê B, Sở B, làm Trưởng Cụm năm 2025.",
			"# Các quyết định của Hội nghị:\n1. Nghỉ sớm. (Không còn hiệu lực. Lý do: ghi nhầm.)").
		WantNotInMinutes("cử bà Lê A")
}

// TestMinutes_AnnouncementIsNotADecision checks that the heads, whom another
// organisation appoints, are not in the list of decisions. Older records that
// numbered the announcement still list it.
func TestMinutes_AnnouncementIsNotADecision(t *testing.T) {
	heads := meeting.Heads{ID: "h1", Year: 2025, Head: meeting.Person{Name: "Lê B"}}
	h := papertest.NewMeeting(t).CallRoll().At(8, 10, meeting.HeadsAnnounced{Heads: heads}).
		WantNotInMinutes("Các quyết định của Hội nghị")
	h.At(8, 11, meeting.DecisionMade{ID: "free", Text: "nghỉ sớm"}).
		WantMinutes("Hội nghị nghe công bố việc cử bà Lê B, Sở B, làm Trưởng Cụm năm 2025.",
			"# Các quyết định của Hội nghị:\n1. Nghỉ sớm.")
	papertest.NewMeeting(t).CallRoll().At(8, 10, meeting.HeadsAnnouncedFirst{Heads: heads},
		meeting.DecisionMade{ID: "free", Text: "nghỉ sớm"}).
		WantMinutes("# Các quyết định của Hội nghị:",
			"1. Hội nghị nghe công bố việc cử bà Lê B, Sở B, làm Trưởng Cụm năm 2025.",
			"2. Nghỉ sớm.")
	heads.ID = "h2"
	papertest.NewMeeting(t).CallRoll().At(8, 10,
		meeting.HeadsAnnouncedFirst{ID: "h1", Year: 2025, Head: meeting.Person{Name: "Lê A"}},
		meeting.HeadsAnnounced{Heads: heads}).
		WantMinutes(
			"1. Hội nghị nghe công bố Quyết định cử Trưởng Cụm, Phó Trưởng Cụm. (Không còn hiệu lực, đã được công bố lại.)")
}

// TestMinutes_HeadsWithoutAppointingDecision checks that an unknown decision is
// not cited, and that a partly known one has blanks.
func TestMinutes_HeadsWithoutAppointingDecision(t *testing.T) {
	heads := meeting.Heads{
		ID:       "h1",
		Year:     2025,
		Head:     meeting.Person{Honorific: "Ông", Name: "Lê A", Office: "Cục trưởng"},
		Deputies: []meeting.Person{{Name: "Bà Lê B"}},
	}
	papertest.NewMeeting(t).CallRoll().At(8, 10, meeting.HeadsAnnounced{Heads: heads}).
		WantMinutes(
			"Hội nghị nghe công bố việc cử ông Lê A, Cục trưởng, làm Trưởng Cụm; bà Lê B làm Phó Trưởng Cụm năm 2025.").
		WantNotInMinutes("Quyết định", prose.BlankField+" cử")
	heads.Signer = "Bộ trưởng"
	papertest.NewMeeting(t).CallRoll().At(8, 10, meeting.HeadsAnnounced{Heads: heads}).
		WantMinutes(
			"Hội nghị nghe công bố Quyết định số …… ngày …… của Bộ trưởng cử ông Lê A, Cục trưởng, làm Trưởng Cụm; bà Lê B làm Phó Trưởng Cụm năm 2025.")
}

func TestMinutes_EmptyItemKeepsPlaceAndNumber(t *testing.T) {
	h := papertest.NewMeeting(t).CallRoll().At(8, 10, meeting.ItemBegun{Item: "talk"}, meeting.ItemBegun{Item: "vote"},
		meeting.ItemBegun{Item: "rest"}).
		WantMinutes("## 1. Điểm danh", "## 2. Thảo luận\n## 3. Bỏ phiếu\n## 4. Việc khác").
		WantNotInMinutes("chưa tiến hành")
	h.At(8, 11, meeting.ItemNoted{Item: "talk", Note: "Không có ý kiến"}).
		WantMinutes("## 2. Thảo luận", "Lúc 08 giờ 10.", "Không có ý kiến.", "## 4. Việc khác")
}

func TestMinutes_KeepsReportWithoutNote(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Items[1].Name, s.Items[1].Type = "Báo cáo tổng kết", meeting.Report
	})
	h.CallRoll().At(8, 10, meeting.ItemBegun{Item: "talk"}, meeting.ItemBegun{Item: "rest"}).
		WantMinutes("\n## 2. Báo cáo tổng kết\n## 4. Việc khác")
}

func TestMinutes_PrintsFormatVerbsAndLineBreaksSafely(t *testing.T) {
	h := papertest.NewMeeting(t).CallRoll().At(8, 10, meeting.ItemBegun{Item: "talk"},
		meeting.DecisionMade{ID: "free", Text: "dòng một\ndòng hai"},
		meeting.ItemNoted{Item: "talk", Note: "-\n\n100%\n- %s"})
	h.WantMinutes("100%.", "- %s.", "1. Dòng một\ndòng hai")
	r := tally.Default(tally.Present)
	h.At(8, 20, meeting.RoundOpened{
		ID: "m", Question: "100% %d", Rule: &meeting.Rule{Method: meeting.ShowOfHands, Rule: r},
	}).
		WantMinutes("“100% %d”", "Nội dung này chưa có kết quả.")
}

func TestMinutes_UsesCustomPhrases(t *testing.T) {
	h := papertest.NewMeeting(t).CallRoll().At(8, 10, meeting.PhrasesSet{Phrases: phrase.Set{
		"names.minutes":        "BIÊN BẢN CUỘC HỌP",
		"minutes.place":        "Nơi họp",
		"minutes.ended":        "Cuộc họp bế mạc lúc {thoi gian}.",
		"signatures.secretary": "Người ghi",
	}}).At(9, 0, meeting.Closed{Draft: true}).
		WantMinutes("Nơi họp: ", "Cuộc họp bế mạc lúc 09 giờ 00, ngày 05 tháng 12 năm 2024.").
		WantNotInMinutes("Hội nghị kết thúc vào")
	if d := paper.Minutes(h.M); d.Heading != "BIÊN BẢN CUỘC HỌP" || d.Signatures[0].Office != "NGƯỜI GHI" {
		t.Errorf("%s, %s", d.Heading, d.Signatures[0].Office)
	}
}

// TestMinutes_MovesEarlyBusinessToItsItem checks that an announcement recorded
// before its item began moves under that item once it begins. An action stays
// where it was typed.
func TestMinutes_MovesEarlyBusinessToItsItem(t *testing.T) {
	agenda := func(s *meeting.Setup) {
		s.Items = append(s.Items, meeting.NewItem{ID: "heads", Name: "Công bố Quyết định", Type: meeting.NewHeads},
			meeting.NewItem{ID: "direct", Name: "Phát biểu chỉ đạo", Type: meeting.Directing},
			meeting.NewItem{ID: "more", Name: "Chỉ đạo thêm", Type: meeting.Directing})
	}
	give := func(id meeting.ID, text string) meeting.ActionGiven {
		return meeting.ActionGiven{ID: id, By: "Thứ trưởng", Text: text}
	}
	h := papertest.NewMeeting(t, agenda).CallRoll().At(8, 10, meeting.ItemBegun{Item: "talk"},
		meeting.HeadsAnnounced{ID: "h1", Year: 2025, Head: meeting.Person{Name: "Lê B"}},
		give("v1", "đổi mới"))
	h.WantMinutes("2. Thảo luận", "Hội nghị nghe công bố việc cử bà Lê B, Sở B, làm Trưởng Cụm năm 2025.", "Đổi mới.")
	h.At(8, 20, meeting.ItemBegun{Item: "heads"}).At(8, 30, meeting.ItemBegun{Item: "direct"}).
		At(8, 40, meeting.ItemBegun{Item: "more"}).
		At(8, 50, meeting.ItemBegun{Item: "rest"}, give("v2", "nhân điển hình")).
		WantMinutes("2. Thảo luận", "Đổi mới.", "5. Công bố Quyết định",
			"Hội nghị nghe công bố việc cử bà Lê B, Sở B, làm Trưởng Cụm năm 2025.",
			"6. Phát biểu chỉ đạo", "4. Việc khác", "Nhân điển hình.")
}
