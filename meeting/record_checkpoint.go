package meeting

import (
	"maps"
	"slices"
)

// An undo or a correction rebuilds the whole meeting, so a record with many is slow to replay. The
// state after such an event follows from its history alone. A checkpoint is a copy of that history,
// from which a replay can start with a single rebuild.

const (
	// checkpointInterval is the work of the rebuilds between two checkpoints, in events and members.
	// It takes a few milliseconds, so most small meetings never need a checkpoint.
	checkpointInterval = 1500

	maxCheckpoints = 32 // limits their memory
)

// rebuildsMeeting reports whether applying b rebuilds the meeting from the events in force.
func rebuildsMeeting(b Body) bool {
	switch b.(type) {
	case Undone, UndoneAlone, Retracted, Redone, Retimed, Revised:
		return true
	}
	return false
}

// noteRebuild adds a checkpoint if one is due. The last event must have rebuilt m.
//
// If the event logged a changed result, the checkpoint waits for the next rebuild. Until then the
// logged result shares memory with the live vote, which later events modify.
func (m *Meeting) noteRebuild() {
	h := &m.history
	h.workSinceCheckpoint += len(h.done) + len(m.Units)
	if h.workSinceCheckpoint >= checkpointInterval && !h.logSharesVotes {
		h.addCheckpoint()
	}
}

// addCheckpoint saves a copy of h. If there are then too many, it drops the checkpoint that leaves
// the smallest gap.
func (h *history) addCheckpoint() {
	h.workSinceCheckpoint = 0
	saved := h.clone()
	saved.checkpoints = nil
	all := append(slices.Clone(h.checkpoints), &saved)

	if len(all) > maxCheckpoints {
		gapWithout := func(i int) uint64 { return all[i+1].last.Seq - all[i-1].last.Seq }
		dropped := 1
		for i := 2; i < len(all)-1; i++ {
			if gapWithout(i) < gapWithout(dropped) {
				dropped = i
			}
		}
		all = slices.Delete(all, dropped, dropped+1)
	}
	h.checkpoints = all
}

// clone returns a copy of h to which events can be added without changing h.
func (h history) clone() history {
	h.done, h.undone, h.trail = slices.Clone(h.done), slices.Clone(h.undone), slices.Clip(h.trail)
	h.edits = minutesEdits{maps.Clone(h.edits.wordings), maps.Clone(h.edits.orders), maps.Clone(h.edits.sections)}
	h.facts = factHistory{slices.Clip(h.facts.changes), maps.Clone(h.facts.typedLines)}
	h.versions = maps.Clone(h.versions)
	for key, places := range h.versions {
		h.versions[key] = slices.Clip(places)
	}
	return h
}

// CopyLater returns a function that builds a copy of m as it is now. That function may run in
// another goroutine, while m changes. The copy of a view from [Meeting.Public] is such a view too.
func (m *Meeting) CopyLater() func() *Meeting {
	record := &Meeting{history: history{last: m.Head(), trail: m.Trail(), checkpoints: m.history.checkpoints}}
	isRedacted := m.IsRedacted()
	return func() *Meeting {
		whole := record.AsOf(record.Head().Seq)
		if isRedacted {
			return whole.Public()
		}
		return whole
	}
}

// advance brings earlier, an empty or earlier state of the meeting, to its state after the event numbered
// seq. It starts from the last checkpoint on the way, if there is one.
func (h *history) advance(earlier *Meeting, seq uint64) {
	seq = min(seq, h.last.Seq)
	for i, saved := range slices.Backward(h.checkpoints) {
		if at := saved.last.Seq; earlier.history.last.Seq < at && at <= seq {
			earlier.history = saved.clone()
			earlier.history.checkpoints = h.checkpoints[:i+1]
			earlier.rebuild(earlier.history.done)
			break
		}
	}

	earlier.replaySteps(h.trail[earlier.history.last.Seq:seq], nil)
}
