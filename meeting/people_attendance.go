package meeting

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting/name"
)

// Status is a member's attendance status, such as present or absent.
type Status string

// The attendance statuses.
const (
	Unmarked Status = ""
	Present  Status = "present"
	Excused  Status = "excused" // absent with apologies (vắng có lý do)
	Absent   Status = "absent"  // absent without apologies (vắng không lý do)
	Left     Status = "left"    // attended, but left before the end
)

// Move records when a member's attendance status changed.
type Move struct {
	At     time.Time
	Status Status
}

// Stay returns the member's arrivals and departures. The only change that can
// follow an arrival is a departure. If a member who arrived is later given
// another status, such as absent, the earlier changes were mistakes and Stay
// omits them.
func (u *Unit) Stay() []Move {
	for i, mv := range slices.Backward(u.Moves) {
		if mv.Status != Present && mv.Status != Left {
			return u.Moves[i+1:]
		}
	}
	return u.Moves
}

// Arrived returns the time at which the member first arrived, or zero if they
// have not.
func (u *Unit) Arrived() time.Time {
	return findFunc(u.Stay(), func(mv Move) bool { return mv.Status == Present }).At
}

// wasUnmarkedAt reports whether the member had no attendance status at the given
// time. A mark of absent or excused applies to earlier times too.
func (u *Unit) wasUnmarkedAt(at time.Time) bool {
	stay := u.Stay()
	if len(stay) == 0 {
		return u.Status == Unmarked
	}
	earlier := u.Moves[:len(u.Moves)-len(stay)]
	cameUnmarked := len(earlier) == 0 || earlier[len(earlier)-1].Status == Unmarked
	return cameUnmarked && u.Joined == nil && stay[0].At.After(at)
}

// Late reports whether the member arrived after the first roll call ended. A
// person who was present on becoming a member is not late.
func (m *Meeting) Late(u *Unit) bool {
	t, called := u.Arrived(), m.RollCalled()
	cameOnJoining := u.Joined != nil && !t.After(u.Joined.At)
	return !t.IsZero() && !called.IsZero() && t.After(called) && !cameOnJoining
}

// RollCalled returns the time at which the first roll call ended, or zero if it
// has not. Members marked present by then count as present from the start.
//
// The roll call starts once its agenda item, if any, has begun and a member has
// been marked. It ends when the meeting moves on to other business.
func (m *Meeting) RollCalled() time.Time {
	var begun time.Time
	for _, u := range m.Units {
		if at := u.firstMarkedAt(); !at.IsZero() && (begun.IsZero() || at.Before(begun)) {
			begun = at
		}
	}
	for _, it := range m.Items {
		neverReached := len(it.Spans) == 0 && !m.Adjourned.IsZero()
		if it.Part != RollCall || it.Skipped || neverReached {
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
	return m.nextActivityAfter(begun)
}

// firstMarkedAt returns the time at which the member's attendance was first
// marked, or zero if it has not been.
func (u *Unit) firstMarkedAt() time.Time {
	if len(u.Moves) == 0 {
		return time.Time{}
	}
	return u.Moves[0].At
}

// nextActivityAfter returns the earliest time, later than the given time, at
// which an agenda item began or ended, a speech began or a vote opened. It
// returns zero if there is none.
func (m *Meeting) nextActivityAfter(after time.Time) (next time.Time) {
	consider := func(at time.Time) {
		if at.After(after) && (next.IsZero() || at.Before(next)) {
			next = at
		}
	}
	for _, it := range m.Items {
		for _, s := range it.Spans {
			consider(s.From)
			consider(s.To)
		}
	}
	for _, s := range m.Speeches {
		for _, span := range s.Spans {
			consider(span.From)
		}
	}
	for _, r := range m.Rounds {
		consider(r.Opened)
	}
	return next
}

// Present returns the number of members who are present now.
func (m *Meeting) Present() int { return m.Counted(Present) }

// Came returns the number of members who have attended, including those who
// have left.
func (m *Meeting) Came() int { return m.Counted(Present) + m.Counted(Left) }

// Counted returns the number of members with status s.
func (m *Meeting) Counted(s Status) int {
	return countFunc(m.Units, func(u *Unit) bool { return u.Status == s })
}

// ExpectedMembers returns the unmarked members who are expected in person. It omits
// those who vote by proxy or by post, because marking them present would cancel
// that vote.
func (m *Meeting) ExpectedMembers() []*Unit {
	return m.unmarkedWithout(m.IsProxyOrPostalVoteUsable)
}

// UnaccountedMembers returns the unmarked members who are not represented by a
// proxy that is in force or has been counted. Unlike [Meeting.ExpectedMembers], it
// includes those who vote by post or whose holder has not come, because the minutes
// report them as not marked.
func (m *Meeting) UnaccountedMembers() []*Unit {
	counted := map[ID]bool{}
	for _, r := range m.Rounds {
		for _, h := range r.Holdings {
			counted[h.ID] = true
		}
	}
	return m.unmarkedWithout(func(h *TimedHolding) bool {
		return h.Route == ByProxy && (counted[h.ID] || m.ProxyOrPostalVoteState(h) == HoldingInForce)
	})
}

// unmarkedWithout returns the unmarked members who have given no proxy or vote by
// post that satisfies match.
func (m *Meeting) unmarkedWithout(match func(*TimedHolding) bool) []*Unit {
	gave := map[ID]bool{}
	for _, h := range filter(m.Holdings, match) {
		gave[m.proxyOrPostalVoterID(h.Holding)] = true
	}
	return filter(m.Units, func(u *Unit) bool { return u.Status == Unmarked && !gave[u.ID] })
}

// UnitsMarked sets the attendance status of one or more members.
type UnitsMarked struct {
	Units  []ID   `json:"units"`
	Status Status `json:"status"`
}

// SubstituteNamed records that a substitute attends for a member. A zero Person
// removes the substitute.
type SubstituteNamed struct {
	Unit      ID     `json:"unit"`
	Person    Person `json:"person"`
	Authority string `json:"authority"`
}

var (
	_ = registerEvent[UnitsMarked]()
	_ = registerEvent[SubstituteNamed]()
)

// Kind returns the name and version of the event in the record.
func (UnitsMarked) Kind() string { return "units-marked/1" }

func (b UnitsMarked) check(m *Meeting, at time.Time) error {
	if len(b.Units) == 0 {
		return refuse(ErrEmpty)
	}
	if err := checkOneOf(b.Status, Unmarked, Present, Excused, Absent, Left); err != nil {
		return err
	}

	seen := make(map[ID]bool, len(b.Units))
	for _, id := range b.Units {
		u, err := m.requireMember(id)
		if err != nil {
			return err
		}

		last := time.Time{}
		if n := len(u.Moves); n > 0 {
			last = u.Moves[n-1].At
		}
		err = firstError(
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
		m.resumeChair(u, e)
	}
	m.updateVoters()
}

// Kind returns the name and version of the event in the record.
func (SubstituteNamed) Kind() string { return "substitute-named/1" }

func (b SubstituteNamed) check(m *Meeting, _ time.Time) error {
	u, err := m.requireMember(b.Unit)
	if err != nil {
		return err
	}
	nobody := b.Person.IsZero() && (b.Person.Honorific != "" || b.Authority != "")
	return firstError(
		refuseIf(nobody, ErrEmpty),
		refuseIf(u.Substitute == b.Person && u.Authority == b.Authority, ErrNoChange),
	)
}

func (b SubstituteNamed) apply(m *Meeting, _ Event) {
	u := m.Unit(b.Unit)
	u.Substitute, u.Authority = b.Person, b.Authority
}

// StayCorrected corrects a member's arrival and departure times, for example
// after several members were marked at once, or one was wrongly marked as
// having left. It does not change who is present now.
type StayCorrected struct {
	Unit ID        `json:"unit"`
	Came time.Time `json:"came"`          // in whole milliseconds, like Left
	Left time.Time `json:"left,omitzero"` // zero if the member is still present
}

var _ = registerEvent[StayCorrected]()

// Kind returns the name and version of the event in the record.
func (StayCorrected) Kind() string { return "stay-corrected/1" }

func (b StayCorrected) check(m *Meeting, at time.Time) error {
	u, err := m.requireMember(b.Unit)
	if err != nil {
		return err
	}
	for _, t := range []time.Time{b.Came, b.Left} {
		wholeMilliseconds := t.Equal(t.Truncate(time.Millisecond))
		if err := firstError(refuseIf(t.After(at), ErrFuture), refuseIf(!wholeMilliseconds, ErrTimeOrder)); err != nil {
			return err
		}
	}
	cameBeforeJoining := u.Joined != nil && b.Came.Before(u.Joined.At)
	leftAfterResigning := u.Resigned != nil && b.Left.After(u.Resigned.At)
	return firstError(
		refuseIf(m.IsEnteredAfterMeeting(), ErrWrittenUp),
		refuseIf(u.Status != Present && u.Status != Left, ErrUnitAway, u.Name),
		refuseIf(b.Came.IsZero() || (u.Status == Left) == b.Left.IsZero(), ErrTimeOrder),
		refuseIf(u.Status == Left && b.Left.Before(b.Came), ErrTimeOrder, b.Came),
		refuseIf(cameBeforeJoining || leftAfterResigning, ErrTimeOrder),
		refuseIf(sameStatusChanges(u.Moves, b.toStatusChanges()), ErrNoChange),
	)
}

func (b StayCorrected) apply(m *Meeting, _ Event) { m.Unit(b.Unit).Moves = b.toStatusChanges() }

func (b StayCorrected) toStatusChanges() []Move {
	moves := []Move{{b.Came.UTC(), Present}}
	if !b.Left.IsZero() {
		moves = append(moves, Move{b.Left.UTC(), Left})
	}
	return moves
}

func sameStatusChanges(a, b []Move) bool {
	return slices.EqualFunc(a, b, func(a, b Move) bool { return a.Status == b.Status && a.At.Equal(b.At) })
}

// Group is a category of attendees, such as "Staff" or "Members of the public".
// The minutes print its name as a heading in the attendance list, even if
// nobody is in the group.
type Group struct {
	Name    string `json:"name"`
	Unnamed int    `json:"unnamed,omitempty"` // the number who attended without being named
	Words   string `json:"words,omitempty"`   // who they were, such as "all pupils of class 6H"

	Role GroupRole `json:"role,omitempty"` // read it with RoleOrProposal
}

// GroupRole identifies the list in the minutes that a group of attendees stands for.
type GroupRole string

// The roles of a group.
const (
	OwnGroup     GroupRole = "own"     // only the people who were put in the group
	GuestsGroup  GroupRole = "guests"  // also the guests who are in no group
	ExcusedGroup GroupRole = "excused" // those who sent apologies
	AbsentGroup  GroupRole = "absent"  // those absent without an apology
	AwayGroup    GroupRole = "away"    // everybody who is absent
)

// GroupRoles returns every role of a group, the ordinary one first.
func GroupRoles() []GroupRole {
	return []GroupRole{OwnGroup, GuestsGroup, ExcusedGroup, AbsentGroup, AwayGroup}
}

// RoleOrProposal returns the stored role of g, or else a proposal from its name.
func (g Group) RoleOrProposal() GroupRole {
	if g.Role != "" {
		return g.Role
	}
	words := name.Search(g.Name)
	switch words {
	case "guests", "visitors", "khach", "khach moi":
		return GuestsGroup
	case "excused", "vang co ly do":
		return ExcusedGroup
	case "absent", "vang khong ly do":
		return AbsentGroup
	case "vang", "vang mat":
		return AwayGroup
	}
	if strings.HasPrefix(words, "apologies") {
		return ExcusedGroup
	}
	return OwnGroup
}

func (g Group) hasDescription() bool { return g.Words != "" }

// HasFreeTextAttendance reports whether the secretary described some attendees
// in free text, such as "about 20 residents", instead of listing them.
func (m *Meeting) HasFreeTextAttendance() bool {
	return slices.ContainsFunc(m.Groups, Group.hasDescription)
}

// GroupsSet is the event that sets the groups of attendees, such as "Staff",
// replacing any earlier list. Each group always has a heading in the attendance
// section of the minutes.
type GroupsSet struct {
	Groups []Group `json:"groups,omitempty"`
	Late   bool    `json:"late,omitempty"` // must be set exactly if Meeting.Finishing is true
}

var _ = registerEvent[GroupsSet]()

// Kind returns the name and version of the event in the record.
func (b GroupsSet) Kind() string {
	hasWords := slices.ContainsFunc(b.Groups, Group.hasDescription)
	hasRole := slices.ContainsFunc(b.Groups, func(g Group) bool { return g.Role != "" })
	return eventKindWithFeatures("groups-set/1",
		wordsFeature.asSliceIf(hasWords), lateFeature.asSliceIf(b.Late), designatedFeature.asSliceIf(hasRole))
}

func (b GroupsSet) check(m *Meeting, _ time.Time) error {
	seen := map[string]bool{}
	for _, g := range b.Groups {
		folded := name.Recorded(g.Name)
		err := firstError(
			checkNotBlank(g.Name), checkPeopleCount(g.Unnamed), refuseIf(seen[folded], ErrSameName, g.Name),
			checkOneOf(g.Role, append(GroupRoles(), "")...))
		if err != nil {
			return err
		}
		seen[folded] = true
	}
	return firstError(
		refuseIf(b.Late && !m.Finishing(), ErrRange, b.Late), refuseIf(slices.Equal(b.Groups, m.Groups), ErrNoChange))
}

func (b GroupsSet) apply(m *Meeting, _ Event) { m.Groups = b.Groups }
