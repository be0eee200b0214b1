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

// makeCheckpointDue lets the next rebuild add a checkpoint, although the meeting is small.
func (r *harness) makeCheckpointDue() { r.m.history.workSinceCheckpoint = checkpointInterval }

// wantEveryStateOfRecord checks that each earlier state of r.m equals a replay of its events from the start.
func (r *harness) wantEveryStateOfRecord() {
	r.t.Helper()
	var seqs []uint64
	replayed := &Meeting{}
	for _, e := range r.events {
		if e.Seq%3 == 0 {
			seqs = append(seqs, e.Seq)
		}
		if err := replayed.Apply(e); err != nil {
			r.t.Fatalf("event %d: %v", e.Seq, err)
		}
		if got := r.m.AsOf(e.Seq); !reflect.DeepEqual(withoutCheckpoints(got), withoutCheckpoints(replayed)) {
			r.t.Fatalf("the state after %s (%d) is\n%s\nwant\n%s", e.Kind, e.Seq, dumpJSON(got), dumpJSON(replayed))
		}
	}

	for then := range r.m.StatesAfter(slices.Values(seqs)) {
		if !reflect.DeepEqual(withoutCheckpoints(then), withoutCheckpoints(r.m.AsOf(seqs[0]))) {
			r.t.Fatalf("StatesAfter differs from AsOf at event %d", seqs[0])
		}
		seqs = seqs[1:]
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
			d.r.makeCheckpointDue()
			_, _ = d.tryRandomEvent(kinds)
		}

		// A copy must share nothing that its further events change.
		copied := generator{t, new(*d.r)}
		copied.r.m, copied.r.events = d.r.m.CopyLater()(), slices.Clone(d.r.events)
		for range 10 {
			_, _ = copied.tryRandomEvent(append(rebuilding, "minutes-edited/1", "item-begun/1"))
		}
		d.r.wantEveryStateOfRecord()
	})
}

func TestCopyLater_IgnoresLaterEvents(t *testing.T) {
	r := newHarnessAt(t, "item")
	r.do(DecisionMade{"first", "Mua máy"})
	later, want := r.m.CopyLater(), r.m.AsOf(r.m.Head().Seq)

	r.makeCheckpointDue()
	r.do(Undone{r.m.Head().Seq})
	r.do(DecisionMade{"second", "Thuê máy"})

	if got := later(); !reflect.DeepEqual(got, want) {
		t.Errorf("the copy is\n%s\nwant\n%s", dumpJSON(got), dumpJSON(want))
	}
}

func TestCopyLater_KeepsPublicViewRedacted(t *testing.T) {
	r := newHarnessAt(t, "item")
	r.do(DecisionMade{"secret", "Mua máy"})
	r.do(ConfidentialitySet{Item: "i2", Confidential: true})

	if copied := r.m.Public().CopyLater()(); !copied.IsRedacted() || copied.Decision("secret") != nil {
		t.Error("the copy of a public view has a confidential decision")
	}
}

func TestAsOf_StartsAtCheckpointAfterManyUndos(t *testing.T) {
	r := newHarnessAt(t, "called")
	for range checkpointInterval / len(r.m.InForce()) {
		r.do(DecisionMade{"first", "Mua máy"}, DecisionMade{"second", "Thuê máy"})
		r.undo()
		r.undo()
	}

	if len(r.m.history.checkpoints) == 0 {
		t.Error("the meeting has no checkpoint")
	}
}

func TestAsOf_SharesNoChangedResultWithLiveVote(t *testing.T) {
	r, _ := putThreeMotionsTogether(t)
	r.do(TotalsEntered{"r1", handTotals(4, 0)})
	r.declare("r1")
	r.do(Closed{Draft: true})

	r.makeCheckpointDue()
	r.revise(replacing(TotalsEntered{"r1", handTotals(3, 1)}))
	r.do(MotionCorrected{Round: "r1", Texts: []TextCorrection{{"Mua máy", "Mua máy in"}}})
	r.wantEveryStateOfRecord()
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
