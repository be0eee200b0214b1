package voting_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/awards"
	"thuky/meeting/tally/ranked"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// examplePapers lists 46 ballot papers as numbers of identical papers and their keys.
var examplePapers = []struct {
	count int
	keys  string
}{{10, "5 2 1"}, {9, "3 4"}, {7, "4 3 1"}, {6, "1 4"}, {5, "512"}, {5, "2"}, {2, "3 5"}, {2, "3"}}

var exampleNames = []string{"Ann", "Ben", "Cara", "Dan", "Eve"}

// election returns the events of an English meeting in which the named candidates
// stand for a committee. The rule asks for a ranked ballot unless change replaces it.
func election(t *testing.T, voters, seats int, names []string, change ...func(*meeting.Rule)) []meeting.Body {
	t.Helper()
	committee := story.Conference(5).Elections[0]
	committee.Name, committee.Office, committee.Rule.Source = "Committee", meeting.DeputyOffice, ""
	committee.Rule.Rule = ballot.DefinitionNamed(ranked.Paper).
		ConvertRuleToThisBallotType(lang.Vietnamese, committee.Rule.WithQuota(seats))
	for _, f := range change {
		f(&committee.Rule)
	}
	created, present := story.Conference(5), meeting.UnitsMarked{Status: meeting.Present}
	created.Elections, created.Units = []meeting.NewElection{committee}, nil
	for i := 1; i <= voters; i++ {
		created.Units = append(created.Units, meeting.NewUnit{ID: story.MemberID(i), Name: fmt.Sprint("Branch ", i)})
		present.Units = append(present.Units, story.MemberID(i))
	}
	bodies := []meeting.Body{created, meeting.ItemBegun{Item: story.ItemID(4)}, present}
	for i, name := range names {
		nominee := meeting.NewNominee{ID: meeting.ID(fmt.Sprint("x", i)), Name: name}
		bodies = append(bodies, meeting.Nominated{Election: committee.ID, NewNominee: nominee})
	}
	return story.InEnglish(t, append(bodies, meeting.NominationsClosed{Election: committee.ID}))
}

// typeRankings types each ballot paper and presses Enter.
func typeRankings(s *story.Story, papers ...string) {
	for _, p := range papers {
		for key := range strings.SplitSeq(p, "") {
			s.Press(strings.ReplaceAll(key, " ", "space"))
		}
		s.Press("enter")
	}
}

func countExample(s *story.Story) {
	s.IssuePapers("46")
	for _, group := range examplePapers {
		for range group.count {
			typeRankings(s, group.keys)
		}
	}
	s.Declare()
}

func TestRanked_ScottishSTVExample(t *testing.T) {
	s := story.OpenIn(t, lang.English, election(t, 46, 3, exampleNames, func(r *meeting.Rule) { r.Paper = "" }))
	s.Show(ui.NominationsScreen).Find("single transferable vote")
	s.Press("left", "ctrl+s").Want("ranked ballot, counted by Scottish STV")
	wantInDocuments(t, paper.Ballots(s.M())[:1], "Write 1 beside your first choice", "{Order ")

	countExample(s)
	s.Want("Under Scottish STV, the quota is 12 votes", "3 ELECTED", "✓ Eve", "✓ Cara", "✓ Ann")
	s.WantRow("Dan", "7", "Excluded at stage 5")
	s.Press("right", "right", "right").Want("Stage 3 of 5: surplus of Cara")
	s.WantRow("Dan", "+0.69228", "7.69228")
	s.WantRoom("result", "✓ Cara 12 (-1)", "Dan 7.69228 (+0.69228)", "Not transferable 0.30772 (+0.30772)")
	s.Press("right").Want("The tie with Ann was settled by the votes at stage 1.")

	wantInDocuments(t, paper.Counts(s.M()), "ranked ballot, counted by Scottish STV",
		"[Ann 6 7 (+1) 7 9 (+2) 16 (+7; elected)]", "[Ben 5 7 (+2) 7 – (-7; excluded) –]",
		"[Not transferable 0 0 0.30772 (+0.30772) 5.30772 (+5) 6 (+0.69228)]")
	storytest.WantInBothMinutes(s, "Under Scottish STV, the quota is 12 votes.")
	wantInDocuments(t, paper.Counts(s.M()), "Eve 15 (stage 1); Cara 13 (stage 1); Ann 16 (stage 5).")
}

func TestRanked_InstantRunOffExample(t *testing.T) {
	s := story.OpenIn(t, lang.English, election(t, 46, 1, exampleNames))
	countExample(s)
	s.Want("1 ELECTED", "✓ Cara", "The count by instant run-off ended at stage 4")
	wantInDocuments(t, paper.Counts(s.M()), "[Exhausted 0 5 (+5) 5 11 (+6)]",
		"The tie with Cara was settled by the votes at stage 2. Cara had 20 of the 35 continuing votes and was elected.")
	storytest.WantInBothMinutes(s, "Under instant run-off")
}

// recordLot chooses the second of the tied names in the form for a lot.
func recordLot(s *story.Story) {
	s.Press("right", "right")
	s.Fill(story.Keep, "Lan Example", "Tom Sample")
}

func TestRanked_StopsForLotAndRecordsIt(t *testing.T) {
	s := story.OpenIn(t, lang.English, election(t, 7, 1, exampleNames[:3]))
	s.IssuePapers("7")
	typeRankings(s, "3", "3", "3", "1 2", "1 2", "2 1", "2 1")
	s.Press("ctrl+r").Want("A lot is needed", "Draw lots: Committee")
	s.WantNot("Elected")
	s.WantNoEvents(func() { s.Press("enter", "enter", "enter", "enter", "esc") }) // Enter alone draws nobody
	s.Press("enter")
	recordLot(s)
	s.Want("1 ELECTED", "✓ Ann")
	s.Press("ctrl+z").Want("A lot is needed")
	s.Press("ctrl+y")

	s.Restart(func(o *tui.Options) { o.Lang = lang.English })
	s.Press("f4", "enter")
	s.Assert(fmt.Sprint(s.M().Rounds[0].Winners()) == "[Ann]", "the result is %+v", s.M().Rounds[0].Verdict)
	const lot = "Lan Example drew lots between Ann and Ben, and drew Ben. The draw was witnessed by Tom Sample. " +
		"Ben was excluded."
	s.Press("right", "right").WantRoom("result", "Stage 2 of 2: Ben excluded by lot")
	wantInDocuments(t, paper.Counts(s.M()), lot, "The tie with Ann was settled by lot.")
	s.Find("concise")
	s.Press("right", "ctrl+s")
	storytest.WantInBothMinutes(s, lot, "instant run-off")
}

func useRanks(r *meeting.Rule) {
	r.Rule = ballot.DefinitionNamed(ranked.Paper).ConvertRuleToThisBallotType(lang.Vietnamese, r.Rule)
}

func TestRanked_MirroredMode(t *testing.T) {
	s := story.OpenMirrored(t, append(story.WithRule(useRanks), issued(5)...)).Show(ui.VoteScreen).Press("enter")
	s.Press("3", "space", "1").WantStrip("› 3 1", "hợp lệ, thứ tự 3 1")
	typeRankings(s, "", "1", "1", "2", "2")
	s.Press("enter").WantNot("vòng kiểm")
	s.Press("enter", "enter")
	s.Assert(s.M().Rounds[0].State == meeting.Declared, "the result was not declared")
	wantInDocuments(t, paper.Ballots(s.M())[:1], "Ghi số 1 cho lựa chọn thứ nhất")
	wantInDocuments(t, paper.Counts(s.M()), "kiểm theo cách loại dần (instant run-off)", "có 3 trong 5 phiếu")

	s = story.OpenMirrored(t, append(story.WithRule(useRanks), issued(5)...)).Show(ui.VoteScreen).Press("enter")
	typeRankings(s, "3", "3", "1 2", "2 1")
	s.Press("enter", "enter", "ctrl+r") // a blank paper
	s.WantStrip("cần bốc thăm")
	s.Press("enter").WantStrip("Tên bốc được")
}

func TestRanked_SpoiltPaperHasNoReasonByDefault(t *testing.T) {
	s := story.OpenIn(t, lang.English, election(t, 4, 1, exampleNames[:2]))
	s.IssuePapers("4")
	typeRankings(s, "1", "1", "2")
	s.Press("ctrl+x", "enter").Declare()
	storytest.WantInBothMinutes(s, "1 (no reason recorded)")
}

func TestRanked_ReopensNominations(t *testing.T) {
	s := story.OpenIn(t, lang.English,
		election(t, 7, 2, exampleNames[:2], func(r *meeting.Rule) { r.Nobody = meeting.Reopen }))
	s.IssuePapers("7")
	typeRankings(s, "1", "1", "1", "3", "3", "3", "3")
	s.Declare()
	s.Want("1 ELECTED", "✓ Ann", "1 seat unfilled")
	s.Assert(!s.M().Elections[0].Closed, "nominations are still closed")
	wantInDocuments(t, paper.Counts(s.M()), "“Re-open nominations” won a seat, which stays vacant.")
}

func TestRanked_AsksForEachLotInTurn(t *testing.T) {
	s := story.OpenIn(t, lang.English, election(t, 5, 2, exampleNames[:4]))
	s.IssuePapers("5")
	typeRankings(s, "1", "1", "1", "1", "1")
	s.Press("ctrl+r", "enter")
	recordLot(s)
	s.Want("tied at every stage: Ben; Dan.")
	s.Press("enter")
	recordLot(s)
	s.Press("enter", "enter")
	wantInDocuments(t, paper.Counts(s.M()),
		"Cara had no votes and was excluded. The tie with Ben and Dan was settled by lot.",
		"Ben was elected, as there was a seat for every remaining candidate.")
}

func TestRanked_NeedsNoLotAmongLosersWithoutVotes(t *testing.T) {
	s := story.OpenIn(t, lang.English, election(t, 5, 2, exampleNames))
	s.IssuePapers("5")
	typeRankings(s, "1", "1", "1", "1", "2")
	s.Declare()
	s.Want("2 ELECTED", "✓ Ann", "✓ Ben")
	wantInDocuments(t, paper.Counts(s.M()),
		"Cara had no votes and was excluded. The tie with Dan and Eve needed no lot")
}

func TestRanked_LotNamesOnlyThoseInIt(t *testing.T) {
	s := story.OpenIn(t, lang.English, election(t, 18, 1, exampleNames))
	s.IssuePapers("18")
	// After Dan's exclusion Ann, Ben and Cara have 4 votes each, but Cara had more before.
	typeRankings(s, strings.Fields("1 1 1 2 2 2 3 3 3 3 5 5 5 5 5 5 41 42")...)
	s.Press("enter")
	recordLot(s)
	s.Press("enter", "enter")
	wantInDocuments(t, paper.Counts(s.M()), "The tie with Ann was settled by lot.")
}

func TestRanked_ReadyMadeRules(t *testing.T) {
	for _, c := range []struct {
		name, method string
		seats        int
	}{{"Instant run-off", "instant run-off", 1}, {"Scottish STV", "Scottish STV", 3}} {
		s := story.OpenIn(t, lang.English, election(t, 5, 3, exampleNames, func(r *meeting.Rule) { r.Paper = "" }))
		choosePreset(s, c.name)
		s.Want("ranked ballot, counted by " + c.method)
		s.Assert(s.M().Elections[0].Rule.Quota == c.seats, "the rule is %+v", s.M().Elections[0].Rule)
	}
}

func TestRanked_ProposalSaysThatVotesAreFirstChoices(t *testing.T) {
	s := story.Open(t, append(story.WithRule(useRanks), issued(5)...)).Show(ui.VoteScreen).Press("enter")
	typeRankings(s, "1", "1", "2", "2", "3 1")
	s.Declare()
	row := awards.ProposedBy("id", s.M())[0]
	s.Assert(strings.Contains(row.Rule, "loại dần") && strings.Contains(row.Remark, "ưu tiên 1"), "the row is %+v", row)
}

func TestRanked_EqualFirstChoicesAreNotATie(t *testing.T) {
	s := story.OpenIn(t, lang.English,
		election(t, 7, 1, exampleNames[:2], func(r *meeting.Rule) { r.Nobody = meeting.NoneOfThese }))
	s.IssuePapers("7")
	typeRankings(s, "1", "1", "1", "3", "3", "3", "2 3")
	s.Declare()
	s.Want("“None of these” won.")
	storytest.WantInBothMinutes(s, "unfilled, as “None of these” won.")
	s.Assert(len(s.M().Rounds[0].TiedCandidates()) == 0, "the first choices are taken for a tie")
	s.Press("enter", "enter").Want("Open the vote")
}

func TestRanked_EntersNumbersInOrder(t *testing.T) {
	for _, c := range []struct {
		names       int
		typed, want string
	}{
		{5, "3 1 2", "3 1 2"},
		{10, "10 1 2", "10 1 2"},
		{12, "12 1 2 10 11", "12 1 2 10 11"},
		{12, "1 12 3", "1 12 3"},
	} {
		var names []string
		for i := range c.names {
			names = append(names, fmt.Sprintf("Name %c", 'A'+i))
		}
		s := story.OpenIn(t, lang.English, election(t, 5, 2, names))
		s.IssuePapers("5")
		s.Press("4", "backspace")
		typeRankings(s, c.typed)
		r := s.M().Rounds[0]
		got := r.BallotType().Format(r.Papers[0].ForCounting())
		s.Assert(got == c.want, "%q among %d names was entered as %q", c.typed, c.names, got)
	}
}

func TestRanked_RefusesRepeatedNumber(t *testing.T) {
	for _, c := range []struct {
		names       int
		typed, want string
	}{
		{5, "3 1 2 1", "3 1 2"},
		{5, "3312", "3 1 2"},
		{12, "1 2 1", "1 2"},
		{12, "12 3 12", "12 3"},
		{12, "3 03", "3 4"},
	} {
		s := story.OpenIn(t, lang.English, election(t, 5, 2, strings.Fields("A B C D E F G H I J K L")[:c.names]))
		s.IssuePapers("5")
		s.WantNoEvents(func() { typeRankings(s, c.typed) })
		s.Want(text.LineNotMarks[lang.English])
		typeRankings(s.Press("esc"), c.want)
		r := s.M().Rounds[0]
		got := r.BallotType().Format(r.Papers[0].ForCounting())
		s.Assert(got == c.want, "%q among %d names was entered as %q", c.typed, c.names, got)
	}
}

func TestRanked_NumbersReplaceChoicesInCorrection(t *testing.T) {
	s := story.OpenIn(t, lang.English, election(t, 5, 2, exampleNames))
	s.IssuePapers("5")
	typeRankings(s, "3 1 2")
	s.Press("pgup", "3 2", "enter")
	r := s.M().Rounds[0]
	got := r.BallotType().Format(r.Papers[0].ForCounting())
	s.Assert(got == "3 2", "the ballot paper was corrected to %q", got)
}

func TestRanked_CorrectionAndSecondCount(t *testing.T) {
	s := story.Open(t, append(story.WithRule(useRanks), issued(3)...)).Show(ui.VoteScreen).Press("enter")
	typeRankings(s, "1 2", "1 3", "2 1")
	s.Press("pgup", "backspace", "3", "enter")
	teller := openDevice(s, meeting.TellerSeat)
	teller.Press("enter", "down", "enter") // the papers are numbered
	typeRankings(teller, "1 2", "1 3", "2 3 1")
	teller.Press("enter")
	s.Restart()
	s.Press("f4").Want("Lần một: 2 3", "Lần hai: 2 3 1")
}

func TestRanked_UndoForgetsHalfTypedNumber(t *testing.T) {
	s := story.OpenIn(t, lang.English, election(t, 5, 2, strings.Fields("A B C D E F G H I J K L")))
	s.IssuePapers("5")
	s.Press("3", "space", "1", "ctrl+z", "2", "enter")
	r := s.M().Rounds[0]
	got := r.BallotType().Format(r.Papers[0].ForCounting())
	s.Assert(got == "2", "the ballot paper was entered as %q", got)
}

func TestRanked_SealedCountHidesNamesInLot(t *testing.T) {
	sealed := func(r *meeting.Rule) { useRanks(r); r.Sealed = true }
	s := story.OpenMirrored(t, append(story.WithRule(sealed), issued(4)...)).Show(ui.VoteScreen).Press("enter")
	typeRankings(s, "3", "3", "1 2", "2 1")
	s.Press("enter", "enter", "right")
	s.WantNot(story.MemberNames[0])
	s.WantStrip("Bốc thăm", "F9")
	s.Press("f9").Want(story.MemberNames[0])
}

func TestRanked_ResultReopensWithoutStage(t *testing.T) {
	s := story.OpenIn(t, lang.English, election(t, 5, 1, exampleNames[:3]))
	s.IssuePapers("5")
	typeRankings(s, "1", "1", "2", "2", "3 1")
	s.Press("ctrl+r", "right").Want("Stage 1 of")
	s.Press("esc", "ctrl+r").WantNot("Stage 1 of")
}
