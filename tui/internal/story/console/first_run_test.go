package console_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// newBoard creates an English board meeting from the start screen, and saves
// the given members with F4.
func newBoard(t *testing.T, members string) *story.Story {
	t.Helper()
	s := story.Open(t, nil, func(o *tui.Options) { o.Lang = lang.English })
	s.Press("enter", "trustees", "enter", "f4", "Riverside Trust", "f4", "f4")
	s.Type(members)
	return s.Press("f4")
}

func TestMeetingTypes_OwnRegionComesFirstAndIsLabelled(t *testing.T) {
	for _, c := range []struct {
		speaks         lang.Lang
		english, first meeting.Language
	}{
		{lang.English, "", meeting.Britain},
		{lang.English, meeting.America, meeting.America},
		{lang.Vietnamese, meeting.America, meeting.Vietnam},
	} {
		s := story.Open(t, nil, func(o *tui.Options) { o.Lang, o.English = c.speaks, c.english }).Press("enter")
		s.WantRow("│ ▸", text.Languages[c.first])
		for line := range strings.Lines(s.Screen()) {
			s.Assert(!strings.Contains(line, "Annual") || strings.Contains(line, "English ("), "no label in %q", line)
		}
	}
}

func TestMeetingTypes_AreFoundByEverydayWords(t *testing.T) {
	for query, want := range map[string]string{"charity": "Charity", "agm": "Annual", "trustees": "Charity"} {
		s := story.Open(t, nil, func(o *tui.Options) { o.Lang = lang.English }).Press("enter", query)
		s.WantRow("│ ▸", want, text.Languages[meeting.Britain])
	}
	story.Open(t, nil).Press("enter", "hang tuan").WantRow("│ ▸", "giao ban tuần")
}

func TestMemberList_AppointsChairAndSecretary(t *testing.T) {
	s := newBoard(t, "Ann Lee, Treasurer\nMs Ruth Pemberton, Hon. Secretary\nTom Fletcher, Chair")
	s.Assert(showsText(s, "Ruth Pemberton will take the minutes"), "the officers are not reported")
	s.WantNot("╭─")
	m := storytest.LastMeeting(s)
	secretary := meeting.Person{Honorific: "Ms", Name: "Ruth Pemberton", Office: "Hon. Secretary"}
	s.Assert(len(m.Officers) == 2 && m.With(meeting.Secretary)[0].Person == secretary, "got %+v", m.Officers)
}

func TestMemberList_AppointsChairOnlyByThatOffice(t *testing.T) {
	for members, want := range map[string]int{
		"Lê Văn An, Trưởng phòng\nHà Thị Bình, Chuyên viên": 0,
		"Hà Thị Bình, Phó Giám đốc\nLê Văn An, Chủ trì":     1,
	} {
		s := story.Open(t, nil).Press("enter", "giao ban tuan", "enter", "f4", "Phòng A", "f4", "f4")
		s.Paste(members)
		s.Press("ctrl+s")
		s.Assert(len(storytest.LastMeeting(s).With(meeting.Chair)) == want, "got %+v", storytest.LastMeeting(s).
			Officers)
	}
}

func TestMemberList_AsksIfOfficeIsInDoubt(t *testing.T) {
	s := newBoard(t, "Ann Lee, Chair\nTom Fletcher, Chair\nRuth Pemberton, Membership Secretary")
	s.Want("3 of 3 can vote")
	s.Press("f4")
	s.Press("f4").Want("Add Chair")
	s.Press("f4", "f4").Want("Add Secretary")
	officers := storytest.LastMeeting(s.Press("f4")).Officers
	s.Assert(len(officers) == 0, "got %+v", officers)
}

func TestAddMember_AppointsSecretary(t *testing.T) {
	s := newBoard(t, "Tom Fletcher, Chair\nAnn Lee, Treasurer")
	s.Press("esc").Show(ui.AttendanceScreen).Press("+")
	s.Fill("", "Ruth Pemberton", "Secretary", "")
	s.Want("Ruth Pemberton will take the minutes")
	s.Assert(len(storytest.LastMeeting(s).With(meeting.Secretary)) == 1, "got %+v", storytest.LastMeeting(s).Officers)
}

func TestImportRoster_AppointsChairOfNewMeeting(t *testing.T) {
	s := story.Open(t, nil, func(o *tui.Options) { o.Lang = lang.English })
	s.SetRosterFile("/members.csv", story.Roster([]string{"Name", "Office"},
		[]string{"Ann Lee", "Treasurer"}, []string{"Tom Fletcher", "Chair"}))
	s.Press("down", "enter", "enter", "enter", "trustees", "enter")
	s.Press("2", "enter", "f4", "Riverside Trust", "f4")
	m := storytest.LastMeeting(s)
	s.Assert(len(m.Officers) == 1 && m.Officers[0].Person.Name == "Tom Fletcher", "got %+v", m.Officers)
}

func TestAgenda_IsEditedAsList(t *testing.T) {
	s := newBoard(t, "Tom Fletcher, Chair\nRuth Pemberton, Secretary")
	s.Show(ui.AgendaScreen).Want("Fri 18 Dec 2020, ")
	s.WantRow("Attendance and apologies", "Secretary", "5 min")
	s.Press("ctrl+e")
	s.Fill("Welcome", "Ruth", "15")
	s.WantRow("▸", "Welcome", "Ruth", "15 min")
	s.Resize(120, 30) // the main pane describes the selected item
	s.Want("Ruth", "15 min")
}

func TestAgenda_OffersDraftOfEarlierVersion(t *testing.T) {
	s := story.Open(t, story.Created(5))
	s.Assert(s.Backend.SaveDraft(story.MeetingID, ui.AgendaDraftKey, []byte("7 | Hedges | Clerk")) == nil, "no draft")
	s.Restart()
	storytest.OpenChecklistRow(s, text.AgendaName).Press("enter")
	s.WantRow("Hedges", "Clerk", "7 phút")
	left, err := s.Backend.Draft(story.MeetingID, ui.AgendaDraftKey)
	s.Assert(err == nil && len(left) == 0, "the draft is still there: %q, %v", left, err)
}

func TestIntro_IsOmittedOnClosedNominations(t *testing.T) {
	tip := story.Truncate(text.NominationsIntro[lang.Vietnamese], 15)
	s := story.Open(t, story.Begun(5, 5)).Show(ui.NominationsScreen).Press("f1")
	s.Want(tip)
	s.Press("esc", "van phong", "enter", "enter", "esc", "space")
	s.Assert(s.M().Elections[0].Closed, "the list is open")
	s.Press("f1")
	s.WantNot(tip)
}
