package voting_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestRecount_UsesSameKeysAsFirstCount(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "a--"))
	// Mark the first name for, the others against, then both boxes of the first.
	paper := []string{"1", "ctrl+a", "*", "enter"}
	s.Show(ui.VoteScreen).Press("enter")
	s.Press(paper...)
	s.Press("ctrl+k", "Tess", "ctrl+s", "1", "enter")
	s.Press(paper...)
	r := s.M().Round("r1")
	first, second := r.Papers[1].Marks, r.Second.Papers[1].Marks
	s.Assert(slices.Equal(first, second) && first[1] == tally.Disagree && first[0] == tally.BothBoxes,
		"the counts read %v and %v", first, second)
}

func TestRecount_OffersNoMarksOnceItHasEnded(t *testing.T) {
	s := story.Open(t, story.Counting(5, 4, 3, "add", "add", "add", "add")).Show(ui.VoteScreen)
	s.Press("enter", "ctrl+k", "Tess", "ctrl+s").Want("Space")
	s.Press("1\n1\n1\n1\n", "enter").WantNot("Space")
	s.Assert(s.M().Round("r1").Second != nil && !s.M().Round("r1").Recounting(), "the second count has not ended")
}

func TestPaperEntry_ResumesAfterWritingFromMenu(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "a--")).Show(ui.AgendaScreen)
	s.Press("space", "Tổ kiểm phiếu làm việc.", "f4", "2") // the editor is left without Esc
	s.Choose(text.ItemNote).Press("Có một phiếu rách.", "esc", "enter")

	papers := s.M().Round("r1").Papers
	s.Assert(len(papers) == 2 && papers[1].Marks[1] == tally.Agree, "the ballot papers are %v", papers)
}

func TestPaperEntry_SpaceSeparatesNumbers(t *testing.T) {
	for keys, marks := range map[string]string{
		"1 space 2 space 3":       "aaad",
		"1 space space 3 space":   "adad",
		"1 down space":            "aadd",
		"1 space down down space": "adad",
	} {
		s := story.Open(t, story.Counting(5, 5, 4, "a---")).Show(ui.VoteScreen).Press("enter")
		s.Press(strings.Fields(keys)...).Press("enter")
		got := s.M().Round("r1").Papers[1].Marks
		s.Assert(slices.Equal(got, story.Marks(marks)), "%q marks %v", keys, got)
	}
}

func TestPaperEntry_SpaceKeepsMarksAfterRestart(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 4, "a---")).Show(ui.VoteScreen).Press("enter", "1", "space", "2")
	s.Restart()
	s.Press("space", "3", "enter")
	got := s.M().Round("r1").Papers[1].Marks
	s.Assert(slices.Equal(got, story.Marks("aaad")), "the marks are %v", got)
}

// With ten or more candidates, a number may have two digits. Space ends the
// number, but after an arrow key it marks the selected row.
func TestPaperEntry_TwoDigitNumbers(t *testing.T) {
	for _, c := range []struct {
		keys  string
		marks string
	}{
		{"13", "dddddddddddda"},
		{"11", "ddddddddddadd"},
		{"1 1 ", "adddddddddddd"},
		{"1 3 ", "adadddddddddd"},
		{"7 3", "ddadddadddddd"},
		{"11,3", "ddadddddddadd"},
		{"13 2", "dadddddddddda"},
		{"10", "dddddddddaddd"},
		{"05", "ddddadddddddd"},
		{"13-", "ddddddddddddd"},
		{"2+", "daddddddddddd"},
	} {
		s := story.Open(t, story.Counting(13, 12, 13, "a------------")).Show(ui.VoteScreen).Press("enter")
		s.Type(c.keys)
		s.Press("enter")
		got := s.M().Round("r1").Papers[1].Marks
		s.Assert(slices.Equal(got, story.Marks(c.marks)), "%q marks %v", c.keys, got)
	}
	s := story.Open(t, story.Counting(13, 12, 13, "a------------")).Show(ui.VoteScreen).Press("enter", "1")
	s.Want("▸  1_ [✓] ")
	s.Press("3")
	s.Want("▸ 13_ [✓] ")
	s.Press("up", "space", "enter")
	got := s.M().Round("r1").Papers[1].Marks
	s.Assert(got[11] == tally.Agree && got[12] == tally.Agree, "the marks are %v", got)
}

// Once all issued papers are entered, a stray digit asks for confirmation
// before it starts another.
func TestPaperEntry_AsksBeforeExtraPaper(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "a--", "a--", "a--", "-a-", "--a")).Show(ui.VoteScreen).
		Press("enter", "1", "enter")
	s.WantText(text.AskExtra, 5, 6)
	s.WantNoEvents(func() { s.Press("enter", "esc", "backspace") })
	s.WantText(text.PaperAll, 5)
	s.Press("12", "enter", "ctrl+y")
	s.Assert(len(s.M().Round("r1").Papers) == 6, "the papers are %v", s.M().Round("r1").Papers)
}

// When a vote in favour is removed from an earlier paper, that name gets the
// mark that the other unchosen names share. If there is no such mark, the
// program asks.
func TestPaperCorrection_InfersReplacementMark(t *testing.T) {
	for _, c := range []struct {
		paper, want string
		keys        []string
	}{
		{"aadd", "addd", nil},
		{"aa--", "a---", nil},
		{"aaaa", "adaa", []string{"enter"}},
		{"aad-", "a-d-", []string{"down", "enter"}},
	} {
		s := story.Open(t, story.Counting(5, 5, 4, c.paper)).Show(ui.VoteScreen).Press("enter", "pgup", "down", "space")
		s.Press(c.keys...)
		s.Press("enter")
		got := s.M().Round("r1").Papers[0].Marks
		s.Assert(slices.Equal(got, story.Marks(c.want)), "%s without the second name is %v", c.paper, got)
	}
}

// The pile may be turned over on its way to the second teller, so order does
// not matter. Numbered papers, however, are compared by position.
func TestRecount_IgnoresOrderUnlessNumbered(t *testing.T) {
	recount := func(s *story.Story, papers ...string) {
		for _, p := range papers {
			s.Press(strings.Split(p, "")...)
			s.Press("enter")
		}
		s.Press("enter")
	}
	pile := []string{"aadd", "daad", "addd", "adda"}
	s := story.Open(t, story.Counting(5, 4, 4, pile...)).Show(ui.VoteScreen).Press("enter", "ctrl+k", "Tess", "ctrl+s")
	recount(s, "14", "1", "23", "12")
	s.Press("ctrl+r")
	s.WantText(text.RecountAgreed, 4)

	s = story.Open(t, story.Counting(5, 4, 4, pile...)).Show(ui.VoteScreen).Press("enter", "ctrl+k", "Tess", "ctrl+s")
	recount(s, "14", "1", "23", "13") // one paper is read differently
	s.WantRow("▸", "1 2", "1 3")
	s.Press("enter", "down", "enter")
	s.Fill("Đọc lại phiếu")
	s.Press("ctrl+r")
	s.WantText(text.RecountAgreed, 4)
	s.Press("enter", "enter")
	storytest.WantOnceInDocument(t, paper.KindNamed("log").Build(s.M()),
		"lần thứ nhất đồng ý, lần thứ hai không đồng ý, thống nhất là đồng ý")

	s = story.Open(t, story.Counting(5, 4, 4, pile...))
	s.Show(ui.VoteScreen).Press("enter", "ctrl+k", "Tess", "tab", "right", "ctrl+s") // the papers are numbered
	recount(s, "14", "1", "23", "12")
	s.WantText(text.DifferHead)
	s.Assert(len(s.M().Round("r1").Differences()) == 4, "%d papers differ", len(s.M().Round("r1").Differences()))
}
