package interruptions_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestRestart_ListOfMembersReturnsWhileShePrepares(t *testing.T) {
	t.Parallel()
	for name, reopens := range map[string]bool{"just created": false, "opened again": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := story.OpenIn(t, lang.English, nil).Press("+", "annual", "enter", "f4", "Moth Society", "f4")
			open := func(o *tui.Options) { o.Lang, o.MeetingID = lang.English, s.MeetingIDs()[0] }
			if reopens {
				delete(s.Backend.Drafts, s.MeetingIDs()[0]+"/place")
				s.Restart(open)
				s.Press("f4", "f3") // the place
			}
			s.Press("f4", "Ivy Lorn, Chair", "enter", "Kit Noon").Want("List of members")

			s.Restart(open)
			s.Want("Ivy Lorn, Chair", "Kit Noon")
		})
	}
}

func TestRestart_ListOfMembersReturnsFromAnotherScreen(t *testing.T) {
	t.Parallel()
	events := story.WithSetup(story.Committee(0)[:1], func(s *meeting.Setup) { s.Units = nil })
	s := story.OpenIn(t, lang.English, events)
	storytest.PressNextUntil(s, "Add the members")
	restart(s.Press("f4", "Kit Noon")).Want("List of members", "Kit Noon")
}

func TestRestart_SaysThatDraftWasKeptIfItsFormCannotReturn(t *testing.T) {
	t.Parallel()
	s := openClub(t, fieldItem).Press("f5", "That we mow")
	s.Backend.Record(t, story.MeetingID, s.Clock, meeting.UnitsMarked{
		Status: meeting.Present, Units: []meeting.ID{memberID("Jon Wick")},
	})

	wantNoDialog(restart(s))
	s.Want("Your unfinished text was kept", text.MotionOpen.Label[lang.English])
	s.Press("f5").Want("That we mow")
}

func TestRestart_ReportsStoredDraftThatWasKept(t *testing.T) {
	t.Parallel()
	s := restartWithDrafts(t, "drafts-of-a-kept-form.json")
	s.Want("Your unfinished text was kept", "put a motion to the vote")
	s.Press("f5").Want("That we mow")
}
