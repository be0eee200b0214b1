package console_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestNextStep_NamesFormatsAfterClosing(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, append(story.Committee(5), meeting.Closed{Draft: true}))
	s.Press("f7").Want("to print or send: Word (.docx), PDF (.pdf)")
}

func TestDetails_ExplainQuorumAndHideIssuer(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.WithSetup(story.Committee(5), func(s *meeting.Setup) {
		s.Info.Agency = ""
	}))
	s.Resize(100, 40)
	s.Find("meeting's details")
	s.Press("up").Want("Chair's title")
	s.WantNot("Issued by")
	for i := 0; i < 20 && !strings.Contains(s.Screen(), "▸ Quorum"); i++ {
		s.Press("tab")
	}
	s.Press("1/2").Want("Exactly 1/2 is enough.")
	s.Press("ctrl+u", "> 1/2").Want("More than 1/2 must be present.")
}

func TestPeople_OffersEditButNotResignation(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, append(story.Committee(4),
		meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(4)}, Status: meeting.Excused}))
	s.Show(ui.AttendanceScreen).Press("end").WantMenuAsksAbout(text.RowEdit, "Joan Whitby")
	s.WantNot("resign")
	s.Press("delete").Want("Was Joan Whitby listed by mistake?")
}

func TestPeople_OffersEditBeforeMeeting(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Committee(4)[:1])
	s.Resize(80, 24)
	s.Show(ui.AttendanceScreen).WantMenuAsksAbout(text.RowEdit, "Ruth Pemberton")
}

func TestMeetingTypes_CharityHasTrustees(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, nil).Press("enter", "charity", "enter", "f4", "Riverside Trust", "f4")
	s.Want("Add the trustees")
}

func TestMeetingTypes_FindPlainMeetingOfPeople(t *testing.T) {
	t.Parallel()
	for _, query := range []string{"họp lớp", "hop phu huynh", "họp nhóm"} {
		s := story.Open(t, nil).Press("enter", query, "enter", "f4", "Lớp 10A", "f4")
		info := storytest.LastMeeting(s).Info
		s.Assert(info.Settings.Persons && info.Title == "Cuộc họp", "%q gives %+v", query, info)
	}
}
