package meeting

import (
	"errors"
	"testing"

	"thuky/meeting/tally"
)

// TestRoundOpenedFirst_KeepsAbsentNomineeInBase checks that old results replay
// as they were declared. In version 1, an absent nominee stayed in their own
// base even under a recusal rule.
func TestRoundOpenedFirst_KeepsAbsentNomineeInBase(t *testing.T) {
	for _, c := range []struct {
		open func(Rule) Body
		base int
	}{
		{func(Rule) Body { return RoundOpenedFirst{ID: "r9", Election: "team"} }, 5},
		{func(Rule) Body { return RoundOpened{ID: "r9", Election: "team"} }, 4},
	} {
		r := newHarnessAt(t, "closed")
		rule := r.m.Elections[0].Rule
		rule.Method, rule.Base, rule.Recuse, rule.Marks = RollCallVote, tally.Members, true, 0
		r.do(ElectionAdded{NewElection{ID: "team", Name: "Tập thể", Rule: rule}},
			Nominated{"team", NewNominee{ID: "n9", Unit: "u5"}}, NominationsClosed{"team"})
		r.do(c.open(rule))
		for _, u := range []ID{"u1", "u2", "u3", "u4"} {
			r.do(AnswerGiven{"r9", u, "n9", 1})
		}
		v := r.declare("r9")
		if v.Names[0].Base != c.base || v.Names[0].Away != 5-c.base {
			t.Errorf("%+v, want a base of %d", v.Names[0], c.base)
		}
		r.checkConsistent()
	}
}

// wantRefusedOnlyIfNew checks that b cannot be recorded now, but that a record
// which already has it opens, with a doubt.
func (r *harness) wantRefusedOnlyIfNew(b Body, want error) {
	r.t.Helper()
	if err := r.m.Check(b, r.now); !errors.Is(err, want) {
		r.t.Fatalf("Check %s: %v, want %v", b.Kind(), err, want)
	}
	m := r.cloneMeeting()
	if err := m.Apply(r.forge(b, r.now)); err != nil {
		r.t.Fatalf("a stored %s does not open: %v", b.Kind(), err)
	}
	if doubts := m.Doubts(); len(doubts) != 1 || !errors.Is(doubts[0].Why, want) {
		r.t.Fatalf("the doubts about %s are %v, want %v", b.Kind(), doubts, want)
	}
}

func TestApply_AcceptsStoredGradedSource(t *testing.T) {
	r, s := newHarness(t), defaultSetup()
	drawn := s.Elections[0]
	drawn.ID, drawn.Name, drawn.From = "next", "Giấy khen", "k"
	s.Elections = append(s.Elections, gradingOf("k", 0), drawn)
	r.wantRefusedOnlyIfNew(Created{s}, ErrGradedSource)

	r.do(Created{defaultSetup()})
	r.wantRefusedOnlyIfNew(ElectionChanged{gradingOf("flag", 0)}, ErrGradedSource)
	r.do(ElectionAdded{gradingOf("k", 0)})
	r.wantRefusedOnlyIfNew(ElectionAdded{drawn}, ErrGradedSource)
}

func TestApply_AcceptsStoredRemovalOfConfidentialItem(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	r.addItemWithSubItem()
	r.do(ConfidentialitySet{Item: "secret", Confidential: true})
	r.wantRefusedOnlyIfNew(ItemRemoved{"secret"}, ErrConfidential)
	r.wantRefusedOnlyIfNew(AgendaPlanned{defaultSetup().Items}, ErrConfidential)
}
