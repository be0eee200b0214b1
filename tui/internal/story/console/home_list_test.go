package console_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestList_FirstRunOffersDemoAndNewMeeting(t *testing.T) {
	s := story.Open(t, nil)
	s.Want("Chưa có hội nghị nào", "Điều hành hội nghị", "Xem bản minh họa")
	s.WantRow("▸", text.HomeNew[lang.Vietnamese])
	s.Want("Mở tệp")
	s.WantNot(story.Truncate(text.AfterName.Label[lang.Vietnamese], 24)) // there is no meeting to follow
	s.Press("end", "enter")
	s.Assert(s.Ended() && s.App.ExitAction() == tui.OpenDemo, "the program did not end to open the demo")
}

// Esc, the menu and a command all leave the demo. The demo is labelled, so that
// its meetings are not mistaken for the user's own.
func TestList_LeavesDemo(t *testing.T) {
	for _, keys := range [][]string{{"esc"}, {"f2", "cua minh", "enter"}} {
		s := story.Open(t, story.Begun(5, 5), func(o *tui.Options) { o.Demo = true }).Press("ctrl+q")
		s.Want(story.Truncate(text.QuitDemo[lang.Vietnamese], 40))
		s.Press("esc")
		s.Find("danh sach hoi nghi")
		s.Want(story.Truncate(text.HomeInDemo[lang.Vietnamese], 30))
		s.Want("Esc " + text.HomeOwn.Label[lang.Vietnamese])
		s.WantNot(text.HomeDemo.Label[lang.Vietnamese])
		s.Press(keys...)
		wantDemoLeft(s)
	}
	s := story.Open(t, story.Begun(5, 5), func(o *tui.Options) { o.Demo = true })
	s.Find("cua minh")
	wantDemoLeft(s)
}

// wantDemoLeft fails the test unless the program has ended in order to open the
// user's own meetings.
func wantDemoLeft(s *story.Story) {
	s.T.Helper()
	s.Assert(s.Ended() && s.App.ExitAction() == tui.OpenOwn, "the program did not end to open the user's own meetings")
}

func TestStartup_OpensRunningMeeting(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5), story.StartAtHome)
	s.Want("▶ 1 · Ổn định")
}

func TestList_ShowsAndOpensMeetings(t *testing.T) {
	s := story.Open(t, story.Created(13), story.StartAtHome)
	s.Backend.Record(t, "2021-a", s.Clock, story.Begun(5, 5)...)
	s.Backend.Record(t, "2021-b", s.Clock, story.Begun(6, 6)...)
	s.Restart(story.StartAtHome) // Two meetings are running, so neither opens automatically.
	s.WantRow("▸", text.States["running"][lang.Vietnamese])
	s.WantText(text.MemberCount, 6)
	s.Want("hôm nay, 14:00")
	s.Press("enter")
	s.Want("▶ 1 · Ổn định")
	s.Find("danh sach hoi nghi")
	s.WantText(text.ActionsName)
	s.Press("down", "down", "enter")
	s.WantText(text.MeetingOpen.Label)
	s.Find("danh sach hoi nghi")
	s.Press("ctrl+c")
	s.Assert(s.Ended(), "the program did not quit")
}

// A secretary of two organisations must see which one a meeting belongs to.
func TestList_ShowsOrganisationOfSelectedMeeting(t *testing.T) {
	meetingOf := func(organisation string) []meeting.Body {
		created := story.Conference(5)
		created.Info.Organisation, created.Units = organisation, nil
		return []meeting.Body{created}
	}
	s := story.Open(t, meetingOf("Chi bộ 1"), story.StartAtHome)
	s.Backend.Record(t, "2021-mot", s.Clock, meetingOf("Chi bộ 1")...)
	s.Backend.Record(t, "2021-hai", s.Clock, meetingOf("Chi bộ 2")...)
	s.Restart(story.StartAtHome)
	s.Press("home")
	s.Want("Chi bộ 2")
	s.Press("left")
	s.Want("Chi bộ 1")
	s.WantNot("Chi bộ 2")
	s.Press("left").WantText(text.BookAll)
}

func TestQuit_ConfirmsIfMeetingIsOpen(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("ctrl+q")
	s.WantText(text.QuitQuestion)
	s.Press("esc")
	s.WantNot(text.QuitQuestion[lang.Vietnamese])
	s.Press("ctrl+c", "enter")
	s.Assert(s.Ended(), "the program did not quit")
}

// Esc closes dialogs but never quits, because it is easily pressed once too
// often.
func TestList_EscDoesNotQuit(t *testing.T) {
	s := story.Open(t, nil).Press("f1", "esc", "esc", "esc")
	s.WantText(text.HomeEmpty)
	s.Press("down", "enter")
	s.WantText(text.OpenFilePick)
	s.Press("esc", "ctrl+q")
	s.Assert(s.Ended(), "the program did not quit")
}

func TestList_ToleratesDamagedMeeting(t *testing.T) {
	s := story.Open(t, story.Created(5))
	s.Backend.Record(t, "2019-thu", s.Clock, story.Created(6)...)
	s.Backend.Records["2019-thu"][0].Kind = "created/2" // Damage the record.
	s.Restart(story.StartAtHome)
	s.Want("2019-thu", "Hội nghị tổng kết")
	s.WantRow("2019-thu", text.States["unreadable"][lang.Vietnamese])
	open2019Meeting(s)
	s.WantText(text.Failed)
	s.Press("esc")
	s.WantText(text.ActionsName)
}

// open2019Meeting moves the cursor to the meeting of 2019 and opens it.
func open2019Meeting(s *story.Story) {
	for range 5 {
		if strings.Contains(s.LineWith("2019-thu"), "▸") {
			break
		}
		s.Press("down")
	}
	s.Press("enter")
}

func TestList_PanesStayVisibleBelowManyMeetings(t *testing.T) {
	s := story.Open(t, nil)
	for i := range 30 {
		s.Backend.Record(t, fmt.Sprintf("20%02d-thu", i), s.Clock, story.Created(5)...)
	}
	s.Restart(story.StartAtHome)
	s.Resize(60, 18)
	s.Press("end").Want("▸Hội nghị", "↑ ", "Nhiệm vụ", "Quyết định", "Thành viên")
}

func TestNextMeeting_RequiresClosedMeeting(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Find("ke tiep")
	s.WantError(meeting.ErrNotHeld)
	s.Press("esc", "f8", "enter")
	s.Find("ke tiep")
	s.Press("f4", "f4", "17/12/2021").WantText(text.AfterName.Label)
	s.Press("ctrl+s")
	s.Assert(len(s.MeetingIDs()) == 2 && s.Backend.Replay(t, s.MeetingIDs()[1]).Info.Year == 2021,
		"the meetings are %v", s.MeetingIDs())
}

func TestList_Golden(t *testing.T) { story.CheckGoldens(t, story.HomeScenarios()) }
