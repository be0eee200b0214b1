package tui_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/newmeeting"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// begins makes a new meeting of the usual kind for a body, and pastes the members, if any.
func begins(s *story.Story, body string, members ...string) *meeting.Meeting {
	s.T.Helper()
	s.Make(story.AsItIs, body)
	if len(members) > 0 {
		s.Press("f4")
		s.Paste(strings.Join(members, "\n"))
		s.Press("ctrl+s")
	}
	return last(s)
}

// last is the meeting that was made last.
func last(s *story.Story) *meeting.Meeting {
	s.T.Helper()
	ids := s.Ids()
	s.That(len(ids) > 0, "no meeting was made")
	return s.Desk.Fold(s.T, ids[len(ids)-1])
}

// A meeting is there once its kind is chosen and somebody has said whose it is; it may begin at once.
func TestAMeetingBeginsAfterAFewKeys(t *testing.T) {
	s := story.On(t, nil).Press("enter", "enter", "Cụm thi đua số 2", "shift+tab", "enter")
	s.Want("Chưa ghi: đơn vị, chủ trì, thư ký")
	s.Program.Press("enter") // at once: the key that made it does not open it
	s.That(last(s).Phase() == meeting.Planned, "it was opened")
	s.Press("enter")
	s.That(last(s).Phase() == meeting.Running && last(s).Info.Cluster == "Cụm thi đua số 2", "it is %+v", last(s).Info)
	s.That(s.Presses == 5, "it took %d keys", s.Presses)
	s.WantNot("Chưa ghi")
}

// What the kind proposes is looked at, or entered, with one key; what is left is said on the agenda, and asked for again after a restart.
func TestTheNextStepLeadsThroughANewMeeting(t *testing.T) {
	s := story.On(t, nil).Press("enter", "enter")
	s.Fill("Cụm thi đua số 2", "Hội nghị tổng kết Cụm 2", "Bộ Tư pháp", story.AsItIs, "8:30 22/12/2026",
		"Hội trường tầng 3")
	s.Press("f4")
	s.Paste("1. Văn phòng Bộ | ông Nguyễn Văn An, Chánh Văn phòng | 024 1080\r\n2. Vụ Tổ chức cán bộ\tPhó Vụ trưởng\r\n\r\n  Thanh tra Bộ  \r\n")
	s.Press("f4")
	s.Want("▸ " + text.PersonName[lang.Vietnamese])
	s.Press("Nguyễn Văn An", "f4", "Lê Thị Bình", "enter", "enter", "f4", "f4") // nobody knows her; the pledge is written later
	s.Want("▸ " + text.PersonName[lang.Vietnamese])
	s.Press("Phan Chí Hiếu", "f4")
	s.Want("10 | Ổn định tổ chức")
	s.Press("esc")
	s.Restart()
	s.Press("enter")
	s.Want("Chưa ghi: giao ước, nghị trình, danh hiệu, văn bản")
	s.Press("f4", "f4") // as proposed
	s.Want("10 | Ổn định tổ chức")
	s.Press("f4")
	s.Part("Cờ thi đua")
	s.Want("F4  " + text.DueSetUp[meeting.AskPapers][lang.Vietnamese])
	s.Press("f4")
	s.Want("▸ " + text.NewQuorum[lang.Vietnamese])
	s.Press("f4", "1")
	s.Want("Chưa ghi: giao ước", "F4  In phiếu, danh sách ký")
	s.WantNot("giao ước,")
	t.Logf("all of it: %d keys, %d letters typed, and one paste", s.Presses, s.Letters)

	m := last(s)
	s.That(m.Info.Title == "Hội nghị tổng kết Cụm 2" && m.Info.Start.In(meeting.Zone).Hour() == 8 && m.Info.Place == "Hội trường tầng 3" && m.Info.Superior == "Bộ Tư pháp",
		"the meeting is %+v", m.Info)
	s.That(len(m.Units) == 3 && m.Units[0].Phone == "024 1080" && m.Units[1].Representative.Office == "Phó Vụ trưởng",
		"the units are %+v", m.Units)
	s.That(m.With(meeting.Chair)[0].Person.Office == "Chánh Văn phòng" && m.With(meeting.Secretary)[0].Person.Name == "Lê Thị Bình" && len(m.Guests) == 1,
		"there are %+v", m.Officers)
	s.That(len(m.InForce()) == 5, "the record tells of what nobody said: %d events", len(m.InForce()))
}

// Whoever leaves the form, or has chosen a kind by mistake, leaves nothing behind.
func TestAKindChosenByMistakeLeavesNothing(t *testing.T) {
	s := story.On(t, nil).Press("enter", "enter", "ctrl+s")
	s.Explains(meeting.ErrEmpty) // nobody's cluster is called "Cụm thi đua số"
	s.Press("Cụm 2", "esc", "esc")
	s.Says(text.HomeMotto)
	s.That(len(s.Ids()) == 0, "there is a meeting")
}

// A title that nobody has typed goes by the year, and the agenda by the body.
func TestWhatIsProposedFollowsYearAndBody(t *testing.T) {
	s := story.On(t, nil).Press("enter", "giao uoc", "enter")
	pledge := meeting.Templates()[2]
	s.Fill("Khối thi đua các sở, ngành", story.AsItIs, story.AsItIs, "2027")
	m := last(s)
	s.That(m.Info.Year == 2027 && m.Info.Title == pledge.TitleIn(2027) && m.Info.Head == "Trưởng Khối",
		"the meeting is %+v", m.Info)
	s.That(len(m.Items) == 8 && m.Items[5].Name == "Ký giao ước thi đua năm 2028" && len(m.Titles) == 0,
		"the items are %+v", m.Items)
}

// A second meeting of the same body about the same year is asked about; who says no has what was typed back.
func TestASecondMeetingOfAYearIsAskedAbout(t *testing.T) {
	s := story.On(t, nil)
	begins(s, "Cụm 2")
	s.Find("danh sach hoi nghi")
	s.Press("down")
	s.Make("Hội nghị B", "Cụm 2")
	s.Says(text.AfterTwinTitle)
	s.Press("esc")
	s.Want("Hội nghị B")
	s.That(len(s.Ids()) == 1, "there are %v", s.Ids())
	s.Press("ctrl+s", "enter")
	s.That(len(s.Ids()) == 2, "there are %v", s.Ids())
}

// The agenda is edited as lines; one Ctrl+Z takes all of them back.
func TestAnAgendaIsEditedAsLines(t *testing.T) {
	s := story.On(t, nil)
	was := begins(s, "Cụm 2").Items
	s.Find("nghi trinh")
	s.Press("ctrl+end", "ctrl+u") // the last line
	s.Type("năm phút bế mạc")
	s.Press("ctrl+s")
	s.Explains(text.ErrItemLine, 13, "năm phút")
	s.Press("ctrl+u", "5 | Bế mạc | Chủ trì", "ctrl+s")
	items := last(s).Items
	end := items[len(items)-1]
	s.That(len(items) == 13 && end.Name == "Bế mạc" && end.Part == meeting.Closing && end.Who == "Chủ trì",
		"the last item is %+v", end)
	s.That(items[0].ID == was[0].ID && items[0].Part == meeting.RollCall, "the first item is %+v", items[0])
	s.Press("ctrl+z")
	s.That(last(s).Items[12].Name == was[12].Name, "the last item is %+v", last(s).Items[12])
}

// Who runs a meeting of persons is proposed by their offices, and found from a few letters.
func TestThoseWhoRunTheMeetingAreFoundAmongItsMembers(t *testing.T) {
	s := story.On(t, nil, func(o *tui.Options) { o.Lang = lang.English })
	begins(s, "Riverside Chess Club", "Ann Lee, Treasurer", "Ms Ruth Pemberton, Hon. Secretary", "Tom Fletcher, Chair",
		"Joan Whitby", "John Whitby")
	s.Press("f4")
	s.Row("▸ Name", "Tom Fletcher")
	s.Press("f4")
	s.Row("▸ Name", "Ruth Pemberton")
	s.Press("ctrl+s", "2", "left", "+", "whitby", "ctrl+s") // two are called so
	s.Want("“whitby” is part of 2 names")
	m := last(s)
	s.That(m.With(meeting.Chair)[0].Person.Office == "Chair", "the chair is %+v", m.With(meeting.Chair))
	s.That(m.With(meeting.Secretary)[0].Person == meeting.Person{
		Honorific: "Ms", Name: "Ruth Pemberton", Office: "Hon. Secretary",
	},
		"the secretary is %+v", m.With(meeting.Secretary))
}

// The place on the papers is where the body is by its name, then where the last meeting was; nobody's is guessed.
func TestThePlaceOnThePapersFollowsTheBody(t *testing.T) {
	s := story.On(t, nil).Press("enter", "giao ban tuan", "enter")
	city := text.NewCity[lang.Vietnamese]
	s.Row(city, "....")
	s.Type("Văn phòng Sở Nội vụ")
	s.WantNot("Hà Nội")
	s.Press("tab", "tab", "Sở Nội vụ tỉnh Hòa Bình")
	s.Row(city, "Hòa Bình")
	s.Press("ctrl+s")
	i := last(s).Info
	s.That(i.City == "Hòa Bình" && i.Superior == "Sở Nội vụ tỉnh Hòa Bình", "it is %+v", i)
	s.Find("danh sach cuoc hop")
	s.Press("down", "enter", "giao ban tuan", "enter")
	s.Row(city, "Hòa Bình")
	s.Type("Sở Y tế thành phố Cần Thơ")
	s.Row(city, "Cần Thơ")
}

// What went wrong before the screen opened is said above what was asked for, and does not keep it away.
func TestANewMeetingOpensBelowWarnings(t *testing.T) {
	asked := func(o *tui.Options) {
		o.New, o.Kind, o.Warnings = true, "giao-ban", []error{errors.New("the backup"), story.ErrDisk}
	}
	s := story.On(t, nil, asked)
	s.Want(story.ErrDisk.Error())
	s.Press("esc")
	s.Want("the backup")
	s.Press("enter")
	s.Row("▸", text.NewOrganisation[lang.Vietnamese])
	s.Want("Họp giao ban")
}

// A meeting that an earlier version left half made is gone on with, with all that was typed.
func TestAHalfMadeMeetingIsGoneOnWith(t *testing.T) {
	whole := `{"at":4,"lang":"vi","typed":[["tong-ket",null,"2027",null],["Hội nghị Cụm 2","Cụm 2","Bộ Tư pháp","08:30 2027-12-20","Hội trường A",null],["Vụ A\nVụ B"],` +
		`["ông Nguyễn Văn An, Vụ trưởng",null,"Lê Thị Bình\nTrần Cường","Lãnh đạo Bộ"],["10 | Điểm danh | Thư ký\n5 | Giải lao"],["Cờ thi đua Ngành","2",null,"Bằng khen",null,null],` +
		`["Ban tổ chức",null,null,null,null,null,null,null,null]]}`
	older := `{"at":1,"typed":[["mid-year","2027"],[null,"Cụm 2",null,null,null],null,null,null,null,["Bộ Tư pháp","Ban tổ chức",null,null,null,null,null,null,null,null]]}`
	for _, saved := range []string{whole, older} {
		s := story.On(t, nil)
		s.That(s.Desk.SaveSetting(newmeeting.LegacyDraftKey, []byte(saved)) == nil, "it is not saved")
		s.Press("enter")
		s.Row("▸", text.HomeGoOn[lang.Vietnamese])
		s.Press("enter")
		s.Want("Cụm 2", "2027", "Bộ Tư pháp")
		s.Press("f4")
		m := last(s)
		s.That(m.Info.Year == 2027 && m.Info.Cluster == "Cụm 2" && m.Info.Agency == "Ban tổ chức" && m.Info.Superior == "Bộ Tư pháp",
			"it is %+v", m.Info)
		s.That(len(s.Desk.Settings[newmeeting.LegacyDraftKey]) == 0, "it is there still")
		if saved == older {
			s.That(m.Info.Title == meeting.Templates()[1].TitleIn(2027), "it is %+v", m.Info)
			continue
		}
		s.That(m.Info.Title == "Hội nghị Cụm 2" && m.Info.Place == "Hội trường A" && m.Info.Start.Equal(time.Date(2027,
			12, 20, 8, 30, 0, 0, meeting.Zone)),
			"it is %+v", m.Info)
		s.That(len(m.Officers) == 3 && m.Officers[2].Role == meeting.Teller && len(m.Guests) == 1 && len(m.Items) == 2,
			"there are %+v", m.Officers)
		s.That(len(m.Titles) == 2 && m.Titles[0].Name == "Cờ thi đua Ngành" && m.Titles[0].Rule.Quota == 2 && m.Titles[1].Name == "Bằng khen",
			"the titles are %+v", m.Titles)
		s.Press("f4") // the list that was typed
		s.Want("Vụ A", "Vụ B")
		s.Press("ctrl+s")
		s.That(len(last(s).Units) == 2, "the units are %+v", last(s).Units)
	}
}

// The kind that the command line names is that of one meeting: the next is chosen again.
func TestAKindThatWasAskedForIsNotForGood(t *testing.T) {
	s := story.On(t, nil, func(o *tui.Options) { o.New, o.Kind = true, "giao-ban" })
	s.Press("esc", "enter")
	s.Says(text.MeetingTypePick)
}

// In a hurry a cluster, a club and a board are each at their first item after the kind, the body's name and four keys.
func TestEveryBodyIsAtItsFirstItemInAHurry(t *testing.T) {
	for _, c := range []struct {
		speaks      lang.Lang
		finds, body string
	}{
		{lang.Vietnamese, "tong ket", "Cụm 2"},
		{lang.English, "annual", "Riverside Chess Club"},
		{lang.English, "board", "Riverside Trust"},
	} {
		s := story.On(t, nil, func(o *tui.Options) { o.Lang = c.speaks })
		s.Press("enter", c.finds, "enter", c.body, "f4", "enter")
		m := last(s)
		s.That(m.Phase() == meeting.Running && s.Presses == 4, "%s is %s after %d keys", c.body, m.Phase(), s.Presses)
	}
}

// The box for members names the key that takes a file, and that key does so.
func TestTheBoxOfMembersLeadsToAFile(t *testing.T) {
	s := story.On(t, nil)
	begins(s, "Cụm 2")
	s.Press("f4")
	s.Want("Ctrl+O:")
	s.Press("ctrl+o")
	s.Says(text.RosterPick)
}

// An agenda as it was sent round takes the place of the proposed one, whether it is pasted on its screen or in its form; what is pasted
// after it begins a line of its own.
func TestAPastedAgendaTakesThePlaceOfTheProposal(t *testing.T) {
	for _, inForm := range []bool{false, true} {
		s := story.On(t, nil)
		begins(s, "Cụm 2")
		if inForm {
			s.Find("nghi trinh")
		}
		s.Unchanged(func() { s.Paste("1. Khai mạc\r\n\r\n2.\tBáo cáo\r\n") })
		s.Paste("5\tBế mạc\tChủ trì")
		s.Want("10 | Khai mạc", "10 | Báo cáo")
		s.Press("ctrl+s")
		items := last(s).Items
		s.That(len(items) == 3 && items[1].Name == "Báo cáo" && items[2].Minutes == 5 && items[2].Who == "Chủ trì",
			"%+v", items)
		s.That(inForm || !strings.Contains(s.Screen(), "nghị trình,"), "it is still to be said")
	}
	s := story.On(t, story.Begun(3, 3))
	s.Paste("1. Khai mạc\n2. Báo cáo")
	s.WantNot("10 | Khai mạc")
}

// Saving what is proposed accepts it, as the key for what comes next does: it is said, and nothing is recorded.
func TestSavingAProposalAcceptsIt(t *testing.T) {
	s := story.On(t, nil)
	before := begins(s, "Cụm 2").Head().Seq
	for _, topic := range []meeting.Topic{meeting.AskAgenda, meeting.AskPapers} {
		due := text.DueSetUp[topic][lang.Vietnamese]
		for n := 0; n < 20 && !strings.Contains(s.Screen(), "F4  "+due); n++ {
			s.Press("f4", "esc")
		}
		s.Press("f4", "ctrl+s", "1")
		s.WantNot("╭─", due)
		s.That(!strings.Contains(s.Line("Chưa ghi"), text.MissingTopics[string(topic)][lang.Vietnamese]),
			"%s is not said",
			topic)
	}
	s.That(last(s).Head().Seq == before, "something was recorded")
}

// A meeting that is made in the evening is not late before it has begun, and a place that was left empty is not held against it.
func TestANewMeetingIsNotLateAndLacksWhatComesNext(t *testing.T) {
	s := story.On(t, nil)
	s.Wait(4*3600 + 31*60)
	start := begins(s, "Cụm 2", "Vụ A").Info.Start
	s.That(start.After(s.Now()) && start.Sub(s.Now()) < 5*time.Minute, "at %s it is proposed for %s", s.Now(), start)
	s.Press("1")
	s.Want("Chưa khai mạc")
	s.Want("Chưa ghi: chủ trì", "F4  "+text.DueChair[lang.Vietnamese])
}
