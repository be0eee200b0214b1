package procedure_test

import (
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/roster"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// The new meeting has last year's members, agenda, awards, heads and open
// actions.
func TestNextMeeting_CopiesLastYear(t *testing.T) {
	events := append(story.Begun(13, 12),
		meeting.HeadsAnnounced{
			ID:   "h1",
			Year: 2021,
			Head: meeting.Person{Honorific: "ông", Name: "Bạch Quốc An", Office: "Vụ trưởng Vụ Pháp luật quốc tế"},
		},
		meeting.ActionGiven{
			ID: "k1", Text: "Kiện toàn Hội đồng", Owner: "Các đơn vị",
		},
		meeting.Closed{})
	s := story.Open(t, events, story.StartAtHome).Press("f4")
	s.Press("f4", "space", "f4", "17/12/2021").WantText(text.AfterName.Label) // with the review of actions
	s.Want("năm 2021", "14:00")
	s.Press("ctrl+s")
	s.WantText(text.AfterMade, 13, 1)
	t.Logf("from last year alone: %d keys, %d letters", s.Presses, s.Letters)
	s.Assert(s.Presses+s.Letters < 30, "it took %d keys", s.Presses)

	m := s.Backend.Replay(t, s.MeetingIDs()[1])
	s.Assert(m.Info.Year == 2021 && len(m.Units) == 13 && len(m.Elections) == 2 &&
		m.Elections[1].From == m.Elections[0].ID,
		"the meeting is %+v", m.Info)
	s.Assert(m.ClusterHeads != nil && m.ClusterHeads.Head.Name == "Bạch Quốc An" &&
		m.With(meeting.Chair)[0].Person.Name == "Bạch Quốc An",
		"the heads are %+v", m.ClusterHeads)
	s.Assert(len(m.Actions) == 1 && m.Actions[0].Origin != "" && m.Items[1].Type == meeting.FollowUp,
		"the follow-ups are %+v", m.Actions)
	s.Show(ui.DecisionsScreen).Press("left")
	s.Want("Kiện toàn Hội đồng")
	s.Show(ui.AttendanceScreen).Press("ctrl+a").Show(ui.AgendaScreen).Press("enter", "enter") // no projector
	s.Assert(s.Backend.Replay(t, s.MeetingIDs()[1]).Phase() == meeting.Running, "the meeting did not begin")
}

func TestNextMeeting_AdjustsForSummerTime(t *testing.T) {
	london, err := time.LoadLocation("Europe/London")
	if err != nil {
		t.Fatal(err)
	}
	setup := story.Conference(3)
	setup.Info.Locale = meeting.Locale{Language: meeting.Britain}
	setup.Info.Start = time.Date(2020, time.March, 3, 19, 0, 0, 0, london)
	events := append([]meeting.Body{setup}, story.Begun(3, 3)[1:]...)
	s := story.Open(t, append(events, meeting.Closed{}))
	s.Restart(story.StartAtHome, func(o *tui.Options) { o.Now = func() time.Time { return s.Now().In(london) } })
	storytest.KeepAgenda(s.Press("f4"), "7 pm 1 June 2021").Press("ctrl+s")
	i := s.Backend.Replay(t, s.MeetingIDs()[1]).Info
	s.Assert(i.Locale.Offset == 60 && i.Start.Equal(time.Date(2021, time.June, 1, 18, 0, 0, 0, time.UTC)),
		"it begins at %v, %+v", i.Start, i.Locale)
}

func TestNextMeeting_ConfirmsDuplicateYear(t *testing.T) {
	s := story.Open(t, append(story.Begun(3, 3), meeting.Closed{}), story.StartAtHome)
	next := func() {
		s.Find("ke tiep")
		storytest.KeepAgenda(s, "")
	}
	next()
	s.Press("ctrl+s")
	s.Find("danh sach hoi nghi")
	next()
	s.Press("ctrl+s")
	s.WantText(text.AfterTwinTitle)
	s.Want("năm 2021")
	s.Press("esc")
	s.WantText(text.AfterName.Label) // the form returns with its text
	s.Assert(len(s.MeetingIDs()) == 2, "%v", s.MeetingIDs())
	s.Press("ctrl+s", "enter")
	s.Assert(len(s.MeetingIDs()) == 3, "%v", s.MeetingIDs())
}

// This year's head and deputies appear with the officers.
func TestCurrentHeads_AreListedAndEditable(t *testing.T) {
	s := story.Open(t, append(story.Created(5), meeting.ClusterHeadsNamed{
		Head:     meeting.Person{Honorific: "ông", Name: "Bạch Quốc An"},
		Deputies: []meeting.Person{{Honorific: "ông", Name: "Phan Anh Tuấn"}, {Name: "Lê Thị Bình"}},
	}))
	s.Show(ui.AttendanceScreen).Press("left")
	s.Want("Trưởng Cụm năm 2020: ông Bạch Quốc An", "Phó Trưởng Cụm năm 2020: ông Phan Anh Tuấn",
		"Phó Trưởng Cụm năm 2020: Lê Thị Bình")
	s.Press("ctrl+o")
	s.Fill(story.Keep, "Trần Thị Hoa", story.Keep, "Cục trưởng", "bà")
	s.Want("ông Bạch Quốc An, Cục trưởng", "Phó Trưởng Cụm năm 2020: bà Trần Thị Hoa", "Lê Thị Bình")
	s.Press("ctrl+o")
	s.Fill(story.Keep, "", story.Keep, story.Keep, "", "") // the first deputy goes, the others stay
	s.WantNot("Trần Thị Hoa")
	s.Want("Phó Trưởng Cụm năm 2020: Lê Thị Bình")
	s.Find("truong, pho nam nay")
	s.Want(name.Capitalise(text.HeadsNow.Label[lang.Vietnamese]))
}

func TestNextMeeting_NeedsClosedMeeting(t *testing.T) {
	s := story.Open(t, story.Created(5), story.StartAtHome)
	s.Choose(text.AfterName).WantError(meeting.ErrNotHeld)
}

// The user opens the help while last year's meeting is still loading.
func TestNextMeeting_IsAbandonedIfUserMovesOn(t *testing.T) {
	s := story.Open(t, append(story.Begun(3, 3), meeting.Closed{})).WithTimers(story.StartAtHome)
	s.HoldCommands()
	s.Press("f4")
	s.Pause(10 * time.Second) // keys wait no longer
	s.Press("f1")
	s.ReleaseCommands()
	s.WantText(text.HelpTitle)
	s.Press("esc")
	s.WantNot(text.NewPlace[lang.Vietnamese])
	s.WantText(text.ActionsName)
}

func TestImportRoster_CreatesMeetingAfterPreview(t *testing.T) {
	s := story.Open(t, nil)
	s.SetRosterFile("/nhà/danh sách.xlsx", story.Roster(story.RosterHeader,
		[]string{"1", "Văn phòng Bộ", "ông Nguyễn Văn An", "Chánh Văn phòng", "024 1080", "97,5"},
		[]string{"2", "Thanh tra Bộ", "bà Lê Bình", "#REF!", "abc", "9"},
		[]string{"3", "Vụ Tổ chức cán bộ", "", "", "", "98"}))
	s.Press("down", "enter")
	s.Want("danh sách.xlsx")
	s.Press("enter", "enter")
	s.Want("Không lấy: 1 dòng có lỗi")
	s.Want("✗ Thanh tra Bộ", "#REF!", "D3", "“abc”", "E3")
	s.Press("up")
	s.Want("+ Văn phòng Bộ")
	s.Assert(len(s.MeetingIDs()) == 0, "something was written")
	s.Press("2", "enter", "enter", "f4", "Cụm 2", "f4")
	s.WantText(text.RosterImported, 2, 0)
	t.Logf("from a spreadsheet alone: %d keys, %d letters", s.Presses, s.Letters)
	m := s.Backend.Replay(t, s.MeetingIDs()[0])
	s.Assert(len(m.Units) == 2 && m.Units[0].Phone == "024 1080" && len(m.Items) > 0, "the members are %+v", m.Units)
	total, _ := m.Total(m.Units[1].ID)
	s.Assert(total == 9800, "the total is %v", total)
	s.Assert(m.Info.Start.In(meeting.Zone).Hour() == 14, "it begins at %v", m.Info.Start)
	s.Find("thong tin")
	s.Want("14:00 ngày 18/12/2020")
	s.Press("esc").Show(ui.AttendanceScreen).Press("ctrl+a").Show(ui.AgendaScreen).
		Press("enter", "enter") // no projector
	s.Assert(s.Backend.Replay(t, s.MeetingIDs()[0]).Phase() == meeting.Running, "the meeting did not begin")
}

func TestImportRoster_UpdatesExistingMembers(t *testing.T) {
	s := story.Open(t, story.Begun(3, 3))
	s.SetRosterFile("/nhà/danh sách.xlsx", story.Roster(story.RosterHeader,
		[]string{"1", "VĂN PHÒNG BỘ", "ông Nguyễn Văn An", "Chánh Văn phòng", "", "97,5"},
		[]string{"2", "Đơn vị mới", "", "", "", ""}))
	take := func() {
		s.Show(ui.AttendanceScreen).Press("ctrl+o", "enter")
	}
	take()
	s.WantText(text.RosterCount, 2, 0)
	s.WantText(text.RosterUpdated, 1)
	s.Press("up")
	s.Want("~ VĂN PHÒNG BỘ", "→ “Nguyễn Văn An”")
	s.Press("enter", "enter")
	m := s.M()
	office := m.Units[0]
	s.Assert(len(m.Units) == 3 && office.Representative.Name == "Nguyễn Văn An" && office.Name == "Văn phòng Bộ",
		"the members are %+v", m.Units)
	take()
	s.WantText(text.RosterSame, 1)
	s.WantNoEvents(func() { s.Press("enter") })
	s.WantText(text.RosterNothing)
	s.Press("esc")
	s.WantText(text.AttendanceName)
}

// The test also pastes a path, and tries a file that does not exist.
func TestImportRoster_RetriesWithAnotherEncoding(t *testing.T) {
	s := story.Open(t, story.Begun(3, 3))
	good := story.Roster(story.RosterHeader, []string{"1", "Vụ Hợp tác quốc tế", "bà Lê Bình", "", "", ""})
	s.Backend.Rosters = map[string]roster.Roster{
		"/nhà/cũ.csv":      story.Roster(story.RosterHeader, []string{"1", "Vụ Hîp t¸c", "", "", "", ""}),
		"/nhà/cũ.csvutf-8": good,
	}
	s.Show(ui.ScoresScreen).Press("ctrl+o")
	s.Paste("/nhà/cũ.csv")
	s.Press("enter")
	s.Want("Vụ Hîp t¸c")
	s.Press("ctrl+e")
	s.Want("~ Vụ Hợp tác quốc tế")
	s.Press("esc", "ctrl+o")
	s.Paste("/nhà/không có")
	s.Press("enter")
	s.WantText(text.Failed)
}

func TestImportRoster_AsksForUndetectedEncoding(t *testing.T) {
	s := story.Open(t, story.Begun(3, 3))
	s.Backend.Rosters = map[string]roster.Roster{
		"/nhà/cũ.csvtcvn3": story.Roster(story.RosterHeader,
			[]string{"1", "Vụ Hợp tác quốc tế", "bà Lê Bình", "", "", ""}),
	}
	s.Show(ui.ScoresScreen).Press("ctrl+o")
	s.Paste("/nhà/cũ.csv")
	s.Press("enter")
	s.WantText(text.RosterEncoding, "cũ.csv")
	s.Press("enter")
	s.Want("~ Vụ Hợp tác quốc tế")
}

func TestNextMeeting_CityFollowsVenue(t *testing.T) {
	s := story.Open(t, append(story.Begun(5, 5), meeting.Closed{}), story.StartAtHome)
	storytest.KeepAgenda(s.Press("f4"), "").Press("tab", "ctrl+u")
	s.Type("Nhà văn hóa, Sơn La")
	s.WantRow(text.NewCity[lang.Vietnamese], "Sơn La")
	s.Press("ctrl+s")
	i := s.Backend.Replay(t, s.MeetingIDs()[1]).Info
	s.Assert(i.City == "Sơn La" && i.Place == "Nhà văn hóa, Sơn La", "it is at %s, %s", i.Place, i.City)
}

func TestNextMeeting_CarriesDeferredItems(t *testing.T) {
	insert := func(id meeting.ID, name string) meeting.Body {
		return meeting.ItemInserted{ID: id, Name: name, Type: meeting.Other, Minutes: 10}
	}
	motion := meeting.Submission{ID: "m1", Question: "That the pavilion be sold", Rule: meeting.MotionRule()}
	s := storytest.InCommittee(t, insert("a", "Pavilion"), insert("b", "Parking"), insert("c", "Raffle"),
		meeting.MotionSubmitted{Item: "a", Submission: motion},
		meeting.ItemSkipped{Item: "a", Reason: "Deferred"}, meeting.ItemBegun{Item: "c"}, meeting.Closed{})
	s.Find("next meeting")
	storytest.KeepAgenda(s, "")
	s.Press("ctrl+s")
	s.Resize(160, 40)
	s.Want("Carried over: Pavilion; Parking.")
	motions := map[string]int{}
	for _, it := range s.Backend.Replay(t, s.MeetingIDs()[1]).Items {
		motions[it.Name] = len(it.Submissions)
	}
	_, parking := motions["Parking (carried over)"]
	_, raffle := motions["Raffle (carried over)"]
	s.Assert(motions["Pavilion (carried over)"] == 1 && parking && !raffle, "the motions per item are %v", motions)
}
