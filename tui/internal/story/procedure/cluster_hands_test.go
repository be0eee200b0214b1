package procedure_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// clusterAt returns a conference of four departments, whose second item has the given heading and is running.
func clusterAt(t *testing.T, heading string) *storytest.Sitting {
	t.Helper()
	addPeople := func(s *meeting.Setup) {
		s.Info.Head, s.Info.Deputy = "Cụm trưởng", "Cụm phó"
		for i, name := range []string{"Vụ Gió", "Vụ Mưa", "Cục Nắng", "Cục Sương"} {
			s.Units = append(s.Units, meeting.NewUnit{ID: story.MemberID(i + 1), Name: name})
		}
	}
	agenda := []string{"1. Khai mạc", "2. " + heading, "3. Việc khác"}
	return storytest.PasteAgendaFor(t, lang.Vietnamese, "year-end", addPeople, agenda...).Begin(1, 2)
}

// withTeller returns h with a head teller.
func withTeller(h *storytest.Sitting) *storytest.Sitting {
	teller := meeting.Officer{ID: "teller", Role: meeting.HeadTeller, Person: meeting.Person{Name: "Hồ Thị Én"}}
	return h.Record(meeting.OfficerAdded{Officer: teller})
}

// inVietnamese restarts the program of s, as after a power cut, with Vietnamese screens.
func inVietnamese(s *story.Story) *story.Story {
	s.Restart(func(o *tui.Options) { o.Lang = lang.Vietnamese })
	return s
}

// atHandsForHeads returns a story in the form for next year's heads, at the field for their result.
func atHandsForHeads(t *testing.T) *story.Story {
	t.Helper()
	s := inVietnamese(clusterAt(t, "Bầu Cụm trưởng, Cụm phó năm sau").Open()).Press("f4", "Vụ Mưa", "enter", "Cục Nắng")
	storytest.FocusField(s, "Kết quả")
	return s
}

// wantHeads fails the test unless the minutes and the notice each name the heads once, in the given words.
func wantHeads(s *story.Story, words string) {
	s.T.Helper()
	for _, d := range append(paper.KindNamed("conclusions").Build(s.M()), paper.Minutes(s.M())) {
		printed := storytest.PlainText(d)
		isOneDecision := strings.Count(printed, "làm Cụm trưởng") == 1 && strings.Count(printed, "vị tán thành") <= 1
		s.Assert(isOneDecision && strings.Contains(printed, words), "want %q in\n%s", words, printed)
	}
}

func TestHeads_NamesAndHandsAreOneDecision(t *testing.T) {
	t.Parallel()
	s := atHandsForHeads(t).Press("1 3", "f4")
	s.WantWrapped("không đủ để thông qua")

	s.Press("ctrl+u", "3 1", "f4").Want("3/4 đơn vị đồng ý")
	wantHeads(s.Press("enter"), "Cục Nắng làm Cụm phó năm 2021 (03/04 đơn vị tán thành, 01 không tán thành).")
	s.Assert(len(s.M().Rounds) == 0, "the hands are a separate vote")
	s.Assert(s.Press("ctrl+z").M().Heads == nil, "the undo leaves the heads")
}

func TestHeads_ReopenedFormKeepsReplacesOrClearsHands(t *testing.T) {
	t.Parallel()
	s := atHandsForHeads(t).Press("3 1", "f4", "enter")
	wantHeads(s.Choose(text.HeadsAnnounce).Press("Cục Sương", "f4", "enter"), "Cục Sương làm Cụm trưởng")
	wantHeads(s, "(03/04 đơn vị")

	for _, step := range [][2]string{{"4", "năm 2021 (04/04 đơn vị tán thành)."}, {"", "Cụm phó năm 2021."}} {
		storytest.FocusField(s.Choose(text.HeadsAnnounce), "Kết quả")
		s.Press("ctrl+u").Type(step[0])
		wantHeads(s.Press("f4", "enter"), step[1])
	}
}

func TestHeads_HandsSurviveKillAndAreCorrectedAfterClose(t *testing.T) {
	t.Parallel()
	s := inVietnamese(atHandsForHeads(t).Press("3 1")).Press("f4", "enter")
	wantHeads(s, "(03/04 đơn vị")

	s.Press("f8", "enter")
	s.Assert(s.M().Finishing(), "the meeting is still open")
	storytest.FocusField(s.Press("esc").Choose(text.HeadsAnnounce), "Kết quả")
	s.Press("ctrl+u", "4", "f4").Want("Cụm trưởng · 4/4", "Số liệu thay đổi")
	for range 3 {
		if s.M().Heads.Hands.For != 4 {
			s.Press("enter")
		}
	}
	wantHeads(s, "(04/04 đơn vị tán thành)")
}

func TestHeads_CorrectionPreviewsEveryChangeOfResult(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ field, typed, want string }{
		{"Kết quả", "3 0", "Số liệu thay đổi"},
		{"Kết quả", "", "Số liệu thay đổi"},
		{"Cụm trưởng", "Vụ Gió", "Sau: Vụ Gió, Cục Nắng"},
	} {
		s := atHandsForHeads(t).Press("3 1", "f4", "enter", "f8", "enter", "esc").Choose(text.HeadsAnnounce)
		storytest.FocusField(s, c.field)
		s.Press("ctrl+u").Type(c.typed)
		storytest.WantText(t, s.Press("f4").Screen(), c.want, "!Không kết quả nào")
	}
}

func TestHeads_PreparedNamesOfferTheirHands(t *testing.T) {
	t.Parallel()
	heads := &meeting.Heads{Year: 2021, Head: meeting.Person{Name: "Vụ Mưa"}, Agreed: true}
	h := clusterAt(t, "Bầu Cụm trưởng").Record(meeting.CeremonyPrepared{Heads: heads})
	s := inVietnamese(h.Open()).Press("f4", "so tay", "enter")
	storytest.FocusField(s, "Kết quả")
	wantHeads(s.Press("3 1", "f4", "enter"), "Vụ Mưa làm Cụm trưởng năm 2021 (03/04 đơn vị")
}

func TestHeads_VotersComeFromAttendance(t *testing.T) {
	t.Parallel()
	h := clusterAt(t, "Bầu Cụm trưởng")
	h.Record(meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(4)}, Status: meeting.Left})
	heads := meeting.Heads{
		ID: "heads", Year: 2021, Head: meeting.Person{Name: "Vụ Mưa"}, Agreed: true,
		Hands: &meeting.HeadsHands{Voters: 4, For: 4},
	}
	_, _, err := h.M.ValidateAll([]meeting.Body{meeting.HeadsAnnounced{Heads: heads}}, h.M.Head().At,
		meeting.SecretarySeat)
	if err == nil {
		t.Error("three members raised four hands")
	}

	heads.Hands.For = 3
	storytest.WantText(t, storytest.PlainText(paper.Minutes(h.Record(meeting.HeadsAnnounced{Heads: heads}).M)), "03/03")
}

func TestNominees_DelRemovesTypedOutsider(t *testing.T) {
	t.Parallel()
	s := clusterAt(t, "Bỏ phiếu đề nghị tặng Giấy khen cho 02 cá nhân").Open().Press("f4")
	s.Press("Kim Thị Phi", "enter", "Bùi Văn Trí", "enter", "kim thi phi", "delete")
	left := meeting.Names(s.M().Candidates(s.M().Elections[0]))
	s.Assert(len(left) == 1 && left[0] == "Bùi Văn Trí", "the nominees are %q", left)
}

func TestNominees_EverybodyButOneMinutesNoWithdrawal(t *testing.T) {
	t.Parallel()
	s := inVietnamese(clusterAt(t, "Bình xét danh hiệu Tập thể lao động tiên tiến").Open()).Press("f4")
	s.Want("Ctrl+A đề cử tất cả")
	s.Press("ctrl+a", "cuc").WantNoEvents(func() { s.Press("delete") }) // it fits two
	s.Press("ctrl+u", "suong").Want("Del xóa tên")

	nominees := func() int { return len(s.M().Elections[0].Nominees) }
	s.Press("delete")
	s.Assert(nominees() == 3, "there are %d nominees", nominees())
	storytest.WantNotInMinutes(s, "xin rút")
	inVietnamese(s).Press("esc", "ctrl+z")
	s.Assert(nominees() == 4, "the undo leaves %d", nominees())
}

func TestNominees_ShortcutNominatesNoUnitAsIndividual(t *testing.T) {
	t.Parallel()
	for _, heading := range []string{"Bình xét 02 Chiến sĩ thi đua ngành", "Bỏ phiếu tặng Giấy khen cho 02 cá nhân"} {
		s := clusterAt(t, heading).Open().Press("f4")
		s.Want("Nominate: ")
		s.WantNoEvents(func() { s.Press("ctrl+a") })
	}
}

func TestStartForm_ChangesMajorityAndKeepsAnswers(t *testing.T) {
	t.Parallel()
	s := inVietnamese(withTeller(clusterAt(t, "Bình xét 01 Cờ thi đua")).Nominate(1).Open()).Press("f4")
	storytest.Choose(s, "Hình thức", "giơ tay")
	s.Press("ctrl+e", "f3").Want("Cần đạt")
	s.Press("esc").Want("Hình thức")

	s.Press("ctrl+e", "ctrl+u", "2/3", "f4").Want("Hình thức", "2/3")
	r := s.Press("f4").M().Rounds[0]
	s.Assert(r.Method == meeting.ShowOfHands && r.Rule.Threshold.Den == 3, "the vote is by %s: %+v", r.Method, r.Rule)
	s.Assert(s.M().Elections[0].Rule.Source == "", "the rule still cites its source")
}

func TestStartForm_ClosesAfterVisitToMajority(t *testing.T) {
	t.Parallel()
	for _, wayBack := range [][]string{{"esc"}, {"f4"}, {"ctrl+u", "2/3", "f4"}} {
		s := clusterAt(t, "Biểu quyết giơ tay đề nghị tặng 01 Giấy khen").Nominate(1).Open()
		s.Press("f4", "ctrl+e").Press(wayBack...).Press("f4", "3", "enter", "1", "f4").Declare()
		s.Assert(s.M().Rounds[0].State == meeting.Declared, "after %q, the count was not entered", wayBack)
		s.Assert(s.App.Controls().Dialog() == nil, "after %q, a form stays open", wayBack)
	}
}

func TestNextHeads_AreProposedAsAgreedIfIntroduced(t *testing.T) {
	t.Parallel()
	for item, isAgreed := range map[string]bool{
		"Giới thiệu Cụm trưởng, Cụm phó":             true,
		"Đề cử Cụm trưởng":                           true,
		"Giới thiệu Cụm trưởng theo Quyết định số 9": false,
		"Công bố Cụm trưởng":                         false,
	} {
		s := storytest.PasteAgenda(t, lang.Vietnamese, "year-end", "1. Khai mạc", "2. "+item, "3. Bế mạc").
			Begin(1, 2).Open()
		s.Press("f4", "Lê Văn Ổi", "f4")
		if _, asks := s.App.Controls().Dialog().(*dialog.Confirm); asks {
			s.Declare()
		}

		s.WantMinutes("Lê Văn Ổi làm")
		s.Assert(strings.Contains(s.MinutesText(), "thống nhất") == isAgreed, "%s: %s", item, s.MinutesText())
	}
}
