package meeting

import (
	"testing"
	"time"
	_ "time/tzdata"
)

func TestAfterIn_FollowsSummerTime(t *testing.T) {
	london, err := time.LoadLocation("Europe/London")
	if err != nil {
		t.Fatal(err)
	}
	s := defaultSetup()
	s.Info.Settings.Every = Monthly
	s.Info.Start, s.Info.Locale = StartIn(time.Date(2020, 10, 13, 19, 30, 0, 0, time.UTC), Britain, london)
	r := newHarness(t)
	r.do(Created{s}, ItemBegun{"i1"}, Closed{})

	// A machine in another zone cannot know that the clocks change.
	for local, want := range map[*time.Location]string{london: "19:30", Zone: "18:30"} {
		next, err := Inheritance{Last: r.m}.Copy(CopyOptions{Local: local, NewID: r.newID})
		if err != nil {
			t.Fatal(err)
		}
		info := next.Bodies[0].(Created).Info
		utc, shown := info.Start.UTC().Format("15:04"), info.Start.In(info.Locale.Zone()).Format("January 15:04")
		if utc != want || shown != "November 19:30" {
			t.Errorf("in %v the meeting starts at %s UTC, shown as %s; want %s UTC", local, utc, shown, want)
		}
	}
}

func TestNextMeeting_DropsDeferredItemOnceItIsTaken(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, ItemBegun{"i1"},
		ItemInserted{ID: "i9", Name: "Trụ sở", Type: Other})
	r.do(ItemNoted{"i9", "Có báo giá"}, Closed{})
	for _, take := range []bool{false, true} {
		bodies, err := nextMeeting(r.m, r.newID)
		if err != nil {
			t.Fatal(err)
		}
		r = newHarness(t)
		r.do(bodies...)
		carried := filter(r.m.Items, (*Item).isCarriedOver)
		if len(carried) != 1 || carried[0].Note != "Có báo giá" {
			t.Fatalf("the items that are carried over are %+v", carried)
		}
		r.do(ItemBegun{r.m.Items[0].ID})
		if take {
			r.do(ItemBegun{carried[0].ID})
		}
		r.do(Closed{})
	}
	bodies, err := nextMeeting(r.m, r.newID)
	if n := len(bodies[0].(Created).Items); err != nil || n != len(defaultSetup().Items) {
		t.Errorf("the third agenda has %d items (error %v)", n, err)
	}
}

func TestNextMeeting_KeepsWaitingMotionSpecial(t *testing.T) {
	r := newHarness(t)
	motion := Submission{ID: "s1", Question: "Sửa điều lệ", Rule: MotionRule(), Special: true}
	r.do(Created{defaultSetup()}, MotionSubmitted{"i2", motion}, ItemBegun{"i1"}, Closed{})
	bodies, err := nextMeeting(r.m, r.newID)
	if err != nil {
		t.Fatal(err)
	}
	var carried MotionSubmitted
	for _, b := range bodies {
		if submitted, ok := b.(MotionSubmitted); ok {
			carried = submitted
		}
	}
	if carried.Question != motion.Question || !carried.Special {
		t.Errorf("the next meeting has the motion %+v", carried)
	}
}

func TestNextMeeting_CarriesAssistantInItsOwnField(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, ItemBegun{"i1"},
		ActionGiven{NewAction{ID: "v1", Text: "Lập dự toán", Owner: "An"}, "Bình"}, Closed{})
	for range 2 { // it stays open for two more meetings
		bodies, err := nextMeeting(r.m, r.newID)
		if err != nil {
			t.Fatal(err)
		}
		r = newHarness(t)
		r.do(bodies...)
		if a := r.m.Carried()[0]; a.Owner != "An" || a.With != "Bình" {
			t.Fatalf("the owner is %q, with %q", a.Owner, a.With)
		}
		r.do(ItemBegun{r.m.Items[0].ID}, Closed{})
	}
}

func TestNextMeeting_TakesFinalNames(t *testing.T) {
	r, s := newHarness(t), defaultSetup()
	s.Items = []NewItem{
		{ID: "i1", Name: "Secretary's report", Type: Other},
		{ID: "i3", Name: "Roof", Type: Other},
	}
	r.do(Created{s}, ItemBegun{"i1"}, HouseStyleSet{HouseStyle{Terms: []Term{{"Secretary", "Clerk"}}}})
	r.do(ItemChanged{NewItem{ID: "i1", Name: "Clerk's report", Type: Other}})
	r.do(ItemChanged{NewItem{ID: "i3", Name: "Roof: the leak in May", Type: Other}}, Closed{})
	bodies, err := nextMeeting(r.m, r.newID)
	if err != nil {
		t.Fatal(err)
	}
	items := bodies[0].(Created).Items
	if len(items) != 2 || items[0].Name != "Clerk's report" || items[1].Name != "Roof: the leak in May" {
		t.Errorf("the next agenda is %+v", items)
	}
}

func init() {
	goldenRecords["shortened-item"] = func(r *harness) {
		r.do(Created{defaultSetup()}, ProgrammeSet{Items: []ItemSlot{
			{"i1", Slot{Lines: []string{"Xem tài liệu số 7."}}},
			{"i2", Slot{At: "14:30", Lines: []string{"Đọc đơn khiếu nại."}}},
		}})
		r.do(CarriedRevised{Shortened: []ID{"i2"}}, ItemBegun{"i1"}, Closed{})
	}
}

func TestCarriedRevised_StoredRecordShortensOneItem(t *testing.T) {
	var m Meeting
	for _, line := range goldenLines(t, "shortened-item") {
		if e, err := DecodeEvent(line); err != nil || m.Apply(e) != nil {
			t.Fatalf("cannot load %s", line)
		}
	}

	if got := m.Trail()[2].Event.Kind; got != "carried-revised/1/shortened" {
		t.Errorf("the revision is stored as %s", got)
	}
	for _, view := range []*Meeting{&m, m.Prepared()} {
		if kept, cut := view.Item("i1").Slot, view.Item("i2").Slot; kept.Lines == nil || !cut.Equal(Slot{At: "14:30"}) {
			t.Errorf("the slots are %+v and %+v", kept, cut)
		}
	}
}

func TestWithoutDates_IgnoresOnlyDates(t *testing.T) {
	last := time.Date(2026, time.December, 1, 0, 0, 0, 0, time.UTC)
	for _, s := range []string{"In December 2026", "Lương Tháng 12/2026", "Season 2026/27", "Năm học 2025 - 2026"} {
		next := advanceYears(advanceMonth(s, last, last.AddDate(0, 1, 0)), last.Year())
		if next == s || WithoutDates(next) != WithoutDates(s) {
			t.Errorf("%q gives %q, and %q gives %q", s, WithoutDates(s), next, WithoutDates(next))
		}
	}

	const undated = "The Mayor owes £1500 for flat 20."
	if got := WithoutDates(undated); got != undated {
		t.Errorf("got %q", got)
	}
}
