package meeting

import (
	"slices"
	"strings"
	"testing"
	"time"
)

// TestDelay_IsMeasuredAgainstPlan uses four items of 10, 20, 30 and 5 minutes,
// planned from 13:30 to 14:35.
func TestDelay_IsMeasuredAgainstPlan(t *testing.T) {
	r := newHarnessAt(t, "planned")
	end := func(now, want time.Time, delay time.Duration) {
		t.Helper()
		if got := r.m.ExpectedEnd(now); !got.Equal(want) {
			t.Errorf("at %s the end is expected at %s, want %s", now.Format("15:04"), got.In(hanoi).Format("15:04"),
				want.Format("15:04"))
		}
		if got := r.m.Delay(now); got != delay {
			t.Errorf("at %s the delay is %v, want %v", now.Format("15:04"), got, delay)
		}
	}
	end(clock(9, 0), clock(14, 35), 0)                // before the planned start
	end(clock(13, 40), clock(14, 45), 10*time.Minute) // past the planned start, but not begun
	r.doAt(13, 40, ItemBegun{"i1"})
	end(clock(13, 45), clock(14, 45), 10*time.Minute)
	end(clock(13, 55), clock(14, 50), 15*time.Minute) // the item takes longer
	r.doAt(13, 55, ItemBegun{"i2"})
	end(clock(13, 55), clock(14, 50), 15*time.Minute)
	r.doAt(13, 56, ItemSkipped{"i4", "Đã phát tài liệu"})
	end(clock(13, 56), clock(14, 45), 10*time.Minute)
	r.doAt(13, 57, ItemInserted{NewItem{ID: "i5", Name: "Giải lao", Type: Other, Minutes: 15}, "i3", false})
	end(clock(13, 57), clock(15, 0), 25*time.Minute) // an inserted item is not in the plan, so it adds to the delay
	r.doAt(13, 58, ItemChanged{NewItem{ID: "i3", Name: "Thảo luận", Type: Discussion, Minutes: 50}})
	end(clock(13, 58), clock(15, 20), 45*time.Minute) // extending an item also adds to the delay
	r.doAt(14, 0, ItemFinished{"i2"})                 // ten minutes early
	end(clock(14, 0), clock(15, 5), 30*time.Minute)
	if !r.m.PlannedEnd().Equal(clock(14, 35)) {
		t.Errorf("the plan ends at %v", r.m.PlannedEnd())
	}
}

func TestPlannedEnd_FollowsChangesBeforeMeeting(t *testing.T) {
	r := newHarnessAt(t, "planned")
	r.do(ItemInserted{NewItem{ID: "i5", Name: "Văn nghệ", Type: Other, Minutes: 15}, "i1", true})
	r.do(ItemChanged{NewItem{ID: "i1", Name: "Điểm danh", Type: RollCall, Minutes: 20}})
	if got := r.m.PlannedEnd(); !got.Equal(clock(15, 0)) || r.m.Delay(plannedStart) != 0 {
		t.Errorf("planned until %v, delay %v", got, r.m.Delay(plannedStart))
	}
	if r.m.NextItem().ID != "i5" || r.m.Items[0].Inserted {
		t.Error("the inserted item is not the first planned item")
	}
}

// TestItemBegun_ResumesItem checks that an item's spans add up, and that only
// one item runs at a time.
func TestItemBegun_ResumesItem(t *testing.T) {
	r := newHarnessAt(t, "planned")
	r.doAt(13, 30, ItemBegun{"i1"})
	r.doAt(13, 40, ItemBegun{"i2"})
	r.doAt(13, 50, ItemBegun{"i1"})
	r.doAt(13, 53, ItemFinished{"i1"})
	it := r.m.Item("i1")
	if got := it.Elapsed(clock(15, 0)); got != 13*time.Minute || it.State() != ItemDone || len(it.Spans) != 2 {
		t.Errorf("%v, %+v", got, it)
	}
	r.do(ItemSkipped{"i3", "Hết giờ"}, ItemBegun{"i3"})
	if got := r.m.Item("i3"); got.State() != ItemRunning || got.Skipped || got.Reason != "" {
		t.Errorf("the item is still skipped after it began: %+v", got)
	}
	if r.m.RunningItem().ID != "i3" || r.m.NextItem().ID != "i4" {
		t.Error("wrong item")
	}
	r.do(ItemMoved{"i4", "i1"}, ItemMoved{"i2", ""})
	if got := idsOf(r.m.Items); !slices.Equal(got, []ID{"i4", "i1", "i3", "i2"}) {
		t.Errorf("order %v", got)
	}
}

// TestSpeech_ElapsedExcludesPauses also checks that a speech belongs to the
// item in which it began.
func TestSpeech_ElapsedExcludesPauses(t *testing.T) {
	r := newHarnessAt(t, "item")
	r.doAt(14, 0, SpeechBegun{"s1"})
	r.doAt(14, 3, SpeechPaused{"s1"})
	r.doAt(14, 5, ItemBegun{"i3"}, SpeechBegun{"s1"})
	s := r.m.Speaking()
	if got := s.Elapsed(clock(14, 8)); got != 5*time.Minute || s.Limit() != 5*time.Minute || s.Item != "i2" {
		t.Errorf("%v of %v, in item %s", got, s.Limit(), s.Item)
	}
	r.doAt(14, 9, SpeechEnded{"s1"})
	s = r.m.Speeches[0]
	if s.State() != SpeechOver || s.Elapsed(clock(16, 0)) != 6*time.Minute || r.m.Speaking() != nil {
		t.Errorf("%+v", s)
	}
}

// TestNumberItems_KeepsNumbersDuringMeeting checks that the numbers on the
// printed notice stay valid when the chair reorders the agenda.
func TestNumberItems_KeepsNumbersDuringMeeting(t *testing.T) {
	r := newHarness(t)
	numbers := func() string {
		var all []string
		for _, it := range r.m.Items {
			all = append(all, it.Number+" "+string(it.ID))
		}
		return strings.Join(all, ", ")
	}
	more := func(id, before ID) ItemInserted {
		return ItemInserted{ID: id, Name: "Việc đột xuất " + string(id), Type: Other, Before: before}
	}
	r.do(Created{defaultSetup()}, ItemMoved{Item: "i3", Before: "i1"}, ItemMoved{Item: "i3"})
	r.now = plannedStart
	r.do(ItemBegun{"i1"}, more("x", "i3"), more("y", "i3"), ItemMoved{Item: "i3", Before: "i2"}, more("z", "i2"))
	if got, want := numbers(), "1 i1, 4 i3, 4a z, 2 i2, 3 i4, 3a x, 3b y"; got != want {
		t.Errorf("the items are %s, want %s", got, want)
	}
}
