package voting_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// wantPapers fails the test unless the ballot papers have the given marks, in the
// notation of [story.Marks].
func wantPapers(s *story.Story, papers []meeting.Paper, marks ...string) {
	s.T.Helper()
	hasMarks := func(p meeting.Paper, want string) bool { return slices.Equal(p.Marks, story.Marks(want)) }
	s.Assert(slices.EqualFunc(papers, marks, hasMarks), "the ballot papers are %v, want %q", papers, marks)
}

// shared returns the events of a conference of five, in which two awards with two
// candidates each share a ballot paper. The rules are changed by the given function.
func shared(change func(award int, r *meeting.Rule)) []meeting.Body {
	bodies := append(story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Elections = nil
		for i, name := range []string{"a", "b"} {
			rule := meeting.Rule{Method: meeting.SecretPapers, Rule: tally.Default(tally.Members)}
			change(i, &rule)
			s.Elections = append(s.Elections,
				meeting.NewElection{ID: meeting.ID(name), Name: name, Rule: rule, Shared: true})
		}
	}), meeting.ItemBegun{Item: story.ItemID(4)})
	for _, election := range []meeting.ID{"a", "b"} {
		for n := 1; n <= 2; n++ {
			nominee := meeting.NewNominee{ID: election + story.MemberID(n), Unit: story.MemberID(n)}
			bodies = append(bodies, meeting.Nominated{Election: election, NewNominee: nominee})
		}
		bodies = append(bodies, meeting.NominationsClosed{Election: election})
	}
	opened := meeting.RoundOpened{ID: "r1", Election: "a", With: []meeting.RoundOpened{{ID: "r2", Election: "b"}}}
	return append(bodies, opened, meeting.PapersIssued{Round: "r1", Issued: 5})
}

// fiveHoldings returns the event that gives five members 50, 60, 50, 60 and 50 votes.
func fiveHoldings() meeting.Body { return holdings(50, 60, 50, 60, 50) }

// holdings returns the event that gives the first members these numbers of shares.
func holdings(stakes ...meeting.Stake) meeting.Body {
	shares := meeting.VotesWeighted{Measure: meeting.Shares}
	for i, n := range stakes {
		stake := meeting.MemberStake{Unit: story.MemberID(i + 1), Stake: n * meeting.WholeStake}
		shares.Stakes = append(shares.Stakes, stake)
	}
	return shares
}

// weightedElection returns the events of an election with three candidates and the cards
// of [fiveHoldings]. The papers have been issued.
func weightedElection(change func(*meeting.Rule)) []meeting.Body {
	bodies := story.WithRule(func(r *meeting.Rule) { r.Weighted = true; change(r) })
	return append(slices.Insert(bodies, 1, fiveHoldings()),
		meeting.RoundOpened{ID: "r1", Election: story.MinistryAward},
		meeting.PapersIssued{Round: "r1", Issued: 5, Votes: 270})
}

func useBoxes(*meeting.Rule) {}

func TestTwoBoxPaper_UntypedNamesAreAgainst(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3)).Show(ui.VoteScreen).Press("enter")
	s.Want("tên khác là không đồng ý")
	s.Press("1").Want("không đồng ý 2")
	s.WantRow(story.MemberNames[1], "[–]")
	s.Press("enter")
	s.EnterPapers("12", "13", "1", "2")
	s.Declare()
	storytest.WantInDocument(t, paper.Counts(s.M())[0], "| Văn phòng Bộ | 4 | 1 | 0 |",
		"| Vụ Tổ chức cán bộ | 2 | 3 | 0 |")
}

func TestTwoBoxPaper_Keys(t *testing.T) {
	for keys, marks := range map[string]string{
		"1 3 .":           "ad-d",
		"3 . space 1":     "ad-d",
		"1 2 /":           "aa--",
		"/ 1":             "a---",
		"1 / down -":      "ad--",
		"1 ctrl+a":        "addd",
		"ctrl+a":          "dddd",
		"-":               "dddd",
		"1 2 3 4 4":       "aaaa",
		"1 down * *":      "addd",
		"enter ctrl+a":    "dddd", // the question about a blank paper offers this key
		"enter":           "----",
		"2 2":             "dadd",
		"2 2 1":           "aadd",
		"/ ctrl+z 1":      "addd",
		"1 / space 1 2":   "aa--",
		"ctrl+a / 2":      "-a--",
		"/ tab 5 enter 2": "-a--",
	} {
		s := story.Open(t, story.Counting(5, 5, 4)).Show(ui.VoteScreen).Press("enter").Press(strings.Fields(keys)...)
		s.WantNot("! ")
		s.Press("enter")
		wantPapers(s, s.M().Round("r1").Papers, marks)
	}
}

func TestTwoBoxPaper_InCorrectionAndSecondCount(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "a--", "---")).Show(ui.VoteScreen).Press("enter", "pgup", "pgup")
	s.WantRow(story.MemberNames[1], "[ ]") // a stored blank stays blank
	s.Press("12/", "enter", "pgup", "3", "enter")
	wantPapers(s, s.M().Round("r1").Papers, "aa-", "dda")
	s.Press("ctrl+k", "Tess", "ctrl+s", "12/", "enter", "3", "enter")
	wantPapers(s, s.M().Round("r1").Second.Papers, "aa-", "dda")
}

func TestTwoBoxPaper_MovingStoredMarkLeavesOthersBlank(t *testing.T) {
	for _, keys := range []string{"space down space", "down space up space"} {
		s := story.Open(t, story.Counting(5, 5, 3, "a--")).Show(ui.VoteScreen).Press("enter", "pgup")
		s.Press(strings.Fields(keys)...).Press("enter")
		wantPapers(s, s.M().Round("r1").Papers, "-a-")
	}
}

func TestTwoBoxPaper_OnDeviceAndStrip(t *testing.T) {
	s := story.OpenMirrored(t, story.Counting(13, 13, 13)).Show(ui.VoteScreen).Press("enter", "1 12 3.")
	s.WantStrip("› 1 12 · – 2 4 5", "✓")
	teller := openDevice(s, meeting.CountSeat)
	teller.Press("2 3.", "enter")
	wantPapers(s, s.M().Round("r1").Papers, "da-dddddddddd")
}

func TestTwoBoxPaper_InPile(t *testing.T) {
	for typed, marks := range map[string]string{"1 1 2": "aad", "1 3.": "ad-", "1/": "a--", "": "ddd"} {
		s := story.Open(t, weightedElection(useBoxes)).Show(ui.VoteScreen).Press("enter", "ctrl+a")
		s.Fill("1 2 3 4", typed)
		s.Press("enter")
		wantPapers(s, s.M().Round("r1").Papers, marks)
	}
	s := story.Open(t, weightedElection(useBoxes)).Show(ui.VoteScreen).Press("enter", "ctrl+a")
	s.Fill("", "1-3")
	s.WantError(meeting.ErrRange, "1-3")
}

// An English paper has a box for "against" only if that box can change a result. A
// combined paper then has it on every line.
func TestCombinedPaper_FollowsPrintedBoxes(t *testing.T) {
	for marks, bases := range map[string][2]tally.Base{
		"a--a": {tally.Valid, tally.Valid}, "adda": {tally.Valid, tally.Cast},
	} {
		bodies := story.InEnglish(t, shared(func(award int, r *meeting.Rule) { r.Base = bases[award] }))
		s := story.OpenIn(t, lang.Vietnamese, bodies).Show(ui.VoteScreen).Press("enter", "14", "enter")
		m := s.M()
		wantPapers(s, m.Pile(m.Round("r1")).Papers, marks)
	}
}

func TestMotionPaper_AsksForVotesAgainst(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Find("nhieu noi dung")
	s.Paste("Sửa quy chế\nTăng phí\nMua máy")
	s.Press("ctrl+s", "enter", "ctrl+s").WantText(text.MotionPaperHint)
	s.Press("1 2-", "enter")
	m := s.M()
	wantPapers(s, m.Pile(m.Rounds[0]).Papers, "ad-") // the paper has a box for abstaining
}

func TestTotals_LoneNumberInventsNoZero(t *testing.T) {
	bodies := append(story.WithRule(func(r *meeting.Rule) { r.Method = meeting.SecretTotals }), issued(5)...)
	s := story.Open(t, bodies).Show(ui.VoteScreen).Press("enter", "enter")
	s.Fill(story.Keep, story.Keep, story.Keep, "1", "3", "4", "1 0")
	s.Declare()
	storytest.WantInDocument(t, paper.Counts(s.M())[0], `| Văn phòng Bộ | 3 | 1 (\*) | 60% |`,
		"| Vụ Tổ chức cán bộ | 4 | 0 | 80% |",
		"| Vụ Hợp tác quốc tế | 1 | 0 | 20% |", "Số không đồng ý là số còn lại, không đếm riêng.")
}

func TestWeightedTotals_MotionNeedsVotesAgainst(t *testing.T) {
	s := story.Open(t, flatsBallot(meeting.SecretTotals, meeting.RoundDown))
	s.Show(ui.VoteScreen).Press("enter", "enter", "ctrl+s", "enter")
	s.WantNoEvents(func() { s.Fill(append(slices.Repeat([]string{story.Keep}, 7), "1.500")...) })
	s.WantText(text.UnexplainedQuestion)
	s.Answer(text.UnexplainedWere, text.UnexplainedAgainst[lang.Vietnamese]).Press("enter")
	totals := s.M().Rounds[0].Totals
	s.Assert(totals.Names[0] == tally.Votes{Agree: 1500, Disagree: int(totals.Votes.Valid) - 1500}, "got %+v", totals)
}

func TestRefusedMarks_AreCorrectedWithBackspace(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Counting(5, 5, 5)).Show(ui.VoteScreen).Press("enter")
	s.Press("127", "enter", "backspace", "4", "enter")
	papers := s.M().Round("r1").Papers
	s.Assert(len(papers) == 1 && slices.Equal(papers[0].Marks, story.Marks("aadad")), "the papers are %v", papers)
}

func TestCount_CommaSeparatesNumbers(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Counting(13, 13, 12)).Show(ui.VoteScreen).Press("enter", "1,2", "enter")
	papers := s.M().Round("r1").Papers
	want := story.Marks("aadddddddddd")
	s.Assert(len(papers) == 1 && slices.Equal(papers[0].Marks, want), "the papers are %v", papers)
}
