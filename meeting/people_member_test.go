package meeting

import (
	"errors"
	"strconv"
	"testing"

	"thuky/meeting/tally"
)

// TestRosterTaken_UpdatesOnlyListedMembers includes two members who swap names.
func TestRosterTaken_UpdatesOnlyListedMembers(t *testing.T) {
	r := newHarnessAt(t, "planned")
	before := r.snapshot()
	r.do(RosterImported{Units: []RosterUnit{
		{"u2", "Thanh tra Bộ", Person{Name: "Lê D"}, "0912", "", ""},
		{"u4", "Vụ Tổ chức cán bộ", Person{}, "", "", ""},
		{"u9", "Báo Pháp luật", Person{}, "0913", "", ""},
	}})
	u := r.m.Unit("u2")
	if u.Name != "Thanh tra Bộ" || u.Representative.Name != "Lê D" || u.Phone != "0912" || u.Status != Present {
		t.Errorf("%+v", u)
	}
	if u := r.m.Units[5]; len(r.m.Units) != 6 || u.ID != "u9" || u.Phone != "0913" {
		t.Errorf("%+v", u)
	}
	r.do(UnitChanged{NewUnit{ID: "u2", Name: "Thanh tra"}})
	if u := r.m.Unit("u2"); u.Phone != "0912" {
		t.Errorf("renaming the member cleared its telephone number: %+v", u)
	}
	r.wantRefusal(UnitAdded{NewUnit{ID: "u8", Name: "báo pháp luật"}}, ErrSameName)
	r.undo()
	r.undo()
	wantSameState(t, r.m, before)
}

// TestUnitAdded_KeepsLookalikeNamesDistinct ensures that records from before
// lookalike letters were normalised still replay.
func TestUnitAdded_KeepsLookalikeNamesDistinct(t *testing.T) {
	r := newHarnessAt(t, "planned")
	r.do(UnitAdded{NewUnit{ID: "u8", Name: "Sở Đà Nẵng"}}, UnitAdded{NewUnit{ID: "u9", Name: "Sở \u00d0à Nẵng"}})
	if n := len(r.m.Units); n != 7 || r.m.Unit("u9").Name != "Sở \u00d0à Nẵng" {
		t.Errorf("%d units", n)
	}
}

// BenchmarkRoster10000 imports 10,000 members and a score for each.
func BenchmarkRoster10000(b *testing.B) {
	var roster RosterImported
	var scores ScoresEntered
	for i := range 10_000 {
		id := ID("d" + strconv.Itoa(i))
		roster.Units = append(roster.Units, RosterUnit{
			id, "Đơn vị số " + strconv.Itoa(i), Person{"ông", "Nguyễn Văn A", "Giám đốc"}, "0912 345 678", "", "",
		})
		scores.Scores = append(scores.Scores, Score{id, "c1", SelfScored, pointsPtr(9500)})
	}
	for b.Loop() {
		r := newHarnessAt(b, "planned")
		r.do(roster, scores)
		if got := len(r.m.Ranking()); got != 10_002 {
			b.Fatal(got)
		}
	}
}

// recordMembershipChanges has one member join, one resign and one declare an
// interest, and changes the quorum's minimum number.
func recordMembershipChanges(r *harness) {
	s, by := defaultSetup(), MotionRule()
	s.Info.Settings.Least = 2
	r.do(Created{s}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present}, ItemBegun{"i2"})
	r.do(MembershipChanged{Unit: "u9", How: Admitted, Name: "Báo Pháp luật", Phone: "0912345678", Status: Present})
	r.do(RoundOpened{ID: "r1", Question: "Gia hạn hợp đồng", Rule: &by},
		InterestDeclared{"u2", "i2", true, "Là một bên của hợp đồng", false})
	r.do(TotalsEntered{"r1", handTotals(3, 1)})
	r.declare("r1")
	s.Info.Settings.Least = 4
	r.do(MembershipChanged{Unit: "u3", How: Resigned, Reason: "Sáp nhập"},
		InfoChanged{Info: s.Info, Reason: "Theo Điều 5 Quy chế"}, Closed{})
}

// newRunningMeeting applies change to the default set-up, and returns the
// meeting at its second item with four of five members present.
func newRunningMeeting(t *testing.T, change func(*Setup)) *harness {
	t.Helper()
	r, s := newHarness(t), defaultSetup()
	change(&s)
	r.do(Created{s}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present}, ItemBegun{"i2"})
	return r
}

func keepSetup(*Setup) {}

var admitMember = MembershipChanged{Unit: "u9", How: Admitted, Name: "Báo Pháp luật", Status: Present}

func TestMembershipChanged_JoinerCountsFromFirstAnswer(t *testing.T) {
	r := newRunningMeeting(t, func(s *Setup) {
		s.Elections[0].Rule = Rule{Method: RollCallVote, Rule: tally.Default(tally.Present)}
	})
	r.do(Nominated{"flag", NewNominee{ID: "x1", Unit: "u1"}}, Nominated{"flag", NewNominee{ID: "x2", Unit: "u2"}},
		NominationsClosed{"flag"})
	r.do(RoundOpened{ID: "r1", Election: "flag"})
	for _, u := range []ID{"u1", "u2", "u3", "u4"} {
		r.do(AnswerGiven{Round: "r1", Unit: u, Candidate: "x1", Mark: tally.Agree})
	}
	r.do(admitMember)
	if x := r.m.Round("r1"); x.Members != 5 || x.Present != 4 {
		t.Errorf("before its answer %d of %d vote", x.Present, x.Members)
	}
	r.do(AnswerGiven{Round: "r1", Unit: "u9", Candidate: "x2", Mark: tally.Agree})
	if v, err := r.m.Round("r1").Count(); err != nil || v.Names[0].Base != 4 || v.Names[1].Base != 5 {
		t.Errorf("%+v, %v", v.Names, err)
	}
}

func TestMembershipChanged_ResignedMemberIsExcluded(t *testing.T) {
	r := newRunningMeeting(t, func(s *Setup) {
		s.Elections[0].Ceiling = Ceiling{tally.Fraction{Num: 1, Den: 5}, "Quy chế"}
	})
	by := MotionRule()
	r.do(admitMember, InterestDeclared{Unit: "u3", Item: "i2"})
	r.do(MembershipChanged{Unit: "u3", How: Resigned}, RoundOpened{ID: "r1", Question: "Mua xe", Rule: &by})
	if x := r.m.Round("r1"); len(x.Interested) > 0 || x.Members != 5 {
		t.Errorf("of %d members %v are left out for an interest", x.Members, x.Interested)
	}
	if _, of, _ := r.m.AboveCeiling(r.m.Election("flag"), 0); of != 5 {
		t.Errorf("the ceiling is a share of %d", of)
	}
	r.wantRefusal(Nominated{"flag", NewNominee{ID: "x1", Unit: "u3"}}, ErrResigned)
}

func TestNextMeeting_OmitsResignedHead(t *testing.T) {
	r := newRunningMeeting(t, func(s *Setup) {
		s.Info.Settings.Every = Weekly
		s.Elections[1].From, s.Elections[0].Shared, s.Elections[1].Shared = "", true, true
	})
	r.do(ClusterHeadsNamed{ClusterHeads{Person{Name: "Thanh tra Bộ"}, []Person{{Name: "Văn phòng Bộ"}}}})
	r.do(MembershipChanged{Unit: "u4", How: Resigned})
	bodies, err := nextMeeting(r.m, r.newID)
	if err != nil {
		t.Fatal(err)
	}
	next := newHarness(t)
	next.do(bodies...)
	h := next.m.ClusterHeads
	if !h.Head.IsZero() || len(h.Deputies) != 1 || next.m.With(Chair)[0].Person.Name != "Bạch Quốc An" {
		t.Errorf("the heads are %+v and the chairs %+v", h, next.m.With(Chair))
	}
	if !next.m.Elections[0].Shared || !next.m.Elections[1].Shared {
		t.Error("the elections no longer share a ballot paper")
	}
}

func TestStayCorrected_MustBeWithinMembership(t *testing.T) {
	r := newRunningMeeting(t, keepSetup)
	r.doAt(15, 0, admitMember)
	r.doAt(15, 10, MembershipChanged{Unit: "u3", How: Resigned})
	r.doAt(15, 30, ItemBegun{"i3"})
	r.wantRefusal(StayCorrected{Unit: "u9", Came: clock(14, 50)}, ErrTimeOrder)
	r.wantRefusal(StayCorrected{Unit: "u3", Came: clock(14, 50), Left: clock(15, 20)}, ErrTimeOrder)
	r.do(StayCorrected{Unit: "u3", Came: clock(14, 50), Left: clock(15, 5)})
}

// TestInterestDeclared_DoesNotReplayBeforeMeeting matters because its member or
// item could still be removed then.
func TestInterestDeclared_DoesNotReplayBeforeMeeting(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	if err := r.m.Apply(r.forge(InterestDeclared{Unit: "u1", Item: "i1"}, r.now)); !errors.Is(err, ErrNotHeld) {
		t.Errorf("Apply: %v, want ErrNotHeld", err)
	}
}

func TestInterestDeclared_WithCombinedBallotPaper(t *testing.T) {
	r := newHarness(t)
	openCombinedPaper(r)
	r.do(InterestDeclared{Unit: "u2", Item: "i1"}, UnitsMarked{[]ID{"u5"}, Present})
	for range 3 {
		r.do(PaperSealed{Round: "r1", Marks: marksFromLetters("ada")})
	}
	r.declare("r1")
	// All votes on one paper have the same members.
	r.wantRefusal(InterestDeclared{Unit: "u5", Item: "i1"}, ErrPartDeclared)
	r.declare("r2")
	for _, x := range r.m.Rounds {
		if *x.Issued != 3 || x.Members != 4 || !x.Verdict.Balanced {
			t.Errorf("%+v", x)
		}
	}
}

func TestInterestDeclared_WithWrittenVote(t *testing.T) {
	r := newRunningMeeting(t, keepSetup)
	r.do(Nominated{"flag", NewNominee{ID: "x1", Unit: "u1"}}, NominationsClosed{"flag"})
	r.do(RoundOpened{ID: "r1", Election: "flag", Written: 1}, PapersIssued{Round: "r1", Issued: 5},
		UnitsMarked{[]ID{"u5"}, Present})
	r.do(InterestDeclared{Unit: "u5", Item: "i2"})
	if x := r.m.Round("r1"); *x.Issued != 4 || x.Voters() != 4 {
		t.Errorf("%d papers are out for %d voters", *x.Issued, x.Voters())
	}
	r.undo()
	r.do(PaperSealed{Round: "r1", Marks: marksFromLetters("a")})
	r.wantRefusal(InterestDeclared{Unit: "u5", Item: "i2"}, ErrHasVoted)
}

var joinMember = MembershipChanged{Unit: "u9", How: Joined, Name: "Báo Pháp luật", Status: Present}

func init() {
	goldenRecords["every-joiner"] = func(r *harness) {
		r.do(Created{defaultSetup()}, ItemBegun{"i1"}, joinMember, Closed{})
	}
}

func TestLate_IsFalseForMemberPresentOnJoining(t *testing.T) {
	r := newRunningMeeting(t, keepSetup)
	r.do(joinMember, UnitsMarked{[]ID{"u5"}, Present})
	if joiner, other := r.m.Late(r.m.Unit("u9")), r.m.Late(r.m.Unit("u5")); joiner || !other {
		t.Errorf("Late is %v for the new member and %v for the latecomer", joiner, other)
	}
}
