package meeting

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/meeting/tally"
)

// TestRoundSettled_EachWay checks that the seat is filled or given up, and that
// no further round can be held.
func TestRoundSettled_EachWay(t *testing.T) {
	for way, chosen := range map[Way][]ID{
		HigherScore: {"n3"}, Lot: {"n2"}, ChairWay: {"n3"}, Council: nil, LeaveOpen: nil,
	} {
		t.Run(string(way), func(t *testing.T) {
			r := newHarnessAt(t, "tied")
			at := r.now
			r.do(RoundSettled{
				ID: "d9", Round: "r1", Way: way, Chosen: chosen, Reason: "Bằng phiếu", Witnesses: "Thanh tra Bộ",
			})
			var names []string
			winners := []Candidate{{"n1", "Văn phòng Bộ", "u1"}}
			for _, id := range chosen {
				c := findByID(r.m.Round("r1").Candidates, id)
				names, winners = append(names, c.Name), append(winners, c)
			}
			want := Settlement{Way: way, Names: names, Reason: "Bằng phiếu", Witnesses: "Thanh tra Bộ", At: at.UTC()}
			if got := r.m.Round("r1").Settlement; !reflect.DeepEqual(*got, want) {
				t.Errorf("%+v, want %+v", *got, want)
			}
			if got := r.m.Winners(r.m.Election("flag")); !slices.Equal(got, winners) {
				t.Errorf("winners %v, want %v", got, winners)
			}
			if got := r.m.Candidates(r.m.Election("state")); !slices.Equal(got, winners) {
				t.Errorf("the other title draws %v", got)
			}
			// One decision covers all rounds and the settlement.
			if d := r.m.Decision("r1"); !d.Whole || d.Number != 2 || d.Item != "i2" || r.m.Decision("d9") != nil {
				t.Errorf("%+v", d)
			}
			r.wantRefusal(RoundOpened{ID: "r2", Election: "flag"}, ErrNoSeats)
			r.wantRefusal(RoundSettled{ID: "d8", Round: "r1", Way: LeaveOpen, Reason: "Thôi"}, ErrSettled)
			r.wantRefusal(DecisionStruck{"r1", "Nhầm"}, ErrDeclaredFinal)
			r.wantRefusal(DecisionChanged{"r1", "Khác"}, ErrDeclaredFinal)
			r.do(NominationsClosed{"state"}, RoundOpened{ID: "r2", Election: "state"})
			r.wantRefusal(RoundVoided{"r1", "Nhầm"}, ErrStillNeeded)
		})
	}
}

// TestRoundSettled_UndoRestoresTie checks that the tie can then be settled
// differently, while the result stays declared.
func TestRoundSettled_UndoRestoresTie(t *testing.T) {
	r := newHarnessAt(t, "settled")
	r.undo()
	winners, drawn := r.m.Winners(r.m.Election("flag")), r.m.Election("state").Nominees
	if r.m.Round("r1").Settlement != nil || len(winners) != 1 || len(drawn) != 1 {
		t.Error("the seat is still taken")
	}
	r.wantRefusal(Undone{r.lastSeq(r.m.history.done)}, ErrDeclaredFinal)
	r.wantRefusal(NominationsClosed{"state"}, ErrSourcePending)
	r.do(RoundOpened{ID: "r2", Election: "flag"})
	r.wantRefusal(RoundSettled{ID: "d9", Round: "r1", Way: LeaveOpen, Reason: "Thôi"}, ErrRoundOpen)
}

// TestRoundVoided_CancelsSettlement also checks that the election starts again.
func TestRoundVoided_CancelsSettlement(t *testing.T) {
	r := newHarnessAt(t, "settled")
	settled := r.m.Round("r1").Settlement.At
	r.wantRefusalAt(RoundVoided{"r1", "In nhầm phiếu"}, settled.Add(-time.Second), ErrTimeOrder)
	r.do(NominationsClosed{"state"}, RoundVoided{"r1", "In nhầm phiếu"})
	if d := r.m.Decision("r1"); d.Struck != "In nhầm phiếu" {
		t.Errorf("%+v", d)
	}
	flag, state := r.m.Election("flag"), r.m.Election("state")
	if len(r.m.Winners(flag)) != 0 || len(state.Nominees) != 0 || state.Closed {
		t.Error("the winners remain after the vote was voided")
	}
	r.wantRefusal(RoundSettled{ID: "d9", Round: "r1", Way: LeaveOpen, Reason: "Thôi"}, ErrRoundClosed)
	next, err := r.m.NextRound(flag)
	if err != nil || next.Seats != 2 || len(next.Candidates) != 4 || next.RunOff {
		t.Errorf("%+v, %v", next, err)
	}
	r.undo()
	restored := r.m.Round("r1").Settlement != nil && r.m.Decision("r1").Struck == ""
	if !restored || len(state.Nominees) != 0 || len(r.m.Election("state").Nominees) != 2 {
		t.Error("the voiding was not completely undone")
	}
	r.checkConsistent()
}

// TestNextRound_ChainsRounds covers unfilled seats, a second round that ties,
// run-offs that tie again, and a lot. Voiding the last round restores the
// previous tie.
func TestNextRound_ChainsRounds(t *testing.T) {
	r := newHarnessAt(t, "short") // n1 has 4, the others too few
	r.wantRefusal(RoundSettled{ID: "d9", Round: "r1", Way: Lot, Chosen: []ID{"n3"}, Reason: "?", Witnesses: "?"},
		ErrNoTie)
	r.do(RoundOpened{ID: "r2", Election: "flag"}, PapersIssued{Round: "r2", Issued: 4})
	r.enterPapers("r2", "1.. 1.. .1. .1.")
	r.declare("r2")
	r.wantRefusal(RoundSettled{ID: "d9", Round: "r1", Way: LeaveOpen, Reason: "Thôi"}, ErrRoundClosed)
	for _, id := range []ID{"r3", "r4"} {
		r.do(RoundOpened{ID: id, Election: "flag"}, PapersIssued{Round: id, Issued: 4})
		got := r.m.Round(id)
		if len(got.Candidates) != 2 || got.Rule.Quota != 1 || got.Rule.Marks != 1 || got.Number != len(r.m.Rounds) {
			t.Fatalf("%+v", got)
		}
		r.enterPapers(id, "1. 1. .1 .1")
		r.declare(id)
	}
	r.do(RoundVoided{"r4", "Thiếu một phiếu"})
	r.do(RoundSettled{
		ID: "d9", Round: "r3", Way: Lot, Chosen: []ID{"n3"}, Reason: "Hai lần bằng phiếu", Witnesses: "Hội nghị",
	})
	if got := r.m.Winners(r.m.Election("flag")); len(got) != 2 || got[1].ID != "n3" {
		t.Errorf("winners %v", got)
	}
	numbers := []int{}
	for _, d := range r.m.Decisions {
		numbers = append(numbers, d.Number)
	}
	// Four rounds and a lot make one decision.
	if !slices.Equal(numbers, []int{1, 2}) || r.m.Decision("r1").Struck != "" {
		t.Errorf("decisions %v", numbers)
	}
	r.do(Closed{})
	r.checkConsistent()
}

// TestRoundSettled_LeaveOpen checks that an award which draws on the winners
// can then proceed, or reports that it has no candidates.
func TestRoundSettled_LeaveOpen(t *testing.T) {
	r := newHarnessAt(t, "short")
	r.do(RoundSettled{ID: "d9", Round: "r1", Way: LeaveOpen, Reason: "Không ai đủ phiếu"})
	r.wantRefusal(RoundOpened{ID: "r2", Election: "flag"}, ErrNoSeats)
	r.do(NominationsClosed{"state"}, RoundOpened{ID: "r2", Election: "state"})

	r = newHarnessAt(t, "issued")
	r.enterPapers("r1", ".... .... .... ....")
	r.declare("r1")
	r.wantRefusal(NominationsClosed{"state"}, ErrSourcePending)
	r.do(RoundSettled{ID: "d9", Round: "r1", Way: LeaveOpen, Reason: "Không ai đủ phiếu"})
	r.wantRefusal(NominationsClosed{"state"}, ErrNoCandidates)
}

// TestOffers_OnlyWaysInRule checks that other ways are rejected, including a
// run-off, but that seats may always be left open.
func TestOffers_OnlyWaysInRule(t *testing.T) {
	r := newHarnessAt(t, "item")
	flag := r.m.Election("flag").NewElection
	flag.Rule.Ties = []Way{}
	r.wantRefusal(ElectionChanged{flag}, ErrNoChange) // an empty list allows every way, like nil
	flag.Rule.Ties = []Way{Lot, "duel"}
	r.wantRefusal(ElectionChanged{flag}, ErrUnknown)
	flag.Rule.Ties = []Way{Lot}
	r.do(ElectionChanged{flag}, NominationsClosed{"flag"}, RoundOpened{ID: "r1", Election: "flag"},
		PapersIssued{Round: "r1", Issued: 4})
	flag.Rule.Ties = nil
	r.wantRefusal(ElectionChanged{flag}, ErrListFrozen)
	r.enterPapers("r1", "11.. 11.. 1.1. 1.1.")
	r.declare("r1")
	for _, w := range Ways() {
		if got, want := r.m.Round("r1").Offers(w), w == Lot || w == LeaveOpen; got != want {
			t.Errorf("%s: %t", w, got)
		}
	}
	r.wantRefusal(RoundOpened{ID: "r2", Election: "flag"}, ErrWay)
	r.wantRefusal(RoundSettled{ID: "d9", Round: "r1", Way: ChairWay, Chosen: []ID{"n2"}, Reason: "Kết luận"}, ErrWay)
	r.do(RoundSettled{ID: "d9", Round: "r1", Way: Lot, Chosen: []ID{"n2"}, Reason: "Bằng phiếu", Witnesses: "Hội nghị"})
}

// TestNextRound_UnfilledSeatsNeedNoRunOffRule checks that Rule.Ties restricts
// only ties.
func TestNextRound_UnfilledSeatsNeedNoRunOffRule(t *testing.T) {
	r := newHarnessAt(t, "item")
	flag := r.m.Election("flag").NewElection
	flag.Rule.Ties = []Way{Lot}
	r.do(ElectionChanged{flag}, NominationsClosed{"flag"}, RoundOpened{ID: "r1", Election: "flag"},
		PapersIssued{Round: "r1", Issued: 4})
	r.enterPapers("r1", "1... 1... 1... 1...")
	if v := r.declare("r1"); v.Status != tally.Short {
		t.Fatalf("%+v", v)
	}
	r.do(RoundOpened{ID: "r2", Election: "flag"})
}

func TestWaysFor_OmitsIrrelevantWays(t *testing.T) {
	conference := &Meeting{Info: defaultSetup().Info}
	club := &Meeting{Info: EnglishTemplates()[0].Setup(2026, plannedStart, sequentialIDs()).Info}
	branch := &Meeting{Info: club.Info, Items: []*Item{{Type: Scores}}}
	branch.Info.Superior = "The Association"
	congress := func(called string) *Meeting {
		m := &Meeting{Info: conference.Info}
		m.Info.Superior, m.Info.Settings.Called = "Hội Mẫu", called
		return m
	}
	for _, c := range []struct {
		m      *Meeting
		elects Office
		not    []Way
	}{
		{conference, Award, nil},
		{conference, HeadOffice, []Way{HeadsWay}},
		{club, DeputyOffice, []Way{HigherScore, Council, HeadsWay}},
		{club, HeadOffice, []Way{HigherScore, Council, HeadsWay}},
		{congress(congressName), Award, nil},
		{congress(congressName), DeputyOffice, []Way{Council}},
		{congress(unionCongressName), Award, []Way{Council, HeadsWay, ChairVote}},
		{branch, DeputyOffice, []Way{HeadsWay}},
	} {
		want := slices.DeleteFunc(allWays(), func(w Way) bool { return slices.Contains(c.not, w) })
		if got := c.m.WaysFor(c.elects); !slices.Equal(got, want) {
			t.Errorf("%s, %q: %v, want %v", c.m.Info.Title, c.elects, got, want)
		}
	}
}

// electNomineeForTwoOffices elects a head who is also nominated as deputy, if the
// meeting is running.
func (r *harness) electNomineeForTwoOffices() {
	if r.m.Phase() != Running {
		return
	}
	r.addUnopposedElection()
	deputy := NewElection{ID: "deputy", Name: "Phó Trưởng Cụm", Rule: newRule(SecretPapers, 1), Office: DeputyOffice}
	r.do(ElectionAdded{deputy})
	r.do(Nominated{"deputy", NewNominee{ID: "n8", Unit: "u5"}}, Nominated{"deputy", NewNominee{ID: "n7", Unit: "u1"}},
		Nominated{"deputy", NewNominee{ID: "n6", Unit: "u2"}}, NominationsClosed{"deputy"})
	r.do(ResultStated{
		ID: "r8", Election: "head", Winners: []ID{"n9"}, Word: WordAgreed, Assent: Unanimous,
	})
}

func recordStatedResults(r *harness) {
	r.do(Created{defaultSetup()}, VerbChosen{"flag", "đề nghị công nhận"}, ItemBegun{"i1"},
		UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
	r.do(ResultStated{
		ID: "r1", Question: "Báo cáo quý I", Mover: "Thanh tra Bộ", Seconded: true,
		Word: WordReceived, Assent: NobodyAgainst,
	})
	r.do(RoundOpened{ID: "r2", Question: "Mua máy", Rule: new(MotionRule())},
		SecondingNoted{Round: "r2", Seconded: true}, ResultStated{Round: "r2", Word: WordLost})
	r.electNomineeForTwoOffices()
	r.do(r.m.EventToWithdrawWinnersOf(r.m.Election("head")),
		SecondingNoted{Election: "deputy", Nominee: "n6", Seconded: true})
	r.do(ResultStated{ID: "r3", Election: "deputy", Winners: []ID{"n6"}}, Closed{})
}

func (d generator) statedResult() Body {
	b := ResultStated{Word: OutcomesWithoutVoteCounts()[d.upTo(6)]}
	switch e := d.r.m.Election(d.election()); {
	case d.upTo(3) == 0:
		b.Round = d.likelyOpenRound()
	case e != nil && e.Closed && len(d.r.m.NextRoundCandidatesAndSeats(e).Candidates) > 0:
		b = ResultStated{
			ID: d.r.newID(), Election: e.ID, Winners: []ID{d.r.m.NextRoundCandidatesAndSeats(e).Candidates[0].ID},
		}
	default:
		b.ID, b.Question = d.r.newID(), d.text()
	}
	return b.withDerivedFields(d.r.m)
}

func (d generator) droppedWinners() Body {
	return d.r.m.eventToWithdrawOfficeHolders(func(*Election, []*Election) bool { return true })
}

func TestResultStated_RefusesImpossibleResults(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
	r.electNomineeForTwoOffices()
	r.wantRefusal(ResultStated{ID: "r1", Election: "deputy", Winners: []ID{"n6", "n7"}}, ErrTooManyWinners)
	r.wantRefusal(ResultStated{ID: "r1", Election: "deputy", Winners: []ID{"n9"}}, ErrUnknown)
	r.wantRefusal(ResultStated{ID: "r1", Election: "deputy"}, ErrEmpty)
	r.wantRefusal(ResultStated{ID: "r1", Question: "Mua", Word: WordLost, Assent: NobodyAgainst},
		ErrLostWithAssent)
	r.wantRefusal(WinnersDropped{[]ListedNominee{{"deputy", "n7"}}}, ErrUnknown)
	r.do(RoundOpened{ID: "r2", Question: "Mua máy", Rule: new(MotionRule())}, TotalsEntered{"r2", handTotals(4, 0)})
	r.wantRefusal(ResultStated{Round: "r2", Word: WordLost}, ErrVotedOn)

	r.do(r.m.EventToWithdrawOfficeHoldersFrom(r.m.Election("deputy")))
	r.wantRefusal(ResultStated{ID: "r1", Election: "deputy", Winners: []ID{"n8"}}, ErrUnknown)
	r.do(ResultStated{ID: "r1", Election: "deputy", Winners: []ID{"n6"}})
	if winners := r.m.Winners(r.m.Election("deputy")); !slices.Equal(Names(winners), []string{r.m.Unit("u2").Name}) {
		t.Errorf("the winners are %v", winners)
	}
}

func TestRoundVoided_RestoresDroppedWinner(t *testing.T) {
	for _, votedOn := range []bool{false, true} {
		r := newHarness(t)
		r.do(Created{defaultSetup()}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
		r.electNomineeForTwoOffices()
		r.do(r.m.EventToWithdrawWinnersOf(r.m.Election("head")))
		elect := ResultStated{ID: "r1", Election: "deputy", Winners: []ID{"n6"}}
		if votedOn {
			r.do(elect, RoundVoided{Round: "r8", Reason: "Nhầm"})
		} else {
			r.do(RoundVoided{Round: "r8", Reason: "Nhầm"}, elect)
		}
		if restored := indexByID(r.m.Candidates(r.m.Election("deputy")), "n8") >= 0; restored == votedOn {
			t.Errorf("voted on: %t, restored: %t", votedOn, restored)
		}
		minutes := DumpPapers(r.m)["minutes"]
		explains := strings.Contains(minutes, "kết quả ấy nay không còn hiệu lực")
		if strings.Contains(minutes, "chức danh khác") || explains != votedOn {
			t.Errorf("voted on: %t, minutes: %s", votedOn, minutes)
		}
		r.checkConsistent()
	}
}

// A result for one question would stop the count of the others on its paper.
func TestResultStated_RejectsMotionOnCombinedPaper(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u2", "u3", "u4")
	first, second := openMotion("r1", SecretPapers), openMotion("r2", SecretPapers)
	second.Question = "Mua máy in"
	first.With = []RoundOpened{second}
	r.do(first)
	r.wantRefusal(ResultStated{Round: "r2", Word: WordCarried}, ErrOnPrintedPaper)
}

func init() {
	goldenRecords["every-percent"] = func(r *harness) {
		r.beginWithFourPresent()
		r.do(ResultStated{
			ID: "r1", Question: "Mua bàn", Word: WordCarried, Assent: Unanimous, InPercent: true,
		})
	}
	goldenRecords["every-counted-percent"] = func(r *harness) {
		r.beginWithFourPresent()
		hands := votesForAndAgainst(4, 0)
		hands.InPercent = true
		r.do(openMotion("r1", ShowOfHands), TotalsEntered{Round: "r1", Totals: hands})
	}
}

// A contest is a vote of all members on three candidates for one award.
type contest struct {
	votes   [3]int
	blank   int // blank ballot papers, or abstentions
	share   tally.Fraction
	method  Method
	invalid bool // a blank ballot paper is invalid
}

// hold records the contest and declares its result. It needs more than the share of those present.
func (c contest) hold(r *harness) *Election {
	var choices []int // of each voter; -1 abstains
	for i, n := range c.votes {
		choices = append(choices, slices.Repeat([]int{i}, n)...)
	}
	choices = append(choices, slices.Repeat([]int{-1}, c.blank)...)

	s, everyone := defaultSetup(), UnitsMarked{Status: Present}
	s.Units, s.Elections = nil, []NewElection{{ID: "flag", Name: "Cờ Mẫu", Rule: newRule(c.method, 1)}}
	s.Elections[0].Rule.Threshold, s.Elections[0].Rule.Strict = c.share, true
	if c.invalid {
		s.Elections[0].Rule.Blank = tally.BlankInvalid
	}
	for i := range choices {
		s.Units = append(s.Units, NewUnit{ID: ID(fmt.Sprint("u", i)), Name: fmt.Sprint("Trường số ", i)})
		everyone.Units = append(everyone.Units, s.Units[i].ID)
	}
	r.do(Created{s}, ItemBegun{"i1"}, everyone)
	for i := range c.votes {
		r.do(Nominated{"flag", NewNominee{ID: ID(fmt.Sprint("n", i)), Unit: s.Units[i].ID}})
	}
	r.do(NominationsClosed{"flag"}, RoundOpened{ID: "r1", Election: "flag"})

	c.count(r, choices)
	r.declare("r1")
	return r.m.Election("flag")
}

// count enters the choice of each voter.
func (c contest) count(r *harness, choices []int) {
	switch c.method {
	case SecretPapers:
		r.do(PapersIssued{Round: "r1", Issued: len(choices)})
		for _, choice := range choices {
			r.enterPapers("r1", strings.Fields("... 100 010 001")[choice+1])
		}
	case RollCallVote:
		for voter, choice := range choices {
			if choice >= 0 {
				r.do(AnswerGiven{"r1", ID(fmt.Sprint("u", voter)), ID(fmt.Sprint("n", choice)), tally.Agree})
			}
		}
	default:
		hands := tally.Totals{Returned: len(choices), Valid: len(choices)}
		for _, n := range c.votes {
			hands.Names = append(hands.Names, tally.Votes{Agree: n, Uncounted: len(choices) - n})
		}
		r.do(TotalsEntered{Round: "r1", Totals: hands})
	}
}

func TestNextChoices_BlanksLeaveSplitEvenOneVoteFromPassMark(t *testing.T) {
	twoThirds := tally.Fraction{Num: 2, Den: 3}
	for name, c := range map[string]struct {
		contest
		isEven bool
	}{
		"no blank":            {contest{votes: [3]int{4, 4, 0}, share: half}, true},
		"one blank":           {contest{votes: [3]int{4, 4, 0}, blank: 1, share: half}, true},
		"one invalid blank":   {contest{votes: [3]int{4, 4, 0}, blank: 1, share: half, invalid: true}, true},
		"two blanks":          {contest{votes: [3]int{4, 4, 0}, blank: 2, share: half}, false},
		"eleven blanks":       {contest{votes: [3]int{1, 1, 0}, blank: 11, share: half}, false},
		"a third candidate":   {contest{votes: [3]int{4, 4, 1}, share: half}, false},
		"a higher pass mark":  {contest{votes: [3]int{4, 4, 0}, blank: 1, share: twoThirds}, false},
		"a three-way contest": {contest{votes: [3]int{2, 2, 2}, share: half}, false},
	} {
		for _, c.method = range []Method{SecretPapers, RollCallVote, ShowOfHands} {
			r := newHarness(t)
			award := c.hold(r)
			ways := r.m.NextChoices(award).Ways
			if slices.Contains(ways, Lot) != c.isEven || !slices.Contains(ways, Council) {
				t.Fatalf("%s, by %s: the ways are %v", name, c.method, ways)
			}

			r.do(RoundSettled{ID: "s", Round: "r1", Way: Council})
			if got := r.m.Endings(award); got[0].Outcome != ToCouncil || got[1].Outcome != ToCouncil {
				t.Errorf("%s, by %s: the outcomes are %s and %s", name, c.method, got[0].Outcome, got[1].Outcome)
			}
		}
	}
}

func TestRoundSettled_CouncilNeedsTie(t *testing.T) {
	r := newHarness(t)
	contest{votes: [3]int{4, 3, 0}, blank: 2, share: half, method: SecretPapers}.hold(r)
	r.wantRefusal(RoundSettled{ID: "s", Round: "r1", Way: Council}, ErrNoTie)
}
