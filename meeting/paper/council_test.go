package paper

import (
	"testing"

	"thuky/meeting"
)

// councilWithTwoAwards returns a council that proposes a member for one award,
// and a non-member for the award named other.
func councilWithTwoAwards(t *testing.T, other string) *testMeeting {
	t.Helper()
	h := newTestMeeting(t, func(s *meeting.Setup) {
		s.Info.Cluster, s.Info.Head = "Hội đồng Thi đua - Khen thưởng Sở Ngoại vụ", "Chủ tịch Hội đồng"
		s.Info.Form, s.Info.Symbol = meeting.Form{Persons: true, Member: "ủy viên", Called: "phiên họp"}, "BB-HĐTĐKT"
		s.Units = parsePersonMembers("ông Trần Văn An, Giám đốc Sở, Chủ tịch Hội đồng",
			"bà Đỗ Thị Dung, Chánh Văn phòng")
		s.Officers = []meeting.Officer{{ID: "chair", Role: meeting.Chair, Person: meeting.Person{Name: "Trần Văn An"}}}
		s.Titles[0].Name = "Chiến sĩ thi đua cơ sở"
		s.Titles = append(s.Titles[:1], meeting.NewTitle{ID: "other", Name: other, Rule: s.Titles[0].Rule})
		s.Titles[1].Rule.Method = meeting.Consensus
	})
	return h.at(8, 0, meeting.UnitsMarked{Units: []meeting.ID{"p1", "p2"}, Status: meeting.Present},
		meeting.ItemBegun{Item: "vote"},
		meeting.Nominated{Title: "flag", NewNominee: meeting.NewNominee{ID: "n", Unit: "p2"}},
		meeting.NominationsClosed{Title: "flag"},
		meeting.Nominated{Title: "other", NewNominee: meeting.NewNominee{ID: "o", Name: "Phòng Hợp tác"}},
		meeting.NominationsClosed{Title: "other"}).
		enterBallots(9, "r", "1", "1").declare(9, 30, "r", "").
		at(9, 40, meeting.RoundOpened{ID: "r2", Title: "other"},
			meeting.ConsensusAsked{Round: "r2", Agreed: true}).declare(9, 45, "r2", "")
}

func TestAwardList_CouncilGroupsRowsButKeepsFlatData(t *testing.T) {
	d := AwardList(councilWithTwoAwards(t, "Cờ thi đua").m)[0]
	wantInDocument(t, d, "Tóm tắt thành tích", "A. | TẬP THỂ: 01", "1 | Phòng Hợp tác", "B. | CÁ NHÂN: 01",
		"1 | Đỗ Thị Dung")
	if data := d.Body[1].(Table).Data; len(data.Rows) != 2 || len(data.Columns) != 6 {
		t.Errorf("spreadsheets get %+v", data)
	}
	// The record does not say whether this award's winner is a collective.
	wantInDocument(t, AwardList(councilWithTwoAwards(t, "Giấy khen").m)[0], "A. | CÁ NHÂN: 01",
		"B. | TẬP THỂ, CÁ NHÂN: 01")
}

func TestProposal_SubordinateHeadDoesNotSign(t *testing.T) {
	m := councilWithTwoAwards(t, "Cờ thi đua").m
	m.Units[0].Representative.Office, m.Units[1].Representative.Office = "Chủ tịch Hội đồng", "Chi cục trưởng"
	wantInDocument(t, Proposal(m)[0], "sign: THỦ TRƯỞNG CƠ QUAN")
}
