package meeting

import (
	"strings"
	"testing"

	"thuky/meeting/tally"
)

func proxyFor(principal, holder ID) HoldingGiven {
	return HoldingGiven{
		ID: "for-" + principal, Route: ByProxy, Principal: Party{Unit: principal}, People: 1, Votes: 1,
		Holder: Party{Unit: holder},
	}
}

func votesByPost(id ID, n People) HoldingGiven {
	return HoldingGiven{ID: id, Route: ByPost, People: n, Votes: Votes(n)}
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

func TestHoldingGiven_RefusesUnavailableVote(t *testing.T) {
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
		NominationsClosed{"flag"}, RoundOpened{ID: "r1", Election: "flag"}, PapersIssued{Round: "r1", Issued: 4},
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

func TestRollCall_CountsEachHoldingOnce(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u2", "u3", "u4")
	r.do(proxyFor("u5", "u1"), openMotion("r1", RollCallVote))
	answer := func(unit ID, mark tally.Mark) AnswerGiven { return AnswerGiven{"r1", unit, "r1", mark} }
	r.do(UnitsMarked{[]ID{"u1"}, Left})
	r.wantRefusal(answer("u5", tally.Agree), ErrUnitAway)
	r.do(UnitsMarked{[]ID{"u1"}, Present}, answer("u1", tally.Agree), answer("u2", tally.Agree),
		answer("u3", tally.Disagree), answer("u4", tally.Disagree))
	if n := r.m.Round("r1").Unanswered(); n != 1 {
		t.Errorf("%d answers are missing, want that of the proxy", n)
	}
	r.do(answer("u5", tally.Agree))
	laterProxy := proxyFor("u4", "u2") // u4 has answered in person
	for _, change := range []Body{
		UnitsMarked{[]ID{"u1"}, Left},
		UnitsMarked{[]ID{"u5"}, Present},
		UnitsMarked{[]ID{"u5"}, Absent},
		HoldingWithdrawn{"for-u5"},
		UnitsMarked{[]ID{"u4"}, Left},
		laterProxy,
	} {
		r.do(change)
		wantVoters(t, r.m.Round("r1"), 4, 0, 1)
	}
	r.declare("r1")
	if n := r.m.Round("r1").Verdict.Names[0]; n.Agree != 3 || n.Disagree != 2 || n.Base != 5 || !n.Passes {
		t.Errorf("the result is %+v, want 3 to 2 of 5", n)
	}
}

func TestRollCall_RefusesHoldingsWithoutNames(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u2", "u3", "u4")
	r.do(votesByPost("h1", 1))
	r.wantRefusal(openMotion("r1", RollCallVote), ErrHoldingsLeftOut)
	r.do(HoldingWithdrawn{"h1"}, openMotion("r1", RollCallVote))
	r.wantRefusal(votesByPost("h2", 1), ErrHoldingsLeftOut)
}

func TestHolding_DoesNotCountForInterestedMember(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u2", "u3", "u4")
	r.do(InterestDeclared{Item: "i1", Unit: "u4"}, UnitsMarked{[]ID{"u4"}, Left}, proxyFor("u4", "u1"),
		QuorumBasisSet{WithProxies})
	if q := r.m.Voting(); q.Represented != 0 {
		t.Errorf("the quorum is %+v, want nobody represented", q)
	}
	r.do(openMotion("r1", ShowOfHands))
	wantVoters(t, r.m.Round("r1"), 3, 0, 0)
}

func TestRound_RemembersBaseThatHoldingsWidened(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u2", "u3", "u4")
	r.do(proxyFor("u5", "u1"), openMotion("r1", ShowOfHands))
	if v := r.m.Round("r1"); v.Rule.Base != tally.Voters || v.RuleAsOpened().Base != tally.Present {
		t.Errorf("the base is %q, and was %q", v.Rule.Base, v.RuleAsOpened().Base)
	}
}

func TestHolding_PrincipalListedLaterGetsNoSecondBallotPaper(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u2", "u3", "u4", "u5")
	byPost := votesByPost("h1", 1)
	byPost.Principal.Name = "Sở Mới"
	r.do(AttendanceCounted{HeadCount{Members: 7}}, byPost, Nominated{"flag", NewNominee{ID: "n1", Unit: "u1"}},
		NominationsClosed{"flag"}, RoundOpened{ID: "r1", Election: "flag"}, PapersIssued{Round: "r1", Issued: 6},
		UnitAdded{NewUnit{ID: "u6", Name: "Sở Mới"}}, UnitsMarked{[]ID{"u6"}, Present})
	r.wantRefusal(PaperHanded{"r1", "u6"}, ErrHasPaper)
}

func TestHolding_IsNotLeftOutOfVoteWithRecusal(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u2", "u3", "u4")
	r.do(proxyFor("u5", "u1"))
	opened := openMotion("r1", ShowOfHands)
	opened.Rule.Recuse = true
	r.wantRefusal(opened, ErrHoldingsWithRecusal)
}

func TestQuorumAt_OmitsProxyDuringEndedInterest(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u2", "u3")
	r.do(QuorumBasisSet{WithProxies}, proxyFor("u4", "u1"), InterestDeclared{Unit: "u4", Item: "i1"})
	during := r.m.Head().Occurred
	r.do(InterestDeclared{Unit: "u4", Item: "i1", Over: true})
	if q := r.m.QuorumAt(during, "i1"); q.Members != 4 || q.Represented != 0 {
		t.Errorf("during the interest, %d of %d members are represented, want 0 of 4", q.Represented, q.Members)
	}
	if q := r.m.Quorum(); q.Members != 5 || q.Represented != 1 {
		t.Errorf("after the interest, %d of %d members are represented, want 1 of 5", q.Represented, q.Members)
	}
}

func TestQuorumAt_KeepsProxyOfHolderMarkedAfterHeadCount(t *testing.T) {
	r := newHarnessWithPresent(t, "u1")
	r.do(AttendanceCounted{HeadCount{Members: 9, Present: 5}}, QuorumBasisSet{WithProxies}, proxyFor("u3", "u2"))
	then := r.now
	r.do(ItemBegun{"i2"}, UnitsMarked{[]ID{"u2"}, Present})
	if q := r.m.QuorumAt(then, ""); q.Represented != 1 || !q.Met {
		t.Errorf("marking the holder present changed the earlier quorum to %+v", q)
	}
}

func TestQuorum_StaysWithinMembershipWithInterestedAbsentee(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u2")
	r.do(QuorumBasisSet{WithPost}, votesByPost("h1", 3), UnitsMarked{[]ID{"u3"}, Present},
		InterestDeclared{Unit: "u3", Item: "i1"}, UnitsMarked{[]ID{"u3"}, Left})
	if q := r.m.Quorum(); q.Members != 4 || q.Present != 2 || q.Represented != 2 {
		t.Errorf("the quorum is %+v; want 2 present and 2 represented of 4", q)
	}
	r.do(AttendanceCounted{HeadCount{Members: 5, Present: 5}})
	if q := r.m.Quorum(); q.Present+int(q.Represented) > q.Members {
		t.Errorf("after a head count, the quorum is %+v", q)
	}
}

func TestInterestDeclared_RefusedIfProxyWouldStillBeCounted(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u2", "u3", "u4")
	r.do(proxyFor("u5", "u1"), openMotion("r1", SecretPapers), PapersIssued{Round: "r1", Issued: 5},
		UnitsMarked{[]ID{"u5"}, Present})
	r.wantRefusal(InterestDeclared{Unit: "u5", Item: "i1"}, ErrHasVoted)
}

func TestMinutes_ReportQuorumLostAfterHeadCount(t *testing.T) {
	r := newHarnessWithPresent(t, "u1")
	r.do(AttendanceCounted{HeadCount{Members: 9, Present: 6}}, ItemBegun{"i2"})
	r.doAt(14, 0, UnitsMarked{[]ID{"u1"}, Left})
	r.wantMinutes("Không đủ điều kiện tiến hành từ 14 giờ 00, khi Văn phòng Bộ ra về.")
}

func TestMinutes_ReportQuorumLostWithProxyHolder(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u2", "u3")
	proxy := proxyFor("u4", "")
	proxy.Holder.Name = "Bà Mẫu"
	r.do(QuorumBasisSet{WithProxies}, proxy, ItemBegun{"i2"})
	r.doAt(14, 0, ProxyHolderPresenceMarked{Name: "Bà Mẫu"})
	r.wantMinutes("Không đủ điều kiện tiến hành từ 14 giờ 00.")
}

// wantMinutes checks that the minutes contain the sentence.
func (r *harness) wantMinutes(sentence string) {
	r.t.Helper()
	if minutes := DumpMinutes(r.m); !strings.Contains(minutes, sentence) {
		r.t.Fatalf("the minutes lack %q:\n%s", sentence, minutes)
	}
}
