package meeting

import (
	"fmt"
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting/tally"
)

// drawPile draws from least to 6 ballot papers for the vote in the state
// "issued", including over-marked, blank and spoiled ones.
func drawPile(t *rapid.T, least int) []Paper {
	mark := rapid.SampledFrom([]tally.Mark{
		tally.None, tally.None, tally.Agree, tally.Agree, tally.Disagree, tally.BothBoxes,
	})
	return rapid.SliceOfN(rapid.Custom(func(t *rapid.T) Paper {
		return Paper{
			Marks:   rapid.SliceOfN(mark, 4, 4).Draw(t, "marks"),
			Spoiled: rapid.SampledFrom([]string{"", "", "", "rách"}).Draw(t, "spoiled"),
		}
	}), least, 6).Draw(t, "pile")
}

func (r *harness) enterPile(pile []Paper) {
	r.t.Helper()
	for _, p := range pile {
		r.do(PaperSealed{Round: "r1", Marks: p.Marks, Spoiled: p.Spoiled})
	}
}

// verdictOf enters the ballot papers of pile and returns their result.
func verdictOf(r *harness, pile []Paper) (tally.Verdict, error) {
	r.enterPile(pile)
	return r.m.Round("r1").Count()
}

func TestCount_IgnoresOrderOfPapers(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		pile := drawPile(t, 0)
		want, err := verdictOf(newHarnessAt(t, "issued"), pile)
		got, err2 := verdictOf(newHarnessAt(t, "issued"), rapid.Permutation(pile).Draw(t, "order"))
		if err != nil || err2 != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("%+v, %v\nwant %+v, %v", got, err, want, err2)
		}
	})
}

// TestCount_UnaffectedByUndoAndCorrections checks that ballot papers count as
// if each had been entered correctly once.
func TestCount_UnaffectedByUndoAndCorrections(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		pile, wrong := drawPile(t, 1), drawPile(t, 6)
		r := newHarnessAt(t, "issued")
		for i, p := range pile {
			right := PaperSealed{Round: "r1", Marks: p.Marks, Spoiled: p.Spoiled}
			switch rapid.IntRange(0, 4).Draw(t, "how") {
			case 0: // entered wrongly, undone, and entered correctly
				r.do(PaperSealed{Round: "r1", Marks: wrong[i].Marks, Spoiled: wrong[i].Spoiled})
				r.undo()
				r.do(right)
			case 1: // entered correctly, undone and redone
				r.do(right)
				r.undo()
				r.redo()
			case 2: // entered wrongly, then corrected
				r.do(PaperSealed{Round: "r1", Marks: wrong[i].Marks, Spoiled: wrong[i].Spoiled})
				corrected := PaperCorrected{
					Round: "r1", Paper: i + 1, Marks: p.Marks, Spoiled: p.Spoiled, Reason: "đọc nhầm",
				}
				if r.m.Check(corrected, r.now) == nil {
					r.do(corrected)
				}
			default:
				r.do(right)
			}
		}
		if rapid.Bool().Draw(t, "all over") {
			for range pile {
				r.undo()
			}
			for range pile {
				r.redo()
			}
		}
		got, err := r.m.Round("r1").Count()
		want, err2 := verdictOf(newHarnessAt(t, "issued"), pile)
		if err != nil || err2 != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("%+v, %v\nwant %+v, %v", got, err, want, err2)
		}
		r.checkConsistent()
	})
}

// TestRollCall_MatchesShowOfHands calls members in any order, and lets them
// change their answers.
func TestRollCall_MatchesShowOfHands(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		recuse := rapid.Bool().Draw(t, "recuse")
		open := func(method Method) *harness {
			r := newHarnessAt(t, "item")
			flag := r.m.Election("flag").NewElection
			flag.Rule = newRule(method, 2)
			flag.Rule.Recuse = recuse
			r.do(ElectionChanged{flag}, NominationsClosed{"flag"}, RoundOpened{ID: "r1", Election: "flag"})
			return r
		}
		call, raise := open(RollCallVote), open(ShowOfHands)
		round := call.m.Round("r1")
		mark := rapid.SampledFrom([]tally.Mark{tally.None, tally.Agree, tally.Disagree})
		for range rapid.IntRange(1, 8).Draw(t, "answers") {
			b := VoteCast{"r1", rapid.SampledFrom(round.Electorate).Draw(t, "unit"), make(tally.Marks, 4)}
			for i, c := range round.Candidates {
				if !round.Recused(b.Unit, c) {
					b.Marks[i] = mark.Draw(t, fmt.Sprint("of ", i))
				}
			}
			if call.m.Check(b, call.now) == nil {
				call.do(b)
			}
			round = call.m.Round("r1")
		}
		totals := tally.Totals{Returned: 4, Valid: 4, Names: make([]tally.Votes, 4)}
		for i := range totals.Names {
			n := &totals.Names[i]
			for _, u := range round.Electorate {
				vote := round.Vote(u)
				switch {
				case round.Recused(u, round.Candidates[i]):
					n.Recused++
				case vote == nil || vote.Marks[i] == tally.None:
					n.None++
				case vote.Marks[i] == tally.Agree:
					n.Agree++
				default:
					n.Disagree++
				}
			}
		}
		raise.do(TotalsEntered{"r1", totals})
		if got, want := call.declare("r1"), raise.declare("r1"); !reflect.DeepEqual(got, want) {
			t.Fatalf("%+v\nwant %+v", got, want)
		}
	})
}

// withStrike returns r changed so that voters strike names out.
func withStrike(r Rule) Rule {
	r.Strike = true
	return r
}

// recordStrikingOut fills two seats from three candidates by striking out
// names. One ballot paper leaves too many names, and one leaves none.
func recordStrikingOut(r *harness) {
	rule := withStrike(secretBallotRule(1, 3, true, tally.Returned))
	rule.Quota, rule.Marks = 2, 2
	s := defaultSetup()
	s.Elections = []NewElection{{ID: "office", Name: "Ban Chấp hành", Rule: rule, Office: DeputyOffice}}
	r.do(Created{s}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
	r.do(ElectionAdded{NewElection{ID: "more", Name: "Đại biểu", Rule: rule}},
		ElectionChanged{NewElection{ID: "more", Name: "Đại biểu cấp trên", Rule: rule}})
	for i, u := range []ID{"u1", "u2", "u3"} {
		r.do(Nominated{"office", NewNominee{ID: ID(fmt.Sprint("k", i+1)), Unit: u}})
	}
	r.do(NominationsClosed{"office"})
	r.holdRound("e1", "110 100 111 000")
}

func TestCount_NamesStruckOut(t *testing.T) {
	r := newHarness(t)
	recordStrikingOut(r)
	r.wantWinners(r.m.Election("office"), "k1")
	round := r.m.Round("e1")
	reasons := round.Verdict.InvalidReasons
	if len(reasons) != 2 || reasons[tally.ReasonOverLeft] != 1 || reasons[tally.ReasonAllStruck] != 1 {
		t.Errorf("the reasons for invalid papers are %v", reasons)
	}
	if why := round.Invalid(Paper{Marks: tally.Marks{tally.Disagree}}); why != "" {
		t.Errorf("a vote against the only name is invalid: %s", why)
	}
	if whole := round.Whole(Paper{Marks: tally.Marks{tally.None, tally.Disagree}}); whole.Marks[0] != tally.Agree {
		t.Errorf("the name that is left has %v", whole.Marks[0])
	}
	more := r.m.Election("more").NewElection
	if r.m.MayShare(r.m.Election("more")) {
		t.Error("an election by striking out may share a ballot paper that has boxes")
	}
	r.wantRefusal(RoundOpened{ID: "r9", Question: "Họp hằng quý", Rule: new(withStrike(MotionRule()))}, ErrBallot)
	more.Rule.Nobody = NoneOfThese
	r.wantRefusal(ElectionChanged{more}, ErrNobodyStruck)
	more.Rule.Method = ShowOfHands
	r.do(ElectionChanged{more})
}

// TestUnopposedDeclared_ClearsStrike matters because no version of that event
// can store how ballot papers are marked.
func TestUnopposedDeclared_ClearsStrike(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	r.do(ElectionAdded{
		NewElection{ID: "office", Name: "Chủ tịch", Rule: withStrike(newRule(SecretPapers, 1)), Office: HeadOffice},
	},
		Nominated{"office", NewNominee{ID: "k1", Unit: "u1"}}, NominationsClosed{"office"},
		UnopposedDeclared{ID: "e1", Election: "office"})
	if r.m.Round("e1").Rule.Strike || !r.m.Election("office").Rule.Strike {
		t.Errorf("the round is held by %+v", r.m.Round("e1").Rule)
	}
}

func TestAllowsNonVoters_OnlyForHandsOfKnownVotersOnMotion(t *testing.T) {
	for name, c := range map[string]struct {
		round Round
		want  bool
	}{
		"a motion":           {Round{Method: ShowOfHands}, true},
		"an election":        {Round{Method: ShowOfHands, Election: "flag"}, false},
		"a secret vote":      {Round{Method: SecretTotals}, false},
		"a weighted vote":    {Round{Method: ShowOfHands, Rule: tally.Rule{Weighted: true}}, false},
		"unknown attendance": {Round{Method: ShowOfHands, Unknown: UnknownFigures{Present: true}}, false},
	} {
		if got := c.round.AllowsNonVoters(); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWins_MarksOnlyWinnerOfTieAsSettled(t *testing.T) {
	m := newHarnessAt(t, "settled").m
	if wins := m.Wins(m.Election("flag")); len(wins) != 2 || wins[0].Settled || !wins[1].Settled {
		t.Errorf("the wins are %+v", wins)
	}
}
