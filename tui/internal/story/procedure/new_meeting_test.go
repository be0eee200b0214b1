package procedure_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// A meeting needs only a type and an organisation before it can begin.
func TestNewMeeting_BeginsAfterSevenKeys(t *testing.T) {
	s := story.Open(t, nil).Press("enter", "enter", "f4", "Cụm thi đua số 2", "shift+tab", "enter")
	s.WantRow("Chủ trì", "○", "chưa ghi")
	s.Press("end", "enter", "enter") // no projector
	s.Assert(storytest.LastMeeting(s).Phase() == meeting.Running && storytest.LastMeeting(s).
		Info.Organisation == "Cụm thi đua số 2",
		"got %+v",
		storytest.LastMeeting(s).Info)
	s.Assert(s.Presses == 8, "it took %d keys", s.Presses)
	s.WantNot("Chưa ghi")
}

func TestNextStep_LeadsThroughMeetingSetup(t *testing.T) {
	s := story.Open(t, nil).Press("enter", "enter", "f4")
	s.Fill("Cụm thi đua số 2", "Hội nghị tổng kết Cụm 2", "Bộ Tư pháp", story.Keep, "8:30 22/12/2026",
		"Hội trường tầng 3")
	s.Press("f4")
	s.Paste("1. Văn phòng Bộ | ông Nguyễn Văn An, Chánh Văn phòng | 024 1080\r\n" +
		"2. Vụ Tổ chức cán bộ\tPhó Vụ trưởng\r\n\r\n  Thanh tra Bộ | Lê Thị Bình \r\n")
	s.Press("f4", "3", "f4")
	s.Press("f4", "Nguyễn Văn An", "f4", "f4", "Lê Thị Bình", "f4", "f4", "Phan Chí Hiếu", "f4")

	m := storytest.LastMeeting(s)
	s.Assert(m.Info.Title == "Hội nghị tổng kết Cụm 2" && m.Info.Start.In(meeting.Zone).Hour() == 8 &&
		m.Info.Place == "Hội trường tầng 3" && m.Info.Superior == "Bộ Tư pháp",
		"the meeting is %+v", m.Info)
	s.Assert(len(m.Units) == 3 && m.Units[0].Phone == "024 1080" && m.Units[1].Representative.Office == "Phó Vụ trưởng",
		"the members are %+v", m.Units)
	s.Assert(m.With(meeting.Chair)[0].Person.Office == "Chánh Văn phòng Bộ" &&
		m.With(meeting.Secretary)[0].Person.Name == "Lê Thị Bình" && len(m.Guests) == 1,
		"got %+v", m.Officers)
	s.Assert(len(m.InForce()) == 9, "the record has %d events, want 9", len(m.InForce()))
}

func TestNewMeeting_CancelLeavesNothing(t *testing.T) {
	s := story.Open(t, nil).Press("enter", "enter", "f4", "ctrl+s")
	s.WantError(meeting.ErrEmpty) // the suggested "Cụm thi đua số" is not a whole name
	s.Press("Cụm 2", "esc", "esc")
	s.WantText(text.AgendaBoxTitle)
	s.Assert(len(s.MeetingIDs()) == 0, "there is a meeting")
}

func TestNewMeeting_DefaultsFollowYearAndOrganisation(t *testing.T) {
	s := story.Open(t, nil).Press("enter", "giao uoc", "enter", "f4")
	pledge := meeting.Templates()[2]
	s.Fill("Khối thi đua các sở, ngành", story.Keep, story.Keep, "2027")
	m := storytest.LastMeeting(s)
	s.Assert(m.Info.Year == 2027 && m.Info.Title == pledge.TitleIn(2027) && m.Info.Head == "Trưởng Khối",
		"the meeting is %+v", m.Info)
	s.Assert(len(m.Items) == 8 && m.Items[5].Name == "Ký giao ước thi đua năm 2028" && len(m.Elections) == 0,
		"the items are %+v", m.Items)
}

// Declining the question reopens the form with its text.
func TestNewMeeting_ConfirmsSecondInSameYear(t *testing.T) {
	s := story.Open(t, nil)
	storytest.CreateMeeting(s, "Cụm 2")
	s.Find("danh sach hoi nghi")
	s.CreateMeeting("Hội nghị B", "Cụm 2")
	s.WantText(text.AfterTwinTitle)
	s.Press("esc")
	s.Want("Hội nghị B")
	s.Assert(len(s.MeetingIDs()) == 1, "got %v", s.MeetingIDs())
	s.Press("ctrl+s", "enter")
	s.Assert(len(s.MeetingIDs()) == 2, "got %v", s.MeetingIDs())
}

func TestPastedAgenda_AcceptsLineWithoutDuration(t *testing.T) {
	s := story.Open(t, nil)
	storytest.CreateMeeting(s, "Cụm 2")
	s.Paste("Việc khác")
	s.Press("enter")
	added := storytest.LastMeeting(s).Items[0]
	s.Assert(added.Name == "Việc khác" && added.Minutes == 0, "the item is %+v", added)
}

func TestPastedAgenda_ReadsBarsAndUndoesAsOneStep(t *testing.T) {
	s := story.Open(t, nil)
	original := storytest.CreateMeeting(s, "Cụm 2").Items
	s.Paste("10 | " + original[0].Name + "\n5 | Bế mạc | Chủ trì")
	s.Press("ctrl+s")
	items := storytest.LastMeeting(s).Items
	end := items[len(items)-1]
	s.Assert(len(items) == 2 && end.Name == "Bế mạc" && end.Type == meeting.Closing && end.Who == "Chủ trì",
		"the last item is %+v", end)
	s.Assert(items[0].ID == original[0].ID && items[0].Type == meeting.RollCall, "the first item is %+v", items[0])
	s.Press("ctrl+z")
	s.Assert(storytest.LastMeeting(s).Items[12].Name == original[12].Name,
		"the last item is %+v", storytest.LastMeeting(s).Items[12])
}

func TestOfficers_AreFoundByPartOfName(t *testing.T) {
	s := story.Open(t, nil, func(o *tui.Options) { o.Lang = lang.English })
	storytest.CreateMeeting(s, "Riverside Chess Club", "Tom Fletcher, Convener", "Ms Ruth Pemberton, Club Secretary",
		"Ann Lee, Treasurer", "Joan Whitby", "John Whitby")
	s.Press("f4")
	s.Assert(!strings.Contains(s.LineWith("▸ Name"), "Tom"), "the list names no chair, but one is suggested")
	s.Press("Tom", "f4", "f4")
	s.WantRow("▸ Name", "→ Ruth Pemberton") // she is offered, but not filled in
	s.Press("Ruth")
	s.Press("ctrl+s").Show(ui.AttendanceScreen).Press("left", "+", "whitby", "ctrl+s") // two members have this surname
	s.Want("“whitby” matches 2 names")
	m := storytest.LastMeeting(s)
	s.Assert(m.With(meeting.Chair)[0].Person.Office == "Convener", "the chair is %+v", m.With(meeting.Chair))
	s.Assert(m.With(meeting.Secretary)[0].Person == meeting.Person{
		Honorific: "Ms", Name: "Ruth Pemberton", Office: "Club Secretary",
	},
		"the secretary is %+v", m.With(meeting.Secretary))
}

// The city on documents comes from the organisation's name, or else from the
// last meeting. It is never guessed.
func TestNewMeeting_CityFollowsOrganisation(t *testing.T) {
	s := story.Open(t, nil).Press("enter", "giao ban tuan", "enter", "f4")
	city := text.NewCity[lang.Vietnamese]
	s.Want(city + "          ") // the field is empty
	s.Type("Văn phòng Sở Nội vụ")
	s.WantNot("Hà Nội")
	s.Press("tab", "tab", "Sở Nội vụ tỉnh Hòa Bình")
	s.WantRow(city, "Hòa Bình")
	s.Press("ctrl+s")
	i := storytest.LastMeeting(s).Info
	s.Assert(i.City == "Hòa Bình" && i.Superior == "Sở Nội vụ tỉnh Hòa Bình", "got %+v", i)
	s.Find("danh sach cuoc hop")
	s.Press("+", "giao ban tuan", "enter", "f4")
	s.WantRow(city, "Hòa Bình")
	s.Type("Sở Y tế thành phố Cần Thơ")
	s.WantRow(city, "Cần Thơ")
}

func TestNewMeeting_OpensBelowStartupWarnings(t *testing.T) {
	asked := func(o *tui.Options) {
		o.NewMeeting, o.MeetingType, o.Warnings = true, "giao-ban", []error{errors.New("the backup"), story.ErrDisk}
	}
	s := story.Open(t, nil, asked)
	s.Want(story.ErrDisk.Error())
	s.Press("esc")
	s.Want("the backup")
	s.Press("enter", "f4")
	s.WantRow("▸ ", text.NewOrganisation[lang.Vietnamese])
	s.Want("Họp giao ban")
}

func TestNewMeeting_QuotesAnswersOfEarlierWizard(t *testing.T) {
	const key = "new-meeting"
	saved := `{"at":4,"lang":"vi","typed":[["tong-ket",null,"2027",null],["Hội nghị Cụm 2",null],["Vụ A\nVụ B"],` +
		`null,["10 | Điểm danh | Thư ký"],null,["Ban tổ chức",null]]}`
	s := story.Open(t, nil)
	s.Assert(s.Backend.SaveSetting(key, []byte(saved)) == nil, "cannot save the answers")
	for range 2 { // they stay until the message is closed
		s.Restart()
		s.Want("Hội nghị Cụm 2", "Vụ A", "Vụ B", "10 | Điểm danh | Thư ký", "Ban tổ chức")
		s.Assert(len(s.Backend.Settings[key]) == 0, "the answers are saved twice")
	}

	s.Press("enter")
	s.Restart()
	s.WantNot("Hội nghị Cụm 2")
}

func TestNewMeeting_TypeOptionAppliesOnce(t *testing.T) {
	s := story.Open(t, nil, func(o *tui.Options) { o.NewMeeting, o.MeetingType = true, "giao-ban" })
	s.Press("esc", "enter")
	s.WantText(text.MeetingTypePick)
}

func TestNewMeeting_EachTypeBeginsInSevenKeys(t *testing.T) {
	for _, c := range []struct {
		speaks      lang.Lang
		finds, body string
	}{
		{lang.Vietnamese, "tong ket", "Cụm 2"},
		{lang.English, "annual", "Riverside Chess Club"},
		{lang.English, "board", "Riverside Trust"},
	} {
		s := story.Open(t, nil, func(o *tui.Options) { o.Lang = c.speaks })
		s.Press("enter", c.finds, "enter", "f4", c.body, "f4", "end", "enter", "enter") // no projector
		m := storytest.LastMeeting(s)
		s.Assert(m.Phase() == meeting.Running && s.Presses == 7, "%s is %s after %d keys", c.body, m.Phase(), s.Presses)
	}
}

func TestMembersForm_CtrlOImportsFile(t *testing.T) {
	s := story.Open(t, nil)
	storytest.CreateMeeting(s, "Cụm 2")
	s.Press("f4")
	s.WantForSelection("Mở tệp")
	s.Press("ctrl+o")
	s.WantText(text.RosterPick)
}

// A second paste adds to the first.
func TestPastedAgenda_ReplacesSuggestion(t *testing.T) {
	s := story.Open(t, nil)
	storytest.CreateMeeting(s, "Cụm 2")
	s.WantNoEvents(func() { s.Paste("1. Khai mạc\r\n\r\n2.\tBáo cáo\r\n") })
	s.Paste("5\tBế mạc\tChủ trì")
	s.Want("1. Khai mạc", "3 mục")
	s.WantRow("Bế mạc", "Chủ trì", "5 phút")
	s.Press("ctrl+s")
	items := storytest.LastMeeting(s).Items
	s.Assert(len(items) == 3 && items[1].Name == "Báo cáo" && items[2].Minutes == 5 && items[2].Who == "Chủ trì",
		"%+v", items)
	s.WantNot("chương trình,")

	s = story.Open(t, story.Begun(3, 3))
	s.Paste("1. Khai mạc\n2. Báo cáo")
	s.WantNot(text.AgendaPasteTitle[lang.Vietnamese])
}

// A meeting created in the evening is not late, and an empty venue is not
// listed as missing.
func TestNewMeeting_IsNotLateAndNeedsNoVenue(t *testing.T) {
	s := story.Open(t, nil)
	s.Wait(4*3600 + 31*60)
	start := storytest.CreateMeeting(s, "Cụm 2", "Vụ A").Info.Start
	s.Assert(start.After(s.Now()) && start.Sub(s.Now()) < 5*time.Minute, "at %s it is proposed for %s", s.Now(), start)
	s.Show(ui.AgendaScreen)
	s.Want("Chưa khai mạc")
	s.Press("esc").Want("F4  " + text.DueChair[lang.Vietnamese])
}

func TestMeetingTypes_StartWithAFewInUsersLanguage(t *testing.T) {
	s := story.OpenIn(t, lang.English, nil, story.StartAtHome).Press("+")
	s.Assert(strings.Count(s.Screen(), "Annual general meeting") == 1, "a type is not named exactly once")
	s.WantNot("Tiếng Việt  │")
	s.Type("congress")
	s.Want("Congress of a trade union")
	s.Press("ctrl+u", "down", "down", "down", "down", "enter")
	s.Want("English (UK)", "English (US)", "Year-end conference")

	s = story.Open(t, nil, story.StartAtHome).Press("+")
	s.Want("Tổng kết cụm, khối thi đua", "Họp giao ban tháng", "Các loại khác")
	s.WantNot("Đại hội đồng cổ đông")
}

func TestNewMeeting_CallsHeadsAsProgrammeDoes(t *testing.T) {
	t.Parallel()
	s := story.Open(t, nil, story.StartAtHome).Press("+", "enter")
	s.Paste("1. Khai mạc\n2. Giới thiệu Cụm trưởng, Cụm phó\n3. Bế mạc")
	followStepsTo(s, "Tên cụm, khối")
	s.Press("Cụm Mây", "f4")

	info := storytest.LastMeeting(s).Info
	s.Assert(info.Head == "Cụm trưởng" && info.Deputy == "Cụm phó", "the posts are %q and %q", info.Head, info.Deputy)
}
