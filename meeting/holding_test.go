package meeting

import (
	"testing"

	"thuky/meeting/tally"
)

func proxyFor(principal, holder ID) HoldingGiven {
	return HoldingGiven{Holding: Holding{
		ID: "for-" + principal, Route: ByProxy, Principal: Party{Unit: principal}, People: 1, Votes: 1,
		Holder: Party{Unit: holder},
	}}
}

func votesByPost(id ID, n People) HoldingGiven {
	return HoldingGiven{Holding: Holding{ID: id, Route: ByPost, People: n, Votes: Votes(n)}}
}

func votesForAndAgainst(agree, against int) tally.Totals {
	n := agree + against
	return tally.Totals{Returned: n, Valid: n, Names: []tally.Votes{{Agree: agree, Disagree: against}}}
}

// newHarnessWithPresent returns a running meeting of five members, of whom the
// given ones are present.
func newHarnessWithPresent(t *testing.T, present ...ID) *harness {
	t.Helper()
	r := newHarness(t)
	r.do(Created{defaultSetup()}, ItemBegun{"i1"}, UnitsMarked{present, Present})
	return r
}

func wantVoters(t *testing.T, r *Round, present, post, proxies int) {
	t.Helper()
	if r.Present != present || r.Written != post || r.Proxies != proxies {
		t.Errorf("%d in person, %d by post, %d by proxy; want %d, %d, %d",
			r.Present, r.Written, r.Proxies, present, post, proxies)
	}
}

func TestHoldingGiven_RefusesVoteThatIsNotFree(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u2")
	r.do(proxyFor("u3", "u1"))
	twice, stranger := proxyFor("u3", "u2"), votesByPost("h1", 1)
	twice.ID, twice.Item, stranger.Principal.Name = "again", "i1", "Người lạ"
	r.wantRefusal(twice, ErrVoteGivenTwice)
	r.wantRefusal(stranger, ErrPrincipalUnknown)
	r.wantRefusal(proxyFor("u2", "u1"), ErrPrincipalPresent)
	r.wantRefusal(proxyFor("u4", "u4"), ErrOwnProxy)
	r.wantRefusal(votesByPost("h1", 3), ErrTooManyHoldings)
	r.do(HoldingWithdrawn{"for-u3"}, twice, votesByPost("h1", 2))

	r = newHarnessWithoutList(t, HeadCount{Sheet: true})
	r.do(stranger)
	stranger.ID = "h2"
	r.wantRefusal(stranger, ErrVoteGivenTwice)

	r = newHarness(t)
	r.do(Created{defaultSetup()}, proxyFor("u3", "u1"))
	r.wantRefusal(UnitRemoved{"u1"}, ErrHasHolding)
}

func TestHolding_FollowsPrincipalAndHolder(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u2", "u3", "u4")
	r.do(proxyFor("u5", "u1"))
	r.wantRefusal(openMotion("r1", RollCallVote), ErrHoldingsLeftOut)
	r.do(openMotion("r1", ShowOfHands))
	wantVoters(t, r.m.Round("r1"), 4, 0, 1)
	r.do(UnitsMarked{[]ID{"u1"}, Left})
	wantVoters(t, r.m.Round("r1"), 3, 0, 0)
	r.do(UnitsMarked{[]ID{"u1"}, Present})
	wantVoters(t, r.m.Round("r1"), 4, 0, 1)
	r.do(UnitsMarked{[]ID{"u5"}, Present})
	wantVoters(t, r.m.Round("r1"), 5, 0, 0)
	r.do(UnitsMarked{[]ID{"u5"}, Left})
	wantVoters(t, r.m.Round("r1"), 4, 0, 0)
	r.do(UnitsMarked{[]ID{"u5"}, Absent}) // the arrival was a mistake
	wantVoters(t, r.m.Round("r1"), 4, 0, 1)
}

func TestHolding_PrincipalGetsNoSecondBallotPaper(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u2", "u3")
	r.do(QuorumBasisSet{WithProxies}, proxyFor("u5", "u1"), Nominated{"flag", NewNominee{ID: "n1", Unit: "u1"}},
		NominationsClosed{"flag"}, RoundOpened{ID: "r1", Title: "flag"}, PapersIssued{"r1", 4},
		UnitsMarked{[]ID{"u4", "u5"}, Present}, PaperHanded{"r1", "u4"})
	r.wantRefusal(PaperHanded{"r1", "u5"}, ErrHasPaper)
	wantVoters(t, r.m.Round("r1"), 4, 0, 1)
}

func TestQuorum_CountsHoldingsOnItsBasis(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u2")
	r.do(proxyFor("u3", "u1"), votesByPost("h1", 2))
	r.wantRefusal(openMotion("r1", ShowOfHands), ErrNoQuorum)
	r.do(QuorumBasisSet{WithProxies})
	r.wantRefusal(openMotion("r1", ShowOfHands), ErrTooFewRepresented)
	r.do(QuorumBasisSet{WithPost}, openMotion("r1", ShowOfHands), TotalsEntered{"r1", votesForAndAgainst(2, 3)})
	r.declare("r1")
	if v := r.m.Round("r1"); v.Carried() || r.m.Present() != 2 {
		t.Errorf("with %d present, the result is %+v", r.m.Present(), v.Verdict)
	}
	r.wantRefusal(QuorumBasisSet{InPerson}, ErrBasisInUse)
}

func TestQuorum_OfVotesCastIsJudgedAtDeclaration(t *testing.T) {
	r := newHarnessWithPresent(t, "u1")
	r.do(QuorumBasisSet{VotesCast}, openMotion("r1", ShowOfHands), votesByPost("h1", 2),
		TotalsEntered{"r1", votesForAndAgainst(2, 1)})
	early, err := r.m.Declare(r.m.Round("r1"), "")
	if err != nil {
		t.Fatal(err)
	}
	r.wantRefusal(early, ErrTooFewVotes)
	r.do(votesByPost("h2", 1), TotalsEntered{"r1", votesForAndAgainst(3, 1)})
	r.declare("r1")
	wantVoters(t, r.m.Round("r1"), 1, 3, 0)
}
