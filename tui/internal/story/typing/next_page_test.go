package typing_test

import (
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestNextMeeting_OpensOnItsPage(t *testing.T) {
	s := storytest.HoldNextPage(t)
	s.Resize(160, 45)
	s.Want("Water", "Spring tidy", "[ ] Priya Nair: book the hall", "[ ] Ruth Pemberton")
	s.Press("Read out.", "esc")
	m := storytest.LastMeeting(s)
	s.Assert(m.Phase() == meeting.Running && m.ItemText(m.Items[0]) == "Read out.", "the text is not in the minutes")
	s.Assert(m.Came() == 0, "%d suggested people count as present", m.Came())
}

func TestNextMeeting_StaysPlannedUntilItsDay(t *testing.T) {
	s := scheduleNextPage(t)
	s.Restart(func(o *tui.Options) { o.MeetingID = s.MeetingIDs()[1] })
	s.Press("Bring copies.", "esc")
	m := storytest.LastMeeting(s)
	s.Assert(m.Phase() == meeting.Planned && m.ItemText(m.Items[0]) == "Bring copies.", "it is %v", m.Phase())
}

func TestNextMeeting_ConfirmsOnlyTickedPeople(t *testing.T) {
	s := storytest.HoldNextPage(t).Press("f4", "space", "down", "down", "space", "enter")
	m := storytest.LastMeeting(s)
	s.Assert(m.Came() == 2 && m.Units[2].Status == meeting.Present, "%d people came", m.Came())
	s.Assert(!strings.Contains(s.NextStepLine(), "Take attendance"), "F4 still asks for the attendance")
}

func TestNextMeeting_FollowsWritingUnderOfferedHeadings(t *testing.T) {
	s := storytest.HoldNextPage(t).Press("f4", "ctrl+a", "enter", "ctrl+r", "down", "down", "down", "Rents stay.", "f5")
	s.Press("That they stay", "f5", "=", "enter").Declare()
	s.Assert(storytest.LastMeeting(s).RunningItem().Name == "Rents", "the motion is under another item")
	s.Assert(strings.Contains(s.NextStepLine(), "Spring tidy"), "F4 goes back to a heading that was passed")
}

func TestNextMeeting_KeepsAnswerOfNoProjector(t *testing.T) {
	for _, c := range []struct {
		answered bool
		shared   string
		asks     bool
	}{
		{true, "off", false},
		{true, "on", true}, // another meeting has set up a projector since
		{false, "off", true},
	} {
		s := story.Open(t, story.Created(3))
		if c.answered {
			delete(s.Backend.Drafts, story.MeetingID+"/introduced")
			s.Restart()
			s.Press("ctrl+r", "enter")
		}
		s.Backend.Record(t, story.MeetingID, s.Clock, meeting.ItemBegun{Item: story.ItemID(1)}, meeting.Closed{})
		if err := s.Backend.SaveSetting("one-screen", []byte(c.shared)); err != nil {
			t.Fatal(err)
		}
		s.Restart()
		storytest.CreateNext(s.KeepProjectorOn(), lang.Vietnamese, "")
		s.Press("end", "enter", "enter") // a year early
		asks := strings.Contains(s.Screen(), text.ProjectorAsk[lang.Vietnamese])
		s.Assert(asks == c.asks && asks == (storytest.LastMeeting(s).Phase() == meeting.Planned), "%+v: asked: %v", c,
			asks)
	}
}

func TestNextMeeting_AfterPageAsksOnlyIfProjectorIsInUse(t *testing.T) {
	s := story.OpenIn(t, lang.English, storytest.ClosedPage())
	if err := s.Backend.SaveSetting("one-screen", []byte("on")); err != nil {
		t.Fatal(err)
	}
	s.Restart()
	s.Advance(28 * 24 * time.Hour)
	storytest.CreateNext(s.KeepProjectorOn(), lang.Vietnamese, s.Now().UTC().Format("15:04 2/1/2006"))
	s.Press("enter").WantText(text.ProjectorAsk)
}

func TestApproval_OffersCorrection(t *testing.T) {
	s := storytest.HoldNextPage(t).Press("f4", "ctrl+a", "enter", "f4")
	s.Want("approved as a correct record")
	s.Want("[ F6 Approve with a correction ]")
	s.Press("f6", "the rent is £35.", "ctrl+s")
	m := storytest.LastMeeting(s)
	want := text.MinutesCorrected(m.Info.Locale, m.Items[0].Name) + "the rent is £35."
	s.Assert(m.ItemText(m.Items[0]) == want, "the minutes say %q", m.ItemText(m.Items[0]))
	s.Assert(strings.Contains(s.NextStepLine(), "Actions from"), "F4 does not go on to the next item")
}

func TestNextMeeting_TicksAndCommentsOnActions(t *testing.T) {
	s := storytest.HoldNextPage(t).Press("f4", "ctrl+a", "enter", "f4", "enter", "f4")
	s.Want("Review 2 open actions")
	s.Press("f4", "space", "Booked for 3 March.", "ctrl+r", "tab", "down", "enter", "Two quotes so far.", "esc")
	want := []string{
		"Priya Nair: book the hall (done)", "Booked for 3 March.", "Priya Nair: renew the insurance.",
		"Two quotes so far.",
	}
	rest := storytest.MinutesAsMarkdown(t, storytest.LastMeeting(s))
	for _, line := range want {
		_, after, found := strings.Cut(rest, line)
		s.Assert(found, "%q does not follow in:\n%s", line, rest)
		rest = after
	}
}

func TestNextMeeting_PrintsOwnerAndDateOfTypedActionOnce(t *testing.T) {
	page := storytest.ClosedPage()
	s := story.OpenIn(t, lang.English, page[:len(page)-1])
	s.Press("Action: Joan to book the plumber by 15 January", "enter", "esc", "f8", "enter", "esc")
	storytest.CreateNext(s, lang.English, "")
	s.Resize(200, 45)
	s.Want("[ ] Joan to book the plumber")
	minutes := storytest.MinutesAsMarkdown(t, storytest.LastMeeting(s))
	const want = "- Joan to book the plumber by 15 January."
	s.Assert(strings.Contains(minutes, want), "the minutes are:\n%s", minutes)
}
