package meeting

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

func TestWithSettledTie_ElectsOnlyTheChosen(t *testing.T) {
	r := newHarnessAt(t, "tied").m.Round("r1")
	if v := r.withTieBreakWinners(r.Verdict); v.Status != tally.Tied {
		t.Errorf("an unsettled tie became %+v", v)
	}
	r = newHarnessAt(t, "settled").m.Round("r1")
	v := r.withTieBreakWinners(r.Verdict)
	if !slices.Equal(v.Elected, r.Winners()) || v.Status != tally.Decided || v.Open != 0 || len(v.Tied) > 0 {
		t.Errorf("the settled result is %+v, but the winners are %v", v, r.Winners())
	}
	if v.Names[1].Elected || !v.Names[2].Elected || r.Verdict.Names[2].Elected {
		t.Errorf("the settled names are %+v, and the declared ones %+v", v.Names, r.Verdict.Names)
	}
}

// beginShareholdersMeeting begins a meeting whose five members have 500, 300, 100, 50
// and 50 shares. The first four are present, and elect two directors cumulatively.
func beginShareholdersMeeting(r *harness) {
	s := defaultSetup()
	rule := Rule{Method: SecretPapers, Rule: tally.Default(tally.Present)}
	rule.Paper, rule.Weighted, rule.Quota, rule.Threshold.Num, rule.Threshold.Den = tally.Cumulative, true, 2, 0, 1
	s.Elections = []NewElection{{ID: "board", Name: "Hội đồng quản trị", Rule: rule}}
	r.do(Created{s}, weighBy(Weighting{Measure: Shares}, "500", "300", "100", "50", "50"), ItemBegun{"i1"},
		UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
}

func openWeightedMotion(id ID, method Method) RoundOpened {
	b := openMotion(id, method)
	b.Rule.Weighted = true
	return b
}

// openTwoQuestions returns the event that opens the motions q1 and q2 on one paper.
func openTwoQuestions() RoundOpened {
	b := openWeightedMotion("q1", SecretPapers)
	b.With = []RoundOpened{openWeightedMotion("q2", SecretPapers)}
	return b
}

// card returns the votes of a ballot paper for a card in the vote with the given ID.
func (r *harness) card(round ID, number CardNumber, amounts ...Votes) PaperVotes {
	return PaperVotes{Card: number, Votes: r.m.Round(round).Card(number).Votes, Amounts: amounts}
}

func recordWeightedBallots(r *harness) {
	beginShareholdersMeeting(r)
	r.do(openTwoQuestions(), PapersIssued{Round: "q1", Issued: 4, Votes: 950})
	r.do(PaperSealed{Round: "q1", Marks: parseMarks(r.t, "0*"), PaperVotes: r.card("q1", 2)})
	r.do(PaperSealed{Round: "q1", Marks: parseMarks(r.t, "11"), Pile: []PaperVotes{r.card("q1", 1), r.card("q1", 3)}})
	r.do(PaperCorrected{
		Round: "q1", Paper: 3, Marks: parseMarks(r.t, "11"), PaperVotes: r.card("q1", 4), Reason: "nhầm thẻ",
	})
	r.declare("q1")
	r.declare("q2")

	for _, id := range []ID{"u1", "u2", "u3"} {
		r.do(Nominated{"board", NewNominee{ID: "n-" + id, Unit: id}})
	}
	r.do(NominationsClosed{Election: "board"}, RoundOpened{ID: "r1", Election: "board"},
		PapersIssued{Round: "r1", Issued: 4, Votes: 950})
	none := parseMarks(r.t, "...")
	first, second := r.card("r1", 1, 600, 400, 0), PaperVotes{Votes: 300, Amounts: []Votes{0, 0, 590}}
	r.do(PaperSealed{Round: "r1", Marks: none, PaperVotes: first},
		PaperSealed{Round: "r1", Marks: none, PaperVotes: second},
		RecountBegun{Round: "r1", Teller: "Bà Mẫu"}, PaperRecounted{Round: "r1", Marks: none, PaperVotes: second},
		PaperRecounted{Round: "r1", Marks: none, PaperVotes: r.card("r1", 1, 400, 600, 0)}, RecountEnded{"r1"},
		DifferenceSettled{Round: "r1", Paper: 1, Marks: none, PaperVotes: first, Reason: "xem phiếu"})
	r.declare("r1")

	r.do(openWeightedMotion("r2", SecretTotals), PapersIssued{Round: "r2", Issued: 4, Votes: 950},
		TotalsEntered{"r2", tally.Totals{
			Returned: 4, Valid: 3, Invalid: 1, Votes: &tally.WeightTotals{Returned: 950, Valid: 900, Invalid: 50},
			Names: []tally.Votes{{Agree: 500, Disagree: 400}},
		}})
	r.declare("r2")
	r.do(Closed{})
}

func TestPaperSealed_WeightedResults(t *testing.T) {
	r := newHarness(t)
	recordWeightedBallots(r)
	first, second, board := r.m.Round("q1").Verdict, r.m.Round("q2").Verdict, r.m.Round("r1").Verdict
	if n := first.Names[0]; n.Agree != 550 || n.Disagree != 300 || n.Base != 950 || first.Invalid != 0 {
		t.Errorf("the first question has %+v", first)
	}
	if second.Invalid != 1 || second.Votes.Invalid != 300 || second.Names[0].Agree != 550 {
		t.Errorf("the question with an invalid line has %+v", second)
	}
	if board.Names[0].Agree != 600 || board.Names[2].Agree != 590 || board.Unused != 10 || len(board.Elected) != 2 {
		t.Errorf("the election has %+v", board)
	}
	if differences := len(r.m.Round("r1").Agreed); differences != 1 {
		t.Errorf("the counts were paired with %d differences", differences)
	}
}

func TestPaperSealed_RefusesWrongCardsAndVotes(t *testing.T) {
	r := newHarness(t)
	beginShareholdersMeeting(r)
	r.do(openWeightedMotion("r1", SecretPapers))
	r.wantRefusal(PapersIssued{Round: "r1", Issued: 4}, ErrRange)
	r.do(PapersIssued{Round: "r1", Issued: 4, Votes: 950})
	paper := func(v PaperVotes, pile ...PaperVotes) PaperSealed {
		return PaperSealed{Round: "r1", Marks: parseMarks(t, "1"), PaperVotes: v, Pile: pile}
	}
	r.do(paper(r.card("r1", 1)))
	r.wantRefusal(paper(PaperVotes{}), ErrVotesNeeded)
	r.wantRefusal(paper(r.card("r1", 1)), ErrCardEntered)
	r.wantRefusal(paper(PaperVotes{}, r.card("r1", 2), r.card("r1", 2)), ErrCardEntered)
	r.wantRefusal(paper(PaperVotes{Card: 5, Votes: 50}), ErrCardNotIssued)
	r.wantRefusal(paper(PaperVotes{Card: 2, Votes: 30}), ErrCardVotes)
	r.wantRefusal(paper(PaperVotes{Votes: 951}), ErrMoreThanIssued)
	r.wantRefusal(paper(r.card("r1", 2, 300)), ErrRange)

	pile, err := r.m.Round("r1").PapersForCardsNotYetEntered(3)
	want := []PaperVotes{r.card("r1", 2), r.card("r1", 4)}
	if err != nil || !slices.EqualFunc(pile, want, PaperVotes.Equal) {
		t.Errorf("the remaining cards are %v, %v", pile, err)
	}
	r.do(paper(PaperVotes{}, pile...), paper(PaperVotes{Votes: 10}))
	if _, err := r.m.Round("r1").PapersForCardsNotYetEntered(); !errors.Is(err, ErrPaperWithoutCard) {
		t.Errorf("remaining cards after a paper without a card: %v", err)
	}
	declared, _ := r.m.Declare(r.m.Round("r1"), "")
	r.wantRefusal(declared, ErrUnbalanced) // every paper is back, but 90 votes are not
}

func TestPaperHanded_IssuesLatecomersVotes(t *testing.T) {
	r := newHarness(t)
	beginShareholdersMeeting(r)
	r.do(openWeightedMotion("r1", SecretPapers), PapersIssued{Round: "r1", Issued: 4, Votes: 950})
	round := r.m.Round("r1")
	before := round.CountPapersThatRevealVoter()
	r.do(UnitsMarked{[]ID{"u5"}, Present}, PaperHanded{"r1", "u5"})
	if *round.Issued != 5 || round.IssuedVotes != 1000 || before != 4 || round.CountPapersThatRevealVoter() != 3 {
		t.Errorf("%d papers and %d votes; %d traceable, then %d",
			*round.Issued, round.IssuedVotes, before, round.CountPapersThatRevealVoter())
	}
	r.do(InterestDeclared{Unit: "u2", Item: "i1"})
	if *round.Issued != 4 || round.IssuedVotes != 700 {
		t.Errorf("after an interest: %d papers and %d votes", *round.Issued, round.IssuedVotes)
	}
}

func TestPutOnOnePaper_QuestionsStayTogether(t *testing.T) {
	r := newHarness(t)
	beginShareholdersMeeting(r)
	mixed := openTwoQuestions()
	mixed.With[0].Rule.Weighted = false
	r.wantRefusal(mixed, ErrMixedWeights)
	for _, id := range []ID{"s1", "s2"} {
		r.do(MotionSubmitted{"i1", Submission{ID: id, Question: "Thông qua " + string(id), Rule: MotionRule()}})
	}
	open := EventToOpenCombinedBallot(r.newID, r.m.MotionsAwaitingVote()...)
	r.do(open)
	r.wantRefusal(MotionLeft{Round: open.ID, State: Dropped}, ErrOnPrintedPaper)
	waiting := len(r.m.MotionsAwaitingVote())
	r.do(RoundVoided{open.ID, "in sai"})
	if again := r.m.MotionsAwaitingVote(); waiting != 0 || len(again) != 2 || again[0].Rule.Method != ShowOfHands {
		t.Errorf("%d motions waited during the ballot, and %+v after it was cancelled", waiting, again)
	}
}

// Package tally shows that a paper of n votes counts as n papers. A type that it does
// not count must refuse a weighted rule.
func TestRuleFault_RefusesWeightsThatTypeCannotCount(t *testing.T) {
	for _, d := range ballot.Definitions() {
		rule := Rule{
			Method: SecretPapers,
			Rule:   d.ConvertRuleToThisBallotType(lang.English, tally.Default(tally.Valid).WithQuota(1)),
		}
		rule.Weighted = true
		countedByTally := d.Paper == "" || d.Paper == tally.Cumulative
		_, err := rule.Fault()
		if _, explained := lang.Sentence(err); (err == nil) != countedByTally || (err != nil && !explained) {
			t.Errorf("%s: %v", d.Name[lang.English], err)
		}
	}
}

// gradingOf returns a graded vote under the ready-made rule with the given index.
func gradingOf(id ID, preset int) NewElection {
	return BallotTypeRulePresets(lang.Vietnamese)[slices.IndexFunc(BallotTypeRulePresets(lang.Vietnamese),
		func(p NamedRule) bool { return p.Rule.Paper == "graded" })+preset].On(NewElection{
		ID: id, Name: "Xếp loại " + string(id),
	})
}

// levelMarks returns the marks for a string with one digit for each name.
func levelMarks(digits string) (marks tally.Marks) {
	for _, digit := range digits {
		marks = append(marks, tally.MarkForGradeOrRank(int(digit-'0')))
	}
	return marks
}

// nominateFour closes the list of the given vote with four members on it.
func (r *harness) nominateFour(election ID) {
	for i := 1; i <= 4; i++ {
		r.do(Nominated{election, NewNominee{ID: ID(fmt.Sprint(election, i)), Unit: ID(fmt.Sprint("u", i))}})
	}
	r.do(NominationsClosed{election})
}

// gradeWithTie declares the vote "g", in which k1 and k2 tie for the only seat at the
// top level.
func (r *harness) gradeWithTie() {
	r.beginWithFourPresent().do(ElectionAdded{gradingOf("k", 0)})
	r.nominateFour("k")
	r.do(RoundOpened{ID: "g", Election: "k"}, PapersIssued{Round: "g", Issued: 4})
	for _, digits := range []string{"1122", "1122", "1123", "2224"} {
		r.do(PaperSealed{Round: "g", Marks: levelMarks(digits)})
	}
	r.do(PaperCorrected{Round: "g", Paper: 3, Marks: levelMarks("1122"), Reason: "đọc nhầm"})
	r.declare("g")
}

func recordGrading(r *harness) {
	r.gradeWithTie()
	r.do(LevelsDecided{"g", []CandidateLevel{{"k1", 1}, {"k2", 2}}, "Có sáng kiến"})
	confidence := gradingOf("c", 1)
	confidence.Rule.Method = SecretTotals
	r.do(ElectionAdded{confidence})
	r.nominateFour("c")
	figures := [][]int{{4, 0, 0}, {1, 2, 0}, {0, 1, 3}, {0, 2, 2}}
	r.do(RoundOpened{ID: "t", Election: "c"}, PapersIssued{Round: "t", Issued: 4},
		TotalsEntered{"t", tally.Totals{Returned: 4, Valid: 4, Names: make([]tally.Votes, 4), Figures: figures}})
	r.declare("t")
}

func TestLevelsDecided_SettlesTieWithoutChangingVerdict(t *testing.T) {
	r := newHarness(t)
	r.gradeWithTie()
	want := func(unsettled bool, levels ...int) {
		t.Helper()
		round := r.m.Round("g")
		if !slices.Equal(round.CandidateGrades(), levels) || round.Unsettled() != unsettled ||
			len(round.Verdict.Tied) != 2 {
			t.Fatalf("the levels are %v, want %v; the verdict is %+v", round.CandidateGrades(), levels, round.Verdict)
		}
	}
	want(true, 0, 0, 2, 2)
	r.do(LevelsDecided{"g", []CandidateLevel{{"k2", 1}}, "Có sáng kiến"})
	want(true, 0, 1, 2, 2)
	r.do(LevelsDecided{"g", []CandidateLevel{{"k1", 2}, {"k4", 3}}, "Chậm tiến độ"})
	want(false, 2, 1, 2, 3)
	if e := r.m.Endings(r.m.Election("k"))[1]; e.Outcome != Rated || e.Level != "Xuất sắc" {
		t.Errorf("the nomination ended as %+v", e)
	}
	r.wantWinners(r.m.Election("k"))
	r.undo()
	want(true, 0, 1, 2, 2)
}

func TestLevelsDecided_RefusesInvalidDecision(t *testing.T) {
	r := newHarness(t)
	r.gradeWithTie()
	r.wantRefusal(LevelsDecided{"g", []CandidateLevel{{"k1", 1}}, ""}, ErrReason)
	r.wantRefusal(LevelsDecided{"g", []CandidateLevel{{"k1", 5}}, "Lý do"}, ErrRange)
	r.wantRefusal(LevelsDecided{"g", []CandidateLevel{{"k9", 1}}, "Lý do"}, ErrUnknown)
	r.wantRefusal(LevelsDecided{"g", []CandidateLevel{{"k3", 2}}, "Lý do"}, ErrNoChange)
	r.wantRefusal(LevelsDecided{"g", []CandidateLevel{{"k1", 1}, {"k1", 2}}, "Lý do"}, ErrChosenTwice)
	r.do(RoundVoided{"g", "Phát nhầm phiếu"})
	r.wantRefusal(LevelsDecided{"g", []CandidateLevel{{"k1", 1}}, "Lý do"}, ErrRoundClosed)
}

func TestGradedVote_IsNotAnElection(t *testing.T) {
	r := newHarness(t)
	r.gradeWithTie()
	r.wantRefusal(RoundSettled{ID: "s", Round: "g", Way: ChairWay, Chosen: []ID{"k1"}, Reason: "Lý do"}, ErrRatesOnly)
	r.wantRefusal(RoundOpened{ID: "again", Election: "k", Reason: "Bằng phiếu"}, ErrNoSeats)
	byHands := gradingOf("h", 0)
	byHands.Rule.Method = ShowOfHands
	r.wantRefusal(ElectionAdded{byHands}, ErrNeedsBallot)
}

func TestElection_CannotDrawCandidatesFromGradedVote(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	r.wantRefusal(ElectionChanged{gradingOf("flag", 0)}, ErrGradedSource) // "state" draws on its winners
	r.do(ElectionAdded{gradingOf("k", 0)})
	drawn := r.m.Election("state").NewElection
	drawn.ID, drawn.Name, drawn.From = "next", "Bằng khen", "k"
	r.wantRefusal(ElectionAdded{drawn}, ErrGradedSource)
}
