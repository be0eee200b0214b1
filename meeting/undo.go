package meeting

import (
	"cmp"
	"reflect"
	"slices"
	"time"
)

// joiner is a Body that can be joined to the previous event. Joined events form
// one user action, and are undone and redone together. For example, importing a
// file's members, criteria and scores is one user action.
type joiner interface{ joinsPrevious() bool }

func (s Step) joinsPrevious() bool {
	b, ok := s.Body.(joiner)
	return ok && b.joinsPrevious()
}

// Undone undoes the last user action (Ctrl+Z).
type Undone struct {
	Seq uint64 `json:"seq"` // the first event of the user action
}

// Redone redoes the user action that was undone last (Ctrl+Y).
type Redone struct {
	Seq uint64 `json:"seq"`
}

// Retimed corrects the time at which an earlier event happened. It changes
// neither the outcome nor the order of events.
type Retimed struct {
	Seq      uint64    `json:"seq"`
	Occurred time.Time `json:"occurred"` // whole milliseconds
}

var (
	_ = registerEvent[Undone]()
	_ = registerEvent[Redone]()
	_ = registerEvent[Retimed]()
)

// LastAction returns the first step of the user action that Ctrl+Z would undo,
// or an error if nothing can be undone. The step's event is as recorded,
// without any later correction of its time.
func (m *Meeting) LastAction() (*Step, error) {
	return m.lastActionMatching(anyEvent, ErrNothingToUndo)
}

// LastActionAt is like [Meeting.LastAction], but considers only events that
// were entered on the named machine or have no machine name. An empty name
// matches every machine except the devices of assistants. Use
// [Meeting.TakeBack] to find out whether later events from other machines
// depend on the result.
func (m *Meeting) LastActionAt(machine string) (*Step, error) {
	none := ErrNothingToUndo
	if machine != "" && len(m.history.done) > 1 {
		none = ErrNothingHere
	}
	return m.lastActionMatching(func(e Event) bool { return e.enteredOnMachine(machine) }, none)
}

// anyEvent is a filter that accepts every event.
func anyEvent(Event) bool { return true }

// lastActionMatching returns the first step of the last user action that match
// accepts. If there is none, it returns a Refusal with the reason errNone.
func (m *Meeting) lastActionMatching(match func(Event) bool, errNone error) (*Step, error) {
	from := m.lastActionStart(match)
	if from < 1 {
		return nil, refuse(errNone)
	}
	if err := m.checkUndoable(from); err != nil {
		return nil, err
	}
	last := m.history.done[from]
	return &last, nil
}

// checkUndoable returns an error if the step at index from in history.done is
// final. A declared result, the close of the meeting and the signing of the
// minutes each make every earlier step final.
func (m *Meeting) checkUndoable(from int) error {
	for after, s := range slices.Backward(m.history.done[from:]) {
		switch s.Body.(type) {
		case Closed:
			return refuse(ErrAdjourned)
		case RoundDeclared:
			return refuse(ErrDeclaredFinal)
		case MinutesSigned:
			if after > 0 {
				return refuse(ErrAdjourned)
			}
		case SignedCopyKept, InfoChanged: // after signing, InfoChanged can only have added a number
		default:
			if !m.Signing.IsZero() {
				return refuse(ErrAdjourned)
			}
		}
	}
	return nil
}

// lastActionStart returns the index in history.done of the last user action
// that match accepts. It returns a value below 1 if there is none, since the
// set-up at index 0 is never undone.
func (m *Meeting) lastActionStart(match func(Event) bool) int {
	i := len(m.history.done) - 1
	for i > 0 && (!m.startsUserAction(i) || !match(m.history.done[i].Event)) {
		i--
	}
	return i
}

// startsUserAction reports whether the step at index i in history.done is the first
// of a user action.
func (m *Meeting) startsUserAction(i int) bool { return i <= 1 || !m.history.done[i].joinsPrevious() }

// userActionRange returns the range in history.done of the user action whose first
// event is seq. It returns 0, 0 if there is no such action or it is the set-up.
func (m *Meeting) userActionRange(seq uint64) (from, to int) {
	done := m.history.done
	from, found := slices.BinarySearchFunc(done, seq, func(s Step, seq uint64) int {
		return cmp.Compare(s.Event.Seq, seq)
	})
	if !found || from == 0 || !m.startsUserAction(from) {
		return 0, 0
	}
	for to = from + 1; to < len(done) && !m.startsUserAction(to); {
		to++
	}
	return from, to
}

// Together returns the steps of the user action that begins with s. They are
// undone together.
func (m *Meeting) Together(s *Step) []Step {
	from, to := m.userActionRange(s.Event.Seq)
	return m.history.done[from:to]
}

// NextAction returns the first step of the user action that Ctrl+Y would redo,
// or ErrNothingToRedo.
func (m *Meeting) NextAction() (*Step, error) { return m.nextActionMatching(anyEvent) }

// NextActionAt is like [Meeting.NextAction], but fails unless the action was
// entered on the named machine. An empty name matches every machine except the
// devices of assistants.
func (m *Meeting) NextActionAt(machine string) (*Step, error) {
	return m.nextActionMatching(func(e Event) bool { return e.enteredOnMachine(machine) })
}

func (m *Meeting) nextActionMatching(match func(Event) bool) (*Step, error) {
	n := len(m.history.undone)
	if n == 0 || !match(m.history.undone[n-1].Event) {
		return nil, refuse(ErrNothingToRedo)
	}
	next := m.history.undone[n-1]
	return &next, nil
}

// Kind returns the name and version of the event in the record.
func (Undone) Kind() string { return "undone/1" }

func (b Undone) check(m *Meeting, _ time.Time) error {
	last, err := m.LastAction()
	if err != nil {
		return err
	}
	return refuseIf(last.Event.Seq != b.Seq, ErrNothingToUndo)
}

func (b Undone) apply(m *Meeting, _ Event) {
	n := m.lastActionStart(anyEvent)
	for _, s := range slices.Backward(m.history.done[n:]) {
		m.history.undone = append(m.history.undone, s)
	}
	m.rebuild(m.history.done[:n])
}

// Kind returns the name and version of the event in the record.
func (Redone) Kind() string { return "redone/1" }

func (b Redone) check(m *Meeting, _ time.Time) error {
	next, err := m.NextAction()
	if err != nil {
		return err
	}
	return refuseIf(next.Event.Seq != b.Seq, ErrNothingToRedo)
}

func (b Redone) apply(m *Meeting, _ Event) {
	n := len(m.history.undone) - 1
	next := m.history.undone[n]
	m.history.undone = m.history.undone[:n]
	if _, ok := next.Body.(Retimed); ok {
		m.rebuild(append(m.history.done, next))
		return
	}
	m.reapply(next)
	for n--; n >= 0 && m.history.undone[n].joinsPrevious(); n-- {
		next, m.history.undone = m.history.undone[n], m.history.undone[:n]
		m.reapply(next)
	}
}

// reapply applies an undone step again.
func (m *Meeting) reapply(s Step) {
	m.history.done = append(m.history.done, s)
	s.Body.apply(m, s.Event)
}

// Kind returns the name and version of the event in the record.
func (Retimed) Kind() string { return "retimed/1" }

func (b Retimed) check(m *Meeting, at time.Time) error {
	i, err := b.targetIndex(m)
	if err != nil {
		return err
	}
	done := m.history.done
	err = firstError(
		refuseIf(b.Occurred.IsZero() || !b.Occurred.Equal(b.Occurred.Truncate(time.Millisecond)),
			ErrTimeOrder),
		refuseIf(b.Occurred.After(at), ErrFuture),
		refuseIf(collectCorrectedTimes(done).applyTo(done[i].Event).Occurred.Equal(b.Occurred), ErrNoChange),
	)
	if err != nil {
		return err
	}
	return m.checkSequence(append(slices.Clip(done), Step{Body: b}), i)
}

func (b Retimed) checkReplay(m *Meeting) error {
	i, err := b.targetIndex(m)
	if err != nil {
		return err
	}
	return simulate(append(slices.Clip(m.history.done), Step{Body: b}), i, checkStepReplay)
}

// targetIndex returns the index in history.done of the event to correct. It
// rejects the set-up, whose time is irrelevant, and other Retimed events, which
// have no time of their own.
func (b Retimed) targetIndex(m *Meeting) (int, error) {
	i := slices.IndexFunc(m.history.done, func(s Step) bool { return s.Event.Seq == b.Seq })
	if i <= 0 {
		return 0, refuse(ErrUnknown, b.Seq)
	}
	_, retimed := m.history.done[i].Body.(Retimed)
	return i, refuseIf(retimed, ErrUnknown, b.Seq)
}

func (b Retimed) apply(m *Meeting, e Event) { m.rebuild(append(m.history.done, Step{e, b})) }

// correctedTimes maps the Seq of an event to the corrected time at which it
// happened.
type correctedTimes map[uint64]time.Time

// collectCorrectedTimes returns the times set by the Retimed events in done. If
// an event was corrected twice, the later correction wins.
func collectCorrectedTimes(done []Step) correctedTimes {
	var t correctedTimes
	for _, s := range done {
		if r, ok := s.Body.(Retimed); ok {
			if t == nil {
				t = correctedTimes{}
			}
			t[r.Seq] = r.Occurred.UTC()
		}
	}
	return t
}

// applyTo returns a copy of e with its corrected time, if it has one.
func (t correctedTimes) applyTo(e Event) Event {
	if at, ok := t[e.Seq]; ok {
		e.Occurred = at
	}
	return e
}

// rebuild recomputes the state of m from done, which must be valid in that
// order, and keeps the rest of the history. Starting from scratch ensures that
// undone steps leave nothing behind.
func (m *Meeting) rebuild(done []Step) {
	again := &Meeting{}
	t := collectCorrectedTimes(done)
	for _, s := range done {
		if _, ok := s.Body.(Retimed); !ok {
			s.Body.apply(again, t.applyTo(s.Event))
		}
	}
	again.history = m.history
	again.history.done = done
	*m = *again
}

// checkSequence returns an error if the current rules reject done, a copy of
// the meeting's steps in which some have another time, are reordered or are
// omitted. The number known says how many steps at the start are unchanged;
// those are not checked. A step that the current rules reject even in its
// original place was recorded under earlier rules, so it only has to pass
// checkReplay.
func (m *Meeting) checkSequence(done []Step, known int) error {
	if simulate(done, known, checkStepRules) == nil {
		return nil
	}
	earlier := map[uint64]bool{}
	_ = simulate(m.history.done, known, func(m *Meeting, s Step) error {
		earlier[s.Event.Seq] = checkStepRules(m, s) != nil
		return nil
	})
	return simulate(done, known, func(m *Meeting, s Step) error {
		if earlier[s.Event.Seq] {
			return checkStepReplay(m, s)
		}
		return checkStepRules(m, s)
	})
}

// checkStepRules returns an error if the current rules do not allow s next in
// m.
func checkStepRules(m *Meeting, s Step) error { return m.Check(s.Body, s.Event.Occurred) }

// checkStepReplay returns an error if s cannot be replayed next in m.
func checkStepReplay(m *Meeting, s Step) error { return m.checkReplay(s.Body, s.Event.Occurred) }

// simulate applies done to an empty meeting, with corrected times. It calls
// check before each step, and returns the first error. The number known says
// how many steps at the start are assumed to be valid and are not checked.
func simulate(done []Step, known int, check func(m *Meeting, s Step) error) error {
	m := &Meeting{}
	t := collectCorrectedTimes(done)
	for i, s := range done {
		if _, ok := s.Body.(Retimed); ok {
			continue
		}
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

// Retell is the former name of Replay.
//
// Deprecated: use Replay.
func (m *Meeting) Retell(visit func(before *Meeting, s Step)) { m.Replay(visit) }

// Replay replays the record from the start, and calls visit with each step and
// the state before it. visit must not modify or retain that state, which is
// reused for the next step.
func (m *Meeting) Replay(visit func(before *Meeting, s Step)) {
	before := &Meeting{}
	for _, s := range m.history.trail {
		visit(before, s)
		before.applyStep(s)
	}
}

// WithoutLast returns the state that undoing the last user action would
// produce. It does not change m.
func (m *Meeting) WithoutLast() *Meeting {
	before := &Meeting{history: m.history}
	before.rebuild(slices.Clip(m.history.done[:max(0, m.lastActionStart(anyEvent))]))
	return before
}

// Prepared returns the state just before the first item began, so that
// documents sent out in advance can be reproduced. It returns m itself if no
// item has begun, and never changes m.
func (m *Meeting) Prepared() *Meeting {
	begun := slices.IndexFunc(m.history.done, func(s Step) bool { _, ok := s.Body.(ItemBegun); return ok })
	if begun < 0 {
		return m
	}
	before := &Meeting{history: m.history}
	before.rebuild(slices.Clip(m.history.done[:begun]))
	return before
}

// InForce returns the steps that have not been undone, as recorded, oldest
// first. It omits [MinutesEdited], which is outside the undo stack. The caller
// must not modify the slice.
func (m *Meeting) InForce() []Step { return m.history.done }

// Actions returns a copy of the steps that have not been undone, oldest first,
// with any corrected times applied.
func (m *Meeting) Actions() []Step {
	acts := slices.Clone(m.history.done)
	t := collectCorrectedTimes(acts)
	for i := range acts {
		acts[i].Event = t.applyTo(acts[i].Event)
	}
	return acts
}

// UndoneAlone undoes a user action but keeps those that followed it. It
// implements Ctrl+Z when several machines share a record. The action cannot be
// redone, because it was in the middle of the history.
type UndoneAlone struct {
	Seq uint64 `json:"seq"` // the first event of the user action
}

var _ = registerEvent[UndoneAlone]()

// TakeBack returns the payload that undoes the user action beginning with s. It
// returns an error if a later event depends on that action or has overwritten
// all of its effects.
func (m *Meeting) TakeBack(s *Step) (Body, error) {
	if _, to := m.userActionRange(s.Event.Seq); to == len(m.history.done) {
		return Undone{s.Event.Seq}, nil
	}
	b := UndoneAlone{s.Event.Seq}
	if err := m.Check(b, m.history.last.At); err != nil {
		return nil, err
	}
	return b, refuseIf(m.sameState(m.Without(s)), ErrFollowed)
}

// Without returns the state that undoing the user action beginning with s would
// produce. It does not change m.
func (m *Meeting) Without(s *Step) *Meeting {
	left := &Meeting{history: m.history}
	left.rebuild(m.stepsWithout(s.Event.Seq))
	return left
}

// stepsWithout returns the steps in force, except for the user action whose
// first event is seq.
func (m *Meeting) stepsWithout(seq uint64) []Step {
	from, to := m.userActionRange(seq)
	return append(slices.Clip(m.history.done[:from]), m.history.done[to:]...)
}

// sameState reports whether two meetings are equal apart from their histories.
func (m *Meeting) sameState(other *Meeting) bool {
	a, b := *m, *other
	a.history, b.history = history{}, history{}
	return reflect.DeepEqual(a, b)
}

// Kind returns the name and version of the event in the record.
func (UndoneAlone) Kind() string { return "undone/2" }

// check requires that the action could equally have come last: the later steps
// must be valid without it, and it must be valid after them. This prevents, for
// example, removing a candidate from a list that has since closed, or a member
// from a meeting that has since begun.
func (b UndoneAlone) check(m *Meeting, _ time.Time) error {
	from, to := m.userActionRange(b.Seq)
	if from == 0 {
		return refuse(ErrNothingToUndo)
	}
	if err := m.checkUndoable(from); err != nil {
		return err
	}
	action, after := slices.Clone(m.history.done[from:to]), m.history.done[to:]
	for _, s := range after {
		if slices.ContainsFunc(action, s.dependsOn) {
			return refuse(ErrFollowed)
		}
	}
	for i := range action {
		action[i].Event.Occurred = m.history.last.At
	}
	if _, ok := action[0].Body.(Retimed); ok {
		action = nil // the time that it set is valid, since it is in force now
	}
	return refuseIf(m.checkSequence(slices.Concat(m.history.done[:from], after, action), from) != nil, ErrFollowed)
}

// checkReplay only requires that the later steps can be replayed without the
// action.
func (b UndoneAlone) checkReplay(m *Meeting) error {
	from, _ := m.userActionRange(b.Seq)
	if from == 0 {
		return refuse(ErrNothingToUndo)
	}
	return simulate(m.stepsWithout(b.Seq), from, checkStepReplay)
}

// dependsOn reports whether s depends on an earlier step in a way that no check
// detects: it overwrites the same entity, corrects that step's time, or refers
// to a ballot paper by its position in the count.
func (s Step) dependsOn(earlier Step) bool {
	switch b := s.Body.(type) {
	case Retimed:
		return b.Seq == earlier.Event.Seq
	case PaperMended:
		if paper, ok := earlier.Body.(PaperSealed); ok {
			return paper.Round == b.Round
		}
	}
	return referToSameEntities(s.Body, earlier.Body)
}

func (b UndoneAlone) apply(m *Meeting, _ Event) {
	m.history.undone = nil
	m.rebuild(m.stepsWithout(b.Seq))
}
