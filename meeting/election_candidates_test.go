package meeting

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
)

// declareFirstFlag holds a vote on n1 to n4 that n3, n2 and n1 win, in that order. The award
// "state" draws on it.
func (r *harness) declareFirstFlag() {
	s := defaultSetup()
	s.Elections[0].Rule = newRule(SecretPapers, 3)
	r.do(Created{s}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4", "u5"}, Present})
	for _, n := range []string{"1", "2", "3", "4"} {
		r.do(Nominated{"flag", NewNominee{ID: ID("n" + n), Unit: ID("u" + n)}})
	}
	r.do(NominationsClosed{"flag"}, RoundOpened{ID: "r1", Election: "flag"}, PapersIssued{Round: "r1", Issued: 5})
	r.enterPapers("r1", "1110 1110 1110 0110 0010")
	r.declare("r1")
}

// store applies b as an earlier release recorded it, without deriving or checking anything.
func (r *harness) store(b Body) {
	r.t.Helper()
	e := r.forge(b, r.now)
	if err := r.m.Apply(e); err != nil {
		r.t.Fatalf("a stored %s does not open: %v", b.Kind(), err)
	}
	r.events = append(r.events, e)
}

func (r *harness) wantCandidates(candidates []Candidate, want ...ID) {
	r.t.Helper()
	if !slices.EqualFunc(candidates, want, func(c Candidate, id ID) bool { return c.ID == id }) {
		r.t.Fatalf("the candidates are %v, want %v", candidates, want)
	}
}

func TestDrawnList_KeepsOrderOfSource(t *testing.T) {
	r := newHarness(t)
	r.declareFirstFlag()
	r.wantCandidates(r.m.Candidates(r.m.Election("state")), "n1", "n2", "n3")

	r.do(NominationsClosed{"state"}, NomineesOrdered{"flag", []ID{"n2", "n4", "n1", "n3"}},
		RoundOpened{ID: "r2", Election: "state"})
	r.wantCandidates(r.m.Round("r2").Candidates, "n2", "n1", "n3")

	r.do(NomineesOrdered{"flag", []ID{"n1", "n2", "n3", "n4"}})
	r.wantCandidates(r.m.Candidates(r.m.Election("state")), "n2", "n1", "n3")
	r.checkConsistent()
}

func TestDrawnList_OwnOrderWins(t *testing.T) {
	r := newHarness(t)
	r.declareFirstFlag()
	r.do(NomineesOrdered{"state", []ID{"n2", "n3", "n1"}}, NomineesOrdered{"flag", []ID{"n3", "n1", "n2", "n4"}},
		NominationsClosed{"state"}, RoundOpened{ID: "r2", Election: "state"})
	r.wantCandidates(r.m.Round("r2").Candidates, "n2", "n3", "n1")
}

func TestDrawnList_StoredRoundStaysByVotes(t *testing.T) {
	rule := newRule(SecretPapers, 1)
	for kind, opening := range map[string]func(byVotes []Candidate) Body{
		"round-opened/1": func([]Candidate) Body { return RoundOpenedFirst{ID: "r2", Election: "state"} },
		"round-opened/2": func([]Candidate) Body { return RoundOpenedSecond{ID: "r2", Election: "state"} },
		"round-opened/3": func([]Candidate) Body { return RoundOpened{ID: "r2", Election: "state"} },
		"round-opened/5": func(byVotes []Candidate) Body {
			return RoundOpened{ID: "r2", Election: "state", Rule: &rule, Candidates: byVotes}
		},
	} {
		t.Run(kind, func(t *testing.T) {
			r := newHarness(t)
			r.declareFirstFlag()
			r.do(NominationsClosed{"state"})
			r.store(opening(r.m.Winners(r.m.Election("flag"))))
			if got := r.m.Head().Kind; got != kind {
				t.Fatalf("the round is stored as %s", got)
			}
			r.wantCandidates(r.m.Round("r2").Candidates, "n3", "n2", "n1")
			r.wantCandidates(r.m.Candidates(r.m.Election("state")), "n3", "n2", "n1")

			r.do(PapersIssued{Round: "r2", Issued: 5})
			r.enterPapers("r2", "100 100 100 010 001")
			r.declare("r2")
			r.wantWinners(r.m.Election("state"), "n3")
			if doubts := r.m.Doubts(); doubts != nil {
				t.Errorf("the doubts are %v", doubts)
			}
			r.checkConsistent()
		})
	}
}

func TestDrawnList_StoredEventsRaiseNoDoubt(t *testing.T) {
	for name, stored := range map[string]func(byVotes []Candidate) Body{
		"a result without figures": func(byVotes []Candidate) Body {
			return ResultStated{ID: "r2", Election: "state", Winners: []ID{"n2"}, Seats: 1, Candidates: byVotes}
		},
		"the order of the source": func([]Candidate) Body { return NomineesOrdered{"state", []ID{"n1", "n2", "n3"}} },
	} {
		r := newHarness(t)
		r.declareFirstFlag()
		r.do(NominationsClosed{"state"})
		r.store(stored(r.m.Winners(r.m.Election("flag"))))
		if doubts := r.m.Doubts(); doubts != nil {
			t.Errorf("%s: the doubts are %v", name, doubts)
		}
	}
}

func TestNomineesGrouped_KeepsGroupsTogether(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	for _, id := range []ID{"a", "b", "c", "d"} {
		r.do(Nominated{"flag", NewNominee{ID: id, Name: string(id)}})
	}
	for _, step := range []struct {
		group    string
		nominees []ID
		want     string
	}{
		{"X", []ID{"d", "b"}, "bX dX a c"},
		{"Y", []ID{"c"}, "bX dX cY a"},
		{"Y", []ID{"a", "d"}, "bX dY aY c"},
		{"x", nil, "dY aY b c"},
	} {
		r.do(NomineesGrouped{"flag", NomineeGroup{Name: step.group}, step.nominees})
		var got []string
		for _, n := range r.m.Election("flag").Nominees {
			got = append(got, fmt.Sprint(n.Name, n.Group.Name))
		}
		if strings.Join(got, " ") != step.want {
			t.Errorf("after setting %s to %v: %v, want %s", step.group, step.nominees, got, step.want)
		}
	}
	for want, b := range map[error]NomineesGrouped{
		ErrNoChange: {"flag", NomineeGroup{Name: "Z"}, nil},
		ErrEmpty:    {"flag", NomineeGroup{Name: " "}, []ID{"a"}},
		ErrUnknown:  {"flag", NomineeGroup{Name: "Z"}, []ID{"e"}},
	} {
		if err := b.check(r.m, r.m.Info.Start); !errors.Is(err, want) {
			t.Errorf("%+v: error %v, want %v", b, err, want)
		}
	}
}
