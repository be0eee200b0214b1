package screen_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// Whoever enters a pile, and however often, a paper has the same keys.
func TestAPaperHasTheSameKeysInTheSecondCount(t *testing.T) {
	s := story.On(t, story.Counting(5, 5, 3, "a--"))
	paper := []string{"1", "ctrl+a", "*", "enter"} // the first name agreed to, the others not, and both boxes of the first marked
	s.Press("5", "enter")
	s.Press(paper...)
	s.Press("ctrl+k", "ctrl+s", "1", "enter")
	s.Press(paper...)
	r := s.M().Round("r1")
	first, second := r.Papers[1].Marks, r.Second.Papers[1].Marks
	s.That(slices.Equal(first, second) && first[1] == tally.Disagree && first[0] == tally.BothBoxes,
		"the counts read %v and %v", first, second)
}

// Above ten names a number may have two digits. Space ends it; after an arrow it marks the row.
func TestNumbersAboveTenMeanOneName(t *testing.T) {
	for _, c := range []struct {
		keys  string
		marks string
	}{
		{"13", "------------a"},
		{"11", "----------a--"},
		{"1 1 ", "-------------"},
		{"1 3 ", "a-a----------"},
		{"73", "--a---a------"},
		{"113", "--a-------a--"},
		{"13 2", "-a----------a"},
		{"10", "---------a---"},
		{"05", "----a--------"},
		{"13-", "------------x"},
		{"2+", "-a-----------"},
	} {
		s := story.On(t, story.Counting(13, 12, 13, "a------------")).Press("5", "enter")
		s.Type(c.keys)
		s.Press("enter")
		if c.marks == strings.Repeat("-", 13) {
			s.Says(text.AskBlank, 2)
			continue
		}
		got := s.M().Round("r1").Papers[1].Marks
		s.That(slices.Equal(got, story.Marks(strings.ReplaceAll(c.marks, "x", "d"))), "%q marks %v", c.keys, got)
	}
	s := story.On(t, story.Counting(13, 12, 13, "a------------")).Press("5", "enter", "1")
	s.Want("▸  1_ [✓] ")
	s.Press("3")
	s.Want("▸ 13_ [✓] ")
	s.Press("up", "space", "enter")
	got := s.M().Round("r1").Papers[1].Marks
	s.That(got[11] == tally.Agree && got[12] == tally.Agree, "the marks are %v", got)
}

// All papers are in. A digit that was meant for something else begins no other one.
func TestOnePaperMoreIsAskedAboutAsItBegins(t *testing.T) {
	s := story.On(t, story.Counting(5, 5, 3, "a--", "a--", "a--", "-a-", "--a")).Press("5", "enter", "1")
	s.Says(text.AskExtra, 5, 6)
	s.Press("esc")
	s.Says(text.PaperAll, 5)
	s.Press("1", "enter")
	s.Unchanged(func() { s.Press("2") })
	s.Press("enter")
	s.That(len(s.M().Round("r1").Papers) == 6, "the papers are %v", s.M().Round("r1").Papers)
}

// Somebody misread a paper on which all other names bore the other mark: the one taken off bears it too. Where that cannot be known, it is asked.
func TestAMarkTakenOffAnEarlierPaper(t *testing.T) {
	for _, c := range []struct {
		paper, want string
		keys        []string
	}{
		{"aadd", "addd", nil},
		{"aa--", "a---", nil},
		{"aaaa", "adaa", []string{"enter"}},
		{"aad-", "a-d-", []string{"down", "enter"}},
	} {
		s := story.On(t, story.Counting(5, 5, 4, c.paper)).Press("5", "enter", "pgup", "2")
		s.Press(c.keys...)
		s.Press("enter", "đọc nhầm", "ctrl+s")
		got := s.M().Round("r1").Papers[0].Marks
		s.That(slices.Equal(got, story.Marks(c.want)), "%s without the second name is %v", c.paper, got)
	}
}

// A pile is turned over on the way to the second teller. Where its papers bear numbers, their places tell which is which.
func TestAPileReadFromTheOtherEndIsTheSame(t *testing.T) {
	again := func(s *story.Story, papers ...string) {
		for _, p := range papers {
			s.Press(strings.Split(p, "")...)
			s.Press("enter")
		}
		s.Press("enter")
	}
	pile := []string{"aa--", "-aa-", "a---", "a--a"}
	s := story.On(t, story.Counting(5, 4, 4, pile...)).Press("5", "enter", "ctrl+k", "ctrl+s")
	again(s, "14", "1", "23", "12")
	s.Press("ctrl+r")
	s.Says(text.RecountAgreed, 4)

	s = story.On(t, story.Counting(5, 4, 4, pile...)).Press("5", "enter", "ctrl+k", "ctrl+s")
	again(s, "14", "1", "23", "13") // one paper was read otherwise
	s.Row("▸", "1 2", "1 3")
	s.Press("enter", "enter")
	s.Fill("Đọc lại phiếu")
	s.Press("ctrl+r")
	s.Says(text.RecountAgreed, 4)
	s.Press("enter", "enter")
	onPaper(t, paper.Logs(s.M()), "lần thứ nhất đồng ý, lần thứ hai không đánh dấu, thống nhất là đồng ý")

	s = story.On(t, story.Counting(5, 4, 4, pile...))
	s.Press("5", "enter", "ctrl+k", "tab", "right", "ctrl+s") // they bear numbers
	again(s, "14", "1", "23", "12")
	s.Says(text.DifferHead)
	s.That(len(s.M().Round("r1").Differences()) == 4, "%d papers differ", len(s.M().Round("r1").Differences()))
}
