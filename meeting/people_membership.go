package meeting

import (
	"slices"
	"time"
)

// Passage is the way in which a member joins or leaves the organisation during
// a meeting.
type Passage string

// The ways of joining and leaving.
const (
	Joined   Passage = "joined" // became a member in a way that is not recorded
	CoOpted  Passage = "co-opted"
	Admitted Passage = "admitted" // admitted at the door
	Resigned Passage = "resigned"
)

// MembershipChanged adds a member during the meeting, or ends a membership
// permanently. A member who resigns stays in Meeting.Units so that earlier
// events are unaffected, but is not counted from then on.
type MembershipChanged struct {
	Unit   ID      `json:"unit"`
	How    Passage `json:"how"`
	Reason string  `json:"reason,omitempty"`

	// These fields describe a member who joins.
	Name           string `json:"name,omitempty"`
	Representative Person `json:"representative,omitzero"`
	Phone          string `json:"phone,omitempty"`
	Status         Status `json:"status,omitempty"`
}

// Membership records that a member joined or resigned during the meeting.
type Membership struct {
	At     time.Time
	Item   ID // the item during which it happened
	How    Passage
	Reason string
}

var _ = registerEvent[MembershipChanged]()

// Kind returns the name and version of the event in the record.
func (b MembershipChanged) Kind() string {
	return eventKindWithFeatures("membership-changed/1", joinedFeature.asSliceIf(b.How == Joined))
}

func (b MembershipChanged) toNewUnit() NewUnit {
	return NewUnit{ID: b.Unit, Name: b.Name, Representative: b.Representative}
}

func (b MembershipChanged) check(m *Meeting, at time.Time) error {
	if err := firstError(m.checkRunning(at), b.checkCanApplyOnLoad(m)); err != nil {
		return err
	}
	if b.How != Resigned {
		return m.checkMemberName(b.toNewUnit())
	}
	u := m.Unit(b.Unit)
	for _, mv := range u.Moves {
		if at.Before(mv.At) {
			return refuse(ErrTimeOrder, mv.At)
		}
	}
	return firstError(
		refuseIf(u.Resigned != nil, ErrResigned, u.Name),
		refuseIf(u.Status == Unmarked, ErrUnmarked, u.Name),
	)
}

func (b MembershipChanged) checkCanApplyOnLoad(m *Meeting) error {
	if b.How == Resigned {
		return firstError(errorOf(m.requireMember(b.Unit)), checkOneOf(b.Status, Unmarked))
	}
	return firstError(
		checkOneOf(b.How, Joined, CoOpted, Admitted),
		checkOneOf(b.Status, Present, Excused, Absent),
		m.checkNewID(b.Unit),
	)
}

func (b MembershipChanged) apply(m *Meeting, e Event) {
	change := &Membership{e.Occurred, m.currentItemID(), b.How, b.Reason}
	if b.How == Resigned {
		u := m.Unit(b.Unit)
		u.Resigned = change
		if u.Status == Present {
			UnitsMarked{[]ID{b.Unit}, Left}.apply(m, e)
		}
		m.updateVoters()
		return
	}
	u := m.addMember(b.toNewUnit())
	u.Joined, u.Phone = change, b.Phone
	// The new member is not part of an open vote until asked, or handed a
	// ballot paper.
	for _, r := range m.votesInProgress() {
		r.nonMembers = append(r.nonMembers, b.Unit)
		if r.Method == RollCallVote {
			r.absentAtOpening = append(r.absentAtOpening, b.Unit)
		}
	}
	UnitsMarked{[]ID{b.Unit}, b.Status}.apply(m, e)
}

// Members returns the number of members who have not resigned.
func (m *Meeting) Members() int {
	return countFunc(m.Units, func(u *Unit) bool { return u.Resigned == nil })
}

// wasMemberAt reports whether u had joined, and had not resigned, at the given
// time.
func (u *Unit) wasMemberAt(at time.Time) bool {
	return (u.Joined == nil || !u.Joined.At.After(at)) && (u.Resigned == nil || u.Resigned.At.After(at))
}

// LeavingOut returns a shallow copy of the meeting without the members for
// which the given function returns true. The copy must not be modified.
func (m *Meeting) LeavingOut(omit func(*Unit) bool) *Meeting {
	reduced := *m
	reduced.Units = slices.DeleteFunc(slices.Clone(m.Units), omit)
	return &reduced
}
