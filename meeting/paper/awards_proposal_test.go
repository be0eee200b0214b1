package paper_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/phrase"
)

// councilWithTwoAwards returns a council that proposes a member for one award,
// and a non-member for the award named other.
func councilWithTwoAwards(t *testing.T, other string) *papertest.Meeting {
	t.Helper()
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Organisation, s.Info.Head = "Hội đồng Thi đua - Khen thưởng Sở Ngoại vụ", "Chủ tịch Hội đồng"
		s.Info.Settings, s.Info.Symbol = meeting.Settings{Persons: true, Member: "ủy viên", Called: "phiên họp"},
			"BB-HĐTĐKT"
		s.Units = papertest.ParsePersonMembers("ông Trần Văn An, Giám đốc Sở, Chủ tịch Hội đồng",
			"bà Đỗ Thị Dung, Chánh Văn phòng")
		s.Officers = []meeting.Officer{{ID: "chair", Role: meeting.Chair, Person: meeting.Person{Name: "Trần Văn An"}}}
		s.Elections[0].Name = "Chiến sĩ thi đua cơ sở"
		s.Elections = append(s.Elections[:1], meeting.NewElection{ID: "other", Name: other, Rule: s.Elections[0].Rule})
		s.Elections[1].Rule.Method = meeting.Consensus
	})
	return h.At(8, 0, meeting.UnitsMarked{Units: []meeting.ID{"p1", "p2"}, Status: meeting.Present},
		meeting.ItemBegun{Item: "vote"},
		meeting.Nominated{Election: "flag", ID: "n", Unit: "p2"},
		meeting.NominationsClosed{Election: "flag"},
		meeting.Nominated{Election: "other", ID: "o", Name: "Phòng Hợp tác"},
		meeting.NominationsClosed{Election: "other"}).
		EnterBallots(9, "r", "1", "1").Declare(9, 30, "r", "").
		At(9, 40, meeting.RoundOpened{ID: "r2", Election: "other"},
			meeting.ConsensusAsked{Round: "r2", Agreed: true}).Declare(9, 45, "r2", "")
}

func TestAwardList_CouncilGroupsRowsButKeepsFlatData(t *testing.T) {
	d := paper.KindNamed("list").Build(councilWithTwoAwards(t, "Cờ thi đua").M)[0]
	papertest.WantInDocument(t, d, "Tóm tắt thành tích", "A. | TẬP THỂ: 01", "1 | Phòng Hợp tác", "B. | CÁ NHÂN: 01",
		"1 | Đỗ Thị Dung")
	if data := d.Body[1].(document.Table).Data; len(data.Rows) != 2 || len(data.Columns) != 6 {
		t.Errorf("spreadsheets get %+v", data)
	}
	// The record does not say whether this award's winner is a collective.
	papertest.WantInDocument(t, paper.KindNamed("list").Build(councilWithTwoAwards(t, "Giấy khen").M)[0],
		"A. | CÁ NHÂN: 01",
		"B. | TẬP THỂ, CÁ NHÂN: 01")
}

func TestProposal_SubordinateHeadDoesNotSign(t *testing.T) {
	m := councilWithTwoAwards(t, "Cờ thi đua").M
	m.Units[0].Representative.Office, m.Units[1].Representative.Office = "Chủ tịch Hội đồng", "Chi cục trưởng"
	papertest.WantInDocument(t, paper.Proposal(m)[0], "sign: THỦ TRƯỞNG CƠ QUAN")
}

// conferenceProposing returns a conference that has chosen two members for the
// named award, and addresses its proposal to a ministry's council.
func conferenceProposing(t *testing.T, award string) *papertest.Meeting {
	t.Helper()
	return papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Elections[0].Name, s.Info.Addressee, s.Info.Pledge = award, "Hội đồng Thi đua - Khen thưởng Bộ",
			"Thi đua tốt."
		s.Units[2].Representative.Office = "Giám đốc, Trưởng Cụm năm 2024"
		s.Units[3].Representative.Office = "Phó Trưởng Cụm"
	}).CallRoll().NominateFour().At(8, 20, meeting.ItemBegun{Item: "vote"}).
		EnterBallots(9, "r", "1100", "1100", "1100", "1100", "1100").Declare(9, 30, "r", "")
}

func TestProposal_IsReadyToSend(t *testing.T) {
	h := conferenceProposing(t, "Cờ thi đua của Bộ")
	papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.Proposal(h.M)),
		"Khen thưởng Bộ xem xét, trình cấp có thẩm quyền:")
	h.At(9, 40, meeting.HouseStyleSet{
		LegalBasis: []string{"Căn cứ Luật Mẫu số 01;", "Quy chế của Cụm"}, Decider: "Bộ trưởng",
	})
	d := papertest.OnlyDocument(t, paper.Proposal(h.M))
	papertest.WantInOrder(t, d, "\nCăn cứ Luật Mẫu số 01;\nCăn cứ Quy chế của Cụm.\n",
		"kính đề nghị Hội đồng Thi đua - Khen thưởng Bộ xem xét, trình Bộ trưởng:",
		"1. Tặng Cờ thi đua của Bộ cho 02 đơn vị:", "Biên bản kiểm phiếu.")
	if signer := d.Signatures[0]; signer.Name != "Lê C" || signer.Office != "TRƯỞNG CỤM" {
		t.Errorf("signed by %+v", signer)
	}
}

func TestProposal_AsksToSubmitAwardsOfTheState(t *testing.T) {
	for award, want := range map[string]string{
		"Cờ thi đua của Chính phủ":     "1. Trình Thủ tướng Chính phủ tặng Cờ thi đua của Chính phủ cho",
		"Cờ thi đua Chính phủ":         "1. Trình Thủ tướng Chính phủ tặng Cờ thi đua Chính phủ cho",
		"Huân chương Lao động hạng Ba": "1. Trình Thủ tướng Chính phủ để trình Chủ tịch nước tặng Huân chương",
		"Cờ của Thanh tra Chính phủ":   "1. Tặng Cờ của Thanh tra Chính phủ cho",
		"Tập thể lao động xuất sắc":    "1. Tặng danh hiệu Tập thể lao động xuất sắc cho",
	} {
		papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.Proposal(conferenceProposing(t, award).M)), want)
	}
}

func TestProposal_CitesNoLawByItself(t *testing.T) {
	text := papertest.DumpDocument(paper.Proposal(councilWithTwoAwards(t, "Cờ thi đua").M)[0])
	if strings.Contains(text, "Luật") {
		t.Error(text)
	}
}

func TestProposal_KeepsOwnIntroduction(t *testing.T) {
	h := conferenceProposing(t, "Cờ thi đua").At(9, 40, meeting.PhrasesSet{Phrases: phrase.Set{
		"proposal.grounds": "Theo Biên bản số {số biên bản}, {cụm} đề nghị tặng:",
		"proposal.title":   "{danh hiệu} cho {số} {loại}:",
	}})
	papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.Proposal(h.M)),
		"Cụm thi đua số 5 đề nghị tặng:\n1. Cờ thi đua cho 02 đơn vị:")
}

func TestProposal_EnglishGolden(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Title, s.Info.Organisation, s.Info.Head = "Annual conference", "North Group", "Head"
		s.Info.Locale.Language, s.Info.Letterhead = meeting.Britain, meeting.Letterhead{Addressee: "the Awards Council"}
		s.Elections[0].Name = "Government Emulation Flag"
		for i := range s.Units {
			s.Units[i].Name = "Office " + strings.ToUpper(string(s.Units[i].ID))
		}
	}).CallRoll().NominateFour().At(8, 20, meeting.ItemBegun{Item: "vote"}).
		EnterBallots(9, "r", "1100", "1100", "1100", "1100", "1100").Declare(9, 30, "r", "").
		At(9, 40, meeting.HouseStyleSet{
			LegalBasis: []string{"the Awards Act", "the Group's rules"}, Decider: "the Minister",
		})
	papertest.CheckGolden(t, "english/proposal-to-submit", papertest.OnlyDocument(t, paper.Proposal(h.M)))
}

func TestProposal_AttachesPledgeOnceSigned(t *testing.T) {
	m := conferenceProposing(t, "Cờ thi đua").M
	papertest.WantInOrder(t, paper.Proposal(m)[0], "Hồ sơ kèm theo", "Biên bản kiểm phiếu.")
	m.Units[0].Signed = true
	papertest.WantInOrder(t, paper.Proposal(m)[0], "Biên bản kiểm phiếu; Bản giao ước thi đua năm 2025.")
}
