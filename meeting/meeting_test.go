package meeting

import (
	"errors"
	"slices"
	"testing"

	"thuky/meeting/tally"
)

// TestAFoldStopsBeforeWhatCannotBe and gives the meeting as it stood: a damaged record can still be read up to there.
func TestAFoldStopsBeforeWhatCannotBe(t *testing.T) {
	r := stage(t, "item")
	events := append(slices.Clone(r.events), r.forge(ItemBegun{"i2"}, r.now), r.forge(ItemBegun{"i3"}, r.now))
	m, err := Fold(events)
	if !errors.Is(err, ErrItemRunning) || err.Error() != "meeting: the item is running: Báo cáo" {
		t.Errorf("%v", err)
	}
	alike(t, m, r.m)
	unknown := r.events[len(r.events)-1]
	unknown.Kind = "item-begun/9"
	unknown = unknown.Seal(r.m.Head())
	if err := r.m.Apply(unknown); !errors.Is(err, ErrUnknownKind) {
		t.Errorf("%v", err)
	}
	r.sound()
}

// TestAStandardAgendaCanBeSetUp: its items are in form, each with an identity, and of every part but other, and but the
// minutes of an earlier meeting and what it left to follow up, which the first of them does not have. An
// added part need not be there.
func TestAStandardAgendaCanBeSetUp(t *testing.T) {
	r := newRoom(t)
	s := setup()
	s.Items = StandardAgenda("item", 2020)
	r.do(Created{s})
	if r.m.Items[3].Name != "Báo cáo tổng kết năm 2020, phương hướng năm 2021" {
		t.Errorf("%q", r.m.Items[3].Name)
	}
	for _, p := range Parts() {
		if p != Other && p != FollowUp && p != LastTime && !p.row().added && !r.m.onAgenda(p) {
			t.Errorf("no item for %s", p)
		}
	}
	if got := Summarize("m1", r.m); got.State != Planned || got.Units != 5 || got.Events != 1 || got.Year != 2020 || got.ID != "m1" {
		t.Errorf("%+v", got)
	}
}

// TestListsAreTheCallersOwn: what a caller does to one changes nothing here.
func TestListsAreTheCallersOwn(t *testing.T) {
	Parts()[0], Methods()[0] = "x", "x"
	if Parts()[0] != RollCall || Methods()[0] != SecretPapers {
		t.Error("written to")
	}
	r := stage(t, "opened")
	r.m.OpenRounds()[0] = nil
	r.m.Actions()[0].Event.Seq = 9
	if len(r.m.OpenRounds()) != 1 || r.m.Rounds[0] == nil {
		t.Error("written to")
	}
	r.sound()
}

// TestCountingNeedsWhatWasIssued: the reason is told before there is anything to count.
func TestCountingNeedsWhatWasIssued(t *testing.T) {
	r := stage(t, "opened")
	if _, err := r.m.Declare(r.m.Round("r1"), ""); !errors.Is(err, ErrIssuedFirst) {
		t.Errorf("%v", err)
	}
	r.do(PapersIssued{"r1", 4})
	if v, err := r.m.Round("r1").Count(); err != nil || v.Status != tally.Short || v.Returned != 0 {
		t.Errorf("an empty pile: %+v, %v", v, err)
	}
}

// sixUnits is a cluster of six units that elects by at least 4/5 of its members; one of them is away.
func sixUnits(t tb) *room {
	t.Helper()
	s := setup()
	s.Units = append(s.Units, NewUnit{ID: "u6", Name: "Viện kiểm sát huyện F"})
	fourFifths := Rule{Method: SecretPapers, Rule: tally.Default(tally.Members), Source: "Thông tư 01/2019/TT-VKSTC"}
	fourFifths.Threshold, fourFifths.Strict = tally.Fraction{Num: 4, Den: 5}, false
	flag, team := fourFifths, fourFifths
	flag.Quota, flag.Marks = 1, 2
	team.Method, team.Recuse = RollCallVote, true
	s.Titles = []NewTitle{
		{ID: "flag", Name: "Cờ thi đua ngành", Rule: flag},
		{ID: "team", Name: "Tập thể lao động tiên tiến", Rule: team},
	}
	r := newRoom(t)
	r.do(Created{s}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4", "u5"}, Present}, UnitsMarked{[]ID{"u6"}, Excused})
	r.now = start
	r.do(ItemBegun{"i3"})
	for _, n := range []struct{ title, id, unit ID }{
		{"flag", "n1", "u1"}, {"flag", "n2", "u2"}, {"flag", "n3", "u3"}, {"team", "n4", "u4"}, {"team", "n6", "u6"},
	} {
		r.do(Nominated{n.title, NewNominee{ID: n.id, Unit: n.unit}})
	}
	r.do(NominationsClosed{"flag"}, NominationsClosed{"team"})
	return r
}

// TestAnAfternoonOfSixUnits tells the whole of a count: a tie, a paper taken back, an over-marked one, a second count
// with one difference, a run-off with a blank paper, and a roll call in which a unit does not vote on itself.
func TestAnAfternoonOfSixUnits(t *testing.T) {
	r := sixUnits(t)
	r.do(RoundOpened{ID: "r1", Title: "flag", Written: 1}, PapersIssued{"r1", 6})
	r.seal("r1", "110 11. 1..")
	r.undo() // the third was misread
	r.seal("r1", "11. 110 11. 111")
	first := r.m.Round("r1")
	if why := first.Invalid(first.Papers[5]); why != tally.ReasonOverMarked {
		t.Errorf("the last paper is invalid for %q", why)
	}
	r.do(RecountBegun{Round: "r1", Teller: "Trần Thị B"})
	r.recount("110 11. 11. 100 11. 111")
	r.do(RecountEnded{"r1"})
	if d := r.m.Round("r1").Differences(); len(d) != 1 || d[0].Number != 4 {
		t.Fatalf("%+v", d)
	}
	r.do(DifferenceSettled{Round: "r1", Paper: 4, Marks: marks(t, "110"), Reason: "Ba người cùng xem phiếu"})
	v := r.declare("r1")
	want := []tally.NameResult{
		{Name: "Văn phòng Bộ", Agree: 5, Base: 6, Needed: 5, Percent: "83,33", Passes: true},
		{Name: "Vụ Tổ chức cán bộ", Agree: 5, Base: 6, Needed: 5, Percent: "83,33", Passes: true},
		{Name: "Vụ Hợp tác quốc tế", Disagree: 2, None: 3, Base: 6, Needed: 5, Percent: "0"},
	}
	if !slices.Equal(v.Names, want) || v.Status != tally.Tied || v.Open != 1 || v.Valid != 5 || v.InvalidReasons[tally.ReasonOverMarked] != 1 || !v.Balanced {
		t.Errorf("%+v", v)
	}

	r.do(RoundOpened{ID: "r2", Title: "flag", Written: 1}, PapersIssued{"r2", 6})
	r.seal("r2", ".1 01 .1 .1 01 ..")
	v = r.declare("r2")
	if !slices.Equal(v.Elected, []string{"Vụ Tổ chức cán bộ"}) || v.Status != tally.Decided || v.Blank != 1 || v.Valid != 6 || len(v.Names) != 2 {
		t.Errorf("%+v", v)
	}

	r.do(RoundOpened{ID: "r3", Title: "team"})
	for _, u := range []ID{"u1", "u2", "u3", "u5"} {
		r.do(VoteCast{"r3", u, marks(t, "11")})
	}
	r.refuse(VoteCast{"r3", "u4", marks(t, "10")}, ErrRecused)
	r.do(VoteCast{"r3", "u4", marks(t, ".0")})
	v = r.declare("r3")
	want = []tally.NameResult{
		{Name: "Thanh tra Bộ", Agree: 4, Recused: 1, Base: 5, Needed: 4, Percent: "80", Passes: true, Elected: true},
		{Name: "Viện kiểm sát huyện F", Agree: 4, Disagree: 1, Away: 1, Base: 5, Needed: 4, Percent: "80", Passes: true, Elected: true}, // not there, and measured alike
	}
	if !slices.Equal(v.Names, want) {
		t.Errorf("%+v", v)
	}
	r.do(Closed{})
	var struck int
	for _, d := range r.m.Decisions {
		if d.Struck != "" {
			struck++
		}
	}
	if len(r.m.Decisions) != 2 || struck != 0 {
		t.Errorf("%d decisions, %d struck", len(r.m.Decisions), struck)
	}
	r.sound()
}
