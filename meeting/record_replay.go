package meeting

import (
	"iter"
	"math"
	"slices"
)

// This file builds and checks states of a meeting by replaying its events.

// rebuild recomputes the state of the meeting from the given events, which must
// be valid in that order. It keeps the rest of the history. Starting from
// scratch ensures that undone events leave nothing behind.
func (m *Meeting) rebuild(done []Step) {
	again, changes := &Meeting{}, m.history.facts.changesAmong(done)
	t := collectCorrectedTimes(done)
	for _, s := range done {
		changes = again.applyFactChanges(changes, s.Event.Seq)
		if _, ok := s.Body.(Retimed); !ok {
			s.Body.apply(again, t.applyTo(s.Event))
		}
	}
	again.applyFactChanges(changes, math.MaxUint64)
	m.replaceState(again, done)
}

// replaceState overwrites m with again, which was built from done, but keeps the history of m.
func (m *Meeting) replaceState(again *Meeting, done []Step) {
	again.history = m.history
	again.history.done, again.history.lacksLastEvent, again.history.logSharesVotes = done, false, false
	again.arrangeTypedLines()
	*m = *again
}

// checkSequence returns an error if the current rules reject a modified copy of
// the meeting's events, in which some have another time, are reordered or are
// omitted. The parameter "known" is the number of unchanged events at the
// start, which are not checked.
//
// If the current rules reject an event even in its original position, it was
// recorded under earlier rules. It then only has to pass checkCanApplyOnLoad.
func (m *Meeting) checkSequence(done []Step, known int) error {
	if m.history.facts.simulate(done, known, checkStepRules) == nil {
		return nil
	}
	earlier := map[uint64]bool{}
	_ = m.history.facts.simulate(m.history.done, known, func(m *Meeting, s Step) error {
		earlier[s.Event.Seq] = checkStepRules(m, s) != nil
		return nil
	})
	return m.history.facts.simulate(done, known, func(m *Meeting, s Step) error {
		if earlier[s.Event.Seq] {
			return checkStepReplay(m, s)
		}
		return checkStepRules(m, s)
	})
}

// checkStepRules returns an error if the current rules do not allow s as the
// next event of the meeting.
func checkStepRules(m *Meeting, s Step) error { return m.Check(s.Body, s.Event.Occurred) }

// checkStepReplay returns an error if the stored event s cannot be applied as
// the next event of the meeting.
func checkStepReplay(m *Meeting, s Step) error {
	return m.checkCanApplyOnLoad(s.Body, s.Event.Occurred)
}

// simulate applies the given events to an empty meeting, with their corrected
// times and among the changes in facts. It calls the check function before each
// event, and returns the first error. The parameter "known" is the number of
// events at the start that are assumed to be valid and are not checked.
func (facts factHistory) simulate(done []Step, known int, check func(m *Meeting, s Step) error) error {
	m, changes := &Meeting{}, facts.changesAmong(done)
	m.history.facts.typedLines = facts.typedLines
	t := collectCorrectedTimes(done)
	for i, s := range done {
		switch s.Body.(type) {
		case Retimed, Revised:
			continue
		}
		changes = m.applyFactChanges(changes, s.Event.Seq)
		s.Event = t.applyTo(s.Event)
		if i >= known {
			if err := check(m, s); err != nil {
				return err
			}
		}
		s.Body.apply(m, s.Event)
		m.history.last = s.Event // lets Check see that the meeting has been created
	}
	return nil
}

// Replay applies the meeting's events again from the start, and calls the given
// function with each event and the state before it. The function must not
// modify or retain that state, which is reused for the next event.
//
// Unlike [Meeting.StatesAfter], it takes shortcuts. The state before an undo may lack the effect of
// the undone event, and typed decisions and actions may not have their order or their items yet.
func (m *Meeting) Replay(visit func(before *Meeting, s Step)) {
	new(Meeting).replaySteps(m.history.trail, visit)
}

// StatesAfter yields, in order, the state of the meeting after each of the events with the given numbers. It is
// quicker than [Meeting.Replay]. The caller must not modify or retain a state, which is reused for the next.
func (m *Meeting) StatesAfter(seqs iter.Seq[uint64]) iter.Seq[*Meeting] {
	return func(yield func(*Meeting) bool) {
		then := &Meeting{}
		for _, seq := range slices.Sorted(seqs) {
			m.history.advance(then, seq)
			if !yield(then) {
				return
			}
		}
	}
}

// ReplayCorrections is like [Meeting.Replay], but visits only [Revised], [Retracted] and
// [CountReopened], and also gives the state after each.
func (m *Meeting) ReplayCorrections(visit func(before, after *Meeting, s Step)) {
	state := &Meeting{}
	for _, s := range m.history.trail {
		switch s.Body.(type) {
		case Revised, Retracted, CountReopened:
			m.history.advance(state, s.Event.Seq-1)
			before := *state
			if _, changesInPlace := s.Body.(CountReopened); changesInPlace {
				before.rebuild(before.history.done)
			}
			state.applyStep(s)
			visit(&before, state, s)
		}
	}
}

// WithoutLast returns the state that undoing the last user action would
// produce. It does not change m.
func (m *Meeting) WithoutLast() *Meeting {
	before := &Meeting{history: m.history}
	before.rebuild(slices.Clip(m.stepsBefore(max(0, m.lastActionStart(anyEvent)))))
	return before
}

// Prepared returns the state of the meeting just before its first agenda item
// began, so that documents sent out in advance can be reproduced. The only later
// events that it applies are corrections of typing errors in motions, and of
// the type of an election or award. It returns m itself if no item has begun, and
// never changes m.
func (m *Meeting) Prepared() *Meeting {
	if s := m.history.withheld; s != nil {
		return s.redactedCopyOf(s.m.Prepared())
	}
	begun := m.openingIndex()
	if begun < 0 {
		return m
	}
	before := &Meeting{history: m.history}

	// Lines that were typed before the opening count, because an entry may refer to their people or actions.
	before.history.facts.changes = filter(m.history.facts.changes, func(c factChange) bool {
		return c.revision != nil || c.seq < m.history.done[begun].Event.Seq
	})
	before.rebuild(slices.Clip(m.history.done[:begun]))
	if m.takesGivenTimes() { // a page gets its title and date after it opens
		before.Info = m.Info
	}
	for _, s := range m.history.done[begun:] {
		if b, ok := s.Body.(MotionCorrected); ok {
			b.correctMotionInEarlierAgenda(before, m)
		}
		if b, ok := s.Body.(Classified); ok {
			b.apply(before, s.Event)
		}
	}
	return before
}

// InForce returns the events that have not been undone, oldest first, as any
// [Revised] has left them. Several may then have the same number.
// It omits edits of the minutes ([MinutesEdited]), which are outside the
// undo stack. The caller must not modify the slice.
func (m *Meeting) InForce() []Step { return m.history.done }

// TimedSteps returns a copy of the events that have not been undone, oldest first,
// with any corrected times applied.
func (m *Meeting) TimedSteps() []Step {
	acts := slices.Clone(m.history.done)
	t := collectCorrectedTimes(acts)
	for i := range acts {
		acts[i].Event = t.applyTo(acts[i].Event)
	}
	return acts
}
