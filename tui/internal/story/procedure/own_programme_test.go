package procedure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

const ownProgramme = `| SỞ MÂY | Mây, ngày 14 tháng 12 năm 2020 |
CHƯƠNG TRÌNH
Hội nghị tổng kết năm 2020
của Cụm Mây
- Thời gian: 14h00, thứ Sáu, ngày 18/12/2020
- Địa điểm: Hội trường Gió
- Chủ trì: Đ/c Lê Thị Na, Trưởng Cụm
| STT | Thời gian | Nội dung | Người thực hiện |
| 1 | 13h30 - 14h00 | Đón tiếp đại biểu | Văn phòng |
| 2 | 14h00 - 14h10 | Sơn lại cổng | Đ/c Tạ Văn Mít |
| 3 | 14h10 - 14h25 | Nghỉ giải lao | |
| 4 | 14h25 - 15h00 | Bình xét thi đua:<br>- Bỏ phiếu chọn 02 đơn vị đề nghị tặng “Cờ thi đua của Bộ”;` +
	`<br>- Bỏ phiếu chọn 01 đơn vị đề nghị tặng “Cờ thi đua Chính phủ” | Tổ kiểm phiếu |
| 5 | 15h00 - 15h10 | Bế mạc | Trưởng Cụm |`

func TestOwnProgramme_FillsNewMeetingAndItsDocuments(t *testing.T) {
	t.Parallel()
	s := story.Open(t, nil).Press("+", "enter")
	s.Paste(ownProgramme)
	s.Want("Cờ thi đua của Bộ ", "Cờ thi đua Chính phủ")
	s.Press("ctrl+s").Want("Hội nghị tổng kết năm 2020 của Cụm Mây", "Hội trường Gió", "Lê Thị Na")
	s.Press("Cụm Mây", "ctrl+s")
	m := storytest.LastMeeting(s)
	s.Assert(m.With(meeting.Chair)[0].Person.Name == "Lê Thị Na", "the chair is %v", m.With(meeting.Chair))
	s.Assert(len(m.BusinessUnder(m.Items[3])) == 2, "the awards are %v", m.BusinessUnder(m.Items[3]))
	invitation := export.Text(paper.KindNamed("invitation").Build(m)[0])
	for _, want := range []string{"14 giờ 00, ngày 18 tháng 12", "13 giờ 30", "14 giờ 25", "Bỏ phiếu chọn 01 đơn vị"} {
		s.Assert(strings.Contains(invitation, want), "the invitation lacks %q: %s", want, invitation)
	}
	script := export.Text(paper.KindNamed("runsheet").Build(m)[0])
	s.Assert(strings.Contains(script, "“Sơn lại cổng”. Kính mời đồng chí Tạ Văn Mít."), "the script is %s", script)
	s.Assert(!strings.Contains(script, "giơ tay"), "the script has a vote: %s", script)
}

func TestOwnProgramme_MinutesOmitWelcomeBreakAndCellLines(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5)[:1]).Show(ui.AgendaScreen)
	s.Paste(ownProgramme)
	s.Press("ctrl+s").WantText(text.ProgrammeDetails)
	s.Press("ctrl+s")
	s.Assert(s.M().Info.Place == "Hội trường Gió", "the place is %q", s.M().Info.Place)
	var bodies []meeting.Body
	for _, step := range s.M().Trail() {
		bodies = append(bodies, step.Body)
	}
	for _, it := range s.M().Items[1:] {
		bodies = append(bodies, meeting.ItemBegun{Item: it.ID})
	}
	minutes := export.Text(paper.Minutes(story.Open(t, bodies).M()))
	for words, want := range map[string]bool{
		"1. Sơn lại cổng": true, "2. Bình xét": true, "3. Bế mạc": true,
		"Đón tiếp": false, "giải lao": false, "Bỏ phiếu chọn": false,
	} {
		s.Assert(strings.Contains(minutes, words) == want, "%q is printed: %v\n%s", words, !want, minutes)
	}
}

func TestOwnProgramme_PrepareMarksTimeOutOfOrder(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Committee(5)[:1]).Show(ui.AgendaScreen)
	s.Paste("22:00 Rents\n22:30 Photograph\n22:10 Roof")
	s.Press("up", "5", "ctrl+s")
	s.Assert(s.M().Items[1].Slot.ProgrammeOnly, "the items are %+v", s.M().Items[1])
	storytest.OpenChecklistRow(s, text.AgendaName)
	storytest.FocusField(s, "Starts at")
	s.Press("22:45", "ctrl+s")
	s.Assert(s.M().Items[2].Slot.At == "22:45" && s.M().FirstItemOutOfTime() == nil, "it is %+v", s.M().Items[2])
}

func TestOwnProgramme_TimesStopAtItemWithoutDuration(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Committee(5)[:1]).Show(ui.AgendaScreen)
	s.Paste("1. Rents (10 min)\n2. Garden\n3. Roof (5 min)")
	planned, end := s.Press("ctrl+s").M().Timetable()
	s.Assert(len(planned) == 3 && planned[2].From.IsZero() && end.IsZero(), "the times are %v", planned)
}

func TestOwnProgramme_ScriptKeepsHonorificOfListedPresenter(t *testing.T) {
	t.Parallel()
	guest := meeting.GuestAdded{ID: "mit", Person: meeting.Person{Name: "Tạ Văn Mít"}}
	s := story.Open(t, append(story.Begun(5, 5)[:1], guest)).Show(ui.AgendaScreen)
	s.Paste(ownProgramme)
	script := export.Text(paper.KindNamed("runsheet").Build(s.Press("ctrl+s").M())[0])
	s.Assert(strings.Contains(script, "Kính mời đồng chí Tạ Văn Mít."), "the script is %s", script)
}

func TestReportSlides_KeepPointWithItsSubPoints(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Backend.Reports = map[string]string{
		"report.md": "BÁO CÁO NĂM\nI. Kết quả\n- Một.\n- Hai.\n- Ba.\nII. Hạn chế\n- Chậm.\nIII. Năm tới\n1. Sơn.\n2. Lợp.",
	}
	m := s.Show(ui.AgendaScreen).Press("space", "ctrl+o", "report.md", "enter", "esc").M()
	choice := roomview.PinScene(m, roomview.SectionScene(meeting.ItemSection(m.RunningItem().ID)))
	slide := roomview.Describe(lang.Vietnamese, roomview.State{M: m, Choice: choice}).String()
	s.Assert(strings.Contains(slide, "Ba."), "the first slide is %q", slide)
	s.Assert(strings.Contains(slide, "Hạn chế") == strings.Contains(slide, "Chậm."), "the first slide is %q", slide)
}

// countTimes returns how many items of m have a planned time.
func countTimes(m *meeting.Meeting) int {
	planned, _ := m.Timetable()
	return len(slices.DeleteFunc(planned, func(s meeting.Span) bool { return s.From.IsZero() }))
}

// closeAndSchedule closes a meeting that has yet to open, and returns the next one.
func closeAndSchedule(s *story.Story) *meeting.Meeting {
	s.T.Helper()
	var bodies []meeting.Body
	for _, step := range s.M().InForce() {
		bodies = append(bodies, step.Body)
	}
	for _, it := range s.M().Items {
		bodies = append(bodies, meeting.ItemBegun{Item: it.ID})
	}
	last := story.Open(s.T, append(bodies, meeting.Closed{Draft: true}))
	next, err := fixture.NextMeeting(last.M(), last.Backend.NewID)
	s.Assert(err == nil, "there is no next meeting: %v", err)
	return story.Open(s.T, next).M()
}

func TestSampleAgenda_HasTimesOnlyOnceSheGivesDuration(t *testing.T) {
	t.Parallel()
	s := planOwnAgenda(t, "board")
	notice := export.Text(paper.KindNamed("invitation").Build(s.M())[0])
	s.Assert(countTimes(s.M()) == 0 && !strings.Contains(notice, "Time"), "the notice is %s", notice)
	s.Assert(countTimes(closeAndSchedule(s)) == 0, "the next meeting has times")
	s.Press("home", "ctrl+e").Answer(text.PlannedMinutes, "7").Press("f4")
	s.Assert(countTimes(s.M()) == len(s.M().Items), "%d items have times", countTimes(s.M()))
	s.Assert(countTimes(closeAndSchedule(s)) > 0, "the next meeting has no times")
}

func TestOwnProgramme_GivesNoTimeToItemAddedWithoutDuration(t *testing.T) {
	t.Parallel()
	s := planOwnAgenda(t, "board", "1. Rents (10 min)", "2. Roof (5 min)").Press("f4", "home", "+", "Garden", "f4")
	for _, m := range []*meeting.Meeting{s.M(), closeAndSchedule(s)} {
		planned, _ := m.Timetable()
		s.Assert(countTimes(m) == 2 && planned[1].From.IsZero(), "the times are %v", planned)
	}
}

func TestRunSheet_FollowsNoGuessedRow(t *testing.T) {
	t.Parallel()
	s := planOwnAgenda(t, "year-end", "1. Thông qua báo cáo tổng kết và bảng điểm năm 2020", "2. Bầu Tổ kiểm phiếu",
		"3. Đề cử", "4. Bình xét thi đua", "5. Ký giao ước", "6. Thông qua nghị quyết; bế mạc").Press("home", "f4")
	s.Assert(s.M().ItemHas(s.M().Items[1], meeting.Tellers), "the rows are %v", s.M().Plan())
	for _, m := range []*meeting.Meeting{s.M(), closeAndSchedule(s)} {
		d := paper.KindNamed("runsheet").Build(m)[0]
		script := export.Text(d) + fmt.Sprint(d.Body[len(d.Body)-1].(document.Table).Data)
		s.Assert(strings.Contains(script, "Sau đây là phần “Bầu Tổ kiểm phiếu”."), "the script is %s", script)
		for _, words := range []string{"giơ tay", "Đề nghị", "Mời Tổ", "lên ký"} {
			s.Assert(!strings.Contains(script, words), "the script has %q: %s", words, script)
		}
	}
}

func TestAgendaPreview_MarksLinesThatGiveDetails(t *testing.T) {
	t.Parallel()
	s := story.Open(t, nil).Press("+", "enter")
	s.Resize(120, 40)
	s.Paste(ownProgramme)
	for _, line := range []string{"Hội nghị tổng kết năm", "của Cụm Mây", "Thời gian: 14h00", "Địa điểm:", "Chủ trì:"} {
		s.Assert(strings.Contains(s.LineWith(line), "Thông tin cuộc họp:"), "%q is not marked", line)
	}
	s.Assert(strings.Contains(s.LineWith("SỞ MÂY"), "Thông tin cuộc họp:"), "the line with the town is not marked")
	s.Assert(strings.Contains(s.LineWith("CHƯƠNG TRÌNH"), "Bỏ qua:"), "the name of the document is not left out")
}

func TestHeadsForm_KeepsLongNameWhenNextIsTyped(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(story.Created(5), storytest.MarkPresent(5))).Show(ui.AgendaScreen)
	s.Paste("1. Công bố Trưởng Cụm, Phó Trưởng Cụm\n2. Bế mạc")
	s.Press("f4", "home", "enter")
	storytest.PressNextUntil(s, "Trưởng, Phó năm sau")
	m := s.Press("f4", story.MemberNames[1], "enter", story.MemberNames[2], "f4").M()
	s.Assert(m.Heads != nil && m.Heads.Head.Name == story.MemberNames[1], "the heads are %+v", m.Heads)
	s.Assert(s.ItemText(0) == "", "the minutes have %q", s.ItemText(0))
}

func TestRollCall_ListsEveryMemberOfLongList(t *testing.T) {
	t.Parallel()
	m := story.Open(t, story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		for i := len(s.Units) + 1; i <= 60; i++ {
			s.Units = append(s.Units, meeting.NewUnit{ID: story.MemberID(i), Name: fmt.Sprint("Xã Mây ", i)})
		}
	})).M()
	choice := roomview.PinScene(m, roomview.Scene{Kind: roomview.RollCall})
	if rows := roomview.Describe(lang.Vietnamese, roomview.State{M: m, Choice: choice}).Rows; len(rows) != 60 {
		t.Errorf("the slide lists %d members", len(rows))
	}
}
