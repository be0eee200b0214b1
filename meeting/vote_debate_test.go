package meeting

import (
	"testing"

	"thuky/meeting/tally"
)

// debatedRollCall returns a motion that is debated before a planned roll call.
func debatedRollCall(id ID) RoundOpened {
	rule := MotionRule()
	rule.Method = RollCallVote
	return RoundOpened{ID: id, Question: "Mua bàn", Rule: &rule, Debated: true}
}

func agreedHeads(id ID) Heads {
	return Heads{ID: id, Year: 2021, Head: Person{Name: "Lê Văn Na"}, Agreed: true}
}

func init() {
	unstated := []Default{DefaultAbstentions}
	goldenRecords["every-debate"] = func(r *harness) {
		r.beginWithFourPresent()
		r.do(debatedRollCall("r1"))
		hands := tally.Totals{Returned: 4, Valid: 4, Names: []tally.Votes{{Agree: 2, Disagree: 1, None: 1}}}
		r.do(AsOneAction(MethodChosen{Round: "r1", Method: ShowOfHands}, TotalsEntered{"r1", hands},
			DefaultsMarked{Proposed: unstated, Of: "r1", With: true})...)
		r.declare("r1")
		r.do(CeremonyPrepared{Ceremony{Heads: new(agreedHeads(""))}}, HeadsAnnounced{agreedHeads("h1")})
	}
	for _, b := range []Body{
		debatedRollCall("new"),
		MethodChosen{Round: "r1", Method: SecretTotals},
		EventsJoined{},
		DefaultsMarked{Proposed: unstated},
		HeadsAnnounced{agreedHeads("new")},
		CeremonyPrepared{Ceremony{Heads: new(agreedHeads(""))}},
	} {
		sampleBodies = append(sampleBodies, func(*harness) Body { return b })
		randomBodies[b.Kind()] = func(generator) Body { return b }
	}
	outcomeTable = append(outcomeTable, "round-opened/8 +   NotRunning planned", "events-joined/1 +   + finishing",
		"defaults-marked/2 +   + finishing", "heads-announced/3 +   NotRunning planned", "ceremony-prepared/2 +",
		"method-chosen/1 Unknown   WrongMethod opened issued entered unbalanced recounting differing"+
			"   + hands asked   VotedOn handed called   RoundClosed decided tied short settled voided")
	randomBodies["round-opened/8"] = func(d generator) Body { return debatedRollCall(d.r.newID()) }
	randomBodies["method-chosen/1"] = func(d generator) Body {
		return MethodChosen{Round: d.round(), Method: methods[d.upTo(len(methods)-1)]}
	}
}

func TestMethodChosen_AdmitsMemberWhoCameDuringDebate(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	r.do(debatedRollCall("r1"), UnitsMarked{Units: []ID{"u5"}, Status: Present})
	if !r.m.Round("r1").IsInDebate() {
		t.Fatal("the roll call began with the motion")
	}
	r.do(MethodChosen{Round: "r1", Method: RollCallVote})
	if vote := r.m.Round("r1"); vote.IsInDebate() || len(vote.Called(0)) != 5 {
		t.Errorf("the roll call asks %v", vote.Called(0))
	}
}

func TestAsOneAction_IsUndoneAndRedoneWhole(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	first := r.m.Head().Seq + 1
	r.do(AsOneAction(debatedRollCall("r1"), AmendmentNoted{"r1", true}, MotionLeft{Round: "r1", State: PutOff})...)
	r.do(Undone{first})
	if len(r.m.Rounds) != 0 || r.m.Present() != 4 {
		t.Fatalf("the undo left %d votes and %d members", len(r.m.Rounds), r.m.Present())
	}
	r.do(Redone{first})
	if got := r.m.Round("r1").State; got != PutOff {
		t.Errorf("after the redo, the motion is %s", got)
	}
}
