package typing_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// A club's secretary holds two meetings with the taught keys, the arrows and the menu.
func TestTaughtKeys_HoldTwoCommitteeMeetings(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, nil)
	s.OnKey = story.AllowOnlyTaughtKeys(t, s.App)
	s.Choose(text.HomePage).Press("Present: Ada (chair), Ben, Gus", "enter")
	s.Press("Spring show", "ctrl+n", "enter", "The show will be in May.", "ctrl+k", "enter")
	s.Press("Gus to book the hall by 6 March.", "ctrl+d", "enter")
	s.Choose(text.MotionOpen).Press("That entry be free", "f4", "2 1", "f4", "enter", "enter")
	s.Press("Ben will make a poster.", "enter", "f4", "enter", "Garden Club", "enter")
	s.Press("f7", "enter", "esc")
	wantExportedMinutes(s, "Spring show", "The show will be in May", "book the hall", "entry be free", "a poster")

	s.Advance(28 * 24 * time.Hour)
	s.Choose(text.AfterName).Press("f4", "f4", s.Now().Format("15:04 2/1/2006"), "f4")
	s.Press("Present: Ada (chair), Gus", "enter")
	s.Choose(text.PaneEnter).Press("tab", "space", "esc")
	s.Choose(text.CloseMeetingName).Press("enter")
	s.Press("f7", "enter", "esc")
	wantExportedMinutes(s, "Gus", "book the hall")
	s.Assert(len(s.MeetingIDs()) == 2 && storytest.LastMeeting(s).Actions[0].Done, "the action is not done")
}

// wantExportedMinutes checks that the latest meeting has closed, and that its minutes were
// exported and contain each part.
func wantExportedMinutes(s *story.Story, parts ...string) {
	s.T.Helper()
	m := storytest.LastMeeting(s)
	s.Assert(m.Phase() == meeting.Ended && slices.Contains(s.Backend.ExportArgs, "minutes"),
		"exported %q", s.Backend.ExportArgs)
	s.Backend.ExportArgs = nil
	for _, part := range parts {
		s.Assert(strings.Contains(fmt.Sprint(paper.Minutes(m).Body), part), "the minutes lack %q", part)
	}
}
