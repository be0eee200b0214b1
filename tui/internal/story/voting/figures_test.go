package voting_test

import (
	"fmt"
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

var everyLanguage = []meeting.Language{meeting.Vietnam, meeting.Britain, meeting.America}

var rivalNames = []string{"Cy Marsh", "Di Frost", "Ed Lake"}

// A gathering is a meeting of twelve people, of whom the first ten are present.
type gathering struct {
	language meeting.Language
	present  int // replaces ten, if positive
	more     []meeting.Body
}

func (g gathering) open(t *testing.T, elections ...meeting.NewElection) *story.Story {
	t.Helper()
	created := storytest.NumberedPeople(12, "Person %d", g.language, tally.Fraction{Num: 1, Den: 2})
	created.Elections = elections
	for i, name := range rivalNames {
		created.Units[i].Name = name
	}
	created.Units[10].Name, created.Units[11].Name = "Kit Late", "Lou Away"
	if g.present == 0 {
		g.present = 10
	}
	bodies := []meeting.Body{
		created, storytest.ConciseFromStart,
		meeting.ItemBegun{Item: story.ItemID(1)},
		storytest.MarkPresent(g.present),
		meeting.ItemBegun{Item: story.ItemID(4)},
	}
	return story.OpenIn(t, g.language.Lang(), append(bodies, g.more...))
}

// elect opens the form for the figures of an election that needs more than half of the base.
func (g gathering) elect(t *testing.T, method meeting.Method, base tally.Base, seats, candidates int) *story.Story {
	t.Helper()
	rule := meeting.Rule{Method: method, Rule: tally.Default(base)}.WithSeats(seats)
	for i := range candidates {
		nominee := meeting.NewNominee{ID: meeting.ID(fmt.Sprint("k", i)), Unit: story.MemberID(i + 1)}
		g.more = append(g.more, meeting.Nominated{Election: "post", NewNominee: nominee})
	}
	g.more = append(g.more, meeting.NominationsClosed{Election: "post"},
		meeting.RoundOpened{ID: "r1", Election: "post"})
	if method.Secret() {
		g.more = append(g.more, meeting.PapersIssued{Round: "r1", Issued: 10})
	}
	s := g.open(t, meeting.NewElection{ID: "post", Name: "Treasurer", Office: meeting.OtherOffice, Rule: rule})
	return s.Show(ui.VoteScreen).Press("enter", "enter")
}

// move opens the form for a new motion, at its result.
func (g gathering) move(t *testing.T) *story.Story {
	t.Helper()
	return g.open(t).Press("f5", "That the fee be five pounds", "f5")
}

func inEveryLanguage(t *testing.T, test func(t *testing.T, g gathering, l lang.Lang)) {
	for _, language := range everyLanguage {
		t.Run(string(language), func(t *testing.T) {
			t.Parallel()
			test(t, gathering{language: language}, language.Lang())
		})
	}
}

// verdictSoFar returns the result of the last vote, which must have been counted.
func verdictSoFar(s *story.Story) tally.Verdict {
	s.T.Helper()
	rounds := s.M().Rounds
	s.Assert(len(rounds) > 0 && rounds[len(rounds)-1].Counted(), "nothing is counted")
	v, err := rounds[len(rounds)-1].Count()
	s.Assert(err == nil, "the count fails: %v", err)
	return v
}

func wantElected(s *story.Story, names ...string) {
	s.T.Helper()
	v := verdictSoFar(s)
	s.Assert(slices.Equal(v.Elected, names), "the verdict is %+v, want %q", v, names)
}

// typeTotals types the papers returned and the given figures for each line, and saves them.
func typeTotals(s *story.Story, returned string, figures ...string) {
	s.T.Helper()
	s.Answer(text.ReturnedLabel, returned)
	for i, figure := range figures {
		s.Answer(lang.Same(rivalNames[i]), figure)
	}
	s.Press("f4")
}

func TestRivalHands_TakeOneFigureEach(t *testing.T) {
	inEveryLanguage(t, func(t *testing.T, g gathering, _ lang.Lang) {
		for figures, winners := range map[string][]string{
			"5 4": {"Cy Marsh"}, "5/10 4/10": {"Cy Marsh"}, "0 1": {"Di Frost"}, "5 5": nil, "4 3 2": nil, "0 0": nil,
		} {
			hands := strings.Fields(figures)
			s := g.elect(t, meeting.ShowOfHands, tally.Cast, 1, len(hands))
			for _, figure := range hands {
				s.Press(figure, "enter")
			}
			wantElected(s.Press("enter"), winners...) // nobody abstains
		}
	})
}

func TestRivalHands_MinutesInventNoVotesAgainst(t *testing.T) {
	s := gathering{language: meeting.Britain}.elect(t, meeting.ShowOfHands, tally.Cast, 1, 2)
	s.Press("5", "enter", "4", "enter", "f4").Want("more than half of 9 votes cast")
	s.Press("enter")
	wantPrinted(s, "Votes: Cy Marsh 5, Di Frost 4.", "Cy Marsh was elected")
	wantNotPrinted(s, "against")
}

func TestRivalHands_NeedNoNumberPresent(t *testing.T) {
	sheet := meeting.AttendanceCounted{Sheet: true}
	g := gathering{language: meeting.Britain, more: []meeting.Body{sheet}}
	s := g.elect(t, meeting.ShowOfHands, tally.Cast, 1, 3)
	s.Press("20", "enter", "15", "enter", "10", "f4")
	wantElected(s)
	s.Assert(verdictSoFar(s).Names[0].Needed == 23, "the verdict is %+v", verdictSoFar(s))
}

func TestRivalHands_AskHowManyVotedIfThatDecidesSeat(t *testing.T) {
	g := gathering{language: meeting.Britain}
	s := g.elect(t, meeting.ShowOfHands, tally.Cast, 2, 3).Press("9", "enter", "7", "enter", "2", "f4")
	wantElected(s, "Cy Marsh", "Di Frost")
	s = g.elect(t, meeting.ShowOfHands, tally.Cast, 2, 3).Press("9", "enter", "5", "enter", "3", "f4")
	s.Want("How many voted?")
	s.WantNoEvents(func() { s.Press("8", "enter") })
	s.Press("ctrl+u", "9", "enter")
	wantElected(s, "Cy Marsh", "Di Frost")
}

func TestRivalHands_TooManyAreQueried(t *testing.T) {
	inEveryLanguage(t, func(t *testing.T, g gathering, l lang.Lang) {
		s := g.elect(t, meeting.ShowOfHands, tally.Present, 1, 2)
		s.WantNoEvents(func() { s.Press("7", "enter", "6", "enter", "enter", "enter") })
		s.Want(text.ExcessQuestion[l])
		s.Press("ctrl+y") // the meeting voted on each name
		wantElected(s, "Cy Marsh")

		s = g.elect(t, meeting.ShowOfHands, tally.Cast, 1, 2).Press("6", "enter", "5", "f4")
		s.WantWrapped(text.HandsAddAgainst[l])
		s.Press("kit", "enter")
		wantElected(s, "Cy Marsh")
		s.Assert(s.M().Present() == 11, "%d are present", s.M().Present())
	})
}

func TestTotals_AskAboutUnexplainedPaper(t *testing.T) {
	inEveryLanguage(t, func(t *testing.T, g gathering, l lang.Lang) {
		for answer, winners := range map[lang.Text][]string{
			text.UnexplainedBlank: {"Cy Marsh"}, text.UnexplainedInvalid: nil,
		} {
			s := g.elect(t, meeting.SecretTotals, tally.Marked, 1, 2)
			s.WantNoEvents(func() { typeTotals(s, "10", "5", "4"); s.Press("enter") })
			s.Want("○ " + text.UnexplainedBlank[l])
			s.Answer(text.UnexplainedWere, answer[l]).Press("enter")
			wantElected(s, winners...)
			v := verdictSoFar(s)
			s.Assert(v.Blank+v.Invalid == 1 && v.Names[0].Disagree <= 4, "the verdict is %+v", v)
		}
	})
}

func TestTotals_ReadFractions(t *testing.T) {
	inEveryLanguage(t, func(t *testing.T, g gathering, _ lang.Lang) {
		s := g.elect(t, meeting.SecretTotals, tally.Marked, 1, 2)
		s.WantNoEvents(func() { typeTotals(s, "10", "8/11", "2/10") })
		typeTotals(s, "10", "8/10", "2/10")
		wantElected(s, "Cy Marsh")
	})
}

func TestTotals_MorePapersThanVotersAskForLatecomer(t *testing.T) {
	inEveryLanguage(t, func(t *testing.T, g gathering, _ lang.Lang) {
		s := g.elect(t, meeting.SecretTotals, tally.Marked, 1, 2)
		s.WantNoEvents(func() { typeTotals(s, "11", "6", "5") })
		s.Press("right", "enter")
		v := verdictSoFar(s)
		s.Assert(v.Balanced && *v.Issued == 11 && s.M().Present() == 11, "the verdict is %+v", v)
	})
}

func TestPapersIssued_MoreThanVotersAskForLatecomer(t *testing.T) {
	s := gathering{language: meeting.Britain}.elect(t, meeting.SecretTotals, tally.Marked, 1, 2).Press("esc")
	s.Choose(text.IssueEdit).Press("12", "enter", "kit", "enter")
	s.WantWrapped(text.ExcessTooFew.In(lang.English, 2))
	s.Press("ctrl+u", "Kit Late, Lou Away", "enter")
	r := s.M().Rounds[0]
	s.Assert(*r.Issued == 12 && r.Voters() == 12, "%d papers went to %d voters", *r.Issued, r.Voters())

	absent := meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(6)}, Status: meeting.Absent}
	s = story.OpenIn(t, lang.English, append(clubOfTwenty("Treasurer"), absent))
	perform(s, "f4 {alma} enter {boris} enter f4 f4 {20} f4 {finn} enter")
	r = s.M().Rounds[0]
	s.Assert(*r.Issued == 20 && r.Voters() == 20, "%d papers went to %d voters", *r.Issued, r.Voters())
}

func TestMotion_MoreHandsThanPresentMarkLatecomer(t *testing.T) {
	inEveryLanguage(t, func(t *testing.T, g gathering, _ lang.Lang) {
		g.present = 11
		for _, figures := range []string{"11 0 1", "12/12", "12"} {
			s := g.move(t)
			s.WantNoEvents(func() { s.Press(figures, "f4", "esc", "f4") })
			s.Press("right").Want("Lou Away")
			s.Press("f4")
			s.Assert(verdictSoFar(s).Names[0].Passes && s.M().Present() == 12, "%s is not recorded", figures)
		}
	})
}

func TestMotion_MoreHandsThanHeadCountRaiseIt(t *testing.T) {
	counted := meeting.AttendanceCounted{Members: 55, Present: 40}
	s := gathering{language: meeting.Britain, more: []meeting.Body{counted}}.move(t)
	s.Press("30 12", "f4", "42", "enter")
	s.Assert(verdictSoFar(s).Names[0].Passes && s.M().HeadCount().Present == 42, "got %+v", s.M().HeadCount())
}

func TestMotion_EmptyFigureAgainstIsNone(t *testing.T) {
	sheet := meeting.AttendanceCounted{Sheet: true}
	for _, more := range [][]meeting.Body{nil, {sheet}} {
		g := gathering{language: meeting.Britain, more: more}
		wantPrinted(g.move(t).Press("6", "enter", "enter", "enter", "enter"), "6 for, none against.")
		wantPrinted(g.move(t).Press("8/10", "enter", "enter", "enter"), "8 for, the others not counted.")
	}
}

func TestMotion_MajorityIsStatedAndCanBeChanged(t *testing.T) {
	const simple = "To pass: more than half of the votes cast"
	g := gathering{language: meeting.Britain}
	s := g.move(t)
	s.Want(simple)
	s.Press("4 3", "f4").Want("Declare the result?", "more than half of 7 votes cast")
	s.Press("f7", "special", "f4").Want("Declare the result?", "at least three-quarters of 7 votes cast")
	s.Press("enter")
	s.Assert(!s.M().Rounds[0].Carried() && s.M().Rounds[0].Special, "the motion is %+v", s.M().Rounds[0])

	s = g.move(t).Press("f4", "f4") // after a debate
	s.Want(simple)
	s.Press("4 3").Answer(text.MajorityLabel, "2/3").Press("f4")
	s.Assert(!verdictSoFar(s).Names[0].Passes, "four of seven are two-thirds")
	s.Press("esc", "ctrl+z")
	s.Assert(s.M().Rounds[0].Rule.Threshold == tally.Fraction{Num: 1, Den: 2}, "the undo kept the majority")
}

func TestMotion_MirroredQuestionStatesMajority(t *testing.T) {
	s := gathering{language: meeting.Britain}.open(t)
	s.UseOneScreen()
	s.Press("f5", "That the fee be five pounds", "f5", "4 3").Want("more than half of the votes cast")
	s.Press("f4").Want("To pass: more than half of the votes cast.", "Change the majority")
}

// openCompany opens a shareholders' meeting with two motions. The last of its holders is away.
func openCompany(t *testing.T) *story.Story {
	t.Helper()
	s := storytest.OpenOfType(t, lang.Vietnamese, "co-dong",
		"Lê Thị Na | 6.000", "Vũ Văn Bo | 3.000", "Hà Thị Cúc | 1.000", "Đỗ Văn Tre | 500")
	m := s.M()
	item := m.Items[5].NewItem
	item.Name = "Thông qua mức cổ tức; thông qua ngân sách"
	came := []meeting.ID{m.Units[0].ID, m.Units[1].ID, m.Units[2].ID}
	present := meeting.UnitsMarked{Units: came, Status: meeting.Present}
	absent := meeting.UnitsMarked{Units: []meeting.ID{m.Units[3].ID}, Status: meeting.Absent}
	s.Backend.Record(t, story.MeetingID, s.Clock,
		meeting.ItemChanged{NewItem: item}, meeting.ItemBegun{Item: item.ID}, present, absent)
	s.Restart()
	return s
}

func TestShareholders_ResultTakesTellersTotals(t *testing.T) {
	for typed, want := range map[string]string{
		"6.000 3.000 1.000": "; tán thành 6.000", "* 3000": "; tán thành 7.000",
		"10.000/10.000": "; tán thành 10.000",
	} {
		for _, debate := range [][]string{nil, {"ctrl+u", "f4", "f4"}} {
			s := openCompany(t).Press("f5", "f5").Press(debate...)
			wantPrinted(s.Press(typed, "f4", "enter"), want)
		}
	}
	s := openCompany(t).Press("f5", "f5")
	s.WantNoEvents(func() { s.Press("3.000/10.000", "f4") })
	s.WantWrapped(text.TotalsAgainstNeeded[lang.Vietnamese])
}

func TestShareholders_TotalsAboveThosePresentMarkLatecomer(t *testing.T) {
	s := openCompany(t).Press("f5", "f5", "6.500 4.000", "f4", "right")
	s.Want("Đỗ Văn Tre")
	s.Press("enter")
	s.Assert(verdictSoFar(s).Names[0].Agree == 6500 && s.M().Present() == 4, "the latecomer is not counted")
}

func TestShareholders_NextMotionKeepsLastMethod(t *testing.T) {
	s := openCompany(t)
	storytest.PressNextUntil(s, "Biểu quyết: Thông qua mức")
	s.Press("f4", "gọi tên", "f4", "enter").Sign("+").Sign("+").Sign("+")
	s.Assert(s.M().Rounds[0].ByName, "the first vote is %s", s.M().Rounds[0].Method)
	s.Declare()
	storytest.PressNextUntil(s, "Biểu quyết: Thông qua ngân")
	s.Press("f4", "enter", "f4")
	s.WantRow(text.StatedWord[lang.Vietnamese]+"  ", "gọi tên")
}

func TestCompany_CallsNobodyComrade(t *testing.T) {
	for _, seats := range []int{1, 2} {
		m := openCompany(t).M()
		rule := meeting.Rule{Method: meeting.SecretPapers, Rule: tally.Default(tally.Present)}.WithSeats(seats)
		chair := meeting.Officer{ID: "c", Role: meeting.Chair, Person: meeting.Person{Name: "Lê Thị Na"}}
		post := meeting.NewElection{ID: "post", Name: "Kiểm soát viên", Office: meeting.OtherOffice, Rule: rule}
		storytest.TryToRecord(m, meeting.OfficerAdded{Officer: chair}, meeting.ElectionAdded{NewElection: post})
		storytest.HoldElection(m, m.Election("post"))
		printed := fmt.Sprint(paper.Minutes(m), paper.KindNamed("full-record").Build(m), paper.Counts(m),
			paper.KindNamed("conclusions").Build(m))
		if len(m.Winners(m.Election("post"))) == 0 || strings.Contains(strings.ToLower(printed), "đồng chí") {
			t.Errorf("nobody is elected, or somebody is a comrade:\n%s", printed)
		}
	}
}

func TestOwners_WithoutFiguresGetOneVoteEach(t *testing.T) {
	for _, key := range []string{"chung-cu", "co-dong"} {
		s := storytest.OpenOfType(t, lang.Vietnamese, key, rivalNames...)
		storytest.OpenChecklistRow(s, text.UnitsSection).Want(text.NoStakes[lang.Vietnamese])
		s.Press("enter")
		m := s.M()
		s.Assert(m.VotesOf(m.Units[0]) == 1 && !m.Elections[0].Rule.Weighted, "the weighting is %+v", m.Weighting)
		s.Press("ctrl+z")
		s.Assert(s.M().IsWeighted() && s.M().Elections[0].Rule.Weighted, "one undo does not restore the weighting")
	}
}

func TestOwners_WithoutFiguresAreAskedDuringMeeting(t *testing.T) {
	inEveryLanguage(t, func(t *testing.T, g gathering, _ lang.Lang) {
		byPercentage := meeting.Weighting{Measure: meeting.Percentage, QuorumInVotes: true}
		g.more = []meeting.Body{meeting.VotesWeighted{Weighting: byPercentage}}
		s := g.open(t).Press("f4", "enter")
		s.Assert(s.M().CheckAttendanceForVote() == nil && !s.M().IsWeighted(), "the weighting is %+v", s.M().Weighting)
	})
}
