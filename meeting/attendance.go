package meeting

import (
	"slices"
	"time"
)

// Status is whether a unit is there.
type Status string

// The statuses of a unit.
const (
	Unmarked Status = ""
	Present  Status = "present"
	Excused  Status = "excused" // vắng có lý do
	Absent   Status = "absent"  // vắng không lý do
	Left     Status = "left"    // came, and left before the end
)

// Move is a change of a unit's status and when it happened.
type Move struct {
	At     time.Time
	Status Status
}

// Stay is how the unit came and went. Who has come can only leave: a unit marked absent after that had been marked present by mistake.
func (u *Unit) Stay() []Move {
	for i, mv := range slices.Backward(u.Moves) {
		if mv.Status != Present && mv.Status != Left {
			return u.Moves[i+1:]
		}
	}
	return u.Moves
}

// Arrived is when the unit first came; zero if it has not.
func (u *Unit) Arrived() time.Time {
	return which(u.Stay(), func(mv Move) bool { return mv.Status == Present }).At
}

// Late reports whether the unit came after the first roll call.
func (m *Meeting) Late(u *Unit) bool {
	t, called := u.Arrived(), m.RollCalled()
	return !t.IsZero() && !called.IsZero() && t.After(called)
}

// RollCalled is when the first roll call was over, zero before: who is marked in it was there from the beginning. It begins with
// the item about it, and the first unit marked, and lasts until the meeting goes on.
func (m *Meeting) RollCalled() time.Time {
	var begun time.Time
	for _, u := range m.Units {
		if at := u.firstMarked(); !at.IsZero() && (begun.IsZero() || at.Before(begun)) {
			begun = at
		}
	}
	for _, it := range m.Items {
		if it.Part != RollCall || it.Skipped || len(it.Spans) == 0 && m.Phase() == Ended {
			continue
		}
		if len(it.Spans) == 0 {
			return time.Time{}
		}
		if from := it.Spans[0].From; from.After(begun) {
			begun = from
		}
		break
	}
	return m.goesOn(begun)
}

// firstMarked is when the unit was marked for the first time; zero while it has not been.
func (u *Unit) firstMarked() time.Time {
	if len(u.Moves) == 0 {
		return time.Time{}
	}
	return u.Moves[0].At
}

// goesOn is when after that time the item that ran then ended, or the next item, speech or vote began; zero where none has.
func (m *Meeting) goesOn(after time.Time) time.Time {
	var times []time.Time
	for _, it := range m.Items {
		for _, s := range it.Spans {
			times = append(times, s.From, s.To)
		}
	}
	for _, s := range m.Speeches {
		for _, span := range s.Spans {
			times = append(times, span.From)
		}
	}
	for _, r := range m.Rounds {
		times = append(times, r.Opened)
	}
	times = slices.DeleteFunc(times, func(at time.Time) bool { return !at.After(after) })
	if len(times) == 0 {
		return time.Time{}
	}
	return slices.MinFunc(times, time.Time.Compare)
}

// Present counts the units present now.
func (m *Meeting) Present() int { return m.Counted(Present) }

// Came counts the units that have come, whether or not they have left since.
func (m *Meeting) Came() int { return m.Counted(Present) + m.Counted(Left) }

// Counted counts the units of this status.
func (m *Meeting) Counted(s Status) int {
	return howMany(m.Units, func(u *Unit) bool { return u.Status == s })
}

// UnitsMarked sets the status of one unit or several at once.
type UnitsMarked struct {
	Units  []ID   `json:"units"`
	Status Status `json:"status"`
}

// SubstituteNamed records that somebody else sits for the unit; the zero Person takes that back.
type SubstituteNamed struct {
	Unit      ID     `json:"unit"`
	Person    Person `json:"person"`
	Authority string `json:"authority"`
}

var _, _ = register[UnitsMarked](), register[SubstituteNamed]()

// Kind is the body's name in the record.
func (UnitsMarked) Kind() string { return "units-marked/1" }

func (b UnitsMarked) check(m *Meeting, at time.Time) error {
	if len(b.Units) == 0 {
		return refuse(ErrEmpty)
	}
	if err := oneOf(b.Status, Unmarked, Present, Excused, Absent, Left); err != nil {
		return err
	}
	seen := make(map[ID]bool, len(b.Units))
	for _, id := range b.Units {
		u, err := m.findUnit(id)
		if err != nil {
			return err
		}
		last := time.Time{}
		if n := len(u.Moves); n > 0 {
			last = u.Moves[n-1].At
		}
		err = first(
			refuseIf(seen[id], ErrTaken, id),
			refuseIf(u.Resigned != nil, ErrResigned, u.Name),
			refuseIf(u.Status == b.Status, ErrStatusTwice, u.Name),
			refuseIf(b.Status == Left && u.Status != Present, ErrUnitAway, u.Name),
			refuseIf(at.Before(last), ErrTimeOrder, last),
		)
		if err != nil {
			return err
		}
		seen[id] = true
	}
	return nil
}

func (b UnitsMarked) apply(m *Meeting, e Event) {
	for _, id := range b.Units {
		u := m.Unit(id)
		u.Status = b.Status
		u.Moves = append(u.Moves, Move{At: e.Occurred, Status: b.Status})
	}
	m.follow()
}

// Kind is the body's name in the record.
func (SubstituteNamed) Kind() string { return "substitute-named/1" }

func (b SubstituteNamed) check(m *Meeting, _ time.Time) error {
	u, err := m.findUnit(b.Unit)
	if err != nil {
		return err
	}
	nobody := b.Person.IsZero() && (b.Person.Honorific != "" || b.Authority != "")
	return first(refuseIf(nobody, ErrEmpty),
		refuseIf(u.Substitute == b.Person && u.Authority == b.Authority, ErrNoChange))
}

func (b SubstituteNamed) apply(m *Meeting, _ Event) {
	u := m.Unit(b.Unit)
	u.Substitute, u.Authority = b.Person, b.Authority
}

// StayCorrected sets right when a unit came and, where it has left, when it did: of several that were marked at once, or
// where it was marked as gone by mistake. Who is there now does not change by it.
type StayCorrected struct {
	Unit ID        `json:"unit"`
	Came time.Time `json:"came"`          // whole milliseconds, as is the next
	Left time.Time `json:"left,omitzero"` // zero for a unit that is there
}

var _ = register[StayCorrected]()

// Kind is the body's name in the record.
func (StayCorrected) Kind() string { return "stay-corrected/1" }

func (b StayCorrected) check(m *Meeting, at time.Time) error {
	u, err := m.findUnit(b.Unit)
	if err != nil {
		return err
	}
	for _, t := range []time.Time{b.Came, b.Left} {
		if err := first(refuseIf(t.After(at), ErrFuture), refuseIf(!t.Equal(t.Truncate(time.Millisecond)), ErrTimeOrder)); err != nil {
			return err
		}
	}
	return first(
		refuseIf(u.Status != Present && u.Status != Left, ErrUnitAway, u.Name),
		refuseIf(b.Came.IsZero() || (u.Status == Left) == b.Left.IsZero(), ErrTimeOrder),
		refuseIf(u.Status == Left && b.Left.Before(b.Came), ErrTimeOrder, b.Came),
		refuseIf(u.Joined != nil && b.Came.Before(u.Joined.At) || u.Resigned != nil && b.Left.After(u.Resigned.At),
			ErrTimeOrder),
		refuseIf(sameStay(u.Moves, b.moves()), ErrNoChange),
	)
}

func (b StayCorrected) apply(m *Meeting, _ Event) { m.Unit(b.Unit).Moves = b.moves() }

func (b StayCorrected) moves() []Move {
	moves := []Move{{b.Came.UTC(), Present}}
	if !b.Left.IsZero() {
		moves = append(moves, Move{b.Left.UTC(), Left})
	}
	return moves
}

func sameStay(a, b []Move) bool {
	return slices.EqualFunc(a, b, func(a, b Move) bool { return a.Status == b.Status && a.At.Equal(b.At) })
}

// Quorum is whether enough units are present, with its arithmetic (TT 35/2015; Hà Nội's guidance of 2021: commonly 2/3).
type Quorum struct {
	Members, Present, Needed int // units
	Met                      bool
}

// MetBy reports whether so many units would be enough.
func (q Quorum) MetBy(present int) bool { return present >= q.Needed && q.Members > 0 }

// Quorum counts the members present now, but for those who have an interest in what is before the meeting.
func (m *Meeting) Quorum() Quorum { return m.quorumWithout(m.Interested()) }

// Voting is the Quorum of a vote that is opened now: between two items it is held under the last one.
func (m *Meeting) Voting() Quorum { return m.quorumWithout(m.interestedIn(m.business())) }

func (m *Meeting) quorumWithout(interested []ID) Quorum {
	here := howMany(interested, func(id ID) bool { return m.Unit(id).Status == Present })
	return m.Info.QuorumRule().Of(m.Members()-len(interested), m.Present()-here)
}
