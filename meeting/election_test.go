package meeting

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"thuky/meeting/name"
)

// TestDrawnNominees_AreSourceWinners also checks that the list is frozen once
// it has been voted on.
func TestDrawnNominees_AreSourceWinners(t *testing.T) {
	r := newHarnessAt(t, "short") // n1 is elected, one seat is open
	names := func() []Candidate { return r.m.Candidates(r.m.Election("state")) }
	if got := names(); !slices.Equal(got, []Candidate{{"n1", "Văn phòng Bộ", "u1"}}) {
		t.Fatalf("%v", got)
	}
	if by := r.m.Election("state").Nominees[0].By; by != "Cờ thi đua Ngành" {
		t.Errorf("nominated by %q", by)
	}
	r.wantRefusal(Nominated{"state", NewNominee{ID: "n9", Unit: "u5"}}, ErrDrawn)
	r.do(NomineeRuled{"state", "n1", Withdrawn, "nhường đơn vị khác"})
	r.wantRefusal(NominationsClosed{"state"}, ErrNoCandidates)
	r.do(NomineeRuled{"state", "n1", Eligible, ""}, NominationsClosed{"state"})

	// The open seat is voted on after all. Its winner becomes a candidate too,
	// so the second award must wait and its list reopens.
	r.do(RoundOpened{ID: "r2", Election: "flag"}, PapersIssued{Round: "r2", Issued: 4})
	r.wantRefusal(RoundOpened{ID: "r3", Election: "state"}, ErrSourcePending)
	r.enterPapers("r2", "1.. 1.. 1.. 1..")
	r.declare("r2")
	if got := names(); len(got) != 2 || r.m.Election("state").Closed {
		t.Fatalf("%v, closed %v", got, r.m.Election("state").Closed)
	}
	r.do(NominationsClosed{"state"}, RoundOpened{ID: "r3", Election: "state"})
	if got := r.m.Round("r3").Candidates; !slices.Equal(got, names()) {
		t.Errorf("on the ballot: %v", got)
	}
	r.wantRefusal(RoundVoided{"r2", "Nhầm"}, ErrStillNeeded)
	r.wantRefusal(NomineeRuled{"state", "n1", Withdrawn, ""}, ErrListFrozen)
	r.checkConsistent()
}

func TestDrawnNominees_IgnoreLaterWinnersOnceFrozen(t *testing.T) {
	r := newHarnessAt(t, "short")
	r.do(NominationsClosed{"state"}, RoundOpened{ID: "r2", Election: "state"}, PapersIssued{Round: "r2", Issued: 4})
	r.do(RoundOpened{ID: "r3", Election: "flag"}, PapersIssued{Round: "r3", Issued: 4})
	r.enterPapers("r3", "1.. 1.. 1.. 1..")
	r.declare("r3")
	if got := r.m.Election("state"); len(got.Nominees) != 1 || !got.Closed {
		t.Errorf("%d nominees, closed %v", len(got.Nominees), got.Closed)
	}
}

func TestElectionChanged_RemovingSourceClearsList(t *testing.T) {
	r := newHarnessAt(t, "decided")
	r.do(NominationsClosed{"state"})
	free := r.m.Election("state").NewElection
	free.From = ""
	r.do(ElectionChanged{free})
	if got := r.m.Election("state"); len(got.Nominees) != 0 || got.Closed {
		t.Fatalf("%+v", got)
	}
	r.do(Nominated{"state", NewNominee{ID: "n9", Unit: "u5"}}, NominationsClosed{"state"},
		RoundOpened{ID: "r2", Election: "state"})
}

// TestRoundOpened_FreezesListAndRule also checks that undoing the event
// unfreezes them.
func TestRoundOpened_FreezesListAndRule(t *testing.T) {
	r := newHarnessAt(t, "opened")
	changed := r.m.Election("flag").NewElection
	changed.Rule.Quota = 1
	r.wantRefusal(ElectionChanged{changed}, ErrListFrozen)
	r.wantRefusal(NominationsReopened{Election: "flag"}, ErrListFrozen)
	r.undo()
	r.do(ElectionChanged{changed}, NominationsReopened{Election: "flag"}, NominationsClosed{"flag"},
		RoundOpened{ID: "r1", Election: "flag"})
	if got := r.m.Round("r1").Rule.Quota; got != 1 {
		t.Errorf("quota %d", got)
	}
	// Renaming a member does not affect ballot papers that were already
	// printed.
	r.do(UnitChanged{NewUnit{ID: "u1", Name: "Văn phòng"}})
	if got := r.m.Round("r1").Candidates[0].Name; got != "Văn phòng Bộ" {
		t.Errorf("the ballot says %q", got)
	}
}

func TestOfficeOf_GuessesFromName(t *testing.T) {
	vietnamese, english := Info{Head: "Trưởng Cụm"}, Info{Head: "Chair", Locale: Locale{Language: Britain}}
	for _, c := range []struct {
		info   Info
		title  string
		places int
		want   Office
	}{
		{vietnamese, "Cờ thi đua", 1, Award},
		{vietnamese, "Bằng khen của Chủ tịch", 3, Award},
		{vietnamese, "Trường tiên tiến", 1, Award},
		{vietnamese, "Trưởng Cụm năm 2021", 1, HeadOffice},
		{vietnamese, "Bầu Trưởng Cụm", 1, HeadOffice},
		{vietnamese, "Bầu người phụ trách", 1, DeputyOffice},
		{vietnamese, "Phó Trưởng Cụm", 2, DeputyOffice},
		{vietnamese, "Ban Chấp hành", 5, DeputyOffice},
		{english, "Chair", 1, HeadOffice},
		{english, "chair", 2, DeputyOffice},
		{english, "Committee", 5, DeputyOffice},
	} {
		if got := c.info.OfficeOf(c.title, c.places); got != c.want {
			t.Errorf("%s for %d: %q, want %q", c.title, c.places, got, c.want)
		}
	}
}

// TestFunnel_CountsAndGroupsReasons uses the figures of a real cluster: 72
// registered and 50 remained.
func TestFunnel_CountsAndGroupsReasons(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	if f := r.m.Funnel("flag"); !reflect.DeepEqual(f, Funnel{}) {
		t.Errorf("%+v of an empty register", f)
	}
	var b Registered
	for i := range 72 {
		b.Registrations = append(b.Registrations,
			NewRegistration{ID: ID(fmt.Sprint("q", i)), Election: "flag", Name: fmt.Sprint("Tập thể ", i)})
	}
	r.do(b)
	for i := range 22 {
		reason := []string{"Chậm báo cáo", "Chưa đủ hồ sơ", "chưa đủ  HỒ SƠ.", "Có đơn thư"}[i%4]
		if i == 21 {
			reason = "Xin rút"
		}
		r.do(RegistrationRuled{ID(fmt.Sprint("q", i)), true, name.Clean(reason)})
	}
	want := "72 22 50: Chưa đủ hồ sơ 10, Chậm báo cáo 6, Có đơn thư 5, Xin rút 1"
	f := r.m.Funnel("flag")
	var reasons []string
	for _, x := range f.Reasons {
		reasons = append(reasons, fmt.Sprint(x.Reason, " ", len(x.Struck)))
	}
	got := fmt.Sprintf("%d %d %d: %s", f.Registered, f.Struck, f.Remaining, strings.Join(reasons, ", "))
	if got != want {
		t.Errorf("%s\nwant %s", got, want)
	}
	if got := len(r.m.RegisteredFor(r.m.Election("flag"))); got != 50 {
		t.Errorf("%d may be nominated", got)
	}
	r.do(Registered{Registrations: []NewRegistration{{"w1", "state", "u1", ""}}}, RegistrationRuled{"q0", false, ""})
	if f := r.m.WholeFunnel(); f.Registered != 73 || f.Struck != 21 || f.Remaining != 52 {
		t.Errorf("%+v", f)
	}
}

func TestNominatedAll_FromScoresAndRegister(t *testing.T) {
	r := newHarnessAt(t, "planned") // u1 to u4 are nominated
	flag := r.m.Election("flag")
	r.do(Registered{
		Registrations: []NewRegistration{
			{"q4", "flag", "u5", ""},
			{"q5", "flag", "u1", "Phòng Tổ chức"},
			{"q6", "flag", "u5", "Phòng Tài vụ"},
			{"q7", "flag", "", "Phòng Tài vụ"},
		},
	})
	r.do(RegistrationRuled{"q7", true, "Nhầm"})
	// The totals are now 79.5 for u1 and u5, 2 for u2, and 1 for u3.
	r.do(ScoresEntered{
		Scores: []Score{{"u5", "c1", SelfScored, pointsPtr(7950)}, {"u3", "c1", SelfScored, pointsPtr(100)}},
	})
	for _, c := range []struct {
		n    int
		want string
		tied bool
	}{{0, "", false}, {1, "u5", true}, {2, "u5", false}, {9, "u5", false}} {
		top, tied := r.m.TopByScore(flag, c.n)
		got := ""
		for _, u := range top {
			got += string(u.ID)
		}
		if got != c.want || tied != c.tied {
			t.Errorf("top %d: %s, tied %t", c.n, got, tied)
		}
	}
	var all NominatedAll
	got := ""
	for i, q := range r.m.RegisteredFor(r.m.Election("flag")) {
		n := r.m.NomineeFromRegistration(q, ID(fmt.Sprint("m", i)))
		got += fmt.Sprintf("%s %s|%s; ", q.ID, n.Unit, n.Name)
		all.Nominees = append(all.Nominees, n)
	}
	const want = "q2 |Phòng Tổ chức, Thanh tra Bộ; q3 |Trần Thị B; q4 u5|; q5 |Phòng Tổ chức, Văn phòng Bộ; " +
		"q6 |Phòng Tài vụ, Cục Công nghệ thông tin; "
	if got != want {
		t.Errorf("%s\nwant %s", got, want)
	}
	all.Election = "flag"
	r.do(all)
	if left := r.m.RegisteredFor(r.m.Election("flag")); len(left) != 0 || len(r.m.Election("flag").Nominees) != 9 {
		t.Errorf("%d are left of %d", len(left), len(r.m.Election("flag").Nominees))
	}
	if top, _ := r.m.TopByScore(r.m.Election("flag"), 3); len(top) != 0 {
		t.Errorf("%v", top)
	}
	r.undo()
	if got := len(r.m.Election("flag").Nominees); got != 4 {
		t.Errorf("%d nominees after undo", got)
	}
}

func TestTopByScore_IncludesWholeTie(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, CriteriaSet{Criteria: sampleCriteria()})
	var b ScoresEntered
	for i, p := range []Points{90_00, 80_00, 80_00, 80_00, 70_00} {
		b.Scores = append(b.Scores, Score{ID(fmt.Sprint("u", i+1)), "c1", SelfScored, pointsPtr(p)})
	}
	r.do(b)
	for n, want := range []int{0, 1, 4, 4, 4, 5} {
		top, tied := r.m.TopByScore(r.m.Election("flag"), n)
		if len(top) != want || tied != (want > n) {
			t.Errorf("top %d: %d units, tied %t", n, len(top), tied)
		}
	}
}

func init() {
	goldenRecords["every-designation"] = func(r *harness) {
		s := defaultSetup()
		s.Info.Submitter = NoneChosen
		r.do(Created{s}, GroupsSet{Groups: []Group{{Name: "Khách mời", Role: OwnGroup}}}, ItemBegun{"i1"},
			MotionSubmitted{
				Item: "i1",
				ID:   "s1", Question: "Sửa điều lệ", Rule: MotionRule(), Special: true,
			})
	}
}

func TestAwardDecider_PrefersChoiceToProposal(t *testing.T) {
	for stored, want := range map[string]string{"": "cấp có thẩm quyền", NoneChosen: "", "Bộ trưởng": "Bộ trưởng"} {
		m := &Meeting{HouseStyle: HouseStyle{Decider: stored}}
		m.Info.Addressee = "Hội đồng Thi đua - Khen thưởng Bộ"
		if got := m.AwardDecider(); got != want {
			t.Errorf("with %q stored, the decider is %q, want %q", stored, got, want)
		}
	}
}

func TestAwardSubmitter_PrefersChoiceToProposal(t *testing.T) {
	for stored, want := range map[string]string{"": "Sở Y", NoneChosen: "", "Bộ X": "Bộ X"} {
		info := Info{
			Organisation: "Hội đồng Thi đua - Khen thưởng Sở Y", Settings: Settings{Persons: true}, Submitter: stored,
		}
		if got := info.AwardSubmitter(); got != want {
			t.Errorf("with %q stored, the submitter is %q, want %q", stored, got, want)
		}
	}
}

func TestAwardPhrases_AreFolded(t *testing.T) {
	for _, phrase := range slices.Concat(presidentsAwards, primeMinistersAwards, awardWords) {
		if name.Fold(phrase) != phrase {
			t.Errorf("%q is not %q", phrase, name.Fold(phrase))
		}
	}
}
