package meeting

import (
	"fmt"
	"maps"
	"math/big"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// openWeighted returns the event that opens a motion under a weighted rule, which needs
// more than half of the given base.
func openWeighted(id ID, method Method, base tally.Base) RoundOpened {
	b := openMotion(id, method)
	b.Rule.Base, b.Rule.Weighted = base, true
	return b
}

// newHarnessWithShares returns a running meeting whose five members have 100, 60, 25, 10
// and 5 shares. The first four are present.
func newHarnessWithShares(t *testing.T) *harness {
	t.Helper()
	r := newHarnessWithPresent(t, "u1", "u2", "u3", "u4")
	r.do(weighBy(Weighting{Measure: Shares}, "100", "60", "25", "10", "5"))
	return r
}

func cardVoted(card CardNumber, s Split) CardVoted { return CardVoted{"r1", "r1", card, s} }

func formatFigures(n tally.NameResult) string {
	return fmt.Sprintf("%d %d %d of %d, %t", n.Agree, n.Disagree, n.None, n.Base, n.Passes)
}

// wantFigures checks the votes for, against and abstaining on the motion "r1", its base,
// and whether it passes.
func (r *harness) wantFigures(want string) tally.Verdict {
	r.t.Helper()
	v, err := r.m.Round("r1").Count()
	if err != nil {
		r.t.Fatalf("%v", err)
	}
	if got := formatFigures(v.Names[0]); got != want {
		r.t.Fatalf("the count is %q, want %q", got, want)
	}
	return v
}

func recordPolls(r *harness) {
	r.do(Created{defaultSetup()}, weighBy(Weighting{Measure: Shares}, "100", "60", "25", "10", "5"), ItemBegun{"i1"},
		UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present},
		openMotion("r1", ShowOfHands), TotalsEntered{"r1", handTotals(1, 3)})
	r.declare("r1")
	r.do(PollDemanded{"r1", "Chủ tọa"}, cardVoted(2, Split{For: 10, Against: 45, Abstain: 5}),
		UnitsMarked{[]ID{"u5"}, Present}, PollCardsUpdated{"r1"}, cardVoted(5, Split{}),
		RemainingVotesAssigned{"r1", "r1", tally.Agree})
	r.declare("r1")
	r.do(openWeighted("r2", ShowOfHands, tally.Present), PollTotalled{"r2", "r2", Split{Against: 70}, tally.Agree},
		ConflictedVotesCounted{"r2", InterestedVotes{Held: 100, For: 100}})
	r.declare("r2")
	r.do(Closed{})
}

func init() {
	goldenRecords["every-poll"] = recordPolls
	// A poll is demanded first where that is possible, so that the events can apply.
	inPoll := func(b Body) func(*harness) Body {
		return func(r *harness) Body {
			if round := r.m.Round("r1"); round != nil && round.Method == ShowOfHands {
				r.do(PollDemanded{Round: "r1"}, cardVoted(2, Split{For: 1}), UnitsMarked{[]ID{"u5"}, Present})
			}
			return b
		}
	}
	sampleBodies = append(sampleBodies,
		func(*harness) Body { return PollDemanded{Round: "r1"} },
		inPoll(cardVoted(1, Split{For: 1})),
		inPoll(RemainingVotesAssigned{"r1", "r1", tally.Agree}),
		inPoll(PollTotalled{Round: "r1", Candidate: "r1", For: 3}),
		inPoll(PollCardsUpdated{"r1"}),
		inPoll(ConflictedVotesCounted{"r1", InterestedVotes{Held: 1, For: 1}}),
	)
	const (
		voting = " opened issued entered unbalanced recounting differing called asked"
		ended  = " decided tied short settled voided"
		rest   = "   RoundClosed" + ended + "   + hands handed"
	)
	sentinels["NotPoll"], sentinels["NotByHands"] = ErrNotPoll, ErrNotByHands
	outcomeTable = append(outcomeTable,
		"poll-demanded/1      Unknown   NotRunning planned   NotByHands"+voting+ended+"   + hands handed",
		"card-voted/1         Unknown   NotPoll"+voting+rest,
		"rest-calculated/1    Unknown   NotPoll"+voting+rest,
		"poll-totalled/1      Unknown   NotPoll"+voting+rest,
		"poll-cards-updated/1 Unknown   NotPoll"+voting+rest,
		"interested-counted/1 Unknown   WrongMethod"+voting+rest,
	)
	split := func(d generator) Split { return Split{For: Votes(d.upTo(1)), Against: Votes(d.upTo(1))} }
	maps.Copy(randomBodies, map[string]func(generator) Body{
		"poll-demanded/1":      func(d generator) Body { return PollDemanded{d.likelyOpenRound(), d.text()} },
		"poll-cards-updated/1": func(d generator) Body { return PollCardsUpdated{d.likelyOpenRound()} },
		"card-voted/1": func(d generator) Body {
			id := d.likelyOpenRound()
			return CardVoted{id, id, CardNumber(d.upTo(5)), split(d)}
		},
		"rest-calculated/1": func(d generator) Body {
			id := d.likelyOpenRound()
			return RemainingVotesAssigned{id, id, tally.Mark(d.upTo(3))}
		},
		"poll-totalled/1": func(d generator) Body {
			id := d.likelyOpenRound()
			return PollTotalled{id, id, split(d), tally.Mark(d.upTo(3))}
		},
		"interested-counted/1": func(d generator) Body {
			return ConflictedVotesCounted{d.likelyOpenRound(), InterestedVotes{Held: Votes(d.upTo(2)), Split: split(d)}}
		},
	})
}

func TestCardVoted_SplitsAndCorrects(t *testing.T) {
	r := newHarnessWithShares(t)
	r.do(openWeighted("r1", ShowOfHands, tally.Valid), cardVoted(1, Split{For: 70, Against: 30}))
	r.wantFigures("70 30 0 of 100, true")
	r.wantRefusal(cardVoted(2, Split{For: 31, Against: 30}), ErrMoreThanOnCard)
	r.wantRefusal(cardVoted(2, Split{For: 61, Against: -1}), ErrRange)
	r.wantRefusal(cardVoted(5, Split{For: 5}), ErrCardNotInPoll)
	r.do(cardVoted(2, Split{Against: 60}), cardVoted(1, Split{For: 50, Abstain: 10}))
	v := r.wantFigures("50 60 10 of 120, false")
	if got := r.m.Round("r1").VotesNotCast(v); got != 75 {
		t.Errorf("%d votes were not cast, want 75", got)
	}
}

func TestRestCalculated_LeavesOutCardsEnteredLater(t *testing.T) {
	r := newHarnessWithShares(t)
	r.do(openWeighted("r1", ShowOfHands, tally.Present), RemainingVotesAssigned{"r1", "r1", tally.Agree})
	r.wantFigures("195 0 0 of 195, true")
	r.do(cardVoted(2, Split{Against: 60}), cardVoted(1, Split{}))
	if v := r.wantFigures("35 60 0 of 195, false"); v.Names[0].Computed != tally.Agree {
		t.Error("the verdict does not say that the votes for were calculated")
	}
	r.do(cardVoted(3, Split{For: 25}), cardVoted(4, Split{For: 10}))
	if v := r.wantFigures("35 60 0 of 195, false"); v.Names[0].Computed != tally.None {
		t.Error("the verdict has a calculated side, although every card was entered")
	}
}

func TestPollTotalled_ReplacesCards(t *testing.T) {
	r := newHarnessWithShares(t)
	r.do(openWeighted("r1", ShowOfHands, tally.Present), cardVoted(1, Split{For: 100}))
	r.wantRefusal(PollTotalled{Round: "r1", Candidate: "r1", For: 196}, ErrMoreThanAtMeeting)
	r.do(PollTotalled{"r1", "r1", Split{For: 85, Abstain: 10}, tally.Disagree})
	r.wantFigures("85 100 10 of 195, false")
	r.wantRefusal(cardVoted(2, Split{For: 60}), ErrPollTotalled)
}

func TestPoll_RollCallNeedsEveryCard(t *testing.T) {
	r := newHarnessWithShares(t)
	r.do(partFor("h1", "u5", "2", "Bà Mẫu"), openWeighted("r1", RollCallVote, tally.Present))
	r.wantRefusal(RemainingVotesAssigned{"r1", "r1", tally.Agree}, ErrCalledByName)
	r.wantRefusal(PollTotalled{Round: "r1", Candidate: "r1", For: 1}, ErrCalledByName)
	r.do(cardVoted(1, Split{For: 97}), cardVoted(6, Split{For: 2}))
	r.wantFigures("99 0 0 of 197, true")
}

func TestPollCardsUpdated_DropsEntriesOfChangedCards(t *testing.T) {
	r := newHarnessWithShares(t)
	r.do(proxyFor("u5", "u1"), openWeighted("r1", ShowOfHands, tally.Present),
		cardVoted(1, Split{For: 105}), cardVoted(2, Split{Against: 60}))
	r.wantRefusal(PollCardsUpdated{"r1"}, ErrNoChange)
	r.do(UnitsMarked{[]ID{"u5"}, Present}) // the proxy lapses, but its votes have been cast
	r.wantRefusal(cardVoted(5, Split{For: 5}), ErrCardNotInPoll)
	r.wantFigures("105 60 0 of 200, true")
	r.do(PollCardsUpdated{"r1"}, cardVoted(5, Split{For: 5}))
	r.wantFigures("5 60 0 of 200, false")
}

func TestPollDemanded_ReplacesDeclaredHands(t *testing.T) {
	r := newHarnessWithShares(t)
	r.do(openMotion("r1", ShowOfHands), TotalsEntered{"r1", handTotals(1, 3)})
	r.declare("r1")
	r.do(PollDemanded{Round: "r1"})
	if len(r.m.Decisions) != 0 || r.m.Round("r1").Counted() {
		t.Fatal("the show of hands still stands")
	}
	r.undo()
	r.wantFigures("1 3 0 of 4, false")
	r.do(PollDemanded{Round: "r1"}, cardVoted(1, Split{For: 100}))
	r.declare("r1")
	hands, _ := r.m.Round("r1").Demand.ShowOfHandsResult()
	if got := formatFigures(hands.Names[0]); got != "1 3 0 of 4, false" || !r.m.Round("r1").Carried() {
		t.Errorf("the hands are %q, and the poll is %+v", got, r.m.Round("r1").Verdict)
	}
	if len(r.m.Decisions) != 1 || r.m.Decisions[0].Number != 1 {
		t.Errorf("the decisions are %+v", r.m.Decisions)
	}
	r.wantRefusal(PollDemanded{Round: "r1"}, ErrNotByHands)
}

func TestPollDemanded_RefusedAfterOtherBusiness(t *testing.T) {
	for _, next := range []Body{
		openMotion("r2", ShowOfHands),
		DecisionMade{"d1", "Mua máy"},
		ItemBegun{"i2"},
		TaskGiven{"v1", "r1", "Văn phòng Bộ", "", ""},
	} {
		r := newHarnessWithShares(t)
		r.do(openMotion("r1", ShowOfHands), TotalsEntered{"r1", handTotals(3, 1)})
		r.declare("r1")
		r.do(next)
		r.wantRefusal(PollDemanded{Round: "r1"}, ErrPollTooLate)
	}
}

func TestPollDemanded_ReversesCarriedAmendment(t *testing.T) {
	r := newHarnessWithShares(t)
	amendment := openMotion("r1", ShowOfHands)
	amendment.Motion = Motion{Amends: "r0", Reads: "Họp hằng tháng"}
	r.do(openMotion("r0", ShowOfHands), amendment, TotalsEntered{"r1", handTotals(3, 1)})
	r.declare("r1")
	r.do(PollDemanded{Round: "r1"})
	if motion := r.m.Round("r0"); motion.Subject != motion.AsMoved {
		t.Errorf("the motion reads %q", motion.Subject)
	}
}

func TestInterestedCounted_GivesBothCounts(t *testing.T) {
	// Whether their votes were left out from the start or are taken out afterwards,
	// both counts are the same.
	for _, declared := range []bool{true, false} {
		r := newHarnessWithShares(t)
		if declared {
			r.do(InterestDeclared{Unit: "u1", Item: "i1"})
		}
		r.do(openWeighted("r1", ShowOfHands, tally.Present), cardVoted(2, Split{Against: 60}),
			RemainingVotesAssigned{"r1", "r1", tally.Agree})
		r.wantRefusal(ConflictedVotesCounted{"r1", InterestedVotes{Held: 100, For: 101}}, ErrMoreThanHeld)
		if !declared {
			r.wantRefusal(ConflictedVotesCounted{"r1", InterestedVotes{Held: 100, Against: 100}},
				ErrInterestedNotInCount)
		}
		r.do(ConflictedVotesCounted{"r1", InterestedVotes{Held: 100, For: 100}})
		all, _ := r.m.Round("r1").ResultIfConflictedVotesCounted(r.wantFigures("35 60 0 of 95, false"))
		if got := formatFigures(all); got != "135 60 0 of 195, true" {
			t.Errorf("declared %t: with the interested votes, the count is %q", declared, got)
		}
	}
}

func TestInterestDeclared_TakesVotesOffHoldersCard(t *testing.T) {
	r := newHarnessWithShares(t)
	r.do(proxyFor("u5", "u1"), InterestDeclared{Unit: "u5", Item: "i1"},
		openWeighted("r1", ShowOfHands, tally.Members), RemainingVotesAssigned{"r1", "r1", tally.Agree})
	r.wantFigures("195 0 0 of 195, true")
}

func TestInterestedCounted_ConcernsOneQuestionOnCard(t *testing.T) {
	r := newHarnessWithShares(t)
	opened := openWeighted("r1", SecretPapers, tally.Present)
	opened.With = []RoundOpened{openWeighted("r2", SecretPapers, tally.Present)}
	r.do(opened, PapersIssued{"r1", 4, 195})
	for i, marks := range []string{"11", "00", "11", ".."} {
		card := r.m.Round("r1").Cards[i]
		r.do(PaperSealed{
			Round: "r1", Marks: parseMarks(t, marks), Card: card.Number, Votes: card.Votes,
		})
	}
	r.do(ConflictedVotesCounted{"r1", InterestedVotes{Held: 100, For: 100}})
	r.wantFigures("25 60 10 of 95, false")
	pile, err := r.m.Pile(r.m.Round("r1")).Count()
	if err != nil || pile.Names[0].Agree != 125 {
		t.Errorf("the running count of the ballot papers is %+v (%v)", pile.Names, err)
	}
	r.declare("r2")
	if !r.m.Round("r2").Carried() {
		t.Error("the other question lost the interested votes too")
	}
}

func TestPollDemanded_ClosesAmendments(t *testing.T) {
	r := newHarnessWithShares(t)
	amendment := openMotion("r2", ShowOfHands)
	amendment.Motion = Motion{Amends: "r1", Reads: "Họp hằng tháng"}
	r.do(openMotion("r1", ShowOfHands), TotalsEntered{"r1", handTotals(3, 1)}, PollDemanded{Round: "r1"})
	r.wantRefusal(amendment, ErrVotedOn)
}

func TestQuorumOfVotesCast_CountsMembersUnlessSetToVotes(t *testing.T) {
	r := newHarnessWithShares(t)
	r.do(QuorumBasisSet{VotesCast}, openWeighted("r1", ShowOfHands, tally.Cast), cardVoted(1, Split{For: 100}),
		cardVoted(2, Split{For: 60}), cardVoted(3, Split{Against: 25}))
	r.wantTooFewMembersVoted() // two thirds of five members is four
	r.do(cardVoted(4, Split{Against: 10}))
	r.declare("r1")

	r = newHarnessWithPresent(t, "u1", "u2", "u3", "u4", "u5")
	r.do(weighBy(Weighting{Measure: Shares}, "100", "1", "1", "1", "1"), QuorumBasisSet{VotesCast},
		openWeighted("r1", ShowOfHands, tally.Cast))
	for card := CardNumber(2); card <= 5; card++ {
		r.do(cardVoted(card, Split{For: 1}))
	}
	r.declare("r1") // with only 4 of 104 votes
}

func TestQuorumOfVotesCast_CountsWeightedVotes(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u2", "u3", "u4")
	r.do(weighBy(Weighting{Measure: Shares, QuorumInVotes: true}, "100", "60", "25", "10", "5"))
	r.do(QuorumBasisSet{VotesCast}, openWeighted("r1", ShowOfHands, tally.Cast), cardVoted(1, Split{For: 100}))
	declared, _ := r.m.Declare(r.m.Round("r1"), "")
	r.wantRefusal(declared, ErrTooFewVotes)
	r.do(cardVoted(2, Split{Against: 60}))
	r.declare("r1")
}

// newHarnessNeedingThreeVoters is like newHarnessWithShares. Its quorum is two
// thirds of the votes, cast by at least three members.
func newHarnessNeedingThreeVoters(t *testing.T) *harness {
	t.Helper()
	r, s := newHarness(t), defaultSetup()
	s.Info.Settings.Least = 3
	r.do(Created{s}, weighBy(Weighting{Measure: Shares, QuorumInVotes: true}, "100", "60", "25", "10", "5"),
		ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present}, QuorumBasisSet{VotesCast})
	return r
}

func (r *harness) wantTooFewMembersVoted() {
	r.t.Helper()
	declared, _ := r.m.Declare(r.m.Round("r1"), "Đã kiểm lại")
	r.wantRefusal(declared, ErrTooFewMembersVoted)
}

func TestQuorumOfVotesCast_CountsMembersInPoll(t *testing.T) {
	r := newHarnessNeedingThreeVoters(t)
	r.do(openWeighted("r1", ShowOfHands, tally.Cast), cardVoted(1, Split{For: 100}), cardVoted(2, Split{Against: 60}),
		cardVoted(3, Split{Abstain: 25}))
	r.wantTooFewMembersVoted()
	r.do(RemainingVotesAssigned{"r1", "r1", tally.Agree})
	r.declare("r1")
}

func TestQuorumOfVotesCast_CountsMembersOnBallotPapers(t *testing.T) {
	for _, secondCard := range []CardNumber{2, 0} {
		r := newHarnessNeedingThreeVoters(t)
		r.do(openWeighted("r1", SecretPapers, tally.Cast), PapersIssued{Round: "r1", Issued: 4, Votes: 195},
			PaperSealed{Round: "r1", Marks: parseMarks(t, "1"), Card: 1, Votes: 100},
			PaperSealed{Round: "r1", Marks: parseMarks(t, "1"), Card: secondCard, Votes: 60})
		r.wantTooFewMembersVoted()
		r.do(PaperSealed{Round: "r1", Marks: parseMarks(t, "0"), Card: 4, Votes: 10})
		r.declare("r1")
	}
}

func TestQuorumOfVotesCast_CountsMembersWhoGaveProxies(t *testing.T) {
	r := newHarnessNeedingThreeVoters(t)
	r.do(proxyFor("u5", "u1"),
		openWeighted("r1", ShowOfHands, tally.Cast), cardVoted(1, Split{For: 105}), cardVoted(2, Split{Against: 60}))
	r.declare("r1")
}

func TestInterestDeclared_TakesVotesOffIssuedPaper(t *testing.T) {
	r := newHarnessWithShares(t)
	r.do(proxyFor("u5", "u1"), openWeighted("r1", SecretPapers, tally.Present), PapersIssued{"r1", 4, 200},
		InterestDeclared{Unit: "u5", Item: "i1"})
	round := r.m.Round("r1")
	wantCards(t, round.Cards, "1: 100", "2: 60", "3: 25", "4: 10")
	if *round.Issued != 4 || round.IssuedVotes != 195 || round.Proxies != 0 {
		t.Errorf("%d papers have %d votes, with %d proxies", *round.Issued, round.IssuedVotes, round.Proxies)
	}
}

func TestPaperHanded_CarriesLatecomersProxies(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u2", "u3")
	r.do(weighBy(Weighting{Measure: Shares, QuorumInVotes: true}, "100", "60", "25", "10", "5"), proxyFor("u5", "u4"),
		openWeighted("r1", SecretPapers, tally.Present), PapersIssued{"r1", 3, 185},
		UnitsMarked{[]ID{"u4"}, Present}, PaperHanded{"r1", "u4"})
	round := r.m.Round("r1")
	wantCards(t, round.Cards, "1: 100", "2: 60", "3: 25", "4: 15")
	if *round.Issued != 4 || round.IssuedVotes != 200 {
		t.Errorf("%d papers have %d votes", *round.Issued, round.IssuedVotes)
	}
}

func TestPoll_JointVoteFollowsInstructions(t *testing.T) {
	r := newHarnessWithShares(t)
	rule := *openWeighted("", ShowOfHands, tally.Present).Rule
	motions := []*Submission{
		{ID: "s1", Question: "Mua máy", Rule: rule},
		{ID: "s2", Question: "Bán xe", Rule: rule},
		{ID: "s3", Question: "Thuê kho", Rule: rule},
	}
	for _, s := range motions {
		r.do(MotionSubmitted{"i1", *s})
	}
	given := proxyFor("u5", "u1")
	given.Instructed = []Instruction{{"s2", tally.Disagree}, {"s3", tally.Agree}}
	r.do(given)
	r.wantRefusal(Put("r1", motions...), ErrInstructionsDiffer)
	r.do(Put("r1", motions[:2]...), RemainingVotesAssigned{"r1", "r1", tally.Agree})
	r.wantFigures("195 5 0 of 200, true")
}

func TestInterestedCounted_RefusesMoreThanVotersHave(t *testing.T) {
	r := newHarnessWithShares(t)
	r.do(openWeighted("r1", ShowOfHands, tally.Valid), RemainingVotesAssigned{"r1", "r1", tally.Agree})
	r.wantRefusal(ConflictedVotesCounted{"r1", InterestedVotes{Held: 1000, For: 100}},
		ErrMoreThanAtMeeting)
}

func TestFormatShare_NeverRoundsToAllOrNothing(t *testing.T) {
	const whole = 8_000_000_000
	for part, want := range map[Votes]string{0: "0%", 100: "0.01%", whole - 100: "99.99%", whole: "100%"} {
		if got := tally.ShareOf(part, whole).Format(lang.English); got != want {
			t.Errorf("%d is %s, want %s", part, got, want)
		}
	}
}

// A lot is some of one member's votes in the model of a random poll. The model follows
// each lot from its owner to an answer, and uses neither cards nor package tally.
type lot struct {
	owner      ID
	holder     string // who casts the votes; empty if nobody does
	votes      int64
	instructed bool
	side       tally.Mark // as instructed, or as cast
	cast       bool
}

// A randomPoll is a random meeting with shares and proxies, and its model.
type randomPoll struct {
	t       *rapid.T
	r       *harness
	lots    []*lot
	present map[string]bool // by member ID, or by the name of another holder
}

func (p *randomPoll) upTo(n int64) int64 { return rapid.Int64Range(0, n).Draw(p.t, "number") }
func (p *randomPoll) oneIn(n int64) bool { return p.upTo(n-1) == n-1 }
func (p *randomPoll) side() tally.Mark   { return tally.Mark(p.upTo(int64(tally.Disagree))) }

// newRandomPoll creates a meeting whose members have up to maxShares each.
func newRandomPoll(t *rapid.T, maxShares int64) *randomPoll {
	p := &randomPoll{t: t, r: newHarness(t), present: map[string]bool{"Bà Mẫu": true, "Ông Mẫu": true}}
	setup, weights := defaultSetup(), VotesWeighted{Measure: Shares}
	setup.Units, setup.Info.Quorum = nil, tally.Fraction{Num: 1, Den: 100}
	for i := range 2 + p.upTo(10) {
		id, shares := ID(fmt.Sprint("u", i+1)), 1+p.upTo(maxShares-1)
		setup.Units = append(setup.Units, NewUnit{ID: id, Name: "Cổ đông " + string(id)})
		weights.Stakes = append(weights.Stakes, MemberStake{id, Stake(shares) * WholeStake})
		p.lots = append(p.lots, &lot{owner: id, votes: shares})
	}
	p.r.do(Created{setup}, weights)
	return p
}

// giveProxies gives some members' votes, or parts of them, to random holders.
func (p *randomPoll) giveProxies() {
	holders := []Party{{Name: "Bà Mẫu"}, {Name: "Ông Mẫu"}}
	for _, u := range p.r.m.Units {
		holders = append(holders, Party{Unit: u.ID})
	}
	for _, own := range slices.Clone(p.lots) {
		for i, holder := range rapid.Permutation(holders).Draw(p.t, "holders")[:p.upTo(2)] {
			if holder.Unit == own.owner || own.votes == 0 {
				continue
			}
			given := &lot{owner: own.owner, holder: string(holder.Unit) + holder.Name, votes: 1 + p.upTo(own.votes-1)}
			h := Holding{
				ID: ID(fmt.Sprint("h", own.owner, i)), Route: ByProxy, Principal: Party{Unit: own.owner}, People: 1,
				Holder: holder, Part: Stake(given.votes) * WholeStake,
			}
			if p.oneIn(2) {
				given.instructed, given.side = true, p.side()
				h.Instructed = []Instruction{{"i1", given.side}}
			}
			p.r.do(HoldingGiven{Holding: h})
			own.votes, p.lots = own.votes-given.votes, append(p.lots, given)
		}
	}
}

// register marks the first member and some others as present. One of the others may
// declare an interest. It returns the votes that remain, including those of absentees.
func (p *randomPoll) register() (all int64) {
	var interested ID
	for i, u := range p.r.m.Units {
		if i == 0 || p.oneIn(2) {
			p.r.do(UnitsMarked{[]ID{u.ID}, Present})
			p.present[string(u.ID)] = true
		}
	}
	p.r.do(ItemBegun{"i1"})
	if p.present["u2"] && p.oneIn(2) {
		interested = "u2"
		p.r.do(InterestDeclared{Unit: interested, Item: "i1"})
	}
	p.lots = slices.DeleteFunc(p.lots, func(l *lot) bool { return l.owner == interested })
	for _, l := range p.lots {
		all += l.votes
		if p.present[string(l.owner)] { // any proxy has lapsed
			l.holder, l.instructed = string(l.owner), false
		}
	}
	p.lots = slices.DeleteFunc(p.lots, func(l *lot) bool { return !p.present[l.holder] })
	return all
}

// vote lets each holder vote one way, split the votes, or do nothing. The rest may then be
// calculated.
func (p *randomPoll) vote() {
	rest := p.side()
	for _, card := range p.r.m.Round("r1").Cards {
		var split Split
		side, isEntered, isSplit := p.side(), !p.oneIn(3), p.oneIn(3)
		for _, l := range slices.Clone(p.lots) {
			switch {
			case l.holder != string(card.Holder.Unit)+card.Holder.Name:
			case !isEntered && !l.instructed:
				l.side, l.cast = rest, rest != tally.None
			case isEntered && isSplit:
				unused := &lot{holder: "nobody", votes: p.upTo(l.votes)}
				l.votes, l.side, l.cast, p.lots = l.votes-unused.votes, p.side(), true, append(p.lots, unused)
				split = split.WithVotesAdded(l.side, Votes(l.votes))
			case l.instructed:
				l.cast = true
			default:
				l.side, l.cast = side, true
			}
		}
		if !isSplit {
			split = card.VotesIfHolderChooses(side)
		}
		if isEntered {
			p.r.do(cardVoted(card.Number, split))
		}
	}
	if rest != tally.None {
		p.r.do(RemainingVotesAssigned{"r1", "r1", rest})
	}
}

// expected returns the figures of the model under the given rule, as [formatFigures] does.
func (p *randomPoll) expected(rule tally.Rule, all int64) string {
	var sides [tally.Disagree + 1]int64
	var represented int64
	for _, l := range p.lots {
		represented += l.votes
		if l.cast {
			sides[l.side] += l.votes
		}
	}
	agree, against, abstain := sides[tally.Agree], sides[tally.Disagree], sides[tally.None]
	base := map[tally.Base]int64{
		tally.Members: all,
		tally.Present: represented,
		tally.Valid:   agree + against + abstain,
		tally.Cast:    agree + against,
	}[rule.Base]
	passes := false
	if agree > 0 {
		order := big.NewRat(agree, base).Cmp(big.NewRat(rule.Threshold.Num, rule.Threshold.Den))
		passes = order > 0 || (order == 0 && !rule.Strict)
	}
	return fmt.Sprintf("%d %d %d of %d, %t", agree, against, abstain, base, passes)
}

// hold runs the meeting up to the end of the poll's count. It returns the verdict, which it
// has compared with the model.
func (p *randomPoll) hold() tally.Verdict {
	p.giveProxies()
	all := p.register()
	bases := []tally.Base{tally.Members, tally.Present, tally.Valid, tally.Cast}
	opened := openWeighted("r1", ShowOfHands, rapid.SampledFrom(bases).Draw(p.t, "base"))
	thresholds := []tally.Fraction{{Num: 1, Den: 2}, {Num: 2, Den: 3}, {Num: 65, Den: 100}}
	opened.Rule.Threshold = rapid.SampledFrom(thresholds).Draw(p.t, "threshold")
	opened.Rule.Strict, opened.Rule.Weighted = p.oneIn(2), p.oneIn(2)
	p.r.do(opened)
	if !opened.Rule.Weighted {
		p.r.do(ConsensusAsked{"r1", true})
		p.r.declare("r1")
		p.r.do(PollDemanded{Round: "r1"})
	}
	p.vote()
	v := p.r.wantFigures(p.expected(opened.Rule.Rule, all))
	if !v.Balanced {
		p.t.Fatalf("the count does not balance: %v", v.Problems)
	}
	p.r.checkConsistent()
	return v
}

func TestPoll_AgreesWithSimpleModel(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		newRandomPoll(t, rapid.SampledFrom([]int64{3, 1000, 80_000_000_000}).Draw(t, "most shares")).hold()
	})
}

func TestPoll_CountsEachVoteAsOnePaper(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		p := newRandomPoll(t, 6)
		weighted, r := p.hold(), p.r.m.Round("r1")
		rule := r.Rule
		rule.Weighted = false
		members, present, voters := int(r.InVotes.Members), int(r.InVotes.Present), int(r.InVotes.Voters)
		count, err := tally.New(r.Subject, rule, tally.Heads{Members: &members, Present: &present, Voters: &voters},
			[]string{r.Subject})
		if err != nil {
			t.Fatal(err)
		}
		for i, l := range p.lots {
			for n := int64(0); l.cast && n < l.votes; n++ {
				_, err := count.Add(tally.Paper{Serial: fmt.Sprint(i, "-", n), Marks: tally.Marks{l.side}})
				if err != nil {
					t.Fatal(err)
				}
			}
		}
		if got, want := formatFigures(weighted.Names[0]), formatFigures(count.Verdict().Names[0]); got != want {
			t.Fatalf("the poll gives %s, and single papers give %s", got, want)
		}
	})
}
