package typing_test

import (
	"reflect"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// takeMinutesNow opens an empty page on an empty database.
func takeMinutesNow(t *testing.T, l lang.Lang) *story.Story {
	t.Helper()
	return story.OpenIn(t, l, nil).Press("ctrl+n")
}

// pageMeeting returns the newest meeting, rebuilt from its saved events.
func pageMeeting(s *story.Story) *meeting.Meeting {
	ids := s.MeetingIDs()
	return s.Backend.Replay(s.T, ids[len(ids)-1])
}

func TestTakeMinutesNow_OpensEmptyPage(t *testing.T) {
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		for _, keys := range [][]string{{"ctrl+n"}, {"up", "enter"}} {
			s := story.OpenIn(t, l, nil)
			s.Want(name.Capitalise(text.HomePage.Label[l]))
			s.Press(keys...)
			s.Press("ctrl+z", "Hello", "esc")
			m := pageMeeting(s)
			s.Assert(m.Phase() == meeting.Running && m.ItemText(m.Items[0]) == "Hello", "the text is missing")
			isToday := m.Info.Locale.Date(m.Info.Start) == m.Info.Locale.Date(s.Now())
			isPlain := m.HouseStyle.Masthead == meeting.PlainMasthead && m.Info.QuorumRule().IsNone()
			s.Assert(m.Info.Locale.Lang() == l && isToday && isPlain, "the details are %+v", m.Info)
		}
	}
}

func TestTakeMinutesNow_AsksForOrganisationAtClose(t *testing.T) {
	s := takeMinutesNow(t, lang.English).Press("Rents stay.", "f4", "enter", "Allotment Society", "enter")
	m := pageMeeting(s)
	s.Assert(m.Finishing() && m.Info.KnownOrganisation() == "Allotment Society", "the details are %+v", m.Info)
}

func TestTakeMinutesNow_ResumesOnPage(t *testing.T) {
	s := takeMinutesNow(t, lang.Vietnamese).Press("Quỹ còn")
	s.Restart(func(o *tui.Options) { o.MeetingID = s.MeetingIDs()[0] })
	s.Press(" đủ.", "esc")
	m := pageMeeting(s)
	s.Assert(m.ItemText(m.Items[0]) == "Quỹ còn đủ.", "the text is %q", m.ItemText(m.Items[0]))
}

func TestTakeMinutesNow_RemindsOfMirroredProjector(t *testing.T) {
	s := story.Open(t, nil)
	s.Backend.Settings["one-screen"] = []byte("on")
	s.Restart()
	s.Press("ctrl+n").WantText(text.ProjectorStillMirrors)
	s.Press("Quỹ còn đủ.").WantNot("Quỹ còn đủ.")
	s.SetUpProjector(text.ProjectorNone)
	s.Want("Quỹ còn đủ.")
}

func TestTakeMinutesNow_EarlierDateIsPrintedWithoutTimes(t *testing.T) {
	s := takeMinutesNow(t, lang.English).Press("Rents stay.")
	s.Find(text.InfoName.Label[lang.English])
	s.Fill("Committee", story.Keep, "3/11/2020")
	subject := strings.Join(paper.Minutes(pageMeeting(s)).Subject, " ")
	s.Assert(strings.HasSuffix(subject, "3 November 2020"), "the minutes say %q", subject)
}

func TestTakeMinutesNow_AllowsElection(t *testing.T) {
	s := typePage(t, "Present: Ann Reed, Dev Shah, Sue Lamb", "# Officers", "")
	s.Find("add an election")
	s.Press("Treasurer", "ctrl+s", "Dev offered.")
	wantItems(s, "Officers: Dev offered.")
	s.Assert(len(pageMeeting(s).Elections) == 1, "there is no election")

	s.Press("f4", "Dev Shah", "enter", "f4", "f4", "enter").Want("Dev Shah was elected unopposed", "Close the meeting")
}

func TestTakeMinutesNow_MastheadCanChange(t *testing.T) {
	s := takeMinutesNow(t, lang.Vietnamese)
	plain := paper.Minutes(pageMeeting(s))
	s.Find(text.HouseStyleName.Label[lang.Vietnamese])
	s.Press("tab", "right", "ctrl+s")
	m := pageMeeting(s)
	isChanged := m.HouseStyle.Masthead != meeting.PlainMasthead && !reflect.DeepEqual(plain, paper.Minutes(m))
	s.Assert(isChanged, "the masthead is %q", m.HouseStyle.Masthead)
}

func TestTakeMinutesNow_LanguageCanChange(t *testing.T) {
	s := takeMinutesNow(t, lang.Vietnamese)
	s.Find(text.InfoName.Label[lang.Vietnamese])
	s.Press("tab", "tab", "tab", "tab", "tab", "right", "ctrl+s")
	printed := printedPage(s)
	s.Assert(strings.Contains(printed, "Minutes of the Meeting") && !strings.Contains(printed, "họp"), "%s", printed)
}
