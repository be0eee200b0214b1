package typing_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// untidyConference returns a conference with concise minutes, in which a speech
// and two directions lack capitals or full stops. Its report is running.
func untidyConference() []meeting.Body {
	direction := func(id meeting.ID, words string) meeting.Body {
		return meeting.ActionGiven{ID: id, By: "Lãnh đạo Bộ", Text: words}
	}
	return append(storytest.AtReport(), meeting.MinutesStyleSet{Style: meeting.ConciseMinutes},
		meeting.ItemBegun{Item: story.ItemID(3)},
		meeting.SpeechQueued{ID: "s1", Speaker: "Bà Mai"},
		meeting.SpeechBegun{Speech: "s1"},
		meeting.SpeechNoted{Speech: "s1", Note: "đề nghị bình xét cùng đợt cuối năm", Markup: true},
		meeting.SpeechEnded{Speech: "s1"},
		meeting.ItemBegun{Item: story.ItemID(5)},
		direction("d1", "Tiếp tục nâng cao nhận thức về thi đua"), direction("d2", "đổi mới nội dung thi đua"),
		meeting.ItemBegun{Item: story.ItemID(2)})
}

// minutesWords returns the lines of the recorded minutes, without pressing a key.
func minutesWords(s *story.Story) string {
	var lines []string
	for _, section := range paper.MinutesSections(s.M()) {
		for _, e := range section.Entries {
			if len(e.Lines) == 0 {
				e.Lines = e.GeneratedLines
			}
			lines = append(lines, e.Lines...)
		}
	}
	return strings.Join(lines, "\n")
}

// wantWords fails the test unless minutesWords contains every text.
func wantWords(s *story.Story, texts ...string) {
	s.T.Helper()
	for _, want := range texts {
		s.Assert(strings.Contains(minutesWords(s), want), "no %q in:\n%s", want, minutesWords(s))
	}
}

// typeUntidyReport types a report in which the editor offers a bullet for a
// line that is meant as a heading.
func typeUntidyReport(s *story.Story) {
	s.Show(ui.AgendaScreen).Press("space")
	for _, line := range []string{
		"Kết quả đạt được:", "- Hoàn thành 100% nhiệm vụ trọng tâm", "có 24 sáng kiến", "Tồn tại:",
	} {
		s.Type(line)
		s.Press("enter")
	}
	s.Type("Phong trào chưa đồng đều giữa các đơn vị")
}

func TestTidy_ShowsChangesAndUndoesThemAtOnce(t *testing.T) {
	t.Parallel()
	for name, leave := range map[string][]string{
		"editing": {"right"}, "agenda": {"esc"},
		"elsewhere": {"esc", story.Show(ui.AttendanceScreen)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := story.Open(t, untidyConference())
			typeUntidyReport(s)
			s.Press(leave...).Press("f2", "soat chu hoa", "enter")
			before := minutesWords(s)
			s.Want("Có 6 dòng", "Trước: - có 24 sáng kiến", "Sau: - Có 24 sáng kiến.")
			s.WantNoEvents(func() { s.Press("esc") })

			s.Press("f2", "soat chu hoa", "enter", "enter")
			wantWords(s, "Có 24 sáng kiến.", "giữa các đơn vị.", "phát biểu: Đề nghị bình xét cùng đợt cuối năm.",
				"nhận thức về thi đua.", "Đổi mới nội dung thi đua.")
			wantWords(s, "\n- Tồn tại:")
			s.Press("f2", "soat chu hoa", "enter").Want("Soát xưng hô", "Có 1 dòng")
			s.Press("enter")
			s.Assert(strings.Contains(s.ItemText(1), "\nTồn tại:\n- Phong"), "no lead-in in %q", s.ItemText(1))
			entries := paper.MinutesSections(s.M())
			left := minutes.ProposeTidying(s.M(), entries)
			s.Assert(left == nil, "this is left to tidy: %q", left)
			s.Assert(minutes.EntriesWithWarnings(entries) == nil, "tidying caused a warning")

			s.Press("ctrl+z", "ctrl+z", "esc")
			s.Assert(minutesWords(s) == before, "after undo:\n%s\nwant:\n%s", minutesWords(s), before)
		})
	}
}

func TestTidy_EndsShortSentencesThatStayTicked(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "Place: Mill Loft", "# Roof", "Two slates are loose", "Total 340", "# Garden", "Noted")
	s.Press("f8", "enter")
	for range 4 {
		if !strings.Contains(s.Footer(), "Tidy") {
			s.Press("f4").Skip()
		}
	}

	s.Press("f4").Want("[✓] Before: Total 340", "After: Total 340.")
	s.WantNot("Mill Loft.")
	s.Press("end", "up", "space", "enter")
	s.Want("Two slates are loose.", "Noted.")
	s.WantNot("Total 340.")
	s.Assert(!strings.Contains(s.Footer(), "Tidy"), "F4 offers the unticked line again")
	s.Choose(text.TidyName).Want("[ ] Before: Total 340")
}

func TestTidy_IsMentionedOnlyIfNeeded(t *testing.T) {
	t.Parallel()
	s := story.Open(t, untidyConference())
	s.Press("f8").WantNot("soát") // the room may read this question
	s.Press("enter", "f8").Want("có thể nhấn F7 để soát chữ hoa", "(3")
	s.Press("esc", "f7", "soat chu hoa", "enter", "enter")
	wantWords(s, "Đổi mới nội dung thi đua.")
	s.Press("f7").WantNot("Soát chữ hoa")
	s.Press("esc", "f8").WantNot("soát chữ hoa")
	s.Press("esc", "f2", "soat chu hoa", "enter")
	s.WantText(text.TidyNothing)
}

func TestTidy_ReachesVietnameseListInLowerCase(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(storytest.AtReport(), storytest.ConciseStyle)).Show(ui.AgendaScreen).Press("space")
	s.Press("Tồn tại:", "enter", "- phong trào chưa đều", "enter", "thiếu điển hình", "esc")
	s.Press("f2", "soat chu hoa", "enter", "enter")
	wantWords(s, "- Phong trào chưa đều.\n- Thiếu điển hình.")
}

func TestTidy_MirroredShowsMarkerButNoWords(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, untidyConference())
	typeUntidyReport(s)
	s.WantStrip("› - ••")
	s.Press("enter", "enter")
	s.Type("A. Bình")
	s.Assert(!strings.Contains(s.Strip(), "› -") && !strings.Contains(s.Strip(), "A."), "a marker in %s", s.Strip())
	s.Press("f2", "soat chu hoa", "enter")
	s.WantNot("sáng kiến")
	s.Press("f9", "right").Want("Sau: - Có 24 sáng kiến.")
}

func TestPresenter_PrintsWithoutBeingAskedFor(t *testing.T) {
	t.Parallel()
	bodies := story.WithSetup(storytest.ReportByHead(),
		func(s *meeting.Setup) { s.Items[1].Who = "Ông Nguyễn Văn Giáp" })
	s := story.OpenMirrored(t, append(bodies, storytest.ConciseStyle))
	s.Show(ui.AgendaScreen).Press("space", "Kết quả tốt.", "f4")
	s.Assert(s.M().RunningItem().ID == story.ItemID(3), "F4 did not move on")
	printed := storytest.PrintedMinutes(s)
	s.Assert(strings.Contains(printed, "Phụ trách nội dung: Ông Nguyễn Văn Giáp."), "the minutes read %s", printed)
}

func TestTidy_PrintedMinutesDifferOnlyInCapitalsAndFullStops(t *testing.T) {
	t.Parallel()
	for _, style := range [][]meeting.Body{nil, {storytest.ConciseStyle}} {
		bodies := append(storytest.AtReport(), style...)
		for id, words := range []string{"mua máy in;", "sửa kho ; thay khóa;", "Gửi báo cáo"} {
			action := meeting.NewAction{ID: meeting.ID(fmt.Sprint("d", id)), Text: words}
			bodies = append(bodies, meeting.ActionGiven{NewAction: action})
		}
		s := story.Open(t, bodies)
		typeUntidyReport(s)
		before := storytest.PrintedMinutes(s.Press("esc"))
		after := storytest.PrintedMinutes(s.Press("f2", "soat chu hoa", "enter", "enter"))
		sameWords := strings.EqualFold(strings.ReplaceAll(before, ".", ""), strings.ReplaceAll(after, ".", ""))
		s.Assert(before != after && sameWords, "the minutes\n%s\nbecame\n%s", before, after)
	}
}

func TestTidy_LeavesHeadingsThatContinueEarlierLetters(t *testing.T) {
	t.Parallel()
	m := storytest.BuildMeeting(t, storytest.AtReport())
	h := (&storytest.Sitting{T: t, M: m}).Write(1, "A. Ưu điểm").Write(1, "Làm tốt.")
	h.Write(2, "B. Kiến nghị").Write(2, "Cấp thêm kinh phí")

	proposals := minutes.ProposeTidying(h.M, paper.MinutesSections(h.M))
	if len(proposals) != 1 || proposals[0].After[0] != "Cấp thêm kinh phí." {
		t.Errorf("the proposals are %v", proposals)
	}
}
