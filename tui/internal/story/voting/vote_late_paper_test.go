package voting_test

import (
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// markLatecomer marks the fifth member present from the menu.
func markLatecomer(s *story.Story) *story.Story {
	s.T.Helper()
	s.Find("ghi có mặt")
	return typeLines(s, story.MemberNames[4])
}

func TestLatePaper_IsNotOfferedAfterRunningTotals(t *testing.T) {
	t.Parallel()
	bodies := story.Counting(5, 4, 3, "aad", "aad")
	for _, s := range []*story.Story{story.Open(t, bodies).UseSecondScreen(), story.OpenMirrored(t, bodies)} {
		markLatecomer(s.Show(ui.VoteScreen).Press("enter")).WantText(text.TurnoutLate)
		s.WantNoEvents(func() { s.Press("f2", "enter") })
		s.Want("làm lộ phiếu nộp muộn")
		s.WantNoEvents(func() { s.Press("ctrl+n") })

		r := typeLines(s, "13").M().Round("r1")
		s.Assert(*r.Issued == 4 && len(r.Papers) == 3 && r.Papers[2].Spoiled == "", "the vote is %+v", r)
	}
}

func TestLatePaper_IsOfferedIfRoomLearnsNothing(t *testing.T) {
	t.Parallel()
	sealed := story.WithSetup(story.Counting(5, 4, 3, "aad"), func(s *meeting.Setup) {
		s.Elections[0].Rule.Sealed = true
	})
	for name, s := range map[string]*story.Story{
		"before the first paper": story.Open(t, story.Counting(5, 4, 3)).UseSecondScreen(),
		"sealed":                 story.Open(t, sealed).UseSecondScreen(),
		"no projector":           story.Open(t, story.Counting(5, 4, 3, "aad")),
	} {
		markLatecomer(s.Show(ui.VoteScreen).Press("enter")).WantText(text.TurnoutUnserved)
		s.Assert(*s.Press("f2", "enter").M().Round("r1").Issued == 5, "%s: no paper was issued", name)
	}
}

func TestLatePaper_InBoxIsCountedOnceNumberIsRaised(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Counting(5, 4, 3, "aad")).UseSecondScreen().Show(ui.VoteScreen).Press("enter")
	typeLines(markLatecomer(s).Choose(text.IssueEdit).Press("ctrl+u"), "5", story.MemberNames[4])
	r := s.M().Round("r1")
	s.Assert(*r.Issued == 5 && r.Voters() == 5, "the vote is %+v", r)
}
