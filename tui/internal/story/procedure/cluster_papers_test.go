package procedure_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/roster"
	"thuky/meeting/slice"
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

func TestAward_EveryPaperNamesItsGrantor(t *testing.T) {
	t.Parallel()
	m := electFirst(clusterAt(t, askingTheMinister))
	storytest.WantText(t, firstText(paper.Proposal(m)), "1. Đề nghị Bộ trưởng Bộ Mây tặng Bằng khen đối với 01")
	storytest.WantText(t, firstText(paper.AwardList(m)), "Bằng khen (đề nghị Bộ trưởng Bộ Mây tặng)")
	storytest.WantText(t, firstText(paper.Counts(m)), "Bộ trưởng Bộ Mây tặng Bằng khen")
	storytest.WantText(t, storytest.TextUnder(m, paper.Minutes(m), 2), "Bộ trưởng Bộ Mây tặng Bằng khen")
}

func TestAward_TakesNoOtherAwardsGrantor(t *testing.T) {
	t.Parallel()
	for heading, want := range map[string]string{
		"Bình xét danh hiệu Tập thể lao động tiên tiến; " +
			"đề nghị UBND tỉnh tặng danh hiệu Tập thể lao động xuất sắc": "|đề nghị UBND tỉnh tặng danh hiệu",
		"Bình xét Cờ thi đua của Cụm; đề nghị Bộ trưởng tặng Cờ thi đua của Bộ":       "|",
		"Bình xét đề nghị UBND tỉnh tặng Cờ thi đua, Giấy khen của Cụm trưởng":        "đề nghị UBND tỉnh tặng|",
		"Bình xét đề nghị Cờ thi đua và tặng Giấy khen":                               "|",
		"Bỏ phiếu đề nghị Bộ trưởng tặng 02 Bằng khen, Giám đốc Sở tặng 03 Giấy khen": "đề nghị Bộ trưởng tặng|",
	} {
		verbs := slice.Map(clusterAt(t, heading).M.Titles, (*meeting.Title).VerbForAwardResult)
		if got := strings.Join(verbs, "|"); got != want {
			t.Errorf("%q gives the verbs %q, want %q", heading, got, want)
		}
	}
}

func TestProposal_NamesAddresseeOnce(t *testing.T) {
	t.Parallel()
	h := clusterAt(t, askingTheMinister)
	info := h.M.Info
	info.Addressee = "Bộ trưởng Bộ Mây"
	m := electFirst(h.Record(meeting.InfoChanged{Info: info}))
	storytest.WantText(t, firstText(paper.Proposal(m)), "1. Tặng Bằng khen cho 01", "!Bộ Mây tặng")
}

func TestAward_GrantorFollowsHeadingAndName(t *testing.T) {
	t.Parallel()
	h := clusterAt(t, askingTheMinister)
	verb := func(s *story.Story) string { return s.M().Titles[0].VerbForAwardResult() }

	s := h.Open().GoTo(ui.AgendaScreen).SelectItem(1)
	s.Press("ctrl+e", "ctrl+a", strings.Replace(askingTheMinister, "Bộ trưởng Bộ Mây", "Chủ tịch tỉnh", 1), "f4")
	s.Assert(verb(s) == "đề nghị Chủ tịch tỉnh tặng", "the verb is %q", verb(s))
	s.Assert(verb(s.Press("ctrl+z")) == "đề nghị Bộ trưởng Bộ Mây tặng", "after the undo, the verb is %q", verb(s))

	s.Find("sua danh hieu")
	s.Press("ctrl+a", "Bằng khen của Bộ trưởng Bộ Mây", "f4")
	s.Assert(verb(s) == "", "the grantor is named twice, by %q", verb(s))
}

func TestAward_OfStateKeepsItsRoute(t *testing.T) {
	t.Parallel()
	m := electFirst(clusterAt(t, "Bỏ phiếu đề nghị Chính phủ tặng Cờ thi đua của Chính phủ cho 01 tập thể"))
	storytest.WantText(t, firstText(paper.Proposal(m)), "Thủ tướng")
}

func TestAward_ByMotionHasItsOwnSentenceAndRow(t *testing.T) {
	t.Parallel()
	for motion, row := range map[string]string{
		"Đề nghị tặng Bằng khen cho ông Út":         "ông Út (03/04 đơn vị tán thành, 01 không tán thành)",
		"Đề nghị khen:\n- Ông Út\n- Bà Hà Thị Bích": "01 không tán thành) Đề nghị khen:",
	} {
		h := clusterAt(t, "Bình xét 01 Cờ thi đua")
		electFirst(h)
		s := h.Open().Press("f5", "ctrl+a")
		s.Paste(motion)
		storytest.FocusField(s, "Result")
		m := s.Press("3 1", "f4").Declare().M()
		m = (&storytest.Sitting{T: t, M: m}).Record(meeting.AwardMotionMarked{Round: m.Rounds[1].ID}).M

		storytest.WantText(t, firstText(paper.Proposal(m)), "thông qua nội dung sau (03/04 đơn vị", "!2. Đề nghị")
		storytest.WantText(t, storytest.MarkdownText(t, paper.AwardList(m)[0]), row)
	}
}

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

func TestScores_AreOneTableWhichProposalEncloses(t *testing.T) {
	t.Parallel()
	m := withScores(clusterAt(t, "Thống nhất điểm thi đua, bình xét 01 Cờ thi đua")).Press("f4").M()
	scores := storytest.MarkdownText(t, paper.Scores(m)[0])
	storytest.WantText(t, scores, "| Vụ Gió | 68 | 24 | 4 | 0 | 96 | 1 |", "!(thưởng", "!(trừ")
	if strings.Count(scores, "Vụ Gió") != 1 {
		t.Errorf("a department is in several tables:\n%s", scores)
	}

	m = electFirst(&storytest.Sitting{T: t, M: m})
	storytest.WantText(t, firstText(paper.Proposal(m)), "Bảng điểm thi đua")
}

func TestScores_MenuFindsTheirCorrection(t *testing.T) {
	t.Parallel()
	s := inVietnamese(withScores(clusterAt(t, "Thống nhất điểm thi đua")).Press("f4"))
	first := s.Press("f2", "sua diem").Listed()[0]
	s.Assert(strings.HasPrefix(first, "Nhập điểm"), "the first command is %q", first)
}

func TestImport_SmallWindowShowsSeveralRows(t *testing.T) {
	t.Parallel()
	s := withScores(clusterAt(t, "Thống nhất điểm thi đua"))
	s.Resize(68, 18)
	s.Want("Vụ Gió", "Vụ Mưa", "Cục Nắng")
}

func TestImport_GuestsOfficeIsNoMember(t *testing.T) {
	t.Parallel()
	const list = "Họ và tên\tChức vụ\tĐơn vị\tGhi chú\nHà Văn Ổi\tViện trưởng\tViện Gió\t\n" +
		"Lê Thị Na\tViện trưởng\tViện Mưa\t\nCao Văn Mít\tPhó Viện trưởng\tViện tỉnh\tKhách mời"
	s := story.Open(t, story.Created(0))
	s.SetRosterFile("ds.xlsx", story.Roster(slice.Map(strings.Split(list, "\n"), func(row string) []string {
		return strings.Split(row, "\t")
	})...))
	guests := len(s.M().Guests)
	for range 2 {
		importOnlyFile(s)
		m := s.Press("f4", "esc").M()
		s.Assert(len(m.Units) == 2 && len(m.Guests) == guests+1, "there are %d members and %v", len(m.Units), m.Guests)
	}
}

func TestNominees_PastedHeadingsAreDropped(t *testing.T) {
	t.Parallel()
	h := clusterAt(t, "Bỏ phiếu đề nghị tặng Giấy khen cho 02 tập thể, cá nhân")
	for list, want := range map[string]int{
		"STT\tHọ và tên\tChức vụ\tThành tích nổi bật\n1\tKim Thị Phi\tKế toán\t\n2\tBùi Văn Trí\tThủ quỹ\t": 2,
		"DANH SÁCH ĐỀ NGHỊ\nSTT\tĐơn vị\n1\tVụ Gió\n2\tCục Nắng":                                            2,
		"STT\tTên tập thể\n1\tVụ Gió\nSTT\tHọ và tên\n1\tKim Thị Phi":                                       2,
		"Vụ Gió\nHọ và tên\tChức vụ\nKim Thị Phi\tKế toán":                                                  2,
		"H Bia Niê\tGiáo viên\tTổ 1\nY Moan\tGiáo viên\tTổ chuyên môn":                                      2,
		"1. Lê Thị An\nVỤ GIÓ\nTT\tTên tập thể\tThành tích\n1\tCục Nắng\t":                                  3,
		"Đại diện Sở Mây\tKhách mời\nChi đoàn\tThành viên":                                                  2,
		"Tổ chuyên môn\nVăn phòng\nĐơn vị 1":                                                                3,
	} {
		s := h.Open().Press("f4")
		s.Paste(list)
		got := len(s.Press("f4").M().Titles[0].Nominees)
		s.Assert(got == want, "%q gives %d nominees", list, got)
	}
}

func TestNotice_GivesEveryWinnersPost(t *testing.T) {
	t.Parallel()
	s := clusterAt(t, "Bỏ phiếu đề nghị tặng Giấy khen cho 01 cá nhân").Open().Press("f4")
	s.Paste("Kim Thị Phi\tThẩm tra viên\tVụ Mưa\nBùi Văn Trí\tChấp hành viên\tVụ Mưa")
	h := &storytest.Sitting{T: t, M: s.Press("f4").M()}
	withTeller(h).Record(meeting.NominationsClosed{Title: h.Election(1).ID}).Declare(h.Count(1, 3))
	storytest.WantText(t, firstText(paper.Conclusions(h.M)), "Kim Thị Phi, Thẩm tra viên")
}

func TestSpeaker_AmbiguousSearchWaits(t *testing.T) {
	t.Parallel()
	s := atDirections(t, "").Press("f4", "van", "enter", "Ưu tiên việc tồn đọng.", "enter")
	s.Want("“van”")
	s.Assert(s.ItemText(0) == "Ưu tiên việc tồn đọng.", "the minutes have %q", s.ItemText(0))

	s.Press("f4", "ctrl+u", "khach", "enter", "f4", "down", "down", "enter")
	wantAssigners(s, "Mai Văn Khách")
}

func TestMinutes_NominationsPrecedeWhatFollowedThem(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "cong-doan", "1. Khai mạc", "2. Bầu Ban Chấp hành (01 đồng chí)")
	title := h.Begin(1, 2).Election(1).ID
	third := meeting.NewNominee{ID: "third", Unit: h.M.Units[5].ID}
	h.Record(meeting.Nominated{Title: title, NewNominee: third},
		meeting.NomineeRuled{Title: title, Nominee: third.ID, Standing: meeting.Withdrawn}).Nominate(1)
	h.Record(meeting.ResultStated{
		ID: "list", Question: "Chốt danh sách", Statement: meeting.Statement{Word: meeting.WordCarried},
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
	storytest.WantText(t, firstText(paper.Delegates(m)), "DANH SÁCH ĐẢNG VIÊN CÓ MẶT")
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
		ID: "r", Question: "Thông qua Nghị quyết Đại hội", Statement: meeting.Statement{Word: meeting.WordCarried},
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
		storytest.WantText(t, firstText(paper.Resolution(s.M())), second, "hai sáng kiến", want)
	}
}
