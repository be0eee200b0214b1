package voting_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestPaperEntry_RefusesLineWithStrayKey(t *testing.T) {
	graded := append(story.WithSetup(story.WithRule(useLevels), func(s *meeting.Setup) { s.Elections[1].From = "" }),
		issued(5)...)
	for name, c := range map[string]struct {
		bodies []meeting.Body
		keys   []string
	}{
		"no such number": {story.Counting(5, 5, 5), []string{"1 2 7"}},
		"nothing marked": {story.Counting(5, 5, 5), []string{"7"}},
		"letter":         {story.Counting(5, 5, 5), []string{"1q2"}},
		"backspace":      {story.Counting(5, 5, 5), []string{"714", "backspace", "3"}},
		"long list":      {story.Counting(13, 13, 12), []string{"1 20"}},
		"ranked":         {append(story.WithRule(useRanks), issued(5)...), []string{"2 7 1"}},
		"graded":         {graded, []string{"2912"}},
		"comma for dot":  {graded, []string{"2,1"}}, // a full stop would leave the second row blank
		"extra level":    {graded, []string{"2112"}},
		"weighted": {
			flatsBallot(meeting.SecretPapers, meeting.RoundDown), []string{"enter", "ctrl+s", "19", "enter", "1 7"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := story.OpenMirrored(t, c.bodies).Show(ui.VoteScreen).Press("enter").Press(c.keys...)
			s.WantNoEvents(func() { s.Press("enter", "1 3", "enter", "2", "enter") })
			s.Want("! ")
		})
	}
}

func TestPaperEntry_ContinuesAfterRefusedKey(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 5)).Show(ui.VoteScreen).Press("enter")
	s.Press("1 2 7", "enter").WantText(text.LineNotMarks)
	s.Press("backspace", "4", "enter", "1 7", "enter", "ctrl+u", "1", "enter", "7 3", "esc", "2", "enter")
	papers := s.M().Round("r1").Papers
	s.Assert(len(papers) == 3, "%d ballot papers were recorded", len(papers))
	for i, want := range []string{"aadad", "adddd", "daddd"} {
		s.Assert(slices.Equal(papers[i].Marks, story.Marks(want)), "ballot paper %d is %v", i+1, papers[i].Marks)
	}
}

func TestPaperCorrection_SpaceMarksExceptAfterNumber(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 5, "aa---")).Show(ui.VoteScreen).Press("enter", "pgup")
	s.Press("space", "4 5", "enter")
	marks := s.M().Round("r1").Papers[0].Marks
	s.Assert(slices.Equal(marks, story.Marks("-a-aa")), "the marks are %v", marks)
}
