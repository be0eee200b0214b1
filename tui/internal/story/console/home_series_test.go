package console_test

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestBook_TickMovesNoRow(t *testing.T) {
	c := newClub(t)
	c.Press("tab", "space", "down", "space").Want("1 open", "▸[✓] Alma to ring")
}

// leaveDraft types an action in the closed meeting, without leaving its line.
func (c club) leaveDraft() { c.Press("leaks", "enter", "Action: Boris to buy shears.") }

func TestBook_HasTypingThatWasStillADraft(t *testing.T) {
	c := newClub(t)
	c.leaveDraft()
	c.home()
	c.Want("[ ] Boris to buy shears")
	c.scheduleNext()
	c.Assert(len(c.meeting(1).Carried()) == 4, "the next meeting lacks the action")
	c.Press("leaks", "enter", "ctrl+n").Want("ask about the grant")
	c.Assert(len(c.meeting(0).Actions) == 4, "the action is not recorded exactly once")
}

func TestBook_HandoverReportsDraftThatFailedToSave(t *testing.T) {
	c := newClub(t)
	c.leaveDraft()
	c.Backend.Fail(story.Failure{Err: errors.New("disk full")})
	c.home()
	c.Press("f7", "hand over", "enter", "ctrl+y").Want("still a draft")
}

// scheduleOn schedules the next meeting for the typed start, and returns it.
func (c club) scheduleOn(start string) *meeting.Meeting {
	storytest.KeepAgenda(c.Choose(text.AfterName), start).Press("ctrl+s")
	return storytest.LastMeeting(c.Story)
}

func TestBook_ListsNoCorrectionFromWordsAlone(t *testing.T) {
	c := newClub(t)
	c.Press("ctrl+n", "enter", "Approved without any amendment.", "enter", "Boris was not there.", "esc")
	c.Choose(text.HomeName).Press("roof").WantNot("At approval", "! Boris")
	c.Want("To spend £48")
}

func TestNextMeeting_HasOnlyATimeThatWasGiven(t *testing.T) {
	for start, hasTime := range map[string]bool{"": false, "4 Feb 2021": false, "4 Feb 2021, 19:00": true} {
		c := newClub(t)
		m := c.scheduleOn(start)
		var calendar strings.Builder
		c.Assert(export.Calendar(&calendar, m) == nil, "the calendar was not written")
		c.Assert(strings.Contains(calendar.String(), "DTSTART:") == hasTime, "the calendar is %s", &calendar)
		c.Assert(!strings.Contains(calendar.String(), "DTEND"), "the calendar has an end")
		printed := ""
		for _, kind := range paper.Kinds() {
			printed += fmt.Sprint(kind.Build(m))
		}
		clock := regexp.MustCompile(`.{0,40}(\d.[ap]m|midnight)`).FindString(printed)
		c.Assert((clock != "") == hasTime, "for %q, the documents have %q", start, clock)

		c.change(1, meeting.ItemBegun{Item: m.Items[0].ID}, meeting.Closed{})
		third := c.scheduleOn("")
		c.Assert(third.DayAndTimeToDisplay(third.Info.Start).TimeKnown == hasTime, "the time does not recur")
	}
}

func TestNextMeeting_YearAndTitleFollowItsDate(t *testing.T) {
	for start, year := range map[string]int{"28 Dec 2020": 2020, "4 Nov 2023": 2023} {
		c := newClub(t)
		info := c.meeting(0).Info
		info.Title = "Committee 2020"
		c.change(0, meeting.InfoChanged{Info: info})
		next := c.scheduleOn(start).Info
		c.Assert(next.Year == year && next.Title == fmt.Sprint("Committee ", year), "%d: %s", next.Year, next.Title)
	}
}

func TestNextMeeting_KeepsUnreachedAndConfidentialItems(t *testing.T) {
	c := newClub(t)
	c.concealStaff()
	c.home()
	c.Press("ctrl+n", "enter").Want("not carried over (open actions: 1")
	c.change(1, meeting.ItemBegun{Item: c.meeting(1).Items[3].ID})
	c.Resize(80, 40) // without the agenda beside the minutes
	c.Press("f8", "enter", "esc").WantNot("Staff", "closed session", "Roof")
	third := c.scheduleOn("")
	c.Want("Roof", "Staff")
	session, isClosed := third.ClosedSession(third.Items[3].ID)
	c.Assert(isClosed && session.Ground == "", "the item recurs as %v, %+v", isClosed, session)
}

func TestBook_DatesMeetingAsItsMinutesDo(t *testing.T) {
	c := newClub(t)
	m := c.scheduleOn("20 Jan 2021")
	c.Advance(3 * 24 * time.Hour)
	c.change(1, meeting.ItemBegun{Item: m.Items[0].ID}, meeting.Closed{Draft: true})
	c.WantNot("20 Jan")
	c.Want("Monday", "21 Dec")
	c.Press("enter").Show(ui.MinutesScreen).Want("21 December")
}

func TestPlannedMeeting_OffersOfficersElectedSince(t *testing.T) {
	c := newClub(t)
	c.scheduleNext()
	c.Press("+", "annual", "enter", "f4", "ctrl+s")
	c.change(2, meeting.ItemBegun{Item: c.meeting(2).Items[0].ID})
	c.Show(ui.AttendanceScreen).Press("ctrl+a").Show(ui.NominationsScreen).Find("Name the winners")
	c.Press("Cleo Marsh", "f4", "down", "enter").Declare()
	c.change(2, meeting.Closed{Draft: true})
	c.Press("f4").Want("newly elected", "Chair: Cleo Marsh")
	c.Press("ctrl+y")
	chairs := c.meeting(1).With(meeting.Chair)
	c.Assert(len(chairs) == 1 && chairs[0].Person.Name == "Cleo Marsh", "the chairs are %v", chairs)
	c.home()
	c.Press("f4").WantNot("newly elected")
}
