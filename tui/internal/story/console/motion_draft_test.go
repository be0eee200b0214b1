package console_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// crashInMotion types the start of a motion, and restarts the program while its form is open.
// The form does not open by itself, so that its own draft applies.
func crashInMotion(t *testing.T, meanwhile ...meeting.Body) *story.Story {
	s := storytest.InCommittee(t).Press("f5", "To buy a ladder")
	s.Backend.Record(t, story.MeetingID, s.Clock, meanwhile...)
	storytest.ForgetDialogs(s).Restart(func(o *tui.Options) { o.Lang = lang.English })
	return s
}

func TestMotionDraft_ReturnsSelectedUntilRecorded(t *testing.T) {
	for want, keys := range map[string][]string{
		"To buy a ladder today": {"end", " today"},
		"To buy a rope":         {"To buy a rope"},
	} {
		s := crashInMotion(t).Press("f5").Press(keys...).Press("f4", "f4", "+", "f4", "enter")
		s.Assert(s.M().Rounds[0].Subject == want, "the motion is %q", s.M().Rounds[0].Subject)

		s.Press("f5")
		s.Assert(!strings.Contains(s.LineWith("▸ Motion"), "To buy"), "the recorded words have returned")
	}
}

// The key and its plain text are in users' databases, and must not change.
func TestMotionDraft_LoadsStoredDraft(t *testing.T) {
	s := storytest.InCommittee(t)
	s.Backend.Drafts[story.MeetingID+"/motion/"+string(story.ItemID(1))] = []byte("To buy a ladder")
	s.Restart()
	s.Press("f5").Want("To buy a ladder")
}

func TestMotionDraft_StaysWithItsItem(t *testing.T) {
	s := crashInMotion(t, meeting.ItemBegun{Item: story.ItemID(2)}).Press("f5")
	s.Want("▸ Motion")
	s.WantNot("ladder")
}

func TestMotionDraft_IsDiscardedWithItsForm(t *testing.T) {
	s := crashInMotion(t).Press("f5")
	s.Want("ladder")
	s.Press("esc", "esc").Restart()
	s.Press("f5").WantNot("ladder")
}

func TestMotionForm_AllInResultNamesNoProposer(t *testing.T) {
	bodies := story.WithSetup(story.Committee(5), func(s *meeting.Setup) { s.Units[4].Name = "Ed Allen" })
	s := story.OpenIn(t, lang.English, bodies).Press("f5", "To buy a ladder", "f5")
	s.Want("▸ Result")
	s.Press("all", "enter").WantNot("Allen")
}
