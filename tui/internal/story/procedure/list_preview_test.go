package procedure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// submitFirstList opens a new meeting of the given type, and submits lines as its list of members.
func submitFirstList(t *testing.T, l lang.Lang, key string, lines ...string) *story.Story {
	t.Helper()
	s := openListForm(t, l, key)
	s.Type(strings.ReplaceAll(strings.Join(lines, "\n"), "\t", "|"))
	return s.Press("f4")
}

// openListForm opens the form for the members of a new meeting of the given type, after any steps of prepare.
func openListForm(t *testing.T, l lang.Lang, key string, prepare ...func(*story.Story)) *story.Story {
	t.Helper()
	kind, last := meeting.TemplateOf(key, meeting.TemplatesIn(l, nil, story.StartTime)), 0
	setup := kind.For("Cụm Mây").Setup(2020, story.StartTime, func() meeting.ID {
		last++
		return meeting.ID(fmt.Sprint("t", last))
	})

	s := story.OpenIn(t, l, meeting.NewMeetingEvents(setup, meeting.ConciseMinutes, kind.InitialEvents()...))
	for _, step := range prepare {
		step(s)
	}
	s.Show(ui.AttendanceScreen).Find(s.M().Info.Settings.Substitute(l, text.MembersList.Label))
	return s
}

func TestFirstList_ProposesPeopleIfRareNamesHavePosts(t *testing.T) {
	s := submitFirstList(t, lang.Vietnamese, "general", "Hà Thị Sen, Chủ tịch", "Mạc Văn Trúc, Thư ký", "Âu Thị Cúc")
	m := s.Press("f4").M()
	s.Assert(m.Info.Settings.Persons && m.Units[1].Name == "Mạc Văn Trúc", "the second member is %q", m.Units[1].Name)

	s = submitFirstList(t, lang.Vietnamese, "general", "Mây Hồng, Chủ tịch", "Tân Mây, Chủ tịch")
	m = s.M()
	s.Assert(!m.Info.Settings.Persons && len(m.Units) == 2, "%d organisations are saved at once, want 2", len(m.Units))
}

func TestListPreview_TakesVotesOfSelectedRows(t *testing.T) {
	s := submitFirstList(t, lang.English, "board",
		"Ada Reed", "Ben Holt (staff)", "Cy Marsh (staff)", "Di Frost (staff)")
	s.WantNot("bonus")

	m := s.Press("end", "x", "shift+up", "shift+up", "x", "f4").M()
	s.Assert(len(m.Units) == 4, "%d members", len(m.Units))
	for i, u := range m.Units {
		s.Assert(m.Participation(u.ID).NoVote == (i > 0), "%s: %+v", u.Name, m.Participation(u.ID))
	}
}

func TestListPreview_ProposesChairAfterName(t *testing.T) {
	for _, line := range []string{"Ada Reed (chair)", "Ada Reed (chair)\tHead gardener"} {
		s := submitFirstList(t, lang.English, "board", line, "Ben Holt (vice chair)", "Cy Marsh (staff)")
		s.Want("Ada Reed will chair.")
		s.Press("home", ",").WantNot("will chair")

		chairs := s.Press(",", ",", "f4").M().With(meeting.Chair)
		s.Assert(len(chairs) == 1 && chairs[0].Person.Name == "Ada Reed", "the chairs are %v", chairs)
	}
}

func TestListPreview_ProposesHeadsOfCluster(t *testing.T) {
	for list, want := range map[string]string{
		"Vụ Một (Cụm trưởng)\nVụ Hai (Cụm phó)\nVụ Ba":                       "Vụ Một",
		"Vụ Một (Cụm trưởng)\tLê Thị Na\nVụ Hai (Phó Cụm trưởng)\tVũ Văn Bo": "Lê Thị Na",
		"Vụ Một\tBà Lê Thị Na (Cụm trưởng)\nVụ Hai\tÔng Vũ Văn Bo (Cụm phó)": "Lê Thị Na",
		"Vụ Một\tLê Thị Na (Cụm trưởng)\nVụ Hai\tVũ Văn Bo (Phó Trưởng Cụm)": "Lê Thị Na",
	} {
		s := submitFirstList(t, lang.Vietnamese, "", list)
		s.Want("Cụm trưởng: " + want)

		heads := ui.OrZero(s.Press("f4").M().ClusterHeads)
		s.Assert(heads.Head.Name == want && len(heads.Deputies) == 1, "the heads are %+v", heads)
	}
}

func TestMemberList_AsksAboutNamesOnOneLine(t *testing.T) {
	for keys, want := range map[string]int{"enter": 3, "down enter f4": 1, "esc f4 enter": 3} {
		s := submitFirstList(t, lang.English, "board", "Ada Reed, Treasurer, Ben Holt, Cy Marsh")
		s.Want("or several?")

		m := s.Press(strings.Fields(keys)...).M()
		s.Assert(len(m.Units) == want, "%s gives %d members", keys, len(m.Units))
	}
}

func TestMemberList_PreviewsHoldingThatLooksLikeTotal(t *testing.T) {
	for _, heading := range []string{"Owner\tVotes", ""} {
		s := submitFirstList(t, lang.English, "owners",
			heading, "Ada Ash\t1", "Ben Birch\t1", "Cy Cedar\t2", "Di Dock\t1", "Ed Elm\t1")
		s.Want("the pasted list")

		m := s.Press("f4", "f4").M()
		s.Assert(len(m.Units) == 5, "%d members", len(m.Units))
	}
}

func TestMemberList_PreviewsRowWithoutStakeAmongOthers(t *testing.T) {
	rows := []string{"Hà Thị Sen | 60", "Mạc Văn Trúc | 25", "Âu Thị Cúc | 12"}
	want := submitFirstList(t, lang.Vietnamese, "chung-cu", rows...).M().Units

	s := submitFirstList(t, lang.Vietnamese, "chung-cu", append([]string{"Chung Cư Mây"}, rows...)...)
	s.Assert(len(s.M().Units) == 0, "the list is saved before its preview")

	got := s.Press("space", "f4").M().Units
	isSame := func(a, b *meeting.Unit) bool { return a.Name == b.Name && a.Stake == b.Stake }
	s.Assert(len(want) == len(rows) && slices.EqualFunc(got, want, isSame), "the heading changes the members")
}

func TestMemberList_SavesListWithoutAnyStakesAtOnce(t *testing.T) {
	s := submitFirstList(t, lang.Vietnamese, "chung-cu", "Hà Thị Sen", "Mạc Văn Trúc", "Công ty TNHH Mây")
	s.Assert(len(s.M().Units) == 3, "%d members", len(s.M().Units))
}

func TestListPreview_SwitchesBetweenPeopleAndOrganisations(t *testing.T) {
	s := submitFirstList(t, lang.Vietnamese, "general", "Lê Thị Na, Giáo viên", "Vũ Văn Bo", "Hà Thị Cúc")
	s.WantText(text.RosterOfPeople)
	s.WantNoEvents(func() { s.Press("p").WantText(text.RosterOfUnits) })

	m := s.Press("p", "f4").M()
	s.Assert(m.Info.Settings.Persons && m.Units[0].Name == "Lê Thị Na", "%+v, %+v", m.Info.Settings, m.Units[0])
	m = s.Press("ctrl+z").M()
	s.Assert(!m.Info.Settings.Persons && len(m.Units) == 0, "undo leaves %+v and %d members", m.Info.Settings,
		len(m.Units))
}
