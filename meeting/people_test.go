package meeting

import "testing"

func TestGuestCalled_MatchesSpeakerText(t *testing.T) {
	m := &Meeting{Guests: []Guest{
		{ID: "g1", Person: Person{Honorific: "đồng chí", Name: "Phan Chí Hiếu", Office: "Thứ trưởng Bộ Tư pháp"}},
		{ID: "g2", Person: Person{Office: "Đại diện Ban Thi đua - Khen thưởng Trung ương"}},
		{ID: "g3", Person: Person{Honorific: "Mr", Name: "An", Office: "Mayor"}},
	}}
	for speaker, want := range map[string]ID{
		"đồng chí Phan Chí Hiếu, Thứ trưởng Bộ Tư pháp": "g1",
		"Đồng chí Phan Chí Hiếu, Thứ trưởng":            "g1", // the office was corrected since
		"Thứ trưởng Phan Chí Hiếu":                      "g1",
		"phan chí hiếu":                                 "g1",
		"Phan Chí Hiếu Nghĩa":                           "",
		"đại diện Ban Thi đua – Khen thưởng Trung ương": "g2",
		"Mr An":                 "g3",
		"An Nguyen":             "",
		"Thứ trưởng Bộ Tư pháp": "",
		"Thứ trưởng Bộ Tư pháp, đồng chí Phan Chí Hiếu": "g1",
		"Văn phòng Bộ": "",
		"":             "",
	} {
		got := ID("")
		if g := m.GuestCalled(speaker); g != nil {
			got = g.ID
		}
		if got != want {
			t.Errorf("%q is %q, not %q", speaker, got, want)
		}
	}
}

// recordChairHandovers hands the chair over and back. It also uses
// Info.Attached and Settings.AbsentUnnamed.
func recordChairHandovers(r *harness) {
	s := defaultSetup()
	s.Info.Settings.AbsentUnnamed = true
	r.do(Created{s}, ItemBegun{"i1"}, ChairTaken{"Lê Văn Bình"}, ItemBegun{"i2"}, ChairTaken{"Trần Văn An"})
	s.Info.Settings.AbsentUnnamed, s.Info.Attached = false, "Báo cáo tổng kết"
	r.do(InfoChanged{Info: s.Info}, Closed{})
}

func TestNextMeeting_KeepsAbsentUnnamedAndDropsAttachments(t *testing.T) {
	s, r := defaultSetup(), newHarness(t)
	s.Info.Settings.AbsentUnnamed, s.Info.Attached, s.Info.Conclusions = true, "Báo cáo tổng kết", Dated{
		"7", "2020-12-18",
	}
	r.do(Created{s}, ItemBegun{"i1"}, Closed{})
	next := setUpNextMeeting(t, r.m).m.Info
	if !next.Settings.AbsentUnnamed || next.Attached != "" || next.Conclusions != (Dated{}) {
		t.Errorf("the next meeting has %+v", next)
	}
}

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
	r.wantRefusal(MemberUnlisted{r.m.Election("flag").Nominees[0].Unit}, ErrStillNeeded)
	r.do(MemberUnlisted{"u5"})
	if got := r.m.Turnout().Members; got != before.Turnout().Members-1 {
		t.Errorf("%d members remain", got)
	}
	r.undo()
	wantSameState(t, r.m, before)
	r.do(SpeechEnded{"s1"}, NominationsClosed{"flag"}, RoundOpened{ID: "r1", Election: "flag"})
	r.wantRefusal(MemberUnlisted{"u5"}, ErrUnitsFixed)
}

func TestMemberUnlisted_RefusesOfficer(t *testing.T) {
	r := newHarnessAt(t, "held")
	r.do(OfficerAdded{Officer{"o9", Teller, Person{Name: r.m.Unit("u5").Name}}})
	r.wantRefusal(MemberUnlisted{"u5"}, ErrUnitsFixed)
}

func init() {
	named := PledgeWitnessNamed{Who: "Tạ Văn Mẫu"}
	goldenRecords["every-witness"] = func(r *harness) {
		r.do(Created{defaultSetup()}, named, PledgeWitnessNamed{})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return named })
	outcomeTable = append(outcomeTable, "pledge-witness-named/1 +   + finishing")
	randomBodies[named.Kind()] = func(d generator) Body { return PledgeWitnessNamed{Who: d.text()} }
}
