package voting_test

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func useCumulative(r *meeting.Rule) { r.Paper, r.Quota = tally.Cumulative, 2 }

// A typedCount is a count in which one ballot paper is typed.
type typedCount struct {
	bodies []meeting.Body
	keys   []string // all the keys of the paper before its last Enter
}

// countsOfEveryType returns a count for each type of ballot paper, and for weighted and
// combined papers.
func countsOfEveryType() map[string]typedCount {
	withRule := func(change func(*meeting.Rule)) []meeting.Body {
		bodies := story.WithSetup(story.WithRule(change), func(s *meeting.Setup) { s.Elections[1].From = "" })
		return append(bodies, issued(5)...)
	}
	strike := func(r *meeting.Rule) { r.Strike = true }
	secondCount := append(withRule(useBoxes), meeting.PaperSealed{Round: "r1", Marks: story.Marks("add")},
		meeting.RecountBegun{Round: "r1", Teller: "Lan"})
	return map[string]typedCount{
		"boxes":           {withRule(useBoxes), []string{"1 ", "3", ".", "up", "space"}},
		"strike":          {withRule(strike), []string{"1", " 3"}},
		"ranked":          {withRule(useRanks), []string{"3", " 1", " 2"}},
		"graded":          {withRule(useLevels), []string{"2", ".", "1"}},
		"cumulative":      {withRule(useCumulative), []string{"space", "1", "ctrl+s"}},
		"combined":        {shared(func(int, *meeting.Rule) {}), []string{"1", "4", "."}},
		"second count":    {secondCount, []string{"2", "3"}},
		"weighted":        {weightedElection(useBoxes), []string{"2\r", "1", "3"}},
		"weighted strike": {weightedElection(strike), []string{"2\r", "1", "3"}},
	}
}

// press presses a key of a typedCount. A final "\r" stands for Enter.
func press(s *story.Story, key string) {
	key, withEnter := strings.CutSuffix(key, "\r")
	s.Press(key)
	if withEnter {
		s.Press("enter")
	}
}

func TestPaperDraft_RestartChangesNothing(t *testing.T) {
	t.Parallel()
	for name, c := range countsOfEveryType() {
		if name == "cumulative" { // its form does not reopen by itself
			continue
		}
		t.Run(name, func(t *testing.T) {
			enter := func(restart bool) *meeting.Round {
				s := story.Open(t, c.bodies).Show(ui.VoteScreen).Press("enter")
				for _, key := range c.keys {
					press(s, key)
					if restart {
						s.Restart()
					}
				}
				events := s.Backend.EventCount()
				s.Press("enter")
				s.Assert(s.Backend.EventCount() == events+1, "the ballot paper was not recorded")
				m := s.M()
				return m.Pile(m.Round("r1"))
			}
			got, want := enter(true), enter(false)
			if !reflect.DeepEqual(got.Papers, want.Papers) || !reflect.DeepEqual(got.Second, want.Second) {
				t.Errorf("with restarts the papers are %v and %v, want %v and %v",
					got.Papers, got.Second, want.Papers, want.Second)
			}
		})
	}
}

func TestPaperDraft_KeepsTypedAmounts(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		typedCount
		amounts []meeting.Votes
	}{
		"one vote each": {
			typedCount{countsOfEveryType()["cumulative"].bodies, []string{"space"}},
			[]meeting.Votes{1, 0, 1},
		},
		"weighted": {
			typedCount{weightedElection(useCumulative), []string{"2", "enter"}},
			[]meeting.Votes{1, 0, 119},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := story.Open(t, c.bodies).Show(ui.VoteScreen).Press("enter").Press(c.keys...)
			storytest.ForgetDialogs(s).Restart()
			s.WantText(text.AmountsUnfinished)
			s.Press("enter", "1", "tab", "1 x", "tab", "*")
			s.Restart()
			s.Want("1 x")
			storytest.ForgetDialogs(s).Restart()
			s.WantText(text.AmountsUnfinished)
			s.WantNot("✓ hợp lệ")
			s.WantRow(story.MemberNames[1], "1 x]")
			s.WantNoEvents(func() { s.Press("enter", "esc", "enter") })
			s.Fill(story.Keep, "")
			s.Restart()
			s.Press("enter")
			papers := s.M().Round("r1").Papers
			s.Assert(len(papers) == 1 && slices.Equal(papers[0].Amounts, c.amounts), "the papers are %v", papers)
		})
	}
}

func TestAmountsForm_CancelKeepsCardAndSavedAmounts(t *testing.T) {
	s := story.Open(t, weightedElection(useCumulative)).Show(ui.VoteScreen).Press("enter", "2", "enter")
	s.Fill("100")
	s.Press("space", "7", "esc", "esc")
	s.Restart()
	s.Press("enter")
	got := s.M().Round("r1").Papers[0].PaperVotes
	want := meeting.PaperVotes{Card: 2, Votes: 60, Amounts: []meeting.Votes{100, 0, 0}}
	s.Assert(got.Equal(want), "the paper is %+v", got)
}

func TestPaperEntry_OfferedKeysWork(t *testing.T) {
	t.Parallel()
	counts := countsOfEveryType()
	counts["weighted cumulative"] = typedCount{weightedElection(useCumulative), []string{"2\r", "1", "ctrl+s"}}
	counts["without card"] = typedCount{weightedElection(useBoxes), []string{"=60\r", "1", "enter"}}
	for _, name := range seeded.Sample(slices.Sorted(maps.Keys(counts))) {
		c := counts[name]
		t.Run(name, func(t *testing.T) {
			tried := 0
			for typed := range len(c.keys) + 1 {
				open := func() *story.Story {
					s := story.OpenIn(t, lang.English, c.bodies).Show(ui.VoteScreen).Press("enter")
					for _, key := range c.keys[:typed] {
						press(s, key)
					}
					return s
				}
				for _, key := range keysNamedIn(open().Screen()) {
					open().Press(key).WantNot("! ")
					tried++
				}
			}
			if tried == 0 {
				t.Error("no screen offers a key")
			}
		})
	}
}

// keysNamedIn returns the keys that a screen names, apart from the function keys.
func keysNamedIn(screen string) (keys []string) {
	for word := range strings.FieldsSeq(strings.ToLower(screen)) {
		if word != "." {
			word = strings.TrimRight(word, ",:.)")
		}
		isKey := strings.HasPrefix(word, "ctrl+") || slices.Contains([]string{"space", "pgup", "=", "+", "."}, word)
		if isKey && !slices.Contains(keys, word) {
			keys = append(keys, word)
		}
	}
	return keys
}

func TestPaperEntry_RefusalDoesNotBlockNextPaper(t *testing.T) {
	for _, refused := range []string{"ctrl+a", story.Sign("-")} {
		s := story.Open(t, weightedElection(useCumulative)).Show(ui.VoteScreen).Press("enter", refused)
		s.Want("! ")
		s.Press("ctrl+u")
		s.Press("2", "enter", "100", "ctrl+s", "ctrl+s", "enter") // the second Ctrl+S is refused too
		s.Assert(len(s.M().Round("r1").Papers) == 1, "the ballot paper was not recorded")
	}
}
