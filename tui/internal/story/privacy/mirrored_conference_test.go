package privacy_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestEditor_BlindTypingAfterRestartJoinsNoSentence(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, append(storytest.ReportByHead(), storytest.ConciseStyle)).
		Show(ui.AgendaScreen).Press("space", "Đã nghe báo cáo.", "esc")
	s.Restart()
	s.Show(ui.AgendaScreen).Press("space", "Kết quả:", "esc")
	s.Assert(strings.HasSuffix(s.ItemText(1), "báo cáo.\nKết quả:"), "the report reads %q", s.ItemText(1))
}

func TestTellers_FormReopensAfterEveryName(t *testing.T) {
	t.Parallel()
	for _, finish := range []string{"f4", "esc"} {
		s := story.OpenMirrored(t, storytest.AtItemOfType(meeting.Tellers, "Bầu Tổ kiểm phiếu")).Press("f4", "f4")
		for i, save := range [][]string{{"f4"}, {"enter", "enter"}, {"ctrl+s"}, {"f4"}} {
			s.Press([]string{"Bùi Mẫu", "Đỗ Thử", "Ngô Giả", "Lý Ví"}[i]).Press(save...)
			tellers := s.M().With(meeting.HeadTeller, meeting.Teller)
			s.Assert(len(tellers) == i+1, "after %v, the tellers are %v", save, tellers)
			s.WantStrip("Họ tên")
		}
		s.WantStrip("Không còn ai, làm tiếp")
		s.WantNoEvents(func() { s.Press(finish).WantStrip("Biểu quyết") })
	}
}

func TestDirections_StripSaysHowToTypeThem(t *testing.T) {
	t.Parallel()
	bodies := append(storytest.AtItemOfType(meeting.Directing, "Phát biểu chỉ đạo"), meeting.GuestAdded{
		Guest: meeting.Guest{ID: "g9", Person: meeting.Person{Name: "Đặng Văn Mẫu", Office: "Thứ trưởng Bộ Tư pháp"}},
	})
	bodies = story.WithSetup(bodies, func(s *meeting.Setup) { s.Items[1].Who = "Đặng Văn Mẫu" })
	s := story.OpenMirrored(t, bodies).Press("f4", "f4", "enter")
	s.Press("end").WantStrip("Cứ gõ: mỗi đoạn là một ý kiến")
	s.Press("Đổi mới thi đua", "enter", "Nhân rộng điển hình", "esc").WantNot("mới thi đua", "điển hình")
	s.Assert(len(s.M().Directives) == 2 && s.M().Speaking() != nil, "the actions are %v", s.M().Directives)
}

func TestRefusedMarks_AreCorrectedWithBackspace(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Counting(5, 5, 5)).Show(ui.VoteScreen).Press("enter")
	s.Press("127", "enter", "backspace", "4", "enter")
	papers := s.M().Round("r1").Papers
	s.Assert(len(papers) == 1 && slices.Equal(papers[0].Marks, story.Marks("aadad")), "the papers are %v", papers)
}

func TestConfirmation_FooterNamesYesKeyAfterStrayKey(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Counting(2, 2, 2, "a-", "a-")).Show(ui.VoteScreen)
	s.Press("enter", "1", "enter", "enter") // one ballot paper too many
	s.Assert(strings.Contains(s.KeyHints(), "Ctrl+Y"), "the keys are %q", s.KeyHints())
}

func TestNominations_ItemOpensOnAwardThatTakesNominees(t *testing.T) {
	t.Parallel()
	for _, begin := range [][]string{
		{"f4", "f4"},
		{story.Show(ui.AgendaScreen), "down", "enter", story.Show(ui.NominationsScreen)},
	} {
		s := story.OpenMirrored(t, storytest.AtItemOfType(meeting.Nomination, "Đề cử")).Show(ui.NominationsScreen).
			Press("right")
		s.Press(begin...).Press("thanh tra", "enter", "enter")
		s.Assert(len(storytest.NomineeIDs(s)) == 1, "after %v, the nominees are %v", begin, storytest.NomineeIDs(s))
	}
}

func TestConciseMinutes_UncountedMotionClaimsNoFigures(t *testing.T) {
	t.Parallel()
	for sign, want := range map[string]string{
		"+": "Hội nghị thông qua: Bầu Tổ kiểm phiếu.",
		"-": "Hội nghị không thông qua: Bầu Tổ kiểm phiếu.",
	} {
		s := story.Open(t, append(story.Begun(5, 5), storytest.ConciseStyle))
		s.Press("f5", "Bầu Tổ kiểm phiếu", "ctrl+s").CountHands(sign)
		s.WantMinutes(want)
	}
}

func TestClosingItem_OffersDraftMinutesBeforeTheirAdoption(t *testing.T) {
	t.Parallel()
	bodies := storytest.AtItemOfType(meeting.Closing, "Thông qua biên bản; bế mạc")
	s := story.OpenMirrored(t, bodies).Press("f4")
	s.WantText(text.DueReadMinutes)
	s.WantNoEvents(func() { s.Press("f4").WantRoomOnTop("text", "Dự thảo biên bản") })
	s.Press("pgdown").Want("Trang 2/", "PgDn", "F4  Biểu quyết")

	story.Open(t, storytest.AtItemOfType(meeting.Closing, "Thông qua nghị quyết; bế mạc")).Press("f4").
		Want("F4  Biểu quyết")
}

func TestClosingItem_GoesToAdoptionWithoutAudience(t *testing.T) {
	t.Parallel()
	story.Open(t, storytest.AtItemOfType(meeting.Closing, "Thông qua biên bản; bế mạc")).Press("f4").
		Want("F4  Biểu quyết")
}

func TestConciseMinutes_GoToGuestWhoGaveDirections(t *testing.T) {
	t.Parallel()
	guest := meeting.Person{Honorific: "đồng chí", Name: "Đặng Văn Mẫu", Office: "Thứ trưởng"}
	bodies := append(story.Begun(5, 5), storytest.ConciseStyle,
		meeting.GuestAdded{Guest: meeting.Guest{ID: "g9", Person: guest}},
		meeting.DirectiveGiven{NewDirective: meeting.NewDirective{ID: "d1", By: guest.Name, Text: "Đổi mới thi đua"}})
	want := append([]string{"Đồng chí Đặng Văn Mẫu, Thứ trưởng (để báo cáo)"}, meeting.DefaultRecipients()...)
	if got := paper.Minutes(story.Open(t, bodies).M()).Receivers; !slices.Equal(got, want) {
		t.Errorf("the default list became %q, want %q", got, want)
	}

	own := []string{"Như thành phần dự", "Lưu: hồ sơ Cụm"}
	bodies = story.WithSetup(bodies, func(s *meeting.Setup) { s.Info.Receiver = own })
	if got := paper.Minutes(story.Open(t, bodies).M()).Receivers; !slices.Equal(got, own) {
		t.Errorf("the secretary's list became %q", got)
	}
}

func TestCount_CommaSeparatesNumbers(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Counting(13, 13, 12)).Show(ui.VoteScreen).Press("enter", "1,2", "enter")
	papers := s.M().Round("r1").Papers
	want := story.Marks("aadddddddddd")
	s.Assert(len(papers) == 1 && slices.Equal(papers[0].Marks, want), "the papers are %v", papers)
}
