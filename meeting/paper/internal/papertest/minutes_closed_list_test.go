package papertest_test

import (
	"strconv"
	"testing"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/tally"
)

func TestConciseMinutes_ListDecisionsOnlyOnRequest(t *testing.T) {
	h := conciseConference(t).VoteByHands(8, 20, "m", "Họp hằng quý", 4, 1).WantNotInMinutes("KẾT LUẬN")
	h.ListDecisions().VoteByHands(8, 30, "n", "Mua máy in", 4, 1).
		WantMinutes("# III. KẾT LUẬN\nHội nghị đã quyết định:\n1. Họp hằng quý.\n2. Mua máy in.")
	h.Omit(entrykey.DecisionsListing).WantNotInMinutes("KẾT LUẬN")
}

func TestConciseMinutes_NamePresenterUnlessHerTextDoes(t *testing.T) {
	report := func(who string) *papertest.Meeting {
		return papertest.NewMeeting(t, func(s *meeting.Setup) {
			s.Items[1].Type, s.Items[1].Who = meeting.Report, who
		}).Concise().CallRoll().At(8, 10, meeting.ItemBegun{Item: "talk"})
	}
	report("Ông Tạ Mẫu, Chánh Văn phòng").WantMinutes("Phụ trách nội dung: Ông Tạ Mẫu, Chánh Văn phòng.").
		Now(meeting.ItemNoted{Item: "talk", Note: "Ông Tạ Mẫu đọc báo cáo"}).WantNotInMinutes("Phụ trách nội dung")
	report("Chánh Văn phòng").WantNotInMinutes("Phụ trách nội dung")
	report("Đồng chí Bí thư").WantNotInMinutes("Phụ trách nội dung")
	report("Ông Tạ Mẫu và bà Lý Thử").WantNotInMinutes("Phụ trách nội dung")
}

func TestConciseMinutes_DoNotSayThatLeadPresented(t *testing.T) {
	papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Locale.Language = meeting.Britain
		s.Items[1].Type, s.Items[1].Who = meeting.Report, "Mr Cy Marsh"
	}).Concise().CallRoll().At(8, 10, meeting.ItemBegun{Item: "talk"}).
		Now(meeting.ItemNoted{Item: "talk", Note: "The chair read the report."}).
		WantMinutes("Lead: Mr Cy Marsh.").WantNotInMinutes("Presented")
}

func TestConciseMinutes_CloseGapsOnlyInVietnamese(t *testing.T) {
	headings := map[meeting.Language]string{meeting.Vietnam: "## 2. Bỏ phiếu", meeting.Britain: "## 3. Bỏ phiếu"}
	for language, want := range headings {
		papertest.NewMeeting(t, func(s *meeting.Setup) { s.Info.Locale.Language = language }).Concise().CallRoll().
			At(8, 10, meeting.ItemBegun{Item: "vote"}).At(9, 0, meeting.Closed{Draft: true}).WantMinutes(want)
	}
}

func TestConciseMinutes_StateRuleIfHersOrDecisive(t *testing.T) {
	vote := func(change func(*meeting.Rule), papers ...string) *papertest.Meeting {
		h := papertest.NewMeeting(t).Concise().CallRoll()
		election := h.M.Election("flag").NewElection
		election.Name = "Cờ của Cụm"
		change(&election.Rule)
		h.Now(meeting.ElectionChanged{NewElection: election}).At(8, 30, meeting.ItemBegun{Item: "vote"}).NominateFour()
		return h.EnterBallots(9, "r", papers...).Declare(9, 30, "r", "")
	}
	clear, asProposed := []string{"1100", "1100", "1100", "1100", "1100"}, func(*meeting.Rule) {}
	vote(asProposed, clear...).WantNotInMinutes("Thể lệ")
	vote(asProposed, "1100", "1100", "1010", "1001", "1000").WantMinutes("Thể lệ: cần ít nhất 03 phiếu")
	vote(func(r *meeting.Rule) { r.Threshold = tally.Fraction{Num: 7, Den: 9} }, clear...).
		WantMinutes("Thể lệ: cần ít nhất 04 phiếu")
	vote(func(r *meeting.Rule) { r.Source = "Quy chế của Cụm" }, clear...).WantMinutes("Căn cứ: Quy chế của Cụm")
}

func TestConciseMinutes_GiveTotalOnlyOnceConfirmed(t *testing.T) {
	papertest.NewMeeting(t).Concise().Now(meeting.DefaultsMarked{
		Proposed: []meeting.Default{meeting.DefaultMembership, meeting.DefaultQuorum},
	}).CallRoll().WantMinutes("Có mặt 05 đơn vị").
		Now(meeting.DefaultsMarked{Confirmed: []meeting.Default{meeting.DefaultTotal}}).
		WantMinutes("Có mặt 05/05 đơn vị").WantNotInMinutes("đủ điều kiện")
}

func TestConciseMinutes_TurnLongListsIntoNumbers(t *testing.T) {
	meetingOf := func(present, absent int) *papertest.Meeting {
		var ids []meeting.ID
		h := papertest.NewMeeting(t, func(s *meeting.Setup) {
			s.Units, s.Officers = nil, nil
			for i := range present + absent {
				ids = append(ids, meeting.ID("u"+strconv.Itoa(i)))
				s.Units = append(s.Units, meeting.NewUnit{ID: ids[i], Name: "Phòng " + strconv.Itoa(i+1)})
			}
		}).Concise()
		return h.At(8, 0, meeting.ItemBegun{Item: "roll"},
			meeting.UnitsMarked{Units: ids[:present], Status: meeting.Present},
			meeting.UnitsMarked{Units: ids[present:], Status: meeting.Absent})
	}
	meetingOf(20, 10).WantMinutes("Có mặt 20/30 đơn vị: ", "Phòng 20", "Phòng 30")
	meetingOf(21, 11).WantMinutes("Có mặt 21/32 đơn vị.").WantNotInMinutes("Phòng 1", "Phụ lục")
}

func TestConciseMinutes_MarkThisYearsHeadUnit(t *testing.T) {
	head := meeting.ClusterHeads{Head: meeting.Person{Name: "Sở B"}}
	conciseConference(t).Now(meeting.ClusterHeadsNamed{ClusterHeads: head}).WantMinutes("Sở A; Sở B (Trưởng Cụm); Sở C")

	h := conciseConference(t)
	renamed := h.M.Units[1].NewUnit
	renamed.Name, head.Head.Name = "Sở B (Cụm trưởng)", "Sở B (Cụm trưởng)"
	h.Now(meeting.UnitChanged{NewUnit: renamed}, meeting.ClusterHeadsNamed{ClusterHeads: head}).
		WantMinutes("Sở A; Sở B (Cụm trưởng); Sở C")
}

func TestConciseMinutes_KeepColonInAmendedMotion(t *testing.T) {
	conciseConference(t).VoteByHands(8, 20, "m", "Thông qua giờ vào lớp 7:30", 5, 0).
		Now(meeting.AmendmentNoted{Round: "m", Amended: true}).WantMinutes("giờ vào lớp 7:30 sau khi sửa đổi")
}

func TestConciseMinutes_CloseGapsAfterRewordingInOtherStyle(t *testing.T) {
	papertest.NewMeeting(t).CallRoll().At(8, 10, meeting.ItemBegun{Item: "vote"}).Reword("head/place", "Tại nhà.").
		Concise().At(9, 0, meeting.Closed{Draft: true}).WantMinutes("Tại nhà.", "## 2. Bỏ phiếu")
}

func TestConciseMinutes_DoNotCloseListAfterLaterWithdrawal(t *testing.T) {
	conciseConference(t).NominateFour().
		Now(meeting.NomineeRuled{Election: "flag", Nominee: "n-d", Standing: meeting.Withdrawn}).
		WantMinutes("Sở D xin rút.").WantNotInMinutes("chốt danh sách")
}

func TestConciseMinutes_DoNotRepeatRoleAmongOffices(t *testing.T) {
	papertest.NewClub(t, func(s *meeting.Setup) {
		ann := meeting.Person{Name: "Ann Reed", Office: "Treasurer, Chair"}
		s.Officers = []meeting.Officer{{ID: "ann", Role: meeting.Chair, Person: ann}}
	}).Concise().WantMinutes("Chair: Ann Reed, Treasurer.")
}
