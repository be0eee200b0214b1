package meeting

import (
	"errors"
	"slices"
	"testing"

	"thuky/meeting/tally"
)

func init() {
	goldenRecords["every-vote-change"] = func(r *harness) {
		r.beginWithFourPresent().nominateFour("flag")
		r.do(RoundOpened{ID: "r1", Title: "flag"}, PapersIssued{Round: "r1", Issued: 4})
		r.enterPapers("r1", "11.. 1.1. 1..1 1...")
		r.do(SeatsChanged{"r1", 3})
		r.declare("r1")
		left := r.m.Contenders(r.m.Title("flag"))
		r.do(CandidateWithdrew{Round: "r1", Candidate: left[0].ID, Reason: "Bận việc"},
			NextRoundChosen{"r1", []ID{left[1].ID}})
		r.do(RoundOpened{ID: "r2", Title: "flag", Reason: "Còn chỉ tiêu"}, TotalsChosen{"r2"})
	}
	sampleBodies = append(sampleBodies,
		func(*harness) Body { return TotalsChosen{"r1"} },
		func(*harness) Body { return SeatsChanged{"r1", 3} },
		func(*harness) Body { return CandidateWithdrew{Round: "r1", Candidate: "n3"} },
		func(*harness) Body { return CandidateWithdrew{Round: "r1", Candidate: "n3", Ineligible: true} },
		func(*harness) Body { return NextRoundChosen{"r1", []ID{"n2", "n3"}} })
	sentinels["PapersEntered"] = errPapersEntered
	const (
		motions, counted = " Unknown   WrongMethod hands handed called asked",
			" entered unbalanced recounting differing"
		open    = motions + "   RoundClosed decided tied short settled voided"
		between = motions + "   + tied short   ListFrozen decided settled voided opened issued" + counted
	)
	outcomeTable = append(outcomeTable, "candidate-withdrew/1"+between, "candidate-withdrew/2"+between,
		"next-round-chosen/1"+between,
		"totals-chosen/1"+open+"   + opened issued   PapersEntered"+counted,
		"seats-changed/1"+open+"   NoCount opened issued   +"+counted)
	randomBodies["totals-chosen/1"] = func(d generator) Body { return TotalsChosen{d.round()} }
	randomBodies["seats-changed/1"] = func(d generator) Body { return SeatsChanged{d.round(), d.upTo(4)} }
	randomBodies["candidate-withdrew/1"] = func(d generator) Body {
		return CandidateWithdrew{Round: d.round(), Candidate: d.nominee(d.title()), Reason: d.text()}
	}
	randomBodies["candidate-withdrew/2"] = func(d generator) Body {
		return CandidateWithdrew{Round: d.round(), Candidate: d.nominee(d.title()), Ineligible: true}
	}
	randomBodies["next-round-chosen/1"] = func(d generator) Body {
		return NextRoundChosen{d.round(), []ID{d.nominee(d.title())}}
	}
}

func TestSeatsChanged_KeepsPapersValid(t *testing.T) {
	r := newHarnessAt(t, "entered")
	r.wantRefusal(SeatsChanged{"r1", 2}, ErrNoChange)
	r.wantRefusal(SeatsChanged{"r1", 0}, ErrRange)
	r.wantRefusal(SeatsChanged{"r1", 5}, ErrRange)
	r.do(SeatsChanged{"r1", 1})
	if v := r.declare("r1"); v.Valid != 4 || len(v.Elected) != 1 || r.m.Title("flag").Rule.Quota != 1 {
		t.Errorf("the verdict is %+v", v)
	}
}

func TestNextRound_FollowsWithdrawalAndChoice(t *testing.T) {
	r := newHarnessAt(t, "tied")
	want := func(ids ...ID) {
		t.Helper()
		if next, err := r.m.NextRound(r.m.Title("flag")); err != nil || !slices.Equal(idsOf(next.Candidates), ids) {
			t.Errorf("the next round has %v, want %v: %v", next.Candidates, ids, err)
		}
	}
	r.wantRefusal(CandidateWithdrew{Round: "r1", Candidate: "n1"}, ErrListFrozen) // a winner
	r.do(CandidateWithdrew{Round: "r1", Candidate: "n2"})
	want("n3")
	r.wantRefusal(RoundSettled{ID: "d2", Round: "r1", Way: ChairWay, Chosen: []ID{"n2"}}, ErrUnknown)
	r.wantRefusal(NextRoundChosen{"r1", []ID{"n2", "n4"}}, ErrListFrozen)
	r.do(NextRoundChosen{"r1", []ID{"n4", "n3"}})
	want("n3", "n4")
}

func TestCandidateWithdrew_KeepsConfidentialReasonSecret(t *testing.T) {
	r := newHarnessAt(t, "tied")
	r.do(ItemBegun{"i3"}, ConfidentialitySet{Item: "i3", Confidential: true},
		CandidateWithdrew{Round: "r1", Candidate: "n3", Reason: "Bị ốm"})
	public, whole := r.m.Public().Round("r1").Withdrawals[0], r.m.Round("r1").Withdrawals[0]
	if public.Reason != "" || whole.Reason != "Bị ốm" {
		t.Errorf("the public reason is %q, and the recorded one %q", public.Reason, whole.Reason)
	}
}

func TestSeatsChanged_RefusesToRevalueCumulativePaper(t *testing.T) {
	for name, seats := range map[string]int{"the paper becomes invalid": 1, "it has unused votes": 3} {
		r := newHarness(t)
		beginShareholdersMeeting(r)
		r.nominateFour("board")
		r.do(RoundOpened{ID: "r1", Title: "board"}, PapersIssued{"r1", 4, 950})
		r.do(PaperSealed{Round: "r1", Marks: make(tally.Marks, 4), PaperVotes: r.card("r1", 1, 600, 400, 0, 0)})
		if err := r.m.Check(SeatsChanged{"r1", seats}, r.now); !errors.Is(err, errSeatsGiveVotes) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestCandidateWithdrew_LeavesNewBallotForDeclinedSeat(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	office := r.holdElection(1, "", "1.. 1.. 1.. .1.")
	r.do(SeatDeclined{Round: "e1", Nominee: "k1", Then: NewBallot}, CandidateWithdrew{Round: "e1", Candidate: "k2"})
	if got := idsOf(r.m.Contenders(office)); !slices.Equal(got, []ID{"k3"}) {
		t.Errorf("the contenders are %v", got)
	}
	if r.m.WithdrewBetweenRounds(r.m.Title("flag"), "k2") {
		t.Error("the candidate withdrew from another list too")
	}
}

func TestRoundSettled_IgnoresScoreOfWithdrawnCandidate(t *testing.T) {
	r := newHarnessAt(t, "idle")
	for i, member := range []ID{"u1", "u2", "u3"} {
		r.do(ScoresEntered{Scores: []Score{{member, "c1", CrossChecked, pointsPtr(Points(7000 - 1000*i))}}})
	}
	office := r.holdElection(1, "", "1.. .1. ..1 ...")
	r.wantRefusal(settleWith("e1", HigherScore, "k2")(r), ErrScoreOrder)
	r.do(CandidateWithdrew{Round: "e1", Candidate: "k1"})
	r.wantRefusal(settleWith("e1", HigherScore, "k3")(r), ErrScoreOrder)
	r.do(settleWith("e1", HigherScore, "k2")(r))
	r.wantWinners(office, "k2")
}
