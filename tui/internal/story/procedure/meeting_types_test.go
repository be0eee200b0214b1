package procedure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/agendaedit"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// A staff meeting asks for no year, election or letterhead.
func TestStaffMeeting_BeginsAfterFewKeys(t *testing.T) {
	s := story.Open(t, nil).Press("enter", "giao ban tuan", "enter", "f4")
	s.Want("▸ " + text.NewOrganisation[lang.Vietnamese])
	s.WantNot(text.NewYear[lang.Vietnamese])
	s.Press("Sở Nội vụ", "f4")
	s.WantRow("Thành viên", "○")
	s.Press("f4")
	s.Paste("Nguyễn Văn An, Giám đốc\r\nbà Lê Thị Bình, Trưởng phòng Tổ chức\r\n" +
		"Trần Văn Cường\tTrưởng phòng Hành chính\t024 1080")
	s.Press("f4")
	s.Press("f4", "Nguyễn Văn An", "f4", "f4", "Đỗ Thị Dung", "f4")
	s.WantNot("đơn vị", "Hội nghị", "năm 20")
	s.Show(ui.AttendanceScreen).Press("ctrl+a").Show(ui.AgendaScreen).Press("enter", "enter") // no projector
	t.Logf("a staff meeting runs after %d keys, %d letters typed, and one paste", s.Presses, s.Letters)
	s.Assert(s.Presses <= 15, "it took %d keys", s.Presses)

	m := storytest.LastMeeting(s)
	s.Assert(m.Phase() == meeting.Running && m.Info.Settings.Persons && m.Info.Settings.Every == meeting.Weekly &&
		m.Info.Year == 2020,
		"the meeting is %+v", m.Info)
	s.Assert(m.Info.Organisation == "Sở Nội vụ" && m.Info.Start.Equal(story.StartTime.Truncate(5*60e9)),
		"it begins at %v",
		m.Info.Start)
	second := meeting.Person{Honorific: "bà", Office: "Trưởng phòng Tổ chức"}
	s.Assert(len(m.Units) == 3 && m.Units[1].Name == "Lê Thị Bình" && m.Units[1].Representative == second,
		"the members are %+v", m.Units[1])
	s.Assert(m.Units[2].Representative.Office == "Trưởng phòng Hành chính" && m.Units[2].Phone == "024 1080",
		"the last one is %+v", m.Units[2])
	s.Assert(len(m.Elections) == 0 && len(m.Officers) == 2 && len(m.Items) == 6, "got %+v, %+v", m.Elections,
		m.Officers)
}

func TestCouncil_UsesOwnRuleAndTerms(t *testing.T) {
	s := story.Open(t, nil).Press("enter", "hop hoi dong", "enter", "f4")
	s.WantRow(text.NewOrganisation[lang.Vietnamese], "Hội đồng Thi đua - Khen thưởng")
	s.Fill("Hội đồng Thi đua - Khen thưởng tỉnh")
	s.Press("f4")
	s.Paste("Họ và tên\tChức vụ\nNguyễn Văn An\tPhó Chủ tịch UBND tỉnh\nLê Thị Bình\tGiám đốc Sở Nội vụ\n" +
		"Trần Văn Cường\tChủ tịch Hội đồng")
	s.Press("f4", "3", "f4")
	s.Want("Trần Văn Cường") // suggested as chair by job title
	s.Press("esc").Show(ui.NominationsScreen)
	s.Want("Cờ thi đua", "Chiến sĩ thi đua cơ sở")
	s.WantNot("đơn vị", "Cụm")
	m := storytest.LastMeeting(s)
	s.Assert(m.Info.Head == "Chủ tịch Hội đồng" && m.Info.Symbol == "BB-HĐTĐKT" && m.Info.Settings.Member == "ủy viên",
		"the meeting is %+v", m.Info)
	s.Assert(len(m.Elections) == 2 && m.Elections[1].Rule.Quota == 0 && m.Elections[1].Rule.Threshold.Num == 80 &&
		m.Elections[1].Office == meeting.Award,
		"the elections are %+v", m.Elections)
}

// The next meeting is a week later in the same year, and carries over the open
// actions.
func TestNextMeeting_FollowsWeeklyMeeting(t *testing.T) {
	k := meeting.TemplateOf("giao-ban", meeting.Templates())
	n := 0
	setup := k.For("Sở Nội vụ").Setup(2020, story.StartTime, func() meeting.ID {
		n++
		return meeting.ID(fmt.Sprint("t", n))
	})
	setup.Units = []meeting.NewUnit{
		{ID: "u1", Name: "Nguyễn Văn An", Representative: meeting.Person{Office: "Giám đốc"}},
		{ID: "u2", Name: "Lê Thị Bình"},
	}
	s := story.Open(t, []meeting.Body{
		meeting.Created{Setup: setup},
		meeting.UnitsMarked{Units: []meeting.ID{"u1", "u2"}, Status: meeting.Present},
		meeting.ItemBegun{Item: setup.Items[0].ID},
		meeting.ActionGiven{ID: "v1", Text: "Gửi báo cáo quý"},
		meeting.Closed{},
	}, story.StartAtHome)
	s.WantRow("18/12  Họp giao ban", "đã ký") // the date distinguishes it
	s.Press("f4")
	storytest.KeepAgenda(s, "25/12/2020").WantText(text.AfterName.Label)
	s.Want("25/12/2020", "Tên cuộc họp")
	s.Press("ctrl+s")
	t.Logf("next week's staff meeting is ready after %d keys", s.Presses)
	m := s.Backend.Replay(t, s.MeetingIDs()[1])
	s.Assert(m.Info.Year == 2020 && m.Info.Start.Equal(setup.Info.Start.AddDate(0, 0, 7)) &&
		m.Info.Settings == setup.Info.Settings,
		"the meeting is %+v", m.Info)
	s.Assert(len(m.FollowUps()) == 1 && m.Items[1].Type == meeting.FollowUp && len(m.Units) == 2, "it begins with %+v",
		m.FollowUps())
	s.Find("danh sach cuoc hop")
	storytest.KeepAgenda(s.Press("f2", "ke tiep", "enter"), "").Press("ctrl+s") // create the same meeting again
	s.WantText(text.AfterTwin, "Ngày 25/12/2020", "Họp giao ban", text.States["planned"][lang.Vietnamese])
}

func TestImportRoster_AsksMeetingTypeForPeople(t *testing.T) {
	s := story.Open(t, nil)
	s.SetRosterFile("/nhà/phòng.xlsx",
		story.Roster([]string{"Họ và tên", "Chức vụ"}, []string{"Nguyễn Văn An", "Giám đốc"},
			[]string{"Lê Thị Bình", "Chánh Văn phòng"}))
	s.Press("down", "enter", "enter", "enter")
	s.WantText(text.MeetingTypeOfList)
	s.Press("giao ban", "enter", "enter", "f4", "Sở Nội vụ", "f4")
	ids, err := s.Backend.IDs()
	s.Assert(err == nil && len(ids) == 1, "got %v, %v", ids, err)
	m := s.Backend.Replay(t, ids[0])
	s.Assert(m.Info.Settings.Persons && m.Info.Settings.Every != meeting.Yearly && len(m.Units) == 2, "got %+v", m.Info)
}

// The chosen variety of English decides the conventions, whatever the time
// zone. The typed title replaces "Chair".
func TestBoard_FollowsConventionsOfCountry(t *testing.T) {
	s := story.Open(t, nil, func(o *tui.Options) { o.Lang = lang.English }).Press("enter", "board", "down", "enter")
	s.Press("f4", "Lakeside Library", "f4")
	s.Show(ui.AgendaScreen).Want("Roll call")
	s.Find("meeting's details")
	s.Press("up").Want("> 1/2")
	for !strings.Contains(s.Screen(), "▸ "+text.NewHeadTerm[lang.English]) {
		s.Press("tab")
	}
	s.Press("President", "ctrl+s")
	m := storytest.LastMeeting(s)
	s.Assert(m.Info.Head == "President" && m.Info.Settings.Over, "got %+v", m.Info)
	for _, it := range m.Items {
		s.Assert(it.Who != "Chair", "%s leads %q", it.Who, it.Name)
	}
	s.Assert(m.Items[0].Who == "President", "%q leads the first item", m.Items[0].Who)
}

func TestStaffAssembly_ClaimsNoSignaturesOnPact(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.Vietnamese, "can-bo", "1. Khai mạc", "2. Ký kết giao ước thi đua", "3. Bế mạc")
	if !slices.Contains(agendaedit.PossibleBusiness(h.M), meeting.PlanRow{Type: meeting.Pledging}) {
		t.Error("the secretary cannot ask for the row")
	}

	s := h.Begin(1, 2).Open()
	s.Press("Hiệu trưởng và Chủ tịch Công đoàn cùng ký.", "enter", "f4")
	s.Assert(s.M().RunningItem().Name == "Bế mạc", "the pact has a step")
	s.WantMinutes("Công đoàn cùng ký.")
	storytest.WantNotInMinutes(s, "đã ký", "giao ước thi đua năm")
}

func TestStaffAssembly_HasPactRowOnlyFromOwnTemplate(t *testing.T) {
	t.Parallel()
	for _, isOwn := range []bool{false, true} {
		kind, last := meeting.TemplateOf("can-bo", meeting.Templates()), 0
		if isOwn {
			kind.Items = slices.Clone(kind.Items)
			kind.Items[len(kind.Items)-2].Type = meeting.Pledging
		}
		setup := kind.For("Trường Mây").Setup(2020, story.StartTime, func() meeting.ID {
			last++
			return meeting.ID(fmt.Sprint("t", last))
		})

		s := story.Open(t, meeting.NewMeetingEvents(setup, meeting.ConciseMinutes, kind.InitialEvents()...))
		s.Assert(s.M().About(meeting.Pledging) == isOwn, "own template: %t; the plan is %v", isOwn, s.M().Plan())

		s.Show(ui.AgendaScreen).Paste("1. Khai mạc\n2. Ký kết giao ước\n3. Bế mạc")
		m := s.Press("home", "f4").M()
		s.Assert(len(m.Items) == 3, "the agenda was not accepted")
		s.Assert(m.ItemHas(m.Items[1], meeting.Pledging) == isOwn, "own template: %t; the plan is %v", isOwn, m.Plan())
	}
}
