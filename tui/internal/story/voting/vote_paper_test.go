package voting_test

import (
	"slices"
	"testing"

	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestPaperEntry_UndoClearsMarksFirst(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "aa-")).Show(ui.VoteScreen).Press("enter", "1", "2")
	s.WantNoEvents(func() { s.Press("ctrl+z") })
	s.WantNot("[✓]")
	s.WantText(text.PaperNext, 2)
	s.Press("ctrl+z") // the second undo removes the previous paper
	s.Assert(len(s.M().Rounds[0].Papers) == 0, "the paper is still there")
}

func TestAward_MarksFollowSeatsUntilSetExplicitly(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.NominationsScreen).Press("ctrl+o")
	s.Fill("Bằng khen", "3")
	s.Assert(s.M().Elections[2].Rule.Marks == 3, "the rule is %+v", s.M().Elections[2].Rule)
	s.Press("ctrl+e")
	s.Answer(text.MarksLabel, "2").Press("ctrl+s")
	s.Press("ctrl+e")
	s.Fill(story.Keep, "4")
	s.Assert(s.M().Elections[2].Rule.Marks == 2, "the rule is %+v", s.M().Elections[2].Rule)
}

func TestDeclare_RefusedWithHalfMarkedPaperWhileBrowsing(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "a--", "a--", "a--", "-a-")).Show(ui.VoteScreen).
		Press("enter", "2", "pgup", "ctrl+r")
	s.WantRefused("enter", text.ErrHalfMarked, 5)
}

// On a ballot paper with two boxes per name, Ctrl+A marks all remaining names
// as against.
func TestPaperEntry_MarksAllOthersAgainst(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3)).Show(ui.VoteScreen).Press("enter", "2", "ctrl+a", "enter")
	marks, err := s.M().Rounds[0].Papers[0].Marks.MarshalText()
	s.Assert(err == nil && string(marks) == "010", "the marks are %s", marks)
}

func TestPaperEntry_DigitOnResultMarksNextPaper(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "a--")).Show(ui.VoteScreen).Press("enter", "ctrl+r", "2", "3", "enter")
	papers := s.M().Rounds[0].Papers
	s.Assert(len(papers) == 2 && slices.Equal(papers[1].Marks, story.Marks("daa")), "the pile is %v", papers)
}

func TestPaperEntry_ClearsMarkAgainst(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3)).Show(ui.VoteScreen).Press("enter", "1", "ctrl+a", "down", ".", "enter")
	papers := s.M().Rounds[0].Papers
	s.Assert(len(papers) == 1 && slices.Equal(papers[0].Marks, story.Marks("a-d")), "the pile is %v", papers)
}
