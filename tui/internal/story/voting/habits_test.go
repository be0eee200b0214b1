package voting_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestHands_EveryWayBetweenFiguresGivesOneResult(t *testing.T) {
	t.Parallel()
	for _, keys := range []string{
		"6 space 1 space 3 enter", "6 space 1 enter", "6-1-3 enter", "6 space 2 backspace 1 f4",
	} {
		s := story.Open(t, story.Begun(10, 10)).Press("f5", "Mua máy cắt cỏ", "ctrl+s").Press(strings.Fields(keys)...)
		totals := s.M().Rounds[0].Totals
		want := tally.Votes{Agree: 6, Disagree: 1, None: 3}
		s.Assert(totals != nil && totals.Names[0] == want, "%s records %+v", keys, totals)
	}
}

func TestHands_DigitsLeaveSavedCountAlone(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(10, 10)).Press("f5", "Mua máy cắt cỏ", "ctrl+s", "6 1 3", "enter", "esc")
	s.WantNoEvents(func() { s.Press("1 3 6", "enter").WantText(text.LineRefused) })
	s.Press("esc", "space", "7 1 2", "enter")
	s.Assert(s.M().Rounds[0].Totals.Names[0].Agree == 7, "Space does not correct the count")
}

func atPoll(t *testing.T) *story.Story {
	t.Helper()
	return story.Open(t, storytest.MeetingOfFlatOwners(meeting.RoundDown)).Press("f5", "Tăng phí dịch vụ").
		StartPlannedVote()
}

func TestPoll_SpacesSeparateFigures(t *testing.T) {
	t.Parallel()
	for _, form := range [][]string{{"ctrl+k"}, {"18", "backspace", "9", "/", "enter"}} {
		s := atPoll(t).Press(form...).Press("90 170 4", "enter")
		v, err := s.M().Rounds[0].Count()
		s.Assert(err == nil && v.Names[0].Agree == 90 && v.Names[0].Disagree == 170, "%v gives %+v, %v", form, v, err)
	}
}

func TestPoll_RefusesInterestWithTrueReason(t *testing.T) {
	t.Parallel()
	s := atPoll(t).Press("9").Sign("-")
	m := s.M()
	err := m.Check(meeting.InterestDeclared{Unit: story.MemberID(10), Item: m.Rounds[0].Item}, s.Now())
	reason := text.Explain(lang.English, err)
	s.Assert(strings.Contains(reason, "voting has begun"), "the reason is %q", reason)
}

func TestBackspace_TakesBackLastMarkOnEveryPaper(t *testing.T) {
	t.Parallel()
	cumulative := func(r *meeting.Rule) { r.Paper, r.Marks, r.Quota = tally.Cumulative, 0, 2 }
	counting := func(change func(*meeting.Rule)) []meeting.Body {
		bodies := story.WithSetup(story.WithRule(change), func(s *meeting.Setup) { s.Elections[1].From = "" })
		return append(bodies, meeting.RoundOpened{ID: "r1", Election: story.MinistryAward},
			meeting.PapersIssued{Round: "r1", Issued: 5})
	}
	for name, c := range map[string]struct {
		bodies         []meeting.Body
		slipped, clean string
	}{
		"boxes":        {story.Counting(5, 5, 3), "13 backspace 2", "12"},
		"every mark":   {story.Counting(5, 5, 3), "31 backspace backspace backspace 2", "2"},
		"same number":  {story.Counting(5, 5, 3), "11 backspace", "1"},
		"refused key":  {story.Counting(5, 5, 3), "17 backspace 2", "12"},
		"after detour": {story.Counting(5, 5, 3), "13 tab 5 enter backspace 2", "12"},
		"two digits":   {story.Counting(13, 13, 12), "3 space 12 backspace backspace 11", "3 space 11"},
		"strike":       {counting(func(r *meeting.Rule) { r.Strike = true }), "13 backspace 2", "12"},
		"ranked":       {counting(useRanks), "33 backspace 1 backspace 2", "32"},
		"graded":       {counting(useLevels), "19 backspace 3 backspace 22", "122"},
		"cumulative":   {counting(cumulative), "space 1 enter 1 ctrl+s backspace", "space 1 ctrl+s"},
	} {
		enter := func(keys string) meeting.Paper {
			s := story.Open(t, c.bodies).Show(ui.VoteScreen).Press("enter").Press(strings.Fields(keys)...).
				Press("enter")
			papers := s.M().Round("r1").Papers
			s.Assert(len(papers) == 1, "%s: Enter does not record %s", name, keys)
			return papers[0]
		}
		got, want := enter(c.slipped), enter(c.clean)
		if !slices.Equal(got.Marks, want.Marks) || !slices.Equal(got.Amounts, want.Amounts) {
			t.Errorf("%s: got %+v, want %+v", name, got, want)
		}
	}
}

func TestBackspace_ErasesLowestMarkOfRecordedPaper(t *testing.T) {
	t.Parallel()
	for keys, want := range map[string]string{
		"backspace 2":                     "aad",
		"backspace backspace backspace 2": "dad",
		"2 backspace 1":                   "add",
	} {
		s := story.OpenMirrored(t, story.Counting(5, 5, 3, "ada")).Show(ui.VoteScreen).Press("enter", "pgup")
		s.WantNoEvents(func() { s.Press(strings.Fields(keys)...) })
		got := s.Press("enter").M().Round("r1").Papers[0].Marks
		s.Assert(slices.Equal(got, story.Marks(want)), "%s gives %v, want %s", keys, got, want)
	}
}

func TestNomineePicker_FindsLastTwoWordsByInitials(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5)).Show(ui.NominationsScreen).Sign("+").Press("qt", "enter")
	m := s.M()
	nominees := m.Elections[0].Nominees
	s.Assert(len(nominees) == 1 && m.NomineeName(nominees[0]) == "Vụ Hợp tác quốc tế", "the nominees are %v", nominees)
}

func TestNomineePicker_DoesNotCountWithdrawal(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Begun(5, 5)).Show(ui.NominationsScreen).Sign("+").
		Press("thanh tra", "enter", "hop tac", "enter")
	s.Sign("-").Press("hop tac", "enter", "nhường đơn vị khác", "enter").Sign("+").WantText(text.NominatedSoFar, 1)
}

func TestNomineePicker_HintedKeysApplyToItsElection(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5)).Show(ui.NominationsScreen).Sign("+").Sign("=")
	s.WantText(text.StatedWinners)
	s.WantRow("╭─", s.M().Elections[0].Name)
	m := s.Press("esc").Sign("+").Sign("-").M()
	s.Assert(m.Vacancy(m.Elections[0]) != nil, "- does not record that nobody stood")
}
