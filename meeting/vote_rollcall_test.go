package meeting

import (
	"slices"
	"testing"

	"thuky/meeting/tally"
)

// newOpenAwardVote opens the vote r9 on an award with two candidates: u1, who
// is present, and u5, who is absent.
func newOpenAwardVote(t testingT, rule Rule) *harness {
	t.Helper()
	r := newHarnessAt(t, "item")
	r.do(ElectionAdded{NewElection{ID: "t9", Name: "Bằng khen", Rule: rule}})
	r.do(Nominated{"t9", NewNominee{ID: "n8", Unit: "u1"}}, Nominated{"t9", NewNominee{ID: "n9", Unit: "u5"}})
	r.do(NominationsClosed{"t9"}, RoundOpened{ID: "r9", Election: "t9"})
	return r
}

func recusalRule(method Method, base tally.Base) Rule {
	r := Rule{Method: method, Rule: tally.Default(base), Recuse: true}
	r.Quota = 1
	return r
}

// TestRollCall_AnswersAndAbstentions checks that answers can change until the
// result is declared, and that a missing answer is an abstention.
func TestRollCall_AnswersAndAbstentions(t *testing.T) {
	r := newOpenAwardVote(t, recusalRule(RollCallVote, tally.Members))
	vote := func(unit ID, text string) VoteCast { return VoteCast{"r9", unit, parseMarks(t, text)} }
	r.wantRefusal(RoundDeclared{Round: "r9", Calculator: tally.Version}, ErrNoCount)
	r.wantRefusal(vote("u9", "1."), ErrUnknown)
	r.wantRefusal(vote("u5", "1."), ErrUnitAway)
	r.wantRefusal(vote("u2", "1"), ErrRange)
	r.wantRefusal(vote("u2", "*."), ErrRange)
	r.wantRefusal(vote("u1", "10"), ErrRecused)
	r.do(vote("u1", ".0"), vote("u2", "10"), vote("u3", "11"))
	r.wantRefusal(vote("u3", "11"), ErrNoChange)
	r.do(vote("u3", "10"), vote("u3", "1."))
	round := r.m.Round("r9")
	if v := round.Vote("u3"); v.Changes != 2 || !slices.Equal(v.Marks, parseMarks(t, "1.")) || round.Vote("u4") != nil {
		t.Errorf("%+v", v)
	}
	v := r.declare("r9")
	want := []tally.NameResult{
		{Name: "Văn phòng Bộ", Agree: 2, None: 1, Recused: 1, Base: 4, Needed: 3, Percent: "50"},
		// The absent nominee is excluded from the base too.
		{Name: "Cục Công nghệ thông tin", Disagree: 2, None: 2, Away: 1, Base: 4, Needed: 3, Percent: "0"},
	}
	if !slices.Equal(v.Names, want) || v.Status != tally.Short || v.Returned != 4 {
		t.Errorf("%+v", v)
	}
	r.wantRefusal(vote("u4", "1."), ErrRoundClosed)
	r.checkConsistent()
}

// TestRecusal_ReducesBase checks that the same votes elect the recused
// candidate, but fall short without recusal.
func TestRecusal_ReducesBase(t *testing.T) {
	for _, recuse := range []bool{true, false} {
		rule := recusalRule(ShowOfHands, tally.Present)
		rule.Recuse, rule.Threshold, rule.Strict = recuse, tally.Fraction{Num: 1, Den: 1}, false
		r := newOpenAwardVote(t, rule)
		votes := func(n int) tally.Totals {
			return tally.Totals{
				Returned: 4, Valid: 4, Names: []tally.Votes{{Agree: 3, None: 1 - n, Recused: n}, {Disagree: 4}},
			}
		}
		right := 0
		if recuse {
			right = 1
		}
		r.wantRefusal(TotalsEntered{"r9", votes(1 - right)}, ErrRecused)
		r.do(TotalsEntered{"r9", votes(right)})
		n := r.declare("r9").Names[0]
		if n.Base != 4-right || n.Needed != 4-right || n.Elected != recuse {
			t.Errorf("recuse %t: %+v", recuse, n)
		}
	}
}

// TestRecusal_OnlyInOpenVotes matters because neither a ballot paper nor a
// written vote can be traced to a member.
func TestRecusal_OnlyInOpenVotes(t *testing.T) {
	r := newHarnessAt(t, "item")
	for _, method := range []Method{SecretPapers, SecretTotals, Consensus} {
		r.wantRefusal(ElectionAdded{NewElection{ID: "t9", Name: "Bằng khen", Rule: recusalRule(method, tally.Members)}},
			tally.ErrSecretRecusal)
	}
	r.do(ElectionAdded{NewElection{ID: "t9", Name: "Bằng khen", Rule: recusalRule(ShowOfHands, tally.Voters)}})
	r.do(Nominated{"t9", NewNominee{ID: "n9", Unit: "u1"}}, NominationsClosed{"t9"})
	r.wantRefusal(RoundOpened{ID: "r9", Election: "t9", Written: 1}, ErrWrongMethod)

	free := newRule(SecretTotals, 1)
	r.do(ElectionAdded{NewElection{ID: "t8", Name: "Cờ", Rule: free}},
		Nominated{"t8", NewNominee{ID: "n8", Unit: "u1"}},
		NominationsClosed{"t8"})
	r.do(RoundOpened{ID: "r8", Election: "t8"}, PapersIssued{Round: "r8", Issued: 4})
	r.wantRefusal(TotalsEntered{
		"r8", tally.Totals{Returned: 4, Valid: 4, Names: []tally.Votes{{Agree: 3, Recused: 1}}},
	},
		tally.ErrSecretRecusal)
}

func TestWrittenVotes_OnlyWithPapersOrHands(t *testing.T) {
	r := newHarnessAt(t, "item")
	for _, method := range Methods() {
		motion := Rule{Method: method, Rule: tally.Default(tally.Voters)}
		b := RoundOpened{ID: "r9", Question: "Thông qua?", Rule: &motion, Written: 1}
		if method == RollCallVote || method == Consensus {
			r.wantRefusal(b, ErrWrongMethod)
			continue
		}
		if err := r.m.Check(b, r.now); err != nil {
			t.Errorf("%s: %v", method, err)
		}
	}
	motion := Rule{Method: ShowOfHands, Rule: tally.Default(tally.Voters)}
	r.do(RoundOpened{ID: "r9", Question: "Thông qua?", Rule: &motion, Written: 1})
	r.do(TotalsEntered{"r9", tally.Totals{Returned: 5, Valid: 5, Names: []tally.Votes{{Agree: 3, Disagree: 2}}}})
	if v := r.declare("r9"); v.Names[0].Base != 5 || !v.Names[0].Passes {
		t.Errorf("%+v", v)
	}
}

// TestConsensus_HasNoCounts checks that either all candidates are elected or
// none.
func TestConsensus_HasNoCounts(t *testing.T) {
	consensus := newRule(Consensus, 2)
	r := newOpenAwardVote(t, consensus)
	r.wantRefusal(RoundDeclared{Round: "r9", Calculator: tally.Version}, ErrNoCount)
	r.do(ConsensusAsked{"r9", true})
	r.wantRefusal(ConsensusAsked{"r9", true}, ErrNoChange)
	r.do(ConsensusAsked{"r9", false})
	names := func(yes bool) []tally.NameResult {
		return []tally.NameResult{
			{Name: "Văn phòng Bộ", Passes: yes, Elected: yes},
			{Name: "Cục Công nghệ thông tin", Passes: yes, Elected: yes},
		}
	}
	v := r.declare("r9")
	noneElected := v.Status == tally.Short && v.Open == 2 && len(v.Elected) == 0
	if !noneElected || !slices.Equal(v.Names, names(false)) || v.Returned != 0 || v.Issued != nil {
		t.Errorf("%+v", v)
	}
	r.do(RoundOpened{ID: "r8", Election: "t9"}, ConsensusAsked{"r8", true})
	v = r.declare("r8")
	allElected := v.Status == tally.Decided && v.Open == 0 && len(v.Elected) == 2
	if !allElected || !slices.Equal(v.Names, names(true)) || v.Valid != 0 || !v.Balanced {
		t.Errorf("%+v", v)
	}
	r.wantRefusal(RoundOpened{ID: "r7", Election: "t9"}, ErrNoSeats)
	r.checkConsistent()
}

func TestConsensus_RejectsMoreCandidatesThanSeats(t *testing.T) {
	r := newHarnessAt(t, "item")
	r.do(ElectionAdded{NewElection{ID: "t9", Name: "Bằng khen", Rule: newRule(Consensus, 1)}})
	r.do(Nominated{"t9", NewNominee{ID: "n8", Unit: "u1"}}, Nominated{"t9", NewNominee{ID: "n9", Unit: "u5"}},
		NominationsClosed{"t9"})
	r.wantRefusal(RoundOpened{ID: "r9", Election: "t9"}, ErrConsensusMany)
	r.do(NominationsReopened{Election: "t9"}, NomineeRuled{"t9", "n9", Withdrawn, ""}, NominationsClosed{"t9"},
		RoundOpened{ID: "r9", Election: "t9"})
}

func TestConsensus_OnMotion(t *testing.T) {
	for _, yes := range []bool{true, false} {
		r := newHarnessAt(t, "asked")
		r.do(ConsensusAsked{"r1", yes})
		if v := r.declare("r1"); v.Names[0].Passes != yes || v.Open != 0 || v.Status != tally.Decided {
			t.Errorf("%+v", v)
		}
	}
}

func TestVoteCast_FurtherAnswerIsNoChange(t *testing.T) {
	r := newOpenAwardVote(t, recusalRule(RollCallVote, tally.Members))
	r.do(VoteCast{"r9", "u3", parseMarks(t, "1.")}, VoteCast{"r9", "u3", parseMarks(t, "10")})
	if v := r.m.Round("r9").Vote("u3"); v.Changes != 0 {
		t.Errorf("%d changes, although no answer was changed", v.Changes)
	}
}
