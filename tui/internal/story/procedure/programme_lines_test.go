package procedure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestNewMeeting_ProposesTodayOnlyWithoutAnyDate(t *testing.T) {
	t.Parallel()
	s := startNewMeeting(t, 0, "1. Roof", "2. Drains", "3. Close")
	s.Want(text.StartIsProposed[lang.English])
	s.Press("f4")
	s.Assert(storytest.LastMeeting(s).Info.Start.YearDay() == story.StartTime.YearDay(), "the day is not today")

	s = startNewMeeting(t, 0, "1. Minutes of 5 May", "2. Drains", "3. Close")
	s.Press("f4").Want(text.StartLacksDate[lang.English])
	s.Press("f6").ChooseRow(text.OfferToday[lang.English])
	s.Press("f4").Want(text.StartLacksTime[lang.English])
	s.Press("end", " 7 pm", "f4")
	info := storytest.LastMeeting(s).Info
	s.Assert(text.FormatDateTime(info.Locale, info.Start) == "18 Dec 2020, 19:00", "it starts at %v", info.Start)
}

func TestNewMeeting_TakesDetailsAndPeopleFromHerLines(t *testing.T) {
	t.Parallel()
	s := startNewMeeting(t, 0, "| Kite Club | Secretary: Boris Quill, Clerk |",
		"Tuesday 6 April 2021 at 7 pm in the Elm Hall", "Agenda", "1. Roof", "2. Drains", "3. Close")
	s.Press("f6", "enter")
	for _, field := range []lang.Text{text.NewStart, text.NewPlace} {
		storytest.FocusField(s, field[lang.English])
		s.Press("f6", "april", "enter")
	}
	info := storytest.LastMeeting(s.Press("f4")).Info
	got := []string{info.KnownOrganisation(), text.FormatDateTime(info.Locale, info.Start), info.Place}
	s.Assert(slices.Equal(got, []string{"Kite Club", "6 Apr 2021, 19:00", "The Elm Hall"}), "the details are %q", got)

	s.Restart(func(o *tui.Options) { o.Lang, o.MeetingID = lang.English, s.MeetingIDs()[0] })
	storytest.OpenChecklistRow(s, text.PrepareSecretary).Press("f6", "quill", "enter", "f4")
	officers := storytest.LastMeeting(s).With(meeting.Secretary)
	want := meeting.Person{Name: "Boris Quill", Office: "Clerk"}
	s.Assert(len(officers) == 1 && officers[0].Person == want, "the secretaries are %v", officers)
}

func TestAgendaLines_AreDroppedOnceMeetingRuns(t *testing.T) {
	t.Parallel()
	s := planOwnAgenda(t, "board", "Kite Club", "Agenda", "1. Roof", "2. Drains", "3. Close").Press("f4")
	draft := func() string {
		lines, err := s.Backend.Draft(story.MeetingID, ui.AgendaLinesDraftKey)
		s.Assert(err == nil, "%v", err)
		return string(lines)
	}
	s.Assert(strings.HasPrefix(draft(), "Kite Club\n"), "the lines are %q", draft())
	s.Press("home", "enter", "f4")
	s.Assert(s.M().Items[1].State() == meeting.ItemRunning && draft() == "", "the lines are %q", draft())
}

func TestPreview_ProposesSeatsThatCountOnlyAfterEnter(t *testing.T) {
	t.Parallel()
	s := planOwnAgenda(t, "annual",
		"1. Election of committee members (3 seats); election of auditors (2 seats)",
		"2. Election of two Treasurer", "3. Close")
	s.WantRow("Committee members", "3 seats, to be confirmed")
	s.WantRow("Vote: Treasurer", "2 seats, to be confirmed")
	m := s.Press("enter", "4", "home", "f4").M()
	got := ui.JoinNames(m.Elections, func(e *meeting.Election) string { return fmt.Sprint(e.Name, " ", e.Rule.Quota) })
	s.Assert(got == "Committee members 3, Auditors 4", "the elections are %s", got)
	s.Press("end", "f5") // any other change of the plan
	s.Assert(len(s.M().Elections) == 2, "an offer became an election unasked")
	s.SelectItem(1).Press("down", "enter", "enter")
	s.Assert(len(s.M().Elections) == 3 && s.M().Elections[2].Rule.Quota == 2, "the elections are %+v", s.M().Elections)
}

func TestSecondAward_AsksForItsCandidates(t *testing.T) {
	t.Parallel()
	agenda := []string{
		"1. Khai mạc", "2. Bỏ phiếu chọn 03 đơn vị đề nghị tặng Cờ thi đua Ngành",
		"3. Bỏ phiếu chọn 02 trong số 03 đơn vị nêu trên đề nghị tặng Cờ thi đua Chính phủ", "4. Bế mạc",
	}
	m := planOwnAgenda(t, "year-end", agenda...).Press("enter", "enter", "up", "enter", "f4").M()
	if len(m.Elections) != 2 || m.Elections[1].From != "" {
		t.Errorf("with nominees of its own, the awards are %+v", m.Elections)
	}
	s := planOwnAgenda(t, "year-end", agenda...).Press("enter", "2", "home", "f4")
	s.Assert(len(s.M().Elections) == 1, "the second award did not wait for its answer")
	storytest.OpenChecklistRow(s, text.PrepareElection).Press("esc").Want("○ Election")
	m = s.Press("enter", "f4").M()
	s.Assert(len(m.Elections) == 2 && m.Elections[1].From == m.Elections[0].ID && m.Elections[1].Rule.Quota == 2,
		"%+v", m.Elections)
}

func TestPreview_MakesMotionOfResolutionLines(t *testing.T) {
	t.Parallel()
	s := planOwnAgenda(t, "annual",
		"1. Adoption of the accounts", "Resolution 1: That the accounts for 2020 be adopted.",
		"2. Rules", "The rules are changed in two ways.", "a) The fee is due in May.", "Dogs are kept on a lead.",
		"3. Close")
	selectLine(s, "The rules are changed")
	m := s.Press("v", "down", "f5", "f4").M()
	for i, want := range []string{
		"That the accounts for 2020 be adopted", "The rules are changed in two ways.\na) The fee is due in May.",
	} {
		rows := m.BusinessUnder(m.Items[i])
		s.Assert(len(rows) == 1 && rows[0].MotionWords() == want, "item %d has %v", i, rows)
	}
	s.Assert(len(m.Items) == 3 && len(m.Items[1].Slot.Lines) == 3, "the programme has %q", m.Items[1].Slot.Lines)
	s.Press("home", "enter", "f4", "+", "enter").WantMinutes("the accounts for 2020 be adopted")
}

func TestMotionRow_BecomesSubmissionWithMajorityOfItsOwn(t *testing.T) {
	t.Parallel()
	for _, inPreview := range []bool{true, false} {
		s := planOwnAgenda(t, "annual", "1. That the fee rise", "2. That the rules change", "3. Close")
		if !inPreview {
			s.Press("f4")
		}
		s.WantRow("· Motion", "more than half")
		s.Press("home", "down", "ctrl+e", "tab", "2/3", "f4").WantRow("· Motion", "2/3")
		if inPreview {
			s.Press("f4")
		}
		m := s.M()
		own := m.Items[0].Submissions
		s.Assert(len(own) == 1 && own[0].Rule.Threshold.String() == "2/3", "the submissions are %+v", own)
		s.Assert(m.BusinessUnder(m.Items[0]) == nil, "the motion has two rows")
		s.Assert(m.Items[1].Submissions == nil && len(m.BusinessUnder(m.Items[1])) == 1, "the second has changed")
	}
}

func TestTypeRow_IsRemovedByDelAndAddedByF6(t *testing.T) {
	t.Parallel()
	for _, inPreview := range []bool{true, false} {
		s := planOwnAgenda(t, "year-end", "1. Khai mạc", "2. Quán triệt ý kiến chỉ đạo", "3. Lãnh đạo phát biểu")
		if !inPreview {
			s.Press("f4")
		}
		row := text.BusinessLabel(lang.English, s.M(), meeting.PlanRow{Type: meeting.Directing})
		s.Want("· " + row)
		s.Press("home", "down", "down", "delete", "end", "f6").ChooseRow(row)
		if inPreview {
			s.Press("f4")
		}
		items := s.M().Items
		s.Assert(items[1].Type == meeting.Other && items[2].Type == meeting.Directing, "%+v, %+v", items[1], items[2])
	}
}

func TestProgramme_PrintsDateOfSecondDay(t *testing.T) {
	t.Parallel()
	agenda := []string{"1. 14h00 - 16h45 Sơn cổng", "2. 16h45 Lợp mái", "3. 7h30 - 8h00 Trồng cây", "4. 8h00 Bế mạc"}
	for _, inPreview := range []bool{true, false} {
		s := planOwnAgenda(t, "year-end", agenda...)
		s.Want("Next day?")
		if inPreview {
			s.Press("7", "f4")
		} else {
			s.Press("f4")
			storytest.Choose(storytest.OpenChecklistRow(s, text.AgendaName), text.ItemDay[lang.English], "19/12/2020")
			s.Press("f4")
		}
		m := s.M()
		printed := export.Text(paper.KindNamed("programme").Build(m)[0])
		s.Assert(strings.Contains(printed, "07 giờ 30 - 08 giờ 00, ngày 19 tháng 12"), "the programme is %s", printed)
		s.Assert(m.FirstItemOutOfTime() == nil && m.Items[1].Minutes == 0, "the items are %+v", m.Items[1])
		s.Assert(closeAndSchedule(s).Items[3].Slot.Day == 1, "the next meeting has one day")
	}
}
