package screen_test

import (
	"slices"
	"testing"

	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestCtrlZTakesTheMarksOffThePaperInHandFirst(t *testing.T) {
	s := story.On(t, story.Counting(5, 5, 3, "aa-")).Press("5", "enter", "1", "2")
	s.Unchanged(func() { s.Press("ctrl+z") })
	s.WantNot("[✓]")
	s.Says(text.PaperNext, 2)
	s.Press("ctrl+z") // now the paper before
	s.That(len(s.M().Rounds[0].Papers) == 0, "the paper is still there")
}

func TestMarksFollowTheQuotaUntilTheyAreSetApart(t *testing.T) {
	s := story.On(t, story.Begun(5, 5)).Press("4", "ctrl+o")
	s.Fill("Bằng khen", "3")
	s.That(s.M().Titles[2].Rule.Marks == 3, "the rule is %+v", s.M().Titles[2].Rule)
	s.Press("ctrl+e")
	s.Fill(story.AsItIs, story.AsItIs, inDetail, story.AsItIs, story.AsItIs, story.AsItIs, story.AsItIs, story.AsItIs,
		"2")
	s.Press("ctrl+e")
	s.Fill(story.AsItIs, "4")
	s.That(s.M().Titles[2].Rule.Marks == 2, "the rule is %+v", s.M().Titles[2].Rule)
}

func TestAHalfMarkedPaperIsNotDeclaredOverByLookingBack(t *testing.T) {
	s := story.On(t, story.Counting(5, 5, 3, "a--", "a--", "a--", "-a-")).Press("5", "enter", "2", "pgup", "ctrl+r")
	s.Refuses("enter", text.ErrHalfMarked, 5)
}

// On a paper with two boxes the names that were not chosen are marked against, in one go.
func TestAllOtherNamesAreMarkedAgainst(t *testing.T) {
	s := story.On(t, story.Counting(5, 5, 3)).Press("5", "enter", "2", "ctrl+a", "enter")
	marks, err := s.M().Rounds[0].Papers[0].Marks.MarshalText()
	s.That(err == nil && string(marks) == "010", "the paper says %s", marks)
}

// Who has looked at the result goes on with the next paper at once.
func TestADigitOverTheResultMarksTheNextPaper(t *testing.T) {
	s := story.On(t, story.Counting(5, 5, 3, "a--")).Press("5", "enter", "ctrl+r", "2", "3", "enter")
	papers := s.M().Rounds[0].Papers
	s.That(len(papers) == 2 && slices.Equal(papers[1].Marks, story.Marks("-aa")), "the pile is %v", papers)
}

// Only a vote in favour gives way to what the others bear: a mark against is taken off by its own key.
func TestAMarkAgainstIsTakenOff(t *testing.T) {
	s := story.On(t, story.Counting(5, 5, 3)).Press("5", "enter", "1", "ctrl+a", "down", "-", "enter")
	papers := s.M().Rounds[0].Papers
	s.That(len(papers) == 1 && slices.Equal(papers[0].Marks, story.Marks("a-d")), "the pile is %v", papers)
}
