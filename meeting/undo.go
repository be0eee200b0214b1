package meeting

import (
	"cmp"
	"reflect"
	"slices"
	"time"
)

// joined is a body that may go with the event before it: both are one action, taken back and done again together. So a list
// from a file, its units, criteria and points, is one.
type joined interface{ joins() bool }

func (s Step) joins() bool {
	b, ok := s.Body.(joined)
	return ok && b.joins()
}

// Undone takes the last action back: Ctrl+Z.
type Undone struct {
	Seq uint64 `json:"seq"` // of the event taken back, the first of its action
}

// Redone does the action that was taken back last again: Ctrl+Y.
type Redone struct {
	Seq uint64 `json:"seq"`
}

// Retimed sets right when an earlier event happened. What was decided then stays as decided, in the same order.
type Retimed struct {
	Seq      uint64    `json:"seq"`
	Occurred time.Time `json:"occurred"` // whole milliseconds
}

var _, _, _ = register[Undone](), register[Redone](), register[Retimed]()

// LastAction is the action Ctrl+Z would take back, and nil with the reason where it may not be taken back. Its event
// is as recorded: a time set right later shows in the Meeting alone.
func (m *Meeting) LastAction() (*Step, error) { return m.lastAction(anybody, ErrNothingToUndo) }

// LastActionAt is the last action that was entered at a machine, or at none by name; the empty name stands for all of them but the devices of
// those who help. Whether those that others entered since hold without it is for TakeBack to say.
func (m *Meeting) LastActionAt(machine string) (*Step, error) {
	none := ErrNothingToUndo
	if machine != "" && len(m.history.done) > 1 {
		none = ErrNothingHere
	}
	return m.lastAction(func(e Event) bool { return e.enteredAt(machine) }, none)
}

// anybody may have entered an event.
func anybody(Event) bool { return true }

// lastAction is the last one that some have entered; none says that there is none.
func (m *Meeting) lastAction(by func(Event) bool, none error) (*Step, error) {
	from := m.lastBegins(by)
	if from < 1 {
		return nil, refuse(none)
	}
	if err := m.final(from); err != nil {
		return nil, err
	}
	last := m.history.done[from]
	return &last, nil
}

// final says why nothing is taken back any more from there on in what is done. What the hall was told, the end of the meeting and
// the signing rest on all that was before them.
func (m *Meeting) final(from int) error {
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
		case SignedCopyKept, InfoChanged: // after signing this can only have given a number
		default:
			if !m.Signing.IsZero() {
				return refuse(ErrAdjourned)
			}
		}
	}
	return nil
}

// lastBegins is where in what is done the last action begins that some have entered; below 1 where there is none, since the set-up is never
// taken back.
func (m *Meeting) lastBegins(by func(Event) bool) int {
	i := len(m.history.done) - 1
	for i > 0 && (!m.begins(i) || !by(m.history.done[i].Event)) {
		i--
	}
	return i
}

// begins reports whether an action begins there in what is done.
func (m *Meeting) begins(i int) bool { return i <= 1 || !m.history.done[i].joins() }

// span is where in what is done the action begins that has this event as its first, and where the next one does; both are 0 where
// there is none that could be taken back.
func (m *Meeting) span(seq uint64) (from, to int) {
	done := m.history.done
	from, found := slices.BinarySearchFunc(done, seq, func(s Step, seq uint64) int {
		return cmp.Compare(s.Event.Seq, seq)
	})
	if !found || from == 0 || !m.begins(from) {
		return 0, 0
	}
	for to = from + 1; to < len(done) && !m.begins(to); {
		to++
	}
	return from, to
}

// Together are the steps of the action in force that begins with s: they are taken back together.
func (m *Meeting) Together(s *Step) []Step {
	from, to := m.span(s.Event.Seq)
	return m.history.done[from:to]
}

// NextAction is the action Ctrl+Y would do again.
func (m *Meeting) NextAction() (*Step, error) { return m.nextAction(anybody) }

// NextActionAt is that, where it had been entered at this machine; the empty name stands for all of them.
func (m *Meeting) NextActionAt(machine string) (*Step, error) {
	return m.nextAction(func(e Event) bool { return e.enteredAt(machine) })
}

func (m *Meeting) nextAction(by func(Event) bool) (*Step, error) {
	n := len(m.history.taken)
	if n == 0 || !by(m.history.taken[n-1].Event) {
		return nil, refuse(ErrNothingToRedo)
	}
	next := m.history.taken[n-1]
	return &next, nil
}

// Kind is the body's name in the record.
func (Undone) Kind() string { return "undone/1" }

func (b Undone) check(m *Meeting, _ time.Time) error {
	last, err := m.LastAction()
	if err != nil {
		return err
	}
	return refuseIf(last.Event.Seq != b.Seq, ErrNothingToUndo)
}

func (b Undone) apply(m *Meeting, _ Event) {
	n := m.lastBegins(anybody)
	for _, s := range slices.Backward(m.history.done[n:]) {
		m.history.taken = append(m.history.taken, s)
	}
	m.refold(m.history.done[:n])
}

// Kind is the body's name in the record.
func (Redone) Kind() string { return "redone/1" }

func (b Redone) check(m *Meeting, _ time.Time) error {
	next, err := m.NextAction()
	if err != nil {
		return err
	}
	return refuseIf(next.Event.Seq != b.Seq, ErrNothingToRedo)
}

func (b Redone) apply(m *Meeting, _ Event) {
	n := len(m.history.taken) - 1
	next := m.history.taken[n]
	m.history.taken = m.history.taken[:n]
	if _, ok := next.Body.(Retimed); ok {
		m.refold(append(m.history.done, next))
		return
	}
	m.again(next)
	for n--; n >= 0 && m.history.taken[n].joins(); n-- {
		next, m.history.taken = m.history.taken[n], m.history.taken[:n]
		m.again(next)
	}
}

// again does what was taken back.
func (m *Meeting) again(s Step) {
	m.history.done = append(m.history.done, s)
	s.Body.apply(m, s.Event)
}

// Kind is the body's name in the record.
func (Retimed) Kind() string { return "retimed/1" }

func (b Retimed) check(m *Meeting, at time.Time) error {
	i, err := b.step(m)
	if err != nil {
		return err
	}
	done := m.history.done
	err = first(refuseIf(b.Occurred.IsZero() || !b.Occurred.Equal(b.Occurred.Truncate(time.Millisecond)), ErrTimeOrder),
		refuseIf(b.Occurred.After(at), ErrFuture),
		refuseIf(retimings(done).set(done[i].Event).Occurred.Equal(b.Occurred), ErrNoChange))
	if err != nil {
		return err
	}
	return m.possible(append(slices.Clip(done), Step{Body: b}), i)
}

func (b Retimed) fits(m *Meeting) error {
	i, err := b.step(m)
	if err != nil {
		return err
	}
	return trial(append(slices.Clip(m.history.done), Step{Body: b}), i, readable)
}

// step is where the event stands in what is done. The set-up has no time worth setting, and a Retimed none of its own.
func (b Retimed) step(m *Meeting) (int, error) {
	i := slices.IndexFunc(m.history.done, func(s Step) bool { return s.Event.Seq == b.Seq })
	if i <= 0 {
		return 0, refuse(ErrUnknown, b.Seq)
	}
	_, retimed := m.history.done[i].Body.(Retimed)
	return i, refuseIf(retimed, ErrUnknown, b.Seq)
}

func (b Retimed) apply(m *Meeting, e Event) { m.refold(append(m.history.done, Step{e, b})) }

// times are those that were set right, by the seq of the event they are of.
type times map[uint64]time.Time

// retimings collects them: where a time was set right twice, the last one holds.
func retimings(done []Step) times {
	var t times
	for _, s := range done {
		if r, ok := s.Body.(Retimed); ok {
			if t == nil {
				t = times{}
			}
			t[r.Seq] = r.Occurred.UTC()
		}
	}
	return t
}

// set gives the event with its time set right; the record's own stays as it is.
func (t times) set(e Event) Event {
	if at, ok := t[e.Seq]; ok {
		e.Occurred = at
	}
	return e
}

// refold makes the state anew of these actions, which are possible in this very order; the rest of the history stays. So what
// is taken back leaves nothing behind.
func (m *Meeting) refold(done []Step) {
	again := &Meeting{}
	t := retimings(done)
	for _, s := range done {
		if _, ok := s.Body.(Retimed); !ok {
			s.Body.apply(again, t.set(s.Event))
		}
	}
	again.history = m.history
	again.history.done = done
	*m = *again
}

// possible says why today's rules do not allow the actions in force at other times, in another order or without some of them. The
// first so many are as they were. What the rules do not allow as it stands either was decided by earlier ones: it only has to fit.
func (m *Meeting) possible(done []Step, known int) error {
	if trial(done, known, allowed) == nil {
		return nil
	}
	earlier := map[uint64]bool{}
	_ = trial(m.history.done, known, func(m *Meeting, s Step) error {
		earlier[s.Event.Seq] = allowed(m, s) != nil
		return nil
	})
	return trial(done, known, func(m *Meeting, s Step) error {
		if earlier[s.Event.Seq] {
			return readable(m, s)
		}
		return allowed(m, s)
	})
}

// allowed says why today's rules do not allow an action next, or nil.
func allowed(m *Meeting, s Step) error { return m.Check(s.Body, s.Event.Occurred) }

// readable says why an action cannot be read next, or nil.
func readable(m *Meeting, s Step) error { return m.fits(s.Body, s.Event.Occurred) }

// trial does these actions one after the other, with their times set right, until ask has something against one. The first so
// many are known to be possible.
func trial(done []Step, known int, ask func(m *Meeting, s Step) error) error {
	m := &Meeting{}
	t := retimings(done)
	for i, s := range done {
		if _, ok := s.Body.(Retimed); ok {
			continue
		}
		s.Event = t.set(s.Event)
		if i >= known {
			if err := ask(m, s); err != nil {
				return err
			}
		}
		s.Body.apply(m, s.Event)
		m.history.last = s.Event // the set-up is over
	}
	return nil
}

// Retell is Replay.
//
// Deprecated: use Replay.
func (m *Meeting) Retell(tell func(before *Meeting, s Step)) { m.Replay(tell) }

// Replay goes through the record once more from its beginning, and tells of each event beside the meeting as it stood
// before it. That meeting is lent: it goes on with the next event.
func (m *Meeting) Replay(tell func(before *Meeting, s Step)) {
	before := &Meeting{}
	for _, s := range m.history.trail {
		tell(before, s)
		before.take(s)
	}
}

// WithoutLast is the meeting as it would stand if its last action were taken back; m stays as it is.
func (m *Meeting) WithoutLast() *Meeting {
	before := &Meeting{history: m.history}
	before.refold(slices.Clip(m.history.done[:max(0, m.lastBegins(anybody))]))
	return before
}

// Prepared is the meeting as it stood when its first item began: what had been sent out by then stays so. m stays as it is.
func (m *Meeting) Prepared() *Meeting {
	begun := slices.IndexFunc(m.history.done, func(s Step) bool { _, ok := s.Body.(ItemBegun); return ok })
	if begun < 0 {
		return m
	}
	before := &Meeting{history: m.history}
	before.refold(slices.Clip(m.history.done[:begun]))
	return before
}

// InForce are the actions in force as they were recorded, oldest first. The list is the meeting's own: only read it.
func (m *Meeting) InForce() []Step { return m.history.done }

// Actions are the actions in force, oldest first, each with the time it happened as last set right.
func (m *Meeting) Actions() []Step {
	acts := slices.Clone(m.history.done)
	t := retimings(acts)
	for i := range acts {
		acts[i].Event = t.set(acts[i].Event)
	}
	return acts
}

// UndoneAlone takes an action back that others have followed, and leaves theirs: Ctrl+Z at one of several machines. It cannot be
// done again: its place was in the middle of what is done.
type UndoneAlone struct {
	Seq uint64 `json:"seq"` // of the event taken back, the first of its action
}

var _ = register[UndoneAlone]()

// TakeBack makes the body that takes back the action in force that begins with s, or says why what others recorded since does
// not let it: it needs that action, or has written over all that it did.
func (m *Meeting) TakeBack(s *Step) (Body, error) {
	if _, to := m.span(s.Event.Seq); to == len(m.history.done) {
		return Undone{s.Event.Seq}, nil
	}
	b := UndoneAlone{s.Event.Seq}
	if err := m.Check(b, m.history.last.At); err != nil {
		return nil, err
	}
	return b, refuseIf(m.sameState(m.Without(s)), ErrFollowed)
}

// Without is the meeting as it would stand if the action in force that begins with s were taken back; m stays as it is.
func (m *Meeting) Without(s *Step) *Meeting {
	left := &Meeting{history: m.history}
	left.refold(m.others(s.Event.Seq))
	return left
}

// others are the actions in force but for the one that begins with this event.
func (m *Meeting) others(seq uint64) []Step {
	from, to := m.span(seq)
	return append(slices.Clip(m.history.done[:from]), m.history.done[to:]...)
}

// sameState reports whether two meetings have come to the same, in whatever way.
func (m *Meeting) sameState(other *Meeting) bool {
	a, b := *m, *other
	a.history, b.history = history{}, history{}
	return reflect.DeepEqual(a, b)
}

// Kind is the body's name in the record.
func (UndoneAlone) Kind() string { return "undone/2" }

// check asks whether the action might as well have come last: what followed must hold without it, and it after that. So no
// candidate leaves a list that was closed since, and no unit a meeting that has begun.
func (b UndoneAlone) check(m *Meeting, _ time.Time) error {
	from, to := m.span(b.Seq)
	if from == 0 {
		return refuse(ErrNothingToUndo)
	}
	if err := m.final(from); err != nil {
		return err
	}
	action, after := slices.Clone(m.history.done[from:to]), m.history.done[to:]
	for _, s := range after {
		if slices.ContainsFunc(action, s.builds) {
			return refuse(ErrFollowed)
		}
	}
	for i := range action {
		action[i].Event.Occurred = m.history.last.At
	}
	if _, ok := action[0].Body.(Retimed); ok {
		action = nil // the time that it set would do again, as it does now
	}
	return refuseIf(m.possible(slices.Concat(m.history.done[:from], after, action), from) != nil, ErrFollowed)
}

// fits asks only whether what followed can do without the action.
func (b UndoneAlone) fits(m *Meeting) error {
	from, _ := m.span(b.Seq)
	if from == 0 {
		return refuse(ErrNothingToUndo)
	}
	return trial(m.others(b.Seq), from, readable)
}

// builds reports whether a step goes on from an earlier one in a way that no check can tell: it sets the same thing anew, sets right
// when that happened, or knows a paper by its place in the pile.
func (s Step) builds(on Step) bool {
	switch b := s.Body.(type) {
	case Retimed:
		return b.Seq == on.Event.Seq
	case PaperMended:
		if paper, ok := on.Body.(PaperSealed); ok {
			return paper.Round == b.Round
		}
	}
	return sameThing(s.Body, on.Body)
}

func (b UndoneAlone) apply(m *Meeting, _ Event) {
	m.history.taken = nil
	m.refold(m.others(b.Seq))
}
