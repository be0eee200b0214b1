package meeting

import "testing"

func init() {
	goldenRecords["every-chair-passed"] = func(r *harness) {
		r.do(Created{defaultSetup()}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2"}, Present})
		r.do(UnitsMarked{[]ID{"u1"}, Left}, ChairPassed{"Lê Văn Bình", "u1"}, UnitsMarked{[]ID{"u1"}, Present})
		r.do(ChairPassed{Who: "bà Trần Thị Cúc, Vụ trưởng"}, Closed{})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return ChairPassed{Who: "Lê Văn Bình"} })
	outcomeTable = append(outcomeTable, "chair-passed/1 + NotRunning planned")
	randomBodies["chair-passed/1"] = func(d generator) Body { return ChairPassed{Who: d.text()} }
}

func TestChairPassed_EndsWhenAwaitedChairReturns(t *testing.T) {
	r := newHarness(t)
	want := func(presiding, signer string) {
		t.Helper()
		if got := r.m.SigningChairs()[0].Person.Called(); got != signer || r.m.Presiding() != presiding {
			t.Errorf("%q presides and %q signs, want %q and %q", r.m.Presiding(), got, presiding, signer)
		}
	}
	r.do(Created{defaultSetup()}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2"}, Present})
	original, first := r.m.With(Chair)[0].Person.Called(), r.m.Unit("u1").Attendee().Called()

	r.do(UnitsMarked{[]ID{"u1"}, Left}, ChairPassed{"Bình", "u1"})
	r.do(UnitsMarked{[]ID{"u2"}, Left}, ChairPassed{"Cúc", "u2"}, ChairTaken{"Dũng"})
	want("Dũng", "Cúc")

	r.do(UnitsMarked{[]ID{"u1"}, Present}, UnitsMarked{[]ID{"u2"}, Present}) // the second only stood in for the first
	want(first, original)

	r.do(UnitsMarked{[]ID{"u1"}, Left}, ChairPassed{"Bình", "u1"}, ChairPassed{Who: "Cúc"})
	r.do(UnitsMarked{[]ID{"u1"}, Present})
	want("Cúc", "Cúc")

	r.wantRefusal(ChairPassed{Who: "Cúc"}, ErrNoChange)
	r.wantRefusal(ChairPassed{"Bình", "nobody"}, ErrUnknown)
}
