package meeting

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting/tally"
)

func TestWithUnit_JoinsPositionAndUnit(t *testing.T) {
	for _, c := range []struct{ position, unit, want string }{
		{"Vụ trưởng", "Vụ Biển", "Vụ trưởng Vụ Biển"},
		{"Phó Vụ trưởng", "Vụ Biển", "Phó Vụ trưởng Vụ Biển"},
		{"Vụ trưởng Vụ Biển", "Vụ Biển", "Vụ trưởng Vụ Biển"},
		{"Vụ trưởng Vụ HTQT", "Vụ Hợp tác quốc tế", "Vụ trưởng Vụ HTQT"},
		{"Phó Chánh Thanh tra", "Thanh tra Bộ", "Phó Chánh Thanh tra Bộ"},
		{"Trưởng phòng", "Phòng Kỹ thuật", "Trưởng phòng Kỹ thuật"},
		{"Vụ trưởng, Trưởng Cụm", "Vụ Biển", "Vụ trưởng Vụ Biển, Trưởng Cụm"},
		{"", "Vụ Biển", "Vụ Biển"},
		{"Kế toán", "", "Kế toán"},
	} {
		p := Participant{Name: "Lê A", Office: c.position, Unit: c.unit}
		if got := new(Meeting).WithOrganisationInJobTitle(p).Office; got != c.want {
			t.Errorf("%q of %q is %q, want %q", c.position, c.unit, got, c.want)
		}
	}
	p := Participant{Person: Person{"Dr", "Ann Lee", "Director"}, Unit: "North Branch"}
	english := &Meeting{Info: Info{Locale: Locale{Language: Britain}}}
	if got := english.WithOrganisationInJobTitle(p).String(); got != "Dr Ann Lee, Director, North Branch" {
		t.Errorf("in English: %q", got)
	}
}

// meetingWithNamesakes returns a conference in which two representatives are
// called Lê Văn Ba.
func meetingWithNamesakes(t *testing.T) *harness {
	t.Helper()
	r, s := newHarness(t), defaultSetup()
	s.Units = []NewUnit{
		{ID: "u1", Name: "Vụ Biển", Representative: Person{"bà", "Lê Thị Hai", "Vụ trưởng"}},
		{ID: "u2", Name: "Vụ Núi", Representative: Person{"ông", "Lê Văn Ba", "Vụ trưởng"}},
		{ID: "u3", Name: "Cục Sông", Representative: Person{"ông", "Lê Văn Ba", "Cục trưởng"}},
	}
	s.Guests = []Guest{{"g1", Person{"ông", "Lê Văn Tư", "Thứ trưởng"}}}
	r.do(Created{s})
	return r
}

func TestIdentify_CompletesOnlyAnUnambiguousPerson(t *testing.T) {
	m := meetingWithNamesakes(t).m
	for typed, want := range map[Person]string{
		{Name: "Lê Thị Hai"}:                        "bà Lê Thị Hai, Vụ trưởng Vụ Biển",
		{Honorific: "TS.", Name: "Lê Thị Hai"}:      "TS. Lê Thị Hai, Vụ trưởng Vụ Biển",
		{Name: "Lê Thị Hai", Office: "Chuyên viên"}: "Lê Thị Hai, Chuyên viên",
		{Name: "Lê Văn Ba"}:                         "Lê Văn Ba",
		{Name: "Lê Văn Ba", Office: "Cục trưởng"}:   "ông Lê Văn Ba, Cục trưởng Cục Sông",
		{Name: "Lê Văn Tư"}:                         "ông Lê Văn Tư, Thứ trưởng",
		{Office: "Vụ trưởng"}:                       "Vụ trưởng",
	} {
		if got := m.PersonAsNamedInDocuments(m.LookUpParticipant(typed)).String(); got != want {
			t.Errorf("%+v is %q, want %q", typed, got, want)
		}
	}
}

func TestAddressed_FollowsFormOfAddress(t *testing.T) {
	people := []Person{{Name: "Lê Thị Hai"}, {Name: "Lê Văn Tư"}, {Name: "Cô Năm"}, {Name: "Lê Sáu"}, {Name: "Vụ Biển"}}
	for address, want := range map[FormOfAddress][]string{
		Civil:       {"bà Lê Thị Hai", "ông Lê Văn Tư", "bà Năm", "Lê Sáu", "Vụ Biển"},
		Comrades:    {"đồng chí Lê Thị Hai", "đồng chí Lê Văn Tư", "đồng chí Năm", "đồng chí Lê Sáu", "Vụ Biển"},
		Teachers:    {"cô Lê Thị Hai", "ông Lê Văn Tư", "Cô Năm", "Lê Sáu", "Vụ Biển"},
		NoHonorific: {"Lê Thị Hai", "Lê Văn Tư", "Năm", "Lê Sáu", "Vụ Biển"},
	} {
		r := meetingWithNamesakes(t)
		r.do(HouseStyleSet{HouseStyle{Address: address}})
		for i, p := range people {
			if got := r.m.PersonAsNamedInDocuments(r.m.LookUpParticipant(p)).Called(); got != want[i] {
				t.Errorf("%s: %q, want %q", address, got, want[i])
			}
		}
	}
}

func TestPeopleLackingHonorific_FollowsLanguageTypeAndHouseStyle(t *testing.T) {
	bare := Person{Name: "Lê Văn Giáp"}
	for name, test := range map[string]struct {
		language Language
		persons  bool
		address  FormOfAddress
		guest    Person
		want     []Person
	}{
		"conference without any":   {language: Vietnam, want: []Person{bare}},
		"staff without any":        {language: Vietnam, persons: true},
		"staff with one":           {Vietnam, true, AsEntered, Person{Honorific: "bà", Name: "Ất"}, []Person{bare}},
		"typed as part of name":    {Vietnam, true, AsEntered, Person{Name: "Bà Ất"}, []Person{bare}},
		"guest known by job title": {Vietnam, false, Civil, Person{Office: "Thứ trưởng"}, []Person{bare}},
		"comrades":                 {language: Vietnam, address: Comrades},
		"names only":               {language: Vietnam, address: NoHonorific},
		"English":                  {language: Britain, guest: Person{Honorific: "Ms", Name: "Eve Eggcup"}},
	} {
		m := &Meeting{
			Officers:   []Officer{{Role: Chair, Person: bare}, {Role: Teller, Person: bare}},
			Guests:     []Guest{{Person: test.guest}},
			HouseStyle: HouseStyle{Address: test.address},
		}
		m.Info.Locale.Language, m.Info.Settings.Persons = test.language, test.persons
		if got := m.PeopleLackingHonorific(); !slices.Equal(got, test.want) {
			t.Errorf("%s: got %v, want %v", name, got, test.want)
		}
	}
}

func TestLookUpParticipant_AddsNoHonorificToEnglishJobTitleWithUnit(t *testing.T) {
	m := &Meeting{}
	m.addMember(NewUnit{Name: "Acme", Representative: Person{Honorific: "Ms", Name: "Eve Eggcup", Office: "Director"}})
	m.Info.Locale.Language = Britain
	typed := Person{Name: "Eve Eggcup", Office: "Director, Acme"}
	if got := m.LookUpParticipant(typed).Person; got != typed {
		t.Errorf("got %v, want %v", got, typed)
	}
}

func setParticipation(id ID, p Participation) Body {
	return ParticipationSet{People: []PersonParticipation{{id, p}}}
}

// newHarnessWithoutList returns a running meeting that names no member.
func newHarnessWithoutList(t *testing.T, h HeadCount) *harness {
	t.Helper()
	setup := defaultSetup()
	setup.Units = nil
	r := newHarness(t)
	r.do(Created{setup}, ItemBegun{"i1"}, AttendanceCounted{h})
	return r
}

func TestParticipation_MemberWithoutVoteNeverCounts(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, setParticipation("u5", Participation{NoVote: true}), ItemBegun{"i1"},
		UnitsMarked{[]ID{"u1", "u2", "u5"}, Present})
	r.wantRefusal(openMotion("r1", ShowOfHands), ErrNoQuorum)

	r.do(UnitsMarked{[]ID{"u3"}, Present}, openMotion("r1", RollCallVote))
	if v := r.m.Round("r1"); v.Members != 4 || v.Present != 3 || r.m.MayAnswer(v, "u5", 0) {
		t.Errorf("the vote counts %d of %d members: %v", v.Present, v.Members, v.Electorate)
	}
	r.wantRefusal(VoteCast{"r1", "u5", tally.Marks{tally.Agree}}, ErrNoVote)
	r.wantRefusal(setParticipation("u5", Participation{}), ErrVoteUnderWay)

	r.do(VoteCast{"r1", "u1", tally.Marks{tally.Agree}})
	r.declare("r1")
	r.wantRefusal(setParticipation("u1", Participation{NoVote: true}), ErrAlreadyVoted)

	r.do(Nominated{"flag", NewNominee{ID: "n1", Unit: "u1"}}, NominationsClosed{"flag"},
		RoundOpened{ID: "r2", Election: "flag"}, PapersIssued{Round: "r2", Issued: 3})
	r.wantRefusal(PaperHanded{"r2", "u5"}, ErrNoVote)
	if waiting := r.m.Unserved(r.m.Round("r2")); len(waiting) > 0 {
		t.Errorf("%s waits for a ballot paper", waiting[0].Name)
	}
}

func TestQuorum_FollowsHeadCount(t *testing.T) {
	type outcome struct {
		members, present, needed int
		met, lacking             bool
	}
	for h, want := range map[HeadCount]outcome{
		{Members: 48, Present: 32}: {48, 32, 32, true, false},
		{Members: 48, Present: 31}: {48, 31, 32, false, true},
		{Present: 31}:              {31, 31, 0, false, false},
		{Sheet: true}:              {},

		{Sheet: true, Finding: FoundQuorum}:                              {met: true},
		{Members: 48, Present: 40, Finding: FoundNoQuorum}:               {48, 40, 0, false, true},
		{Sheet: true, Group: "Committee", GroupSize: 5, GroupPresent: 4}: {5, 4, 4, true, false},
	} {
		q := newHarnessWithoutList(t, h).m.Quorum()
		if got := (outcome{q.Members, q.Present, q.Needed, q.Met, q.IsKnownNotMet()}); got != want {
			t.Errorf("%+v: got %+v, want %+v", h, got, want)
		}
	}
}

func TestQuorum_CountsNamedGroup(t *testing.T) {
	r, committee := newHarness(t), Participation{Group: "Committee"}
	r.do(Created{defaultSetup()}, setParticipation("u1", committee), setParticipation("u2", committee),
		AttendanceCounted{HeadCount{Group: "committee"}}, ItemBegun{"i1"},
		UnitsMarked{[]ID{"u1", "u3", "u4", "u5"}, Present})
	r.wantRefusal(openMotion("r1", ShowOfHands), ErrTooFewCounted)
	r.do(UnitsMarked{[]ID{"u2"}, Present}, openMotion("r1", ShowOfHands))
	if v := r.m.Round("r1"); v.Present != 5 {
		t.Errorf("%d members vote, want all 5", v.Present)
	}
}

func TestHeadCount_IncludesThoseNamedLater(t *testing.T) {
	r := newHarnessWithoutList(t, HeadCount{Members: 48, Present: 40})
	r.do(UnitAdded{NewUnit{ID: "u1", Name: "Ann"}}, UnitsMarked{[]ID{"u1"}, Present}, openMotion("r1", ShowOfHands))
	if v := r.m.Round("r1"); v.Members != 48 || v.Present != 40 {
		t.Errorf("the vote counts %d of %d members", v.Present, v.Members)
	}
	r.wantRefusal(AttendanceCounted{HeadCount{Members: 30, Present: 40}}, ErrCountTooLow)
	r.wantRefusal(AttendanceCounted{HeadCount{Sheet: true}}, ErrVoteUnderWay)
}

func TestSignInSheet_RefusesOnlyWhatNeedsNumberOrNames(t *testing.T) {
	r := newHarnessWithoutList(t, HeadCount{Sheet: true})
	ofVotesCast := func(method Method) Body {
		return RoundOpened{ID: "r1", Question: "?", Rule: &Rule{Method: method, Rule: tally.Default(tally.Cast)}}
	}
	r.wantRefusal(openMotion("r1", ShowOfHands), ErrBaseUnknown)
	r.wantRefusal(ofVotesCast(RollCallVote), ErrNoNamesToCall)
	r.do(openMotion("r0", Consensus), ConsensusAsked{Round: "r0", Agreed: true})
	r.declare("r0")

	r.do(UnitAdded{NewUnit{ID: "u1", Name: "Ann"}}, UnitsMarked{[]ID{"u1"}, Present}, ofVotesCast(RollCallVote),
		VoteCast{"r1", "u1", tally.Marks{tally.Agree}})
	if v := r.declare("r1"); !v.Balanced || !v.Names[0].Passes || !r.m.Round("r1").Unknown.Present {
		t.Errorf("the roll call gives %+v", v)
	}
}

func TestAttendanceEvents_KeepOnlyLastingFacts(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, setParticipation("u2", Participation{ByVideo, "Associates", true, "illness"}),
		GroupsSet{Groups: []Group{{Name: "Public", Unnamed: 12}}}, ItemBegun{"i1"},
		AttendanceCounted{HeadCount{Members: 48, Present: 40, Finding: FoundQuorum}}, Closed{})
	next := newHarness(t)
	next.do(Created{defaultSetup()})
	next.do(nextMeetingBuilder{last: r.m}.eventsToCopyAttendanceSettings(defaultSetup())...)
	p, groups, count := next.m.Participation("u2"), next.m.Groups, next.m.HeadCount()
	want := Participation{Group: "Associates", NoVote: true}
	if p != want || groups[0].Unnamed != 0 || count != (HeadCount{Members: 48}) {
		t.Errorf("the next meeting has %+v, %+v and %+v", p, groups, count)
	}
}

func TestHeadCount_MinutesKeepThoseWhoLeft(t *testing.T) {
	r := newHarnessWithoutList(t, HeadCount{Members: 48, Present: 41})
	r.do(ItemBegun{"i2"}, AttendanceCounted{HeadCount{Members: 48, Present: 23}})
	minutes := DumpPapers(r.m)["minutes"]
	if !strings.Contains(minutes, "41/48") || !strings.Contains(minutes, "23/48") {
		t.Errorf("the minutes lack a count: %s", minutes)
	}
}

// A head count includes the members whom the list does not name, so naming one
// of them must not change the figures of an open vote.
func TestHeadCount_NamingMemberKeepsVoters(t *testing.T) {
	r := newHarnessWithoutList(t, HeadCount{Members: 40, Present: 40})
	r.do(openMotion("r1", ShowOfHands), UnitAdded{NewUnit{ID: "u1", Name: "An"}})
	wantVoters(t, r.m.Asked(r.m.Round("r1")), 40, 0, 0)
	r.checkConsistent()
}

func TestHeadCount_NamingLatecomerKeepsMembership(t *testing.T) {
	for _, name := range []Body{
		UnitAdded{NewUnit{ID: "u6", Name: "An"}}, RosterImported{Units: []RosterUnit{{ID: "u6", Name: "An"}}},
	} {
		r := newHarnessWithPresent(t, "u1", "u2", "u3", "u4", "u5")
		r.do(AttendanceCounted{HeadCount{Members: 7}}, openMotion("r1", SecretPapers),
			PapersIssued{Round: "r1", Issued: 5}, name, UnitsMarked{[]ID{"u6"}, Present}, PaperHanded{"r1", "u6"})
		if v := r.m.Round("r1"); v.Members != 7 || v.Present != 6 {
			t.Errorf("after %s, the vote counts %d of %d members, want 6 of 7", name.Kind(), v.Present, v.Members)
		}
		r.checkConsistent()
	}
}

// An unnamed vote by post may be that of a member whom the list does not name.
func TestHeadCount_UnnamedPostalVoteLeavesLatecomerAPaper(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u2", "u3", "u4")
	r.do(AttendanceCounted{HeadCount{Members: 6}}, votesByPost("h1", 1), openMotion("r1", SecretPapers),
		PapersIssued{Round: "r1", Issued: 5}, UnitsMarked{[]ID{"u5"}, Present}, PaperHanded{"r1", "u5"})
	wantVoters(t, r.m.Round("r1"), 5, 1, 0)
}

func TestRollCall_AsksForNamesIfHeadCountHasTotal(t *testing.T) {
	r := newHarnessWithoutList(t, HeadCount{Members: 48, Present: 40})
	r.do(UnitAdded{NewUnit{ID: "u1", Name: "Ann"}}, UnitsMarked{[]ID{"u1"}, Present})
	r.wantRefusal(openMotion("r1", RollCallVote), ErrNoNamesToCall)
}
