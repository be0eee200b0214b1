package meeting

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"
)

func TestTimeline_NeverDiffersFromMeeting(t *testing.T) {
	t.Parallel()
	kinds := []string{
		"units-marked/1", "units-marked/1", "units-marked/1", "stay-corrected/1", "membership-changed/1",
		"participation-set/1", "attendance-counted/1", "interest-declared/1", "minutes-edited/3", "item-begun/1",
	}
	rapid.Check(t, func(t *rapid.T) {
		d := newGeneratorAt(t, []string{"planned", "item"})
		start := d.r.now
		for range 40 {
			_, _ = d.tryRandomEvent(kinds)
		}

		m, timeline := d.r.m, d.r.m.Timeline()
		var times []time.Time
		for at := start.Add(-time.Hour); !at.After(d.r.now.Add(time.Minute)); at = at.Add(30 * time.Second) {
			times = append(times, at)
		}
		for _, at := range append(times, time.Time{}, endOfTime) {
			if got, want := timeline.QuorumAt(at, "i2"), m.QuorumAt(at, "i2"); got != want {
				t.Fatalf("the quorum at %v is %+v, want %+v", at, got, want)
			}
		}
	})
}

func TestMembersOutside_IgnoresVotersWhomViewLacks(t *testing.T) {
	t.Parallel()
	m := newHarnessAt(t, "opened").m
	for _, view := range []*Meeting{m, m.LeavingOut(func(u *Unit) bool { return u.ID == "u2" })} {
		if got := idsOf(view.MembersOutside(m.Round("r1"))); !slices.Equal(got, []ID{"u5"}) {
			t.Errorf("of %d members, %v are outside, want u5", len(view.Units), got)
		}
	}
}
