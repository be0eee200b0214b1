package meeting

import (
	"maps"
	"reflect"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting/slice"
)

// withoutCheckpoints returns a copy of m that equals any other replay of its record.
func withoutCheckpoints(m *Meeting) Meeting {
	plain := *m
	plain.history.checkpoints, plain.history.workSinceCheckpoint = nil, 0
	return plain
}

// wantEveryStateOfRecord checks that each earlier state of r.m equals a replay of its events from the start.
func (r *harness) wantEveryStateOfRecord() {
	r.t.Helper()
	replayed := &Meeting{}
	for _, e := range r.events {
		if err := replayed.Apply(e); err != nil {
			r.t.Fatalf("event %d: %v", e.Seq, err)
		}
		if got := r.m.AsOf(e.Seq); !reflect.DeepEqual(withoutCheckpoints(got), withoutCheckpoints(replayed)) {
			r.t.Fatalf("the state after %s (%d) is\n%s\nwant\n%s", e.Kind, e.Seq, dumpJSON(got), dumpJSON(replayed))
		}
	}
}

func TestAsOf_NeverReturnsStaleStateFromCheckpoint(t *testing.T) {
	rebuilding := []string{"undone/1", "undone/1", "undone/2", "undone/3", "redone/1", "retimed/1", "revised/1"}
	names := slice.Map(states, func(s state) string { return s.name })
	created := filter(names, func(name string) bool { return name != "empty" })
	rapid.Check(t, func(t *rapid.T) {
		d := newGeneratorAt(t, created)
		for range 60 {
			kinds := slices.Sorted(maps.Keys(randomBodies))
			if d.upTo(2) == 0 {
				kinds = rebuilding
			}
			if b, err := d.tryRandomEvent(kinds); err == nil && rebuildsMeeting(b) {
				d.r.m.history.addCheckpoint() // the meeting is too small to need any
			}
		}

		// A copy must share nothing that its further events change.
		copied := generator{t, new(*d.r)}
		copied.r.m, copied.r.events = d.r.m.AsOf(d.r.m.Head().Seq), slices.Clone(d.r.events)
		for range 10 {
			_, _ = copied.tryRandomEvent(append(rebuilding, "minutes-edited/1", "item-begun/1"))
		}
		d.r.wantEveryStateOfRecord()
	})
}

func TestAddCheckpoint_KeepsFewThatAreSpreadOverRecord(t *testing.T) {
	const events = 1000
	var h history
	for seq := range uint64(events) {
		h.last.Seq = seq + 1
		h.addCheckpoint()
	}

	if n := len(h.checkpoints); n != maxCheckpoints || h.checkpoints[n-1].last.Seq != events {
		t.Fatalf("there are %d checkpoints, up to event %d", n, h.checkpoints[n-1].last.Seq)
	}
	for i, saved := range h.checkpoints[1:] {
		if gap := saved.last.Seq - h.checkpoints[i].last.Seq; gap > 3*events/maxCheckpoints {
			t.Errorf("%d events precede the checkpoint at %d", gap, saved.last.Seq)
		}
	}
}
