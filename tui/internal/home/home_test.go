package home_test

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

func TestTheFirstRunOffersTheDemoAndANewMeeting(t *testing.T) {
	s := story.On(t, nil)
	s.Says(text.HomeEmpty)
	s.Says(text.HomeNew)
	s.Want("› " + story.Cut(text.HomeDemo[lang.Vietnamese], 20))
	s.Row("▸", text.HomeNew[lang.Vietnamese])
	s.Says(text.HomeFile)
	s.Says(text.HomeAfter)
	s.Press("end", "enter")
	s.That(s.Ended() && s.App.Next() == tui.OpenDemo, "the demo is not what comes next")
}

// From the demo the way leads back, by Esc, by the list and by a command; what is made there is not taken for one's own.
func TestTheDemoCanBeLeftForOnesOwnMeetings(t *testing.T) {
	for _, keys := range [][]string{{"esc"}, {"end", "enter"}} {
		s := story.On(t, story.Begun(5, 5), func(o *tui.Options) { o.Demo = true }).Press("ctrl+q")
		s.Want(story.Cut(text.QuitDemo[lang.Vietnamese], 40))
		s.Press("esc")
		s.Find("danh sach hoi nghi")
		s.Want(story.Cut(text.HomeInDemo[lang.Vietnamese], 30))
		s.Want("‹ " + text.Capitalise(text.HomeOwn[lang.Vietnamese]))
		s.WantNot(text.HomeDemo[lang.Vietnamese])
		s.Press(keys...)
		leftForOwn(s)
	}
	s := story.On(t, story.Begun(5, 5), func(o *tui.Options) { o.Demo = true })
	s.Find("cua minh")
	leftForOwn(s)
}

// leftForOwn wants the program to have ended, with the user's own meetings to come next.
func leftForOwn(s *story.Story) {
	s.T.Helper()
	s.That(s.Ended() && s.App.Next() == tui.OpenOwn, "one's own meetings are not what comes next")
}

func TestTheMeetingInProgressOpensByItself(t *testing.T) {
	s := story.On(t, story.Begun(5, 5), story.Unnamed)
	s.Want("▶ 1 · Ổn định")
}

func TestTheListShowsWhatThereIs(t *testing.T) {
	s := story.On(t, story.Created(13), story.Unnamed)
	s.Desk.Held(t, "2021-a", s.Watch, story.Begun(5, 5)...)
	s.Desk.Held(t, "2021-b", s.Watch, story.Begun(6, 6)...)
	s.Restart(story.Unnamed) // two are in progress: none is opened by itself
	s.Row("▸", text.States["running"][lang.Vietnamese])
	s.Says(text.HomeUnits, 6)
	s.Row("hôm nay, 14:00", text.States["planned"][lang.Vietnamese])
	s.Press("enter")
	s.Want("▶ 1 · Ổn định")
	s.Find("danh sach hoi nghi")
	s.Says(text.HomeMotto)
	s.Press("down", "down", "enter")
	s.Says(text.MeetingOpen)
	s.Find("danh sach hoi nghi")
	s.Press("ctrl+c")
	s.That(s.Ended(), "it goes on")
}

// A secretary of two bodies is told whose meeting she is about to open.
func TestTheListTellsWhoseMeetingItIs(t *testing.T) {
	of := func(body string) []meeting.Body {
		made := story.Conference(5)
		made.Info.Cluster = body
		return []meeting.Body{made}
	}
	s := story.On(t, of("Chi bộ 1"), story.Unnamed)
	s.Desk.Held(t, "2021-mot", s.Watch, of("Chi bộ 1")...)
	s.Desk.Held(t, "2021-hai", s.Watch, of("Chi bộ 2")...)
	s.Restart(story.Unnamed)
	s.Press("home")
	s.Want("Chi bộ 2")
	s.Press("down", "down")
	s.Want("Chi bộ 1")
	s.WantNot("Chi bộ 2")
}

func TestQuittingAsksWhereAMeetingIsOpen(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("ctrl+q")
	s.Says(text.QuitQuestion)
	s.Press("esc")
	s.WantNot(text.QuitQuestion[lang.Vietnamese])
	s.Press("ctrl+c", "enter")
	s.That(s.Ended(), "it goes on")
}

// Esc, which leaves whatever lies above the list, does not leave the program: one too many is easily pressed.
func TestOneEscTooManyDoesNotQuit(t *testing.T) {
	s := story.On(t, nil).Press("f1", "esc", "esc", "esc")
	s.Says(text.HomeEmpty)
	s.Press("down", "enter")
	s.Says(text.RosterPick)
	s.Press("esc", "ctrl+q")
	s.That(s.Ended(), "it goes on")
}

func TestOneDamagedMeetingDoesNotStopTheOthers(t *testing.T) {
	s := story.On(t, story.Created(5))
	s.Desk.Held(t, "2019-thu", s.Watch, story.Created(6)...)
	s.Desk.Records["2019-thu"][0].Kind = "created/2" // as a record is of which something has changed
	s.Restart(story.Unnamed)
	s.Want("2019-thu", "năm 2020")
	s.Row("2019-thu", text.States["unreadable"][lang.Vietnamese])
	find2019(s)
	s.Says(text.Failed)
	s.Press("esc")
	s.Says(text.HomeMotto)
}

// find2019 opens the meeting of 2019, wherever it stands in the list.
func find2019(s *story.Story) {
	for range 5 {
		if strings.Contains(s.Line("2019-thu"), "▸") {
			break
		}
		s.Press("down")
	}
	s.Press("enter")
}

// However many meetings there are, what can be begun stands below them in the smallest window.
func TestTheOffersStandBelowManyMeetings(t *testing.T) {
	s := story.On(t, nil)
	for i := range 30 {
		s.Desk.Held(t, fmt.Sprintf("20%02d-thu", i), s.Watch, story.Created(5)...)
	}
	s.Restart(story.Unnamed)
	s.Resize(60, 18)
	for range 2 {
		s.Want("+ "+text.HomeNew[lang.Vietnamese], "› Xem bản minh họa")
		s.Press("end", "up", "up", "up", "up", "up")
	}
	s.Row("▸", "Hội nghị tổng kết")
}

// From a meeting that has closed the next one is made by its command, which one that still runs does not have.
func TestTheNextMeetingIsMadeFromAClosedOne(t *testing.T) {
	s := story.On(t, story.Begun(5, 5))
	s.Find("ke tiep")
	s.Explains(meeting.ErrNotHeld)
	s.Press("esc", "f8", "enter")
	s.Find("ke tiep")
	s.Says(text.AfterName)
	s.Press("ctrl+s")
	s.That(len(s.Ids()) == 2 && s.Desk.Fold(t, s.Ids()[1]).Info.Year == 2021, "there are %v", s.Ids())
}

func TestLists(t *testing.T) { story.KeepLooks(t, story.Lists()) }
