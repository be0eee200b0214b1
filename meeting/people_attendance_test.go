package meeting

import (
	"fmt"
	"testing"

	"thuky/meeting/tally"
)

// TestQuorum_NumberNeeded starts with the conference of 2020, at which two
// thirds of 13 members made 9.
func TestQuorum_NumberNeeded(t *testing.T) {
	for _, c := range []struct{ members, num, den, needed int }{
		{13, 2, 3, 9},
		{5, 2, 3, 4},
		{6, 2, 3, 4},
		{12, 2, 3, 8},
		{1, 2, 3, 1},
		{13, 1, 2, 7},
		{13, 1, 1, 13},
	} {
		s := defaultSetup()
		s.Info.Quorum = tally.Fraction{Num: int64(c.num), Den: int64(c.den)}
		s.Units = nil
		var all []ID
		for i := range c.members {
			all = append(all, ID(fmt.Sprint("u", i)))
			s.Units = append(s.Units, NewUnit{ID: all[i], Name: fmt.Sprint("Đơn vị ", i)})
		}
		r := newHarness(t)
		r.do(Created{s})
		if short := all[:c.needed-1]; len(short) > 0 {
			r.do(UnitsMarked{short, Present})
		}
		if q := r.m.Quorum(); q != (Quorum{Members: c.members, Present: c.needed - 1, Needed: c.needed, Met: false}) {
			t.Errorf("%d/%d of %d: %+v, want %d needed", c.num, c.den, c.members, q, c.needed)
		}
		r.do(UnitsMarked{all[c.needed-1 : c.needed], Present})
		if !r.m.Quorum().Met {
			t.Errorf("%d/%d of %d: %d are not enough", c.num, c.den, c.members, c.needed)
		}
	}
}

// TestLate_UsesTimeOfOccurrence checks that arrivals and departures count from
// when they happened, not from when they were entered.
func TestLate_UsesTimeOfOccurrence(t *testing.T) {
	r := newHarnessAt(t, "item") // begun at 13:30 with u1 to u4
	late, early := r.m.Unit("u5"), r.m.Unit("u1")
	if r.m.Late(early) || !late.Arrived().IsZero() || r.m.Late(late) {
		t.Error("u1 was on time and u5 has not arrived, so neither should be late")
	}
	r.now = clock(14, 10)
	r.doBackdated(UnitsMarked{[]ID{"u5"}, Present}, clock(14, 5))
	r.doBackdated(UnitsMarked{[]ID{"u1"}, Left}, clock(14, 8))
	late, early = r.m.Unit("u5"), r.m.Unit("u1")
	if !r.m.Late(late) || !late.Arrived().Equal(clock(14, 5)) {
		t.Errorf("arrived at %v", late.Arrived())
	}
	last := early.Moves[len(early.Moves)-1]
	if early.Status != Left || !last.At.Equal(clock(14, 8)) || early.Arrived().IsZero() {
		t.Errorf("%+v", early)
	}
	if r.m.Present() != 4 || r.m.Counted(Left) != 1 || r.m.Counted(Absent) != 0 {
		t.Errorf("%d present", r.m.Present())
	}
	r.doAt(14, 30, UnitsMarked{[]ID{"u1"}, Present})
	if u := r.m.Unit("u1"); r.m.Late(u) {
		t.Error("a member who left and came back counts as late")
	}
}

func TestLate_NotDuringRollCall(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	late := func(want bool) {
		t.Helper()
		if u := r.m.Unit("u1"); r.m.Late(u) != want {
			t.Errorf("late: %t", !want)
		}
	}
	r.doAt(13, 30, ItemBegun{"i1"})
	r.doAt(13, 35, UnitsMarked{[]ID{"u1"}, Present})
	late(false)
	r.doAt(13, 40, ItemFinished{"i1"})
	late(false)
	r.undo()
	r.undo()
	r.doAt(13, 43, UnitsMarked{[]ID{"u2"}, Present}, ItemBegun{"i2"}, UnitsMarked{[]ID{"u1"}, Present})
	late(true)
	r.do(ItemChanged{NewItem{ID: "i1", Name: "Ổn định", Part: Other, Minutes: 5}}) // an agenda without a roll call
	late(true)
	r.do(ItemChanged{NewItem{ID: "i3", Name: "Điểm danh", Part: RollCall}}) // the roll call is still to come
	late(false)
}

// TestLate_OnlyAfterFirstRollCall checks that the first marking of attendance
// counts as the roll call, whenever it happens.
func TestLate_OnlyAfterFirstRollCall(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	r.doAt(13, 30, ItemBegun{"i1"}, ItemFinished{"i1"}) // the roll call item passes with nobody marked
	r.doAt(13, 40, ItemBegun{"i2"})
	r.doAt(13, 50, UnitsMarked{[]ID{"u1"}, Present})
	r.doAt(14, 10, UnitsMarked{[]ID{"u2"}, Present})
	r.doAt(14, 20, ItemFinished{"i2"}, ItemBegun{"i3"})
	r.doAt(14, 30, UnitsMarked{[]ID{"u3"}, Present})
	var late []ID
	for _, u := range r.m.Units {
		if r.m.Late(u) {
			late = append(late, u.ID)
		}
	}
	if fmt.Sprint(late) != "[u3]" {
		t.Errorf("the late members are %v, want [u3]", late)
	}
}

// TestLate_AfterVoteDuringRollCall checks that a vote ends the roll call, even
// while its item is running.
func TestLate_AfterVoteDuringRollCall(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	r.doAt(13, 30, ItemBegun{"i1"})
	r.doAt(13, 35, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
	motion := MotionRule()
	r.doAt(13, 40, RoundOpened{ID: "r1", Question: "Thông qua chương trình", Rule: &motion})
	r.doAt(13, 45, UnitsMarked{[]ID{"u5"}, Present})
	if !r.m.Late(r.m.Unit("u5")) || r.m.Late(r.m.Unit("u4")) {
		t.Errorf("the roll call was over at %v", r.m.RollCalled())
	}
}

// TestArrived_IgnoresMistakenMark marks a member present, corrects that to
// absent, and then records their real arrival.
func TestArrived_IgnoresMistakenMark(t *testing.T) {
	r := newHarnessAt(t, "planned")
	r.do(UnitsMarked{[]ID{"u5"}, Present}, UnitsMarked{[]ID{"u5"}, Absent})
	r.doAt(13, 30, ItemBegun{"i1"})
	r.doAt(13, 40, ItemFinished{"i1"})
	if !r.m.Unit("u5").Arrived().IsZero() {
		t.Error("the mistaken mark counts as an arrival")
	}
	r.doAt(14, 0, UnitsMarked{[]ID{"u5"}, Present})
	if u := r.m.Unit("u5"); !r.m.Late(u) || !u.Arrived().Equal(clock(14, 0)) {
		t.Errorf("arrived at %v", u.Arrived())
	}
}

// TestAttendee_PrefersSubstitute also checks that the attendee signs the
// pledge.
func TestAttendee_PrefersSubstitute(t *testing.T) {
	r := newHarnessAt(t, "item")
	deputy := Person{Honorific: "bà", Name: "Nguyễn Thị C", Office: "Phó Vụ trưởng"}
	r.do(SubstituteNamed{"u2", deputy, "Giấy uỷ quyền số 05"}, PledgeSigned{[]ID{"u2"}, ""},
		PledgeSigned{[]ID{"u3"}, "Vụ trưởng"})
	u := r.m.Unit("u2")
	signedByDeputy := u.Attendee() == deputy && u.SignedBy == "bà Nguyễn Thị C"
	if !signedByDeputy || deputy.String() != "bà Nguyễn Thị C, Phó Vụ trưởng" {
		t.Errorf("%+v", u)
	}
	r.do(SubstituteNamed{Unit: "u2"})
	u = r.m.Unit("u2")
	if u.Attendee() != u.Representative || u.Authority != "" || u.Attendee().String() != "Đại diện Vụ Tổ chức cán bộ" {
		t.Errorf("%+v", u)
	}
	if r.m.Signed() != 3 || r.m.Unit("u3").SignedBy != "Vụ trưởng" {
		t.Errorf("%d have signed", r.m.Signed())
	}
	r.do(PledgeStruck{"u2", "Ghi nhầm"})
	if r.m.Signed() != 2 {
		t.Errorf("%d have signed", r.m.Signed())
	}
}

// TestGuestsAndOfficers_Order checks that guests are in protocol order, and
// officers in the order of the requested roles.
func TestGuestsAndOfficers_Order(t *testing.T) {
	r := newHarnessAt(t, "planned")
	r.do(GuestAdded{Guest{"g3", Person{Name: "Phan Chí Hiếu"}}, "g1"}, GuestMoved{"g1", ""}, GuestRemoved{"g2"})
	if got := fmt.Sprint(idsOf(r.m.Guests)); got != "[g3 g1]" {
		t.Error(got)
	}
	r.do(OfficerAdded{Officer{"o3", Secretary, Person{Name: "B"}}},
		OfficerAdded{Officer{"o4", Chair, Person{Name: "A"}}})
	var roles string
	for _, o := range r.m.With(Secretary, Chair) {
		roles += string(o.ID) + " "
	}
	if roles != "o3 o1 o4 " {
		t.Error(roles)
	}
}

func TestQuorum_ShareOfZeroIsNoRule(t *testing.T) {
	s, motion := defaultSetup(), MotionRule()
	s.Info.Quorum = tally.Fraction{Den: 1}
	open := RoundOpened{ID: "r1", Question: "Họp hằng quý", Rule: &motion}
	r := newHarness(t)
	r.do(Created{s}, ItemBegun{"i1"})
	r.wantRefusal(open, ErrNoAttendance) // at least one member must still be present
	r.do(UnitsMarked{[]ID{"u1"}, Present}, open)
	if q := r.m.Quorum(); !q.Undecided {
		t.Errorf("the quorum is %+v", q)
	}
}
