package procedure_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// meetingOfProvinces returns a meeting in which, ignoring diacritics, one
// member's name overlaps another's.
func meetingOfProvinces() []meeting.Body {
	return story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		for i, fullName := range []string{
			"Lạng Sơn", "Sơn La", "Thái Nguyên", "Sở Văn hóa, Thể thao và Du lịch", "Sở Y tế",
		} {
			s.Units[i].Name = fullName
		}
	})
}

// Once some members are marked, the others may be absent.
func TestNextStep_NeverMarksRemainingMembersPresent(t *testing.T) {
	s := story.Open(t, append(story.Created(5), meeting.ItemBegun{Item: story.ItemID(1)})).Show(ui.AttendanceScreen)
	s.Want("F4  Cả 5 đơn vị có mặt")
	s.Press("space")
	s.Want("F4  Điểm danh 4 đơn vị còn lại")
	s.Press("space", "f4", "enter")
	s.Want("F4  Bắt đầu mục 2")
	s.Assert(s.M().Counted(meeting.Present) == 2, "%d are present", s.M().Counted(meeting.Present))
}

func TestMenu_RecordsOnlyCommandTypedByName(t *testing.T) {
	s := story.OpenIn(t, lang.English, append(story.Created(5), meeting.ItemBegun{Item: story.ItemID(1)}))
	for _, at := range []string{"1", "2", "3", "4", "6"} {
		for _, typed := range []string{"", "quorum", "roll call", "everybody", "present members", "election"} {
			s.Press(at)
			s.WantNoEvents(func() { s.Find(typed) })
			s.Press("esc", "esc")
		}
	}
	s.Show(ui.AttendanceScreen)
	s.Find("others present")
	s.Assert(s.M().Counted(meeting.Present) == 5, "its name does not find it: %d are present",
		s.M().Counted(meeting.Present))
}

func TestNamePicker_PrefersExactMatch(t *testing.T) {
	s := story.Open(t, meetingOfProvinces()).Show(ui.NominationsScreen).Sign("+").
		Press("sơn la", "tab", "son la", "enter")
	n := s.M().Election(story.MinistryAward).Nominees
	s.Assert(len(n) == 1 && n[0].Unit == story.MemberID(2) && n[0].By == "Sơn La", "the nominees are %+v", n)

	s = story.Open(t, storytest.MeetingOfPeople("Ngô Quang Quân", "Ngô Quang Quân Anh", "Dương Thị Yến", "Lê Hà",
		"Trần Long"))
	s.Show(ui.AttendanceScreen).Press("right", "right").Sign("+")
	for _, fullName := range []string{"Ngô Quang Quân", "Dương Thị Yến"} {
		s.FirstField()
		s.Press("tab", "tab", "ctrl+u")
		s.Type(fullName)
		s.Press("ctrl+s", "enter")
		s.Assert(s.M().Officers[0].Person.Name == fullName, "the chair is %+v", s.M().Officers)
	}
}

// The audience will see the name, so a near miss or a failed search must be confirmed.
func TestNamePicker_ConfirmsUnknownName(t *testing.T) {
	s := story.Open(t, meetingOfProvinces())
	for screen, none := range map[string]func() bool{
		"4": func() bool { return len(s.M().Election(story.MinistryAward).Nominees) == 0 },
		"3": func() bool { return len(s.M().Speeches) == 0 },
	} {
		s.Sign(screen).Sign("+").Press("thai nguyem", "enter")
		s.Want("? “thai nguyem”", "Thái Nguyên")
		s.Press("delete", "esc").Sign("+").Press("intl law", "enter").Want("? “intl law”")
		s.Press("delete", "esc")
		s.Assert(none(), "an unknown name was accepted")
	}
	s.Show(ui.NominationsScreen).Sign("+").Press("down", "tab", "thai nguyem")
	s.WantNoEvents(func() { s.Press("ctrl+s", "ctrl+s", "f4") })
	s.Want("→ Thái Nguyên")
	s.Press("right", "enter")
	s.Assert(s.M().Election(story.MinistryAward).Nominees[0].By == "Thái Nguyên", "nominated was %+v",
		s.M().Election(story.MinistryAward).Nominees[0])
}

// F4 saves a form, but not a value that has a warning.
func TestForm_NeedsEnterToAcceptWarning(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Committee(5))
	s.Press("f5", "That the rent be raised", "tab", "Ruth", "tab", "Nari")
	s.WantNoEvents(func() { s.Press("f4", "f4") })
	s.Want("“Nari” is not in the list")
	s.Press("up") // leaving the field does not clear the warning
	s.WantNoEvents(func() { s.Press("f4") })
	s.Want("“Nari” is not in the list")
	s.Press("ctrl+u", "nair", "f4")
	r := s.M().Rounds[0]
	s.Assert(r.Mover == "Ruth Pemberton" && r.Seconder == "Priya Nair", "moved by %q, seconded by %q", r.Mover,
		r.Seconder)
}

// The form must ask for the secretary even if other officers are missing too.
func TestMissingSecretary_OpensFormForSecretary(t *testing.T) {
	s := story.OpenIn(t, lang.English,
		storytest.MeetingOfPeople("Ada Brook, Chair", "Ben Carter, Vice-Chair", "Cora Dale, Secretary", "Dan Ellis",
			"Eve Frost"))
	s.Press("f7", "no secretary", "enter", "cora", "ctrl+s")
	o, cora := s.M().Officers, meeting.Person{Name: "Cora Dale", Office: "Secretary"}
	s.Assert(len(o) == 1 && o[0].Role == meeting.Secretary && o[0].Person == cora, "the officers are %+v", o)
}

// Correcting only the person's name keeps the job title.
func TestOfficerForm_FillsJobTitleOfKnownPerson(t *testing.T) {
	s := story.Open(t,
		storytest.MeetingOfPeople("Ngô Quang Quân, Văn thư", "Dương Thị Yến, Thủ quỹ", "Lê Hà, Kế toán", "Phạm Khánh",
			"Đỗ Long"))
	s.Show(ui.AttendanceScreen).Press("right", "right").Sign("+").Press("quang quan")
	s.WantRow("Enter", "Ngô Quang Quân")
	s.Press("tab")
	s.WantRow("Chức vụ", "Văn thư")
	s.Press("ctrl+s", "enter", "yen", "ctrl+s")
	s.WantRow("Dương Thị Yến", "Thủ quỹ")
	s.Press("enter", "Dương Hải Yến", "enter", "enter", "ctrl+s")
	s.WantRow("Dương Hải Yến", "Thủ quỹ")
}

// An ambiguous name is refused.
func TestActionOwner_ExpandsToFullNames(t *testing.T) {
	s := story.Open(t, storytest.MeetingOfPeople("Phạm Khánh", "Đỗ Hoàng Long", "Trần Thu Hà", "Lê Hà", "Vũ Yến")).
		Show(ui.DecisionsScreen).Sign("+").Press("Nộp báo cáo.")
	s.Press("ctrl+s", "enter", "Khánh, Long")
	s.WantRow("Enter", "Phạm Khánh, Đỗ Hoàng Long")
	s.Press("tab", "yến và Hà")
	s.WantNoEvents(func() { s.Press("f4", "f4") })
	s.WantError(text.ErrSeveral, "Hà", 2)
	s.Press("ctrl+u", "yến và thu hà", "f4")
	task := s.M().Actions[0]
	s.Assert(task.Owner == "Phạm Khánh, Đỗ Hoàng Long" && task.With == "Vũ Yến và Trần Thu Hà", "the action is %+v",
		task)

	s = story.Open(t, meetingOfProvinces()) // a name may have a comma itself
	s.Show(ui.DecisionsScreen).Sign("+").
		Press("Nộp báo cáo.", "ctrl+s", "enter", "y te, Sở Văn hóa, Thể thao và Du lịch, thái nguyên", "f4")
	owner := s.M().Actions[0].Owner
	s.Assert(owner == "Sở Y tế, Sở Văn hóa, Thể thao và Du lịch, Thái Nguyên", "the action is for %q", owner)
}

func TestSpeakerPicker_FindsSubstituteByEitherName(t *testing.T) {
	for _, typed := range []string{"vu van em", "thu ha"} {
		s := story.Open(t, append(storytest.MeetingOfPeople("Phạm Khánh", "Đỗ Long", "Trần Thu Hà", "Lê Hà", "Vũ Yến"),
			meeting.SubstituteNamed{Unit: story.MemberID(3), Person: meeting.Person{Name: "Vũ Văn Em"}}))
		s.Show(ui.SpeakersScreen).Sign("+")
		s.Type(typed)
		s.Press("enter", "ctrl+s")
		sp := s.M().Speeches
		s.Assert(len(sp) == 1 && sp[0].Speaker == "Vũ Văn Em" && sp[0].Unit == story.MemberID(3), "%q has queued %+v",
			typed,
			sp)
	}
}

// Hoa and Hòa are different people, although a search without diacritics finds
// both.
func TestNamePicker_KeepsNamesWithDifferentDiacriticsApart(t *testing.T) {
	s := story.Open(t, storytest.MeetingOfPeople("Nguyễn Thị Hoa", "Phạm Khánh", "Đỗ Long", "Lê Hà", "Vũ Yến")).
		Show(ui.NominationsScreen).Sign("+").Press("Nguyễn Thị Hòa", "tab")
	s.Want("? “Nguyễn Thị Hòa”", "Nguyễn Thị Hoa")
	s.Press("ctrl+y", "enter", "nguyen thi hoa", "enter", "enter")
	n := s.M().Election(story.MinistryAward).Nominees
	s.Assert(len(n) == 2 && n[0].Name == "Nguyễn Thị Hòa" && n[1].Unit == story.MemberID(1), "the nominees are %+v", n)
}

// This holds for names in any script. A device that an earlier version
// admitted keeps its stored name.
func TestDevice_UndoesOnlyOwnEvents(t *testing.T) {
	for _, two := range [][2]string{{"Nguyễn Thị Hoa", "Nguyễn Thị Hòa"}, {"Анна", "Мария"}, {"Lan", "Lân"}} {
		d, now := story.NewBackend(), &story.Clock{}
		d.Record(t, story.MeetingID, now, story.Counting(5, 5, 3)...)
		at := func(seat tui.Device, keys ...string) int {
			t.Helper()
			seat.Role, seat.ReconnectCode = meeting.CountSeat, "12345678"
			s := &story.Story{T: t, Backend: d, Clock: now}
			s.Run(tui.NewDeviceBackend(d, seat),
				tui.Options{MeetingID: story.MeetingID, Device: &seat, Now: now.Now, Theme: "dark"})
			s.Press(keys...)
			return len(s.M().Rounds[0].Papers)
		}
		if n := at(tui.Device{Name: two[0]}, "1", "enter"); n != 1 {
			t.Fatalf("%s has entered %d papers", two[0], n)
		}
		if n := at(tui.Device{Name: two[1]}, "ctrl+z"); n != 1 {
			t.Errorf("%s undid the paper of %s", two[1], two[0])
		}
		if n := at(tui.Device{Name: two[0]}, "ctrl+z"); n != 0 {
			t.Errorf("%s cannot undo their own paper", two[0])
		}
	}
	if (tui.Device{Name: "Анна"}).Machine() == (tui.Device{Name: "Олег"}).Machine() {
		t.Error("Анна has no distinct machine name")
	}
}

func TestNameField_PreviewsAmbiguityThatEnterReports(t *testing.T) {
	t.Parallel()
	for _, open := range []func(testing.TB, []meeting.Body, ...func(*tui.Options)) *story.Story{
		story.Open, story.OpenMirrored,
	} {
		s := open(t, story.Begun(13, 13)).Show(ui.NominationsScreen).Press("thanh tra", "tab", "quoc te")
		s.Want("Có 2 tên khớp", "→ Vụ Hợp tác", "· Vụ Pháp", "luật quốc tế")
		s.WantRefused("enter", text.ErrSeveral, "quoc te", 2)
		s.Press(" hop tac").Want("Enter Vụ Hợp tác quốc tế")
		s.WantNot("tên khớp")
		s.Press("enter", "esc")
		by := s.M().Elections[0].Nominees[0].By
		s.Assert(by == "Vụ Hợp tác quốc tế", "the proposer is %q", by)

		s.Show(ui.DecisionsScreen).Press("left").Sign("+").Press("Nộp báo cáo", "tab", "thanh tra, quoc te").
			Want("Có 2 tên khớp")
		s.WantNot("Enter Thanh tra Bộ")
	}
}
