package meeting

import "testing"

func init() {
	goldenRecords["every-unlisted"] = func(r *harness) {
		r.beginWithFourPresent()
		r.do(MemberUnlisted{"u5"})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return MemberUnlisted{"u5"} })
	outcomeTable = append(outcomeTable,
		"member-unlisted/1 UnitsFixed   NotRunning planned   + idle item undone speaking held closed")
	randomBodies["member-unlisted/1"] = func(d generator) Body { return MemberUnlisted{d.unit()} }
}

func TestMemberUnlisted_AllowedUntilFirstVote(t *testing.T) {
	r := newHarnessAt(t, "held")
	before := r.snapshot()
	r.wantRefusal(MemberUnlisted{r.m.Speeches[0].Unit}, ErrStillNeeded)
	r.wantRefusal(MemberUnlisted{r.m.Title("flag").Nominees[0].Unit}, ErrStillNeeded)
	r.do(MemberUnlisted{"u5"})
	if got := r.m.Turnout().Members; got != before.Turnout().Members-1 {
		t.Errorf("%d members remain", got)
	}
	r.undo()
	wantSameState(t, r.m, before)
	r.do(SpeechEnded{"s1"}, NominationsClosed{"flag"}, RoundOpened{ID: "r1", Title: "flag"})
	r.wantRefusal(MemberUnlisted{"u5"}, ErrUnitsFixed)
}

func TestMemberUnlisted_RefusesOfficer(t *testing.T) {
	r := newHarnessAt(t, "held")
	r.do(OfficerAdded{Officer{"o9", Teller, Person{Name: r.m.Unit("u5").Name}}})
	r.wantRefusal(MemberUnlisted{"u5"}, ErrUnitsFixed)
}
