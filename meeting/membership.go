package meeting

import (
	"slices"
	"time"
)

// Passage is how somebody becomes a member while they meet, or ceases to be one.
type Passage string

// The passages.
const (
	CoOpted  Passage = "co-opted"
	Admitted Passage = "admitted" // at the door
	Resigned Passage = "resigned"
)

// MembershipChanged adds a member while they meet, or ends a membership for good. Who resigns stays among the Units, since all that
// was before is as it was, but counts for nothing from then on.
type MembershipChanged struct {
	Unit   ID      `json:"unit"`
	How    Passage `json:"how"`
	Reason string  `json:"reason,omitempty"`

	// Of who joins.
	Name           string `json:"name,omitempty"`
	Representative Person `json:"representative,omitzero"`
	Phone          string `json:"phone,omitempty"`
	Status         Status `json:"status,omitempty"`
}

// Membership is the beginning of one, or its end, while they met.
type Membership struct {
	At     time.Time
	Item   ID // in which it was
	How    Passage
	Reason string
}

var _ = register[MembershipChanged]()

// Kind is the body's name in the record.
func (MembershipChanged) Kind() string { return "membership-changed/1" }

func (b MembershipChanged) member() NewUnit {
	return NewUnit{ID: b.Unit, Name: b.Name, Representative: b.Representative}
}

func (b MembershipChanged) check(m *Meeting, at time.Time) error {
	if err := first(m.running(at), b.fits(m)); err != nil {
		return err
	}
	if b.How != Resigned {
		return m.checkUnit(b.member())
	}
	u := m.Unit(b.Unit)
	for _, mv := range u.Moves {
		if at.Before(mv.At) {
			return refuse(ErrTimeOrder, mv.At)
		}
	}
	return first(refuseIf(u.Resigned != nil, ErrResigned, u.Name), refuseIf(u.Status == Unmarked, ErrUnmarked, u.Name))
}

func (b MembershipChanged) fits(m *Meeting) error {
	if b.How == Resigned {
		return first(whyNot(m.findUnit(b.Unit)), oneOf(b.Status, Unmarked))
	}
	return first(oneOf(b.How, CoOpted, Admitted), oneOf(b.Status, Present, Excused, Absent), m.fresh(b.Unit))
}

func (b MembershipChanged) apply(m *Meeting, e Event) {
	change := &Membership{e.Occurred, m.business(), b.How, b.Reason}
	if u := m.Unit(b.Unit); b.How == Resigned {
		if u.Resigned = change; u.Status == Present {
			UnitsMarked{[]ID{b.Unit}, Left}.apply(m, e)
		}
		m.follow()
		return
	}
	UnitAdded{b.member()}.apply(m, e)
	u := m.Unit(b.Unit)
	u.Joined, u.Phone = change, b.Phone
	for _, r := range m.OpenRounds() { // until it is asked, or handed a paper
		if r.outside = append(r.outside, b.Unit); r.Method == RollCallVote {
			r.posting = append(r.posting, b.Unit)
		}
	}
	UnitsMarked{[]ID{b.Unit}, b.Status}.apply(m, e)
}

// Members counts those who are members now.
func (m *Meeting) Members() int {
	return howMany(m.Units, func(u *Unit) bool { return u.Resigned == nil })
}

// memberAt reports whether the unit was a member at a time.
func (u *Unit) memberAt(at time.Time) bool {
	return (u.Joined == nil || !u.Joined.At.After(at)) && (u.Resigned == nil || u.Resigned.At.After(at))
}

// LeavingOut is the meeting with some of its members left off the list, to be read only.
func (m *Meeting) LeavingOut(off func(*Unit) bool) *Meeting {
	less := *m
	less.Units = slices.DeleteFunc(slices.Clone(m.Units), off)
	return &less
}
