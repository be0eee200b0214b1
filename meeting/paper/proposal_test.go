package paper

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/phrase"
)

// conferenceProposing returns a conference that has chosen two members for the
// named award, and addresses its proposal to a ministry's council.
func conferenceProposing(t *testing.T, award string) *testMeeting {
	t.Helper()
	return newTestMeeting(t, func(s *meeting.Setup) {
		s.Titles[0].Name, s.Info.Addressee, s.Info.Pledge = award, "Hội đồng Thi đua - Khen thưởng Bộ", "Thi đua tốt."
		s.Units[2].Representative.Office = "Giám đốc, Trưởng Cụm năm 2024"
		s.Units[3].Representative.Office = "Phó Trưởng Cụm"
	}).callRoll().nominateFour().at(8, 20, meeting.ItemBegun{Item: "vote"}).
		enterBallots(9, "r", "1100", "1100", "1100", "1100", "1100").declare(9, 30, "r", "")
}

func TestProposal_IsReadyToSend(t *testing.T) {
	h := conferenceProposing(t, "Cờ thi đua của Bộ")
	wantInOrder(t, onlyDocument(t, Proposal(h.m)), "Khen thưởng Bộ xem xét, trình cấp có thẩm quyền:")
	h.at(9, 40, meeting.HouseStyleSet{HouseStyle: meeting.HouseStyle{
		LegalBasis: []string{"Căn cứ Luật Mẫu số 01;", "Quy chế của Cụm"}, Decider: "Bộ trưởng",
	}})
	d := onlyDocument(t, Proposal(h.m))
	wantInOrder(t, d, "\nCăn cứ Luật Mẫu số 01;\nCăn cứ Quy chế của Cụm.\n",
		"kính đề nghị Hội đồng Thi đua - Khen thưởng Bộ xem xét, trình Bộ trưởng:",
		"1. Tặng Cờ thi đua của Bộ cho 02 đơn vị:", "Biên bản kiểm phiếu; Bản giao ước thi đua năm 2025.")
	if signer := d.Signatures[0]; signer.Name != "Lê C" || signer.Office != "TRƯỞNG CỤM" {
		t.Errorf("signed by %+v", signer)
	}
}

func TestProposal_AsksToSubmitAwardsOfTheState(t *testing.T) {
	for award, want := range map[string]string{
		"Cờ thi đua của Chính phủ":     "1. Trình Thủ tướng Chính phủ tặng Cờ thi đua của Chính phủ cho",
		"Cờ thi đua Chính phủ":         "1. Trình Thủ tướng Chính phủ tặng Cờ thi đua Chính phủ cho",
		"Huân chương Lao động hạng Ba": "1. Trình Thủ tướng Chính phủ đề nghị Chủ tịch nước tặng Huân chương",
		"Cờ của Thanh tra Chính phủ":   "1. Tặng Cờ của Thanh tra Chính phủ cho",
		"Tập thể lao động xuất sắc":    "1. Tặng danh hiệu Tập thể lao động xuất sắc cho",
	} {
		wantInOrder(t, onlyDocument(t, Proposal(conferenceProposing(t, award).m)), want)
	}
}

func TestProposal_CitesNoLawByItself(t *testing.T) {
	if text := dumpDocument(Proposal(councilWithTwoAwards(t, "Cờ thi đua").m)[0]); strings.Contains(text, "Luật") {
		t.Error(text)
	}
}

func TestProposal_KeepsOwnIntroduction(t *testing.T) {
	h := conferenceProposing(t, "Cờ thi đua").at(9, 40, meeting.PhrasesSet{Phrases: phrase.Set{
		"proposal.grounds": "Theo Biên bản số {số biên bản}, {cụm} đề nghị tặng:",
	}})
	wantInOrder(t, onlyDocument(t, Proposal(h.m)), "Cụm thi đua số 5 đề nghị tặng:\n1. Cờ thi đua cho 02 đơn vị:")
}

func TestProposal_EnglishGolden(t *testing.T) {
	h := newTestMeeting(t, func(s *meeting.Setup) {
		s.Info.Title, s.Info.Cluster, s.Info.Head = "Annual conference", "North Group", "Head"
		s.Info.Locale.Language, s.Info.Letterhead = meeting.Britain, meeting.Letterhead{Addressee: "the Awards Council"}
		s.Titles[0].Name = "Government Emulation Flag"
		for i := range s.Units {
			s.Units[i].Name = "Office " + strings.ToUpper(string(s.Units[i].ID))
		}
	}).callRoll().nominateFour().at(8, 20, meeting.ItemBegun{Item: "vote"}).
		enterBallots(9, "r", "1100", "1100", "1100", "1100", "1100").declare(9, 30, "r", "").
		at(9, 40, meeting.HouseStyleSet{HouseStyle: meeting.HouseStyle{
			LegalBasis: []string{"the Awards Act", "the Group's rules"}, Decider: "the Minister",
		}})
	checkGolden(t, "english/proposal-to-submit", onlyDocument(t, Proposal(h.m)))
}
