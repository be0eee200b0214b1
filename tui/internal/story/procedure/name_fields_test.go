package procedure_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// clubOf returns an English meeting of five people, all present. It adds
// default names to the given ones as needed.
func clubOf(names ...string) []meeting.Body {
	return story.WithSetup(storytest.MeetingOfPeople(append(names, "Joan Whitby", "Tom Fletcher",
		"Ruth Pemberton")[:5]...),
		func(s *meeting.Setup) {
			s.Info.Locale = meeting.Locale{Language: meeting.Britain}
		})
}

// An officer is a known person, however spelt. A new name needs no confirmation.
func TestOfficerForm_ResolvesOrConfirmsName(t *testing.T) {
	persons := storytest.MeetingOfPeople("Nguyễn Thị Hoa", "Hoàng Minh Long", "Trần Thu Hà", "Lê Hà", "Vũ Yến")
	units := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Officers, s.Guests = nil, nil
		for i, fullName := range []string{"Nguyễn Thị Hoa", "Hoàng Minh Long", "Trần Thu Hà", "Lê Hà", "Vũ Yến"} {
			s.Units[i].Representative = meeting.Person{Name: fullName}
		}
	})
	for _, met := range [][]meeting.Body{persons, units} {
		s := story.Open(t, met).Show(ui.AttendanceScreen).Press("left").Sign("+").Press("nguyen thi hoa", "ctrl+s").
			Sign("+").Press("hoang minh lon", "ctrl+s").Sign("+").Press("ha")
		s.WantRefused("ctrl+s", text.ErrSeveral, "ha", 2)
		s.Press("ctrl+u", "Hoàng Minh Lpng")
		s.WantRefused("ctrl+s", text.ErrNoMember, "Hoàng Minh Lpng")
		s.Want("→ Hoàng Minh Long")
		s.Press("ctrl+u", "Phan Chí Hiếu")
		s.Press("enter", "bà Vũ Yến, Kế toán", "ctrl+s") // with honorific and job title
		var names []string
		for _, o := range s.M().Officers {
			names = append(names, o.Person.Name)
		}
		s.Assert(slices.Equal(names, []string{"Nguyễn Thị Hoa", "Hoàng Minh Long", "Phan Chí Hiếu", "Vũ Yến"}),
			"the officers are %q", names)
	}
}

func TestOfficerForm_QueriesNameThatIsCutShort(t *testing.T) {
	s := story.Open(t, storytest.MeetingOfPeople("Nguyễn Thị Hoa", "Hoàng Minh Long"))
	s.Show(ui.AttendanceScreen).Press("left").Sign("+").Press("Hoàng Minh Lon")
	s.WantNoEvents(func() { s.Press("ctrl+s") })
	s.Want("→ Hoàng Minh Long")
}

// An owner is often a department, so only a near miss of a known name is
// queried.
func TestActionOwner_ConfirmsOnlyLikelyTypos(t *testing.T) {
	s := story.OpenIn(t, lang.English, clubOf("Nora Quinn", "Ha Nguyen"))
	give := func(owner ...string) string {
		s.GoTo(ui.DecisionsScreen).Sign("+").Press("Write to the council.", "tab")
		s.Press(owner...)
		s.Press("f4")
		return s.M().Actions[len(s.M().Actions)-1].Owner
	}
	s.Show(ui.DecisionsScreen).Press("left")
	for _, c := range []struct {
		keys []string
		want string
	}{
		{[]string{"Accounts department"}, "Accounts department"},
		{[]string{"Everybody"}, "Everybody"},
		{[]string{"ha n", "right", ", Nora"}, "Ha Nguyen, Nora Quinn"},
		{[]string{"Tom Fletcher, nora quinn and Ha Nguyen"}, "Tom Fletcher, Nora Quinn and Ha Nguyen"},
	} {
		got := give(c.keys...)
		s.Assert(got == c.want, "%q gives it to %q", c.keys, got)
	}
	s.Sign("+").Press("Write to the council.", "tab", "Nroa")
	s.WantNoEvents(func() { s.Press("f4", "ctrl+s") })
	s.Want("→ Nora Quinn")
	s.Press("ctrl+u", "Joan Whitby, Nroa")
	s.WantNoEvents(func() { s.Press("f4", "ctrl+s") })
	s.Want("“Nroa” is not in the list", "→ Joan Whitby, Nora Quinn")
	s.Press("right", "f4")
	last := s.M().Actions[len(s.M().Actions)-1]
	s.Assert(last.Owner == "Joan Whitby, Nora Quinn", "it is given to %q", last.Owner)
}

func TestSecondTeller_RejectsNumberAndQueriesCandidate(t *testing.T) {
	s := story.Open(t,
		append(storytest.MeetingOfPeople("Nguyễn Thị Hoa", "Hoàng Minh Long", "Trần Thu Hà", "Lê Hà", "Vũ Yến"),
			story.Counting(5, 5, 3, "a--")[len(story.Begun(5, 5)):]...))
	s.Show(ui.VoteScreen).Press("enter", "ctrl+k", "13")
	s.WantRefused("enter", text.ErrLetters, "13")
	s.WantRefused("enter", text.ErrLetters, "13")
	s.Press("ctrl+u", "6")
	s.WantRefused("ctrl+s", text.ErrLetters, "6")
	s.Press("ctrl+u", "thi hoa")
	s.WantRefused("ctrl+s", text.ErrStands, "Nguyễn Thị Hoa")
	s.Press("ctrl+u", "vu yen", "ctrl+s")
	s.Assert(s.M().Rounds[0].Second.Teller == "Vũ Yến", "%q counts", s.M().Rounds[0].Second.Teller)
}
