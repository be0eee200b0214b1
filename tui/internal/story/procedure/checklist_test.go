package procedure_test

import (
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func newConference(t *testing.T) *story.Story {
	t.Helper()
	s := story.Open(t, nil).Press("enter", "enter", "f4")
	s.Fill("Cụm Đom Đóm", story.Keep, story.Keep, story.Keep, story.Keep, "Hội trường A")
	return s
}

func showsChecklist(s *story.Story) bool {
	return s.App.Controls().Screen() == ui.ChecklistScreen && s.App.Controls().Dialog() == nil
}

func TestChecklist_LeadsThroughMissingRows(t *testing.T) {
	s := newConference(t)
	s.Golden("new")
	for _, answer := range []string{"Vụ Sen\nVụ Cúc", "Trần Văn Tùng", "Lê Thị Mai", "Đỗ Văn Trúc"} {
		s.Press("f4").Paste(answer)
		if s.Press("f4").AsksForVoters() {
			s.Press("2", "f4")
		}
		s.Assert(showsChecklist(s), "saving %q did not return to the list", answer)
	}
	s.Press("f4", "enter", "f4", "down", "enter", "f4", "Cùng thi đua.", "f4") // address, scores, pledge
	s.Press("f4", "Trần Văn Tùng", "f4")                                       // this year's head
	s.WantText(text.PrepareSamples, 2)
	s.WantNoEvents(func() { s.Press("f4") })
	s.Golden("ready")
	s.Press("f4")
	s.Assert(storytest.LastMeeting(s).Phase() == meeting.Running, "the meeting has not opened")
	s.WantNot(text.ChecklistName[lang.Vietnamese])
}

func TestChecklist_ReturnsFromEveryRowOfEveryType(t *testing.T) {
	fixture.OutsideSample(t)
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		for _, kind := range seeded.Sample(meeting.TemplatesIn(l, nil, story.StartTime)) {
			s := storytest.OpenOfType(t, l, kind.Key, "Ann Abbot", "Ben Brook")
			if s.M().HasOpenAgenda() {
				continue
			}
			s.Find("checklist")
			opening := s.App.Controls().Frame().T(text.PrepareOpen)
			for row := 0; !strings.Contains(s.LineWith("▸"), opening); row++ {
				before := s.LineWith("▸")
				s.Assert(row < 30 && !showsChecklist(s.Press("enter")), "%s: %q opens nothing", kind.Key, before)
				s.WantNoEvents(func() { s.Press("esc", "esc") }) // a report has a dialog above the editor
				s.Assert(showsChecklist(s) && s.LineWith("▸") == before, "%s: %q does not return", kind.Key, before)
				s.Press("down")
			}
			s.Press("enter", "enter")
			s.Assert(s.M().Phase() == meeting.Running, "%s: missing rows block the opening", kind.Key)
		}
	}
}

func TestChecklist_FollowsRecordAcrossUndoAndRestart(t *testing.T) {
	s := newConference(t)
	storytest.OpenChecklistRow(s, text.PrepareAward).Press("end", " tỉnh", "f4")
	s.WantRow("Cờ thi đua tỉnh", "✓", "chọn 1")
	s.Press("ctrl+z").WantRow("Cờ thi đua", "mẫu")
	s.WantNot("Máy chiếu  ")
	s.SetUpProjector(text.ProjectorNone)
	s.Restart()
	s.Want("Chưa ghi: đơn vị, chủ trì")
	s.Press("enter").WantRow("Máy chiếu", "✓", "không dùng")
}

func TestChecklist_IncludesReport(t *testing.T) {
	s := newConference(t)
	s.Backend.Reports = map[string]string{"bao-cao.txt": "Năm qua có nhiều sáng kiến."}
	storytest.OpenChecklistRow(s, text.PrepareReport).Press("enter").Want("nhiều sáng kiến")
	s.Press("f4").WantRow("Báo cáo", "✓")
	storytest.OpenChecklistRow(s, text.AgendaName).WantRow("Ổn định tổ chức", "10 phút")
}

func TestChecklist_NamesNextHeadsOnlyInTheirForm(t *testing.T) {
	s := newConference(t)
	storytest.OpenChecklistRow(s, text.PrepareHeads).Press("Bạch Quốc An", "f4").WantRow("Trưởng, Phó năm sau", "✓")
	s.Press("down", "up").WantNot("Bạch Quốc An")
	s.Press("enter").Want("Bạch Quốc An")
}

func TestChecklist_SavingUnchangedDetailsConfirmsNoQuorum(t *testing.T) {
	s := newConference(t)
	s.WantNoEvents(func() { storytest.OpenChecklistRow(s, text.PrepareLetterhead).Press("ctrl+s") })
	s.WantRow("Phần đầu văn bản", "mẫu")
}

func TestChecklist_CongressAddsElectionWithItsRule(t *testing.T) {
	s := storytest.OpenOfType(t, lang.Vietnamese, "dai-hoi", "Lê Văn Giáp", "Đỗ Thị Ất")
	storytest.OpenChecklistRow(s, text.PrepareElection).Press("esc", "+").WantNot("đề nghị khen thưởng")
	s.Press("Ban Kiểm tra", "ctrl+s")
	first, added := s.M().Elections[0], s.M().Elections[1]
	s.Assert(added.Office != meeting.Award && added.Rule.Source == first.Rule.Source, "the election is %+v", added)
}
