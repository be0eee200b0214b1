package procedure_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/roster"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

const askingTheMinister = "Bỏ phiếu đề nghị Bộ trưởng Bộ Mây tặng Bằng khen cho 01 tập thể"

// electFirst holds the vote on the first award of h, which its first department wins.
func electFirst(h *storytest.Sitting) *meeting.Meeting {
	withTeller(h).Nominate(1).Declare(h.Count(1, 3))
	return h.M
}

func firstText(documents []paper.Document) string { return storytest.PlainText(documents[0]) }

// importOnlyFile opens the preview of the only list that the backend of s has.
func importOnlyFile(s *story.Story) *story.Story {
	return s.GoTo(ui.AttendanceScreen).Press("ctrl+o", "enter")
}

// withScores imports two criteria, a bonus and a penalty for the departments of h.
func withScores(h *storytest.Sitting) *story.Story {
	s := h.Open()
	s.SetRosterFile("diem.xlsx", story.Roster(
		[]string{"Đơn vị", "Tiêu chí 1", "Tiêu chí 2", "Điểm thưởng", "Điểm trừ"},
		[]string{"Vụ Gió", "68", "24", "4", "0"}, []string{"Vụ Mưa", "69", "24", "4", "2"},
		[]string{"Cục Nắng", "67", "23", "3", "1"}, []string{"Cục Sương", "66", "24", "2", "0"}))
	return importOnlyFile(s)
}

func TestNotice_GivesEveryWinnersPost(t *testing.T) {
	t.Parallel()
	s := clusterAt(t, "Bỏ phiếu đề nghị tặng Giấy khen cho 01 cá nhân").Open().Press("f4")
	s.Paste("Kim Thị Phi\tThẩm tra viên\tVụ Mưa\nBùi Văn Trí\tChấp hành viên\tVụ Mưa")
	h := &storytest.Sitting{T: t, M: s.Press("f4").M()}
	withTeller(h).Record(meeting.NominationsClosed{Election: h.Election(1).ID}).Declare(h.Count(1, 3))
	storytest.WantText(t, firstText(paper.KindNamed("conclusions").Build(h.M)), "Kim Thị Phi, Thẩm tra viên")
}

func TestMinutes_NominationsPrecedeWhatFollowedThem(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "cong-doan", "1. Khai mạc", "2. Bầu Ban Chấp hành (01 đồng chí)")
	election := h.Begin(1, 2).Election(1).ID
	third := meeting.NewNominee{ID: "third", Unit: h.M.Units[5].ID}
	h.Record(meeting.Nominated{Election: election, NewNominee: third},
		meeting.NomineeRuled{Election: election, Nominee: third.ID, Standing: meeting.Withdrawn}).Nominate(1)
	h.Record(meeting.ResultStated{
		ID: "list", Question: "Chốt danh sách", Word: meeting.WordCarried,
	}).Elect(1)

	before, _, found := strings.Cut(storytest.TextUnder(h.M, paper.Minutes(h.M), 2), "Chốt danh sách")
	if !found || !strings.Contains(before, "xin rút") {
		t.Errorf("above the motion, the minutes have:\n%s", before)
	}
}

func TestMinutes_CiteListOfMembersByItsTitle(t *testing.T) {
	t.Parallel()
	addPeople := func(s *meeting.Setup) {
		for i := range 17 {
			called := "Lê Thị A" + string(rune('a'+i))
			s.Units = append(s.Units, meeting.NewUnit{ID: story.MemberID(i + 1), Name: called})
		}
	}
	m := storytest.PasteAgendaFor(t, lang.Vietnamese, "dai-hoi-chi-bo", addPeople, "1. Khai mạc").Begin(1).
		Record(meeting.DefaultsMarked{Confirmed: []meeting.Default{meeting.DefaultAttachments}}).M
	storytest.WantText(t, firstText(paper.KindNamed("delegates").Build(m)), "DANH SÁCH ĐẢNG VIÊN CÓ MẶT")
	storytest.WantText(t, storytest.PlainText(paper.Minutes(m)), "Danh sách đảng viên có mặt", "!Danh sách đại biểu")
}

func TestSecretary_KeepsPostOfExaminer(t *testing.T) {
	t.Parallel()
	if !roster.IsOffice("Kiểm tra viên") {
		t.Error("a programme's line for the secretary would lose this post")
	}
}

func TestResolution_PastedSubtitlePrintsOnce(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "cong-doan", "1. Thông qua Nghị quyết Đại hội").Begin(1)
	h.Record(meeting.ResultStated{
		ID: "r", Question: "Thông qua Nghị quyết Đại hội", Word: meeting.WordCarried,
	}, meeting.Closed{Draft: true})

	for second, want := range map[string]string{
		"Đại hội Công đoàn Trường Mây khóa II":         "!" + h.M.Info.Title,
		"Đại hội Công đoàn lần thứ hai, nhiệm kỳ mới":  "!" + h.M.Info.Title,
		"Đại hội Công đoàn, sau khi nghe báo cáo 2026": h.M.Info.Title,
		"Sau khi nghe báo cáo, Đại hội":                h.M.Info.Title,
	} {
		s := inVietnamese(h.Open())
		s.Backend.ExtraDocuments = []string{"resolution"}
		inVietnamese(s).Press("f7", "nghi quyet", "enter")
		s.Paste("NGHỊ QUYẾT\n" + second + "\nQUYẾT NGHỊ:\n1. Mỗi năm có hai sáng kiến.")
		storytest.WantText(t, firstText(paper.KindNamed("resolution").Build(s.M())), second, "hai sáng kiến", want)
	}
}
