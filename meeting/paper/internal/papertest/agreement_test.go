package papertest_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/papertest"
)

// These tests check that the documents of one meeting agree with its minutes.

func bodyText(d paper.Document) string { return strings.Join(papertest.BodyLines(d), "\n") }

func TestReading_OnlyLeavesWordsOut(t *testing.T) {
	wordsOf := func(d paper.Document) []string {
		return strings.FieldsFunc(bodyText(d), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	}
	for _, h := range []*papertest.Meeting{
		papertest.EventfulCouncil(t, meeting.Vietnam).Concise(), papertest.EventfulCouncil(t, meeting.Vietnam),
		papertest.MeetingWithTie(t).Concise(), papertest.FederationInSession(t).Concise(),
		papertest.ClosedStaffMeeting(t), councilWithTwoAwards(t, 2),
	} {
		reading := paper.Reading(h.M)[0]
		rest, read := wordsOf(paper.Minutes(h.M)), wordsOf(reading)
		for i, word := range read {
			at := slices.Index(rest, word)
			if at < 0 {
				t.Fatalf("the minutes lack %q of\n%s", read[max(0, i-5):i+1], bodyText(reading))
			}
			rest = rest[at+1:]
		}
	}
}

func TestReading_KeepsWinnersAndOwnWording(t *testing.T) {
	h := papertest.MeetingWithTie(t).Concise().Vote("m", "Trồng cây", 4, 1)
	h.M.Phrases = map[string]string{"votes.passed": "Cả Cụm tán thành."}
	text := bodyText(paper.Reading(h.M)[0])
	if !strings.Contains(text, "Cả Cụm tán thành.") || !strings.Contains(text, "100") || strings.Contains(text, "20,") {
		t.Errorf("the copy to read is\n%s", text)
	}
}

// councilWithTwoAwards returns a closed council with concise minutes. It voted on two awards with
// one ballot paper, and then on a motion. The first award has the given number of winners.
func councilWithTwoAwards(t *testing.T, winners int) *papertest.Meeting {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Organisation, s.Info.Head = "Hội đồng Thi đua - Khen thưởng", "Chủ tịch Hội đồng"
		s.Info.Settings = meeting.Settings{Persons: true, Member: "ủy viên", Called: "phiên họp"}
		chair := meeting.Person{Name: "Lê Thị Na", Office: "Bí thư Chi bộ, Hiệu trưởng, Chủ tịch Hội đồng"}
		s.Officers = append(s.Officers, meeting.Officer{ID: "chair", Role: meeting.Chair, Person: chair})
		rule := s.Elections[0].Rule
		rule.Quota, rule.Marks = 0, 0
		s.Elections = []meeting.NewElection{
			{ID: "flag", Name: "Lao động tiên tiến", Rule: rule, Shared: true},
			{ID: "merit", Name: "Giấy khen", Rule: rule, Shared: true},
		}
	}).Concise().CallRoll().At(8, 30, meeting.ItemBegun{Item: "vote"})
	for i := range winners {
		nominee := meeting.NewNominee{ID: meeting.ID(fmt.Sprint("n", i)), Name: fmt.Sprintf("Tạ Văn %c", 'A'+i)}
		h.Now(meeting.Nominated{Election: "flag", NewNominee: nominee})
	}
	h.Now(meeting.Nominated{Election: "merit", ID: "x", Name: "Đỗ Thị Xuyến"},
		meeting.NominationsClosed{Election: "flag"}, meeting.NominationsClosed{Election: "merit"})
	h.At(9,
		0, meeting.RoundOpened{ID: "r", Election: "flag", With: []meeting.RoundOpened{{ID: "s", Election: "merit"}}},
		meeting.PapersIssued{Round: "r", Issued: 4})
	for _, last := range "1110" {
		h.Now(meeting.PaperSealed{Round: "r", Marks: h.ParseMarks(strings.Repeat("1", winners) + string(last))})
	}
	return h.Declare(9, 30, "r", "").Declare(9, 30, "s", "").Vote("m", "Trồng cây", 4, 1).
		Now(meeting.Closed{Draft: true})
}

// wantInEveryList fails the test unless the minutes, the notice and the full record have the texts in order.
func wantInEveryList(h *papertest.Meeting, texts ...string) {
	h.T.Helper()
	for _, d := range []paper.Document{
		paper.Minutes(h.M), paper.KindNamed("conclusions").Build(h.M)[0], paper.KindNamed("full-record").Build(h.M)[0],
	} {
		papertest.WantInOrder(h.T, d, texts...)
	}
}

func TestDecisionList_HasCouncilsAwards(t *testing.T) {
	want := []string{"1. Đề nghị tặng danh hiệu Lao động tiên tiến cho 12 ", "2. Đề nghị tặng Giấy khen", "3. Trồng"}
	h := councilWithTwoAwards(t, 12).ListDecisions().WantMinutes("tiến | 04 | 80%", "(theo bảng kết quả ở trên)")
	if text := papertest.DumpDocument(paper.Minutes(h.M)); !strings.Contains(text, "Số phiếu (trên 05 ủy viên)") {
		t.Errorf("no heading gives the base in\n%s", text)
	}
	wantInEveryList(h, want...)
}

func TestDecisionList_GivesLostAndVoidBusinessNoNumber(t *testing.T) {
	h := papertest.MeetingReadyToVote(t).Concise().Vote("m1", "Thông qua chương trình", 5, 0).
		Vote("m2", "Chặt cây", 1, 4).
		Now(meeting.DecisionMade{ID: "v", Text: "Sơn cổng"}, meeting.DecisionStruck{Decision: "v", Reason: "Hết sơn"}).
		Vote("m3", "Trồng cây", 4, 1).ListDecisions()
	wantInEveryList(h, "1. Trồng cây")
	papertest.WantInOrder(t, paper.KindNamed("full-record").Build(h.M)[0], "Chặt cây", "Sơn cổng")
	papertest.WantInOrder(t, paper.KindNamed("conclusions").Build(h.M)[0], "Không thông qua nội dung “Chặt cây”")
}

func TestProposal_IsNotSignedUnderPartyOffice(t *testing.T) {
	d := paper.Proposal(councilWithTwoAwards(t, 2).M)[0]
	papertest.WantInOrder(t, d, "1. Tặng danh hiệu Lao động tiên tiến", "2. Tặng Giấy khen")
	if post := d.Signatures[0].Post; post != "Hiệu trưởng" {
		t.Errorf("the chair signs as %q", post)
	}
}

func TestProposal_NamesRouteAndRequestOnce(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Addressee = "Hội đồng Thi đua - Khen thưởng Bộ (qua Vụ Mây)"
		s.Elections[0].Name = "Cờ thi đua của Chính phủ"
	}).VoteAndClose("1100", "1100", "1100")
	papertest.WantInOrder(t, paper.Proposal(h.M)[0], "Bộ (qua Vụ Mây)", "Bộ xem xét, trình cấp",
		"1. Trình Thủ tướng Chính phủ tặng", "Bộ xem xét./.")
}

func TestHandouts_NameGuestAndHead(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Pledge, s.Info.Receiver = "Trồng cây.", meeting.DefaultRecipients()
		s.Guests = []meeting.Guest{{ID: "g", Person: meeting.Person{Name: "Mai Văn Tý", Office: "Thứ trưởng"}}}
		s.Officers[0] = meeting.Officer{ID: "o", Role: meeting.Chair, Person: meeting.Person{Name: "Lê A"}}
		s.Units[0].Representative.Office = "Giám đốc, Trưởng Cụm"
		s.Items[3].Type, s.Items[3].Who = meeting.Directing, "Lãnh đạo cấp trên"
		s.Units = append(s.Units, meeting.NewUnit{ID: "f", Name: "Sở F"}, meeting.NewUnit{ID: "h", Name: "Sở H"})
	}).CallRoll().Now(meeting.PledgeSigned{Units: []meeting.ID{"a", "b"}})
	papertest.WantInOrder(t, paper.KindNamed("programme").Build(h.M)[0], "Lãnh đạo cấp trên")
	papertest.WantInOrder(t, paper.KindNamed("conclusions").Build(h.M)[0],
		"02/07 đơn vị đã ký giao ước thi đua năm 2025.")
	invitation, pledge := paper.KindNamed("invitation").Build(h.M)[0], paper.KindNamed("pledge").Build(h.M)[0]
	papertest.WantInOrder(t, invitation, "Mai Văn Tý, Thứ trưởng;", "đại diện các đơn vị thành viên.")
	for want, got := range map[string]string{
		"Như trên": invitation.Receivers[0],
		"ĐẠI DIỆN CÁC ĐƠN VỊ KÝ GIAO ƯỚC": pledge.SignatureCaption,
		"TRƯỞNG CỤM":    pledge.Signatures[len(pledge.Signatures)-1].Office,
		"Giám đốc Sở A": paper.KindNamed("name-plates").Build(h.M)[0].Body[1].(document.Plate).Below,
	} {
		if !strings.HasPrefix(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestMinutes_CallEachOfSeveralPeopleComrade(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Officers[0].Person.Name, s.Elections[0].Name = "Vũ Văn Bo, Hà Thị Cúc", "Chiến sĩ thi đua"
	}).Now(meeting.HouseStyleSet{Address: meeting.Comrades}).CallRoll()
	h.Now(meeting.Nominated{Election: "flag", ID: "n1", Name: "Lê A"},
		meeting.Nominated{Election: "flag", ID: "n2", Name: "Tạ Văn Quý"},
		meeting.NominationsClosed{Election: "flag"}).EnterBallots(9, "r", "11", "11", "11").Declare(9, 30, "r", "")
	h.WantMinutes("Đồng chí Vũ Văn Bo, đồng chí Hà Thị Cúc", "đồng chí Lê A", "; đồng chí Tạ Văn Quý")
}
