package privacy_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestOfficerForm_KeepsNameIfPositionFollowsWarning(t *testing.T) {
	s := story.OpenMirrored(t, story.StaffMeeting(t))
	s.Find("them thu ky")
	s.Press("Quách Thị Mơ", "enter", "Chuyên viên", "enter")
	named := s.M().With(meeting.Secretary)
	s.Assert(len(named) == 1 && named[0].Person.Name == "Quách Thị Mơ" && named[0].Person.Office == "Chuyên viên",
		"the secretaries are %+v", named)
}

func TestHeadsForms_CompleteAndCheckNames(t *testing.T) {
	guest := meeting.GuestAdded{ID: "g", Person: meeting.Person{Name: "Vũ Văn Khoa"}}
	bodies := story.WithSetup(append(story.Begun(5, 5), guest), func(s *meeting.Setup) {
		s.Items[len(s.Items)-1].Type = meeting.NewHeads
		s.Units[0].Representative = meeting.Person{Name: "Lê Hà"}
	})
	for _, open := range [][]string{
		{story.Show(ui.AttendanceScreen), "left", "ctrl+o"},
		{story.Show(ui.DecisionsScreen), "ctrl+o"},
	} {
		s := story.Open(t, bodies).Press(open...)
		s.Press("Vũ Văn K", "enter").Want("Vũ Văn Khoa")
		s.Press("Vũ Văn Khao", "enter").Want("Chưa thấy ai")
	}
}

func TestMinutesEditor_EscOnSpeakersDoesNotReopenNotes(t *testing.T) {
	bodies := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Items[1].Type = meeting.Discussion
	})
	bodies = append(bodies, meeting.SpeechQueued{ID: "s", Speaker: "Thanh tra Bộ"})
	s := story.OpenMirrored(t, bodies).Show(ui.AgendaScreen).Press("space", "Ghi chép", "f4", "enter")
	s.Assert(s.M().Speaking() != nil, "no speaker was recorded")
	s.Press("f4", "esc").Show(ui.AttendanceScreen).WantNot("đang ẩn")
	s.Assert(s.ItemText(0) == "Ghi chép", "the notes are %q", s.ItemText(0))
}

func TestNominate_NextNameNeverBecomesProposer(t *testing.T) {
	s := story.OpenMirrored(t, story.Begun(5, 5)).Show(ui.NominationsScreen).
		Press("thanh tra", "enter", "to chuc", "enter")
	nominees := s.M().Elections[0].Nominees
	s.Assert(len(nominees) == 2 && nominees[0].By == "", "there are %d nominees", len(nominees))
}

func TestStrip_ShowsWholeHintForShowOfHands(t *testing.T) {
	s := story.OpenMirrored(t, story.Begun(5, 5)).Press("f5", "Thông qua", "ctrl+s")
	for _, key := range []string{"ctrl+k", "ctrl+l"} {
		row := s.Press(key, "enter").LineWith("9 3 1")
		s.Assert(strings.Contains(row, "9 3 1") && !strings.Contains(row, "…"), "after %s, the hint is %q", key, row)
		s.Press("esc")
	}
}

func TestProjectorQuestion_OfferedBeforeMeetingOpens(t *testing.T) {
	s := storytest.OpenUnasked(t, "")
	s.WantNoEvents(func() { s.Press("ctrl+r", "down", "down", "enter") })
	s.Assert(string(s.Backend.Settings["one-screen"]) == "on", "the answer is not saved")
	s.WantNot("chọn máy chiếu")
	s.Press("enter")
	s.Assert(s.M().Phase() == meeting.Running, "the question is asked again")
}

func TestMotionKey_WorksOnBlankLineWhileMirrored(t *testing.T) {
	s := story.OpenMirrored(t, story.Begun(5, 5)).Press("f4", "f5", "Thông qua kế hoạch", "ctrl+s")
	s.Assert(len(s.M().Rounds) == 1, "the motion went into the minutes:\n%s", s.MinutesText())
}

func TestEditor_BlindTypingAfterRestartJoinsNoSentence(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, append(storytest.ReportByHead(), storytest.ConciseStyle)).
		Show(ui.AgendaScreen).Press("space", "Đã nghe báo cáo.", "esc")
	s.Restart()
	s.Show(ui.AgendaScreen).Press("space", "Kết quả:", "esc")
	s.Assert(strings.HasSuffix(s.ItemText(1), "báo cáo.\nKết quả:"), "the report reads %q", s.ItemText(1))
}
