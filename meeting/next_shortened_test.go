package meeting

import (
	"testing"
	"time"
)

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
