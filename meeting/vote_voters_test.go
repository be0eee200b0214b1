package meeting

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting/tally"
)

// openMotion returns the payload that opens a vote on a motion, to be carried
// by more than half of those present.
func openMotion(id ID, method Method) RoundOpened {
	return RoundOpened{
		ID: id, Question: "Thông qua " + string(id), Rule: &Rule{Method: method, Rule: tally.Default(tally.Present)},
	}
}

// expectedVoters computes the voters on one candidate of r independently, from
// the steps in force. They are the members present at the relevant point in the
// record. In a roll call they are those present both at the opening and now,
// plus those who answered on that candidate.
func expectedVoters(m *Meeting, r *Round, candidate ID) []ID {
	here, asked, votes, answered := map[ID]bool{}, map[ID]bool{}, map[ID]bool{}, map[ID]bool{}
	certain, over := false, false
	freeze := func() { votes, certain = maps.Clone(here), true }
	for _, s := range m.InForce() {
		switch b := s.Body.(type) {
		case UnitsMarked:
			for _, u := range b.Units {
				here[u] = b.Status == Present
				if r.Method.Secret() && !over && b.Status != Present && b.Status != Left { // it was never present
					delete(votes, u)
				}
			}
		case RoundOpened:
			if b.ID == r.ID {
				asked = maps.Clone(here)
			}
		case TotalsEntered:
			if b.Round == r.ID && !r.Method.Secret() {
				freeze()
			}
		case ConsensusAsked:
			if b.Round == r.ID {
				freeze()
			}
		case PapersIssued:
			if b.Round == r.ID && !certain {
				freeze()
			}
		case PaperHanded:
			if b.Round == r.ID {
				votes[b.Unit] = true
			}
		case AnswerGiven:
			if b.Round == r.ID && b.Candidate == candidate {
				answered[b.Unit] = true
			}
		case RoundDeclared:
			over = over || b.Round == r.ID
			if over && !certain {
				freeze()
			}
		case RoundVoided:
			over = over || b.Round == r.ID
			if over && !certain {
				freeze()
			}
		}
	}
	if !certain {
		freeze()
	}
	var out []ID
	for _, u := range m.Units {
		eligible := votes[u.ID] && (r.Method != RollCallVote || asked[u.ID])
		if eligible || answered[u.ID] {
			out = append(out, u.ID)
		}
	}
	return out
}

// TestUpdateVoters_MatchesAttendance uses random arrivals, departures, undos,
// redos and corrected times.
func TestUpdateVoters_MatchesAttendance(t *testing.T) {
	kinds := []string{
		"units-marked/1", "units-marked/1", "units-marked/1", "units-marked/1", "totals-entered/1", "totals-entered/1",
		"consensus-asked/1", "answer-given/1", "answer-given/1",
		"answer-given/1", "papers-issued/1", "paper-handed/1", "paper-sealed/1", "round-declared/1", "round-voided/1",
		"undone/1", "undone/1", "redone/1", "retimed/1",
	}
	rapid.Check(t, func(t *rapid.T) {
		d := newGeneratorAt(t, []string{"item"})
		d.r.do(ElectionAdded{NewElection{ID: "t9", Name: "Bằng khen", Rule: newRule(RollCallVote, 1)}})
		d.r.do(Nominated{"t9", NewNominee{ID: "n8", Unit: "u1"}}, Nominated{"t9", NewNominee{ID: "n9", Unit: "u5"}},
			NominationsClosed{"t9"})
		d.r.do(openMotion("hands", ShowOfHands), openMotion("all", Consensus), openMotion("papers", SecretPapers),
			openMotion("totals", SecretTotals), RoundOpened{ID: "called", Election: "t9"})
		for range 50 {
			_, _ = d.tryRandomEvent(kinds)
			for _, r := range d.r.m.Rounds {
				d.checkVoters(r)
			}
		}
		d.r.checkConsistent()
	})
}

// checkVoters checks the voters and the base of each candidate of r against
// expectedVoters.
func (d generator) checkVoters(r *Round) {
	v := r.Verdict
	if r.State == Open && r.Counted() {
		v, _ = r.Count()
	}
	for i, c := range r.Candidates {
		want := expectedVoters(d.r.m, r, c.ID)
		got := r.Electorate
		if r.Method == RollCallVote {
			got = r.Called(i)
		}
		if !slices.Equal(got, want) {
			d.t.Fatalf("%s on %s: the voters are %v, want %v", r.ID, c.ID, got, want)
		}
		if r.Consensus == nil && i < len(v.Names) && v.Names[i].Base != len(want) {
			d.t.Fatalf("%s on %s: the base is %d, but the voters are %v", r.ID, c.ID, v.Names[i].Base, want)
		}
	}
}

// TestShowOfHands_UsesThosePresentAtCount also checks that a second count uses
// those present then.
func TestShowOfHands_UsesThosePresentAtCount(t *testing.T) {
	r := newHarnessAt(t, "item")
	r.do(UnitsMarked{[]ID{"u5"}, Present}, openMotion("r1", ShowOfHands), UnitsMarked{[]ID{"u5"}, Left})
	r.do(TotalsEntered{"r1", handTotals(2, 2)})
	base := func(want int, passes bool) {
		t.Helper()
		v, err := r.m.Round("r1").Count()
		if err != nil || v.Names[0].Base != want || v.Names[0].Passes != passes || !v.Balanced {
			t.Errorf("%+v, %v: want a base of %d", v, err, want)
		}
	}
	base(4, false)
	r.do(UnitsMarked{[]ID{"u4"}, Left})
	base(4, false)
	r.do(TotalsEntered{"r1", tally.Totals{Returned: 3, Valid: 3, Names: []tally.Votes{{Agree: 2, Disagree: 1}}}})
	base(3, true)
	r.undo()
	base(4, false)
	r.redo()
	r.do(UnitsMarked{[]ID{"u4", "u5"}, Present})
	if v := r.declare("r1"); v.Names[0].Base != 3 || r.m.Round("r1").Present != 3 {
		t.Errorf("%+v", v)
	}
	r.checkConsistent()
}

// TestSecretVote_DropsMemberMarkedByMistake checks that a member corrected to
// absent leaves the base, while one who left stays in it.
func TestSecretVote_DropsMemberMarkedByMistake(t *testing.T) {
	r := newHarnessAt(t, "item")
	r.do(UnitsMarked{[]ID{"u5"}, Present}, openMotion("r1", SecretPapers), PapersIssued{Round: "r1", Issued: 4})
	r.do(UnitsMarked{[]ID{"u5"}, Absent}, UnitsMarked{[]ID{"u4"}, Left})
	if round := r.m.Round("r1"); round.Present != 4 || fmt.Sprint(round.Left) != "[u4]" {
		t.Errorf("%d vote, %v have left", round.Present, round.Left)
	}
	r.checkConsistent()
}

func TestRoundOpenedSecond_FixesVotersAtOpening(t *testing.T) {
	r := newHarnessAt(t, "item")
	r.do(UnitsMarked{[]ID{"u5"}, Present}, RoundOpenedSecond(openMotion("r1", ShowOfHands)),
		UnitsMarked{[]ID{"u5"}, Left})
	r.do(TotalsEntered{"r1", tally.Totals{Returned: 5, Valid: 5, Names: []tally.Votes{{Agree: 3, Disagree: 2}}}})
	if v := r.declare("r1"); v.Names[0].Base != 5 || !v.Names[0].Passes || len(r.m.Round("r1").Left) != 0 {
		t.Errorf("%+v", v)
	}
	r.do(NominationsClosed{"flag"}, RoundOpenedSecond{ID: "r2", Election: "flag"}, PapersIssued{Round: "r2", Issued: 4})
	r.do(UnitsMarked{[]ID{"u5"}, Present})
	r.wantRefusal(PaperHanded{"r2", "u5"}, ErrWrongMethod)
	r.enterPapers("r2", "11.. 11.. 11.. 11.. 1...")
	b, _ := r.m.Declare(r.m.Round("r2"), "Ghi thiếu số phát ra")
	r.do(b) // in this version, the chair may accept more papers than were issued
	r.checkConsistent()
}

// TestRollCall_LatecomerCountsFromFirstAnswer checks that until then the member
// is in no base and has not abstained.
func TestRollCall_LatecomerCountsFromFirstAnswer(t *testing.T) {
	r := newOpenAwardVote(t, newRule(RollCallVote, 1)) // the candidates are n8 and n9; u1 to u4 are present
	r.do(AnswerGiven{"r9", "u1", "n8", tally.Agree}, UnitsMarked{[]ID{"u5"}, Present})
	bases := func(first, second, voters int) {
		t.Helper()
		round := r.m.Round("r9")
		v, err := round.Count()
		if err != nil || v.Names[0].Base != first || v.Names[1].Base != second || round.Present != voters {
			t.Errorf("%+v, %v of %d", v.Names, err, round.Present)
		}
	}
	bases(4, 4, 4)
	r.do(AnswerGiven{"r9", "u5", "n9", tally.None})
	bases(4, 5, 5)
	r.undo()
	bases(4, 4, 4)
	r.redo()
	r.do(UnitsMarked{[]ID{"u5"}, Left})
	r.wantRefusal(AnswerGiven{"r9", "u5", "n8", tally.Agree}, ErrUnitAway)
	bases(4, 5, 5)
	r.declare("r9")
	r.checkConsistent()
}

// TestRollCall_ArrivalsAndDepartures checks that a member who leaves before
// being called is absent, one who answered and left still counts, and a
// latecomer is called too.
func TestRollCall_ArrivalsAndDepartures(t *testing.T) {
	onEachName := newRule(RollCallVote, 1)
	onEachName.Marks = 0
	r := newOpenAwardVote(t, onEachName) // the candidates are n8 and n9; u1 to u4 are present
	answer := func(u, on ID, mark tally.Mark) AnswerGiven { return AnswerGiven{"r9", u, on, mark} }
	r.do(answer("u1", "n8", tally.Agree), answer("u2", "n8", tally.Agree), answer("u3", "n8", tally.Disagree))
	r.do(UnitsMarked{[]ID{"u3", "u4"}, Left}, UnitsMarked{[]ID{"u5"}, Present})
	r.wantRefusal(answer("u4", "n8", tally.Agree), ErrUnitAway)
	r.wantRefusal(answer("u3", "n9", tally.Agree), ErrUnitAway) // u3 left between the two candidates
	r.wantRefusal(VoteCast{"r9", "u3", parseMarks(t, "11")}, ErrUnitAway)
	r.do(answer("u5", "n8", tally.Agree), answer("u3", "n8", tally.None)) // u3 may still correct an earlier answer
	r.do(answer("u1", "n9", tally.Agree), answer("u2", "n9", tally.Agree), answer("u5", "n9", tally.Disagree))
	if n := r.m.Round("r9").Unanswered(); n != 0 {
		t.Errorf("%d answers are missing", n)
	}
	v := r.declare("r9")
	want := []tally.NameResult{
		{Name: "Văn phòng Bộ", Agree: 3, None: 1, Base: 4, Needed: 2, Percent: "75", Passes: true, Elected: true},
		{Name: "Cục Công nghệ thông tin", Agree: 2, Disagree: 1, Base: 3, Needed: 2, Percent: "66,67", Passes: true},
	}
	if !slices.Equal(v.Names, want) || !v.Balanced {
		t.Errorf("%+v", v)
	}
	r.checkConsistent()
}

// TestPaperHanded_AddsLatecomer also checks that a member who leaves keeps
// their ballot paper, and that correcting the number issued does not change the
// voters.
func TestPaperHanded_AddsLatecomer(t *testing.T) {
	r := newHarnessAt(t, "opened")
	r.do(UnitsMarked{[]ID{"u1"}, Left}, UnitsMarked{[]ID{"u1"}, Present}, PapersIssued{Round: "r1", Issued: 3})
	r.do(UnitsMarked{[]ID{"u5"}, Present}, PapersIssued{Round: "r1", Issued: 4})
	round := r.m.Round("r1")
	if free := r.m.Unserved(round); len(free) != 1 || free[0].ID != "u5" || round.Present != 4 {
		t.Fatalf("%d vote, %v have no paper", round.Present, free)
	}
	r.do(PaperHanded{"r1", "u5"})
	r.wantRefusal(PaperHanded{"r1", "u5"}, ErrHasPaper)
	r.do(UnitsMarked{[]ID{"u2"}, Left})
	round = r.m.Round("r1")
	allServed := *round.Issued == 5 && len(r.m.Unserved(round)) == 0
	if !allServed || round.Present != 5 || !slices.Equal(round.Left, []ID{"u2"}) {
		t.Errorf("%+v", round)
	}
	r.enterPapers("r1", "11.. 11.. 11.. 1...")
	if v := r.declare("r1"); v.Names[0].Base != 5 || !v.Balanced { // a missing paper needs no reason
		t.Errorf("%+v", v)
	}
	r.do(UnitsMarked{[]ID{"u3"}, Left})
	if left := r.m.Round("r1").Left; !slices.Equal(left, []ID{"u2"}) {
		t.Errorf("%v left before the result", left)
	}
	r.checkConsistent()
}

// TestWrittenVotes_NotCountedTwice covers a member who votes in writing and
// then attends after all.
func TestWrittenVotes_NotCountedTwice(t *testing.T) {
	r := newHarnessAt(t, "closed") // u5 is absent
	r.do(RoundOpened{ID: "r1", Election: "flag", Written: 1}, UnitsMarked{[]ID{"u5"}, Present},
		UnitsMarked{[]ID{"u1"}, Left})
	if round := r.m.Round("r1"); round.Voters() != 4 || round.Written != 0 {
		t.Errorf("%d vote, %d in writing", round.Voters(), round.Written)
	}
	r.undo()
	r.undo()
	r.do(PapersIssued{Round: "r1", Issued: 5}, UnitsMarked{[]ID{"u5"}, Present})
	r.wantRefusal(PaperHanded{"r1", "u5"}, ErrHasPaper)
}
